// SPDX-License-Identifier: GPL-2.0-or-later
#include "story_problem.h"
#include "problem_fence.h"
#include "problem_frozen.h"
#include "problem_observed.h"
#include "problem_probe.h"
#include "problem_remedy.h"
#include "story_error.h"

#include <conf/conf.h>

#define TEXT_MAX	400
#define URGENT_MAX	2
/* The field command of a problem is a command line. These begin one that only shows something. */
#define VERB_STATUS	"tocsin status"
#define VERB_WHY	"tocsin why"

/* @present: the question is not about one incident of the past; @stepped: the next step is set */
struct telling {
	struct story_case *c;
	bool present, stepped;
};

void story_advise(struct story_case *c, const char *command, const char *text)
{
	if (*text && !base_json_find(json_object_get(c->story, "todo"), "command", command))
		story_todo(c, *command ? command : NULL, "%s", text);
}

static bool begins_with(const char *text, const char *head)
{
	return !strncmp(text, head, strlen(head));
}

/* A service outside the cluster has its own advice, and a look at the status repairs nothing. */
static bool has_next_step(const struct story_case *c, const json_t *problem)
{
	const json_t *package = base_json_named(json_object_get(c->status, "packages"),
						base_json_text(problem, "object"));

	if (json_object_get(package, "outside"))
		return false;
	return json_object_get(problem, "error") ||
	       (problem_has(problem, PROBLEM_OUTAGE) &&
		!begins_with(base_json_text(problem, "command"), VERB_STATUS));
}

static void advise(struct telling *t, const json_t *problem, bool urgent)
{
	const char *command = base_json_text(problem, "command");
	json_t *todo = json_object_get(t->c->story, "todo");
	size_t count = json_array_size(todo);

	story_advise(t->c, begins_with(command, VERB_WHY) ? "" : command,
		     base_json_text(problem, "remedy"));
	if (t->stepped || count == json_array_size(todo) ||
	    !(urgent || has_next_step(t->c, problem)))
		return;
	json_array_insert(todo, 0, json_array_get(todo, count));
	json_array_remove(todo, count + 1);
	t->stepped = true;
}

/* The story has told the error, so the sentence leaves it out. */
static void say_without_error(struct story_case *c, const json_t *problem)
{
	const char *text = base_json_text(problem, "text"), *why = base_json_text(problem, "why");
	const char *rest = why + strlen(base_json_text(problem, "error"));

	story_say(c, "now", "%.*s%s%s.", (int)(strlen(text) - strlen(why) - strlen(": ")), text,
		  *rest ? ": " : "", *rest ? rest + strlen("; ") : "");
}

/* Nothing is taken over meanwhile, and no incident is recorded yet. */
static bool is_fence_blocked(const json_t *problem)
{
	return base_json_is(problem, "id", "fence_blocked");
}

/* @foreign: the headline is about another package */
static void say_problem(struct telling *t, const json_t *problem, bool foreign)
{
	const char *text = base_json_text(problem, "text");
	const char *error = base_json_text(problem, "error");
	bool told = *error && !foreign && story_error_is_in(t->c->story, error);
	bool urgent = t->present && !told && !(foreign && t->stepped) &&
		      (*error || problem_is_frozen(problem) || is_fence_blocked(problem) ||
		       (foreign ? problem_has(problem, PROBLEM_OUTAGE) :
				  problem_awaits_probe(problem))) &&
		      json_array_size(json_object_get(t->c->story, "urgent")) < URGENT_MAX;

	if (told)
		say_without_error(t->c, problem);
	else
		story_say(t->c, urgent ? "urgent" : "now", "%s%s", text,
			  *text && text[strlen(text) - 1] == '.' ? "" : ".");
	advise(t, problem, urgent);
}

