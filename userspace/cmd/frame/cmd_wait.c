// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_wait.h"
#include "cmd.h"

#include <poll.h>
#include <stdarg.h>

#define PAUSE_MIN_NS	(100 * BASE_NS_PER_MS)
#define PAUSE_MAX_NS	(500 * BASE_NS_PER_MS)

struct cmd_wait cmd_wait_begin(u64 limit_ns)
{
	return (struct cmd_wait){ base_clock_ns(), limit_ns };
}

u64 cmd_wait_elapsed_ns(const struct cmd_wait *wait)
{
	return base_clock_ns() - wait->began_ns;
}

bool cmd_wait_more(const struct cmd_wait *wait, const char *format, ...)
{
	u64 elapsed_ns = cmd_wait_elapsed_ns(wait), pause_ns = PAUSE_MIN_NS + elapsed_ns / 30;
	char text[512];
	va_list args;

	if (elapsed_ns >= wait->limit_ns) {
		cmd_progress_end();
		return false;
	}
	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	cmd_progress("%s", text);
	if (pause_ns > PAUSE_MAX_NS)
		pause_ns = PAUSE_MAX_NS;
	if (pause_ns > wait->limit_ns - elapsed_ns)
		pause_ns = wait->limit_ns - elapsed_ns;
	poll(NULL, 0, (int)(pause_ns / BASE_NS_PER_MS) + 1);
	return true;
}
