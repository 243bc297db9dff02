// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The kernel sends an event when a device has told some command of its reset.  The program that
 * uses the drive has got its error by then, so the reservation may be checked.
 */
#include "cmtaped_table.h"

#include <linux/netlink.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#define EVENT_MAX	4096
#define KERNEL_EVENTS	1	/* multicast group */

/* An event is a list of strings KEY=VALUE. Return: the value, or "". */
static const char *field(const char *event, size_t size, const char *key)
{
	for (const char *at = event; at < event + size; at += strlen(at) + 1)
		if (!strncmp(at, key, strlen(key)))
			return at + strlen(key);
	return "";
}

/* Each path is told of a reset, but only one is the program's. */
static void reset_note(struct taped *daemon, const char *device)
{
	struct scsi_tapes *tapes = scsi_tapes_read(daemon->options.sys);
	char path[BASE_PATH_MAX];

	for (unsigned int i = 0; tapes && i < tapes->count; i++) {
		const struct scsi_tape *tape = &tapes->tape[i];

		base_str_print(path, sizeof(path), "%s%s/scsi_generic/%s", daemon->options.sys,
			       device, tape->sg.path[0].name);
		if (tape->sg.path_count && !access(path, F_OK) &&
		    taped_table_reset(daemon->table, tape->serial, true))
			taped_watch_look(daemon, tape->serial);
	}
	free(tapes);
}

static int on_event(sd_event_source *source, int fd, uint32_t events, void *arg)
{
	char event[EVENT_MAX];
	ssize_t size = recv(fd, event, sizeof(event) - 1, MSG_DONTWAIT);

	if (size <= 0)
		return 0;
	event[size] = '\0';
	if (!strcmp(field(event, (size_t)size, "SDEV_UA="), "POWER_ON_RESET_OCCURRED"))
		reset_note(arg, field(event, (size_t)size, "DEVPATH="));
	return 0;
}

int taped_events_open(void)
{
	const struct sockaddr_nl address = { .nl_family = AF_NETLINK, .nl_groups = KERNEL_EVENTS };
	int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_KOBJECT_UEVENT);

	if (fd >= 0 && !bind(fd, (const struct sockaddr *)&address, sizeof(address)))
		return fd;
	base_log(BASE_LOG_WARNING, "the kernel's events cannot be read: %s; a drive that is reset "
		 "is reserved again only at its next claim", strerror(errno));
	if (fd >= 0)
		close(fd);
	return 0;
}

int taped_reset_start(struct taped *daemon)
{
	int err = !daemon->options.events ? 0 :
		  sd_event_add_io(daemon->worker.event, NULL, daemon->options.events, EPOLLIN,
				  on_event, daemon);

	return err < 0 ? err : 0;
}
