// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_change.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

#include <conf/conf_drbd.h>
#include <conf/conf_replica.h>
#include <conf/conf_step.h>

#include "cmcld_amend.h"
#include "cmcld_duplicate.h"
#include "cmcld_hold.h"
#include "cmcld_isolation.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_pet.h"
#include "cmcld_pkg.h"
#include "cmcld_power.h"
#include "cmcld_runs.h"
#include "cmcld_subnet.h"


static int __attribute__((format(printf, 3, 4)))
refuse(char *why, int err, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(why, CMCLD_CONFIG_TEXT_MAX, format, args);
	va_end(args);
	return err;
}

/* ---- before the commit ---- */

/* A fence device can fail for good, and its repair may be this very change (rule 27). */
static int waits_check(struct cmcld *cmcld, u32 kinds, char *why)
{
	const struct member *member = cmcld_member_library(cmcld);
	u16 unfenced = member_power_awaits(member);
	u64 now_ns = base_clock_ns();
	struct member_wait wait;

	if (!unfenced && (cmcld_member_phase(cmcld) != MEMBER_PHASE_MEMBER ||
			  !member_wait_times_over(member, now_ns)))
		return refuse(why, -EAGAIN, "the cluster is re-forming; try again");
	if (!unfenced && kinds & CONF_STEP_MEMBERSHIP && member_waits(member, now_ns, &wait, 1))
		unfenced = wait.id;
	if (unfenced)
		return refuse(why, -EAGAIN, "node %s is silent, and is not known to be off; wait "
			      "for its fence device, or follow the advice of tocsin status -v",
			      cmcld_node_name(cmcld, unfenced));
	return 0;
}

static int members_check(struct cmcld *cmcld, const struct conf *next, u32 kinds, char *why)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	u8 kept = conf_step_paths_kept(cmcld->conf, next);
	int err;

	if (!view)
		return refuse(why, -EAGAIN, "its cmcld runs but is not a member; wait until it is "
			      "one, or run tocsin stop %s", cmcld_node_name(cmcld, cmcld->self));
	err = waits_check(cmcld, kinds, why);
	if (err)
		return err;
	for (u16 i = 0; i < view->count; i++) {
		u16 id = view->member[i].id;
		const char *name = cmcld_node_name(cmcld, id);

		if (!conf_node_by_id(next, id))
			return refuse(why, -EBUSY, "node %s is a member; run tocsin stop %s first",
				      name, name);
		if (kinds & CONF_STEP_PATHS && id != cmcld->self &&
		    !(kept & cmcld_nodes_paths_up(cmcld, id)))
			return refuse(why, -ENETDOWN, "no heartbeat network that stays as it is "
				      "reaches node %s; see tocsin status -v", name);
	}
	return 0;
}

static int packages_check(struct cmcld *cmcld, const struct conf *next, char *why)
{
	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const char *name = cmcld->conf->package[i].name;
		struct pkg_status status;

		cmcld_pkg_status(cmcld, i, &status);
		if (status.state != PKG_HALTED && !conf_package_by_name(next, name))
			return refuse(why, -EBUSY, "package %s is %s; run tocsin stop %s first",
				      name, pkg_state_name(status.state), name);
		if (status.node && !conf_node_by_id(next, status.node))
			return refuse(why, -EAGAIN, "package %s is still %s on node %s", name,
				      pkg_state_name(status.state),
				      cmcld_node_name(cmcld, status.node));
	}
	return 0;
}

/* Another type gets other records, which continue neither a run nor maintenance mode. */
static int types_check(struct cmcld *cmcld, const struct conf *next, bool *barred, char *why)
{
	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const char *name = cmcld->conf->package[i].name;
		struct pkg_status status;

		if (!conf_step_retypes(&cmcld->conf->package[i], next))
			continue;
		cmcld_pkg_status(cmcld, i, &status);
		if (status.maintenance)
			return refuse(why, -EBUSY, "the package_type of %s cannot change in "
				      "maintenance mode; run %s %s, then tocsin maintain --end %s",
				      name, status.state == PKG_HALTED ? "cmmodpkg -d" :
				      "tocsin stop", name, name);
		if (status.state != PKG_HALTED)
			return refuse(why, -EBUSY, "the package_type of %s cannot change while it "
				      "is %s; run tocsin stop %s first", name,
				      pkg_state_name(status.state), name);
		barred[i] = true;
	}
	return 0;
}

