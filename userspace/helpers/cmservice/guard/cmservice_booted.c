// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Debian enables and starts a server on each node at its installation, and a node that has missed
 * a new package boots without the guard. The guard refuses only new starts, so such a copy is
 * stopped here, once. What runs later was started by hand, and is only reported.
 */
#include "cmservice_family.h"

#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

/* An empty file for each head that has had its turn since it got its guard. */
#define DONE_DIR	"/run/tocsin/guarded"
/* Most units stop in this time, and then are never reported as active outside the cluster. */
#define AWAIT_S		3

bool service_family_is_enabled(const struct family *family, const char *head)
{
	json_auto_t *units = json_copy(family->members);
	struct unit_state state;

	utf8_object_set_new(units, head, json_false());
	each_unit(units, name)
		if (service_bus_state(name, &state) >= 0 &&
		    (!strncmp(state.file, "enabled", strlen("enabled")) ||
		     service_family_boots(family, name)))
			return true;
	return false;
}

/* Return: false if systemd has not told which of the units run. */
static bool strays_find(const struct family *family, const char *head, json_t *strays)
{
	json_auto_t *units = utf8_pack("{s:b}", head, false);
	struct unit_state state;

	if (!service_family_units(family, units))
		return false;
	each_unit(units, name) {
		if (service_bus_state(name, &state) < 0)
			return false;
		if (!unit_is_down(&state) && !state.drop_in)
			utf8_object_set_new(strays, name, json_false());
	}
	return true;
}

static bool strays_stop(const char *package, const char *head, const struct family *family)
{
	const struct service log = { .name = package };
	json_auto_t *strays = json_object();
	char lifted[BASE_PATH_MAX];
	bool stopped = true;

	base_str_print(lifted, sizeof(lifted), UNIT_UNGUARDED "/%s", package);
	if (!access(lifted, F_OK) || service_unit_marked(head, UNIT_DROP_IN))
		return true;
	if (!strays_find(family, head, strays))
		return false;
	if (!json_object_size(strays) || !service_family_is_enabled(family, head))
		return true;
	each_unit(strays, name) {
		/* The package may have started here meanwhile. */
		if (service_unit_marked(name, UNIT_PERMIT))
			continue;
		service_log(&log, "%s was started before this node knew its package; it is stopped",
			    name);
		stopped &= service_bus_call("StopUnit", "ss", name, "replace") >= 0;
	}
	return stopped;
}

void service_booted_stop(const char *package, const char *head, const char *named)
{
	char done[BASE_PATH_MAX];
	struct family family;

	base_str_print(done, sizeof(done), DONE_DIR "/%s", head);
	if (!access(done, F_OK))
		return;
	if (service_family_read(&family, head, named) && strays_stop(package, head, &family)) {
		mkdir(DONE_DIR, 0755);
		base_file_write(done, "", 0, 0644);
	}
	service_family_free(&family);
}

bool service_booted_may_stop_soon(const char *head)
{
	char done[BASE_PATH_MAX];
	struct stat st;

	base_str_print(done, sizeof(done), DONE_DIR "/%s", head);
	return !stat(done, &st) && time(NULL) + 1 >= st.st_mtime &&
	       time(NULL) <= st.st_mtime + AWAIT_S;
}

void service_booted_forget(const json_t *written)
{
	json_auto_t *heads = service_names_in(DONE_DIR, "");
	char done[BASE_PATH_MAX];

	each_unit(heads, head) {
		if (json_object_get(written, head))
			continue;
		base_str_print(done, sizeof(done), DONE_DIR "/%s", head);
		unlink(done);
	}
}
