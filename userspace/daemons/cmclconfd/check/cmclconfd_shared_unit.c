// SPDX-License-Identifier: GPL-2.0-or-later
/* Two packages must not start the same unit. Only systemd knows what a unit starts. */
#include "cmclconfd_verify.h"

#include <stdio.h>
#include <stdlib.h>
#include <assist/assist_service.h>
#include <assist/assist_unit.h>
#include <base/base_json.h>
#include <base/base_option.h>
#include <base/child.h>
#include <conf/conf_service.h>

#define HEADS_SIZE	8192

/*
 * @owners, @parts: the index of each unit's package
 * @lists: as in UNIT_LISTS; @heads: units still to be asked about
 */
struct sharing {
	const struct conf *conf;
	const struct clconfd_scope *scope;
	json_t *owners, *parts, *lists, *faults;
	char heads[HEADS_SIZE];
};

static __attribute__((format(printf, 3, 4)))
void report(json_t *faults, bool error, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(faults, error ? "error" : "warning", format, args);
	va_end(args);
}

/* A run keeps what its package has lost. cmcld sees that only if the same service_unit moves. */
static void run_check(const struct sharing *sharing, u16 own, const char *head, const char *unit)
{
	const char *name = sharing->conf->package[own].name;
	char path[BASE_PATH_MAX], package[256], former[256], *text;

	base_str_print(path, sizeof(path), UNIT_RUN_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if ((sharing->scope && !sharing->scope->package[own]) ||
	    base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return;
	if (sscanf(text, UNIT_RUNS_FOR "%255s %255s", package, former) == 2 &&
	    strcmp(package, name) && strcmp(former, head))
		report(sharing->faults, true, "package %s: %s is still part of the run of package "
		       "%s; halt that package first", name, unit, package);
	free(text);
}

/* @part: a service has brought the member in. Such a unit may be shared. */
static void member_take(struct sharing *sharing, const char *head, const char *member, bool part)
{
	const struct clconfd_scope *scope = sharing->scope;
	const json_t *taken = json_object_get(sharing->owners, member) ?:
			      part ? json_object_get(sharing->parts, member) : NULL;
	json_int_t own = json_integer_value(json_object_get(sharing->owners, head));
	json_int_t other = json_integer_value(taken);

	if (!taken && part) {
		utf8_object_set_new(sharing->parts, member, json_integer(own));
	} else if (!taken) {
		utf8_object_set_new(sharing->owners, member, json_integer(own));
		run_check(sharing, (u16)own, head, member);
	} else if (other != own && (!scope || scope->package[own] || scope->package[other])) {
		report(sharing->faults, !part, "package %s: %s starts %s, which package %s has, "
		       "too; give each package units of its own", sharing->conf->package[own].name,
		       head, member, sharing->conf->package[other].name);
	}
}

/* The check of each service reports a systemd that does not answer. */
static void heads_ask(struct sharing *sharing)
{
	struct child_run child = { .timeout_ns = 60 * BASE_NS_PER_S, .output_max = 1 << 20 };
	char helper[BASE_PATH_MAX], *rest, *line;
	const char *const argv[] = { helper, "--members", sharing->heads, NULL };

	assist_helper_path(helper, sizeof(helper));
	child_exec(&child, argv, NULL);
	for (rest = child.output; (line = strsep(&rest, "\n")); ) {
		const char *head = strsep(&line, " "), *member = strsep(&line, " ");

		if (member)
			utf8_object_set_new(json_object_get(sharing->lists, head), member,
					    utf8_string(line ? UNIT_PART : UNIT_MEMBER));
	}
	free(child.output);
	sharing->heads[0] = 0;
}

static void head_add(struct sharing *sharing, const char *unit)
{
	size_t used;

	if (strlen(sharing->heads) + strlen(unit) + 2 > HEADS_SIZE)
		heads_ask(sharing);
	utf8_object_set_new(sharing->lists, unit, json_object());
	used = strlen(sharing->heads);
	base_str_print(sharing->heads + used, HEADS_SIZE - used, " %s", unit);
}

/* Asks about the units in the scope, and about those of this node that have no list. */
static void lists_complete(struct sharing *sharing)
{
	const struct conf *conf = sharing->conf;
	const struct conf_node *self = conf_node_by_name(conf, base_host_name());
	const struct conf_item *item = NULL;

	sharing->lists = json_load_file(UNIT_LISTS, 0, NULL) ?: json_object();
	for (u16 i = 0; i < conf->package_count; i++)
		while ((item = conf_item_next(conf, &conf->package[i], item, "service_unit")))
			if (!sharing->scope || sharing->scope->package[i] ||
			    ((!self || clconfd_runs_on(&conf->package[i], self)) &&
			     !json_object_get(sharing->lists, conf_text(conf, item->value))))
				head_add(sharing, conf_text(conf, item->value));
	if (sharing->heads[0])
		heads_ask(sharing);
}

static void list_take(struct sharing *sharing, const char *head)
{
	json_t *list = json_object_get(sharing->lists, head), *kind;
	const char *unit;

	json_object_foreach(list, unit, kind)
		if (json_string_length(kind))
			member_take(sharing, head, unit, base_json_is(list, unit, UNIT_PART));
}

void clconfd_shared_units(const struct conf *conf, const struct clconfd_scope *scope,
			  json_t *faults)
{
	struct sharing sharing = { conf, scope, json_object(), json_object(), NULL, faults, "" };
	const struct conf_item *item = NULL;
	bool affected = false;

	for (u16 i = 0; i < conf->package_count; i++) {
		while ((item = conf_item_next(conf, &conf->package[i], item, "service_unit"))) {
			const char *unit = conf_text(conf, item->value);

			utf8_object_set_new(sharing.owners, unit, json_integer(i));
			run_check(&sharing, i, unit, unit);
			affected |= !scope || scope->package[i];
		}
	}
	if (affected)
		lists_complete(&sharing);
	for (u16 i = 0; affected && i < conf->package_count; i++)
		while ((item = conf_item_next(conf, &conf->package[i], item, "service_unit")))
			list_take(&sharing, conf_text(conf, item->value));
	json_decref(sharing.owners);
	json_decref(sharing.parts);
	json_decref(sharing.lists);
}