/*
 * The scores, and the watch over the primary, go by the name of the promotable service.  DRBD's
 * handler needs the attributes for as long as the resource is in use.
 */
static int replicas_check(struct cmcld *cmcld, const struct conf *next, bool *barred, char *why)
{
	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const struct conf_package *package = &cmcld->conf->package[i];
		bool drbd = conf_drbd_changes(cmcld->conf, package, next);
		struct pkg_status status;

		if (!drbd && !conf_promotable_changes(cmcld->conf, package, next))
			continue;
		cmcld_pkg_status(cmcld, i, &status);
		if (status.state != PKG_HALTED)
			return refuse(why, -EBUSY, "the %s of %s cannot be renamed or removed "
				      "while it is %s; run tocsin stop %s first",
				      drbd ? "DRBD resource" : "promotable service",
				      package->name, pkg_state_name(status.state), package->name);
		barred[i] = true;
	}
	return 0;
}

static u16 removed_nodes(const struct conf *old, const struct conf *next, u16 id[CONF_NODES_MAX])
{
	u16 count = 0;

	for (u16 i = 0; i < old->cluster.node_count; i++)
		if (!conf_node_by_id(next, old->cluster.node[i].id))
			id[count++] = old->cluster.node[i].id;
	return count;
}

int cmcld_change_expect(struct cmcld *cmcld, const struct cmcld_request *request,
			char why[CMCLD_CONFIG_TEXT_MAX])
{
	const struct conf *next = request->conf;
	u32 kinds = conf_step_kinds(cmcld->conf, next);
	bool barred[CONF_PACKAGES_MAX] = { false };
	u16 removed[CONF_NODES_MAX];
	int err = 0;

	if (kinds & CONF_STEP_MEMBERSHIP || request->node_count)
		err = members_check(cmcld, next, kinds, why);
	if (!err && kinds)
		err = packages_check(cmcld, next, why);
	if (!err)
		err = cmcld_amend_check(cmcld, next, why) ?:
		      cmcld_runs_check(cmcld, next, barred, why);
	if (!err)
		err = types_check(cmcld, next, barred, why);
	if (!err)
		err = replicas_check(cmcld, next, barred, why);
	if (!err && kinds & CONF_STEP_SAFETY)
		err = cmcld_pet_check(cmcld, next, why);
	if (err)
		return err;
	if (request->node_count && cmcld_member_close(cmcld, request->nodes, request->node_count))
		return refuse(why, -EBUSY, "a node has joined meanwhile; try again");
	/* cppcheck-suppress uninitvar ; removed_nodes() fills it before the call */
	err = cmcld_member_bar(cmcld, removed, removed_nodes(cmcld->conf, next, removed));
	if (err)
		return refuse(why, err, "the cluster is re-forming; try again");
	cmcld_assist_bar(cmcld->assist, barred);
	cmcld->expected = next->cluster.generation;
	return 0;
}

/* ---- after it ---- */

/* If this fails halfway, the kernel has parts of two generations that may run together. */
static int kernel_take(struct cmcld *cmcld, const struct conf *next, u32 kinds, char *why)
{
	u16 removed[CONF_NODES_MAX], count = removed_nodes(cmcld->conf, next, removed);
	int err = kinds & CONF_STEP_TIMING ? cmcld_kernel_timing(cmcld->kernel, next) : 0;

	if (err == -EAGAIN)
		return refuse(why, err, "heartbeats arrive too late for the new MEMBER_TIMEOUT");
	if (!err && kinds & CONF_STEP_SAFETY)
		err = cmcld_pet_retime(cmcld, next);
	while (count && !err)
		err = cmcld_kernel_peer_remove(cmcld->kernel, removed[--count]);
	if (err)
		return refuse(why, err, "tocsin.ko: %s", strerror(-err));
	for (u16 i = 0; i < next->cluster.node_count && !err; i++) {
		const struct conf_node *node = &next->cluster.node[i];

		if (node->id != cmcld->self &&
		    (kinds & CONF_STEP_PATHS || !conf_node_by_id(cmcld->conf, node->id)))
			err = cmcld_kernel_peer_set(cmcld->kernel, next, cmcld->self, node, why);
	}
	return err;
}

/*
 * Rule 30: the members take over a fetched generation one by one, and none has barred a package for
 * it. Return: what they cannot take over in that way, or NULL.
 */
