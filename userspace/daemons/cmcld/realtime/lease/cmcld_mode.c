// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_mode.h"

#include <stdlib.h>
#include <sys/epoll.h>

#include <nl/nl.h>
#include <pkg/pkg_isolation.h>

#include "cmcld_hold.h"
#include "cmcld_isolation.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_surveyor.h"

/* A start or halt that waits. It has the name, because the packages may be renumbered. */
struct order {
	char package[CONF_NAME_MAX + 1];
	bool halt, remains;
	u8 omit;
	u16 attempt;
	u32 run;
	enum pkg_halt_reason halt_reason;
};

/**
 * struct cmcld_mode
 * @timeout_ns, @mode, @exempt: what the kernel has accepted
 * @planned: the generation that the surveyor has
 * @installed: the kernel has gates; @error: of the last attempt to set them
 * @unattached: cmsrvassistd runs packages that the package manager does not count yet
 */
struct cmcld_mode {
	struct cmcld_surveyor *surveyor;
	u64 timeout_ns, planned;
	enum core_isolation_mode mode;
	bool installed, unattached, leaving;
	int error;
	char obstacle[GATES_WHY_MAX], purge_obstacle[GATES_WHY_MAX];
	struct cmcld_surveyed found;
	struct gates_survey exempt;
	u16 order_count;
	struct order order[CONF_PACKAGES_MAX];
};

/* ---- the mode ---- */

static bool has_hold(const struct cmcld *cmcld)
{
	const struct hold *hold = cmcld_hold_library(cmcld);

	for (u16 n = 0; n < HOLD_SLOTS; n++)
		if (hold_in_use(hold, n))
			return true;
	return hold_awaited(hold);
}

/* In maintenance mode an administrator may start parts of a package by hand. */
static bool has_package(const struct cmcld *cmcld)
{
	struct pkg_status status;

	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		cmcld_pkg_status(cmcld, i, &status);
		if (status.node == cmcld->self || status.maintenance)
			return true;
	}
	return pkg_outside_possible(cmcld_pkg_library(cmcld));
}

static bool has_nothing(const struct cmcld *cmcld)
{
	const struct cmcld_mode *own = cmcld->mode;

	return cmcld_member_view(cmcld) && cmcld_assist_connected(cmcld->assist) &&
	       !own->unattached && !own->found.has_address && !own->order_count &&
	       !cmcld_pkg_active(cmcld) && !has_hold(cmcld) && !has_package(cmcld);
}

bool cmcld_mode_purge_obstacle(const struct cmcld *cmcld, char why[GATES_WHY_MAX])
{
	const struct cmcld_mode *own = cmcld->mode;
	u16 package;
	const char *fact = pkg_purge_obstacle(cmcld_pkg_library(cmcld), &package);

	*why = '\0';
	if (fact)
		base_str_print(why, GATES_WHY_MAX, "package %s %s",
			       cmcld->conf->package[package].name, fact);
	else if (*own->found.outside)
		base_str_print(why, GATES_WHY_MAX, "package %s has a unit with a container or with "
			       "RemainAfterExit", own->found.outside);
	else if (has_hold(cmcld))
		base_str_copy(why, GATES_WHY_MAX, "it holds a volume group, disk or tape drive");
	else if (own->found.has_address)
		base_str_copy(why, GATES_WHY_MAX, "cmmodnet has added an address to it");
	else if (*own->found.gates.foreign)
		base_str_print(why, GATES_WHY_MAX, "%s is writable, and not on a disk of its "
			       "system or of " GATES_OWN_DISKS, own->found.gates.foreign);
	else if (!cmcld_assist_connected(cmcld->assist) || own->unattached)
		base_str_copy(why, GATES_WHY_MAX, "cmsrvassistd has not reported its packages");
	return *why;
}

/* The mode purge is reached by way of the mode gates, which a node keeps if the kernel refuses. */
static enum core_isolation_mode mode_choose(const struct cmcld *cmcld, u64 timeout_ns, bool idle)
{
	const struct cmcld_mode *own = cmcld->mode;

	if (timeout_ns && idle)
		return CORE_MODE_IDLE;
	if (!timeout_ns || *own->obstacle || own->leaving)
		return CORE_MODE_RESET;
	if (own->mode == CORE_MODE_RESET || own->mode == CORE_MODE_IDLE ||
	    timeout_ns != own->timeout_ns || *own->purge_obstacle)
		return CORE_MODE_GATES;
	return CORE_MODE_PURGE;
}

