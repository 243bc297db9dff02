// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_pkg.h"

#include <inttypes.h>
#include <stdlib.h>

#include <base/base_pause.h>
#include <conf/conf_step.h>
#include <pkg/pkg_layout.h>
#include <pkg/pkg_shutdown.h>
#include <pkg/pkg_solo.h>

#include "cmcld_active.h"
#include "cmcld_admin.h"
#include "cmcld_attr.h"
#include "cmcld_detach.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_migrate.h"
#include "cmcld_mode.h"
#include "cmcld_output.h"
#include "cmcld_pet.h"
#include "cmcld_placed.h"
#include "cmcld_publish.h"
#include "cmcld_ready.h"
#include "cmcld_resource.h"
#include "cmcld_roll.h"
#include "cmcld_runs.h"
#include "cmcld_storage.h"
#include "cmcld_tables.h"
#include "cmcld_why.h"

#define PROPOSALS_MAX	512
#define LOOPED_MAX	16	/* messages to this very node */

static_assert(PKG_RECORD_MAX <= MEMBER_VALUE_BYTES_MAX, "a record is a value");

struct proposal {
	u32 key;
	u16 length;
	u8 data[PKG_RECORD_MAX];
};

/* What was last logged of a record. */
struct logged {
	enum pkg_state state;
	u16 node;
	u32 run;
	u32 failing;
	const char *mode;
	enum pkg_stall stall;
	struct pkg_obstacle active;
	u16 target;
	enum pkg_recovery recovery;
	u8 retries;
	u8 expiring[CORE_NODE_ID_MAX / 8], disabled[CORE_NODE_ID_MAX / 8];
	bool enabled;
	struct cmcld_migrated migrated;
};

struct looped {
	u16 length;
	u8 data[PKG_MESSAGE_MAX];
};

/*
 * Carrying out an action can bring the next event (a proposal is committed at
 * once in a view of one, a send to cmsrvassistd finds it gone).  The library
 * is not entered again before it has given all its actions: such events wait.
 */
struct cmcld_packages {
	struct pkg *pkg;
	int timer;
	bool stepping;
	bool assist_lost;
	u16 looped_count;
	u16 proposal_first, proposal_count;
	struct pkg_action action;
	struct logged before[PKG_SLOTS];
	struct looped looped[LOOPED_MAX];
	struct proposal proposal[PROPOSALS_MAX];
};

static const char *package_name(const struct cmcld *cmcld, u16 package)
{
	return package < cmcld->conf->package_count ?
	       cmcld->conf->package[package].name : "-";
}

/* ---- actions ---- */

static void do_propose(struct cmcld *cmcld, const struct pkg_action *action)
{
	struct cmcld_packages *packages = cmcld->packages;
	struct proposal *slot;

	/* The library proposes again what did not come back. */
	if (packages->proposal_count == PROPOSALS_MAX)
		return;
	slot = &packages->proposal[(packages->proposal_first + packages->proposal_count++) %
				   PROPOSALS_MAX];
	core_assert(action->length <= sizeof(slot->data));
	slot->key = action->key;
	slot->length = action->length;
	memcpy(slot->data, action->data, action->length);
}

static void do_send(struct cmcld *cmcld, const struct pkg_action *action)
{
	struct cmcld_packages *packages = cmcld->packages;
	struct looped *looped;

	if (action->node != cmcld->self) {
		cmcld_session_send(cmcld->session, action->node, NET_SESSION_PACKAGE,
				   action->data, action->length);
		return;
	}
	if (packages->looped_count == LOOPED_MAX)
		return;
	looped = &packages->looped[packages->looped_count++];
	looped->length = action->length;
	memcpy(looped->data, action->data, action->length);
}

/* With all that the committed record says of the reason. */
static const char *why_text(const struct cmcld *cmcld, const struct pkg_action *action,
			    char text[CMCLD_WHY_MAX])
{
	struct pkg_status status;

	if (action->package >= cmcld->conf->package_count ||
	    pkg_status_on(cmcld->packages->pkg, action->package, cmcld->self, &status) ||
	    status.why != action->why)
		return pkg_reason_name(action->why);
	cmcld_why_fault(cmcld->conf, action->package, &status, text);
	return text;
}

