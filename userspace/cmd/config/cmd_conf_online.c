// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_online.h"
#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_conf_added.h"
#include "cmd_conf_history.h"

#include <stdlib.h>

#include <base/base_json.h>
#include <conf/conf_binary.h>
#include <conf/conf_outline.h>

struct place {
	const char *package, *node;
	u32 digest;
};

u32 cmd_online_digest(const struct conf *conf, const char *name, const char *node)
{
	static u8 room[CONF_OUTLINE_MAX];

	return conf_outline_digest(conf_outline_make(conf, conf_package_by_name(conf, name), node,
						     room));
}

static int stored_make(struct cmd_conf *run)
{
	const char *why = "it is too large for the memory, or for cmclconfig";
	char *bytes = malloc(CONF_BINARY_MAX);
	int length = bytes ? conf_encode(run->conf, bytes, CONF_BINARY_MAX) : -1;
	bool made;

	run->stored = malloc(sizeof(*run->stored));
	made = length > 0 && run->stored && !conf_decode(run->stored, bytes, (size_t)length, &why);
	free(bytes);
	if (made)
		return CMD_OK;
	free(run->stored);
	run->stored = NULL;
	return cmd_error("the configuration cannot be stored: %s", why);
}

json_t *cmd_online_status(json_t *only)
{
	json_auto_t *args = only;
	const char *member = cluster_member();

	return member ? cluster_ask(member, "status", json_incref(args)) : NULL;
}

json_t *cmd_online_places(const json_t *status, const char *name)
{
	const json_t *package = base_json_named(json_object_get(status, "packages"), name), *each;
	const json_t *instances = json_object_get(package, "instances");
	json_t *places = json_object();
	size_t i;

	json_array_foreach(json_object_get(package, "nodes"), i, each) {
		const char *node = base_json_text(each, "name");

		if (instances && base_json_flag(each, "current"))
			utf8_object_set(places, node,
					json_object_get(base_json_named(instances, node), "state"));
	}
	if (!instances && *base_json_text(package, "node"))
		utf8_object_set(places, base_json_text(package, "node"),
				json_object_get(package, "state"));
	return places;
}

static bool defines(const struct conf *conf, const void *arg)
{
	const struct place *place = arg;

	return cmd_online_digest(conf, place->package, place->node) == place->digest;
}

/* Return: NULL, or what keeps the run from being compared with the new definition. */
static const char *run_compare(const struct cmd_conf *run, const json_t *status,
			       const struct place *place, json_t *faults)
{
	const json_t *node = base_json_named(json_object_get(status, "nodes"), place->node);
	struct conf *earlier;
	bool found;

	if (defines(run->old, place)) {
		cmd_added_check(run, run->old, place->package, node, faults);
		return NULL;
	}
	earlier = malloc(sizeof(*earlier));
	found = earlier && cmd_history_find(earlier, defines, place);
	if (found)
		cmd_added_check(run, earlier, place->package, node, faults);
	free(earlier);
	return found ? NULL : "the history no longer has the definition that it runs with";
}

static bool is_changed(const json_t *status, const char *name)
{
	const json_t *package = base_json_named(json_object_get(status, "packages"), name), *each;
	size_t i;

	json_array_foreach(json_object_get(package, "instances"), i, each)
		if (base_json_flag(each, "changed_since_start"))
			return true;
	return base_json_flag(package, "changed_since_start");
}

/* Return: true if the run has, or may have, another definition than the new one. */
static bool place_check(const struct cmd_conf *run, const json_t *status, struct place *place,
			json_t *faults)
{
	json_auto_t *answer = cluster_ask(place->node, "amendpkg",
					  utf8_pack("{s:s}", "package", place->package));
	const char *why;

	if (answer)
		place->digest = (u32)base_json_int(answer, "definition");
	else if (!is_changed(status, place->package))
		place->digest = cmd_online_digest(run->old, place->package, place->node);
	if (defines(run->stored, place))
		return false;
	if (!answer)
		why = "the node does not answer";
	else if (base_json_is(answer, "state", "down"))
		why = "the package is starting, halting or has failed; see tocsin status";
	else if (base_json_is(answer, "state", "refused") || base_json_is(answer, "state", "stuck"))
		why = base_json_text(answer, "message");
	else
		why = run_compare(run, status, place, faults);
	if (why)
		json_array_append_new(faults, utf8_sprintf("package %s on %s: %s", place->package,
							   place->node, why));
	return true;
}

