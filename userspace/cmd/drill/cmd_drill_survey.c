// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_survey.h"
#include "cmd_drill_changes.h"
#include "cmd_drill_facts.h"
#include "cmd_drill_labels.h"
#include "cmd_drill_sockets.h"
#include "cmd_wait.h"

#include <conf/conf_replica.h>

/* A service without a probe may open its ports long after its start. */
#define PORTS_NS	(15 * BASE_NS_PER_S)

#define append(list, ...)	json_array_append_new(list, utf8_sprintf(__VA_ARGS__))

void drill_survey(struct drill *drill, const char *node)
{
	json_auto_t *request = drill_facts_all(drill);
	json_t *facts;

	cmd_progress("looking at the sockets of %s on %s", drill->name, node);
	facts = drill_facts_ask(drill, node, "survey", request);
	if (!facts) {
		drill_set(drill->unseen, node, "%s", drill->error);
		return;
	}
	json_object_del(drill->unseen, node);
	utf8_object_set_new(drill->running, node, facts);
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

void drill_survey_move(struct drill *drill, const char *node)
{
	const struct cmd_wait wait = cmd_wait_begin(PORTS_NS);
	json_auto_t *request = drill_facts_all(drill);
	const char *port;

	while ((port = port_missing(drill, node, request)) && !drill_is_signalled() &&
	       cmd_wait_more(&wait, "waiting for port %s on %s", port, node))
		continue;
	drill_survey(drill, node);
}

static const char *client_text(const struct drill *drill)
{
	if (!*drill->probe)
		return "No client has tested the service.";
	if (!strncmp(drill->probe, "tcp:", 4))
		return "The client has only connected.";
	if (strncmp(drill->probe, "/bin/sh", strlen("/bin/sh")))
		return "The client has got an HTTP status of success.";
	return "The client's command has succeeded.";
}

static const char *data_text(const struct drill *drill)
{
	return drill->write ? "Each write was read back after each later step." :
	       "The data were not tested; that needs --write and --read.";
}

static const char *files_text(const struct drill *drill)
{
	if (conf_replicas_of(drill->remote.conf, drill->package))
		return "Files were not watched, because each replica has its own.";
	if (json_object_size(drill->unwatched))
		return "Files were not watched on all nodes.";
	return "The package's processes were not seen to change a file outside of its storage, "
	       "other than accepted ones.";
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
		.package = drill->name, .running = drill->running,
		.needs = needs, .accepted = drill->accepted,
		.client = *drill->probe,
		.command = !strncmp(drill->probe, "/bin/sh", strlen("/bin/sh")),
		.warnings = drill->warnings, .remarks = drill->remarks,
	};
	const json_t *item;
	const char *node;
	size_t at;

	drill_changes_collect(drill);
	json_object_foreach(drill->unwatched, node, item)
		drill_set(drill_warn(&usage, "unchecked", node, "Changes of files on %s may have "
				     "been missed (%s).", node, json_string_value(item)),
			  "remedy", "Repeat the drill. %s needs this release of Tocsin, and a "
			  "kernel with fanotify.", node);
	json_object_foreach(drill->unseen, node, item)
		drill_set(drill_warn(&usage, "unchecked", node, "The sockets of the "
				     "services on %s were not checked (%s).", node,
				     json_string_value(item)),
			  "remedy", "Repeat the drill when %s answers.", node);
	json_array_foreach(drill->steps, at, item)
		if (base_json_flag(item, "survived"))
			survivor_warn(&usage, view_text(item, "service"));
	drill_labels_judge(&usage, drill->home);
	drill_sockets_judge(&usage);
	if (drill_fact_first(needs, "container"))
		append(drill->remarks, "Files and sockets inside of containers were not checked.");
	json_array_foreach(drill->accepted, at, item)
		append(drill->remarks, "%s was accepted with --accept.", json_string_value(item));
	drill->checked = utf8_sprintf("%s %s %s", data_text(drill), client_text(drill),
				      files_text(drill));
}