static void do_start(struct cmcld *cmcld, const struct pkg_action *action)
{
	char why[CMCLD_WHY_MAX];

	cmcld_log(LOG_NOTICE, "Starting package %s on this node: %s",
		  package_name(cmcld, action->package), why_text(cmcld, action, why));
	cmcld_event("package-start", "package=%s run=%u",
		    package_name(cmcld, action->package), action->run);
	cmcld_mode_order(cmcld, action);
}

static void do_halt(struct cmcld *cmcld, const struct pkg_action *action)
{
	char why[CMCLD_WHY_MAX];

	cmcld_log(LOG_NOTICE, "Halting package %s on this node: %s",
		  package_name(cmcld, action->package), why_text(cmcld, action, why));
	cmcld_event("package-halt", "package=%s run=%u reason=%s",
		    package_name(cmcld, action->package), action->run,
		    pkg_halt_reason_name(action->halt_reason));
	cmcld_mode_order(cmcld, action);
}

static void do_service(struct cmcld *cmcld, const struct pkg_action *action)
{
	const struct conf_package *package = &cmcld->conf->package[action->package];
	const char *service = cmcld_runs_service(cmcld, action->package, action->service);

	cmcld_log(LOG_NOTICE, "Restarting service %s of package %s, restart %u",
		  service, package->name, action->restarts);
	cmcld_event("service-restart", "package=%s run=%u service=%s restarts=%u",
		    package->name, action->run, service, action->restarts);
	cmcld_assist_service(cmcld->assist, action);
}

static void do_toc(struct cmcld *cmcld, const struct pkg_action *action)
{
	char text[CMCLD_WHY_MAX + 100], why[CMCLD_WHY_MAX];

	base_str_print(text, sizeof(text), "package %s: %s",
		       package_name(cmcld, action->package), why_text(cmcld, action, why));
	cmcld_log(LOG_EMERG, "Resetting this node now: %s", text);
	cmcld_event("toc-request", "why=package-%s",
		    package_name(cmcld, action->package));
	cmcld_pet_toc(cmcld, text);
}

static void do_changed(struct cmcld *cmcld, const struct pkg_action *action)
{
	struct logged *before = &cmcld->packages->before[action->key - PKG_KEY_FIRST];
	u16 package = action->package, node = action->instance ? action->instance : action->node;
	struct pkg_status now;
	char why[CMCLD_WHY_MAX];
	const char *mode;
	bool enabled;

	cmcld_publish_mark(cmcld);
	if (pkg_status_on(cmcld->packages->pkg, package, action->instance, &now) ||
	    now.status == PKG_STATUS_UNKNOWN)
		return;
	pkg_solo_status(cmcld->packages->pkg, package, &now);
	cmcld_output_changed(package_name(cmcld, package), &now);
	enabled = !before->node && (before->enabled ||
				    cmcld_placed_enabled(before->disabled, before->retries, &now));
	if (now.state != before->state || now.node != before->node || now.run != before->run ||
	    now.failing != before->failing || (!now.node && before->target && !now.target)) {
		cmcld_why_print(cmcld->conf, package, &now, why);
		cmcld_log(now.failing ? LOG_WARNING : LOG_NOTICE, "Package %s is %s%s%s: %s",
			  package_name(cmcld, package), pkg_status_name(now.status),
			  node ? " on " : "", node ? cmcld_node_name(cmcld, node) : "", why);
		cmcld_event("package-state", "package=%s run=%u state=%s owner=%s",
			    package_name(cmcld, package), now.run,
			    pkg_state_name(now.state),
			    now.node ? cmcld_node_name(cmcld, now.node) : "-");
		cmcld_placed_event(cmcld, package, &now, enabled);
		if (now.waits.result != PKG_DONE) {
			cmcld_why_obstacle(cmcld->conf, package, &now.waits, why);
			cmcld_log(LOG_NOTICE, "Package %s waits: %s", package_name(cmcld, package),
				  why);
		}
	}
	if (now.stall && now.stall != before->stall && now.state != PKG_RUNNING && now.node) {
		cmcld_why_print(cmcld->conf, package, &now, why);
		cmcld_log(LOG_ERR, "Package %s: %s", package_name(cmcld, package), why);
		cmcld_event("package-stall", "package=%s run=%u owner=%s reset=%d text=\"%s\"",
			    package_name(cmcld, package), now.run, cmcld_node_name(cmcld, now.node),
			    now.stall == PKG_STALL_RESET, why);
	}
	mode = now.status == PKG_STATUS_DETACHED ? "detached" :
	       now.maintenance ? "maintenance" : NULL;
	if (mode != before->mode)
		cmcld_event("package-mode", "package=%s mode=%s%s%s", package_name(cmcld, package),
			    mode ? mode : "watched", now.instance ? " instance=" : "",
			    now.instance ? cmcld_node_name(cmcld, now.instance) : "");
	if ((now.recovery && now.recovery != before->recovery) ||
	    (now.retries > before->retries && before->run))
		cmcld_placed_recovery(cmcld, package, &now);
	cmcld_migrate_log(cmcld, package, &now, &before->migrated);
	cmcld_active_log(cmcld, package, &before->active, &now.active);
	cmcld_placed_expired(cmcld, package, before->expiring, &now);
	*before = (struct logged){ now.state, now.node, now.run, now.failing, mode, now.stall,
				   now.active, now.target, now.recovery, now.retries,
				   .enabled = enabled, .migrated = before->migrated };
	memcpy(before->disabled, now.disabled, sizeof(before->disabled));
	memcpy(before->expiring, now.expiring, sizeof(before->expiring));
}

