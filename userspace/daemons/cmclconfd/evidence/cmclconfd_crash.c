// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_crash.h"

#include <base/base_json.h>
#include <base/child.h>

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>

#define CRASH_DIRECTORY	"/var/crash"
/* A dump with all of memory is read at some seconds a GiB. */
#define READ_NS_MAX	(100 * BASE_NS_PER_S)
#define REPORT_MAX	(16 * 1024 * 1024)

/* kdump-tools writes dump.TIME, others vmcore.  RHEL's log beside it is vmcore-dmesg.txt. */
static bool is_dump(const char *name)
{
	return (!strncmp(name, "dump.", 5) || !strncmp(name, "vmcore", 6)) &&
	       !strstr(name, "dmesg");
}

static void look(const char *directory, s64 from, s64 *to, char *found, size_t size)
{
	DIR *files = opendir(directory);
	struct dirent *entry;
	char path[1024];
	struct stat st;

	while (files && (entry = readdir(files))) {
		if (!is_dump(entry->d_name))
			continue;
		base_str_print(path, sizeof(path), "%s/%s", directory, entry->d_name);
		if (stat(path, &st) || !S_ISREG(st.st_mode) || st.st_mtime < from ||
		    st.st_mtime > *to)
			continue;
		*to = st.st_mtime;
		base_str_print(found, size, "%s", path);
	}
	if (files)
		closedir(files);
}

bool clconfd_crash_find(const char *directory, s64 from, s64 to, char *path, size_t size)
{
	DIR *dumps = opendir(directory);
	struct dirent *entry;
	char one[1024];

	path[0] = '\0';
	while (dumps && (entry = readdir(dumps))) {
		if (entry->d_name[0] == '.')
			continue;
		base_str_print(one, sizeof(one), "%s/%s", directory, entry->d_name);
		look(one, from, &to, path, size);
	}
	if (dumps)
		closedir(dumps);
	return path[0] != '\0';
}

/* What cmwhy needs to align the dump with the journals of the other nodes. */
static void add_alignment(json_t *answer, const json_t *report)
{
	json_int_t offset_ns = base_json_int(report, "real_offset_ns");
	json_int_t margin_ns = base_json_int(report, "toc_margin_ns");
	bool isolated = base_json_flag(report, "isolated");
	json_t *acknowledged = json_object();
	const json_t *peer;
	size_t i;

	json_array_foreach(json_object_get(report, "peers"), i, peer) {
		json_int_t at_ns = base_json_int(peer, "acknowledged_ns");

		if (at_ns)
			utf8_object_set_new(acknowledged, base_json_text_or(peer, "name", NULL),
					    json_integer((at_ns + offset_ns) / 1000));
	}
	json_object_set_new(answer, "acknowledged_us", acknowledged);
	json_object_set_new(answer, "offset_us", json_integer(offset_ns / 1000));
	json_object_set(answer, "incarnation", json_object_get(report, "incarnation"));
	if (isolated)
		json_object_set_new(answer, "isolated_us", json_integer(
			(base_json_int(report, "quorum_lease_ns") + offset_ns) / 1000));
	json_object_set_new(answer, "overdue", json_boolean(!isolated && (
		base_json_int(report, "late_ns") > margin_ns ||
		base_json_int(report, "lease_ended_before_ns") > margin_ns)));
}

json_t *clconfd_crash_answer(const char *file, json_t *report)
{
	const char *verdict = json_string_value(json_object_get(report, "verdict"));
	const json_t *event, *all = json_object_get(report, "events");
	json_int_t offset_ns = base_json_int(report, "real_offset_ns");
	json_t *events = json_array(), *answer = NULL;
	size_t i;

	json_array_foreach(all, i, event)
		if (base_json_flag(event, "important"))
			json_array_append_new(events, utf8_pack(
				"{s:I,s:O}",
				"time_us", (base_json_int(event, "t_ns") + offset_ns) / 1000,
				"text", json_object_get(event, "text")));
	if (verdict)
		answer = utf8_pack("{s:s,s:s,s:O,s:O,s:I,s:O}", "file", file, "verdict", verdict,
				   "verdict_code", json_object_get(report, "verdict_code"),
				   "doubt", json_object_get(report, "doubt"),
				   "time_us", (base_json_int(report, "at_ns") + offset_ns) / 1000,
				   "events", events);
	if (answer)
		add_alignment(answer, report);
	json_decref(events);
	json_decref(report);
	return answer;
}

static void run_crash(struct ipc_job *job)
{
	const char *node = clconfd_of(job)->options.node;
	s64 from = (s64)json_number_value(json_object_get(job->args, "since"));
	s64 to = (s64)json_number_value(json_object_get(job->args, "until"));
	char path[1024];
	const char *const argv[] = { "cmcrash", "--json", path, NULL };
	struct child_run run = {
		.what = "cmcrash", .timeout_ns = READ_NS_MAX, .output_max = REPORT_MAX
	};
	int code;

	if (!clconfd_crash_find(CRASH_DIRECTORY, from, to ? to : INT64_MAX, path, sizeof(path))) {
		ipc_job_fail(job, ENOENT, "%s has no crash dump of that time in "
				 CRASH_DIRECTORY, node);
		return;
	}
	ipc_job_progress(job, "reading %s on %s", path, node);
	code = child_exec(&run, argv, NULL);
	if (!code)
		job->result = clconfd_crash_answer(path, json_loadb(run.output, run.output_size,
								    0, NULL));
	if (!job->result)
		ipc_job_fail(job, EIO, "cmcrash %s on %s: %s", path, node, code < 0 ?
				 strerror(-code) : *run.said ? run.said : "no report");
	free(run.output);
}

void clconfd_crash(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = {
		.arg = arg, .request = request, .args = args, .run = run_crash,
	};

	clconfd_job_start(&job);
}
