// SPDX-License-Identifier: GPL-2.0-or-later
/* When did it break, who noticed when, and what took how long until it was up again? */
#include "story_fence.h"
#include "story_recovery.h"

#include <stdio.h>
#include <string.h>

#include <member/member.h>
#include <pkg/pkg.h>

/* How far back a word about a lost node may be from the moment that it was excluded. */
#define NOTICE_US	(120 * 1000 * (s64)US_PER_MS)

#define SAME_US		(500 * (s64)US_PER_MS)

struct phase {
	const char *name;
	s64 from_us;
	s64 to_us;
	const char *text;
};

static s64 at(const struct story_event *event)
{
	return event ? event->at_us : STORY_UNKNOWN;
}

static const struct story_event *earlier(const struct story_event *one,
					 const struct story_event *other)
{
	if (!one || !other)
		return one ? one : other;
	return other->at_us < one->at_us ? other : one;
}

/* ---- a node was lost ---- */

/* A node that has rebooted during an isolation is heard before its old incarnation is excluded. */
static const struct story_event *last_heard(const struct story_case *c, const char *incarnation,
					    s64 until_us)
{
	for (size_t i = c->events->count; i-- > 0;) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us <= until_us && story_is(event, "peer-heard") &&
		    story_has(event, "peer", c->lost) &&
		    (!*incarnation || story_has(event, "incarnation", incarnation)))
			return event;
	}
	return NULL;
}

static void notice(struct story_case *c, const char *incarnation, s64 until_us)
{
	const struct story_events *all = c->events;
	s64 from_us = until_us - NOTICE_US;
	const struct story_event *over = story_isolation_during(c, from_us, until_us);
	const struct story_event *heard = last_heard(c, over ? incarnation : "", until_us);
	const struct story_event *silent, *gasp;

	if (over)
		from_us -= story_number(over, "outage_ns") / 1000;
	if (heard && heard->at_us > from_us)
		from_us = heard->at_us;
	silent = story_first(all, "peer-silent", "peer", c->lost, from_us, until_us);
	gasp = story_first(all, "peer-gasp", "peer", c->lost, from_us, until_us);
	c->notice = earlier(gasp, silent);
	c->noticed_us = at(c->notice);
	c->broken_us = c->noticed_us;
	if (c->notice && c->notice == silent)
		c->broken_us -= story_number(silent, "age_ns") / 1000;
}

/* A node may be lost while it halts the package, which is after the first record. */
static const struct story_event *exclusion(const struct story_case *c, s64 until_us)
{
	const struct story_event *own = story_event_of(c->events,
						       json_object_get(c->found, "exclusion"));
	s64 from_us = c->before ? c->before->at_us : until_us - 10 * NOTICE_US;

	if (own && story_has(own, "peer", c->lost))
		return own;
	own = story_newest(c->events, "excluded", "peer", c->lost, from_us,
			   c->last ? c->last->at_us : until_us);
	/* Each view repeats an exclusion while its wait lasts, even if the node is back. */
	if (own && *story_field(own, "incarnation"))
		own = story_first(c->events, "excluded", "incarnation",
				  story_field(own, "incarnation"), from_us, own->at_us);
	return own;
}

static void lost_times(struct story_case *c)
{
	s64 until_us = c->first ? c->first->at_us : c->agreed_us;
	const struct story_event *out = exclusion(c, until_us), *fenced;

	if (out)
		until_us = out->at_us;
	notice(c, out ? story_field(out, "incarnation") : "", until_us);
	/* The first member that has agreed, not the last one to say so. */
	if (out)
		out = story_first(c->events, "excluded", "epoch", story_field(out, "epoch"),
				  until_us - NOTICE_US, until_us);
	c->agreed_us = out ? out->at_us : until_us;
	if (!out)
		return;
	fenced = story_fence_end(c);
	if (fenced && fenced->at_us > out->at_us) {
		c->safe_us = at(story_first(c->events, "node-safe", "peer", c->lost, out->at_us,
					    fenced->at_us + story_number(out, "wait_ns") / 500 +
					    NOTICE_US));
		return;
	}
	/* The wait has ended by the node's return, or by a change of the configuration. */
	if (!fenced && story_fence_failed(c)) {
		c->safe_us = at(story_first(c->events, "node-safe", "incarnation",
					    story_field(out, "incarnation"), out->at_us,
					    INT64_MAX));
		return;
	}
	c->safe_us = story_number(out, "wait_ns") ? at(story_first(c->events, "node-safe", "peer",
		     c->lost, out->at_us, out->at_us + story_number(out, "wait_ns") / 500 +
		     4 * SAME_US)) : out->at_us;
}

