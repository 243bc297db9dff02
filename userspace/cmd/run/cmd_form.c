// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"
#include "cmd_form.h"

#include <base/base.h>
#include <base/base_json.h>
#include <base/jsontext.h>
#include <pkg/pkg_kept.h>
#include <pkg/pkg_preview.h>

#include <stdlib.h>
#include <string.h>

static void print_effect(const struct conf *conf, const struct pkg_effect *effect)
{
	const struct conf_node *node = conf_node_by_id(conf, effect->to);
	const char *name = conf->package[effect->package].name;

	if (effect->type == PKG_EFFECT_START && node)
		printf("%s would start on %s\n", name, node->name);
	else
		printf("%s would stay down: none of these nodes may run it\n", name);
}

static bool kept_fetch(const char *node, u64 cluster, struct pkg_kept *kept)
{
	json_auto_t *reply = cluster_silent(node) ? NULL :
		cluster_answer(node, "cmclconfd", "kept-get", NULL, 5 * BASE_NS_PER_S);
	size_t size;
	u8 *bytes;
	bool good;

	if (!reply)
		return false;
	size = strlen(base_json_text(reply, "data")) / 2;
	bytes = malloc(size + 1);
	good = bytes && !base_hex_read(base_json_text(reply, "data"), bytes, size) &&
	       pkg_kept_load(kept, cluster, bytes, size);
	free(bytes);
	return good;
}

/*
 * What the nodes have saved for the next cluster (pkg/pkg_kept.h).
 * Return: the newest file of @nodes, to be freed; NULL if none has one, or gives it away.
 */
static struct pkg_kept *kept_newest(const struct conf *conf, const json_t *nodes)
{
	struct pkg_kept *newest = NULL;
	const json_t *node;
	size_t at;

	json_array_foreach(nodes, at, node) {
		struct pkg_kept *own = calloc(1, sizeof(*own));

		if (own && kept_fetch(json_string_value(node), conf->cluster.id, own) &&
		    (!newest || pkg_stamp_below(&newest->stamp, &own->stamp))) {
			free(newest);
			newest = own;
		} else {
			free(own);
		}
	}
	return newest;
}

static int preview_print(const struct conf *conf, const json_t *nodes, const u16 *ids, u16 count)
{
	struct pkg_kept *kept = kept_newest(conf, nodes);
	const struct pkg_preview_ask ask = { .op = PKG_OP_OPEN_CLUSTER, .package = "" };
	struct pkg_preview_room *room = malloc(pkg_preview_size());
	struct pkg_preview *preview = malloc(sizeof(*preview));
	int code = CMD_OK;

	if (room && preview) {
		pkg_preview_form(room, conf, ids, count);
		if (kept)
			pkg_preview_recall(room, kept);
		pkg_preview_run(room, &ask, preview);
		for (u16 i = 0; i < preview->count; i++)
			print_effect(conf, &preview->effect[i]);
		if (!preview->count)
			printf("no package would start\n");
	} else {
		code = cmd_error("out of memory");
	}
	free(preview);
	free(room);
	free(kept);
	return code;
}

int cmd_form_preview(const json_t *nodes)
{
	struct conf *conf = cmd_conf_load(cmd_path(CMD_ETC, "cmclconfig"));
	u16 ids[CONF_NODES_MAX], count = 0;
	const struct conf_node *node;
	const json_t *item;
	size_t at;
	int code;

	if (!conf)
		return CMD_FAILED;
	json_array_foreach(nodes, at, item) {
		node = conf_node_by_name(conf, json_string_value(item));
		if (node && count < CONF_NODES_MAX)
			ids[count++] = node->id;
	}
	code = count ? preview_print(conf, nodes, ids, count) : cmd_error("no node is configured");
	free(conf);
	return code;
}
