// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_admin.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "cmcld_change.h"
#include "cmcld_detach.h"
#include "cmcld_done.h"
#include "cmcld_held.h"
#include "cmcld_hold.h"
#include "cmcld_join.h"
#include "cmcld_kept.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_outage.h"
#include "cmcld_migrate.h"
#include "cmcld_output.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_resource.h"
#include "cmcld_resource_cmd.h"
#include "cmcld_restarts.h"
#include "cmcld_steps.h"
#include "cmcld_why.h"

#define REQUESTS_MAX	64
#define FORM_WAIT_NS	(60 * BASE_NS_PER_S)
#define SAVE_WAIT_NS	(10 * BASE_NS_PER_S)
#define SAVE_BRIEF_NS	(2 * BASE_NS_PER_S)
#define HELD_WAIT_NS	(45 * BASE_NS_PER_S)
#define LOOK_NS		(20 * BASE_NS_PER_MS)

enum stage {
	FREE,
	PACKAGES,	/* the package library has it */
	HOLDS,		/* pure/hold has it */
	SAVING,		/* done; waits until the members have it on disk */
	FORMING,	/* waits for a view */
	LEAVE_NEXT,	/* packages are halted; leaves when it holds nothing */
	LEAVING,	/* waits until this node is out */
};

struct entry {
	enum stage stage;
	enum cmcld_op op;
	u64 id;
	u64 deadline_ns;
	u64 until_ns;		/* SAVING, LEAVE_NEXT: it gives up then */
	u16 node;		/* that was named, or on which the package has started */
	const char *done;	/* cmcld_done_words() */
	u64 kept;		/* pkg_kept_changes() before the request */
	bool patient;		/* as in struct cmcld_request */
	bool told;		/* that it waits for a hold */
	bool manual;		/* it ends or begins maintenance mode, or abandons */
	char package[CONF_NAME_MAX + 1];	/* "": not about a single one */
};

struct cmcld_admin {
	int timer;
	struct entry entry[REQUESTS_MAX];
	struct cmcld_steps steps;
};

static void send_reply(struct cmcld *cmcld, const struct cmcld_reply *reply)
{
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, reply, sizeof(*reply));
}

static void __attribute__((format(printf, 3, 4)))
progress(struct cmcld *cmcld, u64 id, const char *format, ...)
{
	struct cmcld_reply reply = { .id = id };
	va_list args;

	va_start(args, format);
	vsnprintf(reply.text, sizeof(reply.text), format, args);
	va_end(args);
	send_reply(cmcld, &reply);
}

/* The snapshot comes first: who asks for the status next sees what was done. */
static void __attribute__((format(printf, 4, 5)))
finish(struct cmcld *cmcld, struct entry *entry, int code, const char *format, ...)
{
	struct cmcld_reply reply = { .id = entry->id, .final = true, .code = code };
	va_list args;

	va_start(args, format);
	vsnprintf(reply.text, sizeof(reply.text), format, args);
	va_end(args);
	entry->stage = FREE;
	cmcld_publish_now(cmcld);
	send_reply(cmcld, &reply);
}

static struct entry *entry_find(struct cmcld *cmcld, u64 id)
{
	for (int i = 0; i < REQUESTS_MAX; i++)
		if (cmcld->admin->entry[i].stage != FREE && cmcld->admin->entry[i].id == id)
			return &cmcld->admin->entry[i];
	return NULL;
}

static struct entry *entry_new(struct cmcld *cmcld, const struct cmcld_request *request)
{
	for (int i = 0; i < REQUESTS_MAX; i++) {
		struct entry *entry = &cmcld->admin->entry[i];

		if (entry->stage != FREE)
			continue;
		*entry = (struct entry){
			.op = request->op, .id = request->id, .deadline_ns = CMCLD_NEVER,
			.node = request->node,
			.patient = request->patient, .done = cmcld_done_words(request),
			.manual = request->manual.maintenance || request->manual.abandon,
			.kept = pkg_kept_changes(cmcld_pkg_library(cmcld)),
		};
		memcpy(entry->package, request->package, sizeof(entry->package));
		return entry;
	}
	return NULL;
}

/* ---- timers ---- */

static void deadlines_set(struct cmcld *cmcld)
{
	u64 next = CMCLD_NEVER;

	for (int i = 0; i < REQUESTS_MAX; i++) {
		struct entry *entry = &cmcld->admin->entry[i];

		if (entry->stage != FREE && entry->deadline_ns < next)
			next = entry->deadline_ns;
	}
	cmcld_loop_timer_set(cmcld->loop, cmcld->admin->timer, next);
}

