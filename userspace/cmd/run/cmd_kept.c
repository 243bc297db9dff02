// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_kept.h"

#include <stdlib.h>
#include <base/base.h>
#include <base/base_json.h>

#include "cmd.h"
#include "cmd_cluster.h"

static bool fetch(const char *node, u64 cluster, struct pkg_kept *kept)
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
