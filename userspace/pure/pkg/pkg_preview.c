// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The copy is made a coordinator that is no node: its node half has nothing to do, and
 * what the nodes would report of starts and halts is put in their mouths here.
 */
#include "pkg_preview.h"

#include "pkg_kept.h"
#include "pkg_layout.h"
#include "pkg_ready.h"
#include <pkg/admin/pkg_request.h>
#include <pkg/admin/pkg_target_ask.h>
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/decide/pkg_decide.h>
#include <pkg/decide/pkg_drain.h>
#include <pkg/decide/pkg_multi.h>
#include <pkg/decide/pkg_recall.h>
#include <pkg/node/pkg_node.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

/* Beside what a lost node is waited for: nodes that say nothing yet, or refused once. */
#define QUIET_NS	(PKG_STATUS_WAIT_NS + PKG_AVOID_NS)
/* A package changes its record some six times; more than that would be no end. */
#define CHANGES_MAX	(16 * PKG_SLOTS)
/* Incarnation of a node that is not there yet. */
#define NEWCOMER	(UINT64_MAX - 1)

/* What is; what would be without the request, which is not its effect; and with it. */
struct pkg_preview_room {
	struct pkg now;
	struct pkg without;
	struct pkg with;
};

static_assert(!offsetof(struct pkg_preview_room, now), "as pkg_layout.h promises");

size_t pkg_preview_size(void)
{
	return sizeof(struct pkg_preview_room);
}

static void copy(struct pkg *to, const struct pkg *from)
{
	memcpy(to, from, pkg_layout_copy_size(from->settings_count));
	to->roll.enabled = false;
}

void pkg_preview_copy(struct pkg_preview_room *room, const struct pkg *pkg)
{
	copy(&room->now, pkg);
}

bool pkg_preview_able(const struct pkg_preview_room *room)
{
	return pkg_is_coordinator(&room->now) && !room->now.toc;
}

/* ---- the copy lives on ---- */

static void detach(struct pkg *work)
{
	if (work->tell_status)
		pkg_node_status_fill(work, &work->node[work->self]);
	pkg_ready_assume(work);
	memset(work->ask, 0, sizeof(work->ask));
	work->solo = false;
	work->reply_count = 0;
	work->plan.valid = false;
	work->told = work->view.state;
	work->self = 0;
	work->incarnation = UINT64_MAX;		/* nobody's */
	work->view.coordinator = 0;
	work->assist_ready = false;
	work->assist_lost_ns = 0;
	work->leaving = false;
	work->detach.recalling = false;
	work->detach.manual = false;
	work->detach.recalled = NULL;		/* its memory belongs to another thread */
	work->status_ns = UINT64_MAX / 2;	/* it has nothing to say of itself */
	for (u16 i = 0; i < work->slot_count; i++)
		work->slot[i].todo = work->slot[i].pending ? PKG_TODO_PROPOSE : 0;
	for (u16 i = 0; i < work->settings_count; i++)
		work->settings[i].local.reception = (struct pkg_reception){ 0 };
	work->cluster_propose = work->cluster_pending;
}

static void step_timer(struct pkg *work, u64 now_ns)
{
	const struct pkg_event event = { .type = PKG_TIMER };

	pkg_step(work, now_ns, &event);
}

/* What is proposed is committed. Return: how much that was. */
static u32 commit(struct pkg *work)
{
	struct pkg_event event = { .type = PKG_COMMITTED };
	struct pkg_action action;
	u32 count = 0;

	while (pkg_next(work, work->now_ns, &action)) {
		if (action.type != PKG_PROPOSE)
			continue;
		event.committed.key = action.key;
		event.committed.data = action.data;
		event.committed.length = action.length;
		pkg_step(work, work->now_ns, &event);
		count++;
	}
	return count;
}

/* Whoever is to start or halt a package has done so. */
static bool carry_out(struct pkg *work)
{
	bool any = false;

	for (u16 i = 0; i < work->slot_count; i++) {
		struct pkg_slot *slot = &work->slot[i];
		const struct pkg_record *r = &slot->record;

		if (!slot->known || slot->pending ||
		    (r->state != PKG_STARTING && r->state != PKG_HALTING && !pkg_migrates(r)) ||
		    !core_view_holds(&work->view, r->owner, r->incarnation))
			continue;
		memset(&slot->report, 0, sizeof(slot->report));
		slot->report.kind = r->state == PKG_STARTING ? PKG_REPORT_STARTED :
				    PKG_REPORT_HALTED;
		slot->report.slot = i;
		slot->report.migration.stage = PKG_MIGRATION_HANDOVER;
		slot->report.migration.attempt = r->attempt;
		slot->report.run = r->run;
		slot->report.incarnation = r->incarnation;
		any = true;
	}
	return any;
}

