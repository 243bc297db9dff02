// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_output.h"
#include "cmclconfd_events.h"
#include "cmclconfd_replaced.h"
#include "cmclconfd_store.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include <assist/assist_path.h>
#include <assist/assist_service.h>
#include <base/child.h>
#include <conf/conf_item.h>
#include <status/output.h>

/* How much of the end of a log is read. */
#define WINDOW_BYTES	(1024 * 1024)
/* The log's disk may hang, and a user who follows the log keeps asking. */
#define READERS_MAX	8
#define MEMBERS_NS	(5 * BASE_NS_PER_S)
/* A line without its end may still grow for so long. */
#define UNFINISHED_S	2

/**
 * struct reading - one answer. The cursor is "INODE OFFSET CURSOR-OF-THE-JOURNAL".
 * @follows: the request has a cursor, and gets only what is newer
 * @cut: older lines are left out
 */
struct reading {
	const struct conf *conf;
	const struct conf_package *package;
	json_t *args, *units, *journal;
	size_t limit;
	bool follows, cut;
	u64 inode, offset;
};

/* ---- the journal ---- */

/* The named units, and those that belong to them, such as the service of a timer. */
static json_t *units_of(const struct conf *conf, const struct conf_package *package)
{
	struct child_run child = { .timeout_ns = MEMBERS_NS, .output_max = 1 << 20 };
	json_auto_t *heads = utf8_string("");
	const struct conf_item *item = NULL;
	json_t *units = json_object();
	char helper[BASE_PATH_MAX], *rest, *line;

	while ((item = conf_item_next(conf, package, item, "service_unit"))) {
		json_t *more = utf8_sprintf("%s %s", json_string_value(heads) ?: "",
					    conf_text(conf, item->value));

		json_decref(heads);
		heads = more;
		clconfd_unit_names_add(units, conf_text(conf, item->value));
	}
	if (!json_string_length(heads))
		return units;
	assist_helper_path(helper, sizeof(helper));
	child_exec(&child, (const char *[]){ helper, "--members", json_string_value(heads), NULL },
		   NULL);
	for (rest = child.output; (line = strsep(&rest, "\n")); ) {
		strsep(&line, " ");
		if (line)
			clconfd_unit_names_add(units, strsep(&line, " "));
	}
	free(child.output);
	return units;
}

static int journal_read(struct reading *reading, const char *directory, const char *after)
{
	json_auto_t *args = utf8_pack("{s:O*,s:I,s:s}", "since",
				      json_object_get(reading->args, "since"),
				      "limit", (json_int_t)reading->limit, "after", after);
	int err;

	if (!json_object_size(reading->units))
		return 0;
	err = clconfd_journal_units_read(directory, reading->units, args, &reading->journal);
	reading->cut |= base_json_flag(reading->journal, "cut");
	return err;
}

/* A volatile journal loses at a reboot what the copies in the log still have. */
static u64 journal_begin_us(const struct reading *reading)
{
	const json_t *first = json_array_get(json_object_get(reading->journal, "events"), 0);

	if (reading->follows || base_json_flag(reading->journal, "cut"))
		return 0;
	return first ? (u64)base_json_int(first, "time_us") : UINT64_MAX;
}

/* ---- the log ---- */

/* As cmsrvassistd chooses it. */
static void log_path(const struct reading *reading, char path[BASE_PATH_MAX])
{
	const struct conf_package *package = reading->package;
	const char *own = conf_text(reading->conf, package->script_log_file);

	if (package->script_log_file && !assist_path_configured(reading->conf, package, own))
		base_str_print(path, BASE_PATH_MAX, "%s", own);
	else
		base_str_print(path, BASE_PATH_MAX, ASSIST_LOG_DIR "/%s.log", package->name);
}

