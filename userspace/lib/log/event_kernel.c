// SPDX-License-Identifier: GPL-2.0-or-later
/* Notes in the kernel's log, which a crash dump contains. */
#include "event.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

void event_tie_note(const char *text)
{
	int fd = access("/sys/module/tocsin", F_OK) ? -1 : open("/dev/kmsg", O_WRONLY | O_CLOEXEC);
	char line[EVENT_TIE_NOTE_MAX + 32];

	if (fd < 0)
		return;
	/* Not dprintf(), which seeks. */
	snprintf(line, sizeof(line), "<%d>" EVENT_TIE_NOTE "%s\n", LOG_DAEMON | LOG_INFO, text);
	while (write(fd, line, strlen(line)) < 0 && errno == EINTR)
		continue;
	close(fd);
}
