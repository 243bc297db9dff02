// SPDX-License-Identifier: GPL-2.0-or-later
/* cmresserviced: the disk monitor that Serviceguard's package files run as a service. */
#include "cmd.h"

#include <conf/conf_item.h>
#include <storage/diskcheck.h>

#include <poll.h>
#include <sys/stat.h>

#define SECONDS_MAX	86400
#define LOOK_MS		250

static const struct cmd_help help = {
	.usage = "[-t SECONDS] [-T SECONDS] [-O FILE] [-D LEVEL] DEVICE...",
	.text =
	"Reads the disks of each device periodically, and exits with status 1 when one\n"
	"is gone, fails twice in a row or stays silent. As a service_cmd it makes its\n"
	"package fail then, whether or not another node has the disks. A package's own\n"
	"vg, pv and fs_name are watched without it.\n\n"
	"  -t, --poll-interval SECONDS  between two reads (default 5)\n"
	"  -T, --timeout SECONDS        longest silence of a disk (default 60)\n"
	"  -O, --log-file FILE          append the failure to this file, too\n"
	"  -D, --log-level LEVEL        accepted, and without effect\n",
	.examples =
	"  cmresserviced /dev/sdd1 /dev/vg01/lvol1\n",
};

struct monitor {
	struct diskcheck_round round;
	u64 interval_ns;
	const char *log;
	char **device;
	int count;
};

static struct diskcheck_result device_check(const struct monitor *monitor, const char *device)
{
	struct stat st;

	if (stat(device, &st))
		return (struct diskcheck_result){ DISKCHECK_FAILED, 1, "there is no such device" };
	if (!S_ISBLK(st.st_mode))
		return (struct diskcheck_result){ DISKCHECK_FAILED, 1, "it is not a block device" };
	return diskcheck_device(&monitor->round, st.st_rdev);
}

/* Return: the worst result; @device is set to the device that has it. */
static struct diskcheck_result round_run(struct monitor *monitor, const char **device)
{
	struct pollfd ended = { .fd = diskcheck_fd(monitor->round.checks), .events = POLLIN };

	monitor->round.since_ns = base_clock_ns();
	for (;;) {
		struct diskcheck_result worst = { .state = DISKCHECK_OK };

		diskcheck_collect(monitor->round.checks);
		for (int i = 0; i < monitor->count; i++) {
			struct diskcheck_result result = device_check(monitor, monitor->device[i]);

			if (result.state <= worst.state)
				continue;
			worst = result;
			*device = monitor->device[i];
		}
		if (worst.state != DISKCHECK_PENDING ||
		    base_clock_ns() - monitor->round.since_ns >= monitor->interval_ns)
			return worst;
		poll(&ended, 1, LOOK_MS);
	}
}

static int fail(const struct monitor *monitor, const char *device, const char *why)
{
	FILE *log;

	cmd_error("%s: %s", device, why);
	log = monitor->log ? fopen(monitor->log, "ae") : NULL;
	if (log) {
		fprintf(log, "%s: %s: %s\n", cmd_name, device, why);
		fclose(log);
	}
	return CMD_FAILED;
}

static int watch(struct monitor *monitor)
{
	bool failed = false;

	for (;;) {
		const char *device = NULL;
		struct diskcheck_result result = round_run(monitor, &device);

		if (result.state == DISKCHECK_PENDING)
			continue;
		if (result.state != DISKCHECK_OK && failed)
			return fail(monitor, device, result.why);
		failed = result.state != DISKCHECK_OK;
		poll(NULL, 0, (int)((failed ? BASE_NS_PER_S : monitor->interval_ns) /
				    BASE_NS_PER_MS));
	}
}

int cmresserviced_main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "poll-interval", required_argument, NULL, 't' },
		{ "timeout", required_argument, NULL, 'T' },
		{ "log-file", required_argument, NULL, 'O' },
		{ "log-level", required_argument, NULL, 'D' },
		{ }
	};
	struct monitor monitor = {
		.round.timeout_ns = CONF_STORAGE_TIMEOUT_NS,
		.interval_ns = CONF_STORAGE_INTERVAL_NS,
	};
	int option, code;
	u64 seconds;

	while ((option = cmd_option(argc, argv, "t:T:O:D:", longs, &help)) != -1) {
		if (option == 'O')
			monitor.log = optarg;
		if (option != 't' && option != 'T')
			continue;
		if (base_str_u64(optarg, 1, SECONDS_MAX, &seconds))
			return cmd_usage_error("'%s' is not a number of seconds from 1 to %d",
					       optarg,
					       SECONDS_MAX);
		*(option == 't' ? &monitor.interval_ns : &monitor.round.timeout_ns) =
			seconds * BASE_NS_PER_S;
	}
	if (optind == argc)
		return cmd_usage_error("name the devices to watch");
	monitor.device = argv + optind;
	monitor.count = argc - optind;
	monitor.round.checks = diskcheck_create("/sys", "/dev");
	if (!monitor.round.checks)
		return cmd_error("%s", strerror(errno));
	code = watch(&monitor);
	diskcheck_destroy(monitor.round.checks);
	return code;
}