/* ---- a package failed, or was asked to go ---- */

/* When the package's node lost the subnet for which the package failed. */
static const struct story_event *subnet_loss(const struct story_case *c, s64 from_us)
{
	const struct story_event *verdict = story_newest(c->events, "package-subnet", "package",
							 c->package, from_us, c->last->at_us);

	for (const struct story_event *event = verdict; event && event > c->events->event; ) {
		event--;
		if (story_is(event, "subnet-down") && !strcmp(event->node, verdict->node) &&
		    story_has(event, "subnet", story_field(verdict, "subnet")))
			return event;
	}
	return NULL;
}

/* The first of the faults since the storage was last up. */
static const struct story_event *storage_loss(const struct story_case *c, s64 from_us)
{
	const struct story_event *up = story_newest(c->events, "storage-up", "package", c->package,
						    from_us, c->first->at_us);

	return story_first(c->events, "storage-down", "package", c->package,
			   up ? up->at_us : from_us, c->last->at_us);
}

/* Another node's clock may put the halt of an earlier run after the start of this one. */
static s64 run_begin(const struct story_case *c)
{
	s64 from_us = c->before->at_us;

	for (size_t i = 0; i < c->events->count && !*c->before->instance; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us >= from_us && event->at_us < c->first->at_us &&
		    (story_is(event, "package-halt") || story_is(event, "package-halted")) &&
		    story_has(event, "package", c->package) &&
		    story_number(event, "run") < c->before->run)
			from_us = event->at_us + 1;
	}
	return from_us;
}

static void halt_times(struct story_case *c)
{
	s64 from_us = c->before ? run_begin(c) : c->first->at_us;
	const struct story_event *halt, *exit = NULL;

	if (c->first->reason == PKG_WHY_SERVICE)
		exit = story_newest(c->events, "service-exit", "package", c->package, from_us,
				    c->first->at_us);
	/* Two daemons tell it: the first knew it first. */
	if (exit)
		exit = story_first(c->events, "service-exit", "package", c->package,
				   exit->at_us - SAME_US, exit->at_us);
	if (c->first->reason == PKG_WHY_SUBNET)
		exit = subnet_loss(c, from_us);
	if (c->first->reason == PKG_WHY_DISKS || c->first->reason == PKG_WHY_STORAGE)
		exit = storage_loss(c, from_us);
	halt = story_first(c->events, "package-halt", "package", c->package, from_us,
			   c->last->at_us);
	c->notice = exit;
	c->noticed_us = at(exit);
	c->agreed_us = at(halt);
	c->broken_us = exit ? exit->at_us : halt ? halt->at_us : STORY_UNKNOWN;
	c->safe_us = halt ? at(story_first(c->events, "package-halted", "package", c->package,
					   halt->at_us, c->last->at_us)) : STORY_UNKNOWN;
}

