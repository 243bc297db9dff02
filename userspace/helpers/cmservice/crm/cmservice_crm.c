// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_crm.h"

#include "cmservice_crm_attribute.h"
#include "cmservice_crm_cluster.h"
#include "cmservice_tools.h"

#include <ctype.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>

#include <assist/assist_agents.h>

const char *crm_given[128];
static char call[ASSIST_AGENTS_CALL_MAX / 2];

const char *crm_variable(const char *name)
{
	return getenv(name) ?: "";
}

bool crm_is_replica(void)
{
	return !strcmp(crm_variable("OCF_RESKEY_CRM_meta_promotable"), "true");
}

bool crm_is_check(void)
{
	return !*crm_variable(TOOLS_SOCKET_VARIABLE);
}

int crm_fail(int code, const char *text)
{
	fprintf(stderr, "%s: %s\n", call, text);
	return code;
}

int crm_refuse(int code, const char *text)
{
	char line[ASSIST_AGENTS_CALL_MAX];

	base_str_print(line, sizeof(line), "%s (%s)", call, text);
	service_tools_call_save(line);
	return crm_fail(code, text);
}

int crm_unsupported(void)
{
	service_tools_call_save(call);
	return crm_fail(CRM_EX_USAGE, "Tocsin does not support this form of the command");
}

/* Values may be secrets, so only the names of the options are kept. */
static void call_describe(char **argv)
{
	base_str_print(call, sizeof(call), "%s", basename(*argv));
	while (*++argv) {
		const char *word = *argv;

		if (word[0] == '-' && (word[1] == '-' || isalnum((unsigned char)word[1])))
			base_str_print(call + strlen(call), sizeof(call) - strlen(call), " %.*s",
				       word[1] == '-' ? (int)strcspn(word, "= \n") : 2, word);
	}
}

/* ---- options ---- */

#define FLAG(name, letter)	{ name, no_argument, NULL, letter }
#define VALUE(name, letter)	{ name, required_argument, NULL, letter }

static const struct option attribute_options[] = {
	VALUE("lifetime", 'l'), VALUE("type", 't'), VALUE("node", 'N'), VALUE("name", 'n'),
	VALUE("update", 'v'), VALUE("set-name", 's'), VALUE("default", 'd'), VALUE("resource", 'r'),
	VALUE("attr-name", 'n'), VALUE("attr-value", 'v'), FLAG("query", 'G'),
	FLAG("get-value", 'G'), FLAG("delete", 'D'), FLAG("delete-attr", 'D'), FLAG("quiet", 'q'),
	{ "promotion", optional_argument, NULL, 'p' }, { },
};
static const struct option updater_options[] = {
	VALUE("lifetime", 'l'), VALUE("node", 'N'), VALUE("name", 'n'), VALUE("update", 'U'),
	VALUE("update-both", 'B'), VALUE("delay", 'd'), VALUE("set", 's'), VALUE("section", 'S'),
	FLAG("update-delay", 'Y'), FLAG("refresh", 'R'), FLAG("query", 'Q'), FLAG("delete", 'D'),
	FLAG("private", 'p'), FLAG("quiet", 'q'), { },
};
static const struct option node_options[] = {
	FLAG("partition", 'p'), FLAG("name", 'n'), FLAG("list", 'l'), FLAG("cluster-id", 'i'),
	FLAG("quorum", 'q'), { },
};
static const struct option resource_options[] = {
	VALUE("resource", 'r'), VALUE("node", 'N'), VALUE("get-parameter", 'g'),
	VALUE("set-parameter", 'p'), VALUE("parameter-value", 'v'), VALUE("delete-parameter", 'd'),
	FLAG("meta", 'm'), FLAG("utilization", 'z'), FLAG("locate", 'W'), FLAG("ban", 'B'),
	FLAG("fail", 'F'), FLAG("quiet", 'Q'), { },
};
static const struct option mon_options[] = {
	VALUE("output-as", 'X'), FLAG("as-xml", 'X'), FLAG("one-shot", '1'), { },
};
static const struct option admin_options[] = { FLAG("query", 'Q'), VALUE("xpath", 'A'), { } };

/* The Makefile has the same names.  A tool without @run only reports its call. */
static const struct tool {
	const char *name, *letters;
	const struct option *options;
	int (*run)(void);
} tools[] = {
	{ "crm_attribute", "l:t:N:n:v:s:d:GDqQp", attribute_options, crm_attribute_run },
	{ "crm_master", "l:N:v:r:GDqQ", attribute_options, crm_master_run },
	{ "attrd_updater", "l:N:n:U:B:v:d:s:S:QDYRpq", updater_options, crm_updater_run },
	{ "crm_node", "pnliq", node_options, crm_node_run },
	{ "crm_resource", "r:N:g:p:v:d:mzWBFQ", resource_options, crm_resource_run },
	{ "crm_mon", "1X", mon_options, crm_mon_run },
	{ "cibadmin", "QA:", admin_options, crm_cibadmin_run },
	{ .name = "crm_failcount" }, { .name = "crm_simulate" }, { .name = "crm_standby" },
	{ .name = "crm_ticket" }, { .name = "crmadmin" }, { .name = "stonith_admin" },
};

static bool options_read(const struct tool *tool, int argc, char **argv)
{
	int option;

	while ((option = getopt_long(argc, argv, tool->letters, tool->options, NULL)) != -1)
		crm_given[option] = optarg ?: "";
	/* Unlike getopt, Pacemaker takes the next word as the optional argument of -p. */
	if (tool->run == crm_attribute_run && crm_given['p'] && !*crm_given['p'] && optind < argc)
		crm_given['p'] = argv[optind++];
	return !crm_given['?'] && optind == argc;
}

int crm_tool_run(int argc, char **argv)
{
	for (size_t i = 0; argc && i < sizeof(tools) / sizeof(tools[0]); i++) {
		const struct tool *tool = &tools[i];

		if (strcmp(basename(argv[0]), tool->name))
			continue;
		call_describe(argv);
		if (!getenv(TOOLS_SOCKET_VARIABLE))
			return crm_fail(CRM_EX_DISCONNECT, "only an agent can call this command");
		if (!tool->run || !options_read(tool, argc, argv))
			return crm_unsupported();
		return tool->run();
	}
	return -1;
}
