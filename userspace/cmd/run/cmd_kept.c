// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_kept.h"

#include <stdlib.h>
#include <base/base.h>
#include <base/base_json.h>
#include <ipc/ipc.h>

#include "cmd.h"
#include "cmd_cluster.h"

static bool fetch(const char *node, u64 cluster, struct pkg_kept *kept)
{
	json_auto_t *args = utf8_pack("{s:s, s:s, s:{}}", "node", node, "op", "kept-get", "args");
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
