// SPDX-License-Identifier: GPL-2.0-or-later
/* cmviewcl: show the cluster. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_plain.h"
#include "cmd_view.h"
#include "cmd_view_drill.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <conf/conf.h>
#include <ipc/ipc.h>
#include <status/problem.h>
#include <status/problem_frozen.h>
#include <status/redact.h>
#include <status/reports.h>
#include <unistd.h>

#define SECONDS_DEFAULT	2
#define SECONDS_MAX	3600
#define PATIENCE_NS	(3 * BASE_NS_PER_S)
#define BRIEF_NS	BASE_NS_PER_S

static const struct cmd_help help = {
	.usage = "[-v] [-f FORMAT] [-l LEVEL] [-n NODE]... [-p PACKAGE]... [-w [SECONDS]]\n"
		 "[-v] [-p PACKAGE]... --explain\n"
		 "[-v] [-f FORMAT] -s config",
	.text =
	"Shows cluster, nodes and packages as this node's cmcld knows them; if it does not run,\n"
	"for root as another node's does, or what is configured. Below the tables it lists the\n"
	"problems, each with a severity and a remedy. On a terminal it begins\n"
	"with the critical ones, and with the error of each package that has failed.\n\n"
	"  -v            networks, heartbeat paths, services, switching too; in every format\n"
	"                also the problems that only other nodes and daemons know of\n"
	"  -f FORMAT     table (default), line (for scripts), json\n"
	"  -l LEVEL      cluster, node, package or site: only those, as a plain table for checks\n"
	"  -n NODE       only this node; may be repeated\n"
	"  -p PACKAGE    only this package; may be repeated\n"
	"  -S SITE       only the nodes of this site, as with -n; may be repeated\n"
	"  -s config     what is configured, without states; for root\n"
	"  -w [SECONDS]  show it until Ctrl-C, redrawn at each change and every SECONDS (2)\n"
	"  --explain     write for people, as on a terminal, also into a pipe or file\n"
	"  --overview    the short layout of tocsin status, unless -v, -f, -l or -s is given\n"
	"  --nagios      exit with 0 if the summary is ok, 1 degraded, 2 worse, 3 not known\n"
	"  --redact      leave out what packages and agents have printed, as for other users\n"
	"  -c CLUSTER    fail if this node is in another cluster\n"
	"  -r RELEASE    taken for the sake of old scripts; there is one layout\n\n"
	"With CMVIEWCL_BRIEF=1 in the environment, -f line without -v leaves out the names of\n"
	"services, interfaces and other parts, and with -n or -p their status.\n\n"
	"Exit status: 0 shown, 1 failed, 2 wrong options.\n",
	.examples =
	"  cmviewcl -v                    everything\n"
	"  cmviewcl -w                    keep looking\n"
	"  cmviewcl -f line -p web        one package, for a script\n"
	"  cmviewcl -v -f line | grep summary=\n"
	"                                 ok, degraded or worse: cluster, nodes, packages\n",
};

struct view {
	enum cmd_format format;
	struct view_filter filter;
	bool redact, overview, nagios;
	int verdict;			/* for --nagios */
	const char *cluster;
	const char **nodes, **sites;	/* of -n, with room for those of the sites; of -S */
	bool configured;
	unsigned int seconds;		/* 0: once */
	json_t *reports;		/* fetched because cmcld does not run here; else NULL */
};

/* The configuration is root's to read; cmclconfd tells every user this much. */
static int explain_to_user(void)
{
	struct ipc_call call = { .op = "ping", .timeout_ns = 5 * BASE_NS_PER_S };
	const char *cluster = NULL;
	json_t *state = NULL;

	if (!ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &state))
		cluster = json_string_value(json_object_get(state, "cluster"));
	cmd_error("cmcld does not run on this node%s%s, or is starting again: ask on another node, "
		  "or as root, who can read the configuration and start it (tocsin start %s)",
		  cluster && *cluster ? " of cluster " : "", cluster ? cluster : "",
		  cluster_self());
	json_decref(state);
	return CMD_FAILED;
}

/* A status made from the configuration does not say whose it is. Return: a copy that does. */
static json_t *with_self(json_t *status)
{
	json_t *copy = json_copy(status);

	if (!json_object_get(copy, "self"))
		json_object_set_new(copy, "self", utf8_string(cluster_self()));
	return copy;
}

static json_t *reports_fetch(json_t *status, u64 patience_ns)
{
	json_auto_t *own = with_self(status);

	return reports_ask(cmd_path(CMD_RUN, "."), own, patience_ns);
}

/* Programs that take JSON ask for what this node knows.
 * Return: CMD_OK with @status, or CMD_FAILED after a message. */