static void carry_out(struct cmcld *cmcld, const struct pkg_action *action)
{
	switch (action->type) {
	case PKG_PROPOSE:
		do_propose(cmcld, action);
		break;
	case PKG_SEND:
		do_send(cmcld, action);
		break;
	case PKG_PREPARE:
		cmcld_assist_prepare(cmcld->assist, action);
		break;
	case PKG_UNPREPARE:
		cmcld_assist_unprepare(cmcld->assist, (const char *)action->data);
		break;
	case PKG_PROBE:
		cmcld_assist_probe(cmcld->assist, action);
		break;
	case PKG_MIGRATE:
		cmcld_migrate_order(cmcld, action);
		break;
	case PKG_SYNC:
		cmcld_assist_sync(cmcld->assist, action);
		break;
	case PKG_GUARD:
	case PKG_UNGUARD:
		cmcld_assist_guard(cmcld->assist, action);
		break;
	case PKG_STORAGE_CHECK:
		cmcld_assist_check(cmcld->assist, action->package);
		break;
	case PKG_START:
		do_start(cmcld, action);
		break;
	case PKG_HALT:
		do_halt(cmcld, action);
		break;
	case PKG_SERVICE_START:
		do_service(cmcld, action);
		break;
	case PKG_TOC:
		do_toc(cmcld, action);
		break;
	case PKG_CHANGED:
		cmcld_detach_changed(cmcld);
		if (action->package < cmcld->conf->package_count)
			do_changed(cmcld, action);
		break;
	case PKG_PROGRESS:
		cmcld_admin_package_progress(cmcld, action);
		break;
	case PKG_RESULT:
		cmcld_admin_package_result(cmcld, action);
		break;
	}
}

/* ---- events ---- */

static void drain(struct cmcld *cmcld)
{
	struct cmcld_packages *packages = cmcld->packages;

	while (pkg_next(packages->pkg, base_pause_clock_ns(), &packages->action))
		carry_out(cmcld, &packages->action);
	cmcld_roll_send(cmcld);
}

static void step(struct cmcld *cmcld, const struct pkg_event *event)
{
	struct cmcld_packages *packages = cmcld->packages;
	const u32 reports = pkg_failover_reports(packages->pkg);

	packages->stepping = true;
	cmcld_runs_before(cmcld, event);
	pkg_step(packages->pkg, base_pause_clock_ns(), event);
	drain(cmcld);
	cmcld_runs_after(cmcld);
	packages->stepping = false;
	if (reports != pkg_failover_reports(packages->pkg))
		cmcld_publish_mark(cmcld);
}

static bool step_looped(struct cmcld *cmcld)
{
	struct cmcld_packages *packages = cmcld->packages;
	struct pkg_event event = { .type = PKG_MESSAGE };
	struct looped first;

	if (!packages->looped_count)
		return false;
	first = packages->looped[0];
	packages->looped_count--;
	memmove(&packages->looped[0], &packages->looped[1],
		packages->looped_count * sizeof(first));
	event.message.from = cmcld->self;
	event.message.data = first.data;
	event.message.length = first.length;
	step(cmcld, &event);
	return true;
}

