// SPDX-License-Identifier: GPL-2.0-or-later
/* cmtape: the cluster's tape drives, one node at a time. */
#include "cmd.h"
#include "cmd_claim.h"
#include "cmd_cluster.h"

#include <base/base_json.h>

#include <string.h>
#include <unistd.h>

static const struct cmd_help help = {
	.usage = "list [DRIVE...]\nclaim [-v] DRIVE...\nrelease [-v] DRIVE...",
	.text =
	"Claims tape drives and libraries for this node, and releases them: no other node can\n"
	"claim them meanwhile. Packages claim theirs themselves. A DRIVE is a name of the\n"
	"cluster's tape file (stapplyconf), or a serial number.\n\n"
	"  list      which there are, and who has them\n"
	"  claim     prints the device file of each drive on this node\n"
	"  release   once the programs that use the drive have ended\n"
	"  -v        say what is done\n",
	.examples =
	"  cmtape list\n"
	"  tape=$(cmtape claim drive1) && { tar -cf \"$tape\" /srv; cmtape release drive1; }\n",
};

static bool wanted(const json_t *drive, int count, char **names)
{
	for (int i = 0; i < count; i++)
		if (!strcmp(names[i], base_json_text_or(drive, "name", "-")) ||
		    !strcmp(names[i], base_json_text_or(drive, "serial", "-")))
			return true;
	return !count;
}

static int list(int count, char **names)
{
	static const char format[] = "%-16s %-8s %-20s %-12s %-12s %s\n";
	json_t *status = NULL, *drive;
	size_t i;

	if (cluster_tape_call("status", NULL, &status))
		return CMD_FAILED;
	printf(format, "NAME", "TYPE", "SERIAL", "RESERVATION", "NODE", "FOR");
	json_array_foreach(json_object_get(status, "drives"), i, drive) {
		const char *note = json_string_value(json_object_get(drive, "note"));

		if (!wanted(drive, count, names))
			continue;
		printf(format, base_json_text_or(drive, "name", "-"),
		       base_json_text_or(drive, "type", "-"),
		       base_json_text_or(drive, "serial", "-"),
		       base_json_text_or(drive, "reservation", "-"),
		       base_json_text_or(drive, "holder", "-"),
		       base_json_text_or(drive, "for", "-"));
		if (json_is_string(json_object_get(drive, "device")))
			printf("    %s, %s\n", base_json_text_or(drive, "device", "-"),
			       base_json_text_or(drive, "product", "-"));
		else
			printf("    this node does not see it\n");
		if (note)
			printf("    reservation: %s\n", note);
	}
	if (!json_is_true(json_object_get(status, "cmcld")))
		printf("cmcld does not run here: who has the drives is not known\n");
	json_decref(status);
	return CMD_OK;
}

/* What the cluster tells others who want the drive. */
static json_t *claim_args(const char *drive)
{
	char purpose[HOLD_PURPOSE_MAX + 1];

	cmd_claim_purpose("cmtape", purpose);
	return utf8_pack("{s:s,s:s}", "drive", drive, "for", purpose);
}

static int change(const char *drive, bool claiming, bool verbose)
{
	json_t *result = NULL;
	int code;

	if (!claiming && cmd_claim_may_release("tape_drive", drive))
		return CMD_FAILED;
	code = claiming ? cluster_tape_call("claim", claim_args(drive), &result) :
	       cluster_tape_call("release", utf8_pack("{s:s}", "drive", drive), &result);
	if (code)
		return code;
	if (verbose)
		fprintf(stderr, "%s\n", base_json_text_or(result, "message", "-"));
	if (claiming)
		printf("%s\n", base_json_text_or(result, "device", "-"));
	json_decref(result);
	return CMD_OK;
}

int cmtape_main(int argc, char **argv)
{
	bool verbose = false, claiming;
	int code = CMD_OK;
	const char *verb;

	while (cmd_option(argc, argv, "v", NULL, &help) != -1)
		verbose = cmd_verbose();
	verb = optind < argc ? argv[optind++] : "";
	if (!strcmp(verb, "list"))
		return list(argc - optind, argv + optind);
	claiming = !strcmp(verb, "claim");
	if (!claiming && strcmp(verb, "release"))
		return cmd_usage_error("say list, claim or release");
	if (optind >= argc)
		return cmd_usage_error("name at least one drive");
	for (; optind < argc; optind++)
		if (change(argv[optind], claiming, verbose))
			code = CMD_FAILED;
	return code;
}
