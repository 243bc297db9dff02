// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_sockets.h"

/* A port counts if the service had it at the beginning, and still has it on its first node. */
static void ports_compare(const struct drill_usage *usage, const char *home, const char *node)
{
	const json_t *first = json_object_get(usage->running, home);
	const json_t *facts = json_object_get(usage->running, node);

	drill_each_fact(usage->needs, "steady", port) {
		const char *good = drill_fact(first, "socket", port);
		const char *hosts = drill_fact(facts, "socket", port);
		const char *holder = drill_fact(facts, "foreign", port);
		json_t *warning;

		if (!good)
			continue;
		if (!hosts && holder) {
			warning = drill_warn(usage, "socket", port, "The service has port %s on "
					     "%s, but on %s the program %s has that port.", port,
					     home, node, holder);
			drill_set(warning, "remedy", "Stop that program on %s, and keep it from "
				  "starting at boot.", node);
		} else if (!hosts || (drill_socket_is_reachable(good, usage->needs) &&
				      !drill_socket_is_reachable(hosts, usage->needs))) {
			warning = drill_warn(usage, "socket", port, "The service has port %s on "
					     "%s, but on %s %s%s.", port, home, node,
					     hosts ? "only at " : "it has not", hosts ?: "");
			drill_set(warning, "remedy", "Give the service the same settings on both "
				  "nodes, and read its log on %s.", node);
		}
	}
}

/* A client that was served has shown that the service is reachable. */
static void reach_judge(const struct drill_usage *usage, const json_t *facts)
{
	const char *port = drill_fact_first(facts, "steady");

	if (usage->client || !port || !drill_fact(facts, "socket", port))
		return;
	drill_each_fact(facts, "steady", other)
		if (drill_socket_is_reachable(drill_fact(facts, "socket", other) ?: "",
					      usage->needs))
			return;
	drill_set(drill_warn(usage, "socket", port, "The service has port %s only at %s, and no "
			     "port at the package's address.", port,
			     drill_fact(facts, "socket", port)),
		  "remedy", "Let the service listen on the package's address, or on all addresses. "
		  "Copy that setting with tocsin copy, and restart %s.", usage->package);
}

/* A port for the service's peers looks the same as one for its clients. */
static void source_warn(const struct drill_usage *usage, const char *port)
{
	json_t *warning = drill_warn(usage, "udp_source", port, "Port %s is open on all addresses. "
				     "The drill has not tested it, and cannot tell whether clients "
				     "use it. If they do, the service may answer from the node's "
				     "own address, and most clients drop such answers.", port);

	drill_set(warning, "remedy", "If clients use that port, add the line \"ip_source yes\" to "
		  "the package file and restart %s, or test the port with --client. If none does, "
		  "nothing needs repair: repeat the drill with --accept %s, or add "
		  "\"ip_source no\", which ends this warning for all ports of %s.",
		  usage->package, port, usage->package);
}

/* A server that asks for the destination of each request does so to answer from that address. */
static bool learns_everywhere(const struct drill_usage *usage, const char *port)
{
	const json_t *facts;
	const char *node;

	json_object_foreach(usage->running, node, facts)
		if (drill_fact(facts, "socket", port) && !drill_fact(facts, "learns", port))
			return false;
	return true;
}

/* Servers of syslog and of SNMP traps never answer. */
static void sources_judge(const struct drill_usage *usage, const json_t *facts)
{
	if (drill_fact_first(facts, "source") || drill_fact(usage->needs, "source", usage->package))
		return;
	drill_each_fact(facts, "steady", port) {
		if (!strstr(port, "/udp") || !strcmp(port, "514/udp") || !strcmp(port, "162/udp") ||
		    strcmp(drill_fact(facts, "socket", port) ?: "", "*"))
			continue;
		if (learns_everywhere(usage, port))
			json_array_append_new(usage->remarks, utf8_sprintf(
				"Port %s is open on all addresses. The service asks to which of "
				"them a request was sent, so it can answer from that one.", port));
		else if (usage->command)
			json_array_append_new(usage->remarks, utf8_sprintf(
				"Port %s is open on all addresses. Requests that the client has "
				"not sent may be answered from the node's own address, unless the "
				"package has \"ip_source yes\".", port));
		else
			source_warn(usage, port);
	}
}

void drill_sockets_judge(const struct drill_usage *usage)
{
	const char *node, *home = json_object_iter_key(json_object_iter(usage->running));
	const json_t *facts;

	json_object_foreach(usage->running, node, facts)
		if (node != home)
			ports_compare(usage, home, node);
	if (!home || !drill_fact_first(usage->needs, "address"))
		return;
	reach_judge(usage, json_object_get(usage->running, home));
	sources_judge(usage, json_object_get(usage->running, home));
}