static bool step_assist_lost(struct cmcld *cmcld)
{
	const struct pkg_event event = { .type = PKG_ASSIST_LOST };

	if (!cmcld->packages->assist_lost)
		return false;
	cmcld->packages->assist_lost = false;
	step(cmcld, &event);
	return true;
}

/* May come back here with what the proposal brought. */
static bool hand_over_proposal(struct cmcld *cmcld)
{
	struct cmcld_packages *packages = cmcld->packages;
	struct proposal proposal;

	if (!packages->proposal_count)
		return false;
	proposal = packages->proposal[packages->proposal_first];
	packages->proposal_first = (u16)((packages->proposal_first + 1) % PROPOSALS_MAX);
	packages->proposal_count--;
	cmcld_member_propose(cmcld, proposal.key, proposal.data, proposal.length);
	return true;
}

static void give(struct cmcld *cmcld, const struct pkg_event *event)
{
	struct cmcld_packages *packages = cmcld->packages;

	if (packages->stepping) {
		core_assert(event->type == PKG_ASSIST_LOST);
		packages->assist_lost = true;
		return;
	}
	step(cmcld, event);
	while (step_assist_lost(cmcld) || step_looped(cmcld) || hand_over_proposal(cmcld))
		continue;
	cmcld_loop_timer_set(cmcld->loop, packages->timer,
			     base_pause_wake_ns(pkg_deadline_ns(packages->pkg)));
}

static void on_timer(void *arg, u64 now_ns)
{
	const struct pkg_event event = { .type = PKG_TIMER };

	give(arg, &event);
}

void cmcld_pkg_committed(struct cmcld *cmcld, const struct member_record *record)
{
	struct pkg_event event = { .type = PKG_COMMITTED };

	event.committed.key = record->key;
	event.committed.data = record->value;
	event.committed.length = record->length;
	give(cmcld, &event);
	if (record->key != PKG_KEY_CLUSTER)
		return;
	cmcld_publish_mark(cmcld);
	cmcld_detach_changed(cmcld);
}

void cmcld_pkg_told(struct cmcld *cmcld, u64 sequence)
{
	const struct pkg_event event = { .type = PKG_TIMER };

	if (pkg_told(cmcld->packages->pkg, sequence))
		give(cmcld, &event);
}

void cmcld_pkg_failed(struct cmcld *cmcld, u32 key)
{
	struct pkg_event event = { .type = PKG_PROPOSE_FAILED };

	event.failed.key = key;
	give(cmcld, &event);
}

void cmcld_pkg_view(struct cmcld *cmcld, const struct core_view *view,
		    const struct member_wait *left, u16 left_count)
{
	struct pkg_event event = { .type = PKG_VIEW };
	u16 i;

	event.view = view;
	event.missed = member_fence_missed(cmcld_member_library(cmcld));
	event.no_waits = !cmcld_member_any_waiting(cmcld, base_clock_ns());
	cmcld_storage_waits_set(cmcld, cmcld->packages->pkg);
	give(cmcld, &event);
	cmcld_detach_changed(cmcld);
	for (i = 0; i < left_count; i++) {
		struct core_member gone = {
			.id = left[i].id, .incarnation = left[i].incarnation,
		};

		if (left[i].fencing)
			pkg_await_fencing(cmcld->packages->pkg, gone.id, gone.incarnation);
		else if (left[i].clean || !left[i].remaining_ns)
			cmcld_pkg_safe(cmcld, &gone);
	}
}

void cmcld_pkg_safe(struct cmcld *cmcld, const struct core_member *peer)
{
	struct pkg_event event = { .type = PKG_SAFE };

	event.missed = member_fence_missed(cmcld_member_library(cmcld));
	event.safe.node = peer->id;
	event.safe.incarnation = peer->incarnation;
	event.safe.rest_ns = cmcld_member_rest_ns(cmcld, peer);
	give(cmcld, &event);
}

