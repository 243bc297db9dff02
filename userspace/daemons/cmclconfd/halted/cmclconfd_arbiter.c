// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_arbiter.h"

#include <stdlib.h>
#include <unistd.h>
#include <conf/conf_address.h>
#include <lock/lock.h>
#include <net/net_qs.h>

#define TIMEOUT_NS	(5 * BASE_NS_PER_S)
#define CONNECT_NS	(2 * BASE_NS_PER_S)
#define LOOK_US		100000

struct exchange {
	struct net_qs *qs;
	struct member_message request;
	struct member_arbiter_answer answer;
	u64 generation;
	bool answered;
	char refusal[NET_QS_TEXT_MAX];	/* of a server that is too old */
	u8 heard[NET_QS_HEARD_BYTES];
	struct lock_reply lun;
};

static void on_status(void *arg, const struct net_qs_status *status)
{
	struct exchange *exchange = arg;

	if (status->state == NET_QS_TOO_OLD)
		memcpy(exchange->refusal, status->why, sizeof(exchange->refusal));
	if (status->state != NET_QS_UP)
		return;
	memcpy(exchange->heard, status->heard, sizeof(exchange->heard));
	net_qs_send(exchange->qs, &exchange->request);
}

static void on_message(void *arg, const struct member_message *message)
{
	struct exchange *exchange = arg;

	if (message->type != MEMBER_MESSAGE_ARBITER_ANSWER ||
	    message->arbiter_answer.request != exchange->request.type)
		return;
	exchange->answer = message->arbiter_answer;
	exchange->generation = message->generation;
	exchange->answered = true;
}

static void address_add(struct net_qs_config *config, const struct conf_address *address, u16 port)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	if (!address->family)
		return;
	conf_address_print(address, text);
	config->count += !net_address_parse(text, port, &config->addresses[config->count]);
}

static int qs_create(const struct clconfd *daemon, const struct conf *conf, sd_event *event,
		     struct exchange *exchange)
{
	struct net_qs_config config = {
		.event = event, .identity.cluster_id = conf->cluster.id,
		.node_id = exchange->request.from, .timeout_ns = CONNECT_NS,
		.status = on_status, .message = on_message, .arg = exchange,
	};
	char error[CLCONFD_TEXT_MAX];
	u8 other[BASE_KEY_SIZE];
	struct base_key key[2];
	int err = base_key_read_pair(clconfd_etc(daemon, "key"), &key[0], &key[1], error,
				     sizeof(error));

	if (err)
		return err;
	base_key_derive(&key[0], BASE_KEY_QUORUM_SERVER, config.key);
	base_key_derive(&key[1], BASE_KEY_QUORUM_SERVER, other);
	base_str_print(config.identity.node, NET_NAME_MAX, "%s", daemon->options.node);
	base_str_print(config.identity.cluster, NET_NAME_MAX, "%s", conf->cluster.name);
	address_add(&config, &conf->cluster.qs.host_address, conf->cluster.qs.port);
	address_add(&config, &conf->cluster.qs.addr_address, conf->cluster.qs.port);
	err = net_qs_create(&config, &exchange->qs);
	if (!err)
		net_qs_rekey(exchange->qs, config.key, other);
	base_key_wipe(key, sizeof(key));
	base_key_wipe(other, sizeof(other));
	base_key_wipe(config.key, sizeof(config.key));
	return err;
}

static int run(const struct clconfd *daemon, const struct conf *conf, struct exchange *exchange)
{
	u64 until_ns = base_clock_ns() + TIMEOUT_NS;
	struct lock_place place;
	sd_event *event;
	int err;

	if (lock_place_find(&place, conf, daemon->options.node)) {
		err = lock_ask(&place, LOCK_STEP, &exchange->request, &exchange->lun);
		exchange->answer = exchange->lun.answer.arbiter_answer;
		return err;
	}
	err = sd_event_new(&event);
	if (err < 0)
		return err;
	err = qs_create(daemon, conf, event, exchange);
	if (!err) {
		while (!exchange->answered && !*exchange->refusal && base_clock_ns() < until_ns &&
		       sd_event_run(event, LOOK_US) >= 0)
			;
		net_qs_destroy(exchange->qs);
		err = exchange->answered ? 0 : -ETIMEDOUT;
	}
	sd_event_unref(event);
	return err;
}

