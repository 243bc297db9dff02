// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_observed.h"
#include "cmclconfd_unit.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <assist/assist_service.h>

#define FILE_MAX	65536
#define NOTES		"packages/*.active/*"
#define CGROUPS		"/sys/fs/cgroup/system.slice/"

/* Lists the names that cmservice has written into the files of @pattern, with their packages. */
static json_t *notes_list(const struct clconfd *daemon, const char *pattern)
{
	json_t *list = json_array();
	glob_t files;

	if (glob(clconfd_run(daemon, pattern), 0, NULL, &files))
		return list;
	for (size_t i = 0; i < files.gl_pathc; i++) {
		char *path = files.gl_pathv[i], *text, *rest;

		if (base_file_read(path, FILE_MAX, &text) < 0)
			continue;
		*strrchr(path, '/') = '\0';
		*strrchr(path, '.') = '\0';
		for (char *name = strtok_r(text, "\n", &rest); name;
		     name = strtok_r(NULL, "\n", &rest))
			json_array_append_new(list, utf8_pack("{s:s, s:s}", "package",
							      basename(path), "name", name));
		free(text);
	}
	globfree(&files);
	return list;
}

static bool service_runs(const char *unit)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), CGROUPS "%s", unit);
	return !access(path, F_OK);
}

/* Is a socket bound to @path? True also if that is not known. A connection would start a unit. */
static bool is_bound(const char *path)
{
	FILE *sockets = fopen("/proc/net/unix", "re");
	char line[BASE_PATH_MAX];
	bool found = false;

	if (!sockets)
		return true;
	while (!found && fgets(line, sizeof(line), sockets))
		found = strstr(line, path);
	fclose(sockets);
	return found;
}

/* Lists the units that are started with cmcld, and do not run beside it. */
static json_t *stopped_list()
{
	static const struct { const char *unit, *socket; } parts[] = {
		{ "tocsin-alert.socket", " /run/tocsin/alert.sock\n" },
		{ "tocsin-fence.socket", " /run/tocsin/fence.sock\n" },
		{ "tocsin-cmlogd.service", NULL }, { "tocsin-cmlvmd.service", NULL },
		{ "tocsin-cmtaped.service", NULL }, { "tocsin-cmwatcher.service", NULL },
	};
	json_t *list = json_array();

	if (!service_runs(CLCONFD_CMCLD_UNIT))
		return list;
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (!(parts[i].socket ? is_bound(parts[i].socket) : service_runs(parts[i].unit)))
			json_array_append_new(list, utf8_string(parts[i].unit));
	return list;
}

void clconfd_observed_report(const struct clconfd *daemon, json_t *answer)
{
	json_object_set_new(answer, "failed_jobs", notes_list(daemon, NOTES ASSIST_JOBS_SUFFIX));
	json_object_set_new(answer, "failed_reloads",
			    notes_list(daemon, NOTES ASSIST_RELOAD_SUFFIX));
	json_object_set_new(answer, "unwell_services",
			    notes_list(daemon, NOTES ASSIST_UNWELL_SUFFIX));
	json_object_set_new(answer, "stopped_units", stopped_list());
}