void cmcld_pkg_message(struct cmcld *cmcld, u16 from, const void *data, size_t size)
{
	struct pkg_event event = { .type = PKG_MESSAGE };

	if (size > PKG_MESSAGE_MAX)
		return;
	event.message.from = from;
	event.message.data = data;
	event.message.length = (u16)size;
	give(cmcld, &event);
}

bool cmcld_pkg_room(const struct cmcld *cmcld)
{
	return pkg_admin_room(cmcld->packages->pkg);
}

void cmcld_pkg_ask(struct cmcld *cmcld, u64 id, enum pkg_op op,
		   const struct cmcld_request *request)
{
	struct pkg_event event = { .type = PKG_ADMIN };

	event.admin.id = id;
	event.admin.op = op;
	event.admin.node = request->node;
	event.admin.force = request->force;
	event.admin.refusable = request->op == CMCLD_OP_LEAVE && !request->patient &&
				!request->detached;
	event.admin.shutdown = request->patient;
	event.admin.manual = request->manual;
	event.admin.moves = &request->moves;
	base_str_print(event.admin.package, sizeof(event.admin.package), "%s",
		       request->package);
	give(cmcld, &event);
}

void cmcld_pkg_cancel(struct cmcld *cmcld, u64 id)
{
	struct pkg_event event = { .type = PKG_ADMIN_CANCEL };

	event.admin.id = id;
	give(cmcld, &event);
}

void cmcld_pkg_shutdown(struct cmcld *cmcld)
{
	pkg_shutdown_begin(cmcld->packages->pkg);
	give(cmcld, &(const struct pkg_event){ .type = PKG_TIMER });
}

void cmcld_pkg_preview(const struct cmcld *cmcld, struct pkg_preview_room *room)
{
	pkg_preview_copy(room, cmcld->packages->pkg);
}

void cmcld_pkg_event(struct cmcld *cmcld, const struct pkg_event *event)
{
	give(cmcld, event);
}

struct pkg *cmcld_pkg_library(const struct cmcld *cmcld)
{
	return cmcld->packages->pkg;
}

bool cmcld_pkg_active(const struct cmcld *cmcld)
{
	return pkg_node_active(cmcld->packages->pkg);
}

void cmcld_pkg_status(const struct cmcld *cmcld, u16 package, struct pkg_status *status)
{
	if (pkg_status_on(cmcld->packages->pkg, package, cmcld->self, status))
		memset(status, 0, sizeof(*status));
}

void cmcld_pkg_configure(struct cmcld *cmcld)
{
	const struct pkg_event event = { .type = PKG_TIMER };

	core_assert(!cmcld->packages->stepping);
	pkg_takeover_wait_set(cmcld->packages->pkg, conf_takeover_wait_ns(cmcld->conf));
	pkg_configure(cmcld->packages->pkg, cmcld->conf);
	cmcld_resource_configure(cmcld);
	cmcld_storage_configure(cmcld);
	cmcld_attr_configure(cmcld);
	give(cmcld, &event);
}

int cmcld_pkg_create(struct cmcld *cmcld)
{
	struct cmcld_packages *packages = calloc(1, sizeof(*packages));
	u64 wait_ns = conf_takeover_wait_ns(cmcld->conf);

	if (!packages)
		return -ENOMEM;
	cmcld->packages = packages;
	packages->pkg = aligned_alloc(64, (pkg_size() + 63) & ~(size_t)63);
	if (!packages->pkg)
		return -ENOMEM;
	for (int i = 0; i < PKG_LAYOUT_TABLES; i++)
		cmcld_table_add((char *)packages->pkg + pkg_layout_tables[i].offset,
				pkg_layout_tables[i].entry_size, CONF_PACKAGES_MAX,
				CMCLD_TABLE_PACKAGES);
	pkg_init(packages->pkg, cmcld->self, cmcld->incarnation, wait_ns);
	pkg_configure(packages->pkg, cmcld->conf);
	pkg_arbiter_set(packages->pkg, !conf_arbiter_name(cmcld->conf));
	pkg_ready_expect(packages->pkg);
	packages->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return packages->timer < 0 ? packages->timer : 0;
}

void cmcld_pkg_destroy(struct cmcld *cmcld)
{
	if (!cmcld->packages)
		return;
	free(cmcld->packages->pkg);
	free(cmcld->packages);
	cmcld->packages = NULL;
}
