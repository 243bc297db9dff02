// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The cluster can spare a node if every package that runs with the node also runs without it, or
 * has a lower priority than a package that the reset brings back.
 */
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

#define TRAPPED_NS	(20 * CORE_NS_PER_S)

enum {
	NEEDS_HEIR	= 1 << 0,	/* the package that wants the reset must get another node */
	BOUND_COUNTS	= 1 << 1,	/* packages with one node count, and multi-node packages */
	READY_ONLY	= 1 << 2,	/* a node that fails the checks is no place */
	PINNED_COUNTS	= 1 << 3,	/* a package in maintenance mode keeps its node */
	/*
	 * Nothing is reset that could end a failed halt or override AUTO_RUN, and the node is not
	 * lost in any case. So every package counts, also one that would be displaced elsewhere.
	 */
	WITHDRAWAL	= 1 << 4,
};

static const u8 rules_of[] = {
	[PKG_SPARE_FAIL_FAST]	= 0,
	[PKG_SPARE_STALL]	= NEEDS_HEIR,
	[PKG_SPARE_RECOVERY]	= NEEDS_HEIR | BOUND_COUNTS | READY_ONLY | PINNED_COUNTS,
	[PKG_SPARE_OWN_DISK]	= WITHDRAWAL | BOUND_COUNTS | READY_ONLY | PINNED_COUNTS,
};

/**
 * struct question - a u64 is a set of positions in the view
 * @going: the members in question; @doomed: others, whose reset has been granted
 * @hung: members whose disk hangs; @traps: see traps_find()
 * @placed: by package, it would run without @going
 * @rank: the best of the packages that the reset brings back
 */
struct question {
	u8 rules;
	u16 slot, node, rank;
	u64 going, doomed, hung, traps;
	bool placed[CONF_PACKAGES_MAX];
};

static void members_sort(const struct pkg *pkg, struct question *q)
{
	for (u16 i = 0; i < pkg->view.count; i++) {
		u16 id = pkg->view.member[i].id;

		if (q->rules & WITHDRAWAL ? pkg->voteless[id] : id == q->node)
			q->going |= 1ULL << i;
		else if (pkg_reset_going_down(pkg, id))
			q->doomed |= 1ULL << i;
		if (q->rules & WITHDRAWAL && pkg->hung[id])
			q->hung |= 1ULL << i;
	}
}

static bool another_member_is_able(const struct pkg *pkg, const struct question *q)
{
	for (u16 i = 0; i < pkg->view.count; i++) {
		const struct core_member *member = &pkg->view.member[i];
		const struct pkg_node_status *status = &pkg->node[member->id];

		if (!((q->going | q->doomed) >> i & 1) && status->able && !status->leaving &&
		    status->incarnation == member->incarnation && !pkg_in_standby(pkg, member->id))
			return true;
	}
	return false;
}

/* A member with another incarnation has lost its packages, and has not said that it takes any. */
static void plan_without(struct pkg *pkg, u64 lost)
{
	const struct core_view view = pkg->view;

	for (; lost; lost &= lost - 1)
		pkg->view.member[pkg_set_first(lost)].incarnation++;
	pkg_plan_make(pkg);
	pkg->view = view;
}

static u64 would_run(const struct question *q, const struct pkg_goal *goal)
{
	return goal->at & ~q->doomed & ~(q->rules & READY_ONLY ? goal->unready : 0);
}

static void placed_find(struct pkg *pkg, struct question *q)
{
	pkg->trial = (struct pkg_spare_trial){
		.node = q->node,
		.subject = q->rules & NEEDS_HEIR ? pkg_slot_latest(&pkg->slot[q->slot]) : NULL,
		.maintenance = !(q->rules & PINNED_COUNTS),
		.voteless = q->rules & WITHDRAWAL,
	};
	plan_without(pkg, q->going | q->doomed);
	pkg->trial = (struct pkg_spare_trial){ 0 };
	for (u16 i = 0; i < pkg->settings_count; i++)
		q->placed[i] = would_run(q, &pkg->plan.goal[i]) & ~q->going &&
			       (q->rules & BOUND_COUNTS || !pkg->plan.goal[i].unsure);
}

/* Finds the members with a hung disk that have long held up a package which could run elsewhere. */
static void traps_find(struct pkg *pkg, struct question *q)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		struct pkg_slot *slot = &pkg->slot[n];
		const struct pkg_record *r = &slot->record;
		int position = pkg_node_position(pkg, r->owner);

		if (position < 0 || !(q->hung >> position & 1) || r->instance ||
		    slot->index == PKG_NOBODY || !q->placed[slot->index] ||
		    (r->state != PKG_STARTING && r->state != PKG_HALTING))
			slot->trapped_ns = 0;
		else if (slot->trapped_ns <= pkg->view_ns)
			slot->trapped_ns = pkg->now_ns;
		else if (pkg->now_ns >= slot->trapped_ns + TRAPPED_NS)
			q->traps |= 1ULL << position;
	}
}

/* A multi-node package has no priority, although it is placed first. */
static u16 rank_of(const struct pkg_settings *settings)
{
	return settings->multi ? PKG_RANK_NONE : settings->rank;
}

