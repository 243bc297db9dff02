// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Records of every start and stop, for people and for proofs that nothing ran
 * twice.  Three clocks: t, CLOCK_BOOTTIME of this node; raw, the clock of leases;
 * real, to line up several nodes.
 */
#include "cmsrvassistd_record.h"
#include "cmsrvassistd.h"
#include "cmsrvassistd_scribe.h"

#include <assist/assist_service.h>
#include <base/base.h>
#include <base/base_log.h>
#include <base/base_pause.h>
#include <base/base_utf8.h>
#include <log/event_redact.h>
#include <log/spool.h>

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define LINE_BYTES	EVENT_TEXT_MAX
#define HELD_MAX	32
#define LINGER_US	50000
#define RUN_DIR		"/run/tocsin"

static char held[HELD_MAX][LINE_BYTES];
static unsigned int held_count;
static bool holding;
static sd_event_source *linger_timer;

static u64 clock_ns(clockid_t clock)
{
	struct timespec now;

	clock_gettime(clock, &now);
	return (u64)now.tv_sec * BASE_NS_PER_S + (u64)now.tv_nsec;
}

static void directory_make(const char *path)
{
	char directory[ASSISTD_PATH_MAX];
	char *slash;

	if (base_str_copy(directory, sizeof(directory), path))
		return;
	slash = strrchr(directory, '/');
	if (!slash || slash == directory)
		return;
	*slash = 0;
	mkdir(directory, 0755);
}

int assistd_log_file_open(const char *path)
{
	int fd = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0640);
	struct stat file;

	if (fd >= 0 && !fstat(fd, &file) && S_ISREG(file.st_mode) && file.st_mode & S_IRWXO)
		fchmod(fd, file.st_mode & (S_IRWXU | S_IRWXG));
	return fd;
}

/* Even an empty write waits for a frozen file system. */
static ssize_t text_append(const struct assistd_scribe_task *task, char *answer)
{
	int fd = assistd_log_file_open(task->log), err;

	if (fd < 0 && errno == ENOENT) {
		directory_make(task->log);
		fd = assistd_log_file_open(task->log);
	}
	if (fd < 0)
		return -errno;
	err = write(fd, task->text, strlen(task->text)) < 0 ? -errno : 0;
	close(fd);
	return err;
}

bool assistd_log_print(const struct assistd_package *package, const char *format, ...)
{
	struct assistd_scribe_task task = { .work = text_append };
	const char *path = package->def.log_file;
	va_list args;
	ssize_t err;

	va_start(args, format);
	vsnprintf(task.text, sizeof(task.text), format, args);
	va_end(args);
	err = assistd_scribe_call(path, &task, NULL);
	if (err && err != -ETIMEDOUT)
		base_log(BASE_LOG_ERROR, "package %s: log %s: %s; its output is lost until the "
			 "path can be written", package->def.name, path, strerror((int)-err));
	return !err;
}

const char *assistd_log_usable(const struct assistd_package *package)
{
	return assistd_log_print(package, "%s", "") ? package->def.log_file : "/dev/null";
}

void assistd_script_look(const struct assistd_package *package, const char *command)
{
	char path[CONF_TEXT_MAX], why[400];

	base_str_print(path, sizeof(path), "%s", command);
	if (access(path, F_OK))
		path[strcspn(path, " \t;&|<>()$`'\"")] = 0;
	if (!base_script_check(path, why, sizeof(why)))
		return;
	base_log(BASE_LOG_ERROR, "package %s: %s: %s", package->def.name, path, why);
	assistd_log_print(package, "%s: %s\n", path, why);
}

/* With fields, when the journal is what this daemon's messages go to. False: it has not got it. */
static bool journal_write(const char *text)
{
	static struct event_fields fields;
	static struct event_line event;

	if (!getenv("JOURNAL_STREAM") || event_line_parse(&event, text, strlen(text)))
		return false;
	fields.count = 0;
	fields.used = 0;
	event_fields_add(&fields, "MESSAGE=%s", text);
	event_fields_add(&fields, "PRIORITY=%d", BASE_LOG_INFO);
	event_fields_add(&fields, "SYSLOG_IDENTIFIER=cmsrvassistd");
	event_fields_add(&fields, "TOCSIN_REALTIME_NS=%" PRIu64, event.real_ns);
	event_fields_take(&fields, &event);
	return !event_journal_send(&fields);
}

