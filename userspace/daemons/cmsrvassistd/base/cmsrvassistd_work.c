// SPDX-License-Identifier: GPL-2.0-or-later
/* In the processes that work at a package's storage: they may wait, and hang. */
#include "cmsrvassistd_work.h"
#include "cmsrvassistd_job.h"

#include <base/base.h>
#include <base/base_utf8.h>
#include <base/child_start.h>
#include <ipc/ipc.h>

#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

/* A daemon that restarts is back by then. */
#define AWAY_NS		(30 * BASE_NS_PER_S)
/* It says what it waits for, and that it still does. */
#define SILENCE_NS	(120 * BASE_NS_PER_S)

void assistd_work_say(int fd, const char *format, ...)
{
	char line[256];
	va_list args;
	int length;

	va_start(args, format);
	vsnprintf(line, sizeof(line) - 1, format, args);
	va_end(args);
	/* It becomes JSON on its way; names of processes may be any bytes. */
	length = (int)strlen(base_utf8_line(line));
	line[length++] = '\n';
	/* A reader that is gone has given this process up. */
	if (write(fd, line, (size_t)length) != length)
		_exit(ASSISTD_EXIT_FAILED);
}

static int command_become(const void *arg)
{
	static const char *const env[] = { "PATH=" ASSIST_PATH, "LC_ALL=C", NULL };
	const char *const *argv = arg;

	child_become(argv[0], argv, env);
	return CHILD_CANNOT;
}

int assistd_work_command(char *const *argv)
{
	const struct child_setup setup = { .flags = CHILD_SHARED };
	pid_t pid;
	int code;

	/* Where it is looked for. */
	setenv("PATH", ASSIST_PATH, 1);
	pid = child_start(&setup, command_become, argv);
	code = pid < 0 ? pid : child_wait(pid);
	return code < 0 ? CHILD_CANNOT : code;
}

void assistd_work_pause(void)
{
	poll(NULL, 0, 1000);
}

bool assistd_work_claimed(const char *device)
{
	int fd = open(device, O_RDONLY | O_EXCL | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0)
		return errno == EBUSY;
	close(fd);
	return false;
}

/* Documentation/block/stat.rst of the kernel */
struct assistd_requests assistd_work_requests(const char *directory)
{
	enum { READS = 0, WRITES = 4, PENDING = 8, DISCARDS = 11, FLUSHES = 15, FIELDS };
	char path[ASSISTD_PATH_MAX], *text, *at;
	u64 field[FIELDS] = { 0 }, written;

	base_str_print(path, sizeof(path), "%s/stat", directory);
	if (base_file_read(path, 4096, &text) >= 0) {
		at = text;
		for (int i = 0; i < FIELDS; i++)
			field[i] = strtoull(at, &at, 10);
		free(text);
	}
	written = field[WRITES] + field[DISCARDS] + field[FLUSHES];
	return (struct assistd_requests){ field[READS] + written, written, field[PENDING] };
}

struct asked {
	const char *about;
	int fd;
};

static void on_progress(void *arg, json_t *progress)
{
	const struct asked *asked = arg;

	if (json_is_string(progress))
		assistd_work_say(asked->fd, "%s: %s", asked->about, json_string_value(progress));
}

static bool is_away(int err)
{
	return err == -ENOENT || err == -ECONNREFUSED || err == -ECONNRESET;
}

int assistd_work_ask(const char *path, const char *op, json_t *args, const char *about, int fd)
{
	struct asked asked = { .about = about, .fd = fd };
	struct ipc_call call = { .op = op, .args = args, .timeout_ns = SILENCE_NS,
				 .progress = on_progress, .arg = &asked };
	u64 start_ns = base_clock_ns();
	json_t *reply = NULL;
	bool reached = false;
	int err;

	for (;;) {
		err = args ? ipc_call_path(path, &call, &reply) : -ENOMEM;
		reached |= reply || (err != -ENOENT && err != -ECONNREFUSED);
		/* Half done is done again: it looks at what there is. An answer is final. */
		if (!is_away(err) || reply || base_clock_ns() - start_ns > AWAY_NS)
			break;
		poll(NULL, 0, 100);
	}
	if (!err)
		return ASSISTD_EXIT_DONE;
	if (is_away(err) && !json_is_string(reply)) {
		const char *name = strrchr(path, '/') + 1;
		int length = (int)strcspn(name, ".");

		assistd_work_say(fd, "%s: %.*s does not run; see systemctl status tocsin-%.*s",
				 about, length, name, length, name);
	} else {
		assistd_work_say(fd, "%s: %s", about, json_is_string(reply) ?
				 json_string_value(reply) : strerror(-err));
	}
	if (!reached)
		return ASSISTD_EXIT_UNASKED;
	return err == -EBUSY ? ASSISTD_EXIT_BUSY : ASSISTD_EXIT_ELSEWHERE;
}