static void look_again(struct cmcld *cmcld, struct entry *entry, enum stage stage, u64 after_ns)
{
	entry->stage = stage;
	entry->deadline_ns = base_clock_ns() + after_ns;
	deadlines_set(cmcld);
}

static void finish_done(struct cmcld *cmcld, struct entry *entry)
{
	char text[CMCLD_REPLY_TEXT_MAX];

	cmcld_done_print(text, entry->package, entry->done,
			 entry->node ? cmcld_node_name(cmcld, entry->node) : NULL);
	finish(cmcld, entry, 0, "%s", text);
}

static void await_saved(struct cmcld *cmcld, struct entry *entry, u64 now_ns)
{
	u16 lacking = cmcld_kept_lacking(cmcld);

	if (lacking && now_ns < entry->until_ns)
		return look_again(cmcld, entry, SAVING, LOOK_NS);
	if (lacking)
		cmcld_log(LOG_WARNING, "Node %s has not written " PKG_KEPT_FILE ": it may forget "
			  "the last command", cmcld_node_name(cmcld, lacking));
	finish_done(cmcld, entry);
}

/* ---- forming and leaving ---- */

static void begin_form(struct cmcld *cmcld, struct entry *entry,
		       const struct cmcld_request *request)
{
	if (cmcld_member_view(cmcld)) {
		/* After a cmhaltcl that did not end: let packages start again. */
		entry->stage = PACKAGES;
		cmcld_pkg_ask(cmcld, entry->id, PKG_OP_OPEN_CLUSTER, request);
		return;
	}
	entry->stage = FORMING;
	entry->deadline_ns = base_clock_ns() + FORM_WAIT_NS;
	deadlines_set(cmcld);
	cmcld_log(LOG_NOTICE, "An administrator requested that a cluster be formed");
	cmcld_member_form(cmcld, request->nodes, request->node_count);
	if (request->force && entry->stage == FORMING)
		finish(cmcld, entry, 0, "the nodes form a cluster as soon as they can");
}

void cmcld_admin_view(struct cmcld *cmcld, const struct core_view *view)
{
	cmcld_resource_cmd_changed(cmcld);
	for (int i = 0; i < REQUESTS_MAX; i++) {
		struct entry *entry = &cmcld->admin->entry[i];

		if (entry->stage == FORMING)
			finish(cmcld, entry, 0, "%u nodes have formed a cluster, epoch %"
			       PRIu64, view->count, view->epoch);
	}
}

void cmcld_admin_report(struct cmcld *cmcld, enum member_reason reason, const char *text)
{
	bool forming = reason == MEMBER_REASON_FORMING ||
		       reason == MEMBER_REASON_FORM_REFUSED ||
		       reason == MEMBER_REASON_ARBITER_ASKED ||
		       reason == MEMBER_REASON_ARBITER_REFUSED ||
		       reason == MEMBER_REASON_JOINING;

	for (int i = 0; forming && i < REQUESTS_MAX; i++)
		if (cmcld->admin->entry[i].stage == FORMING)
			progress(cmcld, cmcld->admin->entry[i].id, "%s", text);
}

static void begin_leave(struct cmcld *cmcld, struct entry *entry)
{
	entry->stage = LEAVING;
	progress(cmcld, entry->id, "Node %s leaves the cluster",
		 cmcld_node_name(cmcld, cmcld->self));
	cmcld_log(LOG_NOTICE, "This node is leaving the cluster at an administrator's request");
	cmcld_member_leave(cmcld);
}

/* Packages may start here again.  Other requests to leave relied on this one, and ask anew. */
static void leave_undo(struct cmcld *cmcld, u64 id)
{
	static const struct cmcld_request forced = { .force = true };

	cmcld_pkg_cancel(cmcld, id);
	for (int i = 0; i < REQUESTS_MAX && cmcld_pkg_room(cmcld); i++) {
		struct entry *other = &cmcld->admin->entry[i];

		if (other->stage != LEAVE_NEXT)
			continue;
		other->stage = PACKAGES;
		other->deadline_ns = CMCLD_NEVER;
		cmcld_pkg_ask(cmcld, other->id, PKG_OP_LEAVE, &forced);
	}
}

