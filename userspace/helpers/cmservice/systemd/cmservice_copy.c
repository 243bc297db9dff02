// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_copy.h"

#include <dirent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

/* It has the unit's file under the unit's real name, the drop-ins, and HAS_STOP. */
#define COPY_DIR	UNIT_RUN_DIR "/%s.d/copy"
#define HAS_STOP	"copy/has-stop"
/* systemd prefers this directory to /etc/systemd/system, where a mask is. */
#define CONTROL_DIR	"/run/systemd/system.control"
#define FILE_MAX	(1 << 20)

/* @place: where systemd would find the file @copy. Return: something has changed. */
typedef bool (*copy_visitor)(const char *copy, const char *place);

static bool real_name_read(const char *unit, char name[UNIT_NAME_SIZE])
{
	char path[BASE_PATH_MAX];
	const struct dirent *entry;
	DIR *directory;

	name[0] = 0;
	base_str_print(path, sizeof(path), COPY_DIR, unit);
	directory = opendir(path);
	if (!directory)
		return false;
	while ((entry = readdir(directory)))
		if (unit_is(entry->d_name, ".service"))
			base_str_print(name, UNIT_NAME_SIZE, "%s", entry->d_name);
	closedir(directory);
	return name[0];
}

static bool files_visit(const char *unit, copy_visitor visit)
{
	char copy[BASE_PATH_MAX], place[BASE_PATH_MAX], real[UNIT_NAME_SIZE];
	const struct dirent *entry;
	bool changed = false;
	DIR *directory;

	real_name_read(unit, real);
	base_str_print(copy, sizeof(copy), COPY_DIR, unit);
	directory = opendir(copy);
	if (!directory)
		return false;
	while ((entry = readdir(directory))) {
		const char *name = entry->d_name;

		base_str_print(copy, sizeof(copy), COPY_DIR "/%s", unit, name);
		if (unit_is(name, ".service"))
			base_str_print(place, sizeof(place), CONTROL_DIR "/%s", name);
		else if (!strcmp(name, "alias"))
			base_str_print(place, sizeof(place), CONTROL_DIR "/%s", unit);
		else
			base_str_print(place, sizeof(place), CONTROL_DIR "/%s.d/%s", real, name);
		if (name[0] != '.')
			changed |= visit(copy, place);
	}
	closedir(directory);
	return changed;
}

static bool file_place(const char *copy, const char *place)
{
	return !link(copy, place);
}

/* "systemctl set-property" has files in the same directory. */
static bool file_withdraw(const char *copy, const char *place)
{
	struct stat own, found;

	return !lstat(copy, &own) && !lstat(place, &found) && own.st_ino == found.st_ino &&
	       !unlink(place);
}

static bool file_remove(const char *copy, const char *place)
{
	return !unlink(copy);
}

static int file_save(const char *unit, const char *source, const char *name)
{
	char path[BASE_PATH_MAX], *text;
	struct stat st;
	ssize_t length = stat(source, &st) ? -ENOENT : base_file_read(source, FILE_MAX, &text);
	int err;

	if (length < 0)
		return (int)length;
	base_str_print(path, sizeof(path), COPY_DIR "/%s", unit, name);
	err = base_file_write(path, text, (size_t)length, st.st_mode & 0644);
	free(text);
	return err;
}

/* The unit's own file comes last: a copy without that file does not count. */
void service_copy_save(const struct service *service, const char *unit)
{
	json_auto_t *drop_ins = json_object();
	char path[BASE_PATH_MAX];
	struct unit_state state;
	const char *real;
	int err;

	service_copy_remove(unit);
	service_bus_remember(true);
	if (!unit_is(unit, ".service") || service_bus_state(unit, &state) < 0 ||
	    !unit_is_loaded(&state))
		return;
	real = unit_is(unit, "@.service") ? unit : state.id;
	base_str_print(path, sizeof(path), COPY_DIR, unit);
	mkdir(path, 0700);
	err = service_bus_list(unit, "DropInPaths", drop_ins);
	each_unit(drop_ins, source)
		if (!err && strcmp(basename(source), UNIT_DROP_IN))
			err = file_save(unit, source, basename(source));
	if (!err && service_unit_has_stop(unit))
		err = service_unit_mark(unit, HAS_STOP, true);
	base_str_print(path, sizeof(path), COPY_DIR "/alias", unit);
	if (!err && strcmp(real, unit) && symlink(real, path))
		err = -errno;
	err = err ?: file_save(unit, state.fragment, real);
	if (err)
		service_log(service, "the files of %s could not be copied for its stop: %s", unit,
			    strerror(-err));
}

/* A missing file counts before systemd has noticed, because a stop may reload systemd. */
static bool stop_is_lost(const char *unit)
{
	struct unit_state state;

	return service_bus_state(unit, &state) >= 0 &&
	       (!unit_is_loaded(&state) || access(state.fragment, F_OK) ||
		(service_unit_marked(unit, HAS_STOP) && !service_unit_has_stop(unit)));
}

bool service_copy_load(const struct service *service, const char *unit)
{
	char path[BASE_PATH_MAX], real[UNIT_NAME_SIZE];

	if (!real_name_read(unit, real) || !stop_is_lost(unit))
		return false;
	service_log(service, "%s has lost its file or ExecStop; the files of its start are used",
		    unit);
	base_str_print(path, sizeof(path), CONTROL_DIR "/%s.d", real);
	mkdir(CONTROL_DIR, 0755);
	mkdir(path, 0755);
	files_visit(unit, file_place);
	service_bus_call("Reload", "");
	return true;
}

void service_copy_unload(const char *unit)
{
	char path[BASE_PATH_MAX], real[UNIT_NAME_SIZE];

	if (!real_name_read(unit, real) || !files_visit(unit, file_withdraw))
		return;
	base_str_print(path, sizeof(path), CONTROL_DIR "/%s.d", real);
	rmdir(path);
	service_bus_call("Reload", "");
}

void service_copy_remove(const char *unit)
{
	char path[BASE_PATH_MAX];

	service_copy_unload(unit);
	files_visit(unit, file_remove);
	base_str_print(path, sizeof(path), COPY_DIR, unit);
	rmdir(path);
}