static int ask(const struct clconfd *daemon, const struct conf *conf, u16 type,
	       const struct member_value *value, struct exchange *exchange)
{
	const struct conf_node *self = conf_node_by_name(conf, daemon->options.node);

	memset(exchange, 0, sizeof(*exchange));
	if (!conf_arbiter_name(conf) || !self)
		return -ENOENT;
	exchange->request.cluster = conf->cluster.id;
	exchange->request.incarnation = base_random_u64() | 1;
	exchange->request.from = self->id;
	exchange->request.type = type;
	if (type == MEMBER_MESSAGE_ARBITER_PREPARE) {
		exchange->request.arbiter_prepare.ballot = value->ballot;
		exchange->request.arbiter_prepare.epoch = value->view.epoch;
	} else if (type == MEMBER_MESSAGE_ARBITER_ACCEPT) {
		exchange->request.arbiter_accept = *value;
	}
	return run(daemon, conf, exchange);
}

int clconfd_arbiter_ask(const struct clconfd *daemon, const struct conf *conf, u16 type,
			const struct member_value *value, struct member_arbiter_answer *answer)
{
	struct exchange *exchange = malloc(sizeof(*exchange));
	int err = exchange ? ask(daemon, conf, type, value, exchange) : -ENOMEM;

	if (!err)
		*answer = exchange->answer;
	free(exchange);
	return err;
}

bool clconfd_arbiter_is_too_old(const struct clconfd *daemon, const struct conf *conf,
				char why[CLCONFD_TEXT_MAX])
{
	struct exchange *exchange = conf->cluster.qs.host ? malloc(sizeof(*exchange)) : NULL;

	if (!exchange)
		return false;
	ask(daemon, conf, MEMBER_MESSAGE_ARBITER_QUERY, NULL, exchange);
	base_str_print(why, CLCONFD_TEXT_MAX, "%s", exchange->refusal);
	free(exchange);
	return *why;
}

/* ---- the newest generation ---- */

/* @generation: to tell; 0: ask. Return: the answer's generation. */
static u64 generation_exchange(const struct clconfd *daemon, const struct conf *conf,
			       u64 generation, int *err)
{
	const struct conf_node *self = conf_node_by_name(conf, daemon->options.node);
	struct exchange *exchange;
	struct lock_place place;

	exchange = self && conf_arbiter_name(conf) ? calloc(1, sizeof(*exchange)) : NULL;
	*err = -ENOENT;
	if (!exchange)
		return 0;
	exchange->request = (struct member_message){
		.cluster = conf->cluster.id, .incarnation = base_random_u64() | 1, .from = self->id,
		.type = MEMBER_MESSAGE_ARBITER_QUERY, .generation = generation,
	};
	if (lock_place_find(&place, conf, daemon->options.node)) {
		*err = lock_ask(&place, generation ? LOCK_STAMP : LOCK_EXAMINE, &exchange->request,
				&exchange->lun);
		generation = exchange->lun.answer.generation;
	} else {
		*err = run(daemon, conf, exchange);
		generation = exchange->generation;
	}
	free(exchange);
	return generation;
}

u64 clconfd_arbiter_generation(const struct clconfd *daemon, const struct conf *conf, u64 told)
{
	int err = 0;

	if (told)
		generation_exchange(daemon, conf, told, &err);
	return err ? 0 : generation_exchange(daemon, conf, 0, &err);
}

/* ---- signs of life ---- */

static bool is_heard(const struct exchange *exchange, u16 id)
{
	return exchange->heard[(id - 1) / 8] >> (id - 1) % 8 & 1;
}

static u16 first_alive(const struct member_ids *nodes, const struct exchange *before,
		       const struct exchange *now)
{
	for (u16 i = 0; i < nodes->count; i++) {
		u16 id = nodes->id[i];

		if (is_heard(now, id) || (id <= LUN_NODE_ID_MAX &&
					  now->lun.sequence[id - 1] > before->lun.sequence[id - 1]))
			return id;
	}
	return 0;
}

/* The server still reports a node that has just died. A member writes to the LUN as often. */
static int watch(const struct clconfd *daemon, const struct conf *conf,
		 const struct member_ids *nodes, struct exchange look[2])
{
	bool lun = conf_has_lock_lun(conf);
	int err = ask(daemon, conf, MEMBER_MESSAGE_ARBITER_QUERY, NULL, &look[0]);

	if (err)
		return err;
	if (!lun && !first_alive(nodes, &look[0], &look[0]))
		return 0;
	sleep(NET_QS_HEARD_NS / BASE_NS_PER_S);
	err = ask(daemon, conf, MEMBER_MESSAGE_ARBITER_QUERY, NULL, &look[1]);
	if (!err && lun && !look[1].lun.claim.proven)
		return first_alive(nodes, &look[0], &look[1]) ?: -ENOKEY;
	return first_alive(nodes, &look[0], &look[!err]) ?: err;
}

int clconfd_arbiter_hears(const struct clconfd *daemon, const struct conf *conf,
			  const struct member_ids *nodes)
{
	struct exchange *look = calloc(2, sizeof(*look));
	int found = look ? watch(daemon, conf, nodes, look) : -ENOMEM;

	free(look);
	return found;
}
