// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmservice notes the cgroups of a service's units only after their start. So a unit is also
 * recognized by its name, in whichever slice it appears.
 */
#include "cmsrvassistd_senders.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_freeze.h"
#include "cmsrvassistd_leftover.h"

#include <dirent.h>
#include <fnmatch.h>
#include <glob.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <unistd.h>

#include <assist/assist_service.h>
#include <assist/assist_tag.h>
#include <assist/assist_unit.h>
#include <base/base.h>

#define PATTERNS_MAX	(1 << 20)
#define SLICE_LEVELS	8
/* In cmservice's patterns: systemd puts "_" before a name that the kernel might use. */
#define ESCAPE		"{,_}"

static bool is_slice(const char *name)
{
	return !strcmp(strrchr(name, '.') ?: "", ".slice");
}

static bool holds_units(const char *path)
{
	return is_slice(path) || !strcmp(path, assist_cgroup_root());
}

/* Visits @slice and the slices in it, and then the units in each. */
static void slice_walk(const char *slice, int level, void (*visit)(const char *path, void *arg),
		       void *arg)
{
	char path[ASSISTD_PATH_MAX];
	const struct dirent *entry;
	DIR *directory;

	visit(slice, arg);
	directory = level < SLICE_LEVELS ? opendir(slice) : NULL;
	if (!directory)
		return;
	while ((entry = readdir(directory))) {
		if (entry->d_type != DT_DIR || *entry->d_name == '.')
			continue;
		base_str_print(path, sizeof(path), "%s/%s", slice, entry->d_name);
		if (is_slice(path))
			slice_walk(path, level + 1, visit, arg);
		else
			visit(path, arg);
	}
	closedir(directory);
}

/* ---- names ---- */

static const char *unit_of(const struct assistd_package *package, u16 service)
{
	return assist_step_detail(&package->def, package->service_def[service].word,
				  "service_unit");
}

static void noted_names_print(FILE *out, const struct assistd_package *package, u16 service)
{
	char path[ASSISTD_PATH_MAX], *text, *rest;

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_FREEZE_SUFFIX, path);
	if (base_file_read(path, PATTERNS_MAX, &text) < 0)
		return;
	rest = text;
	for (const char *line; (line = strsep(&rest, "\n")); ) {
		const char *name = (strrchr(line, '/') ?: "/") + 1;

		if (!strncmp(name, ESCAPE, strlen(ESCAPE)))
			name += strlen(ESCAPE);
		if (*name)
			fprintf(out, "%s\n", name);
	}
	free(text);
}

char *assistd_senders_names(const struct assistd_package *package)
{
	char *names = NULL;
	size_t size;
	FILE *out = open_memstream(&names, &size);

	if (!out)
		return NULL;
	for (u16 i = 0; i < package->service_count; i++) {
		const char *unit = unit_of(package, i);

		if (!unit)
			continue;
		fprintf(out, "%s\n%s.service\n", unit, unit);
		noted_names_print(out, package, i);
	}
	if (!fclose(out) && size)
		return names;
	free(names);
	return NULL;
}

bool assistd_senders_include(const char *names, const char *cgroup)
{
	const char *name = strrchr(cgroup, '/') + 1;
	char pattern[NAME_MAX + 1];

	name += *name == '_';
	for (const char *at = names ?: "", *end; (end = strchr(at, '\n')); at = end + 1) {
		base_str_print(pattern, sizeof(pattern), "%.*s", (int)(end - at), at);
		if (!fnmatch(pattern, name, FNM_NOESCAPE))
			return !is_slice(name);
	}
	return false;
}

/* ---- new cgroups ---- */

/* @descriptor: negative if it cannot be watched; it is still searched */
struct watched_slice {
	struct watched_slice *next;
	int descriptor;
	char path[];
};

static struct {
	sd_event_source *source;
	struct watched_slice *slices;
	void (*created)(struct assistd *assistd, const char *cgroup);
} watch;

static struct watched_slice **slice_place(int descriptor)
{
	struct watched_slice **at = &watch.slices;

	while (*at && (*at)->descriptor != descriptor)
		at = &(*at)->next;
	return at;
}

static void slice_forget(struct watched_slice **place)
{
	struct watched_slice *slice = *place;

	*place = slice->next;
	free(slice);
}

