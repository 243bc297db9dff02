// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_restarts.h"

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"
#include "cmd_wait.h"

#include <base/base_json.h>

#define COMMIT_NS	(2 * BASE_NS_PER_S)

/* The status has the count when the node's report is committed. A new restart may be faster. */
static void await_status(const char *name, const char *service)
{
	const struct cmd_wait wait = cmd_wait_begin(COMMIT_NS);

	do {
		json_auto_t *status = NULL;

		if (cluster_status(&status) ||
		    !base_json_int(view_find(view_find(status, "packages", name), "services",
					     service), "restarts"))
			break;
	} while (cmd_wait_more(&wait, "waiting for the status of %s", name));
	cmd_progress_end();
}

static int reset_on(const char *node, const char *package, const char *service)
{
	return cluster_remote_call(node, "resetcount", utf8_pack("{s:s,s:s}", "package", package,
								 "service", service), NULL);
}

int cmd_restarts_reset(const char *package, const char *service, bool verbose)
{
	json_auto_t *status = NULL;
	const json_t *node;
	int code = CMD_OK;
	bool runs = false;
	size_t at;

	if (cluster_status(&status))
		return CMD_FAILED;
	json_array_foreach(json_object_get(view_find(status, "packages", package), "nodes"), at,
			   node) {
		if (!base_json_flag(node, "current"))
			continue;
		runs = true;
		if (reset_on(view_text(node, "name"), package, service))
			code = CMD_FAILED;
	}
	/* This node's cmcld says what is wrong. */
	if (!runs)
		code = reset_on(cluster_self(), package, service);
	if (!code)
		await_status(package, service);
	if (!code && verbose)
		printf("the restart counter of %s is reset\n", service);
	return code;
}
