// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_outdated.h"
#include "cmd.h"
#include "cmd_cluster.h"

#include <stdlib.h>
#include <unistd.h>

#include <base/base.h>
#include <base/base_json.h>
#include <ipc/ipc.h>

#define ANSWER_NS	(15 * BASE_NS_PER_S)
#define UNCERTAIN	"warning: this node is not a member, and may have missed a change of " \
			"the configuration: "

static void silence_warn(const json_t *silent)
{
	const char *first = json_string_value(json_array_get(silent, 0));
	size_t count = json_array_size(silent);

	if (count == 1)
		cmd_error(UNCERTAIN "node %s does not answer", first);
	else
		cmd_error(UNCERTAIN "node %s and %zu more do not answer", first, count - 1);
}

void cmd_outdated_warn(void)
{
	json_auto_t *args = utf8_pack("{s:b}", "check", true), *reply = NULL;
	const struct ipc_call call = { .op = "catch-up", .args = args, .timeout_ns = ANSWER_NS };
	const json_t *newer, *silent;
	int err;

	if (access(cmd_path(CMD_ETC, "cmclconfig"), R_OK) || cluster_is_member(cluster_self()))
		return;
	err = ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);
	/* A configuration in another directory, without daemons, is a copy and no node's own. */
	if (err == -ENOENT && getenv("TOCSIN_ETC"))
		return;
	newer = json_object_get(reply, "newer");
	silent = json_object_get(reply, "silent");
	if (err)
		cmd_error(UNCERTAIN "cmclconfd cannot ask the other nodes: %s",
			  json_string_value(reply) ?: strerror(-err));
	else if (newer)
		cmd_error("warning: this node has missed a change: it has generation %lld of the "
			  "configuration, and node %s has %lld. To fetch that, run cmapplyconf -f",
			  base_json_int(reply, "generation"), base_json_text(newer, "node"),
			  base_json_int(newer, "generation"));
	else if (json_array_size(silent) && !cluster_member())
		silence_warn(silent);
}
