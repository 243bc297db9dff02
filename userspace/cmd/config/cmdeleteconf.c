// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdeleteconf: take packages out of the configuration, or the configuration off all nodes. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf.h"
#include "cmd_conf_remains.h"

#include <stdio.h>
#include <stdlib.h>

#include <base/base.h>
#include <base/base_json.h>
#include <lock/lock.h>

static const struct cmd_help help = {
	.usage = "[-f] [-v] [-c CLUSTER] [-p PACKAGE]...",
	.text =
	"Deletes halted packages from the configuration, on all nodes or on none; the\n"
	"cluster may run. Without -p it deletes the cluster, which must be halted: each\n"
	"node keeps its key, and its configuration as /etc/tocsin/cmclconfig.retired.\n"
	"For that all nodes must answer; remove a dead one with cmapplyconf first.\n"
	"The applications' data stay as they are. Warnings name what you must change before\n"
	"you use the data without the cluster.\n\n"
	"  -p PACKAGE  delete this package; may be repeated\n"
	"  -c CLUSTER  fail unless this is the cluster's name\n"
	"  --all-nodes\n"
	"              with -p: fail if a node is away\n"
	"  -f          do not ask\n"
	"  -v          say what is done\n",
	.examples =
	"  cmhaltpkg web; cmdeleteconf -p web\n"
	"  cmhaltcl -f; cmdeleteconf -c demo\n",
};

static int node_call(const char *node, const char *op, const char *id, json_t **result)
{
	return cmd_conf_call_node(node, op, utf8_pack("{s:s}", "cluster_id", id), result);
}

/* cmhaltcl works only on a member. */
static int refuse_running(const char *node)
{
	return cmd_error("cmcld runs on node %s; run tocsin stop %s%s first", node,
			 cluster_is_member(node) ? "--cluster on " : "", node);
}

/* Adds the node to @holders if it still has the configuration. This node comes last. */
static int node_check(const char *node, const char *id, const json_t *self, json_t *holders)
{
	json_t *state;
	int code = node_call(node, "ping", id, &state);

	if (code)
		return code;
	if (!base_json_is(state, "cluster_id", id))
		code = CMD_OK;
	else if (json_is_true(json_object_get(state, "cmcld")))
		code = refuse_running(node);
	else if (json_object_get(state, "staged"))
		code = cmd_error("a change is not finished on node %s; try again", node);
	else if (json_integer_value(json_object_get(state, "generation")) >
		 json_integer_value(json_object_get(self, "generation")))
		code = cmd_error("node %s has a newer configuration; run the command there", node);
	else if (base_json_is(self, "node", node))
		json_array_append_new(holders, utf8_string(node));
	else
		json_array_insert_new(holders, 0, utf8_string(node));
	json_decref(state);
	return code;
}

static int retire_all(const json_t *holders, const char *id, bool verbose)
{
	json_t *node, *result;
	size_t i;

	json_array_foreach(holders, i, node) {
		if (node_call(json_string_value(node), "retire", id, &result))
			return cmd_error("the cluster is deleted from %zu of %zu nodes; run the "
					 "command again on this node", i, json_array_size(holders));
		json_decref(result);
		if (verbose)
			printf("deleted from node %s\n", json_string_value(node));
	}
	return CMD_OK;
}

/* So that another cluster can have it. */
static void lock_lun_erase(const struct conf *conf, const json_t *self)
{
	struct lock_place place;
	struct lock_reply reply;

	if (!lock_place_find(&place, conf, base_json_text(self, "node")))
		return;
	if ((lock_ask(&place, LOCK_EXAMINE, NULL, &reply) ||
	     lock_ask(&place, LOCK_ERASE, NULL, &reply)) && reply.error != -ENOMEDIUM)
		cmd_error("warning: lock LUN %s was not emptied: %s", place.path, reply.why);
}

static int delete_cluster(const struct conf *conf, bool force, bool verbose)
{
	const struct conf_cluster *cluster = &conf->cluster;
	json_t *holders = json_array(), *self = NULL;
	int code = cmd_conf_call("ping", json_object(), &self);
	char id[17];

	base_str_print(id, sizeof(id), "%016llx", (unsigned long long)cluster->id);
	for (u16 i = 0; i < cluster->node_count && !code; i++)
		code = node_check(cluster->node[i].name, id, self, holders);
	if (code || (!force && !cmd_confirm("Delete cluster %s (nodes: %u, packages: %u)?",
					    cluster->name, cluster->node_count,
					    conf->package_count)))
		code = cmd_error("nothing was changed");
	else
		code = retire_all(holders, id, verbose);
	if (!code) {
		lock_lun_erase(conf, self);
		printf("cluster %s is deleted\n", cluster->name);
		cmd_remains_of_cluster(conf);
	}
	json_decref(holders);
	json_decref(self);
	return code;
}

static int delete_named(struct cmd_conf *run, const char *cluster, bool force)
{
	struct conf *conf;
	int code;

	if (run->deleted_count && !cluster)
		return cmd_conf_apply(run, force);
	code = cmd_conf_installed(&conf);
	if (code)
		return code;
	if (!conf)
		code = cmd_error("no cluster is configured on this node");
	else if (cluster && strcmp(cluster, conf->cluster.name))
		code = cmd_error("this node is in cluster %s, not in %s: nothing was changed",
				 conf->cluster.name, cluster);
	else if (run->deleted_count)
		code = cmd_conf_apply(run, force);
	else
		code = delete_cluster(conf, force, run->verbose);
	free(conf);
	return code;
}

static int package_add(struct cmd_conf *run, char *name)
{
	for (unsigned int i = 0; i < run->deleted_count; i++)
		if (!strcmp(run->deleted[i], name))
			return CMD_OK;
	if (run->deleted_count == CONF_PACKAGES_MAX)
		return cmd_usage_error("more than %d packages", CONF_PACKAGES_MAX);
	run->deleted[run->deleted_count++] = name;
	return CMD_OK;
}

int cmdeleteconf_main(int argc, char **argv)
{
	static const struct option longs[] = { { "all-nodes", no_argument, NULL, 1 }, { } };
	static char *deleted[CONF_PACKAGES_MAX];
	static struct cmd_conf run = { .deleted = deleted };
	const char *cluster = NULL;
	bool force = false;
	int option, code = CMD_OK;

	while (!code && (option = cmd_option(argc, argv, "c:p:fv", longs, &help)) != -1) {
		if (option == 'c')
			cluster = optarg;
		else if (option == 'p')
			code = package_add(&run, optarg);
		else if (option == 'f')
			force = true;
		else if (option == 1)
			run.all_nodes = true;
		else
			run.verbose = true;
	}
	if (!code && optind < argc)
		code = cmd_usage_error("'%s' is not expected; packages need -p", argv[optind]);
	if (!code)
		code = delete_named(&run, cluster, force);
	cmd_conf_free(&run);
	return code;
}
