// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_kept.h"

#include <stdlib.h>
#include <unistd.h>
#include <base/base.h>
#include <base/base_json.h>
#include <ipc/ipc.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_load.h"

#define BEFORE_END	"before cmhaltcl or the last cmhaltnode"

static bool fetch(const char *node, u64 cluster, struct pkg_kept *kept)
{
	json_auto_t *args = json_pack("{s:s, s:s, s:{}}", "node", node, "op", "kept-get", "args");
	struct ipc_call call = { .op = "node-call", .args = args, .timeout_ns = 5 * BASE_NS_PER_S };
	json_auto_t *reply = NULL;
	size_t size;
	u8 *bytes;
	bool good;

	if (cluster_silent(node) ||
	    ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply))
		return false;
	size = strlen(base_json_text(reply, "data")) / 2;
	bytes = malloc(size + 1);
	good = bytes && !base_hex_read(base_json_text(reply, "data"), bytes, size) &&
	       pkg_kept_load(kept, cluster, bytes, size);
	free(bytes);
	return good;
}

struct pkg_kept *cmd_kept_newest(const struct conf *conf, const json_t *nodes)
{
	struct pkg_kept *newest = NULL;
	const json_t *node;
	size_t at;

	json_array_foreach(nodes, at, node) {
		struct pkg_kept *own = calloc(1, sizeof(*own));

		if (own && fetch(json_string_value(node), conf->cluster.id, own) &&
		    (!newest || pkg_stamp_below(&newest->stamp, &own->stamp))) {
			free(newest);
			newest = own;
		} else {
			free(own);
		}
	}
	return newest;
}

static bool has(const u8 *nodes, u16 id)
{
	return nodes[(id - 1) / 8] >> (id - 1) % 8 & 1;
}

static json_t *package_note(const struct conf_package *package, const struct pkg_kept_order *order)
{
	const char *what = order->held == PKG_HELD_HALTED ? "halted" : "disabled";

	if (order->ended && package->auto_run)
		return json_sprintf("%s was %s on purpose " BEFORE_END "; its auto_run enables it "
				    "again", package->name, what);
	return json_sprintf("%s was %s on purpose, and stays down until cmmodpkg -e %s",
			    package->name, what, package->name);
}

static void note_nodes(json_t *notes, const struct conf_package *package,
		       const struct pkg_kept_order *order)
{
	for (u16 i = 0; i < package->node_count; i++) {
		const struct conf_package_node *node = &package->node[i];
		bool halted = order->held && order->instance == node->id;

		if (halted || has(order->barred, node->id))
			json_array_append_new(notes, json_sprintf(
				"%s was %s on %s on purpose%s", package->name,
				halted ? "halted" : "disabled", node->name, order->ended ?
				" " BEFORE_END "; it may run there again" : ", and stays so"));
	}
}

json_t *cmd_kept_notes(const struct conf *conf, const struct pkg_kept *kept)
{
	json_auto_t *halted = json_object();
	json_t *notes = json_array();
	struct pkg_kept_order order;

	for (u16 i = 0; kept && i < kept->count; i++) {
		const struct conf_package *package = pkg_kept_order(kept, i, &order) ?
						     conf_package_by_name(conf, order.name) : NULL;

		if (!package)
			continue;
		/* The note on a whole package covers its instances. */
		if (json_object_get(halted, order.name))
			order.held = PKG_HELD_NO;
		if (order.held == PKG_HELD_HALTED && !order.instance)
			json_object_set_new(halted, order.name, json_true());
		if (order.held && !order.instance)
			json_array_append_new(notes, package_note(package, &order));
		note_nodes(notes, package, &order);
	}
	for (u16 i = 0; kept && i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		if (has(pkg_kept_standby(kept), node->id))
			json_array_append_new(notes, json_sprintf(
				"%s stays in standby until cmrunnode %s", node->name, node->name));
	}
	return notes;
}

static void ended_tell(const struct conf_package *package, const struct pkg_kept_order *order)
{
	const char *name = package->name;

	if (order->held && !order->instance && package->auto_run)
		printf("%s was %s on purpose, but the next start of the cluster will run it. To "
		       "keep it down, run cmapplyconf --set auto_run=no %s\n", name,
		       order->held == PKG_HELD_HALTED ? "halted" : "disabled", name);
	for (u16 i = 0; i < package->node_count; i++) {
		const struct conf_package_node *node = &package->node[i];
		bool halted = order->held && order->instance == node->id && package->auto_run;

		if (halted || has(order->barred, node->id))
			printf("%s was %s on %s on purpose, but may run there after the next start "
			       "of the cluster\n", name, halted ? "halted" : "disabled",
			       node->name);
	}
}

void cmd_kept_ended_tell(const char *node)
{
	const char *path = cmd_path(CMD_ETC, "cmclconfig");
	struct conf *conf = access(path, R_OK) ? NULL : cmd_conf_load(path);
	json_auto_t *nodes = json_pack("[s]", node);
	struct pkg_kept *kept = conf ? cmd_kept_newest(conf, nodes) : NULL;
	struct pkg_kept_order order;

	for (u16 i = 0; kept && i < kept->count; i++) {
		const struct conf_package *package = pkg_kept_order(kept, i, &order) ?
						     conf_package_by_name(conf, order.name) : NULL;

		if (package && order.ended)
			ended_tell(package, &order);
	}
	free(kept);
	free(conf);
}
