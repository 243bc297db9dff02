// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * During a takeover wait or a halt the coordinator tells the planned node of a package, its heir,
 * to prepare the start.  That is a hint and no permission: it may be lost, late or wrong.  The heir
 * ends a preparation by itself when the committed record no longer names an owner that goes.
 *
 * A silent owner is excluded only near the end of the wait, and may be the coordinator.  So each
 * node also guesses from the records whether it is the heir, as soon as the silence begins.
 */
#include "pkg_heir.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

bool pkg_heir_wanted(const struct pkg_slot *slot)
{
	return slot->gone_ns || (slot->known && slot->record.state == PKG_HALTING);
}

/* The node that could start the package as soon as its owner has gone; 0: none. */
static u16 heir_of(const struct pkg *pkg, u16 package, u8 count[CORE_VIEW_MEMBERS_MAX])
{
	u64 at = pkg->plan.goal[package].at;
	u16 position, node;

	if (!at)
		return 0;
	position = pkg_set_first(at);
	node = pkg->view.member[position].id;
	if (count[position] == PKG_PREPARED_MAX ||
	    pkg_depend_check(pkg, package, node).result != PKG_DONE)
		return 0;
	count[position]++;
	return node;
}

/* A start that waits in its node's queue keeps its preparation, which counts against the limit. */
static void start_count(const struct pkg *pkg, const struct pkg_record *record,
			u8 count[CORE_VIEW_MEMBERS_MAX])
{
	int position = record->state == PKG_STARTING ? pkg_node_position(pkg, record->owner) : -1;

	if (position >= 0 && count[position] < PKG_PREPARED_MAX)
		count[position]++;
}

void pkg_heir_choose(struct pkg *pkg)
{
	u8 count[CORE_VIEW_MEMBERS_MAX] = { 0 };

	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->queue.order[i]];
		struct pkg_slot *slot;
		u16 node;

		if (settings->multi || settings->slot == PKG_NOBODY)
			continue;
		slot = &pkg->slot[settings->slot];
		start_count(pkg, pkg_slot_latest(slot), count);
		if (!pkg_heir_wanted(slot) || slot->pending)
			continue;
		node = heir_of(pkg, pkg->queue.order[i], count);
		slot->heir.run = node == pkg->self ? slot->record.run + 1 : 0;
		slot->heir.chosen = node == pkg->self ? 0 : node;
	}
}

/* @heard: positions in the view.  Only the coordinator knows which nodes are unable. */
static bool is_first_choice(const struct pkg *pkg, u16 package, u64 heard)
{
	const struct pkg_settings *settings = &pkg->settings[package];
	const struct pkg_record *record = &pkg->slot[settings->slot].record;
	u8 position[CONF_NODES_MAX];
	u16 count = pkg_place_order(pkg, settings, pkg->load, heard, position);

	for (u16 i = 0; i < count; i++) {
		u16 node = pkg->view.member[position[i]].id;

		if (!pkg_bit_get(record->disabled, (u16)(node - 1)) &&
		    !pkg_drain_bars(pkg, settings, node) && !pkg_data_code(settings, node) &&
		    !pkg_place_off_site(pkg, settings, record, node) &&
		    pkg_primary_check(pkg, settings, node) == PKG_DONE &&
		    pkg_depend_missing(pkg, package, node) == PKG_NOBODY)
			return node == pkg->self;
	}
	return false;
}

/* The positions of the members that this node hears; none in a minority, which starts nothing. */
static u64 heard_members(const struct pkg *pkg)
{
	u64 heard = 0;
	u16 count = 0;

	for (u16 i = 0; i < pkg->view.count; i++)
		if (!pkg->silent[pkg->view.member[i].id]) {
			heard |= 1ULL << i;
			count++;
		}
	return 2 * count >= pkg->view.count ? heard : 0;
}

