// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_detach.h"

#include <endian.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <pkg/pkg_detach.h>

#include "cmcld_held.h"
#include "cmcld_inherit.h"
#include "cmcld_kept.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_tables.h"

#define LOOK_NS		(100 * BASE_NS_PER_MS)
/* For this node's packages to be marked, and saved on all nodes. */
#define PREPARE_NS	(45 * BASE_NS_PER_S)
/* A node that is not asked to leave after that attaches its packages again. */
#define PREPARED_NS	(300 * BASE_NS_PER_S)

/**
 * struct cmcld_detach
 * @request: the CMCLD_OP_DETACH that waits for its answer; 0: none
 * @until_ns: this node gives up detaching then; 0: it does not detach
 * @confirmed: by node id: the digest of this node's records that it has saved
 */
struct cmcld_detach {
	int timer;
	bool timer_set;
	u64 request;
	u64 until_ns;
	u64 confirmed[CORE_NODE_ID_MAX + 1];
	struct pkg_saved current[PKG_SLOTS];
};

/* Return: true, for cmcld_detach_request(). */
static bool __attribute__((format(printf, 4, 5)))
answer(struct cmcld *cmcld, u64 id, int code, const char *format, ...)
{
	struct cmcld_reply reply = { .id = id, .final = true, .code = code };
	va_list args;

	va_start(args, format);
	vsnprintf(reply.text, sizeof(reply.text), format, args);
	va_end(args);
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
	return true;
}

/* ---- what the nodes have saved ---- */

/* Return: true if a member has detached packages; it may still wait for the confirmation. */
static bool confirm(struct cmcld *cmcld)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	bool any = false;

	for (u16 i = 0; view && i < view->count; i++) {
		u64 digest_le = htole64(cmcld_kept_digest(cmcld, view->member[i].incarnation));

		if (!digest_le || view->member[i].id == cmcld->self)
			continue;
		cmcld_session_send(cmcld->session, view->member[i].id, NET_SESSION_DETACHED,
				   &digest_le, sizeof(digest_le));
		any = true;
	}
	return any;
}

void cmcld_detach_message(struct cmcld *cmcld, u16 from, const void *data, size_t size)
{
	u64 digest_le;

	if (!cmcld->detach || size < sizeof(digest_le))
		return;
	memcpy(&digest_le, data, sizeof(digest_le));
	cmcld->detach->confirmed[from] = le64toh(digest_le);
}

/* ---- this node detaches ---- */

static void stage_set(struct cmcld *cmcld, enum pkg_detach stage, u64 until_ns)
{
	const struct pkg_event event = { .type = PKG_TIMER };

	cmcld->detach->request = 0;
	cmcld->detach->until_ns = until_ns;
	pkg_detach_set(cmcld_pkg_library(cmcld), stage);
	cmcld_pkg_event(cmcld, &event);
	cmcld_detach_changed(cmcld);
}

/* A package whose halt has failed here stays so until the administrator acts. */
static bool has_failed_halt(struct cmcld *cmcld, char why[CMCLD_REPLY_TEXT_MAX])
{
	struct pkg_status status;

	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const char *name = cmcld->conf->package[i].name;

		pkg_status_on(cmcld_pkg_library(cmcld), i, cmcld->self, &status);
		if (status.state != PKG_HALT_FAILED || status.node != cmcld->self)
			continue;
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "%s could not be halted on %s: read its "
			       "log, then tocsin stop %s to try again", name,
			       cmcld_node_name(cmcld, cmcld->self), name);
		return true;
	}
	return false;
}

/* May this node leave?  If not, @why says what is missing. */
static bool is_prepared(struct cmcld *cmcld, char why[CMCLD_REPLY_TEXT_MAX])
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	struct cmcld_detach *detach = cmcld->detach;
	u16 package = pkg_detach_pending(cmcld_pkg_library(cmcld));
	int count = pkg_detach_save(cmcld_pkg_library(cmcld), detach->current);
	u64 digest;

	if (package != PKG_NOBODY || count < 0) {
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "%s is neither running nor halted",
			       count < 0 ? "a package" : cmcld->conf->package[package].name);
		return false;
	}
	if (cmcld_held_check(cmcld, why))
		return false;
	digest = pkg_saved_digest(detach->current, (u16)count, cmcld->incarnation);
	if (cmcld_kept_save(cmcld))
		detach->confirmed[cmcld->self] = digest;
	for (u16 i = 0; digest && i < cluster->node_count; i++) {
		if (detach->confirmed[cluster->node[i].id] == digest)
			continue;
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "node %s has not written "
			       PKG_DETACHED_FILE, cluster->node[i].name);
		return false;
	}
	return true;
}

static void give_up(struct cmcld *cmcld, const char *why)
{
	cmcld_log(LOG_NOTICE, "The packages of this node stay attached: %s", why);
	if (cmcld->detach->request)
		answer(cmcld, cmcld->detach->request, EBUSY, "nothing was detached: %s", why);
	stage_set(cmcld, PKG_DETACH_NO, 0);
}

