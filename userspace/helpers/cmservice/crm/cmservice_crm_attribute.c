// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_crm_attribute.h"

#include "cmservice_crm.h"
#include "cmservice_crm_cluster.h"
#include "cmservice_crm_store.h"
#include "cmservice_current.h"
#include "cmservice_replica.h"

#include <stdio.h>

/* The only search that an accepted agent makes; it is that of drbd-attr. */
#define XPATH	"/cib/status/node_state[@id='%15[0-9]']/transient_attributes/instance_attributes" \
		"/nvpair[starts-with(@name,'%127[^']')]%n"
#define XPATH_NOBODY	"/cib/status/node_state[@id='']"

/* Return: Pacemaker's name of the place that the options select. */
static const char *section_choose(bool is_score)
{
	const char *named = crm_given['l'] ?: crm_given['t'] ?: crm_given['p'] ? "reboot" : NULL;

	/* A replica has always had an attribute of its node here. */
	if (!named)
		return is_score || crm_given['N'] || crm_is_replica() ? "nodes" : "crm_config";
	if (!strcmp(named, "reboot") || !strcmp(named, "status"))
		return "status";
	if (!strcmp(named, "crm_config"))
		return named;
	if (strcmp(named, "forever") && strcmp(named, "nodes"))
		crm_refuse(0, "this type is taken for an attribute of the node");
	return "nodes";
}

/* The agent can read a score that cmservice keeps, and its writes have no effect. */
static bool is_kept(const char *name)
{
	return !strcmp(name, crm_variable(REPLICA_KEPT_SCORE)) && !crm_view_read() &&
	       replica_current_keeps(name);
}

static int attribute_run(const char *name, const char *section)
{
	bool kept = is_kept(name);
	struct attribute attribute = {
		.name = name, .value = crm_given['v'],
		.transient = !strcmp(section, "status") && !kept,
	};
	int code = strcmp(section, "crm_config") ? crm_node_choose(&attribute.node) : 0;

	if (code || crm_given['v'] || crm_given['D'])
		return code || kept ? code : crm_store_put(attribute);
	code = crm_store_get(&attribute);
	if (code && (code != CRM_EX_NOSUCH || !crm_given['d']))
		return code;
	if (!crm_given['q'] && !crm_given['Q'])
		printf("scope=%s  name=%s value=", section, name);
	puts(attribute.value ?: crm_given['d']);
	return 0;
}

int crm_master_run(void)
{
	const char *resource = crm_given['p'] && *crm_given['p'] ? crm_given['p'] : crm_given['r'];
	char score[128];

	base_str_print(score, sizeof(score), CONF_ATTR_SCORE "%s",
		       resource ?: crm_variable("OCF_RESOURCE_INSTANCE"));
	return attribute_run(crm_given['n'] ?: score, section_choose(true));
}

int crm_attribute_run(void)
{
	if (crm_given['p'])
		return crm_master_run();
	if (!crm_given['n'])
		return crm_unsupported();
	return attribute_run(crm_given['n'], section_choose(false));
}

int crm_updater_run(void)
{
	struct attribute attribute = {
		.name = crm_given['n'], .value = crm_given['U'] ?: crm_given['B'] ?: crm_given['v'],
		.transient = true,
	};
	int code;

	/* Each write takes effect at once, so there is nothing to delay or to refresh. */
	if (crm_given['R'] || crm_given['Y'])
		return 0;
	code = attribute.name ? crm_node_choose(&attribute.node) : crm_unsupported();
	if (code || attribute.value || crm_given['D'])
		return code ?: crm_store_put(attribute);
	code = crm_store_get(&attribute);
	if (!code)
		printf("name=\"%s\" host=\"%s\" value=\"%s\"\n", attribute.name, attribute.node,
		       attribute.value);
	return code;
}

static void xml_print(const char *name, const char *value)
{
	printf(" %s=\"", name);
	for (; *value; value++)
		printf(strchr("<>&\"\n", *value) ? "&#%d;" : "%c", *value);
	putchar('"');
}

static int pairs_print(const char *prefix)
{
	json_t *value, *values = crm_local_values();
	int code = CRM_EX_NOSUCH;
	const char *name;

	json_object_foreach(values, name, value) {
		if (strncmp(name, prefix, strlen(prefix)))
			continue;
		fputs("<nvpair", stdout);
		xml_print("name", name);
		xml_print("value", json_string_value(value) ?: "");
		puts("/>");
		code = 0;
	}
	return code;
}

static int search(const char *xpath)
{
	char node[16], prefix[128];
	int end = 0, code;
	u64 id;

	if (!strncmp(xpath, XPATH_NOBODY, strlen(XPATH_NOBODY)))
		return CRM_EX_NOSUCH;
	if (crm_is_replica() || sscanf(xpath, XPATH, node, prefix, &end) != 2 || xpath[end] ||
	    base_str_u64(node, 1, UINT16_MAX, &id))
		return crm_unsupported();
	code = crm_view_read();
	return code ?: (int)id == crm_node_id(replica_view.self) ? pairs_print(prefix) :
								   crm_unsupported();
}

/* Debian's agents only pipe the whole document into crm_mon. */
int crm_cibadmin_run(void)
{
	if (!crm_given['Q'])
		return crm_unsupported();
	return crm_given['A'] ? search(crm_given['A']) : puts("<cib/>") < 0;
}
