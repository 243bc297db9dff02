// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_replicas.h"

#include <unistd.h>

#include <conf/conf_agent.h>
#include <conf/conf_replica.h>
#include <ipc/attribute.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"
#include "cmd_wait.h"

#include <conf/conf_storage_kind.h>

#define COPY_AGENT	CONF_POSTGRESQL_AGENT

/* The member whose replica is primary; or NULL. */
static const char *primary_node(const json_t *status, const char *package)
{
	const json_t *list = json_object_get(view_find(status, "packages", package), "instances");
	const char *node = base_json_text(base_json_find(list, "role", "primary"), "name");

	return view_is(view_find(status, "nodes", node), "status", "up") ? node : NULL;
}

static const char *primary_package(const json_t *status, const char *package)
{
	return base_json_text_or(base_json_find(json_object_get(status, "packages"), "primary_of",
						package), "name", package);
}

static const json_t *instance_of(const json_t *status, const char *package, const char *node)
{
	return view_find(view_find(status, "packages", package), "instances", node);
}

/* ---- cmrunpkg --copy ---- */

static int copy_check_agent(const char *name, const char *node)
{
	json_auto_t *status = NULL;
	const json_t *package;

	if (cluster_remote_call(node, "status", NULL, &status))
		return CMD_FAILED;
	package = view_find(status, "packages", name);
	if (!view_is(package, "replica_agent", COPY_AGENT))
		return cmd_error("only " COPY_AGENT " copies a replica on request, and %s has the "
				 "agent %s", name, view_text(package, "replica_agent"));
	return CMD_OK;
}

static int copy_check(const json_t *status, const char *name, const char *node)
{
	const json_t *package = view_find(status, "packages", name);
	const json_t *instance = instance_of(status, name, node);
	const char *primary = primary_node(status, name);

	if (!view_is(view_find(status, "nodes", cluster_self()), "status", "up"))
		return cmd_error("this node is not in the cluster; give the command on a member");
	if (!package)
		return cmd_error("%s: no package of the cluster has this name", name);
	if (json_object_get(package, "primary_of"))
		return cmd_error("%s is the primary package; name that of the replicas, %s", name,
				 view_text(package, "primary_of"));
	if (!json_object_get(instance, "role"))
		return cmd_error("%s has no replica on %s", name, node);
	if (!view_is(view_find(status, "nodes", node), "status", "up"))
		return cmd_error("%s is not in the cluster; run tocsin start %s first", node, node);
	if (copy_check_agent(name, node))
		return CMD_FAILED;
	if (!primary)
		return cmd_error("%s has no running primary to copy from; see tocsin status -v %s",
				 name, primary_package(status, name));
	if (!strcmp(primary, node))
		return cmd_error("%s is the primary of %s; to replace its data, run tocsin move %s "
				 "first", node, name, primary_package(status, name));
	if (view_is(instance, "state", "halt_aborted"))
		return cmd_error("the halt of %s on %s has failed; run tocsin stop %s %s first",
				 name, node, name, node);
	return CMD_OK;
}

static int copy_request(const char *package, const char *node, const char *how)
{
	const struct attribute request = {
		.scope = package, .node = node, .name = CONF_ATTR_COPY, .value = how,
	};
	char why[ATTRIBUTE_WHY_MAX];

	if (attribute_write(cmd_path(CMD_RUN, "cmcld.sock"), &request, why))
		return cmd_error("%s", why);
	return CMD_OK;
}

/* Waits for the end of a start or halt. */
static bool instance_runs(const char *package, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(CMD_WAIT_FOREVER);

	for (;;) {
		json_auto_t *status = cluster_ask(cluster_self(), "status", NULL);
		const json_t *instance = instance_of(status, package, node);

		if (!view_is(instance, "state", "starting") &&
		    !view_is(instance, "state", "halting")) {
			cmd_progress_end();
			return view_is(instance, "state", "running");
		}
		cmd_wait_more(&wait, "%s is %s on %s", package, view_text(instance, "state"), node);
	}
}

static bool always(const void *arg)
{
	return true;
}

