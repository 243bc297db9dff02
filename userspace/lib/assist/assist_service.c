// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_service.h"
#include <base/base.h>
#include <conf/conf_dirs.h>

#include <ctype.h>
#include <libgen.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

const char *assist_cause_words(int status)
{
	static const char *const words[ASSIST_CAUSES] = {
		[ASSIST_CAUSE_PROBE] = "failed its probe",
		[ASSIST_CAUSE_MONITOR] = "failed its agent's monitor",
		[ASSIST_CAUSE_UNIT] = "stopped as a systemd unit",
		[ASSIST_CAUSE_START] = "failed to start",
		[ASSIST_CAUSE_PARAMETERS] = "was refused by its agent",
		[ASSIST_CAUSE_STOP] = "could not be stopped",
	};

	for (int cause = 0; cause < ASSIST_CAUSES; cause++)
		if (status == ASSIST_CAUSE_STATUS(cause))
			return words[cause];
	return status == PKG_EXIT_LATE ? "was restarted, and was not up" : NULL;
}

void assist_helper_path(char *out, size_t size)
{
	char own[BASE_PATH_MAX] = "";
	ssize_t length = readlink("/proc/self/exe", own, sizeof(own) - 1);

	base_str_print(out, size, "%s/cmservice", length > 0 ? dirname(own) : CONF_DIR_LIBEXEC);
}

static void discard(char ***environment)
{
	assist_environment_free(*environment);
	*environment = NULL;
}

void assist_environment_add(char ***environment, const char *format, ...)
{
	size_t count = 0;
	va_list args;
	char **grown;

	if (!*environment)
		return;
	while ((*environment)[count])
		count++;
	grown = reallocarray(*environment, count + 2, sizeof(*grown));
	if (!grown) {
		discard(environment);
		return;
	}
	*environment = grown;
	grown[count + 1] = NULL;
	va_start(args, format);
	if (vasprintf(&grown[count], format, args) < 0) {
		grown[count] = NULL;
		discard(environment);
	}
	va_end(args);
}

/* The names have a blank on both sides. */
static void units_add(char ***environment, const struct assist_package *package)
{
	char units[CONF_SERVICES_MAX * 256 + 2] = " ";

	for (u16 at = 0; at < package->word_count; at++) {
		const char *unit = assist_step_value(package, at, ".service_unit");

		if (unit)
			base_str_print(units + strlen(units), sizeof(units) - strlen(units), "%s ",
				       unit);
	}
	assist_environment_add(environment, ASSIST_DETAIL "units=%s", units);
}

void assist_environment_service(char ***environment, const struct assist_package *package,
				u16 word)
{
	u16 end = assist_step_next(package, word);

	assist_environment_add(environment, ASSIST_DETAIL "package_run=%llu",
			       (unsigned long long)package->run_timeout_ns);
	assist_environment_add(environment, ASSIST_DETAIL "package_halt=%llu",
			       (unsigned long long)package->halt_timeout_ns);
	if (assist_step_detail(package, word, "service_unit"))
		units_add(environment, package);
	for (u16 at = word + 1; at < end; at++) {
		const char *param = assist_step_value(package, at, ".ocf_param");
		const char *text = package->word[at];

		if (param)
			assist_environment_add(environment, "OCF_RESKEY_%s", param);
		else
			assist_environment_add(environment, ASSIST_DETAIL "%s",
					       text + (*text == '.'));
	}
}

/* ---- attributes of modules ---- */

/* The values of the attribute at @first, a line each. @key: length of the word before them. */
static char *values_join(const struct assist_package *package, u16 first, size_t key)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	for (u16 at = first; at < package->word_count; at++)
		if (!strncmp(package->word[at], package->word[first], key))
			fprintf(out, "%s%s", at == first ? "" : "\n", package->word[at] + key);
	fclose(out);
	return text;
}

/* Set SG_<NAME> unless it is set. @from points into the word at @at, before its "=". */
static void attribute_add(char ***environment, const struct assist_package *package, u16 at,
			  const char *from)
{
	size_t length = strcspn(from, "=");
	char name[128], *values;

	base_str_print(name, sizeof(name), "SG_%.*s=", (int)length, from);
	for (char *c = name; *c; c++)
		*c = *c == '/' || *c == '-' ? '_' : (char)toupper((unsigned char)*c);
	for (char **entry = *environment; entry && *entry; entry++)
		if (!strncmp(*entry, name, strlen(name)))
			return;
	values = values_join(package, at, (size_t)(from - package->word[at]) + length + 1);
	if (values)
		assist_environment_add(environment, "%s%s", name, values);
	else
		discard(environment);
	free(values);
}

void assist_environment_modules(char ***environment, const struct assist_package *package,
				const char *module)
{
	for (u16 at = 0; at < package->word_count; at++) {
		const char *text = assist_step_value(package, at, ".module_attribute");
		const char *equal = text ? strchr(text, '=') : NULL;
		const char *slash = equal ? memrchr(text, '/', (size_t)(equal - text)) : NULL;

		if (!slash)
			continue;
		attribute_add(environment, package, at, text);
		if (!module || (strlen(module) == (size_t)(slash - text) &&
				!strncmp(text, module, strlen(module))))
			attribute_add(environment, package, at, slash + 1);
	}
}
