// SPDX-License-Identifier: GPL-2.0-or-later
/* Sites: either every node is in one, or none is. */
#include <conf/keyword/conf_placing.h>

static void check_node(const struct conf_cluster *cluster, struct conf_node *node,
		       struct conf_report *report)
{
	struct conf_node_placement *own = &node->placement;
	struct conf_error error;

	own->site_number = 0;
	for (u8 i = 0; i < cluster->placement.site_count; i++)
		if (!strcmp(cluster->placement.site[i], own->site))
			own->site_number = (u8)(i + 1);
	if (own->site_number || (!own->site[0] && !cluster->placement.site_count) ||
	    cluster->unread & CONF_UNREAD_PLACEMENT)
		return;
	error = conf_error_start(CONF_ERROR, node->place);
	CONF_SAY(error.what, "NODE_NAME ", node->name);
	if (own->site[0]) {
		CONF_SAY(error.found, "SITE ", own->site);
		CONF_SAY(error.allowed, "the cluster has no site of this name");
		CONF_SAY(error.remedy, "add a line SITE_NAME ", own->site);
	} else {
		CONF_SAY(error.found, "no SITE");
		CONF_SAY(error.allowed, "in a cluster with sites every node is in one");
		CONF_SAY(error.remedy, "add a line SITE below it");
	}
	conf_report_add(report, &error);
}

void conf_check_sites(struct conf *conf, struct conf_report *report)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		check_node(&conf->cluster, &conf->cluster.node[i], report);
	if (conf->cluster.placement.site_count || conf->cluster.unread & CONF_UNREAD_PLACEMENT)
		return;
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		struct conf_error error;

		if (package->failover_policy < CONF_SITE_PREFERRED)
			continue;
		error = conf_placing_error(package, package->place, "failover_policy");
		CONF_SAY(error.found, conf_failover_names[package->failover_policy]);
		CONF_SAY(error.allowed, "the cluster has no sites");
		CONF_SAY(error.remedy, "add SITE_NAME and SITE to the cluster file");
		conf_report_add(report, &error);
	}
}
