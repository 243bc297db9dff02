// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_network_cause.h"
#include "cmd_drill_rule.h"

#include <base/base_phrase.h>

#define CURL_HTTP_ERROR	"returned error"

#define append(list, ...)	json_array_append_new(list, utf8_sprintf(__VA_ARGS__))

static bool client_looped(const struct drill_case *c)
{
	const char *address = drill_fact_first(c->seen, "looped");

	if (!address || !drill_fact(c->seen, "local", "served"))
		return false;
	cause(c, "The service answers on %s, but the client on %s talks to its own node, which has "
	      "a local route for %s, as behind a cloud's load balancer.", c->node,
	      base_json_text(c->step, "client_node"), address);
	remedy(c, "Let the client run on a machine that is no node: --client 'ssh HOST COMMAND'.");
	return true;
}

static bool port_is_udp(const struct drill_case *c)
{
	const char *port = drill_fact_first(c->seen, "asked");

	if (!port || !drill_fact(c->needs, "udp", port) || drill_fact(c->needs, "port", port))
		return false;
	cause(c, "The service has port %s only for UDP, but the drill's client connects by TCP.",
	      port);
	remedy(c, "Give --client with a command that sends a request by UDP, and that fails "
	       "without an answer.");
	return true;
}

static bool source_wrong(const struct drill_case *c)
{
	const char *source = drill_fact_first(c->seen, "stray");

	if (!source)
		return false;
	cause(c, "The service answers on UDP port %s from %s, the own address of %s, instead of "
	      "the package's address. Clients drop such answers.",
	      drill_fact(c->seen, "stray", source), source, c->node);
	remedy(c, "Add the line \"ip_source yes\" to the package file, and restart the package. Or "
	       "let the service listen only on the package's address.");
	return true;
}

static bool port_blocked(const struct drill_case *c)
{
	const char *rule = drill_fact_first(c->seen, "rule");
	const char *port = drill_fact_first(c->seen, "blocked");
	bool local = drill_fact(c->seen, "local", "served");

	if (!rule || !port || !(local || drill_fact(c->seen, "local", "listens")) ||
	    strstr(base_json_text(c->step, "seen"), PHRASE_PROBE_HTTP) ||
	    strstr(base_json_text(c->step, "seen"), CURL_HTTP_ERROR))
		return false;
	cause(c, "A firewall blocks %sport %.*s on %s: the service %s there, but another node does "
	      "not reach it.", strstr(port, "/udp") ? "UDP " : "", (int)strcspn(port, "/"), port,
	      c->node, local ? "answers" : "listens");
	remedy(c, "Open the port in the firewall of %s, and in the rules that it loads at boot.",
	       c->node);
	if (drill_fact(c->seen, "manager", "firewalld"))
		command(c, "cmexec %s 'firewall-cmd --permanent --add-port %s && firewall-cmd "
			"--reload'", c->node, port);
	else if (drill_fact(c->seen, "manager", "ufw"))
		command(c, "cmexec %s ufw prepend allow %s", c->node, port);
	else
		command(c, "cmexec %s %s", c->node, drill_fact(c->seen, "rule", rule));
	append(json_object_get(c->step, "evidence"), "%s", rule);
	return true;
}

bool drill_network_blame(const struct drill_case *c)
{
	return port_is_udp(c) || client_looped(c) || source_wrong(c) || port_blocked(c);
}

bool drill_network_deaf(const struct drill_case *c)
{
	const char *port = drill_fact_first(c->seen, "asked");
	const char *listener = drill_fact_first(c->seen, "listener");
	const char *socket = drill_fact_first(c->seen, "socket");

	if (!drill_fact(c->seen, "local", "deaf"))
		return false;
	if (port && !listener) {
		cause(c, "Nothing listens on port %s of the client's address on %s.", port,
		      c->node);
		remedy(c, "Correct the client's port, or the service's settings on %s. If the "
		       "service only needs more time, give it a service_probe.", c->node);
		return true;
	}
	if (port)
		cause(c, "On %s the service listens on %s, and not on the package's address.",
		      c->node, listener);
	else if (socket)
		cause(c, "On %s the service has port %s on %s, and no port on the package's "
		      "address.", c->node, socket, drill_fact(c->seen, "socket", socket));
	else
		return false;
	remedy(c, "Let the service listen on the package's address, or on all addresses. Copy that "
	       "setting to all nodes with tocsin copy, and restart the package.");
	return true;
}

void drill_network_rule_out(const struct drill_case *c, json_t *list)
{
	const char *place = base_json_text(c->step, "client_node");
	json_t *evidence = json_object_get(c->step, "evidence");

	if (drill_fact(c->seen, "local", "passing"))
		append(evidence, "the client on %s was served again a moment later", place);
	if (drill_fact(c->seen, "local", "served"))
		append(evidence, "the same client is served when it runs on %s itself", c->node);
	if (drill_fact(c->seen, "local", "unserved"))
		append(evidence, "the same client also fails when it runs on %s itself", c->node);
	drill_each_fact(c->seen, "silent", address)
		append(evidence, "%s does not answer ping from %s", address, place);
	drill_each_fact(c->seen, "closed", port)
		append(evidence, "%s has a rule against port %s, which the client may not need: %s",
		       c->node, port, drill_fact(c->seen, "closed", port));
	if (drill_fact(c->seen, "local", "listens"))
		append(list, "the service listens on the package's address on %s", c->node);
	drill_each_fact(c->seen, "pinged", address)
		append(list, "%s answers ping from %s", address, place);
	if (drill_fact(c->seen, "local", "unfiltered"))
		append(list, "no rule of nftables or iptables on %s was found against its ports",
		       c->node);
	if (drill_fact(c->seen, "local", "answers"))
		append(list, "its UDP answers arrive on %s from the package's address", place);
}
