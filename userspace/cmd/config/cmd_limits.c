// SPDX-License-Identifier: GPL-2.0-or-later
/* What the packages need of the replicated tables: configuration.rst, Holds and attributes. */
#include "cmd_limits.h"

#include <attr/attr.h>
#include <base/base.h>
#include <conf/conf_agent.h>
#include <conf/conf_drbd.h>
#include <conf/conf_print.h>
#include <conf/conf_replica.h>
#include <conf/conf_report.h>
#include <conf/conf_service.h>
#include <conf/conf_storage_kind.h>
#include <hold/hold.h>
#include <storage/mounts.h>

/* The value of a line that belongs to the fs_name @item; NULL if there is none. */
static const char *detail(const struct conf *conf, const struct conf_package *package,
			  const struct conf_item *item, const char *keyword)
{
	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       !conf_storage_of(item, CONF_STORAGE_FS))
		if (!strcmp(conf_item_keyword(item), keyword))
			return conf_text(conf, item->value);
	return NULL;
}

/* cmsrvassistd and cmlvmd make the same decision at a start. */
static bool mount_needs_hold(const struct conf *conf, const struct conf_package *package,
			     const struct conf_item *fs)
{
	const char *device = conf_text(conf, fs->value);
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, NULL)))
		if (conf_storage_of(item, CONF_STORAGE_DISK) &&
		    !strcmp(conf_text(conf, item->value), device))
			return false;
	return !conf_storage_maker(conf, package, CONF_STORAGE_BLOCK, device) &&
	       !detail(conf, package, fs, "fs_server") &&
	       mounts_is_exclusive(device, detail(conf, package, fs, "fs_type"),
				   detail(conf, package, fs, "fs_mount_opt"));
}

static u32 holds_of(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;
	u32 count = 0;

	while ((item = conf_item_next(conf, package, item, NULL)))
		if (conf_storage_of(item, CONF_STORAGE_FS))
			count += mount_needs_hold(conf, package, item);
		else if (conf_storage_of(item, CONF_STORAGE_ANY))
			count++;
	return count;
}

/*
 *		of the package			of each node
 * DRBD		data				disk
 * an agent	tocsin-turn, -notice, -former	score, tocsin-role, tocsin-noticed
 *
 * An agent that needs more has its numbers in conf_agent_table.c.
 */
static u32 attributes_of(const struct conf *conf, const struct conf_package *package)
{
	int service = conf_promotable(conf, package);
	const struct conf_item *agent;
	u32 nodes = package->node_count;
	struct conf_agent row;

	if (service < 0)
		return conf_drbd_resource(conf, package) ? 1 + nodes : 0;
	agent = conf_service_next(conf, package, (u8)service, NULL, "ocf_agent");
	row = conf_agent_find(agent ? conf_text(conf, agent->value) : "");
	return (row.package_attributes ?: 3) + (row.node_attributes ?: 3) * nodes;
}

static const struct limit {
	u32 (*need)(const struct conf *conf, const struct conf_package *package);
	u32 max;
	const char *what, *remedy;
} limits[] = {
	{ holds_of, HOLD_SLOTS, "holds for storage and tape drives",
	  "give each package only one volume group, or use fewer packages with storage" },
	{ attributes_of, ATTR_SLOTS - ATTR_RESERVED, "attributes for replicas and DRBD",
	  "list fewer nodes in packages of replicas, or use fewer packages with replicas or DRBD" },
};

static u32 total(const struct limit *limit, const struct conf *conf)
{
	u32 sum = 0;

	for (u16 i = 0; conf && i < conf->package_count; i++)
		sum += limit->need(conf, &conf->package[i]);
	return sum;
}

void cmd_limits_check(const struct conf *conf, const struct conf *old, struct conf_report *report,
		      FILE *warnings)
{
	for (size_t i = 0; i < sizeof(limits) / sizeof(*limits); i++) {
		const struct limit *limit = &limits[i];
		struct conf_error error = { .what = "all packages together" };
		u32 need = total(limit, conf);
		char text[CONF_ERROR_TEXT_MAX];

		if (need <= limit->max)
			continue;
		error.severity = need > total(limit, old) ? CONF_ERROR : CONF_WARNING;
		base_str_print(error.found, sizeof(error.found), "%u %s", need, limit->what);
		base_str_print(error.allowed, sizeof(error.allowed), "allowed: up to %u",
			       limit->max);
		CONF_SAY(error.remedy, limit->remedy);
		if (error.severity == CONF_ERROR) {
			conf_report_add(report, &error);
		} else {
			conf_print_error(report, &error, text, sizeof(text));
			fprintf(warnings, "%s\n", text);
		}
	}
}
