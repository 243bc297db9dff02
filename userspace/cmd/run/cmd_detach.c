// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_detach.h"

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_halted.h"

static int ask(const json_t *nodes, size_t at, const char *op, json_t *args)
{
	return cluster_remote_call(json_string_value(json_array_get(nodes, at)), op, args, NULL);
}

int cmd_detach(json_t *nodes, bool verbose)
{
	size_t count = json_array_size(nodes), prepared = 0, left = 0;

	while (prepared < count && !ask(nodes, prepared, "detach", NULL))
		prepared++;
	for (; prepared == count && left < count; left++) {
		if (ask(nodes, left, "detach", utf8_pack("{s:b}", "leave", 1)))
			break;
		if (verbose)
			printf("%s has left the cluster; its packages keep running, unmonitored\n",
			       json_string_value(json_array_get(nodes, left)));
	}
	/* After a failure the nodes that are still members attach their packages again. */
	for (size_t at = left; at < prepared; at++)
		ask(nodes, at, "join", NULL);
	if (count && left == count)
		cmd_halted(json_string_value(json_array_get(nodes, count - 1)));
	json_decref(nodes);
	return count && left == count ? CMD_OK : CMD_FAILED;
}
