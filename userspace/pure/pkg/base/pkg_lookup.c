// SPDX-License-Identifier: GPL-2.0-or-later
/* Questions to the view, the settings and the records. No function changes anything. */
#include "pkg_lookup.h"
#include "pkg_private.h"
#include "pkg_table.h"

bool pkg_is_coordinator(const struct pkg *pkg)
{
	return pkg->view.epoch && pkg->view.coordinator == pkg->self;
}

bool pkg_owned_here(const struct pkg *pkg, const struct pkg_slot *slot)
{
	return slot->known && slot->record.owner == pkg->self &&
	       slot->record.incarnation == pkg->incarnation;
}

int pkg_node_position(const struct pkg *pkg, u16 node)
{
	/* Ids ascend from 1, mostly without gaps. */
	int at = (node < pkg->view.count ? node : pkg->view.count) - 1;

	while (at >= 0 && pkg->view.member[at].id > node)
		at--;
	return at >= 0 && pkg->view.member[at].id == node ? at : -1;
}

bool pkg_node_member(const struct pkg *pkg, u16 node)
{
	return pkg_node_position(pkg, node) >= 0;
}

u64 pkg_node_incarnation(const struct pkg *pkg, u16 node)
{
	int at = pkg_node_position(pkg, node);

	return at < 0 ? 0 : pkg->view.member[at].incarnation;
}

bool pkg_place_listed(const struct pkg_settings *settings, u16 node)
{
	for (u16 i = 0; i < settings->node_count; i++)
		if (settings->node[i] == node)
			return true;
	return false;
}

u16 pkg_slot_on(const struct pkg_settings *settings, u16 node)
{
	return settings->multi ? settings->instance[node] : settings->slot;
}

const struct pkg_record *pkg_record_on(const struct pkg *pkg, const struct pkg_settings *settings,
				       u16 node)
{
	static const struct pkg_record enabled = { .auto_run = true }, disabled;
	u16 n = pkg_slot_on(settings, node);

	if (n != PKG_NOBODY)
		return pkg_slot_latest(&pkg->slot[n]);
	return settings->multi || settings->auto_run ? &enabled : &disabled;
}

u16 pkg_slot_here(const struct pkg *pkg, const struct pkg_settings *settings)
{
	if (!settings->instance_count || settings->instance[pkg->self] == PKG_NOBODY ||
	    (settings->slot != PKG_NOBODY && pkg_owned_here(pkg, &pkg->slot[settings->slot])))
		return settings->slot;
	return settings->instance[pkg->self];
}

bool pkg_multi_stray(const struct pkg_settings *settings, const struct pkg_record *record)
{
	if (!record->instance)
		return settings->multi && record->owner;
	return !settings->multi || !pkg_place_listed(settings, record->home);
}

bool pkg_slot_is_left(const struct pkg *pkg, u16 n)
{
	const struct pkg_slot *slot = n == PKG_NOBODY ? NULL : &pkg->slot[n];

	return slot && slot->known && slot->index != PKG_NOBODY &&
	       (slot->record.state == PKG_HALTING || slot->record.state == PKG_HALT_FAILED) &&
	       pkg_multi_stray(&pkg->settings[slot->index], &slot->record);
}

u16 pkg_slot_left(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	if (pkg_slot_is_left(pkg, settings->slot) &&
	    (!node || pkg->slot[settings->slot].record.owner == node))
		return settings->slot;
	if (node)
		return pkg_slot_is_left(pkg, settings->instance[node]) ? settings->instance[node] :
		       PKG_NOBODY;
	for (u16 i = 0; settings->instance_count && i < pkg->view.count; i++)
		if (pkg_slot_is_left(pkg, settings->instance[pkg->view.member[i].id]))
			return settings->instance[pkg->view.member[i].id];
	return PKG_NOBODY;
}

bool pkg_in_maintenance(const struct pkg *pkg, u16 package)
{
	u16 n = pkg->settings[package].slot;

	return n != PKG_NOBODY && pkg_slot_latest(&pkg->slot[n])->maintenance;
}

bool pkg_watched(const struct pkg *pkg, u16 package)
{
	u16 n = pkg_slot_here(pkg, &pkg->settings[package]);

	if (pkg->detach.manual || pkg_send_has_guest(&pkg->settings[package].local.sending))
		return false;
	return n == PKG_NOBODY ||
	       !(pkg->slot[n].record.maintenance || pkg->slot[n].record.detached);
}

static bool names(const struct pkg_cluster *cluster, u16 node)
{
	return node && node <= CORE_NODE_ID_MAX && pkg_bit_get(cluster->standby, (u16)(node - 1));
}

bool pkg_in_standby(const struct pkg *pkg, u16 node)
{
	return names(&pkg->cluster, node);
}

bool pkg_drain_bars(const struct pkg *pkg, const struct pkg_settings *settings, u16 node)
{
	return settings && !settings->system &&
	       (names(&pkg->cluster, node) ||
		(pkg->cluster_pending && names(&pkg->cluster_proposed, node)));
}

bool pkg_fails_back(const struct pkg_settings *settings)
{
	return settings->failback == CONF_FAILBACK_AUTOMATIC &&
	       settings->failover != CONF_MIN_PACKAGE_NODE;
}

bool pkg_ready_matters(const struct pkg_settings *settings)
{
	return pkg_fails_back(settings) || settings->preference_count;
}

bool pkg_trial_moves(const struct pkg *pkg, const struct pkg_record *record)
{
	if (record->detached || (record->maintenance && !pkg->trial.maintenance))
		return false;
	return record == pkg->trial.subject ||
	       ((record->state == PKG_STARTING || record->state == PKG_RUNNING) &&
		record->owner == pkg->trial.node);
}

bool pkg_trial_lacks(const struct pkg *pkg, u16 node)
{
	return node && (node == pkg->trial.node || (pkg->trial.voteless && pkg->voteless[node]));
}
