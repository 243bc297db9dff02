// SPDX-License-Identifier: GPL-2.0-or-later
/* cmtaped: options. */
#include "cmtaped.h"

#include <base/base_option.h>
#include <base/base_pause.h>

static const char usage[] =
	"usage: cmtaped [--etc DIR] [--run DIR]\n"
	"Lets one node at a time use each of the cluster's tape drives.\n"
	"  --etc DIR   directory of the configuration (default /etc/tocsin)\n"
	"  --run DIR   directory of the sockets (default /run/tocsin)\n"
	"Example: systemctl status tocsin-cmtaped\n";

int main(int argc, char **argv)
{
	struct taped_options options = {
		.etc = "/etc/tocsin",
		.run = "/run/tocsin",
		.sys = "/sys",
		.dev = "/dev",
		.node = base_host_name(),
		.pause_ns = BASE_NS_PER_S,
		.look_ns = 30 * BASE_NS_PER_S,
		.transport = &scsi_sg_transport,
	};
	const struct base_option known[] = {
		{ "etc", &options.etc, NULL },
		{ "run", &options.run, NULL },
		{ }
	};
	int code;

	base_log_start("cmtaped", BASE_LOG_INFO);
	code = base_options_read(argc, argv, known, usage);
	if (code >= 0)
		return code;
	base_pause_follow();
	options.events = taped_events_open();
	return taped_run(&options) ? 1 : 0;
}
