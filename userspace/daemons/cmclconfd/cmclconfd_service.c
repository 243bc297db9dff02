// SPDX-License-Identifier: GPL-2.0-or-later
/* Let cmservice check the units and OCF agents of a package on this node. */
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <assist/assist_service.h>
#include <base/child.h>

static void say(json_t *faults, const char *severity, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void say(json_t *faults, const char *severity, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(faults, severity, format, args);
	va_end(args);
}

/* Might an earlier step provide files that the service at @word needs? */
static bool has_storage(const struct assist_package *package, u16 word)
{
	static const char *const types[] = {
		"vg", "pv", "fs_name", "pre", "external", "run_script", ".ocf_agent",
		"raid_device", "luks_device", "primary_of", "drbd_resource",
	};

	for (u16 at = 0; at < word; at++)
		for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
			if (assist_step_value(package, at, types[i]))
				return true;
	return false;
}

static void check(const struct assist_package *package, u16 word, json_t *faults)
{
	const struct assist_run run = { .service = assist_step_value(package, word, "service") };
	struct child_run child = { .timeout_ns = 80 * BASE_NS_PER_S, .output_max = 1 << 18 };
	char helper[BASE_PATH_MAX], **env = assist_environment_make(package, &run), *rest, *line;
	const char *const argv[] = { helper, "--validate", NULL };
	int code;

	assist_helper_path(helper, sizeof(helper));
	assist_environment_service(&env, package, word);
	if (has_storage(package, word))
		assist_environment_add(&env, ASSIST_DETAIL "storage=yes");
	code = env ? child_exec(&child, argv, (const char *const *)env) : -ENOMEM;
	if (code)
		say(faults, "error", "package %s: service %s cannot be checked: %s: %s",
		    package->name, run.service, helper, code < 0 ? strerror(-code) : child.said);
	rest = code ? NULL : child.output;
	while ((line = strsep(&rest, "\n"))) {
		const char *severity = strsep(&line, " ");

		if (line)
			say(faults, strcmp(severity, "error") ? "warning" : "error",
			    "package %s: service %s: %s", package->name, run.service, line);
	}
	free(child.output);
	assist_environment_free(env);
}

void clconfd_services(const struct assist_package *package, bool agents, json_t *faults)
{
	for (u16 at = assist_step_next(package, -1); at < package->word_count;
	     at = assist_step_next(package, at))
		if (assist_step_detail(package, at, "service_unit") ||
		    (agents && assist_step_detail(package, at, "ocf_agent")))
			check(package, at, faults);
}
