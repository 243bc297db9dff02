// SPDX-License-Identifier: GPL-2.0-or-later
/* The answer, before any evidence: what is the matter, and how long was it out of service? */
#include "story_fence.h"
#include "story_recovery.h"
#include "story_split.h"

#include <stdio.h>
#include <string.h>

#include <incident/incident.h>
#include <pkg/pkg.h>

#define OTHERS_MAX	6
#define SAME_US		(500 * (s64)US_PER_MS)

static const char *from(const struct story_case *c)
{
	return c->from ? c->from : "its node";
}

static const char *why(const struct story_case *c, const struct story_record *record)
{
	/* After an interrupted cmhaltcl the cluster goes on, and the package can move. */
	if (record->reason == PKG_WHY_CLUSTER_HALT && !strcmp(c->kind, "move"))
		return "a halt of the cluster was requested";
	return incident_reason(record->reason, story_reason(c, record));
}

static void set_headline(struct story_case *c, const char *text)
{
	json_object_set_new(c->story, "headline", utf8_string(text));
}

/* A reason with a colon of its own goes into brackets. */
static void colons_unchain(char *text, size_t size)
{
	char *first = strstr(text, ": ");
	size_t end = strlen(text) - 1;

	if (!first || !strstr(first + 1, ": ") || end + sizeof(").") > size)
		return;
	first[0] = ' ';
	first[1] = '(';
	base_str_copy(text + end, size - end, ").");
}

/* Where a start has failed last; it need not be where the package ran before. NULL: nowhere. */
static const char *start_node(const struct story_case *c)
{
	for (size_t i = (size_t)(c->last - c->first) + 1; i-- > 0;)
		if (story_failed_start(c, c->first + i))
			return story_failed_start(c, c->first + i);
	return NULL;
}

/* The record of a start has the reason of the halt before it. */
static const struct story_record *cause_of(const struct story_case *c)
{
	return !c->before && c->first < c->last && !strcmp(c->first->state, "starting") ?
	       c->first + 1 : c->first;
}

/* It was healthy, and was halted for the sake of another package, or for want of one. */
static bool was_taken_along(const struct story_case *c)
{
	const struct story_record *record = cause_of(c);

	switch (record->reason) {
	case PKG_WHY_DEPENDENCY:
		return story_reason(c, record) == record->text;
	case PKG_WHY_FAILBACK:
	case PKG_WHY_EXCLUDED:
	case PKG_WHY_CAPACITY:
	case PKG_WHY_DRAGGED:
	case PKG_WHY_PREFERENCE:
	case PKG_WHY_EVACUATION:
		return true;
	default:
		return false;
	}
}

static void headline_planned(struct story_case *c, char *text, size_t size)
{
	if (!strcmp(c->kind, "move"))
		snprintf(text, size, "Package %s was moved from %s to %s: %s.", c->package, from(c),
			 story_to(c), why(c, c->first));
	else
		snprintf(text, size, "Package %s was %s on %s: %s.", c->package,
			 strcmp(c->kind, "start") ? "restarted" : "started", story_to(c),
			 why(c, c->first));
}

static void headline_running(struct story_case *c, char *text, size_t size)
{
	const char *to = story_to(c), *target = base_json_text(c->item, "lost_target");
	const char *runs = story_holds(c) ? "runs" : "was started";
	const char *now = story_holds(c) ? " now" : "";
	const char *plan = c->first->in_place ? "restart" : "move";

	if (c->lost && !strcmp(c->lost, to))
		snprintf(text, size, "Package %s %s on %s again, after that node %s.",
			 c->package, runs, to, story_recovery_has_reset(c) ?
			 "reset itself for a failed halt" : "was lost");
	else if (story_recovery_has_reset(c))
		snprintf(text, size, "Package %s %s on %s%s, because it could not be halted on %s, "
			 "and that node reset itself.", c->package, runs, to, now, c->lost);
	else if (c->lost)
		snprintf(text, size, "Package %s %s on %s%s, because node %s was lost.",
			 c->package, runs, to, now, c->lost);
	else if (!strcmp(c->kind, "move_failed") && *target)
		snprintf(text, size, "Package %s %s on %s: it was to %s, but node %s was lost.",
			 c->package, runs, to, plan, target);
	else if (!strcmp(c->kind, "move_failed"))
		snprintf(text, size, "Package %s %s on %s: it was to %s, but its start on %s "
			 "failed.", c->package, runs, to, plan, start_node(c) ?: "the other node");
	else if (!json_is_false(json_object_get(c->story, "planned")))
		headline_planned(c, text, size);
	else if (was_taken_along(c))
		snprintf(text, size, "Package %s %s on %s%s, after it was halted on %s: %s.",
			 c->package, runs, to, now, from(c), why(c, cause_of(c)));
	else if (!strcmp(c->kind, "restart"))
		snprintf(text, size, "Package %s was restarted on %s after it failed there: %s.",
			 c->package, to, why(c, cause_of(c)));
	else
		snprintf(text, size, "Package %s %s on %s%s, because it failed on %s: %s.",
			 c->package, runs, to, now, from(c), why(c, cause_of(c)));
}

