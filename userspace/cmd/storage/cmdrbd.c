// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdrbd: DRBD's fence-peer handler, and the way on without the node that has the data. */
#include "cmd.h"
#include "cmd_cluster.h"

#include <base/base_json.h>

#include <stdlib.h>
#include <unistd.h>

/* What DRBD takes for "the peer is outdated". It takes CMD_FAILED and CMD_USAGE for failures. */
#define PEER_OUTDATED	4

static const struct cmd_help help = {
	.usage = "[-f] --go-on RESOURCE\n--fence-peer",
	.text =
	"Decides which node has the data of a package's DRBD resource.\n\n"
	"  --go-on       declare this node's disk the current one, so that the package\n"
	"                can start here. Writes that only the other node has are lost:\n"
	"                its disk is overwritten when it returns\n"
	"  -f            do not ask first\n"
	"  --fence-peer  for DRBD, as the handler fence-peer: record that only this node\n"
	"                has the data of $DRBD_RESOURCE, and exit with 4\n",
	.examples =
	"  cmdrbd --go-on r0    the other node is lost for good\n",
};

static int ask(const char *op, const char *resource)
{
	json_t *result = NULL;

	if (cluster_lvm_call(op, utf8_pack("{s:s}", "resource", resource), &result))
		return CMD_FAILED;
	printf("%s\n", base_json_text(result, "message"));
	json_decref(result);
	return CMD_OK;
}

static int fence_peer(void)
{
	const char *resource = getenv("DRBD_RESOURCE");

	if (!resource)
		return cmd_usage_error("--fence-peer is for DRBD, which sets DRBD_RESOURCE");
	return ask("drbd-fence", resource) ?: PEER_OUTDATED;
}

int cmdrbd_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "go-on", no_argument, NULL, 'G' }, { "fence-peer", no_argument, NULL, 'P' }, { }
	};
	int option, given = 0, verb = 0;
	bool force = false;

	while ((option = cmd_option(argc, argv, "f", longs, &help)) != -1) {
		if (option == 'f') {
			force = true;
		} else {
			given++;
			verb = option;
		}
	}
	if (given != 1)
		return cmd_usage_error("say one of --go-on and --fence-peer");
	if (verb == 'P')
		return optind == argc ? fence_peer() :
		       cmd_usage_error("--fence-peer takes no argument");
	if (optind + 1 != argc)
		return cmd_usage_error("--go-on takes one DRBD resource");
	if (!force && !cmd_confirm("Give up all writes to %s that only the other node has?",
				   argv[optind]))
		return CMD_FAILED;
	return ask("drbd-go-on", argv[optind]);
}
