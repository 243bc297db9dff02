// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_waits.h"

#include <stdlib.h>

#include <base/base.h>

#include "cmcld_why.h"

static const char *node_name(const struct cmcld_snapshot *snapshot, u16 id)
{
	const struct conf_node *node = conf_node_by_id(snapshot->conf, id);

	return node ? node->name : "?";
}

static u16 package_index(const struct cmcld_snapshot *snapshot, const char *name)
{
	const struct conf_package *package = conf_package_by_name(snapshot->conf, name);

	return package ? (u16)(package - snapshot->conf->package) : PKG_NOBODY;
}

static bool in_hand(const struct pkg_status *status)
{
	return status->node && (status->state == PKG_STARTING || status->state == PKG_HALTING ||
				status->migration.stage == PKG_MIGRATION_COPY);
}

/* A halt that waits for successors waits for the last of their chain. */
static u16 at_work(const struct cmcld_snapshot *snapshot, u16 index)
{
	while (snapshot->package[index].waits.result == PKG_E_SUCCESSOR)
		index = snapshot->package[index].waits.other;
	return index;
}

u16 cmcld_waits_package(const struct cmcld_snapshot *snapshot,
			const struct cmcld_request *request)
{
	bool all = request->op == CMCLD_OP_HALT_PACKAGES || request->op == CMCLD_OP_STANDBY;
	u16 i;

	if (*request->package) {
		i = package_index(snapshot, request->package);
		return i != PKG_NOBODY && in_hand(&snapshot->package[i]) ? at_work(snapshot, i) :
		       PKG_NOBODY;
	}
	if (!all && request->op != CMCLD_OP_LEAVE)
		return PKG_NOBODY;
	for (i = 0; i < snapshot->conf->package_count; i++)
		if (in_hand(&snapshot->package[i]) &&
		    (all || snapshot->package[i].node == snapshot->self))
			return at_work(snapshot, i);
	return PKG_NOBODY;
}

/* Nodes that were to form a cluster and do not answer, "n2, n3". */
static void missing_print(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
			  const struct cmcld_request *request)
{
	const struct conf_cluster *cluster = &snapshot->conf->cluster;
	size_t used = 0;
	u16 i, k;

	text[0] = '\0';
	for (i = 0; i < cluster->node_count; i++) {
		bool wanted = !request->node_count;

		for (k = 0; k < request->node_count; k++)
			wanted |= request->nodes[k] == cluster->node[i].id;
		if (!wanted || snapshot->node[i].connected || used > CMCLD_WAITS_TEXT / 2)
			continue;
		base_str_print(text + used, CMCLD_WAITS_TEXT - used, "%s%s", used ? ", " : "",
			       cluster->node[i].name);
		used = strlen(text);
	}
}

static void other_print(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
			const struct cmcld_request *request, unsigned long long seconds)
{
	char missing[CMCLD_WAITS_TEXT];
	u16 package;

	if (*request->package) {
		package = package_index(snapshot, request->package);
		base_str_print(text, CMCLD_WAITS_TEXT, "%s: waiting, it is %s, %llu s",
			       request->package, package == PKG_NOBODY ? "not configured any more" :
			       pkg_status_name(snapshot->package[package].status), seconds);
	} else if (request->op == CMCLD_OP_FORM) {
		missing_print(missing, snapshot, request);
		base_str_print(text, CMCLD_WAITS_TEXT, "waiting for %s to form a cluster, %llu s",
			       *missing ? missing : "the nodes", seconds);
	} else if (request->op == CMCLD_OP_HOLD || request->op == CMCLD_OP_RELEASE) {
		base_str_print(text, CMCLD_WAITS_TEXT, "waiting for the cluster to decide, %llu s",
			       seconds);
	} else if (request->op == CMCLD_OP_LEAVE) {
		base_str_print(text, CMCLD_WAITS_TEXT, "waiting for %s to leave the cluster, "
			       "%llu s", node_name(snapshot, snapshot->self), seconds);
	} else {
		base_str_print(text, CMCLD_WAITS_TEXT, "waiting for %s, %llu s",
			       request->op == CMCLD_OP_HALT_PACKAGES ? "packages to halt" : "cmcld",
			       seconds);
	}
}

void cmcld_waits_print(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
		       const struct cmcld_request *request, u16 package, const char *step,
		       u64 asked_ns)
{
	unsigned long long seconds = asked_ns / BASE_NS_PER_S;
	const struct pkg_status *status;
	const char *name, *node;
	char *what;

	if (package == PKG_NOBODY) {
		other_print(text, snapshot, request, seconds);
		return;
	}
	status = &snapshot->package[package];
	name = snapshot->conf->package[package].name;
	node = node_name(snapshot, status->node);
	if (status->migration.stage == PKG_MIGRATION_COPY) {
		base_str_print(text, CMCLD_WAITS_TEXT, "%s: migrating to %s, %u %% copied, %llu s",
			       name, node_name(snapshot, status->migration.receiver),
			       status->migration.copied, seconds);
	} else if (*step) {
		seconds = strtoull(step, &what, 10);
		base_str_print(text, CMCLD_WAITS_TEXT, "%s: waiting for%s on %s, %llu s", name,
			       what, node, seconds);
	} else {
		base_str_print(text, CMCLD_WAITS_TEXT, "%s: waiting, it is %s on %s, %llu s", name,
			       pkg_state_name(status->state), node, seconds);
	}
}

void cmcld_waits_step(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
		      u16 package, u64 now_ns)
{
	const struct cmcld_snapshot_step *step = &snapshot->step[package];
	u64 age_ns = now_ns > step->since_ns ? now_ns - step->since_ns : 0;

	text[0] = '\0';
	if (*step->text)
		base_str_print(text, CMCLD_WAITS_TEXT, "%llu %s",
			       (unsigned long long)(age_ns / BASE_NS_PER_S), step->text);
}

bool cmcld_waits_halting(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
			 const struct cmcld_request *request)
{
	u16 package = package_index(snapshot, request->package);

	if ((request->op != CMCLD_OP_RUN_PACKAGE && request->op != CMCLD_OP_MOVE_PACKAGE) ||
	    package == PKG_NOBODY || snapshot->package[package].state != PKG_HALTING)
		return false;
	base_str_print(text, CMCLD_WAITS_TEXT, "%s is halting on %s; it starts when that has ended",
		       request->package, node_name(snapshot, snapshot->package[package].node));
	return true;
}

bool cmcld_waits_nowhere(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
			 const char *package)
{
	u16 index = package_index(snapshot, package);
	const struct pkg_status *status;
	char why[CMCLD_WHY_MAX];
	enum pkg_next next;

	if (index == PKG_NOBODY)
		return false;
	status = &snapshot->package[index];
	next = pkg_outlook_next(status);
	if (next == PKG_NEXT_NOTHING || status->waits.result == PKG_E_NODE_UNABLE)
		return false;
	cmcld_why_obstacle(snapshot->conf, index, &status->waits, why);
	base_str_print(text, CMCLD_WAITS_TEXT, "%s %s: %s", package,
		       next == PKG_NEXT_COMMAND ? "stays down" : "waits", why);
	return true;
}
