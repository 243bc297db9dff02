// SPDX-License-Identifier: GPL-2.0-or-later
/* cmlvmd: options. */
#include "cmlvmd.h"

#include <stdlib.h>
#include <base/base_option.h>
#include <base/base_pause.h>

static const char usage[] =
	"usage: cmlvmd [--etc DIR] [--run DIR] [--state DIR] [--without-reservations]\n"
	"Activates the cluster's volume groups on one node at a time.\n"
	"  --etc DIR                directory of the configuration (default /etc/tocsin)\n"
	"  --run DIR                directory of the sockets (default /run/tocsin)\n"
	"  --state DIR              directory of the mirrors' journal (default /var/lib/tocsin)\n"
	"  --without-reservations   never reserve disks (SCSI-3), even if they support it\n"
	"Example: systemctl status tocsin-cmlvmd\n";

int main(int argc, char **argv)
{
	const char *lvm_etc = getenv("LVM_SYSTEM_DIR");
	struct lvmd_options options = {
		.etc = "/etc/tocsin",
		.run = "/run/tocsin",
		.state = "/var/lib/tocsin",
		.lvm_etc = lvm_etc ? lvm_etc : "/etc/lvm",
		.lvm_hints = "/run/lvm/hints",
		.sys = "/sys",
		.dev = "/dev",
		.proc = "/proc",
		.node = base_host_name(),
		.command_ns = 60 * BASE_NS_PER_S,
		.activate_ns = 600 * BASE_NS_PER_S,
		.pause_ns = BASE_NS_PER_S,
		.look_ns = 10 * BASE_NS_PER_S,
		.transport = &scsi_sg_transport,
	};
	const struct base_option known[] = {
		{ "etc", &options.etc, NULL },
		{ "run", &options.run, NULL },
		{ "state", &options.state, NULL },
		{ "without-reservations", NULL, &options.without_reservations },
		{ }
	};
	int code;

	base_log_start("cmlvmd", BASE_LOG_INFO);
	code = base_options_read(argc, argv, known, usage);
	if (code >= 0)
		return code;
	base_pause_follow();
	return lvmd_run(&options) ? 1 : 0;
}
