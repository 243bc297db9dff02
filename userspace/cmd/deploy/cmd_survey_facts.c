// SPDX-License-Identifier: GPL-2.0-or-later
/* cmquerycl: asks the nodes what they have. */
#include "cmd_conf.h"
#include "cmd_survey.h"

json_t *survey_node(const struct survey *survey, size_t index)
{
	const struct cmd_host *host = &survey->hosts.node[index];
	const struct conf_node *known = NULL;

	if (survey->installed && !host->given)
		known = conf_node_by_name(survey->installed, host->name);
	if (known)
		return cmd_conf_node(known);
	return utf8_pack("{s:s,s:[s]}", "name", host->name, "addresses", host->address);
}

/* Groups are told apart by UUID: the nodes' own root groups often have the same name. */
static void add_group(json_t *report, const char *node, const json_t *seen)
{
	json_t *group;
	size_t i;

	survey_each(report, "volume_groups", i, group) {
		if (view_is(group, "uuid", view_text(seen, "uuid"))) {
			json_array_append_new(json_object_get(group, "nodes"), utf8_string(node));
			return;
		}
	}
	json_array_append_new(json_object_get(report, "volume_groups"),
			      utf8_pack("{s:s,s:s,s:I,s:[s]}", "name", view_text(seen, "name"),
					"uuid", view_text(seen, "uuid"),
					"size", (json_int_t)base_json_int(seen, "size"),
					"nodes", node));
}

static void annotate(json_t *interface, const json_t *facts)
{
	const json_t *ports = json_object_get(facts, "ports");
	const json_t *expiring = json_object_get(facts, "expiring");
	json_t *item;
	size_t i;

	/* json_object_set() ignores NULL. */
	json_object_set(interface, "port_of", json_object_get(ports, view_text(interface, "name")));
	survey_each(interface, "addresses", i, item)
		json_object_set(item, "lifetime",
				json_object_get(expiring, view_text(item, "address")));
}

static int add_node(json_t *report, const json_t *answer, const char *lock_lun)
{
	static const char *const kept[] = {
		"version", "cluster", "kernel", "cpus", "memory", "virtual", "cloud", "interfaces",
		NULL
	};
	const json_t *facts = json_object_get(answer, "facts");
	const char *name = view_text(answer, "name");
	json_t *node, *item;
	size_t i;

	if (!facts)
		return cmd_error("node %s: %s", name, view_text(answer, "error"));
	if (!view_is(facts, "node", name))
		return cmd_error("node %s: the host at its address is called %s", name,
				 view_text(facts, "node"));
	survey_each(facts, "late", i, item)
		cmd_error("node %s: warning: no answer in time about its %s", name,
			  view_text(item, "name"));
	survey_each(facts, "failed", i, item)
		cmd_error("node %s: warning: %s", name, view_text(item, "text"));
	survey_each(facts, "interfaces", i, item)
		annotate(item, facts);
	survey_each(facts, "volume_groups", i, item)
		add_group(report, name, item);
	node = utf8_pack("{s:s,s:s*}", "name", name, "lock_lun", lock_lun);
	for (i = 0; kept[i]; i++)
		utf8_object_set(node, kept[i], json_object_get(facts, kept[i]));
	json_array_append_new(json_object_get(report, "nodes"), node);
	return 0;
}

static json_t *server_of(const struct survey *survey)
{
	const struct cmd_host *server = &survey->hosts.server;
	const char *status = "not probed";

	if (!server->name[0])
		return NULL;
	if (survey->probing != SURVEY_NONE) {
		int err = cmd_host_knock(server, CONF_QS_PORT_DEFAULT);

		status = err ? "down" : "up";
		if (err)
			cmd_error("warning: quorum server %s, TCP port %d: %s; see qs(8)",
				  server->name, CONF_QS_PORT_DEFAULT, strerror(-err));
	}
	return utf8_pack("{s:s,s:s,s:s}", "name", server->given ? server->address : server->name,
			 "address", server->address, "status", status);
}

/* An obstacle concerns only its own node, and cmcheckconf warns of it. */
static void obstacles_add(struct survey *survey, const json_t *result)
{
	json_t *obstacles = json_array(), *text;
	const json_t *answer;
	size_t i;

	survey_each(result, "nodes", i, answer) {
		const char *why = base_json_text(json_object_get(answer, "facts"),
						 "isolation_obstacle");

		if (!*why)
			continue;
		text = utf8_sprintf("%s: %s", view_text(answer, "name"), why);
		json_object_set(survey->report, "isolation_obstacle", text);
		json_array_append_new(obstacles, text);
	}
	json_object_set_new(survey->report, "obstacles", obstacles);
}

/* A cluster that exists keeps these settings. */
static void settings_add(struct survey *survey)
{
	const struct conf_cluster *old = survey->installed ? &survey->installed->cluster : NULL;
	u64 isolation_ns = old ? old->isolation_timeout_ns : CONF_ISOLATION_TIMEOUT_NS;

	json_object_set_new(survey->report, "smart_quorum",
			    json_boolean(!old || old->smart_quorum));
	json_object_set_new(survey->report, "isolation_timeout_ns",
			    json_integer((json_int_t)isolation_ns));
}

int survey_facts_gather(struct survey *survey)
{
	json_t *nodes = json_array(), *result = NULL;
	const json_t *answer;
	size_t i;
	int code;

	survey->report = utf8_pack("{s:s,s:o*,s:[],s:[],s:[]}", "name", survey->hosts.cluster,
				   "quorum_server", server_of(survey), "nodes", "subnets",
				   "volume_groups");
	for (i = 0; i < survey->hosts.count; i++)
		json_array_append_new(nodes, survey_node(survey, i));
	cmd_progress("asking the nodes");
	code = cmd_conf_call("survey", utf8_pack("{s:o,s:[s,s,s,s*]}", "nodes", nodes, "facts",
						 "interfaces", "machine", "platform",
						 survey->skip_lvm ? NULL : "volume_groups"),
			     &result);
	survey_each(result, "nodes", i, answer)
		if (add_node(survey->report, answer, cmd_hosts_lock_lun(&survey->hosts, i)))
			code = CMD_FAILED;
	settings_add(survey);
	obstacles_add(survey, result);
	json_decref(result);
	return code;
}
