// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_evidence.h"
#include "cmd_drill_cause.h"
#include "cmd_drill_client.h"
#include "cmd_drill_facts.h"

#include <conf/conf_service.h>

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
	return !strcmp(host, "*") || !strcmp(host, "0.0.0.0") || drill_fact(needs, "address", host);
}

static void network_look(struct drill *drill, const json_t *step, json_t *seen)
{
	const char *node = view_text(step, "failed_on");
	json_auto_t *needs = drill_facts_all(drill);
	struct conf_probe probe;
	char port[8];

	if (!conf_probe_parse(drill->probe, strlen(drill->probe), &probe) && probe.port) {
		base_str_print(port, sizeof(port), "%u", probe.port);
		json_object_del(needs, "port");
		drill_fact_add(needs, "port", port, "");
	}
	if (json_object_size(json_object_get(needs, "port")) == 1)
		json_object_set(seen, "port", json_object_get(needs, "port"));
	json_object_update_new(seen, drill_facts_ask(drill, node, "network", needs));
	if (!view_is(step, "fault", "client"))
		return;
	/* A client that is served by now has met a passing error, and no firewall. */
	if (drill_client_try(drill, view_text(step, "client_node")).served)
		return;
	if (drill_client_try(drill, node).served)
		drill_fact_add(seen, "local", "served", "");
	drill_each_fact(seen, "listener", listener)
		if (accepts(listener, needs) && (probe.port || drill_fact_first(seen, "rule")))
			drill_fact_add(seen, "local", "listens", "");
	if (probe.port && !drill_fact_first(seen, "local"))
		drill_fact_add(seen, "local", "deaf", "");
	json_object_update_new(seen, drill_facts_ask(drill, view_text(step, "client_node"), "ping",
						     needs));
}

/* Return: what the packages have printed there since the step began, or NULL. */
static json_t *output_of(struct drill *drill, const char *node)
{
	json_auto_t *needs = drill_facts_all(drill);

	if (json_object_update(needs, json_object_get(drill->marks, node)))
		return NULL;
	return drill_facts_ask(drill, node, "output", needs);
}

json_t *drill_evidence_secure(struct drill *drill, const json_t *step)
{
	const char *node = view_text(step, "failed_on");
	json_t *seen = json_object();

	if (!drill_is_member(drill, node) || view_is(step, "fault", "disturbed"))
		return seen;
	cmd_progress("looking for the cause on %s", node);
	json_object_update_new(seen, output_of(drill, node));
	drill_fact_add(seen, "line", view_text(step, "seen"), "");
	network_look(drill, step, seen);
	return seen;
}

void drill_explain(struct drill *drill, json_t *step, json_t *seen)
{
	struct drill_case c = {
		.step = step, .package = drill->name, .node = view_text(step, "failed_on"),
		.needs = drill_facts_all(drill), .seen = seen,
	};

	if (view_is(step, "action", "move") && strcmp(c.node, drill->home) &&
	    !strcmp(drill_owner(drill, drill->name), drill->home)) {
		json_auto_t *usual = output_of(drill, drill->home);

		drill_usual_drop(seen, usual);
	}
	drill_suspects_add(&c);
	if (json_object_size(seen))
		c.bad = drill_facts_ask(drill, c.node, "compare", c.needs);
	if (c.bad && strcmp(c.node, drill->home) && drill_is_member(drill, drill->home)) {
		json_auto_t *more = json_deep_copy(c.needs);

		c.model = drill->home;
		drill_each_fact(c.bad, "unresolved", name)
			drill_fact_add(more, "library", name, "");
		c.good = drill_facts_ask(drill, c.model, "compare", more);
		/* ldd misses a library on both nodes if the service sets its own search path. */
		drill_each_fact(c.good, "library", name)
			drill_fact_add(c.needs, "library", name, "");
	}
	drill_cause_find(&c);
	json_decref(c.needs);
	json_decref(c.bad);
	json_decref(c.good);
}
