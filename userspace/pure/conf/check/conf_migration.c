// SPDX-License-Identifier: GPL-2.0-or-later
/* A guest that migrates is paused while its package moves, and its disks are open on two nodes. */
#include <conf/conf_agent.h>
#include <conf/conf_migration.h>

#include <conf/conf_service.h>
#include <conf/conf_storage_kind.h>
#include <conf/keyword/conf_placing.h>

#define TIMEOUT_MS	(30 * 60 * 1000)

bool conf_migrates(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "live_migration");

	return item && item->value;
}

u32 conf_migration_timeout_ms(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "migration_timeout");

	return item ? item->value : TIMEOUT_MS;
}

bool conf_migration_auto_converges(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL,
						      "migration_auto_converge");

	return item && item->value;
}

u32 conf_migration_max_pause_ms(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "migration_max_pause");

	return item ? item->value : 0;
}

const char *conf_guest_domain(const struct conf *conf, const struct conf_package *package,
			      u8 service)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, "ocf_agent")))
		if (item->service == service + 1 &&
		    !strcmp(conf_text(conf, item->value), CONF_GUEST_AGENT))
			return conf_service_param(conf, package, service, "domain");
	return NULL;
}

static void refuse(const struct conf *conf, const struct conf_package *package, const char *why,
		   const char *what, struct conf_report *report)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "live_migration");
	struct conf_error error = conf_placing_error(package, item->place, "live_migration");

	CONF_SAY(error.allowed, "a package that migrates ", why, what);
	CONF_SAY(error.remedy, "write live_migration no; a move then shuts the guest down");
	conf_report_add_once(report, &error);
}

static void check_parts(const struct conf *conf, const struct conf_package *package,
			struct conf_report *report)
{
	const struct conf_item *item = conf_item_next(conf, package, NULL, "ocf_agent");

	if (package->type != CONF_FAILOVER || package->service_count != 1 || !item ||
	    strcmp(conf_text(conf, item->value), CONF_GUEST_AGENT))
		refuse(conf, package, "is a failover package with one service: ", CONF_GUEST_AGENT,
		       report);
	if (package->run_script)
		refuse(conf, package, "cannot have ", "run_script", report);
	for (item = NULL; (item = conf_item_next(conf, package, item, NULL)); )
		if (conf_item_role(item) == CONF_ITEM_STEP &&
		    !conf_storage_of(item, CONF_STORAGE_GROUP | CONF_STORAGE_DISK))
			refuse(conf, package, "cannot have ", conf_item_keyword(item), report);
}

static void check_ties(const struct conf *conf, const struct conf_package *package,
		       struct conf_report *report)
{
	for (u8 i = 0; i < package->placement.dependency_count; i++) {
		const struct conf_dependency *dependency = &package->placement.dependency[i];
		const struct conf_package *other;

		if (dependency->down || dependency->location == CONF_ANY_NODE ||
		    dependency->package >= conf->package_count)
			continue;
		other = &conf->package[dependency->package];
		if (conf_migrates(conf, other))
			refuse(conf, other, "cannot decide the node of ", package->name, report);
		else if (conf_migrates(conf, package) && other->type == CONF_FAILOVER &&
			 dependency->location == CONF_SAME_NODE)
			refuse(conf, package, "cannot take along ", other->name, report);
	}
}

void conf_check_migration(const struct conf *conf, struct conf_report *report)
{
	for (u16 i = 0; i < conf->package_count; i++) {
		if (conf_migrates(conf, &conf->package[i]))
			check_parts(conf, &conf->package[i], report);
		check_ties(conf, &conf->package[i], report);
	}
}