/* So long after the last change another one may come by itself. */
static u64 patience_ns(const struct pkg *work)
{
	for (u16 i = 0; i < work->slot_count; i++)
		if (work->slot[i].gone_ns)
			return work->takeover_wait_ns + QUIET_NS;
	return work->now_ns < work->first_start_ns ? work->takeover_wait_ns + QUIET_NS : QUIET_NS;
}

/* Until nothing more happens. */
static void live(struct pkg *work)
{
	u64 changed_ns = work->now_ns, next_ns;
	u32 changes = 0, now;

	step_timer(work, work->now_ns);
	while (changes < CHANGES_MAX) {
		now = commit(work);
		changes += now;
		if (now)
			changed_ns = work->now_ns;
		if (carry_out(work)) {
			changes++;
			step_timer(work, work->now_ns);
			continue;
		}
		next_ns = pkg_deadline_ns(work);
		if (next_ns <= work->now_ns)
			next_ns = work->now_ns + 1;
		if (next_ns > changed_ns + patience_ns(work))
			return;
		step_timer(work, next_ns);
	}
}

/* ---- the request ---- */

static void refuse(struct pkg_preview *preview, enum pkg_result result, u16 package, u16 node)
{
	preview->end.result = result;
	preview->end.package = package;
	preview->end.node = node;
}

/* The coordinator is asked until it says yes or no. */
static void ask_coordinator(struct pkg *work, u16 from, const struct pkg_preview_ask *ask,
			    struct pkg_preview *preview)
{
	struct pkg_request request = { .id = 1, .op = ask->op, .node = ask->node,
				       .force = ask->force, .slot = PKG_NOBODY,
				       .manual = ask->manual };
	u64 until_ns = work->now_ns + patience_ns(work);
	struct pkg_moves all = { 0 };
	struct pkg_reply reply;
	u16 package = PKG_NOBODY;
	u64 begun = 0;

	if (ask->op < PKG_OP_LEAVE) {
		package = pkg_settings_find(work, ask->package);
		if (package == PKG_NOBODY)
			return refuse(preview, PKG_E_NO_PACKAGE, PKG_NOBODY, 0);
		if (ask->op == PKG_OP_MOVE)
			request.run = pkg_move_record(work, package)->run;
		pkg_ask_prepare(work, package, &request);
	}
	if (ask->moves && ask->moves->count) {
		enum pkg_result result = pkg_target_resolve(work, ask->moves, &all, &package);

		if (result != PKG_DONE)
			return refuse(preview, result, package, 0);
	}
	for (;;) {
		begun |= pkg_target_begun(work, &all);
		if (all.count && !pkg_target_fill(work, &all, begun, &request))
			return;
		if (all.count)
			package = work->slot[request.slot].index;
		else if (package != PKG_NOBODY)
			request.slot = pkg_slot_asked(work, package, &request);
		reply.answer = PKG_ANSWER_RETRY;
		if (package == PKG_NOBODY || request.slot != PKG_NOBODY)
			pkg_request_answer(work, from, &request, &reply);
		if (request.repeat && reply.answer == PKG_ANSWER_ACCEPTED) {
			request.repeat = false;
			live(work);
			continue;
		}
		if (reply.answer != PKG_ANSWER_RETRY || work->now_ns > until_ns)
			break;
		request.again = true;
		commit(work);
		carry_out(work);
		step_timer(work, work->now_ns + PKG_RETRY_NS);
	}
	if (reply.answer != PKG_ANSWER_RESULT)
		return;
	if ((package == PKG_NOBODY || reply.about) && reply.result != PKG_DONE)
		package = pkg_reply_about(work, &reply);
	refuse(preview, reply.result, package, reply.node);
	preview->end.other = pkg_reply_other(work, &reply);
}

static void ask_leave(struct pkg *work, const struct pkg_preview_ask *ask,
		      struct pkg_preview *preview)
{
	u16 package = pkg_owned_by(work, ask->node, pkg_node_incarnation(work, ask->node), false);
	u16 service, found = pkg_answers_keeps(work, ask->node, &service);

	if (!pkg_node_member(work, ask->node))
		return;
	if (found != PKG_NOBODY) {
		refuse(preview, PKG_E_ACTIVE, found, ask->node);
		preview->end.other = service;
		return;
	}
	if (!ask->force && package != PKG_NOBODY)
		return refuse(preview, PKG_E_HAS_PACKAGES, package, 0);
	work->node[ask->node].leaving = true;
}

