// SPDX-License-Identifier: GPL-2.0-or-later
/* A package that runs on several nodes at once may have nothing that is for one node only. */
#include <conf/conf_storage_kind.h>
#include <conf/keyword/conf_placing.h>

static void refuse(const struct conf_package *package, struct conf_place place,
		   const char *keyword, const char *why, const char *remedy,
		   struct conf_report *report)
{
	struct conf_error error = conf_placing_error(package, place, keyword);

	CONF_SAY(error.allowed, "a ", conf_type_names[package->type], " package ", why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add_once(report, &error);
}

static void refuse_exclusive(const struct conf_package *package, struct conf_place place,
			     const char *keyword, struct conf_report *report)
{
	refuse(package, place, keyword, "cannot have what only one node may use at a time",
	       "move it to a failover package", report);
}

/* May several nodes mount the file system that @item opens? */
static bool is_shared(const struct conf *conf, const struct conf_package *package,
		      const struct conf_item *item)
{
	static const char *const types[] = { "nfs", "nfs4", "gfs2", "ocfs2" };

	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       item->tag != CONF_TAG_FS_NAME) {
		if (item->tag == CONF_TAG_FS_SERVER)
			return true;
		for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
			if (item->tag == CONF_TAG_FS_TYPE &&
			    !strcmp(conf_text(conf, item->value), types[i]))
				return true;
	}
	return false;
}

static void check_package(const struct conf *conf, const struct conf_package *package,
			  struct conf_report *report)
{
	const struct conf_item *item = NULL;

	if (package->address_count)
		refuse_exclusive(package, package->address[0].place, "ip_address", report);
	while ((item = conf_item_next(conf, package, item, NULL)))
		if (conf_storage_of(item, CONF_STORAGE_BLOCK | CONF_STORAGE_TAPE) ||
		    (item->tag == CONF_TAG_FS_NAME && !is_shared(conf, package, item)))
			refuse_exclusive(package, item->place, conf_item_keyword(item), report);
	if (package->failover_policy != CONF_CONFIGURED_NODE ||
	    package->failback_policy != CONF_FAILBACK_MANUAL || package->priority)
		refuse(package, package->place, "package_type", "does not move",
		       "remove failover_policy, failback_policy and priority", report);
	if (package->type != CONF_SYSTEM_MULTI_NODE)
		return;
	if (package->node_count != conf->cluster.node_count &&
	    !((package->unread | conf->cluster.unread) & CONF_UNREAD_NODES))
		refuse(package, package->place, "package_type", "runs on every node",
		       "write node_name *", report);
	if (!package->node_fail_fast)
		refuse(package, package->place, "package_type", "resets a node on which it fails",
		       "write node_fail_fast_enabled yes, or package_type multi_node", report);
}

void conf_check_multi_node(const struct conf *conf, struct conf_report *report)
{
	u32 instances = 0;

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];

		if (package->type == CONF_FAILOVER)
			continue;
		check_package(conf, package, report);
		if (instances <= CONF_INSTANCES_MAX &&
		    instances + package->node_count > CONF_INSTANCES_MAX)
			refuse(package, package->place, "package_type",
			       "has an instance on each of its nodes, and a cluster up to 1024",
			       "put several services into one package", report);
		instances += package->node_count;
	}
}