static int without_cmcld(struct view *view, json_t **status)
{
	bool json = view->format == CMD_FORMAT_JSON;
	json_auto_t *own = NULL;

	if (access(cmd_path(CMD_ETC, "cmclconfig"), R_OK) && errno == EACCES)
		return explain_to_user();
	own = view_from_configuration(true);
	if (!own)
		return CMD_FAILED;
	if ((!json || view->filter.verbose) && !view->seconds)
		view->reports = reports_fetch(own, PATIENCE_NS);
	*status = reports_cluster(view->reports, own, json);
	if (*status == own)
		cmd_error("cmcld does not run on this node, or is starting again: only the "
			  "configuration is shown; start it with tocsin start %s, or with tocsin "
			  "start --cluster when no node is up", cluster_self());
	else if (reports_is_member(*status))
		cmd_error("cmcld does not run on this node: node %s answers",
			  view_text(*status, "self"));
	else
		cmd_error("cmcld does not run on this node, nor on any other: start the cluster "
			  "with tocsin start --cluster");
	return CMD_OK;
}

static int status_get(struct view *view, json_t **status)
{
	int code;

	if (view->configured) {
		*status = view_from_configuration(false);
		return *status ? CMD_OK : CMD_FAILED;
	}
	code = cluster_status(status);
	return !code && !*status ? without_cmcld(view, status) : code;
}

/* Some look for "is not a configured package name". */
static int check_names(const json_t *status, const struct view *view)
{
	const json_t *cluster = json_object_get(status, "cluster");
	const char *const *name;

	if (view->cluster && !view_is(cluster, "name", view->cluster))
		return cmd_error("this node is in cluster %s, not in %s: ask on a node of that one",
				 view_text(cluster, "name"), view->cluster);
	for (name = view->filter.nodes; name && *name; name++)
		if (!view_find(status, "nodes", *name))
			return cmd_error("%s is not a configured node name", *name);
	for (name = view->filter.packages; name && *name; name++)
		if (!view_find(status, "packages", *name))
			return cmd_error("%s is not a configured package name", *name);
	return CMD_OK;
}

/* The names stay in @status. */
static int sites_expand(const json_t *status, struct view *view)
{
	const char **end = view->nodes;
	const json_t *node;
	size_t at;

	for (const char **site = view->sites; *site; site++)
		if (!base_json_find(json_object_get(status, "nodes"), "site", *site))
			return cmd_error("no node is in site %s; tocsin status -l site lists the "
					 "sites", *site);
	while (*end)
		end++;
	json_array_foreach(json_object_get(status, "nodes"), at, node)
		if (*view->sites && at < CONF_NODES_MAX &&
		    view_wanted(view->sites, base_json_text(node, "site")))
			*end++ = view_text(node, "name");
	view->filter.nodes = *view->nodes ? view->nodes : NULL;
	return CMD_OK;
}

/* Without -v, the outputs that scripts poll never wait for another node. Return: or NULL. */
static json_t *reports_for(const struct view *view, json_t *status)
{
	const struct view_filter *filter = &view->filter;
	bool whole = filter->level == VIEW_ALL &&
		     (view->overview || (!filter->nodes && !filter->packages));

	if (view->reports)
		return json_incref(view->reports);
	if (filter->verbose || view->nagios)
		return reports_fetch(status, PATIENCE_NS);
	if (view->seconds || view->format == CMD_FORMAT_JSON || !whole ||
	    (view->format == CMD_FORMAT_LINE && reports_is_member(status)))
		return NULL;
	return reports_fetch(status, BRIEF_NS);
}

static void judge(const struct view *view, json_t *status)
{
	json_auto_t *whole = reports_for(view, status), *own = with_self(status);
	json_auto_t *reports = view->redact ? redact_reports(NULL, whole) : json_incref(whole);
	json_t *node;
	size_t at;

	json_object_set_new(status, "problems", problem_list(own, reports));
	problem_frozen_mark(json_object_get(status, "problems"), status);
	json_array_foreach(json_object_get(status, "nodes"), at, node) {
		json_object_update_new(node, reports_versions(reports, node));
		if (view->filter.verbose)
			json_object_update_new(node, reports_silence(reports, status,
								     view_text(node, "name")));
	}
	if (view->filter.verbose && !reports_get(reports, cluster_self(), REPORTS_UNANSWERED))
		view_drills_add(status);
	if (view->filter.verbose && view->format != CMD_FORMAT_JSON)
		view_fill(status, reports);
}

static void print(FILE *out, json_t *whole, void *arg)
{
	struct view *view = arg;
	json_auto_t *status = view->redact ? redact(NULL, whole) : json_incref(whole);

	if (!view->configured)
		judge(view, status);
	view->verdict = view_nagios_code(status, &view->filter);
	if (view->format == CMD_FORMAT_JSON) {
		json_dumpf(status, out, JSON_INDENT(2));
		fputc('\n', out);
		return;
	}
	cmd_plain_json(status);
	if (view->filter.level == VIEW_SITE)
		view_sites_print(out, status, &view->filter, view->format == CMD_FORMAT_LINE);
	else if (view->format == CMD_FORMAT_LINE)
		view_line_print(out, status, &view->filter);
	else if (view->overview && !view->filter.verbose && view->filter.level == VIEW_ALL &&
		 !view->configured)
		view_overview_print(out, status, &view->filter);
	else
		view_table_print(out, status, &view->filter);
}

