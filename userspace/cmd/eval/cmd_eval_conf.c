// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Rebuilds cluster and package files from a saved state, so that an edited state is checked
 * like a configuration.  Networks and scripts play no part in placement, and are made up.
 */
#include "cmd.h"
#include "cmd_eval.h"
#include "cmd_view.h"

#include <stdlib.h>

static void copy(FILE *out, const char *keyword, const json_t *from, const char *attribute)
{
	if (json_string_length(json_object_get(from, attribute)))
		fprintf(out, "%s %s\n", keyword, view_text(from, attribute));
}

static void cluster_write(FILE *out, const json_t *tree)
{
	json_t *sites = json_object(), *node, *part;
	unsigned int number = 0;
	const char *name, *key;

	fprintf(out, "CLUSTER_NAME saved\nQS_HOST 198.51.100.1\nMAX_CONFIGURED_PACKAGES %d\n",
		CONF_PACKAGES_MAX);
	json_object_foreach(json_object_get(tree, "node:"), name, node)
		utf8_object_set(sites, view_text(node, "site"), node);
	json_object_foreach(sites, name, node)
		copy(out, "SITE_NAME", node, "site");
	json_decref(sites);
	json_object_foreach(json_object_get(tree, "node:"), name, node) {
		fprintf(out, "NODE_NAME %s\n", name);
		copy(out, "SITE", node, "site");
		fprintf(out, "NETWORK_INTERFACE eth0\nHEARTBEAT_IP 192.0.2.%u/24\n", ++number);
		json_object_foreach(json_object_get(node, "capacity:"), key, part)
			fprintf(out, "CAPACITY_NAME %s\nCAPACITY_VALUE %s\n", key,
				view_text(part, "limit"));
	}
}

static void package_write(FILE *out, const char *name, const json_t *package)
{
	const char *key;
	json_t *part;

	fprintf(out, "package_name %s\nexternal_script /bin/true\n", name);
	copy(out, "package_type", package, "type");
	copy(out, "failover_policy", package, "failover_policy");
	copy(out, "failback_policy", package, "failback_policy");
	copy(out, "priority", package, "priority");
	json_object_foreach(json_object_get(package, "node:"), key, part)
		fprintf(out, "node_name %s\n", key);
	json_object_foreach(json_object_get(package, "dependency:"), key, part) {
		fprintf(out, "dependency_name %s\ndependency_condition %s = %s\n", key,
			view_text(part, "package"), view_text(part, "condition"));
		copy(out, "dependency_location", part, "location");
	}
	json_object_foreach(json_object_get(package, "start_after:"), key, part)
		fprintf(out, "start_after %s\n", key);
	json_object_foreach(json_object_get(package, "preference:"), key, part)
		fprintf(out, "prefer_%s %s\n", view_text(part, "prefer"), key);
	json_object_foreach(json_object_get(package, "weight:"), key, part)
		fprintf(out, "weight_name %s\nweight_value %s\n", key, view_text(part, "value"));
}

/* @name: of a package; NULL: @from is the whole tree.  Return: false after a fault. */
static bool parse(struct conf *conf, const char *name, const json_t *from,
		  struct conf_report *report)
{
	char *text = NULL;
	size_t length = 0;
	FILE *out = open_memstream(&text, &length);
	int err;

	if (!out)
		return false;
	if (name)
		package_write(out, name, from);
	else
		cluster_write(out, from);
	err = fclose(out);
	if (!err && name)
		err = conf_parse_package(conf, text, length, conf->package_count + 1, report);
	else if (!err)
		err = conf_parse_cluster(conf, text, length, 0, report);
	free(text);
	return !err;
}

static int complain(const struct conf_report *report)
{
	for (u16 i = 0; report && i < report->count; i++)
		if (report->error[i].severity == CONF_ERROR)
			return cmd_error("the state is that of no valid cluster: %s: %s; %s",
					 report->error[i].what, report->error[i].found,
					 report->error[i].allowed);
	return cmd_error("out of memory");
}

struct conf *eval_conf(const json_t *tree)
{
	struct conf_report *report = calloc(1, sizeof(*report));
	struct conf *conf = malloc(sizeof(*conf));
	bool good = conf && report;
	const char *name;
	json_t *package;

	if (good)
		conf_init(conf);
	good = good && parse(conf, NULL, tree, report);
	json_object_foreach(json_object_get(tree, "package:"), name, package)
		good = good && parse(conf, name, package, report);
	if (!good || conf_check(conf, report)) {
		complain(report);
		free(conf);
		conf = NULL;
	}
	free(report);
	return conf;
}