static void headline_down(struct story_case *c, char *text, size_t size)
{
	const char *is = story_holds(c) ? "is" : "was", *lost = base_json_text(c->story, "lost");
	const char *on = *c->last->instance ? " on " : "", *instance = c->last->instance;

	if (!strcmp(c->kind, "halt_failed") && story_holds(c) &&
	    (!c->status || base_json_is(story_live(c), "state", "halt_aborted")))
		snprintf(text, size, "Package %s is down%s%s: it could not be halted on %s, and is "
			 "not started elsewhere, because parts of it may still run there.",
			 c->package, on, instance, c->to ?: from(c));
	else if (!strcmp(c->kind, "halt_failed"))
		snprintf(text, size, "Package %s could not be halted on %s.", c->package,
			 c->to ?: from(c));
	else if (!strcmp(c->kind, "start_failed"))
		snprintf(text, size, "Package %s %s down%s%s: its start on %s failed.", c->package,
			 is, on, instance, start_node(c) ?: "an unrecorded node");
	else if (!strcmp(c->kind, "disabled"))
		snprintf(text, size, "Package %s %s down and disabled: it caused too many node "
			 "resets.", c->package, is);
	else if (!strcmp(c->kind, "halt"))
		snprintf(text, size, "Package %s was halted%s%s: %s.", c->package, on, instance,
			 why(c, c->last));
	else if (!strcmp(c->kind, "under_way"))
		snprintf(text, size, "Package %s %s %s%s%s%s.", c->package, is, c->last->state,
			 c->to ? " on " : on, c->to ?: instance,
			 story_holds(c) ? "; this is still in progress" : "");
	else if (*lost)
		snprintf(text, size,
			 "Package %s %s down%s%s, because node %s was lost.",
			 c->package, is, on, instance, lost);
	else if (*instance || c->first->reason == PKG_WHY_DEPENDENCY || was_taken_along(c))
		snprintf(text, size, "Package %s %s down%s%s: %s.", c->package, is, on, instance,
			 why(c, cause_of(c)));
	else
		snprintf(text, size, "Package %s %s down, because it failed on %s: %s.", c->package,
			 is, from(c), why(c, cause_of(c)));
}

static void headline(struct story_case *c)
{
	char text[1000];

	if (!c->package && story_split_happened(c))
		snprintf(text, sizeof(text), "Node %s was taken for lost.", c->lost);
	else if (!c->package)
		snprintf(text, sizeof(text), "Node %s was lost.%s", c->lost,
			 base_json_flag(c->found, "elsewhere") ? "" : " No package ran on it.");
	else if (!strcmp(c->last->state, "running"))
		headline_running(c, text, sizeof(text));
	else
		headline_down(c, text, sizeof(text));
	if (json_is_false(json_object_get(c->story, "planned")))
		colons_unchain(text, sizeof(text));
	set_headline(c, text);
}

static void say_others(struct story_case *c)
{
	const json_t *item,
		*all = json_object_get(json_object_get(c->found, "incident"),
				       "packages");
	json_auto_t *told = json_object();
	char names[400] = "";
	size_t at;

	json_array_foreach(all, at, item) {
		const char *name = base_json_text(item, "name");
		size_t used = strlen(names), count = json_object_size(told);

		if (!strcmp(name, c->package) || json_object_get(told, name) || count > OTHERS_MAX)
			continue;
		utf8_object_set_new(told, name, json_true());
		snprintf(names + used, sizeof(names) - used, "%s%s", used ? ", " : "",
			 count < OTHERS_MAX ? name : "and more (tocsin why --list)");
	}
	if (*names)
		story_say(c, "answer", "The same incident affected %s.", names);
}

/* The pause begins before the package's halt.  Return: false if the guest has not migrated. */
static bool say_migrated(struct story_case *c)
{
	const struct story_event *end = !c->first ? NULL :
		story_newest(c->events, "migration-end", "package", c->package,
			     c->first->at_us - SAME_US, c->last->at_us + SAME_US);
	char span[24];

	if (!end || c->lost || story_number(end, "run") != c->last->run)
		return false;
	story_span((u32)story_number(end, "pause_ms") * (s64)US_PER_MS, span);
	story_say(c, "answer", "Its guest was migrated without a boot, and paused for about %s.",
		  span);
	return true;
}

static void say_not_migrated(struct story_case *c)
{
	const struct story_event *failure = !c->package || !c->last ? NULL :
		story_newest(c->events, "migration-failed", "package", c->package, c->last->at_us,
			     INT64_MAX);

	if (failure && story_number(failure, "run") == c->last->run)
		story_say(c, "answer", "A later migration to %s has failed: %s.",
			  story_field(failure, "peer"), story_field(failure, "text"));
}

