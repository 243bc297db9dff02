// SPDX-License-Identifier: GPL-2.0-or-later
#include "attribute.h"

#include <base/base_json.h>

/* cmcld tells once a second what a write waits for. */
#define SILENCE_NS	(30 * BASE_NS_PER_S)

static int ask(const char *socket, struct ipc_call call, json_t **reply, char *why)
{
	int err;

	*reply = NULL;
	err = call.args ? ipc_call_path(socket, &call, reply) : -ENOMEM;
	json_decref(call.args);
	if (!err)
		return 0;
	if (json_is_string(*reply))
		base_str_print(why, ATTRIBUTE_WHY_MAX, "%s", json_string_value(*reply));
	else
		base_str_print(why, ATTRIBUTE_WHY_MAX, "cmcld does not answer: %s", strerror(-err));
	json_decref(*reply);
	*reply = NULL;
	return err;
}

int attribute_write(const char *socket, const struct attribute *a, char why[ATTRIBUTE_WHY_MAX])
{
	const struct ipc_call call = {
		.op = "setattribute", .timeout_ns = SILENCE_NS,
		.args = utf8_pack("{s:s, s:s*, s:s, s:s*, s:s*, s:b}", "scope", a->scope,
				  "node", a->node, "name", a->name, "value", a->value,
				  "expected", a->expected, "transient", a->transient),
	};
	json_t *reply;
	int err = ask(socket, call, &reply, why);

	if (!err && !base_json_flag(reply, "written")) {
		base_str_print(why, ATTRIBUTE_WHY_MAX, "%s", base_json_text(reply, "message"));
		err = -ECANCELED;
	}
	json_decref(reply);
	return err;
}

json_t *attribute_read(const char *socket, const char *scope, const json_t *seen, u64 wait_ns,
		       char why[ATTRIBUTE_WHY_MAX])
{
	const struct ipc_call call = {
		.op = "attributes", .timeout_ns = seen ? wait_ns ?: 1 : SILENCE_NS,
		.args = utf8_pack("{s:s*, s:O*}", "scope", scope,
				  "seen", json_object_get(seen, "digest")),
	};
	const char *awaited;
	json_t *table;
	int err = ask(socket, call, &table, why);

	if (err == -ETIMEDOUT && seen)
		return json_incref((json_t *)seen);
	if (err || base_json_flag(table, "open"))
		return table;
	awaited = json_string_value(json_object_get(table, "awaited"));
	if (awaited)
		base_str_print(why, ATTRIBUTE_WHY_MAX, "node %s may have newer attributes than the "
			       "members; start it with tocsin start %s, or run cmattr --go-on, "
			       "which may lose the newest data", awaited, awaited);
	else
		base_str_print(why, ATTRIBUTE_WHY_MAX, "there are no attributes: this node is no "
			       "member, the cluster has just formed, or no package uses them");
	json_decref(table);
	return NULL;
}

const char *attribute_value(const json_t *table, const struct attribute *attribute)
{
	const json_t *entry;
	size_t at;

	json_array_foreach(json_object_get(table, "attributes"), at, entry)
		if (!strcmp(base_json_text(entry, "name"), attribute->name) &&
		    !strcmp(base_json_text(entry, "node"), attribute->node ?: "") &&
		    base_json_flag(entry, "transient") == attribute->transient)
			return base_json_text(entry, "value");
	return NULL;
}