/* The reset brings back the package that wants it, and those that need that package. */
static void rank_find(const struct pkg *pkg, struct question *q, u16 subject)
{
	bool waits[CONF_PACKAGES_MAX] = { false };

	waits[subject] = !pkg->settings[subject].multi;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 package = pkg->by_depth[i];
		const struct pkg_settings *settings = &pkg->settings[package];

		pkg_for_each_edge(edge, settings)
			waits[package] |= !edge->down && waits[edge->to];
		if (waits[package] && q->placed[package] && rank_of(settings) < q->rank)
			q->rank = rank_of(settings);
	}
}

/*
 * The package that wants the reset has failed, and leaves its node even without a reset. So do
 * those that need it on the same node. If it gets no other node, all that need it go down.
 */
static void dependents_excuse(const struct pkg *pkg, struct question *q, u16 subject)
{
	const bool has_place = q->placed[subject];
	u8 down[(CONF_PACKAGES_MAX + 7) / 8] = { 0 };

	pkg_bit_set(down, subject, true);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		u16 package = pkg->by_depth[i];

		pkg_for_each_edge(edge, &pkg->settings[package])
			if (!edge->down && pkg_bit_get(down, edge->to) &&
			    (edge->location == CONF_SAME_NODE || !has_place))
				pkg_bit_set(down, package, true);
		q->placed[package] |= pkg_bit_get(down, package);
	}
}

/* The last plan is the one with the node. */
static bool needs_node(const struct pkg *pkg, const struct question *q, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *r = pkg_record_on(pkg, settings, q->node);
	const struct pkg_goal *goal = &pkg->plan.goal[package];
	u64 runs = would_run(q, goal) & ~q->traps & (goal->running | ~q->hung);

	if (q->rules & WITHDRAWAL)
		return (runs && !q->placed[package]) || (goal->stuck | goal->pinned) & q->going;
	if (!(q->rules & BOUND_COUNTS) && (settings->multi || settings->node_count < 2))
		return false;
	/* A package whose own halt has failed gains by the reset, or is not concerned. */
	if (r->recovery || rank_of(settings) > q->rank)
		return false;
	return runs && (runs | goal->now) & q->going && !q->placed[package];
}

/* Return: the slot plus 1 of a package that has come back from an evacuation of the node; or 0. */
static u16 returned_find(const struct pkg *pkg, const struct question *q)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		const struct pkg_record *r = pkg_slot_latest(&pkg->slot[n]);
		u16 package = pkg->slot[n].index;

		if (r->owner == q->node && (r->state == PKG_STARTING || r->state == PKG_RUNNING) &&
		    package != PKG_NOBODY && rank_of(&pkg->settings[package]) <= q->rank &&
		    pkg_attempt_failed(pkg, r))
			return (u16)(n + 1);
	}
	return 0;
}

static enum pkg_spare others_check(struct pkg *pkg, const struct question *q, u16 *blocker)
{
	const u16 evacuated_by = pkg->evacuation.by[q->node];

	pkg->evacuation.by[q->node] = 0;
	plan_without(pkg, q->doomed);
	pkg->evacuation.by[q->node] = evacuated_by;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		if (!needs_node(pkg, q, i))
			continue;
		if (blocker)
			*blocker = (u16)(pkg_slot_on(&pkg->settings[i], q->node) + 1);
		return PKG_SPARE_NEEDED;
	}
	return PKG_SPARED;
}

static enum pkg_spare reset_check(struct pkg *pkg, struct question *q, u16 *blocker)
{
	const u16 subject = pkg->slot[q->slot].index;
	bool has_heir = subject != PKG_NOBODY && q->placed[subject] &&
			(q->rules & BOUND_COUNTS || !pkg->settings[subject].multi);

	if (q->rules & NEEDS_HEIR && !has_heir)
		return PKG_SPARE_USELESS;
	if (!another_member_is_able(pkg, q))
		return PKG_SPARE_NEEDED;
	if (subject != PKG_NOBODY) {
		rank_find(pkg, q, subject);
		dependents_excuse(pkg, q, subject);
	}
	return others_check(pkg, q, blocker);
}

enum pkg_spare pkg_spare_check(struct pkg *pkg, enum pkg_spare_cause cause, u16 slot, u16 *blocker)
{
	struct question q = { .rules = rules_of[cause], .slot = slot, .rank = PKG_RANK_NONE };
	enum pkg_spare verdict;

	if (!(q.rules & WITHDRAWAL))
		q.node = pkg->slot[slot].record.owner;
	members_sort(pkg, &q);
	placed_find(pkg, &q);
	if (q.rules & WITHDRAWAL) {
		traps_find(pkg, &q);
		verdict = others_check(pkg, &q, blocker);
	} else {
		verdict = reset_check(pkg, &q, blocker);
	}
	if (verdict == PKG_SPARED && cause == PKG_SPARE_RECOVERY) {
		*blocker = returned_find(pkg, &q);
		verdict = *blocker ? PKG_SPARE_RETURNED : PKG_SPARED;
	}
	/* Requests read the coordinator's last plan. */
	pkg_plan_make(pkg);
	pkg->plan.valid = false;
	return verdict;
}
