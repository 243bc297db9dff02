// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcheckconf: check files, or what is installed. */
#include "cmd.h"
#include "cmd_conf.h"
#include "cmd_examine.h"

#include <stdlib.h>

#include <conf/conf_explain.h>

static const struct cmd_help help = {
	.usage = "[-v] [-C CLUSTER_FILE] [-P PACKAGE_FILE]... [-p LIST]\n"
		 "[-v] --package NAME...\n--keywords KIND",
	.text =
	"Checks a cluster file and package files, alone, against each other and on every\n"
	"node; changes nothing. All faults are reported, with file, line and column.\n"
	"Without -C, the nodes check only the given packages, and those that they affect.\n"
	"With none it checks what is installed: do all nodes still fit it? It then\n"
	"also warns of settings of the nodes that would hurt the cluster, and with -v\n"
	"prints the longest pause that a node survives, the timeouts for other pauses,\n"
	"and the MEMBER_TIMEOUT and TOC_MARGIN that fit the measured lateness. It\n"
	"also ticks off the checklist for production.\n\n"
	"  -C FILE       cluster file; without it, the installed cluster is taken\n"
	"  -P FILE       package file; may be repeated. One FILE may be -, standard input\n"
	"  -p FILE       a file with the names of package files, one a line\n"
	"  --package NAME\n"
	"                an installed package; may be repeated\n"
	"  -v            say what was checked\n"
	"  --files-only  do not ask the nodes; any user may, with -C\n"
	"  --all-nodes   fail if a node is away; without files this is always so\n"
	"  -k, -K        accepted for compatibility; disks are not probed\n"
	"  --keywords KIND\n"
	"                explain the keywords of a file: cluster, package or tapes\n",
	.examples =
	"  cmcheckconf -C cluster.ascii -P web.conf -P db.conf\n"
	"  cmcheckconf                     has a node drifted?\n"
	"  cmcheckconf -v                  is the cluster ready for production?\n",
};

static const struct option longs[] = {
	{ "files-only", no_argument, NULL, 1 },
	{ "keywords", required_argument, NULL, 2 },
	{ "all-nodes", no_argument, NULL, 3 },
	{ "package", required_argument, NULL, 4 },
	{ NULL, 0, NULL, 0 },
};

static int keywords_print(const char *kind)
{
	static char text[CONF_EXPLAIN_MAX];
	struct conf *scratch = malloc(sizeof(*scratch));
	int length = scratch ? conf_explain_file(kind, scratch, text, sizeof(text)) : -ENOMEM;

	free(scratch);
	if (length == -EINVAL)
		return cmd_usage_error("--keywords takes cluster, package or tapes");
	if (length < 0)
		return cmd_error("%s", strerror(-length));
	fputs(text, stdout);
	return CMD_OK;
}

static void package_add(struct cmd_conf *run, const char *name)
{
	run->checked = run->checked ?: json_array();
	json_array_append_new(run->checked, utf8_string(name));
}

static int packages_find(const struct cmd_conf *run)
{
	const json_t *name;
	size_t at;

	json_array_foreach(run->checked, at, name)
		if (!conf_package_by_name(run->conf, json_string_value(name)))
			return cmd_error("package %s is not configured; tocsin status lists the "
					 "packages", json_string_value(name));
	return CMD_OK;
}

static int read_arguments(int argc, char **argv, struct cmd_conf *run, const char **kind)
{
	int option, code = 0;

	while (!code && (option = cmd_option(argc, argv, "C:P:p:vkK", longs, &help)) != -1) {
		if (option == 'C')
			run->cluster_file = optarg;
		else if (option == 'P')
			code = cmd_conf_add_package(run, optarg);
		else if (option == 'p')
			code = cmd_conf_add_list(run, optarg);
		else if (option == 'v')
			run->verbose = true;
		else if (option == 1)
			run->files_only = true;
		else if (option == 2)
			*kind = optarg;
		else if (option == 3)
			run->all_nodes = true;
		else if (option == 4)
			package_add(run, optarg);
	}
	run->all_nodes |= !run->cluster_file && !run->package_files;
	if (!code && optind < argc)
		code = cmd_usage_error("'%s' is not expected; package files need -P",
				       argv[optind]);
	return code;
}

int cmcheckconf_main(int argc, char **argv)
{
	static struct cmd_conf run;
	const char *kind = NULL;
	int code = read_arguments(argc, argv, &run, &kind);

	if (!code && kind) {
		cmd_conf_free(&run);
		return keywords_print(kind);
	}
	if (!code)
		code = cmd_conf_read(&run) ?: packages_find(&run);
	if (!code && !run.files_only)
		code = cmd_conf_check_nodes(&run);
	if (run.conf && !run.files_only && !run.cluster_file && !run.package_files && !run.checked)
		examine_run(run.old, run.verbose);
	if (!code && run.verbose)
		printf("cluster %s, nodes: %u, packages: %u: %s\n", run.conf->cluster.name,
		       run.conf->cluster.node_count, run.conf->package_count,
		       run.files_only ? "the files are good" :
		       run.away ? "good on the nodes that answer" : "good on all nodes");
	cmd_conf_free(&run);
	return code;
}