/* This daemon has a /tmp of its own. Return: a descriptor, or -errno. */
static int log_open(const char *path, const char *suffix, struct stat *st)
{
	bool private = !strncmp(path, "/tmp/", strlen("/tmp/")) ||
		       !strncmp(path, "/var/tmp/", strlen("/var/tmp/"));
	char whole[BASE_PATH_MAX + 32];
	int fd;

	base_str_print(whole, sizeof(whole), "%s%s%s", private ? "/proc/1/root" : "", path, suffix);
	if (stat(whole, st))
		return -errno;
	if (!S_ISREG(st->st_mode))
		return -ENOENT;
	fd = open(whole, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	return fd < 0 ? -errno : fd;
}

/* Appends the file from @offset on, or the whole lines of its end that fit into @room. */
static int log_append(struct output_log *log, int fd, u64 offset, u64 end, size_t room)
{
	u64 from = end - offset > room ? end - room : offset;
	char *text = log->text + log->size, *first = text;
	ssize_t size = pread(fd, text, end - from, (off_t)from);

	if (size < 0)
		return -errno;
	if (from != offset)
		first = memchr(text, '\n', (size_t)size) ?: text + size;
	memmove(text, first, (size_t)(text + size - first));
	log->size += (size_t)(text + size - first);
	return 0;
}

/* Just after a rotation, the last lines are in the newest copy. */
static void rotated_append(struct reading *reading, struct output_log *log, const char *path,
			   size_t room)
{
	struct stat st;
	int fd = log_open(path, ".old.1", &st);

	if (fd < 0)
		return;
	reading->cut |= (u64)st.st_size > room;
	log_append(log, fd, 0, (u64)st.st_size, room);
	close(fd);
}

static int log_read(struct reading *reading, struct output_log *log)
{
	char path[BASE_PATH_MAX];
	struct stat st;
	u64 unread;
	int fd, err;

	log_path(reading, path);
	fd = log_open(path, "", &st);
	if (fd < 0)
		return fd == -ENOENT ? 0 : fd;
	if (reading->inode != st.st_ino || reading->offset > (u64)st.st_size)
		reading->offset = 0;
	unread = (u64)st.st_size - reading->offset;
	reading->cut |= unread > WINDOW_BYTES;
	if (!reading->follows && unread < WINDOW_BYTES)
		rotated_append(reading, log, path, WINDOW_BYTES - unread);
	err = log_append(log, fd, reading->offset, (u64)st.st_size, WINDOW_BYTES);
	close(fd);
	log->modified_us = (u64)st.st_mtim.tv_sec * 1000000 + (u64)st.st_mtim.tv_nsec / 1000;
	reading->inode = st.st_ino;
	reading->offset = (u64)st.st_size;
	if (time(NULL) - st.st_mtime >= UNFINISHED_S)
		return err;
	for (; unread && log->size && log->text[log->size - 1] != '\n'; unread--, log->size--)
		reading->offset--;
	return err;
}

/* Return: 0 with the newest lines that the limit allows, or -errno. A follower gets all. */
static int log_lines(struct reading *reading, json_t *lines)
{
	double since = base_json_real(reading->args, "since");
	struct output_log log = {
		.text = malloc(WINDOW_BYTES + 1),
		.since_us = since > 0 && since < 1e11 ? (u64)(since * 1e6) : 0,
		.events = base_json_flag(reading->args, "events"),
		.units = reading->units, .journal_us = journal_begin_us(reading),
	};
	int err = log.text ? log_read(reading, &log) : -ENOMEM;
	json_auto_t *all = err ? NULL : output_log_lines(&log);
	size_t count = json_array_size(all);
	size_t at = !reading->follows && count > reading->limit ? count - reading->limit : 0;

	free(log.text);
	reading->cut |= at > 0;
	for (; at < count; at++)
		json_array_append(lines, json_array_get(all, at));
	return err;
}

/* ---- the request ---- */

static void answer(struct ipc_job *job, struct reading *reading)
{
	const char *after = base_json_text(job->args, "after");
	json_int_t limit = base_json_int(job->args, "limit");
	json_auto_t *lines = json_array();
	int err, used = 0;

	reading->limit = limit > 0 ? (size_t)limit : OUTPUT_LINES;
	reading->follows = sscanf(after, "%" SCNu64 " %" SCNu64 " %n", &reading->inode,
				  &reading->offset, &used) == 2;
	err = journal_read(reading, clconfd_of(job)->options.journal, after + used);
	if (err) {
		ipc_job_fail(job, err, "its journal cannot be read: %s", strerror(-err));
		return;
	}
	err = log_lines(reading, lines);
	if (err) {
		ipc_job_fail(job, err, "the package's log cannot be read: %s", strerror(-err));
		return;
	}
	json_array_extend(lines, json_object_get(reading->journal, "events"));
	job->result = utf8_pack("{s:O,s:b,s:o}", "events", lines, "cut", reading->cut, "cursor",
				utf8_sprintf("%" PRIu64 " %" PRIu64 " %s", reading->inode,
					     reading->offset,
					     base_json_text(reading->journal, "cursor")));
}

static void package_answer(struct ipc_job *job)
{
	const char *name = base_json_text(job->args, "package");
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	struct reading reading = {
		.conf = conf, .package = conf ? conf_package_by_name(conf, name) : NULL,
		.args = job->args,
	};

	if (reading.package) {
		reading.units = units_of(conf, reading.package);
		answer(job, &reading);
	} else {
		ipc_job_fail(job, ENOENT, "its configuration has no package %.100s", name);
	}
	json_decref(reading.units);
	json_decref(reading.journal);
}

static void run_output(struct ipc_job *job)
{
	static atomic_uint readers;

	if (++readers <= READERS_MAX)
		package_answer(job);
	else
		ipc_job_fail(job, EBUSY, "too many logs are being read; its disk may hang");
	readers--;
}

void clconfd_output(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){
		.arg = arg, .request = request, .args = args, .run = run_output });
}