static void start_times(struct story_case *c)
{
	s64 from_us = c->before ? c->before->at_us : c->first->at_us;

	if (c->before && c->before->run == c->last->run)
		return;
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us < from_us || event->at_us > c->last->at_us + SAME_US ||
		    !story_has(event, "package", c->package) ||
		    (*c->last->instance && strcmp(event->node, c->last->instance)) ||
		    story_number(event, "run") != c->last->run)
			continue;
		if (story_is(event, "package-start") && c->start_us == STORY_UNKNOWN)
			c->start_us = event->at_us;
		if (story_is(event, "package-started") && story_has(event, "outcome", "0") &&
		    !strcmp(c->last->state, "running") && c->up_us == STORY_UNKNOWN)
			c->up_us = event->at_us;
	}
	if (c->up_us == STORY_UNKNOWN && !strcmp(c->last->state, "running"))
		c->up_us = c->last->at_us;
}

/* ---- phases ---- */

static size_t longest(const struct phase *phase, size_t count)
{
	size_t best = 0;

	for (size_t i = 1; i < count; i++)
		if (phase[i].to_us - phase[i].from_us > phase[best].to_us - phase[best].from_us)
			best = i;
	return best;
}

/* Only what is known at both ends, and lies in this order. */
static void say_phases(struct story_case *c, const struct phase *all, size_t count)
{
	json_t *list = json_array();
	struct phase known[6];
	size_t used = 0, most;

	for (size_t i = 0; i < count; i++)
		if (all[i].from_us != STORY_UNKNOWN && all[i].to_us > all[i].from_us)
			known[used++] = all[i];
	most = used ? longest(known, used) : 0;
	for (size_t i = 0; i < used; i++)
		json_array_append_new(list, utf8_pack("{s:s,s:I,s:s,s:b}", "name", known[i].name,
						      "us", (json_int_t)(known[i].to_us -
						      known[i].from_us), "text", known[i].text,
						      "longest", i == most));
	json_object_set_new(c->story, "phases", list);
}

static s64 later(s64 one, s64 other)
{
	return one > other ? one : other;
}

/* The start, and the step that took the most of it. */
static void start_text(const struct story_case *c, char *text, size_t size)
{
	const struct story_event *slowest = NULL;
	char span[24];

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (story_is(event, "step") && story_has(event, "way", "up") &&
		    event->at_us >= c->start_us && event->at_us <= c->up_us &&
		    story_has(event, "package", c->package) &&
		    (!slowest || story_number(event, "took_ms") > story_number(slowest, "took_ms")))
			slowest = event;
	}
	snprintf(text, size, "package start");
	if (slowest)
		snprintf(text, size, "package start, including %s for %s %s",
			 story_span(story_number(slowest, "took_ms") * US_PER_MS, span),
			 story_field(slowest, "type"), story_field(slowest, "value"));
}

/* Says which takeover wait applied; a full one ends later than the node's own. */
static void wait_explain(struct story_case *c, char *text, size_t size)
{
	const struct story_event *full = NULL;
	s64 end_us;

	snprintf(text, size, "takeover wait (%s)", c->notice && story_is(c->notice, "peer-gasp") ?
		 "shortened by the node's last words" :
		 story_fence_failed(c) ? "with the failed request to switch the lost node off" :
		 story_fence_begin(c) ? "with the request to switch the lost node off" :
		 "until the lost node must be reset or isolated");
	if (c->package && c->safe_us != STORY_UNKNOWN)
		full = story_first(c->events, "package-wait", "package", c->package, c->agreed_us,
				   c->start_us == STORY_UNKNOWN ? INT64_MAX : c->start_us);
	if (!full || !story_has(full, "peer", c->lost))
		return;
	end_us = full->at_us + story_number(full, "wait_ns") / 1000;
	if (c->start_us != STORY_UNKNOWN && c->start_us < end_us) {
		/* Clocks differ a little; nodes of an earlier release do not wait at all. */
		if (c->start_us - full->at_us < end_us - c->start_us)
			return;
		end_us = c->start_us;
	}
	c->safe_us = end_us;
	snprintf(text, size, "full takeover wait (%s)", story_field(full, "why"));
}

