// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_pgconf.h"
#include "cmd.h"
#include "cmd_pgconf.h"

#include <stdlib.h>
#include <unistd.h>
#include <base/base_json.h>

static void change_insert(json_t *origins, json_int_t generation, json_t *change)
{
	json_t *origin = NULL, *list;
	const json_t *other;
	size_t at;

	json_array_foreach(origins, at, origin)
		if (base_json_int(origin, "generation") <= generation)
			break;
	if (!json_object_get(origin, "settings"))
		json_object_set_new(origin, "settings", json_array());
	list = json_object_get(origin, "settings");
	json_array_foreach(list, at, other)
		if (base_json_int(other, "time") <= base_json_int(change, "time"))
			break;
	json_array_insert(list, at, change);
}

/* @text: the output of cmpgconf_history. The lines of one change have the same serial number. */
static void changes_add(json_t *origins, const struct conf_package *package, char *text)
{
	json_auto_t *change = NULL;
	json_int_t last = 0;
	char *line;

	while ((line = strsep(&text, "\n"))) {
		json_int_t serial, seconds, generation;
		char user[64], node[64];
		int length = 0;

		if (sscanf(line, "%lld %lld %lld %63s %63s %n", &serial, &seconds, &generation,
			   user, node, &length) != 5)
			continue;
		if (serial != last) {
			json_decref(change);
			change = utf8_pack("{s:I,s:o,s:s,s:s,s:[]}", "time", seconds,
					   "user", utf8_string(user), "node", node,
					   "package", package->name, "changes");
			change_insert(origins, generation, change);
			last = serial;
		}
		json_array_append_new(json_object_get(change, "changes"),
				      cmd_pgconf_difference(package, line + length));
	}
}

static void omission_warn(const struct conf_package *package, const char *verb)
{
	cmd_error("warning: the changes of cmpgconf for %s are not %s%s", package->name, verb,
		  geteuid() ? ", because that needs root" : "");
}

void cmd_conf_pgconf_history(const struct conf *conf, json_t *origins)
{
	static const char *const none[] = { NULL };

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		char *text = NULL;

		if (!cmd_pgconf_manages(conf, package))
			continue;
		if (geteuid() || cmd_pgconf_call(conf, package, "cmpgconf_history", none, &text))
			omission_warn(package, "listed");
		else
			changes_add(origins, package, text);
		free(text);
	}
}

void cmd_conf_pgconf_undo_warn(const struct cmd_conf *run, json_t *origins)
{
	if (geteuid())
		return;
	cmd_conf_pgconf_history(run->old, origins);
	if (json_object_get(json_array_get(origins, 0), "settings"))
		cmd_error("warning: the last change was made with cmpgconf, and --undo reverts an "
			  "earlier one. To revert a setting of PostgreSQL, give cmpgconf the old "
			  "value from tocsin undo --list");
}

int cmd_conf_pgconf_save(const struct conf *conf, const char *directory)
{
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		char path[BASE_PATH_MAX];
		const char *const arguments[] = {
			cmd_pgconf_saved_path(directory, package, path), NULL
		};
		int code = CMD_PGCONF_UNAVAILABLE;

		if (!cmd_pgconf_manages(conf, package))
			continue;
		if (!geteuid())
			code = cmd_pgconf_call(conf, package, "cmpgconf_save", arguments, NULL);
		if (code == CMD_PGCONF_UNAVAILABLE)
			omission_warn(package, "saved");
		else if (code)
			return code;
	}
	return CMD_OK;
}

static int package_restore(const struct cmd_conf *run, const struct conf_package *package,
			   const char *directory, enum cmd_pgconf_mode mode)
{
	char path[BASE_PATH_MAX];
	const char *const requests[] = {
		"restore", cmd_pgconf_saved_path(directory, package, path), NULL
	};
	const struct conf_package *former =
		run->old ? conf_package_by_name(run->old, package->name) : NULL;
	int code = CMD_PGCONF_UNAVAILABLE;

	/* STORED: releases up to 0.5 have saved no settings. */
	if (!cmd_pgconf_manages(run->conf, package) || access(path, F_OK))
		return CMD_OK;
	/* The history records the generation, so use the configuration that is installed. */
	if (!geteuid() && run->running && former && cmd_pgconf_manages(run->old, former))
		code = run->installed ? cmd_pgconf_change(run->conf, package, requests, mode) :
					cmd_pgconf_change(run->old, former, requests, mode);
	if (code != CMD_PGCONF_UNAVAILABLE)
		return code;
	cmd_error("warning: PostgreSQL's settings are not restored yet. When %s is running, run: "
		  "cmpgconf -p %s --restore %s", package->name, package->name, directory);
	return CMD_OK;
}

int cmd_conf_pgconf_restore(const struct cmd_conf *run, const char *directory, bool force)
{
	enum cmd_pgconf_mode mode = run->preview ? CMD_PGCONF_PREVIEW :
				    force ? CMD_PGCONF_FORCE : CMD_PGCONF_ASK;
	int worst = CMD_OK;

	for (u16 i = 0; i < run->conf->package_count; i++) {
		int code = package_restore(run, &run->conf->package[i], directory, mode);

		if (code && worst != CMD_FAILED)
			worst = code;
	}
	return worst;
}