/* Scripts of packages may release holds, so this is known only after the packages have halted. */
static void leave_unless_held(struct cmcld *cmcld, struct entry *entry, u64 now_ns)
{
	char why[CMCLD_REPLY_TEXT_MAX];
	enum cmcld_held held = cmcld_held_check(cmcld, why);

	if (!held && cmcld_resource_cmd_halted(cmcld)) {
		begin_leave(cmcld, entry);
	} else if (!held || entry->patient ||
		   (held == CMCLD_HELD_BRIEFLY && now_ns < entry->until_ns)) {
		if (held == CMCLD_HELD_IN_USE && !entry->told)
			cmcld_log(LOG_CRIT, "This node cannot leave until it has released its "
				  "holds: %s", why);
		entry->told |= held == CMCLD_HELD_IN_USE;
		look_again(cmcld, entry, LEAVE_NEXT, 5 * LOOK_NS);
	} else {
		finish(cmcld, entry, EBUSY, "the node stays in the cluster: %s", why);
		leave_undo(cmcld, entry->id);
	}
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;

	for (int i = 0; i < REQUESTS_MAX; i++) {
		struct entry *entry = &cmcld->admin->entry[i];

		if (entry->deadline_ns > now_ns)
			continue;
		entry->deadline_ns = CMCLD_NEVER;
		if (entry->stage == LEAVE_NEXT)
			leave_unless_held(cmcld, entry, now_ns);
		else if (entry->stage == SAVING)
			await_saved(cmcld, entry, now_ns);
		else if (entry->stage == FORMING)
			finish(cmcld, entry, ETIMEDOUT, "no cluster was formed in %llu s; see "
			       "which nodes are missing: tocsin status, and the log of cmcld on "
			       "each node", FORM_WAIT_NS / BASE_NS_PER_S);
	}
	deadlines_set(cmcld);
}

static void refuse_starting_over(struct cmcld *cmcld, struct entry *entry)
{
	finish(cmcld, entry, ESHUTDOWN, "cmcld on node %s is restarting, because the cluster "
	       "formed without it or is unreachable; see the log of cmcld there, then try again",
	       cmcld_node_name(cmcld, cmcld->self));
}

void cmcld_admin_left(struct cmcld *cmcld, bool asked)
{
	for (int i = 0; i < REQUESTS_MAX; i++) {
		struct entry *entry = &cmcld->admin->entry[i];

		entry->node = cmcld->self;
		if (entry->stage != FREE && !asked)
			refuse_starting_over(cmcld, entry);
		else if (entry->stage != FREE && entry->op == CMCLD_OP_LEAVE)
			finish_done(cmcld, entry);
		else if (entry->stage != FREE)
			finish(cmcld, entry, ESHUTDOWN, "node %s has left the cluster",
			       cmcld_node_name(cmcld, cmcld->self));
	}
}

/* ---- packages ---- */

static const char *package_of(const struct cmcld *cmcld, u16 package)
{
	return package < cmcld->conf->package_count ?
	       cmcld->conf->package[package].name : "";
}

void cmcld_admin_package_progress(struct cmcld *cmcld, const struct pkg_action *action)
{
	char text[CMCLD_REPLY_TEXT_MAX];

	if (!entry_find(cmcld, action->id))
		return;
	cmcld_migrate_progress(cmcld, action, text);
	progress(cmcld, action->id, "%s", text);
}

static void packages_done(struct cmcld *cmcld, struct entry *entry,
			  const struct pkg_action *action)
{
	struct pkg_status status;

	cmcld_pkg_status(cmcld, action->package, &status);
	entry->node = cmcld_done_node(entry->op, entry->node, action, &status);
	/* The package library is at work; the membership may call it back. */
	if (entry->op == CMCLD_OP_LEAVE) {
		entry->until_ns = base_clock_ns() + HELD_WAIT_NS;
		look_again(cmcld, entry, LEAVE_NEXT, 0);
	} else if (entry->op == CMCLD_OP_FORM) {
		finish(cmcld, entry, 0, "The cluster is running already; its packages may start");
	} else if (entry->manual || status.maintenance ||
		   entry->kept != pkg_kept_changes(cmcld_pkg_library(cmcld))) {
		entry->until_ns = base_clock_ns() + (entry->manual || status.maintenance ?
						     SAVE_WAIT_NS : SAVE_BRIEF_NS);
		cmcld_kept_ask_anew(cmcld);
		look_again(cmcld, entry, SAVING, 0);
	} else {
		finish_done(cmcld, entry);
	}
}

void cmcld_admin_package_result(struct cmcld *cmcld, const struct pkg_action *action)
{
	struct entry *entry = entry_find(cmcld, action->id);
	char text[CMCLD_REPLY_TEXT_MAX];

	if (!entry || entry->stage != PACKAGES)
		return;
	if (action->result == PKG_DONE) {
		packages_done(cmcld, entry, action);
		return;
	}
	cmcld_output_result(cmcld, action, text);
	finish(cmcld, entry, cmcld_why_code(action->result), "%s", text);
}