static void cgroup_take(const char *path, void *assistd)
{
	struct watched_slice *slice;
	int descriptor;

	if (!holds_units(path)) {
		watch.created(assistd, path);
		return;
	}
	descriptor = inotify_add_watch(sd_event_source_get_io_fd(watch.source), path, IN_CREATE);
	if (descriptor < 0 ? errno == ENOENT : !!*slice_place(descriptor))
		return;
	slice = calloc(1, sizeof(*slice) + strlen(path) + 1);
	if (!slice)
		return;
	slice->descriptor = descriptor;
	memcpy(slice->path, path, strlen(path));
	slice->next = watch.slices;
	watch.slices = slice;
}

static void event_take(struct assistd *assistd, const struct inotify_event *event)
{
	struct watched_slice **place = slice_place(event->wd);
	char path[ASSISTD_PATH_MAX];

	if (event->mask & IN_Q_OVERFLOW) {
		slice_walk(assist_cgroup_root(), 0, cgroup_take, assistd);
	} else if (*place && event->mask & IN_IGNORED) {
		slice_forget(place);
	} else if (*place && event->len) {
		base_str_print(path, sizeof(path), "%s/%s", (*place)->path, event->name);
		if (is_slice(path))
			slice_walk(path, 0, cgroup_take, assistd);
		else
			cgroup_take(path, assistd);
	}
}

static int events_ready(sd_event_source *source, int fd, uint32_t events, void *assistd)
{
	char buffer[4096] __attribute__((aligned(__alignof__(struct inotify_event))));
	ssize_t length = read(fd, buffer, sizeof(buffer));

	for (ssize_t at = 0; at < length; ) {
		const struct inotify_event *event = (const void *)&buffer[at];

		event_take(assistd, event);
		at += (ssize_t)(sizeof(*event) + event->len);
	}
	return 0;
}

/* The descriptor stays open, because its close waits for a grace period of the kernel. */
static int events_open(struct assistd *assistd)
{
	int fd = inotify_init1(IN_CLOEXEC | IN_NONBLOCK), err;

	if (fd < 0)
		return -errno;
	err = sd_event_add_io(assistd->event, &watch.source, fd, EPOLLIN, events_ready, assistd);
	if (err < 0)
		close(fd);
	return err < 0 ? err : 0;
}

int assistd_senders_watch(struct assistd *assistd,
			  void (*created)(struct assistd *assistd, const char *cgroup))
{
	int err;

	if (watch.slices)
		return 0;
	err = watch.source ? 0 : events_open(assistd);
	if (err)
		return err;
	watch.created = created;
	slice_walk(assist_cgroup_root(), 0, cgroup_take, assistd);
	return 0;
}

void assistd_senders_unwatch(void)
{
	while (watch.slices) {
		inotify_rm_watch(sd_event_source_get_io_fd(watch.source), watch.slices->descriptor);
		slice_forget(&watch.slices);
	}
}

/* ---- the cgroups that exist ---- */

struct visitor {
	const char *names;
	bool (*visit)(const char *cgroup, void *arg);
	void *arg;
};

/* Only a name with a wildcard makes glob() list the slice, which may have thousands of units. */
static void slice_search(const char *slice, void *arg)
{
	const struct visitor *visitor = arg;
	char pattern[ASSISTD_PATH_MAX];

	if (!holds_units(slice))
		return;
	for (const char *at = visitor->names, *end; (end = strchr(at, '\n')); at = end + 1) {
		glob_t found = { 0 };

		base_str_print(pattern, sizeof(pattern), "%s/" ESCAPE "%.*s", slice,
			       (int)(end - at), at);
		glob(pattern, GLOB_BRACE | GLOB_NOESCAPE | GLOB_NOSORT, NULL, &found);
		for (size_t i = 0; i < found.gl_pathc; i++)
			if (!is_slice(found.gl_pathv[i]))
				visitor->visit(found.gl_pathv[i], visitor->arg);
		globfree(&found);
	}
}

void assistd_senders_visit(const struct assistd_package *package,
			   bool (*visit)(const char *cgroup, void *arg), void *arg)
{
	char path[ASSISTD_PATH_MAX], *names = assistd_senders_names(package);
	struct visitor visitor = { names, visit, arg };

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	visit(path, arg);
	if (names && !watch.slices)
		slice_walk(assist_cgroup_root(), 0, slice_search, &visitor);
	for (const struct watched_slice *slice = watch.slices; names && slice; slice = slice->next)
		slice_search(slice->path, &visitor);
	free(names);
	for (u16 i = 0; i < package->service_count; i++)
		if (!unit_of(package, i))
			assistd_unit_cgroups(package, i, visit, arg);
}
