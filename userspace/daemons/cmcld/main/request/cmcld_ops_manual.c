// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ops_manual.h"

#include <assist/assist_partial.h>

#define ALL_MODULES	((1U << ASSIST_MODULES) - 1)
#define MODULES_TEXT	128

static const char *modules_text(u8 set, char text[MODULES_TEXT])
{
	text[0] = '\0';
	for (int i = 0; i < ASSIST_MODULES; i++)
		if (set >> i & 1)
			base_str_print(text + strlen(text), MODULES_TEXT - strlen(text), "%s%s",
				       *text ? " " : "", assist_module_name(i));
	return text;
}

/* Return: the module's number; -1 if the job has ended. */
static int module_read(struct cmcld_job *job, const json_t *name)
{
	int module = json_is_string(name) ? assist_module_find(json_string_value(name)) : -1;
	char text[CMCLD_REPLY_TEXT_MAX], names[MODULES_TEXT];

	if (module >= 0)
		return module;
	base_str_print(text, sizeof(text), "no such module; a start goes through %s",
		       modules_text(ALL_MODULES, names));
	cmcld_job_end(job, EINVAL, text);
	return -1;
}

bool cmcld_manual_read(struct cmcld_job *job, const json_t *args, struct pkg_manual *manual)
{
	const json_t *name = json_object_get(args, "through");
	int module = ASSIST_MODULES - 1;
	size_t at;

	manual->maintenance = !strcmp(cmcld_job_op(job), "maintenance");
	manual->restart = !strcmp(cmcld_job_op(job), "restartpkg");
	manual->recover = !strcmp(cmcld_job_op(job), "recoverpkg");
	manual->discard = json_is_true(json_object_get(args, "discard"));
	manual->abandon = json_is_true(json_object_get(args, "abandon"));
	if (strcmp(cmcld_job_op(job), "runpart"))
		return true;
	if (name)
		module = module_read(job, name);
	if (module < 0)
		return false;
	manual->omit = (u8)(ALL_MODULES & ALL_MODULES << (module + 1));
	json_array_foreach(json_object_get(args, "without"), at, name) {
		module = module_read(job, name);
		if (module < 0)
			return false;
		manual->omit |= (u8)(1U << module);
	}
	return true;
}

void cmcld_op_detach(struct cmcld_job *job, json_t *args)
{
	bool leave = json_is_true(json_object_get(args, "leave"));
	struct cmcld_request request = {
		.op = leave ? CMCLD_OP_LEAVE : CMCLD_OP_DETACH, .detached = leave,
	};

	cmcld_job_ask(job, &request, cmcld_job_end);
}

static void set_all(json_t *package, const char *list, const char *status)
{
	json_t *item;
	size_t at;

	json_array_foreach(json_object_get(package, list), at, item)
		json_object_set_new(item, "status", utf8_string(status));
}

/* Shows the services of a package in maintenance mode, of which only the end is known. */
static void set_ended(json_t *package, u32 ended)
{
	json_t *service;
	size_t at;

	json_array_foreach(json_object_get(package, "services"), at, service)
		json_object_set_new(service, "status",
				    utf8_string(ended >> at & 1 ? "down" : "unknown"));
}

json_t *cmcld_manual_of_package(const struct cmcld_snapshot *snapshot, int index, json_t *json)
{
	const struct pkg_status *status = &snapshot->package[index];
	const struct conf_node *left = conf_node_by_id(snapshot->conf, status->left);
	const struct conf_node *receiver =
		conf_node_by_id(snapshot->conf, status->migration.receiver);
	static const char *const stages[] = { NULL, "copy", "handover", "done", "failed" };
	char names[MODULES_TEXT];

	if (status->migration.stage)
		json_object_set_new(json, "migration",
				    utf8_string(stages[status->migration.stage]));
	if (status->migration.stage && receiver)
		json_object_update_new(json, utf8_pack("{s:s,s:i}", "migration_node",
			receiver->name, "migration_percent", status->migration.copied));
	if (left)
		json_object_set_new(json, "left", utf8_string(left->name));
	if (status->maintenance)
		json_object_set_new(json, "maintenance", json_true());
	if (status->node && status->status == PKG_STATUS_DETACHED)
		set_all(json, "services", "unknown");
	else if (status->node && status->maintenance)
		set_ended(json, status->failing);
	/* The halt may have failed before or after it removed them. */
	if (status->state == PKG_HALT_FAILED)
		set_all(json, "addresses", "unknown");
	if (!status->omit)
		return json;
	json_object_set_new(json, "omitted", utf8_string(modules_text(status->omit, names)));
	if (strstr(names, "sg/service"))
		set_all(json, "services", "down");
	if (strstr(names, "sg/package_ip"))
		set_all(json, "addresses", "down");
	if (strstr(names, "sg/volume_group") || strstr(names, "sg/filesystem"))
		set_all(json, "storage", "unknown");
	return json;
}