/* ---- steps ---- */

void cmcld_admin_step(struct cmcld *cmcld, u16 package, const char *text)
{
	cmcld_steps_note(&cmcld->admin->steps, cmcld, package, text);
	for (int i = 0; i < REQUESTS_MAX; i++) {
		const struct entry *entry = &cmcld->admin->entry[i];

		if (entry->stage != PACKAGES ||
		    (*entry->package && strcmp(entry->package, package_of(cmcld, package))))
			continue;
		progress(cmcld, entry->id, "%s: %s", package_of(cmcld, package), text);
	}
}

void cmcld_admin_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	cmcld_steps_snapshot(&cmcld->admin->steps, cmcld, snapshot);
}

/* ---- holds ---- */

void cmcld_admin_hold(struct cmcld *cmcld, const struct cmcld_reply *reply)
{
	struct entry *entry = entry_find(cmcld, reply->id);

	if (!entry || entry->stage != HOLDS)
		return;
	if (reply->final) {
		entry->stage = FREE;
		cmcld_publish_now(cmcld);
	}
	send_reply(cmcld, reply);
}

/* A release goes on unanswered; for who asked, ENOTCONN means that the hold has ended. */
void cmcld_admin_withdraw(struct cmcld *cmcld)
{
	for (int i = 0; i < REQUESTS_MAX; i++) {
		struct entry *entry = &cmcld->admin->entry[i];

		if (entry->stage != HOLDS)
			continue;
		if (entry->op == CMCLD_OP_HOLD)
			cmcld_hold_cancel(cmcld, entry->id);
		finish(cmcld, entry, ENOTCONN, "node %s withdraws from the cluster",
		       cmcld_node_name(cmcld, cmcld->self));
	}
}

/* ---- asking ---- */

static void refuse_outside(struct cmcld *cmcld, struct entry *entry)
{
	finish(cmcld, entry, ENOTCONN, "node %s is not in a running cluster; start it with tocsin "
	       "start --cluster or tocsin start %s", cmcld_node_name(cmcld, cmcld->self),
	       cmcld_node_name(cmcld, cmcld->self));
}

bool cmcld_admin_leave_asked(const struct cmcld *cmcld)
{
	for (int i = 0; i < REQUESTS_MAX; i++)
		if (cmcld->admin->entry[i].stage != FREE &&
		    cmcld->admin->entry[i].op == CMCLD_OP_LEAVE)
			return true;
	return false;
}

bool cmcld_admin_leaving(const struct cmcld *cmcld)
{
	for (int i = 0; i < REQUESTS_MAX; i++)
		if (cmcld->admin->entry[i].stage == LEAVE_NEXT ||
		    cmcld->admin->entry[i].stage == LEAVING)
			return true;
	return cmcld_outage_departs(cmcld);
}

static void begin_hold(struct cmcld *cmcld, struct entry *entry,
		       const struct cmcld_request *request)
{
	if (!cmcld_member_view(cmcld)) {
		refuse_outside(cmcld, entry);
		return;
	}
	if (request->op == CMCLD_OP_HOLD && cmcld_admin_leaving(cmcld)) {
		finish(cmcld, entry, ENOTCONN, "node %s is leaving the cluster",
		       cmcld_node_name(cmcld, cmcld->self));
		return;
	}
	if (!cmcld_hold_room(cmcld)) {
		finish(cmcld, entry, EBUSY, "%d requests for holds are under way; try again when "
		       "one has ended", HOLD_ASKS_MAX);
		return;
	}
	entry->stage = HOLDS;
	cmcld_hold_ask(cmcld, request);
	if (cmcld_outage_withdraws(cmcld))
		cmcld_admin_withdraw(cmcld);
}

static void begin_package(struct cmcld *cmcld, struct entry *entry,
			  const struct cmcld_request *request)
{
	if (!cmcld_member_view(cmcld) && request->op == CMCLD_OP_LEAVE) {
		begin_leave(cmcld, entry);
		return;
	}
	if (!cmcld_member_view(cmcld)) {
		refuse_outside(cmcld, entry);
		return;
	}
	if (!cmcld_pkg_room(cmcld)) {
		finish(cmcld, entry, EBUSY, "%d requests are under way; try again when one "
		       "has ended", PKG_ADMIN_MAX);
		return;
	}
	if (request->moves.count && request->generation != cmcld->conf->cluster.generation) {
		finish(cmcld, entry, EAGAIN, "the configuration has just changed; try again");
		return;
	}
	entry->stage = PACKAGES;
	if (request->op == CMCLD_OP_LEAVE && request->force)
		cmcld_outage_leave(cmcld);
	cmcld_pkg_ask(cmcld, entry->id, cmcld_request_package_op(request->op), request);
}

