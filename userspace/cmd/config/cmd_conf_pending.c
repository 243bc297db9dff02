// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_pending.h"
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_online.h"
#include "cmd_restart.h"
#include "cmd_revive.h"

#include <stdlib.h>
#include <base/base_json.h>

static void words_print(const json_t *words, const char *between)
{
	const json_t *word;
	size_t i;

	json_array_foreach(words, i, word)
		printf("%s%s", i ? between : "", json_string_value(word));
}

static bool any_is(const json_t *package, const char *state)
{
	return base_json_is(package, "state", state) ||
	       base_json_find(json_object_get(package, "instances"), "state", state);
}

static bool is_started(const json_t *package)
{
	return any_is(package, "running") || any_is(package, "starting") ||
	       any_is(package, "detached") ||
	       (base_json_flag(package, "maintenance") && *base_json_text(package, "node"));
}

static bool any_outdated(const json_t *package)
{
	const json_t *instance, *instances = json_object_get(package, "instances");
	size_t at;

	json_array_foreach(instances, at, instance)
		if (cmd_run_is_outdated(instance))
			return true;
	return !instances && cmd_run_is_outdated(package);
}

/* @keywords: those that wait. Return: it is to be restarted. */
static bool package_show(const struct cmd_conf *run, const json_t *package, const json_t *keywords)
{
	const char *name = base_json_text(package, "name");
	const char *kept = base_json_flag(package, "maintenance") ? "in maintenance mode" :
			   any_is(package, "detached") ? "detached" : NULL;

	if (!is_started(package)) {
		bool failed = any_is(package, "failed") || cmd_revive_is_stuck(package);

		if (!run->restart || kept || !(failed || any_is(package, "halting")))
			return false;
		printf("package %s %s\n", name, failed ? "has failed, and is to be started again" :
		       "is halting, and is to be started again if it has failed");
		return true;
	}
	if (json_array_size(keywords)) {
		/* A run may have the values to which this change returns. */
		bool sure = !base_json_flag(package, "changed_since_start") &&
			    !json_object_get(package, "instances");

		printf("package %s %s a restart for: ", name, sure ? "needs" : "may need");
		words_print(keywords, ", ");
		putchar('\n');
	} else if (run->restart && any_outdated(package)) {
		printf("package %s was changed after its start\n", name);
	} else {
		return false;
	}
	if (kept && run->restart)
		printf("package %s is %s, so it is not restarted\n", name, kept);
	return !kept;
}

static bool any_waits(const struct cmd_changes *changes)
{
	const char *name;
	json_t *keywords;

	json_object_foreach(changes->packages, name, keywords)
		if (json_array_size(keywords))
			return true;
	return false;
}

/* A package that is named but unchanged counts, so the command can be repeated. */
static int concerned_list(const struct cmd_conf *run, const struct cmd_changes *changes,
			  char *list[CONF_PACKAGES_MAX])
{
	int count = 0;

	for (u16 i = 0; i < run->conf->package_count; i++) {
		struct conf_package *own = &run->conf->package[i];

		if (own->place.line || json_object_get(changes->packages, own->name))
			list[count++] = own->name;
	}
	return count;
}

int cmd_pending_show(struct cmd_conf *run, const struct cmd_changes *changes, json_t *names)
{
	json_auto_t *status = NULL;
	char *list[CONF_PACKAGES_MAX];
	int count = concerned_list(run, changes, list);
	const char *member;

	if (run->running && changes->auto_run)
		puts("auto_run applies when the cluster next forms; to switch it now, run tocsin "
		     "start --enable or cmmodpkg -d with the package's name");
	if (run->taking_back)
		return CMD_OK;
	if (run->now)
		return cmd_online_plan(run, changes, names);
	if (!run->old || !run->running || (!run->restart && !any_waits(changes)))
		return CMD_OK;
	member = cluster_member();
	if (run->restart && member && strcmp(member, cluster_self()))
		return cmd_error("nothing was changed: --restart works only on a member; run the "
				 "command on %s", member);
	status = member ? cluster_ask(member, "status", cluster_only_these(list, count)) : NULL;
	if (!status && run->restart)
		return cmd_error("nothing was changed: no member says which packages run; leave "
				 "out --restart");
	if (!status)
		puts("no member says which packages run; those that do need a restart");
	for (int i = 0; i < count; i++) {
		json_t *keywords = json_object_get(changes->packages, list[i]);
		json_t *package = base_json_named(json_object_get(status, "packages"), list[i]);

		if (package && package_show(run, package, keywords))
			json_array_append_new(names, utf8_string(list[i]));
	}
	if (run->restart && !json_array_size(names))
		puts("no package is restarted");
	return CMD_OK;
}

int cmd_pending_finish(struct cmd_conf *run, const json_t *names)
{
	const struct conf *conf = run->installed || run->preview ? run->conf : run->old;
	/* A preview would check the installed definitions, which are to be replaced. */
	const struct cmd_restart how = {
		.preview = run->preview, .force = run->preview, .verbose = true, .revive = true,
		.generation = conf ? (long long)conf->cluster.generation : 0,
	};
	char *list[CONF_PACKAGES_MAX];
	size_t count = json_array_size(names);

	if (!count || (run->preview && !run->restart))
		return CMD_OK;
	if (!run->restart) {
		printf("to put the change into effect, run tocsin restart ");
		words_print(names, " ");
		putchar('\n');
		cmd_online_advise(run, names);
		return CMD_OK;
	}
	for (size_t i = 0; i < count; i++)
		list[i] = (char *)json_string_value(json_array_get(names, i));
	fflush(stdout);
	if (!cmd_restart_packages(list, (int)count, &how))
		return CMD_OK;
	if (!run->installed)
		return CMD_FAILED;
	return cmd_error("the configuration is installed, but a restart has failed%s",
			 run->undo ? "" : "; to go back, run tocsin undo");
}
