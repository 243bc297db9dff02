// SPDX-License-Identifier: GPL-2.0-or-later
/* cmruncl: start the cluster. */
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_form.h"
#include "cmd_halted.h"
#include "cmd_wiring.h"

#include <string.h>
#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf.h>

enum { POWERED_OFF = 300 };

static const struct cmd_help help = {
	.usage = "[-ftv] [-w HOW] [-n NODE]... [--powered-off NODE]...",
	.text =
	"Starts the cluster on all configured nodes, or on those named. All named\n"
	"nodes must answer, otherwise nothing is started. Fewer than all nodes can\n"
	"form a cluster only with a majority of the newest membership on disk, or\n"
	"with exactly half of it and the quorum server: so two clusters cannot form.\n"
	"After cmhaltcl that is any majority of the configured nodes.\n\n"
	"Packages start by their auto_run. What you have halted or disabled stays so.\n\n"
	"  -n NODE   start on this node; may be repeated\n"
	"  --powered-off NODE\n"
	"            go on without NODE although the others are no majority; may be\n"
	"            repeated. Refused at any sign that it is on. An isolated node looks\n"
	"            powered off: if NODE runs, packages run twice. It joins when it returns.\n"
	"            A fence device of NODE is asked first. If none answers, this option\n"
	"            also ends a takeover's wait for it\n"
	"  -f        do not ask when only some nodes are named\n"
	"  -w HOW    full: first test that the nodes reach each other on all subnets, and\n"
	"            start nothing if they do not; none: do not (default)\n"
	"  -t        only say which packages would start\n"
	"  -v        say what is done\n",
	.examples =
	"  cmruncl                  all nodes\n"
	"  cmruncl -n n1 -n n2      without n3, which is being repaired\n"
	"  cmruncl -n n2 --powered-off n1\n"
	"                           n1 was the only member, and has died\n",
};

static int check_names(const json_t *wanted, const json_t *all)
{
	const json_t *item;
	size_t at;

	json_array_foreach(wanted, at, item)
		if (!base_json_has(all, json_string_value(item)))
			return cmd_error("node '%s' is not configured",
					 json_string_value(item));
	return CMD_OK;
}

/* Advises a start without @silent only if that would be allowed. */
static int refuse_silent(const char *silent, json_t *answering)
{
	bool advised;
	json_t *refusal = json_array_size(answering) ?
			  cmd_halted_refusal(answering, &advised) : NULL;
	char options[CONF_NODES_MAX * (CONF_NAME_MAX + 4) + 1] = "";
	const json_t *item;
	size_t at;

	json_array_foreach(answering, at, item)
		base_str_print(options + strlen(options), sizeof(options) - strlen(options),
			       " -n %s", json_string_value(item));
	if (refusal)
		cmd_error("%s does not answer: nothing was started; the others may not start "
			  "alone: %s", silent, json_string_value(refusal));
	else
		cmd_error("%s does not answer: nothing was started; repair it%s%s", silent,
			  *options ? ", or name the others with -n: tocsin start --cluster -f" :
			  "", options);
	json_decref(refusal);
	return CMD_FAILED;
}

/* Everybody must answer before anything is started. */
static int check_answers(json_t *nodes)
{
	json_t *answering = json_array(), *item;
	const char *silent = NULL;
	int code = CMD_OK;
	size_t at;

	json_array_foreach(nodes, at, item) {
		cmd_progress("asking %s", json_string_value(item));
		if (!cluster_silent_check(json_string_value(item)) &&
		    !cluster_node_call(json_string_value(item), "ping", NULL, NULL))
			json_array_append(answering, item);
		else if (!silent)
			silent = json_string_value(item);
	}
	if (silent)
		code = refuse_silent(silent, answering);
	json_decref(answering);
	return code;
}

static int start_all(const json_t *nodes, bool verbose)
{
	const json_t *item;
	const char *name;
	size_t at;

	json_array_foreach(nodes, at, item) {
		name = json_string_value(item);
		if (verbose)
			printf("starting cmcld on %s\n", name);
		if (cluster_start_node(name))
			return CMD_FAILED;
	}
	return CMD_OK;
}