/* The first report of this kind while the members agreed, or NULL. */
static const struct story_event *report_find(const struct story_case *c, enum member_reason reason)
{
	char number[12];

	snprintf(number, sizeof(number), "%d", (int)reason);
	return c->notice ? story_first(c->events, "membership", "reason", number, c->noticed_us,
				       c->agreed_us) : NULL;
}

s64 story_silence_us(const struct story_case *c)
{
	const struct story_event *grace = report_find(c, MEMBER_REASON_FORGIVES);
	s64 end_us = grace ? grace->at_us + story_number(grace, "a") / 1000 : c->noticed_us;
	const struct story_event *tie = story_fence_begin(c);

	if (tie && story_has(tie, "tie", "1"))
		return tie->at_us - c->broken_us;
	return (grace && end_us > c->agreed_us ? c->agreed_us : end_us) - c->broken_us;
}

static const char *agreement_words(const struct story_case *c)
{
	bool tie = story_fence_begin(c) && story_has(story_fence_begin(c), "tie", "1");

	if (tie && story_fence_failed(c))
		return "wait until the node was known to be off";
	if (tie)
		return report_find(c, MEMBER_REASON_POWER_YIELDS) ?
		       "wait for the node's return and for its turn in the tie, and its power-off" :
		       "wait for the node's return (set by MEMBER_TIMEOUT), and its power-off";
	if ((c->notice && story_isolation_during(c, c->noticed_us, c->agreed_us)) ||
	    report_find(c, MEMBER_REASON_AWAITS_RETURN))
		return "wait for a quorum, and then for missing nodes";
	if (report_find(c, MEMBER_REASON_FORGIVES))
		return "wait for the node's return (set by MEMBER_TIMEOUT), and agreement";
	return "agreement on the new membership";
}

static void phases(struct story_case *c, const char *wait)
{
	char own_start[400] = "";
	s64 ready_us = c->lost ? later(c->safe_us, c->agreed_us) : c->safe_us;
	const struct phase lost[] = {
		{ "halt", story_recovery_has_reset(c) ? c->first->at_us : STORY_UNKNOWN,
		  c->broken_us, "failed stops, and the preparation of the reset" },
		{ "notice", c->broken_us, c->noticed_us, "failure detection (set by "
		  "MEMBER_TIMEOUT)" },
		{ "agree", c->noticed_us, c->agreed_us, agreement_words(c) },
		{ "safe", c->agreed_us, c->safe_us, wait },
		{ "decide", ready_us, c->start_us, "delay before the start" },
		{ "start", c->start_us, c->up_us, own_start },
	};
	const struct phase halted[] = {
		{ "decide", c->noticed_us, c->agreed_us, "delay before the halt" },
		{ "halt", c->agreed_us, c->safe_us, "package halt" },
		{ "place", c->safe_us, c->start_us, "delay before the start" },
		{ "start", c->start_us, c->up_us, own_start },
	};

	if (c->package)
		start_text(c, own_start, sizeof(own_start));
	if (c->lost)
		say_phases(c, lost, sizeof(lost) / sizeof(lost[0]));
	else
		say_phases(c, halted, sizeof(halted) / sizeof(halted[0]));
}

static json_t *time_json(s64 us)
{
	return us == STORY_UNKNOWN ? json_null() : json_integer((json_int_t)us);
}

void story_times(struct story_case *c)
{
	char wait[200] = "";

	c->broken_us = c->noticed_us = c->safe_us = c->start_us = c->up_us = STORY_UNKNOWN;
	if (c->lost)
		lost_times(c);
	else
		halt_times(c);
	if (c->package)
		start_times(c);
	if (c->lost)
		wait_explain(c, wait, sizeof(wait));
	phases(c, wait);
	json_object_set_new(c->story, "broken_us",
			    time_json(story_recovery_has_reset(c) ? c->first->at_us :
				      c->broken_us));
	json_object_set_new(c->story, "noticed_us", time_json(c->noticed_us));
	json_object_set_new(c->story, "up_us", time_json(c->up_us));
}