static void on_timer(void *arg, u64 now_ns)
{
	char why[CMCLD_REPLY_TEXT_MAX] = "it was not asked to leave";
	struct cmcld *cmcld = arg;
	struct cmcld_detach *detach = cmcld->detach;

	detach->timer_set = false;
	if (!cmcld_kept_save(cmcld) || confirm(cmcld) || detach->until_ns)
		cmcld_detach_changed(cmcld);
	if (detach->request && is_prepared(cmcld, why)) {
		cmcld_publish_now(cmcld);
		answer(cmcld, detach->request, 0, "The packages of node %s are detached",
		       cmcld_node_name(cmcld, cmcld->self));
		stage_set(cmcld, PKG_DETACH_WANTED, now_ns + PREPARED_NS);
	} else if ((detach->request && has_failed_halt(cmcld, why)) ||
		   (detach->until_ns && now_ns >= detach->until_ns)) {
		give_up(cmcld, why);
	}
}

void cmcld_detach_changed(struct cmcld *cmcld)
{
	if (!cmcld->detach || cmcld->detach->timer_set)
		return;
	cmcld->detach->timer_set = true;
	cmcld_loop_timer_set(cmcld->loop, cmcld->detach->timer, base_clock_ns() + LOOK_NS);
}

/* ---- requests ---- */

static bool begin(struct cmcld *cmcld, u64 id)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	const struct core_view *view = cmcld_member_view(cmcld);
	char why[CMCLD_REPLY_TEXT_MAX];

	if (!cmcld->detach || cmcld->detach->request)
		return answer(cmcld, id, EBUSY, "this node is detaching its packages already");
	for (u16 i = 0; i < cluster->node_count; i++)
		if (!view || core_view_find(view, cluster->node[i].id) < 0)
			return answer(cmcld, id, EHOSTDOWN, "node %s is not a member, and could "
				      "start a detached package a second time; run tocsin start %s "
				      "first",
				      cluster->node[i].name, cluster->node[i].name);
	if (has_failed_halt(cmcld, why) || cmcld_held_check(cmcld, why) == CMCLD_HELD_IN_USE)
		return answer(cmcld, id, EBUSY, "nothing was detached: %s", why);
	stage_set(cmcld, PKG_DETACH_WANTED, base_clock_ns() + PREPARE_NS);
	cmcld->detach->request = id;
	return true;
}

static bool refuse_leave(struct cmcld *cmcld, u64 id)
{
	char why[CMCLD_REPLY_TEXT_MAX] = "its packages are not detached";

	if (!cmcld->detach || !cmcld->detach->until_ns || cmcld->detach->request ||
	    !is_prepared(cmcld, why))
		return answer(cmcld, id, EBUSY, "node %s stays in the cluster: %s",
			      cmcld_node_name(cmcld, cmcld->self), why);
	stage_set(cmcld, PKG_DETACH_LEAVING, 0);
	return false;
}

/* The holds of a detached package have ended with its node's incarnation. */
static bool refuse_hold(struct cmcld *cmcld, u64 id, const struct hold_thing *thing)
{
	const struct conf *conf = cmcld->conf;
	struct pkg_status status;

	for (u16 i = 0; i < conf->package_count; i++) {
		if (!cmcld_held_by(conf, i, thing))
			continue;
		cmcld_pkg_status(cmcld, i, &status);
		if (status.was_detached && status.node != cmcld->self)
			return answer(cmcld, id, EBUSY, "%s is in use by package %s on node %s",
				      thing->name, conf->package[i].name,
				      cmcld_node_name(cmcld, status.node));
		if (status.status == PKG_STATUS_UNKNOWN &&
		    pkg_kept_recalling(cmcld_pkg_library(cmcld)))
			return answer(cmcld, id, ENOTCONN, "%s may be in use by a detached "
				      "package; try again when the cluster runs", thing->name);
	}
	return false;
}

bool cmcld_detach_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	if (request->op == CMCLD_OP_DETACH)
		return begin(cmcld, request->id);
	if (request->op == CMCLD_OP_RELEASE)
		cmcld_inherit_drop(cmcld, &request->thing);
	if (request->op == CMCLD_OP_HOLD)
		return refuse_hold(cmcld, request->id, &request->thing);
	if (request->op == CMCLD_OP_LEAVE && request->detached)
		return refuse_leave(cmcld, request->id);
	if ((request->op == CMCLD_OP_LEAVE || request->op == CMCLD_OP_JOIN) && cmcld->detach &&
	    cmcld->detach->until_ns)
		give_up(cmcld, "a conflicting request superseded it");
	return false;
}

void cmcld_detach_cancel(struct cmcld *cmcld, u64 id)
{
	if (cmcld->detach && cmcld->detach->request == id)
		give_up(cmcld, "the request was cancelled");
}

/* ---- start and end ---- */

int cmcld_detach_create(struct cmcld *cmcld)
{
	if (!cmcld->kept)
		return 0;
	cmcld->detach = calloc(1, sizeof(*cmcld->detach));
	if (!cmcld->detach)
		return -ENOMEM;
	CMCLD_TABLE_ADD(cmcld->detach->current, CMCLD_TABLE_RUNS);
	cmcld->detach->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->detach->timer < 0 ? cmcld->detach->timer : 0;
}

void cmcld_detach_destroy(struct cmcld *cmcld)
{
	free(cmcld->detach);
	cmcld->detach = NULL;
}
