// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_recovery.h"

#include <stdio.h>

#include <conf/conf_item.h>

#define NAMES_MAX	5

static bool lacks_policy(const struct conf *conf, const struct conf_package *package)
{
	return package->recovery_policy == CONF_RECOVERY_ABSENT;
}

bool cmd_conf_has_script(const struct conf *conf, const struct conf_package *package)
{
	return package->run_script || conf_item_next(conf, package, NULL, "external_script") ||
	       conf_item_next(conf, package, NULL, "external_pre_script") ||
	       conf_item_next(conf, package, NULL, "module_name");
}

/* Services and storage have time limits of their own. */
static bool lacks_timeout(const struct conf *conf, const struct conf_package *package)
{
	return package->recovery_policy == CONF_RECOVERY_AUTOMATIC &&
	       !(package->run_script_timeout_ns && package->halt_script_timeout_ns) &&
	       cmd_conf_has_script(conf, package);
}

static void mention(const struct cmd_conf *run, const char *text,
		    bool (*applies)(const struct conf *conf, const struct conf_package *package))
{
	unsigned int count = 0;

	for (u16 i = 0; i < run->conf->package_count; i++) {
		const struct conf_package *package = &run->conf->package[i];

		if (((run->cluster_file || run->package_files) && !package->place.line) ||
		    !applies(run->conf, package))
			continue;
		if (count < NAMES_MAX)
			fprintf(stderr, "%s%s", count ? ", " : "note: ", package->name);
		count++;
	}
	if (count > NAMES_MAX)
		fprintf(stderr, " and %u more", count - NAMES_MAX);
	if (count)
		fprintf(stderr, ": %s\n", text);
}

void cmd_conf_recovery_mention(const struct cmd_conf *run)
{
	mention(run, "without recovery_policy, a package can stay down after a failed halt or "
		"start until you act. Set it to automatic, or to manual; see recovery.rst",
		lacks_policy);
	mention(run, "recovery_policy automatic ends a script that hangs only with "
		"run_script_timeout and halt_script_timeout. Set both", lacks_timeout);
}
