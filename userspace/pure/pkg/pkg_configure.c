// SPDX-License-Identifier: GPL-2.0-or-later
/* Takes a new configuration into the tables. */
#include <conf/conf_item.h>
#include <conf/conf_migration.h>
#include <conf/conf_outline.h>
#include <conf/conf_storage_kind.h>

#include <pkg/base/pkg_private.h>
#include <pkg/base/pkg_table.h>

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

	s->rules.definition = conf_outline_definition(conf, from);
	s->migrates = conf_migrates(conf, from);
	s->attaches = conf_item_next(conf, from, NULL, "external_pre_script");
	while ((item = conf_item_next(conf, from, item, "service_restart_timeout")))
		s->rules.restart_ms[item->service - 1] = item->value;
	for (u16 i = 0; i < from->service_count; i++)
		s->rules.unprobed |= (u32)!!from->service[i].cmd << i;
	while ((item = conf_item_next(conf, from, item, "service_probe")))
		s->rules.unprobed &= ~(1U << (item->service - 1));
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
	pkg->generation = conf->cluster.generation;
	pkg->settings_count = conf->package_count;
	for (u16 i = 0; i < conf->package_count; i++) {
		settings_fill(&pkg->settings[i], &conf->package[i]);
		items_take(&pkg->settings[i], conf, &conf->package[i]);
		pkg->settings[i].probed = pkg_probe_digest(conf, &conf->package[i]);
		pkg->settings[i].storage = conf_storage_has(conf, &conf->package[i],
							    CONF_STORAGE_DATA);
		pkg_data_configure(&pkg->settings[i], conf, &conf->package[i]);
		local_keep(pkg, former_count, &pkg->settings[i]);
	}
	pkg_graph_build(pkg, conf);
	pkg_queue_configure(pkg);
	pkg_primary_configure(pkg, conf);
	pkg_writes_configure(pkg, conf);
	pkg->plan.valid = false;
	for (u16 i = 0; i < pkg->slot_count; i++) {
		pkg_slot_bind(pkg, i);
		pkg_tried_seen(pkg, i);
	}
	asks_renumber(pkg);
	pkg->tell_status = true;
	pkg->deadline_ns = 0;
}
