// SPDX-License-Identifier: GPL-2.0-or-later
/* cmquerycl: prints the report as a cluster file, or as lines. */
#include "cmd_survey.h"

#include <base/base.h>
#include <conf/conf_explain.h>
#include <conf/conf_fence.h>
#include <conf/conf_out.h>

static void explain(FILE *out, const char *keyword)
{
	char text[CONF_COMMENT_MAX];

	conf_explain_keyword(keyword, text);
	fprintf(out, "\n## %s\n%s", keyword, text);
}

static void print_nodes_of(FILE *out, const json_t *object)
{
	const json_t *name;
	size_t i;

	survey_each(object, "nodes", i, name)
		fprintf(out, " %s", json_string_value(name));
	fputc('\n', out);
}

static void print_server(FILE *out, const json_t *server)
{
	explain(out, "QS_HOST");
	if (!server) {
		fputs("# QS_HOST               HOST\n", out);
		return;
	}
	fprintf(out, "QS_HOST                 %s  # %s\n", view_text(server, "name"),
		view_text(server, "status"));
	if (strchr(view_text(server, "address"), ':'))
		fputs("HOSTNAME_ADDRESS_FAMILY ANY\n", out);
}

/* A setting that has its default is a comment. */
static void print_setting(FILE *out, const char *keyword, bool set, const char *value)
{
	explain(out, keyword);
	fprintf(out, set ? "%-23s %s\n" : "# %-21s %s\n", keyword, value);
}

static void print_time(FILE *out, const char *keyword, bool set, u64 time_ns)
{
	char time[32];
	struct conf_out text = conf_out_start(time, sizeof(time));

	conf_out_time(&text, time_ns);
	print_setting(out, keyword, set, time);
}

static void print_times(FILE *out, const struct survey_times *times)
{
	const struct member_pause *timing = &times->chosen.timing;

	if (*times->why)
		fputc('\n', out);
	for (const char *line = times->why, *end; (end = strchr(line, '\n')); line = end + 1)
		fprintf(out, "# %.*s\n", (int)(end - line), line);
	print_time(out, "MEMBER_TIMEOUT", times->asked, timing->timeout_ns);
	print_time(out, "HEARTBEAT_INTERVAL", times->asked, timing->interval_ns);
	print_time(out, "TOC_MARGIN", false, times->chosen.margin_ns);
}

static void print_isolation(FILE *out, const json_t *report)
{
	u64 timeout_ns = (u64)base_json_int(report, "isolation_timeout_ns");
	const json_t *obstacle;
	size_t i;

	print_time(out, "ISOLATION_TIMEOUT", timeout_ns != CONF_ISOLATION_TIMEOUT_NS, timeout_ns);
	survey_each(report, "obstacles", i, obstacle) {
		const char *why = json_string_value(obstacle);

		fprintf(out, "# Not possible on %.*s\n", (int)strcspn(why, "\n"), why);
	}
}

static void print_fencing(FILE *out, const struct conf *installed)
{
	static const struct conf_fencing usual = {
		.policy = CONF_FENCE_TAKEOVER, .power_on = true,
		.timeout_ns = CONF_FENCE_TIMEOUT_NS,
	};
	const struct conf_fencing *fencing = installed ? &installed->cluster.fencing : &usual;

	print_setting(out, "FENCE_POLICY", fencing->policy != usual.policy,
		      conf_fence_policy_names[fencing->policy]);
	print_setting(out, "FENCE_POWER_ON", !fencing->power_on, fencing->power_on ? "yes" : "no");
	print_time(out, "FENCE_TIMEOUT", fencing->timeout_ns != usual.timeout_ns,
		   fencing->timeout_ns);
}

static void print_fence_param(FILE *out, const char *param)
{
	char quoted[2 * CONF_FENCE_PARAM_MAX + 3];
	struct conf_out text = conf_out_start(quoted, sizeof(quoted));

	conf_out_quoted(&text, param, strlen(param), strpbrk(param, "'\"\\ \t"));
	fprintf(out, "    FENCE_PARAM         %s\n", quoted);
}

static void print_fence_devices(FILE *out, const struct cmd_host *host)
{
	if (!host->fence->agent)
		fputs("# FENCE_AGENT           fence_ipmilan\n"
		      "#   FENCE_PARAM         ip=ADDRESS\n", out);
	for (int i = 0; i < CONF_FENCE_DEVICES_MAX && host->fence[i].agent; i++) {
		fprintf(out, "  FENCE_AGENT           %s\n", host->fence[i].agent);
		for (unsigned int k = 0; k < host->fence[i].param_count; k++)
			print_fence_param(out, host->fence[i].param[k]);
	}
}

static void print_subnet(FILE *out, const json_t *subnet)
{
	fprintf(out, "#   %-19s %-10s  %s, on", view_text(subnet, "name"), view_text(subnet, "use"),
		base_json_flag(subnet, "probed") ? "probed" : "not probed");
	print_nodes_of(out, subnet);
	if (json_object_get(subnet, "why"))
		fprintf(out, "#       %s\n", view_text(subnet, "why"));
	if (base_json_flag(subnet, "assumed"))
		fputs("#       its size is assumed: the nodes have only a /32 and a gateway\n",
		      out);
	if (json_object_get(subnet, "route_fault"))
		fprintf(out, "#       %s\n", view_text(subnet, "route_fault"));
}

