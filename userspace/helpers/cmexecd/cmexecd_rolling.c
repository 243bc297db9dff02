// SPDX-License-Identifier: GPL-2.0-or-later
/* This node's copy of the record of cmdo --rolling. cmd_rolling.h has its content. */
#include "cmexecd.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

/* The cmdo that leads the run has a lock on this file. */
static bool is_led_here(const struct execd *daemon)
{
	struct flock lock = { .l_type = F_WRLCK };
	char path[BASE_PATH_MAX];
	bool held;
	int fd;

	base_str_print(path, sizeof(path), "%s/rolling.lock", daemon->dirs.run);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return errno != ENOENT;
	held = fcntl(fd, F_OFD_GETLK, &lock) || lock.l_type != F_UNLCK;
	close(fd);
	return held;
}

/* cmclconfd reports this to all users, so the command is left out. It must wait for no disk. */
static void summary_put(const struct execd *daemon, const json_t *record)
{
	json_t *node = json_array_get(json_object_get(record, "todo"), 0);
	json_auto_t *summary = utf8_pack("{s:O*,s:O*,s:O*}",
		"serial", json_object_get(record, "serial"), "why", json_object_get(record, "why"),
		"stopped_at", json_object_get(record, "failed_on") ? node : NULL);
	char path[BASE_PATH_MAX], *text = json_dumps(summary, JSON_COMPACT);

	base_str_print(path, sizeof(path), "%s/rolling.summary", daemon->dirs.run);
	if (text)
		base_file_write(path, text, strlen(text), 0600);
	free(text);
}

void execd_rolling_recall(const struct execd *daemon)
{
	json_auto_t *record = NULL;
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/rolling.summary", daemon->dirs.run);
	if (!access(path, F_OK))
		return;
	base_str_print(path, sizeof(path), "%s/rolling", daemon->dirs.state);
	record = json_load_file(path, 0, NULL);
	if (record)
		summary_put(daemon, record);
}

static void put(struct ipc_job *job, const char *path, const json_t *record)
{
	char *text = json_dumps(record, JSON_COMPACT);
	int err = text ? base_file_write(path, text, strlen(text), 0600) : -EINVAL;

	free(text);
	summary_put(job->arg, record);
	if (err)
		ipc_job_fail(job, err, "%.500s: %s", path, strerror(-err));
	else
		job->result = json_object();
}

/* A damaged record counts as none, because the other nodes have copies. */
static void get(struct ipc_job *job, const char *path)
{
	bool leads = is_led_here(job->arg);
	char *boot;
	ssize_t size = base_file_read("/proc/sys/kernel/random/boot_id", 64, &boot);

	if (size < 0) {
		ipc_job_fail(job, (int)size, "the boot id cannot be read: %s",
			     strerror((int)-size));
		return;
	}
	boot[strcspn(boot, "\n")] = '\0';
	job->result = utf8_pack("{s:b,s:s,s:o*}", "leads", leads, "boot", boot, "record",
				json_load_file(path, 0, NULL));
	free(boot);
}

static void run_rolling(struct ipc_job *job)
{
	const json_t *record = json_object_get(job->args, "record");
	const struct execd *daemon = job->arg;
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/rolling", daemon->dirs.state);
	if (record)
		put(job, path, record);
	else
		get(job, path);
}

void execd_rolling(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_rolling };
	const struct execd *daemon = arg;

	ipc_job_start(daemon->jobs, &job);
}