void story_outage(struct story_case *c)
{
	const json_t *outage = json_object_get(c->item, "outage_us");
	const char *instance = base_json_text(c->item, "instance");
	char span[24];

	if (!outage)
		return;
	if (story_split_happened(c) || say_migrated(c))
		return say_others(c);
	story_span(story_sane(json_integer_value(outage)), span);
	if (json_is_integer(outage) && *instance)
		story_say(c, "answer", "Its instance on %s was away for about %s.", instance, span);
	else if (json_is_integer(outage) && story_fence_may_have_served(c))
		story_say(c, "answer", "It was out of service for up to %s. If %s was only cut "
			  "off, it served until it was switched off.", span, c->lost);
	else if (json_is_integer(outage))
		story_say(c, "answer", "It was out of service for about %s; some clients may have "
			  "waited longer.", span);
	else if (base_json_int(c->item, "up_us"))
		story_say(c, "answer", "How long it was out of service is not recorded.");
	else if (!*instance && story_holds(c) && strcmp(c->kind, "under_way") &&
		 !*base_json_text(story_live(c), "node"))
		story_say(c, "answer", "Clients get no answer until it is started again.");
	if (json_object_get(c->item, "earlier"))
		story_say(c, "answer", "It had been down before that already: %s.",
			  base_json_text(c->item, "earlier"));
	say_others(c);
}

/* ---- why this node ---- */

/* The record keeps a command as its reason when the node dies during the halt. */
static bool was_commanded(const struct story_case *c)
{
	return c->last->reason == PKG_WHY_ADMIN && strcmp(c->kind, "move_failed") &&
	       !(c->lost && c->first->reason == PKG_WHY_ADMIN);
}

static void say_passed(struct story_case *c, const char *passed)
{
	static const struct {
		const char *word;
		const char *text;
	} reasons[] = {
		{ "down", "was not a member" },
		{ "disabled", "was not allowed to run it: switching was disabled for it there" },
		{ "standby", "was in standby" },
		{ "unable", "could not take it" },
		{ "placement", "could not take it, or dependencies or capacities ruled it out" },
	};
	char all[500] = "";
	size_t used = 0;

	while (*passed && used < sizeof(all)) {
		size_t name = strcspn(passed, ":,"), word = 0;
		const char *text = "was passed over";

		if (passed[name] == ':')
			word = strcspn(passed + name + 1, ",");
		for (size_t i = 0; i < sizeof(reasons) / sizeof(reasons[0]); i++)
			if (word == strlen(reasons[i].word) &&
			    !memcmp(passed + name + 1, reasons[i].word, word))
				text = reasons[i].text;
		used += (size_t)snprintf(all + used, sizeof(all) - used, "%s%.*s %s",
					 used ? "; " : "", (int)name, passed, text);
		passed += name + (passed[name] == ':' ? word + 1 : 0);
		passed += *passed == ',';
	}
	story_say(c, "placed", "%s is next in the node list of %s: %s.", c->to, c->package, all);
}

/* @scores: "n1:down,n2:1000" */
static void say_scores(struct story_case *c, const char *scores)
{
	char all[500] = "";
	size_t used = 0;

	for (; *scores && used + 3 < sizeof(all); scores++) {
		all[used++] = *scores;
		if (*scores == ':' || *scores == ',')
			all[used++] = ' ';
	}
	if (was_commanded(c))
		story_say(c, "placed", "An administrator had the replica on %s promoted. The "
			  "scores were %s.", c->to, all);
	else
		story_say(c, "placed", "The replica on %s was promoted, because no other that "
			  "could take over had a higher score (%s).", c->to, all);
}

static void say_placed(struct story_case *c)
{
	char run[24];

	if (!c->package || !c->to || strcmp(c->last->state, "running"))
		return;
	snprintf(run, sizeof(run), "%lld", (long long)c->last->run);
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us < c->first->at_us - SAME_US ||
		    event->at_us > c->last->at_us + SAME_US ||
		    !story_is(event, "package-placed") || !story_has(event, "owner", c->to) ||
		    !story_has(event, "package", c->package) || !story_has(event, "run", run))
			continue;
		if (story_has(event, "policy", "min_package_node"))
			story_say(c, "placed", "%s ran the fewest packages of the nodes that could "
				  "take it.", c->to);
		else if (story_has(event, "policy", "score"))
			say_scores(c, story_field(event, "passed"));
		else if (story_has(event, "policy", "multi_node"))
			story_say(c, "placed", "%s is started on each of its nodes.", c->package);
		else if (!strncmp(story_field(event, "policy"), "site_", 5))
			story_say(c, "placed", "%s prefers the site in which it ran last, then the "
				  "order of its node list.", c->package);
		else if (story_has(event, "passed", "-"))
			story_say(c, "placed", "%s is first in the node list of %s.", c->to,
				  c->package);
		else if (!strcmp(c->kind, "move_failed") && !strcmp(c->to, from(c)))
			story_say(c, "placed", "%s went back to where it came from.", c->package);
		else if (was_commanded(c))
			story_say(c, "placed", "A command of an administrator has placed it on %s.",
				  c->to);
		else if (!strstr(story_field(event, "passed"), ":command"))
			say_passed(c, story_field(event, "passed"));
		return;
	}
	story_say(c, "placed", "Why %s was chosen is not recorded.", c->to);
}

void story_answer(struct story_case *c)
{
	headline(c);
	story_outage(c);
	say_not_migrated(c);
	say_placed(c);
}