void assistd_journal_hold(void)
{
	holding = true;
}

static ssize_t quote_append(const struct assistd_scribe_task *task, char *answer)
{
	return spool_append(ASSIST_LOG_DIR, SPOOL_QUOTES, task->text, strlen(task->text), false);
}

/* As event_redact_and_keep() does, but the logs' disk may hang. */
static void quote_keep(const char *line)
{
	struct assistd_scribe_task task = { .work = quote_append };

	base_str_print(task.text, sizeof(task.text), "%s", line);
	if (assistd_scribe_call(ASSIST_LOG_DIR "/" SPOOL_QUOTES, &task, NULL))
		spool_append(RUN_DIR, SPOOL_QUOTES, line, strlen(line), false);
}

void assistd_journal_flush(void)
{
	char shown[EVENT_TEXT_MAX];

	for (unsigned int i = 0; i < held_count; i++) {
		if (event_redact(held[i], shown) && getenv("JOURNAL_STREAM"))
			quote_keep(held[i]);
		if (!journal_write(shown))
			base_log(BASE_LOG_INFO, "%s", shown);
	}
	held_count = 0;
	holding = false;
	linger_timer = sd_event_source_disable_unref(linger_timer);
}

static int linger_over(sd_event_source *source, u64 usec, void *data)
{
	assistd_journal_flush();
	return 0;
}

void assistd_journal_linger(sd_event *event)
{
	holding = false;
	if (!linger_timer && sd_event_add_time(event, &linger_timer, CLOCK_BOOTTIME,
					       clock_ns(CLOCK_BOOTTIME) / 1000 + LINGER_US, 1000,
					       linger_over, NULL) < 0)
		assistd_journal_flush();
}

/* Programs parse the lines of events, so the time for people gets a line of its own, or "". */
static const char *time_line(const struct assistd_package *package, u64 real_ns)
{
	static char last_package[CONF_NAME_MAX + 2], date[48];
	static time_t last;
	time_t now = (time_t)(real_ns / BASE_NS_PER_S);
	struct tm local;

	if (now == last && !strcmp(last_package, package->def.name))
		return "";
	last = now;
	base_str_copy(last_package, sizeof(last_package), package->def.name);
	return localtime_r(&now, &local) && strftime(date, sizeof(date), "%F %T %z\n", &local) ?
	       date : "";
}

/* A value in quotes is the last of its line. This closes one that was cut. */
static void quote_close(char *more, size_t size)
{
	size_t length = base_utf8_whole(more, strnlen(more, size - 2));

	if (strchr(more, '"') && more[length - 1] != '"')
		memcpy(more + length, "\"", sizeof("\""));
}

void assistd_record(const struct assistd_package *package, const char *what,
		    const char *format, ...)
{
	char more[ASSIST_WHY_MAX + 64] = "", line[LINE_BYTES];
	u64 real_ns = clock_ns(CLOCK_REALTIME);
	va_list args;
	int length;

	va_start(args, format);
	vsnprintf(more, sizeof(more), format, args);
	va_end(args);
	base_utf8_line(more);
	quote_close(more, sizeof(more));
	base_str_print(line, sizeof(line), "tocsin-event: t=%" PRIu64 " raw=%" PRIu64
		       " real=%" PRIu64 " node=%s package=%s run=%u what=%s%s%s\n",
		       clock_ns(CLOCK_BOOTTIME), base_clock_machine_ns(), real_ns,
		       package->def.node, package->def.name, package->run, what,
		       more[0] ? " " : "", more);
	length = (int)strlen(line);
	assistd_log_print(package, "%s%s", time_line(package, real_ns), line);
	line[length - 1] = 0;
	memcpy(held[held_count++], line, (size_t)length);
	if (!holding || held_count == HELD_MAX)
		assistd_journal_flush();
}