/* In its place: members are in ascending order. */
static void ask_join(struct pkg *work, u16 node)
{
	struct core_view *view = &work->view;
	u16 at = view->count;

	if (!node || pkg_node_member(work, node) || at == CORE_VIEW_MEMBERS_MAX)
		return;
	for (; at && view->member[at - 1].id > node; at--)
		view->member[at] = view->member[at - 1];
	view->member[at] = (struct core_member){ .id = node, .incarnation = NEWCOMER };
	view->count++;
	memset(&work->node[node], 0, sizeof(work->node[node]));
	work->node[node].incarnation = NEWCOMER;
	work->node[node].able = true;
}

/* What could not be halted before is not taken to go now: it keeps who would leave. */
static void check_stuck(struct pkg *work, const struct pkg_preview_ask *ask,
			struct pkg_preview *preview)
{
	for (u16 i = 0; i < work->slot_count; i++) {
		const struct pkg_slot *slot = &work->slot[i];

		if (!slot->known || slot->record.state != PKG_HALT_FAILED)
			continue;
		if (ask->op == PKG_OP_HALT_CLUSTER || slot->record.owner == ask->node)
			refuse(preview, PKG_E_HALT_FAILED, slot->index, slot->record.owner);
	}
}

/* ---- the difference ---- */

/* The package's own record, or with @node that of its instance there. */
static const struct pkg_record *record_of(const struct pkg *pkg, u16 package, u16 node)
{
	static const struct pkg_record none;
	u16 n = node ? pkg->settings[package].instance[node] : pkg->settings[package].slot;

	return n == PKG_NOBODY || !pkg->slot[n].known ? &none : &pkg->slot[n].record;
}

static bool is_wanted(const struct pkg *pkg, u16 package, const struct pkg_record *record)
{
	return pkg_wanted(pkg, &pkg->settings[package], record) &&
	       pkg->cluster.state == PKG_CLUSTER_OPEN &&
	       (!record->instance ||
		(pkg_node_member(pkg, record->home) && !pkg->node[record->home].leaving &&
		 !pkg_drain_bars(pkg, &pkg->settings[package], record->home)));
}

static void effect(struct pkg_preview *preview, enum pkg_effect_type type, u16 package,
		   u16 from, u16 to, enum pkg_reason why)
{
	core_assert(preview->count < PKG_EFFECTS_MAX);
	preview->effect[preview->count++] = (struct pkg_effect){
		.type = type, .package = package, .from = from, .to = to, .why = why,
	};
}

static void compare_place(const struct pkg_preview_room *room, u16 package, u16 node,
			  struct pkg_preview *preview)
{
	const struct pkg_record *before = record_of(&room->now, package, node);
	const struct pkg_record *after = record_of(&room->with, package, node);
	bool was_wanted = is_wanted(&room->now, package, before);
	bool wanted = is_wanted(&room->with, package, after);
	u16 from = before->owner, to = after->owner;
	enum pkg_reason why = after->why;

	if (to && !from)
		effect(preview, PKG_EFFECT_START, package, 0, to, why);
	else if (to && (from != to ||
			(before->incarnation != after->incarnation && !before->detached)))
		effect(preview, PKG_EFFECT_MOVE, package, from, to, why);
	else if (to && before->run != after->run &&
		 (why == PKG_WHY_DEPENDENCY ||
		  (why == PKG_WHY_ADMIN &&
		   (before->state == PKG_RUNNING || before->state == PKG_STARTING))))
		effect(preview, PKG_EFFECT_RESTART, package, from, to, why);
	else if (to && (before->run != after->run || before->state == PKG_HALT_FAILED))
		effect(preview, PKG_EFFECT_START, package, 0, to, why);
	else if (from && !to && !wanted &&
		 (node || why == PKG_WHY_ADMIN || why == PKG_WHY_CLUSTER_HALT))
		effect(preview, PKG_EFFECT_HALT, package, from, 0, why);
	else if (!to && (from || (wanted && !was_wanted)))
		effect(preview, PKG_EFFECT_STAYS_DOWN, package, from, 0, why);
}