/* The kernel refuses while the node is isolated. The next update tries again. */
static void mode_set(struct cmcld *cmcld, u64 timeout_ns, bool idle)
{
	enum core_isolation_mode mode = mode_choose(cmcld, timeout_ns, idle);
	struct cmcld_mode *own = cmcld->mode;

	if ((timeout_ns == own->timeout_ns && mode == own->mode) ||
	    cmcld_kernel_isolation(cmcld->kernel, timeout_ns, mode))
		return;
	own->timeout_ns = timeout_ns;
	own->mode = mode;
	cmcld_isolation_wake(cmcld);
}

bool cmcld_mode_idle(const struct cmcld *cmcld)
{
	return cmcld->mode && cmcld->mode->mode == CORE_MODE_IDLE;
}

bool cmcld_mode_engage(struct cmcld *cmcld)
{
	if (cmcld_mode_idle(cmcld) && !cmcld->mode->leaving)
		mode_set(cmcld, cmcld->mode->timeout_ns, false);
	return !cmcld_mode_idle(cmcld);
}

void cmcld_mode_leave(struct cmcld *cmcld)
{
	struct cmcld_mode *own = cmcld->mode;

	if (!own)
		return;
	own->leaving = true;
	if (own->timeout_ns && !cmcld_mode_idle(cmcld))
		mode_set(cmcld, own->timeout_ns, has_nothing(cmcld));
}

u64 cmcld_mode_timeout_ns(const struct cmcld *cmcld)
{
	return cmcld->mode ? cmcld->mode->timeout_ns : 0;
}

/* ---- starts and halts ---- */

static void order_pass(struct cmcld *cmcld, const struct pkg_action *action)
{
	if (action->type == PKG_HALT)
		cmcld_assist_halt(cmcld->assist, action);
	else
		cmcld_assist_start(cmcld->assist, action);
}

void cmcld_mode_order(struct cmcld *cmcld, const struct pkg_action *action)
{
	const char *name = cmcld->conf->package[action->package].name;
	struct cmcld_mode *own = cmcld->mode;
	u16 i = 0;

	if (!own || (!own->order_count && cmcld_mode_engage(cmcld))) {
		order_pass(cmcld, action);
		return;
	}
	cmcld_log(LOG_NOTICE, "Package %s waits until this node has a quorum", name);
	while (i < own->order_count && strcmp(own->order[i].package, name))
		i++;
	if (i == CONF_PACKAGES_MAX)
		return;
	own->order_count += i == own->order_count;
	own->order[i] = (struct order){
		.halt = action->type == PKG_HALT, .remains = action->remains, .omit = action->omit,
		.run = action->run, .halt_reason = action->halt_reason, .attempt = action->attempt,
	};
	memcpy(own->order[i].package, name, sizeof(own->order[i].package));
}

static void orders_release(struct cmcld *cmcld)
{
	struct cmcld_mode *own = cmcld->mode;

	for (u16 i = 0; i < own->order_count; i++) {
		const struct order *order = &own->order[i];
		const struct conf_package *package = conf_package_by_name(cmcld->conf,
									  order->package);

		if (package)
			order_pass(cmcld, &(struct pkg_action){
				.type = order->halt ? PKG_HALT : PKG_START, .run = order->run,
				.package = (u16)(package - cmcld->conf->package),
				.remains = order->remains, .omit = order->omit,
				.halt_reason = order->halt_reason, .attempt = order->attempt });
	}
	own->order_count = 0;
}

/* Orders that wait are lost with the connection, as those in its socket are. */
void cmcld_mode_assist(struct cmcld *cmcld, const struct pkg_event *event)
{
	if (event->type == PKG_ASSIST_LOST)
		cmcld->mode->order_count = 0;
	if (event->type == PKG_ASSIST_READY)
		cmcld->mode->unattached = event->assist.count;
	else if (cmcld->mode->unattached && cmcld_pkg_active(cmcld))
		cmcld->mode->unattached = false;
}

/* ---- exemptions and obstacles ---- */