/* @refusal: the nodes are only told to form when they can, and nobody waits for that. */
static int form(json_t *nodes, const json_t *refusal, bool verbose)
{
	const char *first = json_string_value(json_array_get(nodes, 0));
	const json_t *item;
	size_t at;
	int code;

	if (base_json_has(nodes, cluster_self()))
		first = cluster_self();
	code = cluster_remote_call(first, "form",
				   utf8_pack("{s:O,s:b}", "nodes", nodes, "background", !!refusal),
				   NULL);
	if (refusal)
		return cmd_error("the nodes are waiting and have not formed a cluster yet: %s",
				 json_string_value(refusal));
	if (code)
		return code;
	json_array_foreach(nodes, at, item) {
		code = cluster_wait_member(json_string_value(item), 120);
		if (code)
			return code;
		if (verbose)
			printf("%s is a member\n", json_string_value(item));
	}
	return CMD_OK;
}

static int start(json_t *nodes, bool all, bool verbose)
{
	json_t *refusal = NULL;
	bool advised = false;
	int code = check_answers(nodes);

	if (!code && !all)
		refusal = cmd_halted_refusal(nodes, &advised);
	if (advised)
		code = cmd_error("nothing was started: %s", json_string_value(refusal));
	if (!code)
		code = start_all(nodes, verbose);
	if (!code)
		code = form(nodes, refusal, verbose);
	json_decref(refusal);
	return code;
}

/* Of a running cluster its cmcld tells; of another the configuration. */
static int preview_form(const json_t *nodes)
{
	const char *member = cluster_member();

	return member ? cluster_preview(member, "form", json_object()) : cmd_form_preview(nodes);
}

/* Without -n, all nodes that are not stated to be off are wanted. */
static int nodes_choose(json_t *wanted, const json_t *off, const json_t *all)
{
	bool named = json_array_size(wanted);
	json_t *item;
	size_t at;

	if (check_names(wanted, all) || check_names(off, all))
		return CMD_FAILED;
	json_array_foreach(all, at, item) {
		const char *name = json_string_value(item);
		bool is_off = base_json_has(off, name);

		if (is_off && !strcmp(name, cluster_self()))
			return cmd_error("node %s is not powered off: it is this node", name);
		if (is_off && base_json_has(wanted, name))
			return cmd_usage_error("%s is named by both -n and --powered-off", name);
		if (!is_off && !named)
			json_array_append(wanted, item);
	}
	if (!named && json_array_size(off))
		cmd_halted_silent_drop(wanted, off);
	return CMD_OK;
}

static int confirm(const json_t *wanted, const json_t *off, const json_t *all, bool force)
{
	if (json_array_size(off))
		cmd_error("warning: an isolated node looks powered off, and so does one that is "
			  "cut off. Check the power itself: if such a node runs, packages run "
			  "twice");
	return force || json_array_size(wanted) == json_array_size(all) ||
	       cmd_confirm("Start the cluster on %zu of %zu nodes?", json_array_size(wanted),
			   json_array_size(all)) ? CMD_OK : CMD_FAILED;
}

int cmruncl_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "powered-off", required_argument, NULL, POWERED_OFF }, { }
	};
	json_auto_t *off = json_array();
	json_t *wanted = json_array(), *all;
	bool force = false, verbose = false, preview = false, probe = false;
	int option, code = CMD_OK;

	while (!code && (option = cmd_option(argc, argv, "ftvw:n:", longs, &help)) != -1) {
		if (option == 'f')
			force = true;
		else if (option == 't')
			preview = true;
		else if (option == 'v')
			verbose = cmd_verbose();
		else if (option == 'w')
			code = cmd_wiring_option(optarg, &probe);
		else if (option == POWERED_OFF)
			json_array_append_new(off, utf8_string(optarg));
		else if (!base_json_has(wanted, optarg))
			json_array_append_new(wanted, utf8_string(optarg));
	}
	if (code || optind < argc) {
		json_decref(wanted);
		return code ?: cmd_usage_error("'%s' is not expected", argv[optind]);
	}
	all = preview || !cmd_catch_up(NULL) ? cluster_nodes() : NULL;
	code = all ? nodes_choose(wanted, off, all) : CMD_FAILED;
	if (!code && !preview)
		code = confirm(wanted, off, all, force);
	if (!code && probe)
		code = cmd_wiring_check(wanted, wanted);
	if (!code && preview)
		code = preview_form(wanted);
	if (!code && !preview && json_array_size(off))
		code = cmd_halted_override(wanted, off);
	if (!code && !preview)
		code = start(wanted, json_array_size(wanted) == json_array_size(all), verbose);
	if (!code && verbose && !preview)
		printf("the cluster is up\n");
	json_decref(wanted);
	json_decref(all);
	return code;
}
