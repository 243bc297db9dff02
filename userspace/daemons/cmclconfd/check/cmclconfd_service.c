// SPDX-License-Identifier: GPL-2.0-or-later
/* Let cmservice check the units and OCF agents of a package on this node. */
#include "cmclconfd_hazard.h"
#include "cmclconfd_verdict.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <assist/assist_service.h>
#include <base/base_json.h>
#include <base/child.h>
#include <conf/conf_item.h>
#include <conf/conf_twin.h>
#include <installed/installed_conf.h>

static void say(json_t *faults, const char *severity, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void say(json_t *faults, const char *severity, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(faults, severity, format, args);
	va_end(args);
}

/*
 * Might an earlier step provide files, an address or a server that the service at @word needs?
 * @storage: the kinds of storage that count
 */
static bool has_forerunner(const struct assist_package *package, u16 word, u16 storage)
{
	static const char *const types[] = {
		"pre", "external", "run_script", "service", "primary_of", "address", "module",
	};

	for (u16 at = 0; at < word; at++)
		for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
			if (assist_step_value(package, at, types[i]) ||
			    assist_step_storage(package, at, storage))
				return true;
	return false;
}

/* @line: "ID user NAME" or "ID group NAME" */
static void account_note(const struct assist_package *package, char *line, json_t *faults)
{
	json_int_t id = strtoll(strsep(&line, " "), NULL, 10);

	json_array_append_new(faults, utf8_pack("{s:s, s:s, s:s, s:I}", "severity", "account",
						"package", package->name, "text", line, "id", id));
}

static void findings_take(const struct assist_package *package, const char *service, char *output,
			  bool failover, json_t *faults)
{
	char *line;

	while ((line = strsep(&output, "\n"))) {
		const char *severity = strsep(&line, " ");

		if (!line || !strcmp(severity, CLCONFD_VERDICT_SOURCE))
			continue;
		if (!strcmp(severity, "account"))
			account_note(package, line, faults);
		else
			say(faults, strcmp(severity, "error") ? "warning" : "error",
			    "package %s: service %s: %s", package->name, service, line);
		if (!strcmp(severity, "hazard") ||
		    (failover && !strcmp(severity, "failover-hazard")))
			clconfd_hazard_mark(faults, package->name);
		if (!strcmp(severity, "unready"))
			json_object_update_new(json_array_get(faults, json_array_size(faults) - 1),
					       utf8_pack("{s:b,s:b}", "no_takeover", true,
							 "no_move", true));
	}
}

/* Return: what cmservice prints, for the caller to free; NULL after a fault. */
static char *helper_ask(const struct assist_package *package, const char *service, char **env,
			json_t *faults)
{
	struct child_run child = { .timeout_ns = 80 * BASE_NS_PER_S, .output_max = 1 << 18 };
	char helper[BASE_PATH_MAX];
	const char *const argv[] = { helper, "--validate", NULL };
	int code;

	assist_helper_path(helper, sizeof(helper));
	code = env ? child_exec(&child, argv, (const char *const *)env) : -ENOMEM;
	if (!code)
		return child.output;
	say(faults, "error", "package %s: service %s cannot be checked: %s: %s", package->name,
	    service, helper, code < 0 ? strerror(-code) : child.said);
	free(child.output);
	return NULL;
}

static void check(const struct assist_package *package, u16 word, unsigned int parts, bool depends,
		  bool accounts, bool failover, json_t *faults)
{
	const struct assist_run run = { .service = assist_step_value(package, word, "service") };
	const char *unit = assist_step_detail(package, word, "service_unit");
	char **env = assist_environment_make(package, &run), *output = NULL;
	struct clconfd_question question = { 0 };

	assist_environment_service(&env, package, word);
	if (depends || has_forerunner(package, word, CONF_STORAGE_DATA))
		assist_environment_add(&env, ASSIST_DETAIL "storage=yes");
	if (depends || has_forerunner(package, word, CONF_STORAGE_FS))
		assist_environment_add(&env, ASSIST_DETAIL "mounts=yes");
	if (accounts)
		assist_environment_add(&env, ASSIST_DETAIL "accounts=yes");
	if (unit && env)
		question = clconfd_verdict_question(unit, env);
	if (question.unit && !(parts & CLCONFD_FRESH))
		output = clconfd_verdict_recall(&question);
	if (!output) {
		output = helper_ask(package, run.service, env, faults);
		if (question.unit)
			clconfd_verdict_keep(&question, output);
	}
	findings_take(package, run.service, output, failover, faults);
	free(output);
	assist_environment_free(env);
}

void clconfd_services(const struct assist_package *package, unsigned int parts, bool depends,
		      bool accounts, bool failover, json_t *faults)
{
	for (u16 at = assist_step_next(package, -1); at < package->word_count;
	     at = assist_step_next(package, at))
		if (assist_step_detail(package, at, "service_unit") ||
		    (parts & CLCONFD_SCRIPTS && assist_step_detail(package, at, "ocf_agent")))
			check(package, at, parts, depends, accounts, failover, faults);
}

/* @arg: for each agent false if it is used once, true if more often, or its answer */
static const char *unique_get(void *arg, const char *agent)
{
	struct child_run child = { .timeout_ns = 30 * BASE_NS_PER_S, .output_max = 1 << 16 };
	char helper[BASE_PATH_MAX];
	const char *const argv[] = { helper, "--unique", agent, NULL };

	if (json_is_true(json_object_get(arg, agent))) {
		assist_helper_path(helper, sizeof(helper));
		/* check() reports an agent that this node needs and cannot ask. */
		child_exec(&child, argv, NULL);
		utf8_object_set_new(arg, agent, json_string_nocheck(child.output ?: ""));
		free(child.output);
	}
	return base_json_text(arg, agent);
}

void clconfd_twins(const struct clconfd *daemon, const struct conf *conf,
		   const struct clconfd_scope *scope, bool returning, json_t *faults)
{
	struct conf_report report = { 0 };
	json_t *agents = json_object();
	struct conf *old = NULL;
	bool repeated = false, affected = false;

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, &conf->package[i], item, "ocf_agent"))) {
			const char *agent = conf_text(conf, item->value);
			bool again = json_object_get(agents, agent);

			utf8_object_set_new(agents, agent, json_boolean(again));
			repeated |= again;
			affected |= !scope || scope->package[i];
		}
	}
	/* A node that is being added cannot tell what is new, and leaves this to the others. */
	if (repeated && affected &&
	    (!installed_conf_load(clconfd_etc(daemon, "cmclconfig"), &old, NULL) ||
	     conf->cluster.generation == 1))
		conf_check_twins_unique(conf, old, unique_get, agents, &report);
	for (const struct conf_error *at = report.error; at < report.error + report.count; at++)
		say(faults, at->severity == CONF_ERROR && !returning ? "error" : "warning",
		    "%s %s: %s; %s", at->what, at->found, at->allowed, at->remedy);
	json_decref(agents);
	free(old);
}
