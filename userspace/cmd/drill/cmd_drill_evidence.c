// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_evidence.h"
#include "cmd_drill_cause.h"
#include "cmd_drill_facts.h"
#include "cmd_drill_network.h"
#include "cmd_drill_survey.h"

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

	if (!drill_is_member(drill, node) || view_is(step, "fault", "disturbed") ||
	    view_is(step, "fault", "no_client"))
		return seen;
	cmd_progress("looking for the cause on %s", node);
	json_object_update_new(seen, output_of(drill, node));
	drill_fact_add(seen, "line", view_text(step, "seen"), "");
	drill_network_look(drill, step, seen);
	/* The client may fail because the service has other sockets there. */
	if (view_is(step, "fault", "client") && strcmp(node, drill->home))
		drill_survey(drill, node);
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
	}
	drill_cause_find(&c);
	if (json_object_get(step, "ruled_out") && json_array_size(drill->warnings))
		drill_set(step, "remedy", "First follow the warnings below. %s",
			  view_text(step, "remedy"));
	if (view_is(step, "action", "check") && view_is(step, "fault", "client"))
		drill_set(step, "remedy", "Nothing was interrupted. %s", view_text(step, "remedy"));
	json_decref(c.needs);
	json_decref(c.bad);
	json_decref(c.good);
}
