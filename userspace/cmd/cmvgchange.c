// SPDX-License-Identifier: GPL-2.0-or-later
/* cmvgchange: volume groups of the cluster. */
#include "cmd.h"
#include "cmd_claim.h"
#include "cmd_cluster.h"

#include <string.h>
#include <unistd.h>

static const struct cmd_help help = {
	.usage = "[-v] {-c y|n | -a e|r|n} VG...\n-l [VG...]",
	.text =
	"Makes volume groups cluster-aware, and activates them on one node at a time.\n"
	"Packages activate theirs themselves; by hand it is for setting up and repairs.\n\n"
	"  -c y   cluster-aware: no node activates it by itself, LVM refuses it on all\n"
	"         nodes but the one that has it\n"
	"  -c n   an ordinary group of this host again\n"
	"  -a e   activate exclusively on this node; refused while another one has it\n"
	"  -a r   activate read-only, also while another node has it; a file system that is\n"
	"         written to there cannot be mounted here\n"
	"  -a n   deactivate on this node and give it free; refused while a package runs\n"
	"         with it, except in maintenance mode\n"
	"  -l     list the groups that this node sees\n"
	"  -v     say what is done\n",
	.examples =
	"  cmvgchange -c y vg_db    once, on the node where the group was made\n"
	"  cmvgchange -a e vg_db    to make a file system on it\n"
	"  cmvgchange -a n vg_db    before its package starts\n",
};

static json_t *activation(const char *vg, char how)
{
	char caller[HOLD_PURPOSE_MAX + 1];

	if (how == 'n')
		return json_pack("{s:s,s:b}", "vg", vg, "force", 0);
	cmd_claim_purpose("cmvgchange", caller);
	return json_pack("{s:s,s:s,s:s}", "vg", vg, "for", caller, "mode",
			 how == 'e' ? "exclusive" : "read_only");
}

/* @aware: y, n, or 0 for an activation; @how: e, r, n */
static int change(const char *vg, char aware, char how, bool verbose)
{
	const char *op = how == 'n' ? "deactivate" : "activate", *message;
	json_t *args, *result = NULL;

	if (how == 'n' && cmd_claim_may_release("volume_group", vg))
		return CMD_FAILED;
	if (aware) {
		op = "aware";
		args = json_pack("{s:s,s:b}", "vg", vg, "aware", aware == 'y');
	} else {
		args = activation(vg, how);
	}
	if (cluster_lvm_call(op, args, &result))
		return CMD_FAILED;
	message = json_string_value(json_object_get(result, "message"));
	if (verbose && message)
		printf("%s\n", message);
	json_decref(result);
	return CMD_OK;
}

/* ---- list ---- */

static const char *text_of(const json_t *vg, const char *field)
{
	const char *text = json_string_value(json_object_get(vg, field));

	return text ? text : "-";
}

static void show(const json_t *vg)
{
	const char *mode = json_is_true(json_object_get(vg, "active")) ? text_of(vg, "mode") :
			   "inactive";
	const char *note = json_string_value(json_object_get(vg, "note"));
	json_int_t missing = json_integer_value(json_object_get(vg, "missing"));

	printf("%-20s %-10s %-10s %-12s %-12s %s\n", text_of(vg, "name"),
	       json_is_true(json_object_get(vg, "aware")) ? "cluster" : "ordinary", mode,
	       text_of(vg, "reservation"), text_of(vg, "holder"), text_of(vg, "for"));
	if (missing)
		printf("    %lld of its disks are missing\n", (long long)missing);
	if (note)
		printf("    reservation: %s\n", note);
}

static bool wanted(const char *name, int count, char **names)
{
	for (int i = 0; i < count; i++)
		if (!strcmp(names[i], name))
			return true;
	return !count;
}

static int list(int count, char **names)
{
	json_t *status = NULL, *vg;
	size_t i;

	if (cluster_lvm_call("status", NULL, &status))
		return CMD_FAILED;
	printf("%-20s %-10s %-10s %-12s %-12s %s\n", "VG", "TYPE", "HERE", "RESERVATION",
	       "NODE", "FOR");
	json_array_foreach(json_object_get(status, "vgs"), i, vg)
		if (wanted(text_of(vg, "name"), count, names))
			show(vg);
	json_decref(status);
	return CMD_OK;
}

/* One letter out of @allowed, or 0. */
static char letter(const char *text, const char *allowed)
{
	return text[0] && !text[1] && strchr(allowed, text[0]) ? text[0] : 0;
}

int cmvgchange_main(int argc, char **argv)
{
	bool verbose = false, listing = false;
	int option, code = CMD_OK, given = 0;
	char aware = 0, how = 0;

	while ((option = cmd_option(argc, argv, "c:a:lv", NULL, &help)) != -1) {
		given += option != 'v';
		if (option == 'c')
			aware = letter(optarg, "yn");
		else if (option == 'a')
			how = letter(optarg, "ern");
		else if (option == 'l')
			listing = true;
		else
			verbose = cmd_verbose();
		if (option == 'c' && !aware)
			return cmd_usage_error("-c takes y or n, not '%s'", optarg);
		if (option == 'a' && !how)
			return cmd_usage_error("-a takes e (exclusively), r (read-only) or n, not "
					       "'%s'", optarg);
	}
	if (given != 1)
		return cmd_usage_error("say one of -c, -a and -l");
	if (listing)
		return list(argc - optind, argv + optind);
	if (optind == argc)
		return cmd_usage_error("name at least one volume group");
	for (; optind < argc; optind++)
		if (change(argv[optind], aware, how, verbose))
			code = CMD_FAILED;
	return code;
}
