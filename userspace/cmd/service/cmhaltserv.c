// SPDX-License-Identifier: GPL-2.0-or-later
/* cmhaltserv: stop a service from a control script. */
#include "cmd.h"
#include "cmd_service.h"

#include <poll.h>
#include <base/base.h>

#define POLL_MS		20
#define KILL_NS		(10 * BASE_NS_PER_S)

static const struct cmd_help help = {
	.usage = "[-v] SERVICE",
	.text =
	"Stops a service that cmrunserv started on this node, and waits for its end. It\n"
	"is for control scripts. The processes get SIGTERM, and SIGKILL after\n"
	"service_halt_timeout. The package does not fail because of it.\n\n"
	"  -v   say what is done\n",
	.examples = "  cmhaltserv web\n",
};

static int halt(const char *service)
{
	u64 begin_ns = base_clock_ns();
	bool late = false;

	for (;;) {
		json_t *result = cmd_service_call("haltserv", utf8_pack("{s:s,s:b}", "service",
									service, "kill", late));
		u64 timeout_ns, waited_ns = base_clock_ns() - begin_ns;
		bool stopped;

		if (!result)
			return CMD_FAILED;
		stopped = json_is_true(json_object_get(result, "stopped"));
		timeout_ns = (u64)json_integer_value(json_object_get(result, "halt_timeout_ns"));
		json_decref(result);
		if (stopped)
			return CMD_OK;
		if (late && waited_ns > timeout_ns + KILL_NS)
			return cmd_error("%s: its processes were killed and do not exit", service);
		late = waited_ns >= timeout_ns;
		poll(NULL, 0, POLL_MS);
	}
}

int cmhaltserv_main(int argc, char **argv)
{
	bool verbose = false;

	while (cmd_option(argc, argv, "v", NULL, &help) != -1)
		verbose = true;
	if (argc - optind != 1)
		return cmd_usage_error("name one service");
	if (halt(argv[optind]))
		return CMD_FAILED;
	if (verbose)
		printf("%s is stopped\n", argv[optind]);
	return CMD_OK;
}