/* Nothing is published or logged: nothing has changed. */
static void preview(struct cmcld *cmcld, struct entry *entry, const struct cmcld_request *request)
{
	const struct cmcld_reply reply = { .id = entry->id, .final = true };

	if (!cmcld_member_view(cmcld)) {
		refuse_outside(cmcld, entry);
		return;
	}
	cmcld_pkg_preview(cmcld, request->room);
	entry->stage = FREE;
	send_reply(cmcld, &reply);
}

static void reload(struct cmcld *cmcld, struct entry *entry,
		   const struct cmcld_request *request)
{
	const struct conf *old = cmcld->conf;
	char why[CMCLD_CONFIG_TEXT_MAX];
	int err = cmcld_change_take(cmcld, request->conf, request->force, why);

	if (err) {
		finish(cmcld, entry, -err, "%s", why);
		return;
	}
	cmcld_steps_renumber(&cmcld->admin->steps, cmcld, old);
	cmcld_change_packages(cmcld, old);
	finish(cmcld, entry, 0, "generation %" PRIu64 " is in use",
	       cmcld->conf->cluster.generation);
}

static void change(struct cmcld *cmcld, struct entry *entry, const struct cmcld_request *request)
{
	char text[CMCLD_CONFIG_TEXT_MAX] = "done";
	int err = request->op == CMCLD_OP_REKEY ? cmcld_change_key(cmcld, request->key, text) :
						  cmcld_change_expect(cmcld, request, text);

	finish(cmcld, entry, -err, "%s", text);
}

static void join(struct cmcld *cmcld, struct entry *entry)
{
	cmcld_join_now(cmcld);
	finish(cmcld, entry, 0, "node %s joins as soon as it can",
	       cmcld_node_name(cmcld, cmcld->self));
}

/* ---- requests ---- */

void cmcld_admin_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct entry *entry = entry_new(cmcld, request);
	struct entry none = { .id = request->id };

	if (!entry)
		finish(cmcld, &none, EBUSY, "%d requests are under way; try again when one "
		       "has ended", REQUESTS_MAX);
	else if ((cmcld_member_left(cmcld) || cmcld_member_phase(cmcld) == MEMBER_PHASE_EVICTED) &&
		 request->op != CMCLD_OP_LEAVE)
		refuse_starting_over(cmcld, entry);
	else if (cmcld_detach_request(cmcld, request) || cmcld_restarts_request(cmcld, request))
		return;
	else if (request->op == CMCLD_OP_SET_RESOURCE)
		finish(cmcld, entry, cmcld_resource_set(cmcld, request->resource, request->value),
		       "generic resource %s", request->resource);
	else if (request->op == CMCLD_OP_FORM)
		begin_form(cmcld, entry, request);
	else if (request->op == CMCLD_OP_JOIN)
		join(cmcld, entry);
	else if (request->op == CMCLD_OP_RELOAD)
		reload(cmcld, entry, request);
	else if (request->op == CMCLD_OP_EXPECT || request->op == CMCLD_OP_REKEY)
		change(cmcld, entry, request);
	else if (request->op == CMCLD_OP_PREVIEW)
		preview(cmcld, entry, request);
	else if (request->op == CMCLD_OP_HOLD || request->op == CMCLD_OP_RELEASE)
		begin_hold(cmcld, entry, request);
	else
		begin_package(cmcld, entry, request);
}

void cmcld_admin_cancel(struct cmcld *cmcld, u64 id)
{
	struct entry *entry = entry_find(cmcld, id);

	cmcld_detach_cancel(cmcld, id);
	if (!entry)
		return;
	if (entry->stage == PACKAGES)
		cmcld_pkg_cancel(cmcld, id);
	else if (entry->stage == HOLDS)
		cmcld_hold_cancel(cmcld, id);
	/* Leaving goes on; its end is told to nobody. */
	if (entry->stage != LEAVING && entry->stage != LEAVE_NEXT)
		entry->stage = FREE;
}

int cmcld_admin_create(struct cmcld *cmcld)
{
	cmcld->admin = calloc(1, sizeof(*cmcld->admin));
	if (!cmcld->admin)
		return -ENOMEM;
	cmcld->admin->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->admin->timer < 0 ? cmcld->admin->timer : 0;
}

void cmcld_admin_destroy(struct cmcld *cmcld)
{
	free(cmcld->admin);
	cmcld->admin = NULL;
}
