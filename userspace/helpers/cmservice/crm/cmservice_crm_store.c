// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_crm_store.h"

#include "cmservice_crm.h"
#include "cmservice_crm_cluster.h"
#include "cmservice_replica.h"
#include "cmservice_tools.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include <assist/assist_agents.h>

#define LOCAL_FILE	ASSIST_AGENTS "/attributes"
#define OPEN_NS		(5 * BASE_NS_PER_S)

json_t *crm_local_values(void)
{
	static json_t *values;
	char path[BASE_PATH_MAX];

	service_tools_path(LOCAL_FILE, path);
	json_decref(values);
	values = json_load_file(path, 0, NULL) ?: json_object();
	return values;
}

static int local_change(const char *name, const char *value)
{
	json_t *values = crm_local_values();
	char path[BASE_PATH_MAX], *text;
	int err;

	if (!strcmp(base_json_text(values, name), value))
		return 0;
	if (*value ? utf8_object_set_new(values, name, utf8_string(value)) :
		     json_object_del(values, name))
		return -EINVAL;
	text = json_dumps(values, JSON_INDENT(1));
	service_tools_path(LOCAL_FILE, path);
	err = text ? base_file_write(path, text, strlen(text), 0600) : -ENOMEM;
	free(text);
	return err;
}

int crm_local_put(const char *name, const char *value)
{
	char path[BASE_PATH_MAX];
	int fd, err;

	if (crm_is_check())
		return 0;
	service_tools_path(LOCAL_FILE ".lock", path);
	fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return crm_fail(CRM_EX_ERROR, strerror(errno));
	err = flock(fd, LOCK_EX) ? -errno : local_change(name, value ?: "");
	close(fd);
	return err ? crm_fail(CRM_EX_ERROR, strerror(-err)) : 0;
}

static int local_check(const struct attribute *attribute)
{
	return !strcmp(attribute->node, crm_variable("SG_NODE")) ? 0 :
	       crm_refuse(CRM_EX_USAGE, "only replicas share transient attributes between nodes");
}

/* In a cluster without replicas the first write opens the table.  This write changes nothing. */
static void table_open(const char *socket)
{
	json_auto_t *args = utf8_pack("{s:s, s:s, s:b}", "scope", service_package(),
				      "name", CONF_ATTR_OWN "open", "transient", true);
	const struct ipc_call call = { .op = "setattribute", .args = args, .timeout_ns = OPEN_NS };
	json_auto_t *reply = NULL;

	ipc_call_path(socket, &call, &reply);
}

/* For an agent that is no replica.  Return: NULL after a message. */
static const json_t *table_read(void)
{
	char socket[BASE_PATH_MAX], why[ATTRIBUTE_WHY_MAX];
	static json_t *table;

	service_tools_path("cmcld.sock", socket);
	table = table ?: attribute_read(socket, service_package(), NULL, 0, why);
	if (!table) {
		table_open(socket);
		table = attribute_read(socket, service_package(), NULL, 0, why);
	}
	if (!table)
		crm_fail(CRM_EX_DISCONNECT, why);
	return table;
}

int crm_store_put(struct attribute attribute)
{
	char why[ATTRIBUTE_WHY_MAX];
	int err;

	if (crm_is_check())
		return 0;
	if (!crm_is_replica() && attribute.transient)
		return local_check(&attribute) ?: crm_local_put(attribute.name, attribute.value);
	if (!crm_is_replica() && !table_read())
		return CRM_EX_DISCONNECT;
	attribute.scope = service_package();
	err = attribute_write(crm_variable(TOOLS_SOCKET_VARIABLE), &attribute, why);
	if (err == -E2BIG || err == -ENOSPC)
		return crm_refuse(CRM_EX_ERROR, why);
	return err ? crm_fail(CRM_EX_ERROR, why) : 0;
}

/* Pacemaker deletes the transient attributes of a lost node, and Tocsin only at its next start. */
static bool is_stale(const struct attribute *attribute)
{
	return attribute->transient &&
	       !(replica_named(attribute->node) & (replica_view.acting | replica_view.self));
}

int crm_store_get(struct attribute *attribute)
{
	const char *value = NULL;
	int code;

	if (crm_is_replica()) {
		code = crm_view_read();
		if (!is_stale(attribute))
			value = attribute_value(replica_view.table, attribute);
	} else if (attribute->transient) {
		code = local_check(attribute);
		value = json_string_value(json_object_get(crm_local_values(), attribute->name));
	} else {
		const json_t *table = table_read();

		code = table ? 0 : CRM_EX_DISCONNECT;
		value = attribute_value(table, attribute);
	}
	attribute->value = value;
	return code ?: value ? 0 : CRM_EX_NOSUCH;
}
