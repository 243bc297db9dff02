// SPDX-License-Identifier: GPL-2.0-or-later
/* The answers of the nodes' probes, and which starts they delay or forbid. */
#include "pkg_answers.h"
#include "pkg_place.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/pkg_isolation.h>

void pkg_no_quorum(struct pkg *pkg, u64 now_ns)
{
	pkg->no_quorum_ns = now_ns;
}

u64 pkg_answers_deadline_ns(const struct pkg *pkg, u64 since_ns, u64 wait_ns)
{
	return (since_ns > pkg->no_quorum_ns ? since_ns : pkg->no_quorum_ns) + wait_ns;
}

static void findings_changed(struct pkg *pkg, struct pkg_slot *slot)
{
	pkg->plan.valid = false;
	if (slot->known)
		slot->todo |= PKG_TODO_CHANGED;
}

static void active_set(struct pkg *pkg, struct pkg_slot *slot, u16 node, bool active)
{
	if (pkg_bit_get(slot->answers.active, node - 1) == active)
		return;
	pkg_bit_set(slot->answers.active, node - 1, active);
	findings_changed(pkg, slot);
}

static void findings_drop(struct pkg *pkg, struct pkg_slot *slot)
{
	if (!slot->answers.heard_ns)
		return;
	slot->answers.heard_ns = 0;
	memset(slot->answers.active, 0, sizeof(slot->answers.active));
	findings_changed(pkg, slot);
}

/* An added node gets time to answer. The answer of a removed node is void. */
static void list_follow(const struct pkg *pkg, const struct pkg_settings *settings,
			struct pkg_answers *answers)
{
	u8 listed[PKG_NODE_BYTES] = { 0 };

	for (u16 i = 0; i < settings->node_count; i++)
		pkg_bit_set(listed, settings->node[i] - 1, true);
	if (!memcmp(listed, answers->listed, sizeof(listed)))
		return;
	memcpy(answers->listed, listed, sizeof(listed));
	answers->since_ns = pkg->now_ns;
	for (size_t i = 0; i < sizeof(listed); i++)
		answers->answered[i] &= listed[i];
}

static bool is_unguarded(const struct pkg *pkg, const struct pkg_settings *settings)
{
	return pkg_unguarded_node(pkg_slot_latest(&pkg->slot[settings->slot]));
}

/* Answers are void after a change of the definition, and while a node is unguarded. */
static struct pkg_answers *answers_get(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_answers *answers = &pkg->slot[settings->slot].answers;

	if (answers->digest != settings->probed || is_unguarded(pkg, settings)) {
		answers->digest = settings->probed;
		answers->since_ns = pkg->now_ns;
		memset(answers->answered, 0, sizeof(answers->answered));
	}
	list_follow(pkg, settings, answers);
	return answers;
}

static void prober_set(struct pkg *pkg, u16 node, u64 incarnation)
{
	if (pkg->prober[node].incarnation == incarnation)
		return;
	pkg->prober[node] = (struct pkg_prober){ incarnation, pkg->now_ns };
	for (u16 n = 0; n < pkg->slot_count; n++) {
		pkg_bit_set(pkg->slot[n].answers.answered, node - 1, false);
		active_set(pkg, &pkg->slot[n], node, false);
	}
}

void pkg_answers_view(struct pkg *pkg)
{
	for (u16 i = 0; i < pkg->view.count; i++)
		prober_set(pkg, pkg->view.member[i].id, pkg->view.member[i].incarnation);
}

/* A node probes a few packages at a time, so each answer in time restarts the wait for the rest. */
static void progress_note(const struct pkg *pkg, struct pkg_prober *prober,
			  const struct pkg_answers *answers)
{
	if (pkg->now_ns < prober->since_ns + PKG_PROBE_WAIT_NS ||
	    pkg->now_ns < answers->since_ns + PKG_PROBE_WAIT_NS)
		prober->since_ns = pkg->now_ns;
}

/* An answer may arrive before the view that has its sender. */
void pkg_answers_take(struct pkg *pkg, u16 node, const struct pkg_probed *probed)
{
	struct pkg_slot *slot = &pkg->slot[probed->slot];
	u64 incarnation = pkg_node_incarnation(pkg, node);
	struct pkg_answers *answers;

	if (slot->index == PKG_NOBODY || pkg->settings[slot->index].slot != probed->slot ||
	    (incarnation && incarnation != probed->incarnation))
		return;
	prober_set(pkg, node, probed->incarnation);
	answers = answers_get(pkg, slot->index);
	if (probed->digest == answers->digest && !pkg_bit_get(answers->answered, node - 1)) {
		pkg_bit_set(answers->answered, node - 1, true);
		progress_note(pkg, &pkg->prober[node], answers);
	}
	active_set(pkg, slot, node, probed->active);
	if (!probed->active)
		return;
	answers->heard_ns = pkg->now_ns ? pkg->now_ns : 1;
	if (answers->service != probed->active - 1 &&
	    pkg_answers_check(pkg, slot->index, 0, NULL).node == node) {
		answers->service = probed->active - 1;
		findings_changed(pkg, slot);
	}
}