static void end_line(FILE *out, const json_t *object)
{
	if (json_object_get(object, "why"))
		fprintf(out, "  # %s", view_text(object, "why"));
	else if (json_object_get(object, "standby_for"))
		fprintf(out, "  # standby for %s", view_text(object, "standby_for"));
	else if (json_object_get(object, "lifetime"))
		fputs("  # dynamic: make sure that it never changes", out);
	fputc('\n', out);
}

static void print_interface(FILE *out, const json_t *interface)
{
	const json_t *item;
	size_t i;

	fprintf(out, "%c NETWORK_INTERFACE     %s", view_is(interface, "use", "none") ? '#' : ' ',
		view_text(interface, "name"));
	end_line(out, interface);
	survey_each(interface, "addresses", i, item) {
		fprintf(out, "%c   %-20s%s/%lld", view_is(item, "use", "none") ? '#' : ' ',
			view_is(item, "use", "heartbeat") ? "HEARTBEAT_IP" : "STATIONARY_IP",
			view_text(item, "address"), base_json_int(item, "prefix"));
		end_line(out, item);
	}
}

void survey_node_print(FILE *out, const json_t *node, const struct cmd_host *host)
{
	const int last = CORE_PATHS_MAX + 1;
	const json_t *interface;
	size_t i;

	fprintf(out, "\n# Linux %s, CPUs: %lld, memory: %lld MiB\n", view_text(node, "kernel"),
		base_json_int(node, "cpus"), base_json_int(node, "memory"));
	if (!view_is(node, "cluster", ""))
		fprintf(out, "# It is in cluster %s, whose present settings cmgetconf prints.\n",
			view_text(node, "cluster"));
	fprintf(out, "NODE_NAME               %s\n", view_text(node, "name"));
	if (json_object_get(node, "lock_lun"))
		fprintf(out, "  CLUSTER_LOCK_LUN      %s\n", view_text(node, "lock_lun"));
	print_fence_devices(out, host);
	/* The order of the lines tells which routed subnets belong together. */
	for (int network = 1; network <= last; network++)
		survey_each(node, "interfaces", i, interface)
			if ((base_json_int(interface, "routed_network") ?: last) == network)
				print_interface(out, interface);
}

void survey_file_print(FILE *out, const struct survey *survey, const struct survey_times *times)
{
	const json_t *report = survey->report, *item;
	bool smart_quorum = base_json_flag(report, "smart_quorum");
	size_t i;

	fprintf(out, "# Written by cmquerycl; tocsin-cluster(5) explains all keywords.\n"
		"# Check with tocsin check FILE, install with tocsin apply FILE.\n"
		"CLUSTER_NAME            %s\n", view_text(report, "name"));
	print_server(out, json_object_get(report, "quorum_server"));
	print_setting(out, "QS_SMART_QUORUM", !smart_quorum, smart_quorum ? "on" : "off");
	print_times(out, times);
	print_isolation(out, report);
	print_fencing(out, survey->installed);
	fputs("\n# Subnets and their use. Packages can have addresses in all that are used.\n",
	      out);
	survey_each(report, "subnets", i, item)
		print_subnet(out, item);
	explain(out, "NODE_NAME");
	explain(out, "CLUSTER_LOCK_LUN");
	explain(out, "FENCE_AGENT");
	explain(out, "FENCE_PARAM");
	explain(out, "NETWORK_INTERFACE");
	explain(out, "HEARTBEAT_IP");
	explain(out, "STATIONARY_IP");
	survey_each(report, "nodes", i, item)
		survey_node_print(out, item, &survey->hosts.node[i]);
	survey_each(report, "volume_groups", i, item) {
		if (!i)
			fputs("\n# Volume groups. A package can use (vg) what all its nodes see.\n",
			      out);
		fprintf(out, "#   %-19s %lld MiB, seen by", view_text(item, "name"),
			base_json_int(item, "size") >> 20);
		print_nodes_of(out, item);
	}
}

/* ---- lines, in the form of cmviewcl's ---- */

static void print_value(FILE *out, const char *prefix, const char *name, json_t *value)
{
	if (json_is_object(value)) {
		const char *key = json_object_get(value, "uuid") ? "uuid" :
				  json_object_get(value, "name") ? "name" : "address";
		char longer[512];

		base_str_print(longer, sizeof(longer), "%s%s:%s|", prefix, name,
			       view_text(value, key));
		survey_lines_print(out, longer, value);
		return;
	}
	fprintf(out, "%s%s=", prefix, name);
	if (json_is_string(value))
		fputs(json_string_value(value), out);
	else
		json_dumpf(value, out, JSON_ENCODE_ANY);
	fputc('\n', out);
}

void survey_lines_print(FILE *out, const char *prefix, json_t *object)
{
	json_t *value, *item;
	const char *name;
	char one[32];
	size_t i;

	json_object_foreach(object, name, value) {
		if (!json_is_array(value))
			print_value(out, prefix, name, value);
		base_str_print(one, sizeof(one), "%.*s", (int)strlen(name) - 1, name);
		json_array_foreach(value, i, item)
			print_value(out, prefix, strcmp(name, "addresses") ? one : "ip_address",
				    item);
	}
}
