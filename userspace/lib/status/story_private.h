/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef STORY_PRIVATE_H
#define STORY_PRIVATE_H

#include "story.h"

#include <base/base_json.h>

#include "core_env.h"

#define STORY_UNKNOWN	INT64_MIN	/* of a time */
#define US_PER_MS	1000
/* A format and its arguments, for a list or a case that has "died". */
#define STORY_RECORD_ENDS(answer) \
	"The record ends when %s %s. What has happened since is not known.", \
	base_json_text(answer, "died"), \
	base_json_flag(answer, "purged") ? "was excluded" : "went down without being halted"

/**
 * struct story_event - one event
 * @at_us: wall clock that all nodes' events are put on (story_clocks())
 * @wall_us: the node's own wall clock
 * @t_us: the node's own clock
 * @boot: which boot of the node, or ""
 */
struct story_event {
	s64 at_us;
	s64 wall_us;
	s64 t_us;
	const char *node;
	const char *boot;
	const char *what;
	const json_t *fields;
	unsigned int clock;
};

/* All of them, in order of time; borrowed from the JSON that they came in. */
struct story_events {
	struct story_event *event;
	size_t count;
};

/* A committed record of a package: what all members held. */
struct story_record {
	const char *instance;	/* of a multi-node package: its node; else "" */
	s64 at_us;
	const char *state;
	const char *owner;		/* "-": none */
	const char *text;
	const json_t *fields;		/* of its event package-why */
	s64 run;
	int reason;			/* enum pkg_reason; -1: not recorded */
	bool auto_run;
	bool in_place;			/* it is halted to start again on its node */
};

/**
 * struct story_case - what happened
 * @found: from incident_case(); @item: its package
 * @package: NULL: a node was lost, and no package of it is known
 * @before: at rest, before it happened; NULL: not recorded
 * @first, @last: of what followed
 * @lost: the node that was lost, or NULL
 * @merged: for story_say_on()
 * @from, @to: nodes of the package, or NULL
 * Times are STORY_UNKNOWN when there is no record of them.
 */
struct story_case {
	const struct story_events *events;
	const json_t *nodes, *found, *item, *status;
	const char *package;
	const struct story_record *before;
	const struct story_record *first;
	const struct story_record *last;
	const char *kind;
	const char *lost;
	const char *from;
	const char *to;
	s64 down_us;			/* by the record */
	s64 broken_us;			/* the last that is known to have been well */
	s64 noticed_us;
	s64 agreed_us;
	s64 safe_us;
	s64 start_us;
	s64 up_us;
	const struct story_event *notice;
	json_t *story, *merged;
};

/* The events of the journals, and those of the record that they lack. */
int story_events_read(const json_t *nodes, const json_t *found, struct story_events *events);
/* The event that is this fact of the record, or NULL. */
const struct story_event *story_event_of(const struct story_events *events, const json_t *fact);
void story_events_free(struct story_events *events);
void story_events_sort(struct story_events *events);

/* Put all on one clock, well enough to find the story. */
void story_clocks(struct story_events *events, json_t *story);

/* Refine that around the story, and say how well. Afterwards the case must be found again. */
void story_align(struct story_case *c, struct story_events *events);

/* First and last moment of the story; is a time shown with it? */
void story_period(const struct story_case *c, s64 *begin_us, s64 *end_us);
bool story_in_time_line(s64 at_us, s64 begin_us, s64 end_us);

/* The lost node's answer to "crash", if it is of about that time; else NULL. */
const json_t *story_crash(const struct story_case *c);

/* The node whose start has failed if @record, from first to last, says so; else NULL. */
const char *story_failed_start(const struct story_case *c, const struct story_record *record);

/* The node of the last record, for a sentence. */
const char *story_to(const struct story_case *c);

/* Limits a number to some hundred years, so that no sum of a few runs over. */
s64 story_sane(s64 number);

const char *story_field(const struct story_event *event, const char *name);
s64 story_number(const struct story_event *event, const char *name);
/* @name "node": who wrote it. */
bool story_has(const struct story_event *event, const char *name, const char *value);
bool story_is(const struct story_event *event, const char *what);

/**
 * story_first, story_newest - an event of this kind in [from, to]
 * @name, @value: a field that it must have; name NULL: any
 */
const struct story_event *story_first(const struct story_events *events, const char *what,
				      const char *name, const char *value, s64 from, s64 to);
const struct story_event *story_newest(const struct story_events *events, const char *what,
				       const char *name, const char *value, s64 from, s64 to);

/* Fills in the case from the record, but for its times. The caller frees @records. */
void story_case_read(struct story_case *c, struct story_record **records);
/* Tells an incident in which no record of the package has changed. */
void story_whole(struct story_case *c);
/* How long the package was out of service. */
void story_outage(struct story_case *c);

/* The package of the case, or its instance, in the status; NULL: that is not known. */
const json_t *story_live(const struct story_case *c);
/* Is the package still as the story leaves it? */
bool story_holds(const struct story_case *c);
/* @command: NULL: nothing to type. */
void story_todo(struct story_case *c, const char *command, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* The end of the longest isolation that overlaps this time, except on the lost node; or NULL. */
const struct story_event *story_isolation_during(const struct story_case *c, s64 from_us,
						 s64 to_us);
/* Mentions an isolation that has delayed the case, or has ended just before it. */
void story_isolation_say(struct story_case *c);

/* Names the services that are active outside the cluster: of @package, or of any. */
void story_outside(struct story_case *c, const char *package);

/* The text of a record; for a primary whose replica has failed, the reason of the agent. */
const char *story_reason(const struct story_case *c, const struct story_record *record);
/* The same in few words for @text, the row of @event in the time line. */
void story_replica_reword(const struct story_case *c, const struct story_event *event, char *text,
			  size_t size);
/* Quote the failures of the replicas of @package. */
void story_replicas(struct story_case *c, const char *package);

void story_times(struct story_case *c);		/* and the phases */
/* From the lost node's last heartbeat until the others gave the node up. */
s64 story_silence_us(const struct story_case *c);
void story_cause(struct story_case *c);		/* "seen" and "guess" */
void story_answer(struct story_case *c);	/* first lines, why there */
/* What is different, and what to do. The first of "todo" is the next step. */
void story_now(struct story_case *c, const struct story_question *question);
void story_evidence(struct story_case *c);	/* time line, where to look, what is missing */

void story_missing(struct story_case *c);	/* which journals there are, and are not */

/* An event in words, or false: it is of no interest in a time line. */
bool story_words(const struct story_event *event, char *text, size_t size);

/* Append a sentence to a list of the story. */
void story_say(struct story_case *c, const char *list, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/**
 * story_say_on - the same for "@head on NODE TAIL"
 * Sentences that differ only in their node become one, which names all these nodes.
 * Return: false if this very sentence was there already.
 */
bool story_say_on(struct story_case *c, const char *list, const char *head, const char *node,
		  const char *tail, ...) __attribute__((format(printf, 5, 6)));

#endif