/* What was found on a lost node lasts as long as that node may live. */
static bool may_live(struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	u64 until_ns = pkg->view_ns + pkg->takeover_wait_ns;

	if (pkg_node_member(pkg, node))
		return true;
	if (settings->writes != PKG_WRITES_NONE &&
	    pkg_writes_queued(pkg, node, pkg->prober[node].incarnation))
		return true;
	if (pkg->safe_incarnation[node] == pkg->prober[node].incarnation || pkg->now_ns >= until_ns)
		return false;
	pkg_wake(pkg, until_ns);
	return true;
}

void pkg_answers_settle(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_answers *answers = answers_get(pkg, package);
	struct pkg_slot *slot = &pkg->slot[settings->slot];

	if (!settings->probed || pkg_unguarded_node(&slot->record) ||
	    pkg->now_ns >= pkg_answers_deadline_ns(pkg, answers->heard_ns, PKG_PROBE_KEEP_NS))
		findings_drop(pkg, slot);
	for (u16 i = 0; answers->heard_ns && i < settings->node_count; i++)
		if (!may_live(pkg, settings, settings->node[i]))
			active_set(pkg, slot, settings->node[i], false);
}

/* @joined: a node that has joined, or that keeps answering, gets its own time. */
static bool is_due(struct pkg *pkg, u16 package, bool joined)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_answers *answers;

	/* A preview has no node, and takes all answers as given. */
	if (!settings->probed || !pkg->self || settings->slot == PKG_NOBODY ||
	    is_unguarded(pkg, settings))
		return false;
	answers = answers_get(pkg, package);
	for (u16 i = 0; i < settings->node_count; i++) {
		u16 node = settings->node[i];
		u64 incarnation = pkg_node_incarnation(pkg, node);
		u64 since_ns = joined ? pkg->prober[node].since_ns : 0, until_ns;

		if (answers->since_ns > since_ns)
			since_ns = answers->since_ns;
		until_ns = pkg_answers_deadline_ns(pkg, since_ns, PKG_PROBE_WAIT_NS);
		if (!incarnation || pkg_bit_get(answers->answered, node - 1) ||
		    pkg->now_ns >= until_ns)
			continue;
		pkg_wake(pkg, until_ns);
		return true;
	}
	return false;
}

bool pkg_answers_due(struct pkg *pkg, u16 package)
{
	return is_due(pkg, package, true);
}

/* In a failover the committed record still has its owner, or the loss as its reason. */
bool pkg_answers_awaited(struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *record;

	if (!settings->probed || settings->slot == PKG_NOBODY)
		return false;
	record = &pkg->slot[settings->slot].record;
	return !record->owner && !record->target &&
	       is_due(pkg, package, record->why != PKG_WHY_NODE_LOST);
}

bool pkg_answers_missing(const struct pkg *pkg, u16 package)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_answers *answers;

	if (!settings->probed || settings->slot == PKG_NOBODY)
		return false;
	answers = &pkg->slot[settings->slot].answers;
	if (pkg->now_ns >= pkg_answers_deadline_ns(pkg, answers->since_ns, PKG_PROBE_WAIT_NS))
		return false;
	for (u16 i = 0; i < settings->node_count; i++)
		if (pkg_node_member(pkg, settings->node[i]) &&
		    !pkg_bit_get(answers->answered, settings->node[i] - 1))
			return true;
	return false;
}

struct pkg_obstacle pkg_answers_check(const struct pkg *pkg, u16 package, u16 node, u16 *count)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	struct pkg_obstacle found = { PKG_DONE, node, PKG_NOBODY };
	const struct pkg_answers *answers;

	if (!settings->probed || settings->slot == PKG_NOBODY)
		return found;
	answers = &pkg->slot[settings->slot].answers;
	for (u16 i = 0; answers->heard_ns && i < settings->node_count; i++) {
		u16 other = settings->node[i];

		if (other == node || !pkg_bit_get(answers->active, other - 1))
			continue;
		if (found.result == PKG_DONE)
			found = (struct pkg_obstacle){ PKG_E_ACTIVE, other, answers->service };
		if (count)
			++*count;
	}
	return found;
}

/* A finding ends when its node leaves, and the others would then start a second copy. */
u16 pkg_answers_keeps(const struct pkg *pkg, u16 node, u16 *service)
{
	if (!node || pkg->view.count < 2 || pkg->cluster.state != PKG_CLUSTER_OPEN)
		return PKG_NOBODY;
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[i];
		const struct pkg_answers *answers;

		if (!settings->probed || settings->slot == PKG_NOBODY || settings->node_count < 2)
			continue;
		answers = &pkg->slot[settings->slot].answers;
		if (!answers->heard_ns || !pkg_bit_get(answers->active, node - 1))
			continue;
		*service = node == pkg->self && settings->local.probe.active ?
			   (u16)(settings->local.probe.active - 1) : answers->service;
		return i;
	}
	return PKG_NOBODY;
}

/*
 * A start on the one node where it is active stops that first, and so is no second start. The
 * first start does not leave its node for that: somebody may be at work there.
 */
u64 pkg_answers_allow(const struct pkg *pkg, u16 package, u64 may)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	u8 order[CONF_NODES_MAX];
	u16 count = 0;
	int at = pkg_node_position(pkg, pkg_answers_check(pkg, package, 0, &count).node);

	if (!count)
		return may;
	if (count > 1 || at < 0 || pkg->plan.goal[package].now)
		return 0;
	if (!pkg->slot[settings->slot].record.run &&
	    pkg_place_order(pkg, settings, pkg->plan.load, may, order) && order[0] != at)
		return 0;
	return may & 1ULL << at;
}
