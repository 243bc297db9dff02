// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_duplicate.h"

#include <stdlib.h>
#include <sys/epoll.h>

#include "cmcld_log.h"
#include "cmcld_pet.h"
#include "cmcld_publish.h"
#include "cmcld_realtime.h"
#include "cmcld_twin.h"

/* @node: by id; the other machine's hardware address counts until @until_ns. */
struct cmcld_duplicates {
	struct cmcld_twin *twin;
	struct cmcld_twin_plan plan;
	struct {
		u64 until_ns;
		char mac[NEIGHBOUR_MAC_TEXT];
	} node[CORE_NODE_ID_MAX + 1];
};

static void refusal_print(const struct cmcld *cmcld, const struct cmcld_twin_news *news,
			  char text[CMCLD_CONFIG_TEXT_MAX])
{
	const char *name = cmcld_node_name(cmcld, cmcld->self);
	char mac[NEIGHBOUR_MAC_TEXT];

	neighbour_mac_print(news->mac, mac);
	base_str_print(text, CMCLD_CONFIG_TEXT_MAX, "two machines claim to be node %s, and it runs "
		       "already on the one with hardware address %s. If this one is a copy, "
		       "disconnect it from the cluster's networks", name, mac);
}

static void note(struct cmcld *cmcld, u16 id, const u8 mac[NEIGHBOUR_MAC])
{
	const char *name = cmcld_node_name(cmcld, id);
	char *text = cmcld->duplicates->node[id].mac;
	u64 now_ns = base_clock_ns();
	bool known = now_ns < cmcld->duplicates->node[id].until_ns;

	cmcld->duplicates->node[id].until_ns = now_ns + CMCLD_TWIN_GONE_NS;
	if (known)
		return;
	neighbour_mac_print(mac, text);
	cmcld_log(LOG_ERR, "Two machines claim to be node %s: the duplicate has hardware address "
		  "%s. Disconnect it from the cluster's networks.", name, text);
	cmcld_event("duplicate", "peer=%s mac=%s", name, text);
	cmcld_publish_mark(cmcld);
}

static void on_news(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	char text[CMCLD_CONFIG_TEXT_MAX];
	struct cmcld_twin_news news;

	while (cmcld_twin_news(cmcld->duplicates->twin, &news)) {
		if (news.yields && !cmcld_pet_armed(cmcld)) {
			refusal_print(cmcld, &news, text);
			cmcld_tell(cmcld, CMCLD_TELL_FAILED, 0, text, strlen(text) + 1);
			continue;
		}
		note(cmcld, cmcld->self, news.mac);
		cmcld_send(cmcld, CMCLD_EVERY_PEER, NET_SESSION_DUPLICATE, news.mac, NEIGHBOUR_MAC);
	}
}

void cmcld_duplicate_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	if (cmcld->duplicates && size >= NEIGHBOUR_MAC && conf_node_by_id(cmcld->conf, peer))
		note(cmcld, peer, data);
}

void cmcld_duplicate_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	for (u16 i = 0; cmcld->duplicates && i < cmcld->conf->cluster.node_count; i++) {
		u16 id = cmcld->conf->cluster.node[i].id;

		if (snapshot->t_ns < cmcld->duplicates->node[id].until_ns)
			memcpy(snapshot->node[i].duplicate, cmcld->duplicates->node[id].mac,
			       NEIGHBOUR_MAC_TEXT);
	}
}

static void plan_fill(struct cmcld *cmcld, const struct base_key key[2])
{
	struct cmcld_twin_plan *plan = &cmcld->duplicates->plan;

	plan->cluster = cmcld->conf->cluster.id;
	plan->interval_ns = cmcld->conf->cluster.interval_ns;
	plan->self = *conf_node_by_id(cmcld->conf, cmcld->self);
	for (int i = 0; key && i < 2; i++)
		base_key_derive(&key[i], BASE_KEY_TWIN, plan->key[i]);
}

void cmcld_duplicate_configure(struct cmcld *cmcld, const struct base_key key[2])
{
	if (!cmcld->duplicates || !cmcld->duplicates->twin)
		return;
	plan_fill(cmcld, key);
	if (!cmcld_twin_plan(cmcld->duplicates->twin, &cmcld->duplicates->plan))
		cmcld_log(LOG_WARNING, "Duplicate detection is busy and still uses the previous "
			  "addresses and keys");
}

int cmcld_duplicate_create(struct cmcld *cmcld, char error[CMCLD_CONFIG_TEXT_MAX])
{
	const struct cmcld_config *config = cmcld->config;
	struct base_key key[2] = {
		config->key, config->other_key.id ? config->other_key : config->key,
	};
	struct cmcld_twin_news found;
	int err;

	cmcld->duplicates = calloc(1, sizeof(*cmcld->duplicates));
	if (cmcld->duplicates)
		plan_fill(cmcld, key);
	base_key_wipe(key, sizeof(key));
	if (!cmcld->duplicates)
		return -ENOMEM;
	err = cmcld_twin_start(&cmcld->duplicates->plan, cmcld->publisher,
			       cmcld->priority - CMCLD_BELOW_TWIN, &cmcld->duplicates->twin,
			       &found);
	if (!err)
		return cmcld_loop_watch(cmcld->loop, cmcld_twin_fd(cmcld->duplicates->twin),
					EPOLLIN, on_news, cmcld);
	if (err == -ENOTUNIQ) {
		refusal_print(cmcld, &found, error);
		return err;
	}
	cmcld_log(LOG_WARNING, "A duplicate of this node would not be detected: %s; cmcld needs "
		  "CAP_NET_RAW", strerror(-err));
	return 0;
}

void cmcld_duplicate_destroy(struct cmcld *cmcld)
{
	if (!cmcld->duplicates)
		return;
	if (cmcld->duplicates->twin)
		cmcld_twin_stop(cmcld->duplicates->twin);
	base_key_wipe(&cmcld->duplicates->plan, sizeof(cmcld->duplicates->plan));
	free(cmcld->duplicates);
	cmcld->duplicates = NULL;
}
