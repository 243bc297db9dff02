// SPDX-License-Identifier: GPL-2.0-or-later
/* cmapplyconf --set: the settings are applied to the generation that the change replaces. */
#include "cmd.h"
#include "cmd_conf_edit.h"
#include "cmd_conf_files.h"

#include <stdlib.h>
#include <installed/module.h>

struct request {
	const char *package;
	const struct conf_setting *settings;
};

static bool set_before(const struct conf_setting *first, const struct conf_setting *setting)
{
	for (; first < setting; first++)
		if (!first->unset &&
		    !strncasecmp(first->text, setting->text, strcspn(setting->text, "=") + 1))
			return true;
	return false;
}

/* Frees @text. Return: the changed one; NULL after a message, which leaves the value out. */
static char *change(char *text, const struct request *request, const struct conf_setting *given)
{
	struct conf_setting setting = *given;
	size_t size = strlen(text) + 2 * strlen(given->text) + sizeof(" \"\"\n");
	char *changed = malloc(size), reason[CONF_ERROR_TEXT_MAX];
	struct conf_out out = conf_out_start(changed, changed ? size : 0);
	struct conf_out why = conf_out_start(reason, sizeof(reason));

	setting.again = set_before(request->settings, given);
	if (!changed || conf_set(text, request->package, &setting, &out, &why)) {
		cmd_error("nothing was changed: --%s %.*s: %s", given->unset ? "unset" : "set",
			  (int)strcspn(given->text, "+="), given->text,
			  changed ? reason : "out of memory");
		free(changed);
		changed = NULL;
	}
	free(text);
	return changed;
}

int cmd_conf_set_file(struct cmd_conf *run, const char *package,
		      const struct conf_setting *settings)
{
	const struct request request = { package, settings };
	char *text = cmd_conf_text(run->old, package);

	for (const struct conf_setting *each = settings; text && each->text; each++)
		text = change(text, &request, each);
	if (!text)
		return CMD_FAILED;
	if (package)
		conf_parse_modular(run->conf, text, strlen(text), 1, run->report, module_find);
	else
		conf_parse_cluster(run->conf, text, strlen(text), 0, run->report);
	free(text);
	return CMD_OK;
}

static int compose(struct cmd_conf *run)
{
	const struct request *request = run->arg;

	return cmd_conf_set_file(run, request->package, request->settings);
}

int cmd_conf_set(struct cmd_conf *run, const char *package, const struct conf_setting *settings,
		 bool force)
{
	struct request request = { package, settings };

	return cmd_conf_apply_with(run, compose, &request, force);
}
