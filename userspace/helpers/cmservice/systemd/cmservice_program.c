// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_program.h"
#include "cmservice_unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <base/child.h>
#include <installed/installed_tree.h>

#define LINKS_MAX	8
#define TEXT_MAX	(1 << 16)
#define LDD_NS		(10 * BASE_NS_PER_S)
#define SEARCH_PATH	"LD_LIBRARY_PATH"

static bool is_in_system(const char *path)
{
	static const char *const places[] = {
		"/bin/", "/sbin/", "/usr/bin/", "/usr/sbin/", "/usr/lib/", "/usr/libexec/",
		"/usr/local/bin/", "/usr/local/sbin/", "/etc/alternatives/",
	};

	for (size_t i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		if (!strncmp(path, places[i], strlen(places[i])))
			return !strstr(path, "/../");
	return false;
}

bool service_program_is_of_system(const char *path)
{
	char step[BASE_PATH_MAX];

	base_str_copy(step, sizeof(step), path);
	for (int links = 0; links < LINKS_MAX && is_in_system(step); links++)
		if (!installed_link_follow(step))
			return true;
	return false;
}

/* A file outside /etc may come with a package's storage, and so may set anything. */
static bool may_set_search_path(const char *file)
{
	char *text = NULL;
	bool sets;

	if (!installed_is_below(file, "/etc") || strpbrk(file, "*?["))
		return true;
	sets = base_file_read(file, TEXT_MAX, &text) >= 0 && strstr(text, SEARCH_PATH);
	free(text);
	return sets;
}

static bool may_have_search_path(const char *unit)
{
	json_auto_t *variables = service_bus_value(unit, "Environment");
	json_auto_t *files = service_bus_value(unit, "EnvironmentFiles");
	const json_t *entry;
	size_t at;

	json_array_foreach(variables, at, entry)
		if (strstr(json_string_value(entry) ?: "", SEARCH_PATH))
			return true;
	json_array_foreach(files, at, entry)
		if (may_set_search_path(json_string_value(json_array_get(entry, 0)) ?: ""))
			return true;
	return false;
}

struct search {
	const char *unit;
	bool strict;
};

/* ldd prints "NAME => PATH (ADDRESS)" or "NAME => not found", and fails for a script. */
static void libraries_check(const struct unit_command *command, void *arg)
{
	struct child_run ldd = { .timeout_ns = LDD_NS, .output_max = TEXT_MAX };
	const char *const argv[] = { "ldd", command->path, NULL };
	const char *const env[] = { "PATH=/usr/bin:/bin", NULL };
	const struct search *search = arg;
	char name[256], place[256], *rest = NULL, *line;

	if (!command->may_fail && service_program_is_of_system(command->path) &&
	    !child_exec(&ldd, argv, env))
		rest = ldd.output;
	while ((line = strsep(&rest, "\n"))) {
		if (sscanf(line, "%255s => %255s", name, place) != 2)
			continue;
		if (*place == '/')
			service_source_print(place);
		else if (!strcmp(place, "not") && !may_have_search_path(search->unit))
			service_finding(search->strict, "%s runs %s, which needs the library %s; "
					"install it on this node", search->unit, command->path,
					name);
	}
	free(ldd.output);
}

void service_libraries_validate(const char *unit, bool strict)
{
	service_bus_commands(unit, "ExecStart", libraries_check, &(struct search){ unit, strict });
}