static int level_parse(const char *text, enum view_level *level)
{
	static const char *const names[] = {
		[VIEW_CLUSTER] = "cluster", [VIEW_NODE] = "node", [VIEW_PACKAGE] = "package",
		[VIEW_SITE] = "site",
	};

	for (int i = VIEW_CLUSTER; i <= VIEW_SITE; i++) {
		if (!strcmp(text, names[i])) {
			*level = i;
			return 0;
		}
	}
	return cmd_usage_error("-l %s: the levels are cluster, node, package and site", text);
}

/* The number may stand for itself behind -w, too. */
static int seconds_parse(int argc, char **argv, unsigned int *seconds)
{
	const char *text = optarg;
	unsigned long number;
	char *end;

	*seconds = SECONDS_DEFAULT;
	if (!text && optind < argc && isdigit((unsigned char)argv[optind][0]))
		text = argv[optind++];
	if (!text)
		return 0;
	number = strtoul(text, &end, 10);
	if (!isdigit((unsigned char)*text) || *end || !number || number > SECONDS_MAX)
		return cmd_usage_error("-w %s: from 1 to %d seconds", text, SECONDS_MAX);
	*seconds = (unsigned int)number;
	return 0;
}

/* @packages, and the lists of @view: room for as many names as there are arguments. */
static int options_parse(int argc, char **argv, struct view *view, const char **packages)
{
	static const struct option longs[] = {
		{ "explain", no_argument, NULL, 'e' }, { "redact", no_argument, NULL, 'R' },
		{ "overview", no_argument, NULL, 'O' }, { "nagios", no_argument, NULL, 'N' }, { }
	};
	const char **nodes = view->nodes, **sites = view->sites;
	int option, code = 0;

	while (!code && (option = cmd_option(argc, argv, "vf:l:n:p:S:s:r:c:w::", longs,
					     &help)) != -1) {
		if (option == 'v')
			view->filter.verbose = true;
		else if (option == 'e')
			view->filter.piped = false;
		else if (option == 'R')
			view->redact = true;
		else if (option == 'O')
			view->overview = true;
		else if (option == 'N')
			view->nagios = true;
		else if (option == 'n')
			*nodes++ = optarg;
		else if (option == 'p')
			*packages++ = optarg;
		else if (option == 'S')
			*sites++ = optarg;
		else if (option == 'l')
			code = level_parse(optarg, &view->filter.level);
		else if (option == 'c')
			view->cluster = optarg;
		else if (option == 's' && !strcmp(optarg, "config"))
			view->configured = true;
		else if (option == 's')
			code = cmd_usage_error("-s %s: only config can be asked for", optarg);
		else if (option == 'w')
			code = seconds_parse(argc, argv, &view->seconds);
		else if (option == 'f')
			code = cmd_format_parse(optarg, &view->format);
	}
	if (!code && optind < argc)
		return cmd_usage_error("'%s' is not expected", argv[optind]);
	if (!code && view->seconds && view->configured)
		return cmd_usage_error("-s config does not change by itself: leave out -w");
	if (!code && view->nagios && (view->seconds || view->configured))
		return cmd_usage_error("--nagios takes neither -w nor -s");
	return code;
}

static int show(struct view *view)
{
	json_t *status = NULL;
	int code = status_get(view, &status);

	if (!code)
		code = sites_expand(status, view) ?: check_names(status, view);
	if (!code && view->seconds)
		code = view_watch(view->seconds, print, view);
	else if (!code)
		print(stdout, status, view);
	json_decref(status);
	json_decref(view->reports);
	return code;
}

int cmviewcl_main(int argc, char **argv)
{
	const char **nodes = calloc((size_t)argc + 1 + CONF_NODES_MAX, sizeof(*nodes));
	const char **sites = calloc((size_t)argc + 1, sizeof(*sites));
	const char **packages = calloc((size_t)argc + 1, sizeof(*packages));
	struct view view = {
		.filter.piped = !isatty(STDOUT_FILENO), .nodes = nodes, .sites = sites,
	};
	const char *brief = getenv("CMVIEWCL_BRIEF");
	int code = CMD_FAILED;

	view.filter.brief = brief && !strcmp(brief, "1");
	if (nodes && sites && packages)
		code = options_parse(argc, argv, &view, packages);
	else
		cmd_error("out of memory");
	if (!code) {
		view.filter.packages = *packages ? packages : NULL;
		code = show(&view);
	}
	free(nodes);
	free(sites);
	free(packages);
	return !view.nagios ? code : code ? VIEW_NAGIOS_UNKNOWN : view.verdict;
}
