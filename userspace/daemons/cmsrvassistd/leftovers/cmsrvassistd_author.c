// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_author.h"
#include "cmsrvassistd_calls.h"

#include <base/base_log.h>

#include <sys/stat.h>

/* Recording slows all system calls a little, but attaching again at once would wait for RCU. */
#define LINGER_US	(10ULL * 1000000)

static struct assistd_calls calls;
static sd_event_source *timer;	/* NULL: @calls is closed */
static unsigned int authors;
static bool used;

static int timer_ended(sd_event_source *source, u64 usec, void *data)
{
	if (authors || used) {
		used = false;
		sd_event_source_set_time_relative(source, LINGER_US);
		return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
	}
	assistd_calls_close(&calls);
	timer = sd_event_source_disable_unref(timer);
	return 0;
}

static int recording_ensure(sd_event *event)
{
	int err;

	used = true;
	if (timer)
		return 0;
	err = assistd_calls_open(&calls);
	if (err)
		return err;
	err = sd_event_add_time_relative(event, &timer, CLOCK_BOOTTIME, LINGER_US, 0, timer_ended,
					 NULL);
	if (err >= 0)
		return 0;
	assistd_calls_close(&calls);
	return err;
}

void assistd_author_prepare(sd_event *event)
{
	recording_ensure(event);
}

u64 assistd_author_add(sd_event *event, const char *cgroup)
{
	struct stat st;
	int err = stat(cgroup, &st) ? -errno : recording_ensure(event);

	if (!err)
		err = assistd_calls_add(&calls, &(struct assistd_call){ .cgroup = st.st_ino });
	if (err) {
		base_log(BASE_LOG_WARNING, "%s: the script's mounts and addresses will not be "
			 "checked after a halt, because BPF fails: %s", cgroup, strerror(-err));
		return 0;
	}
	authors++;
	return st.st_ino;
}

void assistd_author_remove(u64 author)
{
	struct assistd_call next = { 0 };

	if (!author)
		return;
	authors--;
	assistd_calls_remove(&calls, &(struct assistd_call){ .cgroup = author });
	for (bool more = assistd_calls_next(&calls, &next); more; ) {
		struct assistd_call call = next;

		more = assistd_calls_next(&calls, &next);
		if (call.cgroup == author)
			assistd_calls_remove(&calls, &call);
	}
}

static bool has_named(u64 author, const char *path)
{
	struct assistd_call call = { .cgroup = author };

	memcpy(call.argument, path, strnlen(path, sizeof(call.argument) - 1));
	return assistd_calls_have(&calls, &call);
}

/* The call may have had the directory in another form. A source such as "none" proves nothing. */
bool assistd_author_mounted(u64 author, const struct mount_entry *entry)
{
	return has_named(author, entry->point) ||
	       (strchr(entry->source, '/') && has_named(author, entry->source));
}

/* Requests of netlink and of ioctl() both have the address at a multiple of 4 bytes. */
bool assistd_author_assigned(u64 author, const struct conf_address *address)
{
	size_t size = address->family == 4 ? 4 : 16;
	struct assistd_call call = { 0 };

	while (assistd_calls_next(&calls, &call))
		for (size_t at = 0; at + size <= sizeof(call.argument); at += 4)
			if (call.cgroup == author &&
			    !memcmp(call.argument + at, address->byte, size))
				return true;
	return false;
}
