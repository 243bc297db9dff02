// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The tables: packages as configured (index in struct conf) and packages as the
 * cluster has them (slot, that is, record key).  The two are matched by name, so
 * that a new configuration may list packages in another order.
 */
#include <conf/conf_item.h>
#include <conf/conf_storage_kind.h>

#include "pkg_private.h"

bool pkg_bit_get(const u8 *bits, u16 bit)
{
	return bits[bit / 8] >> (bit % 8) & 1;
}

void pkg_bit_set(u8 *bits, u16 bit, bool value)
{
	u8 mask = (u8)(1U << (bit % 8));

	if (value)
		bits[bit / 8] |= mask;
	else
		bits[bit / 8] &= (u8)~mask;
}

bool pkg_name_equal(const char *a, const char *b)
{
	for (u16 i = 0; i <= CONF_NAME_MAX; i++) {
		if (a[i] != b[i])
			return false;
		if (!a[i])
			return true;
	}
	return true;
}

u16 pkg_settings_find(const struct pkg *pkg, const char *name)
{
	for (u16 i = 0; i < pkg->settings_count; i++)
		if (pkg_name_equal(pkg->settings[i].name, name))
			return i;
	return PKG_NOBODY;
}

struct pkg_settings *pkg_slot_settings(struct pkg *pkg, u16 slot)
{
	core_assert(slot < PKG_SLOTS);
	if (pkg->slot[slot].index == PKG_NOBODY)
		return NULL;
	return &pkg->settings[pkg->slot[slot].index];
}

u16 pkg_slot_free(const struct pkg *pkg)
{
	u16 limit = pkg->slots_needed > PKG_SLOTS_RELEASED ? PKG_SLOTS : PKG_SLOTS_RELEASED;

	for (u16 i = 0; i < limit; i++)
		if (!pkg->slot[i].known && !pkg->slot[i].pending)
			return i;
	return PKG_NOBODY;
}

static void unbind(struct pkg *pkg, u16 n)
{
	struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	u16 node = pkg->slot[n].bound_node;

	if (!settings)
		return;
	if (settings->slot == n)
		settings->slot = PKG_NOBODY;
	if (settings->instance[node] == n)
		settings->instance[node] = PKG_NOBODY;
	if (node)
		settings->instance_count--;
}

/* Tie a slot to the settings of the package its record names. */
void pkg_slot_bind(struct pkg *pkg, u16 n)
{
	struct pkg_settings *settings = pkg_slot_settings(pkg, n);
	struct pkg_slot *slot = &pkg->slot[n];
	const struct pkg_record *record = pkg_slot_latest(slot);
	u16 node = record->instance ? record->home : 0;
	bool used = slot->known || slot->pending;

	if (used && n >= pkg->slot_count)
		pkg->slot_count = (u16)(n + 1);
	if (used && settings && slot->bound_node == node &&
	    pkg_name_equal(settings->name, record->name))
		return;
	unbind(pkg, n);
	slot->index = used ? pkg_settings_find(pkg, record->name) : PKG_NOBODY;
	slot->bound_node = node;
	settings = pkg_slot_settings(pkg, n);
	if (!settings)
		return;
	if (node) {
		settings->instance[node] = n;
		settings->instance_count++;
	} else {
		settings->slot = n;
	}
	pkg->tell_status |= settings->local.unmet || settings->local.readiness.lacks ||
			    pkg_ready_matters(settings);
}

void pkg_takeover_wait_set(struct pkg *pkg, u64 takeover_wait_ns)
{
	pkg->takeover_wait_ns = takeover_wait_ns;
}

void pkg_wake(struct pkg *pkg, u64 at_ns)
{
	if (at_ns < pkg->deadline_ns)
		pkg->deadline_ns = at_ns;
}

static void settings_fill(struct pkg_settings *s, const struct conf_package *from)
{
	memset(s, 0, sizeof(*s));
	memcpy(s->name, from->name, sizeof(s->name));
	memset(s->instance, 0xff, sizeof(s->instance));
	s->multi = from->type != CONF_FAILOVER;
	s->system = from->type == CONF_SYSTEM_MULTI_NODE;
	s->auto_run = from->auto_run;
	s->recovers = from->recovery_policy == CONF_RECOVERY_AUTOMATIC;
	s->failover = from->failover_policy;
	s->failback = from->failback_policy;
	s->reset_limit = from->fail_fast_limit;
	s->reset_memory_s = (u32)(from->fail_fast_period_ns / CORE_NS_PER_S);
	s->failure_timeout_ns = from->failure_timeout_ns;
	s->slot = PKG_NOBODY;
	s->node_count = from->node_count;
	for (u16 i = 0; i < from->node_count; i++)
		s->node[i] = from->node[i].id;
	pkg_rules_fill(&s->rules, from);
}

