// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The list of the guards that are written, so that an update need not read each of them. A reload
 * of systemd deletes it together with the guards.
 */
#include "cmservice_family.h"

#include <base/base_json.h>
#include <bytes/bytes_sum.h>

#include <glob.h>
#include <stdlib.h>
#include <unistd.h>

#define WRITTEN_LIST	UNIT_GUARD_DIR "/tocsin-guards"

json_t *service_names_in(const char *directory, const char *suffix)
{
	char pattern[BASE_PATH_MAX];
	json_t *names = json_object();
	glob_t found = { 0 };

	base_str_print(pattern, sizeof(pattern), "%s/*%s", directory, suffix);
	glob(pattern, GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char *name = found.gl_pathv[i] + strlen(directory) + 1;

		name[strlen(name) - strlen(suffix)] = '\0';
		utf8_object_set_new(names, name, json_true());
	}
	globfree(&found);
	return names;
}

static json_int_t sum_of(const char *text)
{
	return (json_int_t)(bytes_fnv64(BYTES_FNV64_BASIS, text, strlen(text)) >> 1);
}

bool service_written_has(const json_t *written, const char *unit, const char *text)
{
	return base_json_int(written, unit) == sum_of(text);
}

/* Reads the guard of @unit into the list. Return: true if the list has changed. */
static bool guard_read(json_t *written, const char *unit)
{
	char path[BASE_PATH_MAX], *text;
	bool changed;

	base_str_print(path, sizeof(path), UNIT_GUARD_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if (base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return !json_object_del(written, unit);
	changed = !service_written_has(written, unit, text);
	utf8_object_set_new(written, unit, json_integer(sum_of(text)));
	free(text);
	return changed;
}

void service_cache_save(const char *path, const json_t *cache)
{
	char *text = json_dumps(cache, JSON_COMPACT);

	if (!text || base_file_write(path, text, strlen(text), 0644))
		unlink(path);
	free(text);
}

json_t *service_written_read(json_t *touched, bool all)
{
	json_t *written = all ? NULL : json_load_file(WRITTEN_LIST, 0, NULL);
	json_auto_t *due = written ? json_incref(touched) : service_names_in(UNIT_GUARD_DIR, ".d");
	bool changed = !written;

	written = written ?: json_object();
	each_unit(due, unit)
		changed |= guard_read(written, unit);
	if (changed)
		service_cache_save(WRITTEN_LIST, written);
	return written;
}