void pkg_heir_silence(struct pkg *pkg, u16 node, bool begins)
{
	u16 count = 0;
	u64 heard;

	if (!node || node > CORE_NODE_ID_MAX || pkg->silent[node] == begins)
		return;
	pkg->silent[node] = begins;
	heard = heard_members(pkg);
	pkg_load_count(pkg);
	for (u16 i = 0; i < pkg->settings_count; i++) {
		const struct pkg_settings *settings = &pkg->settings[pkg->queue.order[i]];
		struct pkg_slot *slot;

		if (settings->multi || settings->slot == PKG_NOBODY)
			continue;
		slot = &pkg->slot[settings->slot];
		slot->heir.guessed = 0;
		if (!heard || count == PKG_PREPARED_MAX || !pkg->silent[slot->record.owner] ||
		    !is_first_choice(pkg, pkg->queue.order[i], heard))
			continue;
		slot->heir.guessed = slot->record.run + 1;
		count++;
	}
}

static bool is_guessed(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return slot->heir.guessed == slot->record.run + 1 && pkg->silent[slot->record.owner] &&
	       pkg_wanted(pkg, &pkg->settings[slot->index], &slot->record);
}

static bool is_hinted(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return pkg_heir_wanted(slot) && slot->heir.run == slot->record.run + 1 &&
	       (slot->gone_ns || slot->record.owner != pkg->self);
}

/* The run that this node should have prepared; 0: none. */
static u32 run_due(const struct pkg *pkg, const struct pkg_slot *slot)
{
	if (slot->ticket.waits && slot->heir.prepared == slot->record.run)
		return slot->record.run;
	if (slot->index == PKG_NOBODY || (!is_hinted(pkg, slot) && !is_guessed(pkg, slot)))
		return 0;
	if (!pkg->assist_ready || pkg->leaving ||
	    pkg->settings[slot->index].local.phase != PKG_IDLE)
		return 0;
	return slot->record.run + 1;
}

void pkg_heir_settle(struct pkg *pkg)
{
	for (u16 n = 0; n < pkg->slot_count; n++) {
		struct pkg_slot *slot = &pkg->slot[n];
		struct pkg_heir *heir = &slot->heir;

		if (!pkg_heir_wanted(slot) || !pkg_is_coordinator(pkg))
			heir->chosen = heir->told = 0;
		/* cmsrvassistd ends a preparation at the start, and when it loses cmcld. */
		if (slot->todo & PKG_TODO_START || !pkg->assist_ready)
			heir->prepared = 0;
		if (heir->chosen != heir->told || heir->prepared != run_due(pkg, slot))
			slot->todo |= PKG_TODO_HEIR;
	}
}

/* A former heir is told first. */
static bool next_hint(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_message message = { .type = PKG_MSG_HINT, .hint.slot = n };
	struct pkg_heir *heir = &pkg->slot[n].heir;

	if (!pkg_node_member(pkg, heir->told))
		heir->told = 0;
	if (heir->chosen == heir->told || (!heir->told && !pkg_node_member(pkg, heir->chosen)))
		return false;
	action->type = PKG_SEND;
	action->node = heir->told ? heir->told : heir->chosen;
	heir->told = heir->told ? 0 : heir->chosen;
	message.hint.run = heir->told ? pkg->slot[n].record.run + 1 : 0;
	action->length = (u16)pkg_message_encode(&message, action->data);
	return true;
}

bool pkg_heir_next(struct pkg *pkg, u16 n, struct pkg_action *action)
{
	struct pkg_slot *slot = &pkg->slot[n];
	u32 run = run_due(pkg, slot);

	if (next_hint(pkg, n, action))
		return true;
	slot->todo &= ~(u32)PKG_TODO_HEIR;
	if (run == slot->heir.prepared)
		return false;
	slot->heir.prepared = run;
	action->type = run ? PKG_PREPARE : PKG_UNPREPARE;
	action->package = slot->index;
	action->run = run;
	memcpy(action->data, slot->record.name, sizeof(slot->record.name));
	return true;
}
