// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_balance.h"
#include "cmd.h"
#include "cmd_conf.h"

#include <ctype.h>
#include <stdlib.h>

#include <assist/assist_health.h>
#include <conf/conf_dirs.h>
#include <conf/conf_replica.h>

/* The generic resource has the name of the checks' package. */
#define COMMAND		CONF_DIR_LIBEXEC "/cmhealthd --replicas %s --resource %s"
#define VALUE_MAX	64

static char text[2 * CONF_TEXT_MAX];

static const char *value_of(const struct recipe *recipe, enum recipe_kind kind)
{
	for (unsigned int i = 0; i < recipe->count; i++)
		if (recipe->part[i].kind == kind)
			return recipe->part[i].text;
	return NULL;
}

static bool is_name(const char *name)
{
	for (const char *c = name; *c; c++)
		if (!isalnum((unsigned char)*c) && !strchr("._-", *c))
			return false;
	return strlen(name) <= CONF_NAME_MAX;
}

static int checks_expand(struct recipe *recipe, const char *name, const char *replicas)
{
	const char *place = value_of(recipe, RECIPE_LISTEN), *lag = value_of(recipe, RECIPE_LAG);
	union assist_listen address;
	u64 bytes;

	for (unsigned int i = 0; i < recipe->count; i++)
		if (recipe->part[i].kind < RECIPE_NODE || recipe->part[i].kind > RECIPE_LAG)
			return cmd_usage_error("--checks-of goes only with --listen, --lag and "
					       "--node; make a package of its own");
	if (!is_name(replicas) || !strcmp(replicas, name))
		return cmd_usage_error("--checks-of takes the name of the replicas' package, and "
				       "-n a new name");
	if (place && (strlen(place) > VALUE_MAX || !assist_listen_read(place, &address)))
		return cmd_usage_error(ASSIST_LISTEN_FORM);
	if (lag && (strlen(lag) > VALUE_MAX || !assist_lag_read(lag, &bytes)))
		return cmd_usage_error(ASSIST_LAG_FORM);
	base_str_print(text, sizeof(text), COMMAND, replicas, name);
	if (place)
		base_str_print(text + strlen(text), 2 * VALUE_MAX, " --listen '%s'", place);
	if (lag)
		base_str_print(text + strlen(text), 2 * VALUE_MAX, " --lag '%s'", lag);
	return recipe_add(recipe, RECIPE_COMMAND, text);
}

static const char *checks_find(const struct conf *conf, const char *replicas)
{
	for (const struct conf_package *at = conf->package;
	     at < conf->package + conf->package_count; at++) {
		base_str_print(text, sizeof(text), COMMAND, replicas, at->name);
		if (at->service_count && at->service[0].cmd &&
		    !strncmp(conf_text(conf, at->service[0].cmd), text, strlen(text)))
			return at->name;
	}
	return NULL;
}

/* A resource keeps its value when its monitor ends; hence the dependency. */
static int reader_print(const struct conf *conf, const char *name)
{
	const struct conf_package *replicas = conf_package_by_name(conf, name);
	const struct conf_package *primary = replicas ? conf_primary_of(conf, replicas) : NULL;
	const char *checks = checks_find(conf, name);

	if (!primary)
		return cmd_error("--read-only-of: the cluster has no package of replicas %.60s "
				 "with a primary package; apply both first", name);
	if (!checks)
		return cmd_error("--read-only-of needs the checks of %s; first run: tocsin make "
				 "%.32s-checks --checks-of %s | tocsin apply -", name, name,
				 name);
	base_str_print(text, sizeof(text),
		       "\nprefer_away_from        %s\n"
		       "dependency_name         %s\n"
		       "  dependency_condition  %s = UP\n"
		       "generic_resource_name   %s\n"
		       "  generic_resource_evaluation_type before_package_start\n",
		       primary->name, checks, checks, checks);
	return CMD_OK;
}

int balance_expand(struct recipe *recipe, const char *name, const char **lines)
{
	const char *checked = value_of(recipe, RECIPE_CHECKS_OF);
	const char *read = value_of(recipe, RECIPE_READ_ONLY_OF);
	struct conf *conf = NULL;
	int code;

	if (checked)
		return checks_expand(recipe, name, checked);
	if (value_of(recipe, RECIPE_LISTEN) || value_of(recipe, RECIPE_LAG))
		return cmd_usage_error("--listen and --lag need --checks-of");
	if (!read)
		return CMD_OK;
	if (value_of(recipe, RECIPE_REPLICAS) || value_of(recipe, RECIPE_PRIMARY_OF))
		return cmd_usage_error("--read-only-of needs a package of its own");
	code = cmd_conf_installed(&conf) ?: reader_print(conf, read);
	free(conf);
	*lines = text;
	return code;
}