static void say_switches(struct story_case *c, const json_t *package)
{
	struct problem_enabling enabling;
	char text[TEXT_MAX];
	const json_t *node;
	size_t at;

	json_array_foreach(json_object_get(package, "nodes"), at, node) {
		const char *name = base_json_text(node, "name"), *until = problem_until(node);

		if (!json_is_false(json_object_get(node, "switching")))
			continue;
		base_str_print(text, sizeof(text), "Switching is disabled for %s", c->package);
		story_say_on(c, "now", text, name, ": it cannot start there %s%s.",
			     until ? "until " : "now", until ?: "");
		enabling = problem_enabling_of(package, node);
		base_str_print(text, sizeof(text), "If %s %s fit for it, let it run there again.",
			       enabling.nodes, strcmp(enabling.nodes, name) ? "are" : "is");
		story_advise(c, enabling.command, text);
	}
}

static bool is_own(const json_t *problem, const json_t *package)
{
	const char *object = base_json_text(problem, "object");

	return base_json_is(problem, "kind", "package") &&
	       (base_json_is(package, "name", object) ||
		base_json_is(package, "primary_of", object));
}

static bool needs_repair(const json_t *problem)
{
	return problem_awaits_probe(problem) || problem_is_frozen(problem) ||
	       problem_is_observed(problem) ||
	       base_json_is(problem, "id", "package_halt_failed") ||
	       base_json_is(problem, "id", "package_failed") ||
	       base_json_is(problem, "id", "package_down");
}

/* Those with an error first: the others may only wait for them. */
static json_t *others_of(const struct story_case *c, const json_t *problems, const json_t *package,
			 bool needed)
{
	json_t *others = json_array(), *problem;
	size_t at, errors = 0;

	json_array_foreach(problems, at, problem) {
		if (!needs_repair(problem) || is_own(problem, package) ||
		    needed != (package && problem_concerns(problem, c->status, c->package)))
			continue;
		if (json_object_get(problem, "error"))
			json_array_insert(others, errors++, problem);
		else
			json_array_append(others, problem);
	}
	return others;
}

/* Of what only other nodes know, a story tells the frozen packages and the observed faults. */
static json_t *problems_of(const struct story_case *c, const struct story_question *question)
{
	json_auto_t *known_here = problem_list(c->status, NULL);
	json_t *problems = problem_frozen_list(c->status, question->reports), *problem;
	size_t at;

	json_array_foreach(known_here, at, problem)
		if (!problem_is_frozen(problem) && !problem_is_observed(problem))
			json_array_append(problems, problem);
	problem_find_observed(&(struct problem_search){ c->status, c->status, question->reports,
							problems });
	return problems;
}

void story_problems(struct story_case *c, const json_t *package,
		    const struct story_question *question)
{
	json_auto_t *problems = problems_of(c, question);
	json_auto_t *fencing = problem_fence_list(c->status, question->reports);
	json_auto_t *needed = others_of(c, problems, package, true);
	json_auto_t *others = others_of(c, problems, package, false);
	struct telling t = { c, !question->incident, false };
	const json_t *problem;
	size_t at;

	json_array_foreach(fencing, at, problem)
		if (is_fence_blocked(problem) ||
		    (base_json_is(problem, "id", "fence_impossible") &&
		     base_json_is(problem, "object", base_json_text(c->story, "lost"))))
			say_problem(&t, problem, true);
	json_array_foreach(needed, at, problem)
		say_problem(&t, problem, true);
	/* story_outside() has told of a service outside the cluster. */
	json_array_foreach(problems, at, problem)
		if (is_own(problem, package) && !base_json_is(problem, "id", "service_outside") &&
		    !base_json_is(problem, "id", "no_failover_node"))
			say_problem(&t, problem, false);
	/* The newest incident must not hide another package that a fault keeps down. */
	json_array_foreach(others, at, problem)
		if (!question->package && !question->incident)
			say_problem(&t, problem, true);
	/* That outage matters more than a missing spare node. */
	json_array_foreach(problems, at, problem)
		if (is_own(problem, package) && base_json_is(problem, "id", "no_failover_node"))
			say_problem(&t, problem, false);
	say_switches(c, package);
}
