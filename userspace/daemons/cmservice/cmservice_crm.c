// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The forms of Pacemaker's commands that promotable agents call (replicas.rst).  The package is
 * SG_PACKAGE, and the resource OCF_RESOURCE_INSTANCE.  Any other form is an error.
 */
#include "cmservice_replica.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>

#include <ipc/attribute.h>

/* Pacemaker's exit codes. */
#define CRM_EX_USAGE		64
#define CRM_EX_DISCONNECT	102
#define CRM_EX_NOSUCH		105

/* The options that were given, by their short names; "" for one without an argument. */
static const char *given[128];
static const char *tool;

static const char *variable(const char *name)
{
	return getenv(name) ?: "";
}

static int fail(int code, const char *text)
{
	fprintf(stderr, "%s: %s\n", tool, text);
	return code;
}

static int unsupported(void)
{
	return fail(CRM_EX_USAGE, "Tocsin does not support this form of the command");
}

static int view_read(void)
{
	if (replica_view_read(variable(REPLICA_SOCKET_VARIABLE), 0))
		return 0;
	return fail(CRM_EX_DISCONNECT, "cmcld does not answer, or has no attributes");
}

/* ---- attributes ---- */

/* Sets the node of @attribute to the one that -N names, or to this one. */
static int node_choose(struct attribute *attribute)
{
	int code = given['N'] ? view_read() : 0;

	attribute->node = given['N'] ? replica_node(replica_named(given['N'])) :
			  variable("SG_NODE");
	return code ?: attribute->node ? 0 : fail(CRM_EX_NOSUCH, "the package has no such node");
}

static int attribute_put(struct attribute attribute)
{
	char why[ATTRIBUTE_WHY_MAX];

	attribute.scope = variable("SG_PACKAGE");
	return attribute_write(variable(REPLICA_SOCKET_VARIABLE), &attribute, why) ?
	       fail(1, why) : 0;
}

static int attribute_get(struct attribute *attribute)
{
	int code = replica_view.fresh ? 0 : view_read();

	attribute->value = attribute_value(replica_view.table, attribute);
	return code ?: attribute->value ? 0 : CRM_EX_NOSUCH;
}

static int crm_attribute(void)
{
	const char *lifetime = given['l'] ?: given['t'] ?: given['p'] ? "reboot" : "forever";
	bool of_cluster = !strcmp(lifetime, "crm_config");
	char score[128];
	struct attribute attribute = {
		.name = given['n'] ?: score, .value = given['v'],
		.transient = !strcmp(lifetime, "reboot") || !strcmp(lifetime, "status"),
	};
	int code;

	base_str_print(score, sizeof(score), CONF_ATTR_SCORE "%s",
		       given['r'] ?: variable("OCF_RESOURCE_INSTANCE"));
	if (!given['n'] && !given['p'] && strcmp(tool, "crm_master"))
		return unsupported();
	code = of_cluster ? 0 : node_choose(&attribute);
	if (code || given['v'] || given['D'])
		return code ?: attribute_put(attribute);
	code = attribute_get(&attribute);
	if (code && (code != CRM_EX_NOSUCH || !given['d']))
		return code;
	if (!given['q'] && !given['Q'])
		printf("scope=%s  name=%s value=", of_cluster ? "crm_config" :
		       attribute.transient ? "status" : "nodes", attribute.name);
	puts(attribute.value ?: given['d']);
	return 0;
}

static int attrd_updater(void)
{
	struct attribute attribute = {
		.name = given['n'], .value = given['U'] ?: given['v'], .transient = true,
	};
	int code = given['n'] ? node_choose(&attribute) : unsupported();

	if (code || attribute.value || given['D'])
		return code ?: attribute_put(attribute);
	code = given['Q'] ? attribute_get(&attribute) : unsupported();
	if (!code)
		printf("name=\"%s\" host=\"%s\" value=\"%s\"\n", attribute.name, attribute.node,
		       attribute.value);
	return code;
}

/* ---- nodes and resources ---- */

static int crm_node(void)
{
	int code = given['p'] ? view_read() : given['n'] ? 0 : unsupported();

	if (!code && given['p'])
		replica_list_export("SG_NODE", replica_view.members, NULL, "");
	if (!code)
		puts(variable("SG_NODE"));
	return code;
}

static int crm_resource(void)
{
	struct attribute ban = { .name = REPLICA_BANNED, .value = "yes", .transient = true };
	char meta[128];
	int code;

	if (given['r'] && strcmp(given['r'], variable("OCF_RESOURCE_INSTANCE")))
		return fail(CRM_EX_NOSUCH, "an agent can ask only for its own resource");
	if (given['B'])
		return node_choose(&ban) ?: attribute_put(ban);
	if (given['m'] && given['g']) {
		base_str_print(meta, sizeof(meta), "OCF_RESKEY_CRM_meta_%s", given['g']);
		for (char *dash; (dash = strchr(meta, '-')); )
			*dash = '_';
		return getenv(meta) && puts(variable(meta)) >= 0 ? 0 : CRM_EX_NOSUCH;
	}
	code = given['W'] ? view_read() : unsupported();
	for (u64 set = replica_view.running; set; set &= set - 1)
		printf("resource %s is running on: %s%s\n", variable("OCF_RESOURCE_INSTANCE"),
		       replica_node(set), set & -set & replica_view.promoted ? " Master" : "");
	return code;
}

