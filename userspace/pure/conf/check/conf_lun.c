// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_lun.h>
#include <conf/conf_report.h>

#define TEXT(number)	#number
#define N(macro)	TEXT(macro)

bool conf_has_lock_lun(const struct conf *conf)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (conf->cluster.node[i].lock_lun)
			return true;
	return false;
}

const char *conf_arbiter_name(const struct conf *conf)
{
	if (conf_has_lock_lun(conf))
		return "lock LUN";
	return conf->cluster.qs.host ? "quorum server" : NULL;
}

static void complain(struct conf_report *report, const struct conf_node *node, const char *allowed,
		     const char *remedy)
{
	struct conf_error error = conf_error_start(CONF_ERROR, node->place);

	CONF_SAY(error.what, "CLUSTER_LOCK_LUN of ", node->name);
	CONF_SAY(error.allowed, allowed);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(report, &error);
}

void conf_check_lock_lun(const struct conf *conf, struct conf_report *report)
{
	const struct conf_cluster *cluster = &conf->cluster;

	if (!conf_has_lock_lun(conf))
		return;
	if (cluster->qs.host) {
		complain(report, &cluster->node[0], "a cluster has either a lock LUN or a quorum "
			 "server", "remove QS_HOST, or all lines CLUSTER_LOCK_LUN");
		return;
	}
	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct conf_node *node = &cluster->node[i];

		if (node->id > CONF_LUN_NODE_ID_MAX) {
			complain(report, node, "a lock LUN serves the node ids up to "
				 N(CONF_LUN_NODE_ID_MAX), "use a quorum server, with QS_HOST");
			return;
		}
		if (!node->lock_lun && !(cluster->unread & CONF_UNREAD_ARBITER))
			complain(report, node, "it is missing; all nodes need the lock LUN",
				 "add the line below this NODE_NAME, with the node's name for it");
	}
}