/* cmmodpkg -n: one node's switch at the most. */
static void compare_switches(u16 package, const struct pkg_record *before,
			     const struct pkg_record *after, struct pkg_preview *preview)
{
	if (before->maintenance != after->maintenance)
		effect(preview, after->maintenance ? PKG_EFFECT_MAINTENANCE_ON :
		       PKG_EFFECT_MAINTENANCE_OFF, package, 0, 0, PKG_WHY_ADMIN);
	if (before->auto_run != after->auto_run && !after->instance)
		effect(preview, after->auto_run ? PKG_EFFECT_ENABLE : PKG_EFFECT_DISABLE, package,
		       0, 0, PKG_WHY_ADMIN);
	for (u16 node = 1; node <= CORE_NODE_ID_MAX; node++) {
		bool off = pkg_bit_get(after->disabled, (u16)(node - 1));

		if (off == pkg_bit_get(before->disabled, (u16)(node - 1)))
			continue;
		effect(preview, off ? PKG_EFFECT_DISABLE : PKG_EFFECT_ENABLE, package,
		       off ? node : 0, off ? 0 : node, PKG_WHY_ADMIN);
		return;
	}
}

static bool same(const struct pkg_record *a, const struct pkg_record *b)
{
	return a->owner == b->owner && a->incarnation == b->incarnation && a->run == b->run &&
	       a->state == b->state && a->auto_run == b->auto_run &&
	       a->maintenance == b->maintenance &&
	       !memcmp(a->disabled, b->disabled, sizeof(a->disabled));
}

static void compare(const struct pkg_preview_room *room, u16 package, u16 node,
		    struct pkg_preview *preview)
{
	const struct pkg_record *after = record_of(&room->with, package, node);
	bool opens = room->with.cluster.state == PKG_CLUSTER_OPEN &&
		     room->now.cluster.state != PKG_CLUSTER_OPEN;
	u16 first = preview->count;

	if (same(after, record_of(&room->without, package, node)) && !opens)
		return;
	compare_switches(package, record_of(&room->now, package, node), after, preview);
	if (node || !room->with.settings[package].multi)
		compare_place(room, package, node, preview);
	for (; first < preview->count; first++)
		preview->effect[first].instance = node;
}

static bool runs(const struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];

	for (u16 k = 0; k < settings->node_count; k++)
		if (pkg_record_on(pkg, settings, settings->node[k])->state == PKG_RUNNING)
			return true;
	return false;
}

static void compare_all(const struct pkg_preview_room *room, struct pkg_preview *preview)
{
	preview->stranded = PKG_NOBODY;
	for (u16 i = 0; i < room->with.settings_count; i++) {
		const struct pkg_settings *settings = &room->with.settings[i];

		if (runs(&room->without, i) && !runs(&room->with, i))
			preview->stranded = i;
		compare(room, i, 0, preview);
		for (u16 k = 0; settings->multi && k < settings->node_count; k++)
			compare(room, i, settings->node[k], preview);
	}
}

void pkg_preview_run(struct pkg_preview_room *room, const struct pkg_preview_ask *ask,
		     struct pkg_preview *preview)
{
	struct pkg *with = &room->with;

	core_assert(pkg_preview_able(room));
	memset(preview, 0, sizeof(*preview));
	preview->end.type = PKG_RESULT;
	preview->end.package = PKG_NOBODY;
	copy(&room->without, &room->now);
	detach(&room->without);
	live(&room->without);
	copy(with, &room->now);
	detach(with);
	if (ask->op == PKG_OP_RESUME)
		ask_join(with, ask->node);
	if (ask->join)
		ask_join(with, ask->node);
	else if (ask->op == PKG_OP_LEAVE)
		ask_leave(with, ask, preview);
	else
		ask_coordinator(with, room->now.self, ask, preview);
	if (preview->end.result != PKG_DONE)
		return;
	live(with);
	if (!ask->join && (ask->op == PKG_OP_LEAVE || ask->op == PKG_OP_HALT_CLUSTER ||
			   ask->op == PKG_OP_STANDBY))
		check_stuck(with, ask, preview);
	if (preview->end.result != PKG_DONE)
		return;
	compare_all(room, preview);
}

void pkg_preview_form(struct pkg_preview_room *room, const struct conf *conf, const u16 *nodes,
		      u16 count)
{
	struct pkg *now = &room->now;

	core_assert(count);
	pkg_init(now, nodes[0], NEWCOMER, 1);
	pkg_configure(now, conf);
	now->view.epoch = 1;
	for (u16 i = 0; i < count; i++)
		ask_join(now, nodes[i]);
	/* Its packages have records, and none runs. */
	now->cluster = (struct pkg_cluster){
		.state = PKG_CLUSTER_HALTED, .version = 1, .owner = nodes[0],
		.incarnation = NEWCOMER,
	};
	now->tell_status = false;
	detach(now);
	live(now);
	now->self = nodes[0];
	now->view.coordinator = nodes[0];
	now->tell_status = false;
}