/* Agents search this with grep, so the order of the attributes matters. */
static int crm_mon(void)
{
	int code = view_read();

	if (code)
		return code;
	puts("<pacemaker-result>\n  <nodes>");
	for (u16 i = 0; i < replica_view.count; i++)
		printf("    <node name=\"%s\" id=\"%lld\" online=\"%s\"/>\n",
		       replica_node(1ULL << i), (long long)base_json_int(replica_instance(i), "id"),
		       replica_view.members >> i & 1 ? "true" : "false");
	puts("  </nodes>\n  <resources>");
	for (u64 set = replica_view.running; set; set &= set - 1)
		printf("    <resource id=\"%s\" resource_agent=\"ocf:%s:%s\" role=\"%s\" "
		       "active=\"true\" orphaned=\"false\" failed=\"false\">\n"
		       "      <node name=\"%s\"/>\n    </resource>\n",
		       variable("OCF_RESOURCE_INSTANCE"), variable("OCF_RESOURCE_PROVIDER"),
		       variable("OCF_RESOURCE_TYPE"),
		       set & -set & replica_view.promoted ? "Promoted" : "Unpromoted",
		       replica_node(set));
	puts("  </resources>\n</pacemaker-result>");
	return 0;
}

/* Its output is only piped into crm_mon. */
static int cibadmin(void)
{
	return given['Q'] ? puts("<cib/>") < 0 : unsupported();
}

/* ---- options ---- */

#define FLAG(name, letter)	{ name, no_argument, NULL, letter }
#define VALUE(name, letter)	{ name, required_argument, NULL, letter }

static const struct option attribute_options[] = {
	VALUE("lifetime", 'l'), VALUE("type", 't'), VALUE("node", 'N'), VALUE("name", 'n'),
	VALUE("update", 'v'), VALUE("set-name", 's'), VALUE("default", 'd'), VALUE("resource", 'r'),
	FLAG("query", 'G'), FLAG("get-value", 'G'), FLAG("delete", 'D'), FLAG("delete-attr", 'D'),
	FLAG("quiet", 'q'), FLAG("promotion", 'p'), { },
};
static const struct option updater_options[] = {
	VALUE("lifetime", 'l'), VALUE("node", 'N'), VALUE("name", 'n'), VALUE("update", 'U'),
	VALUE("delay", 'd'), FLAG("query", 'Q'), FLAG("delete", 'D'), FLAG("private", 'p'),
	FLAG("quiet", 'q'), { },
};
static const struct option node_options[] = { FLAG("partition", 'p'), FLAG("name", 'n'), { } };
static const struct option resource_options[] = {
	VALUE("resource", 'r'), VALUE("node", 'N'), VALUE("get-parameter", 'g'), FLAG("meta", 'm'),
	FLAG("locate", 'W'), FLAG("ban", 'B'), FLAG("quiet", 'Q'), { },
};
static const struct option mon_options[] = {
	VALUE("output-as", 'X'), FLAG("as-xml", 'X'), FLAG("one-shot", '1'), { },
};
static const struct option admin_options[] = { FLAG("query", 'Q'), { } };

static const struct {
	const char *name, *letters;
	const struct option *options;
	int (*run)(void);
} tools[] = {
	{ "crm_attribute", "l:t:N:n:v:s:d:GDqQp", attribute_options, crm_attribute },
	{ "crm_master", "l:N:v:r:GDqQ", attribute_options, crm_attribute },
	{ "attrd_updater", "l:N:n:U:v:d:QDpq", updater_options, attrd_updater },
	{ "crm_node", "pn", node_options, crm_node },
	{ "crm_resource", "r:N:g:mWBQ", resource_options, crm_resource },
	{ "crm_mon", "1X", mon_options, crm_mon },
	{ "cibadmin", "Q", admin_options, cibadmin },
};

int replica_tool_run(int argc, char **argv)
{
	tool = argc ? basename(argv[0]) : "";
	for (size_t i = 0; i < sizeof(tools) / sizeof(tools[0]); i++) {
		int option;

		if (strcmp(tool, tools[i].name))
			continue;
		while ((option = getopt_long(argc, argv, tools[i].letters, tools[i].options,
					     NULL)) != -1)
			given[option] = optarg ?: "";
		return given['?'] || optind < argc ? unsupported() : tools[i].run();
	}
	return -1;
}