/* Return: {NODE: digest} of the runs that differ. */
static json_t *package_check(const struct cmd_conf *run, const json_t *status, const char *name,
			     json_t *faults)
{
	json_auto_t *places = cmd_online_places(status, name);
	json_t *from = json_object(), *state;
	const char *node;

	json_object_foreach(places, node, state) {
		struct place place = { name, node, 0 };

		if (place_check(run, status, &place, faults))
			utf8_object_set_new(from, node, json_integer(place.digest));
	}
	return from;
}

/* A package that is named but unchanged counts, so the command can be repeated. */
static bool is_meant(const struct cmd_conf *run, const struct cmd_changes *changes,
		     const struct conf_package *package)
{
	for (char **name = run->named; name && *name; name++)
		if (!strcmp(*name, package->name))
			return true;
	return (run->named && !*run->named) || package->place.line ||
	       json_object_get(changes->packages, package->name);
}

static int plan_print(const struct cmd_conf *run, const json_t *plan, const json_t *faults)
{
	const char *node;
	json_t *each, *digest;
	size_t i;

	fflush(stdout);
	json_array_foreach(faults, i, each)
		cmd_error("%s", json_string_value(each));
	if (json_array_size(faults))
		return cmd_error("nothing was changed: this cannot be done online; %s", run->named ?
				 "tocsin restart puts all changes into effect" :
				 "leave out --now, or give --restart instead");
	json_array_foreach(plan, i, each)
		json_object_foreach(json_object_get(each, "from"), node, digest)
			printf("package %s keeps running on %s, and its added parts are to start\n",
			       base_json_text(each, "name"), node);
	if (!json_array_size(plan))
		puts("no running package has parts to start");
	return CMD_OK;
}

int cmd_online_plan(struct cmd_conf *run, const struct cmd_changes *changes, json_t *plan)
{
	json_auto_t *status = NULL, *faults = json_array();

	if (stored_make(run))
		return CMD_FAILED;
	for (char **name = run->named; name && *name; name++)
		if (!conf_package_by_name(run->conf, *name))
			return cmd_error("package %s is not configured; package files need -P",
					 *name);
	if (!run->old || !run->running)
		return CMD_OK;
	status = cmd_online_status(NULL);
	if (!status)
		return cmd_error("nothing was changed: no member says which packages run; leave "
				 "out --now");
	for (u16 i = 0; i < run->conf->package_count; i++) {
		const char *name = run->conf->package[i].name;
		json_auto_t *from = is_meant(run, changes, &run->conf->package[i]) ?
				    package_check(run, status, name, faults) : NULL;

		if (json_object_size(from))
			json_array_append_new(plan, utf8_pack("{s:s,s:O}", "name", name, "from",
							      from));
	}
	return plan_print(run, plan, faults);
}

/* The nodes and the history are asked only if this change by itself could be made online. */
static bool can_go_online(struct cmd_conf *run, const char *name)
{
	json_auto_t *faults = json_array(), *status = NULL, *from = NULL;

	cmd_added_check(run, run->old, name, NULL, faults);
	if (json_array_size(faults) || (!run->stored && stored_make(run)))
		return false;
	status = cmd_online_status(cluster_only(name));
	from = package_check(run, status, name, faults);
	return json_object_size(from) && !json_array_size(faults);
}

void cmd_online_advise(struct cmd_conf *run, const json_t *names)
{
	const json_t *name;
	size_t i;

	json_array_foreach(names, i, name)
		if (can_go_online(run, json_string_value(name)))
			printf("to do that without a restart, run cmapplyconf --now %s\n",
			       json_string_value(name));
}