/* With AUTO_RUN the cluster starts the instance as soon as it is enabled. */
static int instance_start(const char *package, const char *node)
{
	if (cluster_call("modpkg", utf8_pack("{s:s, s:s, s:b}", "package", package, "node", node,
					     "enable", true), NULL) ||
	    cluster_call_unless(always, NULL, "runpkg",
				utf8_pack("{s:s, s:s}", "package", package, "node", node), NULL))
		return CMD_FAILED;
	if (!instance_runs(package, node))
		return cmd_error("%s did not start on %s; see tocsin why %s", package, node,
				 package);
	return CMD_OK;
}

int cmd_replica_copy(const char *package, const char *node, const char *how, bool preview)
{
	bool runs = instance_runs(package, node);
	json_auto_t *status = NULL;

	if (cluster_call("status", NULL, &status) || copy_check(status, package, node))
		return CMD_FAILED;
	if (preview) {
		printf("%s on %s would be copied from %s\n", package, node,
		       primary_node(status, package));
		return CMD_OK;
	}
	if (copy_request(package, node, how))
		return CMD_FAILED;
	/* A request that stayed would replace the data at some later start. */
	if (!runs && instance_start(package, node)) {
		copy_request(package, node, NULL);
		return CMD_FAILED;
	}
	printf("%s on %s will be copied from %s; watch it with tocsin status -v %s\n", package,
	       node, primary_node(status, package), package);
	return CMD_OK;
}

/* ---- notes and warnings ---- */

void cmd_replica_score_note(const char *package, const char *node)
{
	json_auto_t *status = cluster_ask(cluster_self(), "status", NULL);
	const char *primary = primary_node(status, package);
	const char *name = primary_package(status, package);

	if (!primary || !strcmp(primary, node))
		return;
	cmd_error("%s stays the primary%s, and the agent may replace this score. To switch over, "
		  "run tocsin move %s %s", primary,
		  view_is(view_find(status, "packages", name), "failback_policy", "automatic") ?
		  " unless failback_policy moves it" : "", name, node);
}

static bool is_replicated(const json_t *package)
{
	const json_t *storage = json_object_get(package, "storage");

	return json_object_get(package, "primary_of") ||
	       conf_storage_find(k, k->flags & CONF_STORAGE_LOCAL &&
				 base_json_find(storage, "kind", k->name));
}

bool cmd_replica_lags(const json_t *status, const json_t *package, const char *node)
{
	const json_t *replica = instance_of(status, base_json_text(package, "primary_of"), node);
	const json_t *score = json_object_get(replica, "score");

	if (!replica)
		return is_replicated(package) &&
		       view_is(view_find(package, "nodes", node), "storage", "down");
	return view_is(replica, "state", "running") &&
	       (!json_is_integer(score) || json_integer_value(score) < 0);
}

static bool any_replicated(const json_t *status)
{
	const json_t *package;
	size_t at;

	json_array_foreach(json_object_get(status, "packages"), at, package)
		if (is_replicated(package))
			return true;
	return false;
}

bool cmd_replica_confirm(const char *node, const char *op, json_t *args)
{
	const char *package = base_json_text_or(args, "package", NULL);
	json_auto_t *status = cluster_ask(node, "status", package ? cluster_only(package) : NULL);
	json_auto_t *preview = NULL;
	const json_t *effect;
	bool warned = false;
	size_t at;

	if (!any_replicated(status))
		return true;
	preview = cluster_ask(node, "preview", utf8_pack("{s:s, s:O}", "op", op, "args", args));
	json_array_foreach(json_object_get(preview, "effects"), at, effect) {
		if (!view_is(effect, "action", "stays_down") || !*base_json_text(effect, "from") ||
		    !is_replicated(view_find(status, "packages", view_text(effect, "package"))))
			continue;
		cmd_error("warning: %s", view_text(effect, "text"));
		warned = true;
	}
	/* A job in the background could not read the answer. */
	if (!warned || !isatty(STDOUT_FILENO) || tcgetpgrp(STDIN_FILENO) != getpgrp())
		return true;
	return cmd_confirm("Halt it all the same?");
}
