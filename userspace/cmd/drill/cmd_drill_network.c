// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_network.h"
#include "cmd_drill_client.h"
#include "cmd_drill_facts.h"

#include <conf/conf_service.h>

#define PORTS_MAX	8

/* @listener: as ss prints it. The client may know the package's address by a name. */
static bool accepts(const char *listener, const json_t *needs)
{
	char host[DRILL_TEXT_MAX];
	const char *colon = strrchr(listener, ':');
	int brackets = *listener == '[';

	if (!colon || colon - listener < 2 * brackets)
		return false;
	base_str_print(host, sizeof(host), "%.*s", (int)(colon - listener) - 2 * brackets,
		       listener + brackets);
	return !strcmp(host, "0.0.0.0") || drill_socket_is_reachable(host, needs);
}

static void ports_add(json_t *ports, const json_t *needs, const json_t *seen, const char *kind)
{
	drill_each_fact(needs, kind, number) {
		json_auto_t *port = utf8_sprintf("%s/%s", number, *kind == 'u' ? "udp" : "tcp");
		const char *hosts = drill_fact(seen, "socket", json_string_value(port));

		if ((!hosts || drill_socket_is_reachable(hosts, needs)) &&
		    json_array_size(ports) < PORTS_MAX)
			json_array_append(ports, port);
	}
}

static json_t *port_ask(struct drill *drill, const char *node, const char *port)
{
	json_auto_t *facts = json_object();
	char number[8];

	base_str_print(number, sizeof(number), "%.*s", (int)strcspn(port, "/"), port);
	drill_fact_add(facts, strstr(port, "/udp") ? "udp" : "port", number, "");
	return drill_facts_ask(drill, node, "network", facts);
}

static bool is_open_at_home(struct drill *drill, const char *node, const char *port)
{
	json_auto_t *facts = strcmp(node, drill->home) ? port_ask(drill, drill->home, port) : NULL;

	return facts && !drill_fact_first(facts, "rule");
}

/*
 * A server may have ports that are closed on purpose. So a rule counts only if all ports are
 * closed, or if that port is open on the node where the client was served.
 */
static void firewall_look(struct drill *drill, const char *node, const json_t *ports, json_t *seen)
{
	json_auto_t *rules = json_object();
	const json_t *item;
	size_t at;

	json_array_foreach(ports, at, item) {
		const char *port = json_string_value(item);
		json_auto_t *facts = port_ask(drill, node, port);
		const char *rule = drill_fact_first(facts, "rule");

		if (rule) {
			drill_fact_add(seen, "closed", port, rule);
			utf8_object_set(rules, port, json_object_get(facts, "rule"));
		}
		json_object_del(facts, "rule");
		json_object_update(seen, facts);
	}
	if (!json_object_size(rules) && drill_fact(seen, "firewall", "read"))
		drill_fact_add(seen, "local", "unfiltered", "");
	drill_each_fact(seen, "closed", port) {
		if (json_object_size(rules) < json_array_size(ports) &&
		    !is_open_at_home(drill, node, port))
			continue;
		json_object_set(seen, "rule", json_object_get(rules, port));
		drill_fact_add(seen, "blocked", port, "");
		return;
	}
}

static void listeners_look(const json_t *needs, json_t *seen)
{
	bool asked = drill_fact_first(seen, "asked"), listens = false;

	drill_each_fact(seen, "listener", listener)
		listens |= accepts(listener, needs);
	drill_each_fact(seen, "socket", port)
		listens |= !asked &&
			   drill_socket_is_reachable(drill_fact(seen, "socket", port), needs);
	if (listens)
		drill_fact_add(seen, "local", "listens", "");
	else if (!drill_fact(seen, "local", "served") &&
		 (asked || (drill_fact_first(seen, "socket") &&
			    drill_fact_first(needs, "address"))))
		drill_fact_add(seen, "local", "deaf", "");
}

/* Each fact "answer" is an address and a port. */
static void answers_look(struct drill *drill, const char *place, json_t *needs, json_t *seen)
{
	struct drill_client *client = drill_client_start(drill, place);
	json_auto_t *facts = drill_facts_ask(drill, place, "answers", needs);
	char address[DRILL_TEXT_MAX];

	drill_client_stop(client);
	drill_each_fact(facts, "answer", answer) {
		size_t length = strcspn(answer, " ");

		base_str_print(address, sizeof(address), "%.*s", (int)length, answer);
		if (drill_fact(needs, "address", address))
			drill_fact_add(seen, "local", "answers", "");
		else if (answer[length] && drill_fact(seen, "interface", address))
			drill_fact_add(seen, "stray", address, answer + length + 1);
	}
}

void drill_network_look(struct drill *drill, const json_t *step, json_t *seen)
{
	const char *node = view_text(step, "failed_on"), *place = view_text(step, "client_node");
	json_auto_t *needs = drill_facts_all(drill), *ports = json_array();
	struct conf_probe probe;
	char number[8];

	json_object_update_new(seen, drill_facts_ask(drill, node, "sockets", needs));
	if (!conf_probe_parse(drill->probe, strlen(drill->probe), &probe) && probe.port) {
		base_str_print(number, sizeof(number), "%u", probe.port);
		drill_fact_add(seen, "asked", number, "");
		json_array_append_new(ports, utf8_sprintf("%s/tcp", number));
	} else {
		ports_add(ports, needs, seen, "port");
		ports_add(ports, needs, seen, "udp");
	}
	firewall_look(drill, node, ports, seen);
	if (!view_is(step, "fault", "client"))
		return;
	if (drill_client_try(drill, place).served) {
		drill_fact_add(seen, "local", "passing", "");
		return;
	}
	drill_fact_add(seen, "local", drill_client_try(drill, node).served ? "served" : "unserved",
		       "");
	listeners_look(needs, seen);
	if (!drill_fact_first(seen, "asked") && drill_fact_first(needs, "udp") &&
	    drill_fact_first(needs, "address"))
		answers_look(drill, place, needs, seen);
	json_object_update_new(seen, drill_facts_ask(drill, place, "ping", needs));
}