static const char *unprepared_obstacle(struct cmcld *cmcld, const struct conf *next, u32 kinds)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	bool barred[CONF_PACKAGES_MAX] = { false };
	char why[CMCLD_CONFIG_TEXT_MAX];

	if (kinds)
		return conf_step_name(kinds);
	if (next->cluster.generation == cmcld->conf->cluster.generation &&
	    next->checksum == cmcld->conf->checksum)
		return NULL;
	if (!member_may_catch_up(cmcld_member_library(cmcld), next->cluster.generation))
		return "a generation that is not the next one";
	if (cmcld_runs_check(cmcld, next, barred, why) || types_check(cmcld, next, barred, why) ||
	    replicas_check(cmcld, next, barred, why) ||
	    (view && view->count > 1 && memchr(barred, 1, sizeof(barred))))
		return "a change for which a package must be halted";
	return NULL;
}

int cmcld_change_take(struct cmcld *cmcld, const struct conf *next, bool settled,
		      char why[CMCLD_CONFIG_TEXT_MAX])
{
	const struct conf *old = cmcld->conf;
	u32 kinds = conf_step_kinds(old, next);
	const char *obstacle = next->cluster.generation == cmcld->expected ? NULL :
			       unprepared_obstacle(cmcld, next, kinds);
	const struct core_view *view = cmcld_member_view(cmcld);
	const char *self = cmcld_node_name(cmcld, cmcld->self);
	int err;

	if (obstacle && view && view->count > 1)
		return refuse(why, -EINVAL, "%s was not prepared by cmapplyconf; run tocsin stop "
			      "--cluster -f and tocsin start --cluster", obstacle);
	if (obstacle)
		return refuse(why, -EINVAL, "%s was not prepared by cmapplyconf; run tocsin stop "
			      "%s and tocsin start %s", obstacle, self, self);
	err = kernel_take(cmcld, next, kinds, why);
	if (err)
		return err;
	if (kinds && cmcld_session_configure(cmcld->session, next, cmcld->self))
		return refuse(why, -EAGAIN, "cmcld is too busy; try again");
	cmcld->conf = next;
	err = cmcld_member_configure(cmcld);
	if (err) {
		cmcld->conf = old;
		return refuse(why, err, "membership: %s", strerror(-err));
	}
	cmcld_nodes_configure(cmcld, old);
	cmcld_power_configure(cmcld);
	cmcld_hold_configure(cmcld);
	cmcld_pet_configure(cmcld);
	cmcld_isolation_wake(cmcld);
	if (settled || next->cluster.generation >= cmcld->expected) {
		cmcld->expected = 0;
		cmcld_member_bar(cmcld, NULL, 0);
		cmcld_member_open(cmcld);
		cmcld_assist_bar(cmcld->assist, NULL);
	}
	return 0;
}

void cmcld_change_packages(struct cmcld *cmcld, const struct conf *old)
{
	cmcld_runs_configure(cmcld, old);
	cmcld_assist_configure(cmcld->assist, cmcld->conf);
	cmcld_pkg_configure(cmcld);
	cmcld_subnet_configure(cmcld);
	cmcld_duplicate_configure(cmcld, NULL);
	cmcld_log(LOG_NOTICE, "Configuration generation %" PRIu64 " is in use: %u packages",
		  cmcld->conf->cluster.generation, cmcld->conf->package_count);
}

int cmcld_change_key(struct cmcld *cmcld, const struct base_key key[2],
		     char why[CMCLD_CONFIG_TEXT_MAX])
{
	int err = cmcld_kernel_rekey(cmcld->kernel, key);

	if (err == -EKEYREJECTED)
		return refuse(why, err, "its key file was replaced while cmcld ran; restore the "
			      "file, or run tocsin stop --cluster and tocsin start --cluster");
	if (err)
		return refuse(why, err, "tocsin.ko rejects the key: %s", strerror(-err));
	if (cmcld_session_rekey(cmcld->session, key))
		return refuse(why, -EAGAIN, "cmcld is too busy; try again");
	cmcld_duplicate_configure(cmcld, key);
	if (key[0].id == key[1].id)
		cmcld_log(LOG_NOTICE, "Key %u is in use", key[0].id);
	else
		cmcld_log(LOG_NOTICE, "Key %u is in use; key %u is accepted, too", key[0].id,
			  key[1].id);
	return 0;
}
