// SPDX-License-Identifier: GPL-2.0-or-later
/* What scripts and services find in their environment: packages.rst, Scripts. */
#include "assist_service.h"
#include "assist_tag.h"

#include <stdio.h>
#include <stdlib.h>
#include <conf/conf_dirs.h>

#define ENTRIES		(ASSIST_VARIABLES_MAX + 16)

struct list {
	char **entry;
	size_t count;
};

static bool add(struct list *list, const char *name, const char *value)
{
	char *text;

	if (list->count == ENTRIES - 1)
		return false;
	if (asprintf(&text, "%s=%s", name, value) < 0)
		return false;
	list->entry[list->count++] = text;
	return true;
}

static bool add_number(struct list *list, const char *name, u32 value)
{
	char text[16];

	snprintf(text, sizeof(text), "%u", value);
	return add(list, name, text);
}

static bool add_variable(struct list *list, const char *text)
{
	if (list->count == ENTRIES - 1)
		return false;
	list->entry[list->count] = strdup(text);
	return list->entry[list->count++] != NULL;
}

static bool add_all(struct list *list, const struct assist_package *package,
		    const struct assist_run *run)
{
	char tag[ASSIST_TAG_MAX];
	bool good = true;

	/* Scripts run Tocsin's commands, wherever those are installed. */
	good &= add(list, "PATH", strstr(":" ASSIST_PATH ":", ":" CONF_DIR_SBIN ":") ? ASSIST_PATH :
		    ASSIST_PATH ":" CONF_DIR_SBIN);
	good &= add(list, "SG_PACKAGE", package->name);
	good &= add(list, "SG_PACKAGE_NAME", package->name);
	good &= add(list, "SG_NODE", package->node);
	good &= add(list, "SG_CLUSTER", package->cluster);
	good &= add(list, "SG_SCRIPT_LOG_FILE", package->log_file);
	if (run->run) {
		assist_tag_print(tag, package->name, run->service);
		good &= add(list, ASSIST_TAG_VARIABLE, tag);
		good &= add_number(list, "SG_RUN_ID", run->run);
	}
	if (run->halt_reason)
		good &= add(list, "SG_HALT_REASON", run->halt_reason);
	if (run->service) {
		good &= add(list, "SG_SERVICE_NAME", run->service);
		good &= add_number(list, "SG_SERVICE_RESTARTS", run->restarts);
	}
	for (u16 i = 0; i < package->variable_count; i++)
		good &= add_variable(list, package->variable[i]);
	return good;
}

void assist_environment_free(char **environment)
{
	for (size_t i = 0; environment && environment[i]; i++)
		free(environment[i]);
	free(environment);
}

char **assist_environment_make(const struct assist_package *package,
			       const struct assist_run *run)
{
	struct list list = { .entry = calloc(ENTRIES, sizeof(char *)) };

	if (!list.entry)
		return NULL;
	if (add_all(&list, package, run)) {
		assist_environment_modules(&list.entry, package, run->module);
		return list.entry;
	}
	assist_environment_free(list.entry);
	return NULL;
}