void pkg_preview_assume(struct pkg_preview_room *room, u16 package,
			const struct pkg_status *status)
{
	const struct pkg_settings *settings = &room->now.settings[package];
	u16 n = status->instance ? settings->instance[status->instance] : settings->slot;
	struct pkg_record *record;

	core_assert(n != PKG_NOBODY);
	record = &room->now.slot[n].record;
	record->auto_run = status->auto_run;
	record->maintenance = status->maintenance;
	memcpy(record->disabled, status->disabled, sizeof(record->disabled));
	if (!status->node)
		return;
	record->state = status->state;
	record->detached = status->status == PKG_STATUS_DETACHED;
	record->owner = status->node;
	record->home = status->node;
	record->incarnation = NEWCOMER;
	record->run = 1;
}

void pkg_preview_unfit(struct pkg_preview_room *room, u16 package, u16 node, enum pkg_reason why)
{
	const struct pkg_settings *settings = &room->now.settings[package];
	struct pkg_record *record = &room->now.slot[pkg_slot_on(settings, node)].record;

	pkg_bit_set(room->now.node[node].unfit, settings->slot, true);
	if (why && record->owner == node && record->state == PKG_RUNNING &&
	    !record->maintenance && !record->detached)
		pkg_record_halt(record, why, PKG_HALT_FAILURE);
}

void pkg_preview_standby(struct pkg_preview_room *room, u16 node)
{
	pkg_bit_set(room->now.cluster.standby, (u16)(node - 1), true);
}

void pkg_preview_recall(struct pkg_preview_room *room, const struct pkg_kept *kept)
{
	struct pkg *now = &room->now;
	struct pkg_record r;

	memcpy(now->cluster.standby, pkg_kept_standby(kept), PKG_NODE_BYTES);
	for (u16 i = 0; i < kept->count; i++) {
		const struct pkg_settings *settings;
		u16 n;

		if (!pkg_kept_read(&kept->file.record[i], &r) || r.detached ||
		    !pkg_recall_revive(now, &r))
			continue;
		settings = &now->settings[pkg_settings_find(now, r.name)];
		n = r.instance ? settings->instance[r.home] : settings->slot;
		if (n != PKG_NOBODY)
			now->slot[n].record = r;
	}
}

void pkg_preview_settle(struct pkg_preview_room *room, struct pkg_preview *preview)
{
	memset(preview, 0, sizeof(*preview));
	copy(&room->without, &room->now);
	copy(&room->with, &room->now);
	room->with.cluster.state = PKG_CLUSTER_OPEN;
	detach(&room->with);
	live(&room->with);
	compare_all(room, preview);
}

void pkg_preview_status(const struct pkg_preview_room *room, u16 package, u16 instance,
			struct pkg_status *status)
{
	if (pkg_status_on(&room->with, package, instance, status))
		memset(status, 0, sizeof(*status));
}

static struct pkg_obstacle place_obstacle(struct pkg_preview_room *room, u16 package, u16 node)
{
	u16 n = pkg_slot_on(&room->with.settings[package], node);

	if (n == PKG_NOBODY)
		return (struct pkg_obstacle){ PKG_E_NODE_UNABLE, node, PKG_LACK_UNTOLD };
	return pkg_place_obstacle(&room->with, n, &room->with.settings[package],
				  &room->with.slot[n].record, node);
}

enum pkg_result pkg_preview_place(struct pkg_preview_room *room, u16 package, u16 node)
{
	return place_obstacle(room, package, node).result;
}

struct pkg_obstacle pkg_preview_obstacle(struct pkg_preview_room *room, u16 package, u16 node)
{
	const struct pkg_settings *settings = &room->with.settings[package];
	struct pkg_obstacle found = place_obstacle(room, package, node);

	if (found.result == PKG_DONE)
		found = pkg_depend_check(&room->with, package, node);
	if (found.result == PKG_DONE &&
	    pkg_place_off_site(&room->with, settings, record_of(&room->with, package, 0), node))
		found.result = PKG_E_SITE;
	return found;
}

const char *pkg_effect_name(enum pkg_effect_type type)
{
	static const char *const name[PKG_EFFECTS] = {
		[PKG_EFFECT_START] = "start",
		[PKG_EFFECT_HALT] = "halt",
		[PKG_EFFECT_MOVE] = "move",
		[PKG_EFFECT_ENABLE] = "enable",
		[PKG_EFFECT_DISABLE] = "disable",
		[PKG_EFFECT_STAYS_DOWN] = "stays_down",
		[PKG_EFFECT_RESTART] = "restart",
		[PKG_EFFECT_MAINTENANCE_ON] = "maintenance_on",
		[PKG_EFFECT_MAINTENANCE_OFF] = "maintenance_off",
	};

	return type < PKG_EFFECTS ? name[type] : "unknown";
}