static void items_take(struct pkg_settings *s, const struct conf *conf,
		       const struct conf_package *from)
{
	const struct conf_item *item = NULL;

	s->attaches = conf_item_next(conf, from, NULL, "external_pre_script");
	while ((item = conf_item_next(conf, from, item, "service_restart_timeout")))
		s->rules.restart_ms[item->service - 1] = item->value;
}

/* What runs here goes on, with the rules that it began with. */
static void local_keep(struct pkg *pkg, u16 former_count, struct pkg_settings *settings)
{
	settings->added = pkg->view.epoch;
	/* Most packages keep their index, so the search begins there. */
	for (u16 i = 0; i < former_count; i++) {
		const struct pkg_former *former =
			&pkg->former[(settings - pkg->settings + i) % former_count];

		if (pkg_name_equal(former->name, settings->name)) {
			settings->added = former->added;
			settings->local = former->local;
			pkg_run_configure(settings);
			return;
		}
	}
}

/* Requests under way name their package by an index of the former configuration. */
static void asks_renumber(struct pkg *pkg)
{
	for (u16 i = 0; i < PKG_ADMIN_MAX; i++) {
		struct pkg_ask *ask = &pkg->ask[i];

		if (ask->phase == PKG_ASK_FREE)
			continue;
		if (ask->about != PKG_NOBODY)
			ask->about = pkg_settings_find(pkg, pkg->former[ask->about].name);
		if (ask->package == PKG_NOBODY)
			continue;
		ask->package = pkg_settings_find(pkg, pkg->former[ask->package].name);
		if (ask->package == PKG_NOBODY)
			pkg_ask_over(ask, PKG_E_NO_PACKAGE);
	}
}

void pkg_configure(struct pkg *pkg, const struct conf *conf)
{
	u16 former_count = pkg->settings_count;

	core_assert(conf->package_count <= CONF_PACKAGES_MAX);
	for (u16 i = 0; i < former_count; i++) {
		memcpy(pkg->former[i].name, pkg->settings[i].name, sizeof(pkg->former[i].name));
		pkg->former[i].local = pkg->settings[i].local;
		pkg->former[i].added = pkg->settings[i].added ||
				       pkg->settings[i].slot != PKG_NOBODY;
	}
	for (u16 i = 0; i < pkg->slot_count; i++) {
		/* A record that came before its package's configuration could not be told yet. */
		if (pkg->slot[i].known && pkg->slot[i].index == PKG_NOBODY)
			pkg->slot[i].todo |= PKG_TODO_CHANGED;
		pkg->slot[i].index = PKG_NOBODY;
	}
	pkg->settings_count = conf->package_count;
	pkg->slots_needed = conf->package_count;
	for (u16 i = 0; i < conf->package_count; i++) {
		settings_fill(&pkg->settings[i], &conf->package[i]);
		items_take(&pkg->settings[i], conf, &conf->package[i]);
		pkg->settings[i].probed = pkg_probe_digest(conf, &conf->package[i]);
		pkg->settings[i].storage = conf_storage_has(conf, &conf->package[i],
							    CONF_STORAGE_DATA);
		pkg_data_configure(&pkg->settings[i], conf, &conf->package[i]);
		local_keep(pkg, former_count, &pkg->settings[i]);
		if (pkg->settings[i].multi)
			pkg->slots_needed += pkg->settings[i].node_count;
	}
	pkg_graph_build(pkg, conf);
	pkg_primary_configure(pkg, conf);
	pkg_writes_configure(pkg, conf);
	pkg->plan.valid = false;
	for (u16 i = 0; i < pkg->slot_count; i++)
		pkg_slot_bind(pkg, i);
	asks_renumber(pkg);
	pkg->tell_status = true;
	pkg->deadline_ns = 0;
}

bool pkg_owns_key(u32 key)
{
	return (key >= PKG_KEY_FIRST && key < PKG_KEY_FIRST + PKG_SLOTS) ||
	       key == PKG_KEY_CLUSTER;
}