static void on_survey(void *arg, u32 events)
{
	struct cmcld *cmcld = arg;
	struct cmcld_mode *own = cmcld->mode;
	const struct gates_survey *found = &own->found.gates;
	int err;

	if (!cmcld_surveyor_take(own->surveyor, &own->found) || own->error == -EOPNOTSUPP ||
	    (own->installed && !own->error && !memcmp(found, &own->exempt, sizeof(*found))))
		return;
	err = cmcld_kernel_gates(cmcld->kernel, found);
	if (err != -EAGAIN)
		own->error = err;
	if (!err)
		memcpy(&own->exempt, found, sizeof(*found));
	own->installed |= !err;
	cmcld_isolation_wake(cmcld);
}

static void obstacle_update(struct cmcld *cmcld, const struct nl_status *status)
{
	struct cmcld_mode *own = cmcld->mode;
	char why[GATES_WHY_MAX] = "";

	if (*own->found.gates.obstacle)
		memcpy(why, own->found.gates.obstacle, sizeof(why));
	else if (own->error)
		base_str_print(why, sizeof(why), "tocsin.ko refuses its addresses or disks: %s",
			       strerror(-own->error));
	else
		gates_module_explain(status, why);
	if (!cmcld->conf->cluster.isolation_timeout_ns)
		*why = '\0';
	if (!strcmp(why, own->obstacle))
		return;
	memcpy(own->obstacle, why, sizeof(why));
	cmcld_publish_mark(cmcld);
	if (*why)
		cmcld_log(LOG_WARNING, "Without a quorum this node is reset in spite of "
			  "ISOLATION_TIMEOUT: %s", why);
}

const char *cmcld_mode_obstacle(const struct cmcld *cmcld)
{
	return cmcld->mode->obstacle;
}

bool cmcld_mode_unsafe(const struct cmcld *cmcld)
{
	const struct cmcld_mode *own = cmcld->mode;

	return (own->mode == CORE_MODE_GATES || own->mode == CORE_MODE_PURGE) &&
	       own->found.gates.unsafe;
}

static void purge_obstacle_update(struct cmcld *cmcld)
{
	char why[GATES_WHY_MAX];

	cmcld_mode_purge_obstacle(cmcld, why);
	if (!strcmp(why, cmcld->mode->purge_obstacle))
		return;
	base_str_copy(cmcld->mode->purge_obstacle, GATES_WHY_MAX, why);
	cmcld_publish_mark(cmcld);
}

void cmcld_mode_snapshot(const struct cmcld *cmcld, struct cmcld_isolated *isolated)
{
	memcpy(isolated->obstacle, cmcld->mode->obstacle, GATES_WHY_MAX);
	memcpy(isolated->purge_obstacle, cmcld->mode->purge_obstacle, GATES_WHY_MAX);
}

void cmcld_mode_update(struct cmcld *cmcld, const struct nl_status *status)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	struct cmcld_mode *own = cmcld->mode;
	u64 before_ns = own->timeout_ns;

	if (own->planned != cluster->generation &&
	    cmcld_surveyor_plan(own->surveyor, cmcld->conf, cmcld->self))
		own->planned = cluster->generation;
	obstacle_update(cmcld, status);
	purge_obstacle_update(cmcld);
	if (!own->installed || own->leaving || status->isolation.state != CORE_ISOLATION_NONE)
		return;
	mode_set(cmcld, cluster->isolation_timeout_ns, has_nothing(cmcld));
	if (own->timeout_ns != before_ns)
		cmcld_member_configure(cmcld);
	if (!cmcld_mode_idle(cmcld))
		orders_release(cmcld);
}

int cmcld_mode_create(struct cmcld *cmcld)
{
	cmcld->mode = calloc(1, sizeof(*cmcld->mode));
	if (!cmcld->mode)
		return -ENOMEM;
	return cmcld_surveyor_start(&cmcld->mode->surveyor) ?:
	       cmcld_loop_watch(cmcld->loop, cmcld_surveyor_fd(cmcld->mode->surveyor), EPOLLIN,
				on_survey, cmcld);
}

void cmcld_mode_destroy(struct cmcld *cmcld)
{
	if (cmcld->mode)
		cmcld_surveyor_stop(cmcld->mode->surveyor);
	free(cmcld->mode);
	cmcld->mode = NULL;
}
