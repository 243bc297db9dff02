// SPDX-License-Identifier: GPL-2.0-or-later
/* cmvgchange: volume groups of the cluster. */
#include "cmd.h"
#include "cmd_claim.h"
#include "cmd_cluster.h"

#include <base/base_json.h>
#include <conf/conf_storage_kind.h>

#include <string.h>
#include <unistd.h>

static const struct cmd_help help = {
	.usage = "[-v] {-c y|n | -a e|r|n} VG...\n[-v] -a e {-f | -x DISK...} VG\n"
		 "[-v] -r VG [DISK...]\n-l [VG...]",
	.text =
	"Makes volume groups cluster-aware, and activates them on one node at a time.\n"
	"Packages activate theirs themselves; by hand it is for setting up and repairs.\n"
	"With -a e, -a n and -r, VG may also be a raid_device or luks_device of a package.\n"
	"With -a e and -a n, it may be drbd:NAME for a drbd_resource.\n\n"
	"  -c y   cluster-aware: no node activates it by itself, LVM refuses it on all\n"
	"         nodes but the one that has it\n"
	"  -c n   an ordinary group of this host again\n"
	"  -a e   activate exclusively on this node; refused while another one has it\n"
	"  -a r   activate read-only, also while another node has it; a file system that is\n"
	"         written to there cannot be mounted here\n"
	"  -a n   deactivate on this node and release it; refused while a package runs\n"
	"         with it, except in maintenance mode\n"
	"  -f     with -a e: start mirrors on the disks that are there, although a missing\n"
	"         one may have newer data, which is then lost\n"
	"  -x DISK  with -a e: legs have diverged; overwrite this disk from the others.\n"
	"         May be repeated\n"
	"  -r     repair the mirrors of a group that is active here: take back the disks\n"
	"         that have returned, and replace missing ones by the empty disks, if named\n"
	"  -l     list the groups that this node sees, and the arrays and LUKS volumes\n"
	"         that are active on some node\n"
	"  -v     say what is done\n",
	.examples =
	"  cmvgchange -c y vg_db    once, on the node where the group was made\n"
	"  cmvgchange -a e vg_db    to make a file system on it\n"
	"  cmvgchange -a n vg_db    before its package starts\n",
};

/* @aware: y, n, or 0; @how: e, r, n, or 0 */
struct order {
	char aware;
	char how;
	bool force;
	json_t *discard;
	bool verbose;
};

static json_t *activation(const char *vg, const struct order *order)
{
	char caller[HOLD_PURPOSE_MAX + 1];

	if (order->how == 'n')
		return utf8_pack("{s:s,s:b}", "vg", vg, "force", 0);
	cmd_claim_purpose("cmvgchange", caller);
	return utf8_pack("{s:s,s:s,s:s,s:o*,s:O*}", "vg", vg, "for", caller, "mode",
			 order->how == 'e' ? "exclusive" : "read_only", "accept_stale",
			 order->force ? json_true() : NULL, "discard", order->discard);
}

static int call(const char *op, json_t *args, bool verbose)
{
	const char *message;
	json_t *result = NULL;

	if (cluster_lvm_call(op, args, &result))
		return CMD_FAILED;
	message = json_string_value(json_object_get(result, "message"));
	if (verbose && message)
		printf("%s\n", message);
	json_decref(result);
	return CMD_OK;
}

static int change(const char *vg, const struct order *order)
{
	const struct conf_storage_kind *kind = conf_storage_layer(vg) ?:
					       conf_storage_first(CONF_STORAGE_GROUP);

	if (order->aware)
		return call("aware", utf8_pack("{s:s,s:b}", "vg", vg, "aware", order->aware == 'y'),
			    order->verbose);
	if (order->how == 'n' && cmd_claim_may_release(kind->name, vg + strlen(kind->prefix ?: "")))
		return CMD_FAILED;
	return call(order->how == 'n' ? "deactivate" : "activate", activation(vg, order),
		    order->verbose);
}

/* Return: false: it is no path. */
static bool disk_add(json_t **list, const char *disk)
{
	if (!*list)
		*list = json_array();
	return disk[0] == '/' && !json_array_append_new(*list, utf8_string(disk));
}

static int repair(int count, char **words, bool verbose)
{
	json_t *disks = NULL;

	for (int i = 1; i < count; i++)
		if (!disk_add(&disks, words[i]))
			return cmd_usage_error("-r takes one volume group and paths of disks, not "
					       "'%s'", words[i]);
	return call("repair", utf8_pack("{s:s,s:o*}", "vg", words[0], "disks", disks), verbose);
}

/* ---- list ---- */

static void show(const json_t *vg)
{
	const char *mode = base_json_flag(vg, "active") ? base_json_text_or(vg, "mode", "-") :
			   "inactive";
	const char *note = json_string_value(json_object_get(vg, "note"));
	json_int_t missing = json_integer_value(json_object_get(vg, "missing"));

	printf("%-20s %-10s %-10s %-12s %-12s %s\n", base_json_text_or(vg, "name", "-"),
	       json_is_true(json_object_get(vg, "aware")) ? "cluster" : "ordinary", mode,
	       base_json_text_or(vg, "reservation", "-"), base_json_text_or(vg, "holder", "-"),
	       base_json_text_or(vg, "for", "-"));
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
	json_array_extend(json_object_get(status, "vgs"), json_object_get(status, "layers"));
	json_array_foreach(json_object_get(status, "vgs"), i, vg)
		if (wanted(base_json_text_or(vg, "name", "-"), count, names))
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
	int option, code = CMD_OK, given = 0, verb = 0;
	struct order order = { 0 };

	while ((option = cmd_option(argc, argv, "c:a:lrfx:v", NULL, &help)) != -1) {
		if (strchr("calr", option)) {
			given++;
			verb = option;
		}
		if (option == 'c')
			order.aware = letter(optarg, "yn");
		else if (option == 'a')
			order.how = letter(optarg, "ern");
		else if (option == 'f')
			order.force = true;
		else if (option == 'x' && !disk_add(&order.discard, optarg))
			return cmd_usage_error("-x takes the path of a disk, not '%s'", optarg);
		else if (option == 'v')
			order.verbose = cmd_verbose();
		if (option == 'c' && !order.aware)
			return cmd_usage_error("-c takes y or n, not '%s'", optarg);
		if (option == 'a' && !order.how)
			return cmd_usage_error("-a takes e (exclusively), r (read-only) or n, not "
					       "'%s'", optarg);
	}
	if (given != 1)
		return cmd_usage_error("say one of -c, -a, -r and -l");
	if ((order.force || order.discard) && (order.how != 'e' || optind + 1 != argc))
		return cmd_usage_error("-f and -x go with -a e and one volume group");
	if (verb == 'l')
		return list(argc - optind, argv + optind);
	if (optind == argc)
		return cmd_usage_error("name at least one volume group");
	if (verb == 'r')
		return repair(argc - optind, argv + optind, order.verbose);
	for (; optind < argc; optind++)
		if (change(argv[optind], &order))
			code = CMD_FAILED;
	return code;
}
