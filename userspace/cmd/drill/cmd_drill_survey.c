// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_survey.h"
#include "cmd_drill_facts.h"
#include "cmd_drill_labels.h"
#include "cmd_drill_sockets.h"
#include "cmd_wait.h"

#include <conf/conf_replica.h>

/* A service without a probe may open its ports long after its start. */
#define PORTS_NS	(15 * BASE_NS_PER_S)

#define append(list, ...)	json_array_append_new(list, utf8_sprintf(__VA_ARGS__))

static void seconds_add(json_t *facts, const char *kind, u64 seconds)
{
	char text[24];

	base_str_print(text, sizeof(text), "%llu", (unsigned long long)seconds);
	drill_fact_add(facts, kind, text, "");
}

/* The nodes' clocks may differ, so they are told how long ago the drill began. */
static json_t *request_of(const struct drill *drill)
{
	json_t *facts = drill_facts_all(drill);

	seconds_add(facts, "age", (base_clock_ns() - drill->begin_ns) / BASE_NS_PER_S);
	return facts;
}

void drill_survey(struct drill *drill, const char *node)
{
	json_auto_t *request = request_of(drill), *facts = NULL;
	json_t *known = json_object_get(drill->running, node), *names;
	const char *kind;

	cmd_progress("looking at the files and sockets of %s on %s", drill->name, node);
	facts = drill_facts_ask(drill, node, "survey", request);
	if (!facts) {
		drill_set(drill->unseen, node, "%s", drill->error);
		return;
	}
	json_object_del(drill->unseen, node);
	/* A file counts if it was ever seen, and a socket only if it is still there. */
	json_object_del(known, "socket");
	json_object_del(known, "steady");
	json_object_foreach(known, kind, names) {
		json_object_update(names, json_object_get(facts, kind));
		utf8_object_set(facts, kind, names);
	}
	utf8_object_set(drill->running, node, facts);
}

static const char *port_missing(struct drill *drill, const char *node, json_t *request)
{
	json_auto_t *facts = drill_facts_ask(drill, node, "sockets", request);

	drill_each_fact(drill->profile, "steady", port)
		if (facts && !drill_fact(facts, "socket", port) &&
		    !drill_fact(facts, "foreign", port))
			return port;
	return NULL;
}

void drill_survey_move(struct drill *drill, const char *from, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(PORTS_NS);
	json_auto_t *request = request_of(drill);
	const char *port;

	while ((port = port_missing(drill, node, request)) && !drill_is_signalled() &&
	       cmd_wait_more(&wait, "waiting for port %s on %s", port, node))
		continue;
	drill_survey(drill, node);
	if (!strcmp(from, node))
		return;
	json_decref(request);
	request = request_of(drill);
	seconds_add(request, "idle", drill->settle_s);
	utf8_object_set_new(drill->idle, from, drill_facts_ask(drill, from, "changes", request));
}

static const char *client_text(const struct drill *drill)
{
	if (!*drill->probe)
		return "No client has tested the service.";
	if (!strncmp(drill->probe, "tcp:", 4))
		return "The client has only connected, which does not show that the service has "
		       "its data.";
	if (strncmp(drill->probe, "/bin/sh", strlen("/bin/sh")))
		return "The client has got an HTTP status of success; the content was not checked.";
	return "The client's command has succeeded. Only that command can show that the service "
	       "has its data.";
}

static const char *comparison_text(const struct drill_usage *usage)
{
	const json_t *facts;
	const char *node;
	int seen = 0;

	json_object_foreach(usage->running, node, facts)
		seen += drill_fact_first(facts, "running") || drill_fact_first(facts, "own");
	if (seen < 2)
		return "Files and sockets were not compared, because the services' processes were "
		       "not seen on two nodes.";
	if (usage->replicated)
		return "The services' sockets were compared between the nodes. Their files were "
		       "not, because each replica has its own.";
	return "The services' files and sockets were compared between the nodes.";
}

static bool has_containers(const struct drill_usage *usage)
{
	static const char *const programs[] = {
		"docker", "dockerd", "docker-compose", "podman", "podman-compose", "conmon", NULL
	};
	const json_t *facts = json_object_iter_value(json_object_iter(usage->running));

	for (const char *const *program = programs; *program; program++)
		if (drill_fact(facts, "running", *program))
			return true;
	return drill_fact_first(usage->needs, "container");
}

static void survivor_warn(const struct drill_usage *usage, const char *service)
{
	drill_set(drill_warn(usage, "unwatched", service, "The cluster did not notice the end of "
			     "the main process of %s. The client was still served without that "
			     "process.", service),
		  "remedy", "If the service needs that process, give the service a unit that "
		  "watches the process, or a service_probe that fails without it. If the process "
		  "only supervises the others, nothing needs repair: repeat the drill with "
		  "--accept %s.", service);
}

void drill_survey_judge(struct drill *drill)
{
	json_auto_t *needs = drill_facts_all(drill);
	const struct drill_usage usage = {
		.package = drill->name, .running = drill->running, .idle = drill->idle,
		.needs = needs, .accepted = drill->accepted,
		.replicated = conf_replicas_of(drill->remote.conf, drill->package),
		.client = *drill->probe,
		.command = !strncmp(drill->probe, "/bin/sh", strlen("/bin/sh")),
		.warnings = drill->warnings, .remarks = drill->remarks,
	};
	const json_t *item;
	const char *node;
	size_t at;

	json_object_foreach(drill->unseen, node, item)
		drill_set(drill_warn(&usage, "unchecked", node, "The files and sockets of the "
				     "services on %s were not checked (%s).", node,
				     json_string_value(item)),
			  "remedy", "Repeat the drill when %s answers.", node);
	json_array_foreach(drill->steps, at, item)
		if (base_json_flag(item, "survived"))
			survivor_warn(&usage, view_text(item, "service"));
	drill_labels_judge(&usage, drill->home);
	drill_data_judge(&usage);
	drill_sockets_judge(&usage);
	if (has_containers(&usage))
		append(drill->remarks, "Files and sockets inside of containers were not checked.");
	json_array_foreach(drill->accepted, at, item)
		append(drill->remarks, "%s was accepted with --accept.", json_string_value(item));
	drill->checked = utf8_sprintf("%s %s", client_text(drill), comparison_text(&usage));
}
