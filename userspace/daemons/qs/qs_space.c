// SPDX-License-Identifier: GPL-2.0-or-later
#include "qs_space.h"

#include "qs_log.h"

#include <base/base_space.h>

#define LOOK_US		(60 * 1000000ULL)
#define REPEAT_US	(3600 * 1000000ULL)

static int on_look(sd_event_source *source, uint64_t usec, void *arg)
{
	const char *const places[] = { arg, NULL };
	char text[BASE_SPACE_TEXT_MAX];
	u64 pause_us = LOOK_US;

	if (base_space_check(places, text)) {
		qs_log(QS_LOG_WARNING, "state", "Little space is left: %s. Known clusters are "
		       "still served; new ones may not be.", text);
		pause_us = REPEAT_US;
	}
	sd_event_source_set_time_relative(source, pause_us);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int qs_space_watch(sd_event *event, const char *directory)
{
	int err = sd_event_add_time_relative(event, NULL, CLOCK_BOOTTIME, 0, 0, on_look,
					     (void *)directory);

	return err < 0 ? err : 0;
}
