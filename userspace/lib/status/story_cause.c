// SPDX-License-Identifier: GPL-2.0-or-later
/* Why it happened: what is recorded ("seen"), and apart from it what that may mean ("guess"). */
#include "story_fence.h"
#include "story_recovery.h"
#include "story_split.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <base/base_sentence.h>
#include <pkg/pkg.h>

#define SECOND_US	(1000 * (s64)US_PER_MS)
#define BEFORE_US	(30 * SECOND_US)
/* A dump is written while the node is down, and found when it is up again. */
#define DUMP_US		(3600 * SECOND_US)
/* A node may wait behind its gates for an hour before it purges. */
#define PURGE_US	(3700 * SECOND_US)
/* A node that is only slow to learn of its exclusion has no story of its own. */
#define ALIVE_US	(SECOND_US / 4)

/* ---- the lost node's own words ---- */

/* When cmcld next started on the lost node. What it wrote then is no part of this story. */
static s64 next_life_us(const struct story_case *c)
{
	const struct story_event *start = story_first(c->events, "takes-part", "node", c->lost,
						      c->agreed_us, INT64_MAX);

	return start ? start->at_us : story_sane(INT64_MAX);
}

static const struct story_event *own_until(const struct story_case *c, const char *what,
					   s64 until_us)
{
	s64 around_us = c->broken_us != STORY_UNKNOWN ? c->broken_us : c->agreed_us;
	const struct story_event *start = story_newest(c->events, "takes-part", "node", c->lost,
						       around_us - BEFORE_US, around_us);
	const struct story_event *event = story_first(c->events, what, "node", c->lost,
						      start ? start->at_us : around_us - BEFORE_US,
						      until_us);

	return event && event->at_us < next_life_us(c) ? event : NULL;
}

static const struct story_event *own(const struct story_case *c, const char *what)
{
	return own_until(c, what, c->agreed_us + BEFORE_US);
}

/* Without a quorum the others cannot exclude a node, so it may be back before they do. */
static bool restarted_early(const struct story_case *c)
{
	const struct story_event *out = story_first(c->events, "excluded", "peer", c->lost,
						    c->agreed_us, c->agreed_us + BEFORE_US);
	const struct story_event *start = story_newest(c->events, "takes-part", "node", c->lost,
						       INT64_MIN, c->agreed_us);

	if (!start)
		return false;
	if (c->notice)
		return start->at_us >= c->broken_us;
	return out && start->at_us > c->agreed_us - BEFORE_US &&
	       !story_has(start, "incarnation", story_field(out, "incarnation"));
}

/* Of the boot that sent the last heartbeat, and after the others had gone on without it. */
static const struct story_event *alive_after(const struct story_case *c)
{
	const struct story_event *before = NULL, *after = NULL;
	s64 heard_us = c->notice ? c->broken_us : c->agreed_us;

	if (restarted_early(c))
		return NULL;
	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (strcmp(event->node, c->lost) || story_is(event, "crash-event"))
			continue;
		if (event->at_us < heard_us || (!before && event->at_us < heard_us + ALIVE_US))
			before = event;
		else if (story_is(event, "takes-part") || story_is(event, "last-alive"))
			break;
		else if (before && event->at_us > c->agreed_us + ALIVE_US && *before->boot &&
			 !strcmp(before->boot, event->boot))
			after = event;
	}
	return after;
}

/* The other members log it, too: its own journal may be on that disk. */
static const struct story_event *disk_fault(const struct story_case *c)
{
	return story_first(c->events, "disk-failed", "peer", c->lost, c->agreed_us - 2 * BEFORE_US,
			   c->agreed_us);
}

/* Did cmcld next start on the lost node in another boot than @boot? */
static bool rebooted_after(const struct story_case *c, const char *boot)
{
	const struct story_event *start = story_first(c->events, "takes-part", "node", c->lost,
						      c->agreed_us, INT64_MAX);

	return start && *boot && *start->boot && strcmp(start->boot, boot);
}

/* Tells how the lost node has ended its packages, if it has tried to. Return: whether it has. */
static bool say_purge(struct story_case *c)
{
	s64 until_us = c->agreed_us + (restarted_early(c) ? 0 : PURGE_US);
	const struct story_event *begin = own_until(c, "purge-begin", until_us);
	const struct story_event *end = own_until(c, "purge-end", until_us);
	const struct story_event *toc = own_until(c, "toc-request", until_us);
	char span[24];

	if (toc && story_has(toc, "why", "purge-failed")) {
		story_say(c, "seen", "%s reset itself: it was excluded, and %s.", c->lost,
			  story_field(toc, "text"));
		return true;
	}
	if (!begin)
		return false;
	story_say(c, "seen", "%s began to end its packages behind shut gates: %s.", c->lost,
		  story_field(begin, "why"));
	if (!end && rebooted_after(c, begin->boot))
		story_say(c, "seen", "%s rebooted before it had ended them. Its kernel resets it "
			  "if they take too long.", c->lost);
	if (!end)
		return true;
	story_say(c, "answer", "%s was cut off and excluded. It ended its packages in %s, %s.",
		  c->lost, story_span(story_number(end, "took_ns") / 1000, span),
		  story_first(c->events, "view-installed", "node", c->lost, end->at_us, INT64_MAX) ?
		  "without a reset, and joined again" : "and was not reset");
	json_object_set_new(c->story, "purged", json_true());
	return true;
}

/* The record of incidents has it even if the journal has not survived the reset. */
static const json_t *recorded_isolation(const struct story_case *c)
{
	const json_t *fact = json_object_get(c->found, "isolated");

	return base_json_is(fact, "node", c->lost) ? fact : NULL;
}

static bool say_own_words(struct story_case *c)
{
	const struct story_event *toc = own(c, "toc-request"), *risk = own(c, "lease-at-risk");
	const struct story_event *alone = own(c, "no-quorum"), *out = own(c, "evicted");
	const struct story_event *late = own(c, "late"), *disk = disk_fault(c);
	char span[24];

	if (disk)
		story_say(c, "seen", "%s reported that it could not write to /var/lib/tocsin.",
			  c->lost);
	if (toc && !story_has(toc, "why", "purge-failed"))
		story_say(c, "seen", "%s reset itself: %s.", c->lost, story_field(toc, "why"));
	if (out)
		story_say(c, "seen", "%s was still running when the other nodes evicted it; it "
			  "learned that from %s.", c->lost, story_field(out, "peer"));
	if (alone)
		story_say(c, "seen", "%s reached only %s of %s members.", c->lost,
			  story_field(alone, "votes"), story_field(alone, "members"));
	if (risk)
		story_say(c, "seen", "%s logged that its %s lease was about to expire: %s.",
			  c->lost,
			  story_field(risk, "lease"), story_has(risk, "lease", "safety") ?
			  "its cmcld got no CPU time" : "no majority acknowledged its heartbeats");
	if (own(c, "isolated") || recorded_isolation(c))
		story_say(c, "seen", "%s isolated itself, and waited for a quorum.", c->lost);
	if (late)
		story_say(c, "seen", "On %s cmcld could not run for %s.", c->lost,
			  story_span(story_number(late, "late_ns") / 1000, span));
	return toc || out || alone || risk || disk;
}

/* ---- its crash dump ---- */

/* A node may have been reset again within the hour. */
static bool is_of_another_life(const struct story_case *c, const json_t *crash)
{
	const json_t *lost = json_object_get(json_object_get(c->found, "exclusion"), "fields");
	u64 own = strtoull(base_json_text(lost, "incarnation"), NULL, 16);
	u64 dumped = strtoull(base_json_text(crash, "incarnation"), NULL, 16);

	return base_json_is(lost, "peer", c->lost) && own && dumped && own != dumped;
}

const json_t *story_crash(const struct story_case *c)
{
	const json_t *node, *crash;
	s64 at_us;
	size_t i;

	json_array_foreach(c->nodes, i, node) {
		const char *name = json_string_value(json_object_get(node, "name"));

		crash = json_object_get(node, "crash");
		if (!name || strcmp(name, c->lost) || !json_is_object(crash) ||
		    is_of_another_life(c, crash))
			continue;
		at_us = json_integer_value(json_object_get(crash, "time_us"));
		if (at_us > c->agreed_us - DUMP_US && at_us < c->agreed_us + DUMP_US)
			return crash;
	}
	return NULL;
}

static bool say_crash(struct story_case *c)
{
	const json_t *crash = story_crash(c);
	const char *verdict = json_string_value(json_object_get(crash, "verdict"));
	const char *file = json_string_value(json_object_get(crash, "file"));

	if (!verdict || !file)
		return false;
	story_say(c, "seen", "The crash dump of %s says: %s.", c->lost, verdict);
	if (json_object_get(crash, "isolated_us"))
		story_say(c, "seen", "%s was isolated from the end of its lease until that reset.",
			  c->lost);
	json_object_set_new(c->story, "dump", utf8_pack("{s:s,s:s}", "node", c->lost, "file",
							file));
	return true;
}

/* ---- what the others saw ---- */

/* "n2, n3", each once. */
static unsigned int who_noticed(const struct story_case *c, const char *what, char *text,
				size_t size)
{
	const char *names[64];
	unsigned int count = 0;
	size_t used = 0;

	text[0] = '\0';
	for (size_t i = 0; i < c->events->count && count < 64; i++) {
		const struct story_event *event = &c->events->event[i];
		unsigned int known = 0;

		if (event->at_us < c->noticed_us || event->at_us > c->noticed_us + BEFORE_US ||
		    !story_is(event, what) || !story_has(event, "peer", c->lost))
			continue;
		while (known < count && strcmp(names[known], event->node))
			known++;
		if (known < count)
			continue;
		names[count++] = event->node;
		if (used < size)
			used += (size_t)snprintf(text + used, size - used, "%s%s",
						 used ? ", " : "", event->node);
	}
	return count;
}

static bool say_others(struct story_case *c)
{
	char nodes[400], span[24];
	bool gasp = c->notice && story_is(c->notice, "peer-gasp");

	if (!c->notice) {
		story_say(c, "seen", "It is not recorded which node detected the loss of %s, or "
			  "when.",
			  c->lost);
		return false;
	}
	if (gasp)
		story_say(c, "seen", "The kernel of %s reported that it was going down; %s "
			  "received that first.", c->lost, c->notice->node);
	if (who_noticed(c, "peer-silent", nodes, sizeof(nodes)))
		story_say(c, "seen", "No heartbeat from %s arrived for %s (seen by %s).", c->lost,
			  story_span(story_silence_us(c), span), nodes);
	return gasp;
}

/* Only its own journal tells a boot from a purge. */
static bool booted_since(const struct story_case *c)
{
	return restarted_early(c) ||
	       story_first(c->events, "takes-part", "node", c->lost, c->agreed_us, INT64_MAX);
}

static void guess_lost(struct story_case *c, bool gasp, bool alive)
{
	if (alive)
		story_say(c, "guess", "%s was cut off or got no CPU time: check its network first, "
			  "then look for an overloaded host or a paused virtual machine.",
			  c->lost);
	else if (gasp)
		story_say(c, "guess", "A panic, a reset by its safety timer, or a shutdown without "
			  "tocsin stop: its last messages and its crash dump tell which.");
	else if (booted_since(c))
		story_say(c, "guess", "%s has rebooted and left no last words: it lost power, was "
			  "reset, or hung so badly that it could write nothing.",
			  c->lost);
	else
		story_say(c, "guess", "%s has lost power, hangs, or is cut off; the cause is "
			  "unknown until it answers again.", c->lost);
}

/* Its reboot is the cluster's doing, and says nothing of the cause. */
static void guess_switched(struct story_case *c)
{
	if (story_has(story_fence_end(c), "was_off", "1"))
		story_say(c, "guess", "Somebody switched %s off, or it lost its power; the log of "
			  "its BMC or hypervisor tells which.", c->lost);
	else
		story_say(c, "guess", "%s still had power, so it hung, was paused, had been reset, "
			  "or was cut off: check its network and its host.", c->lost);
}

/* A record keeps its text long after the reset, so only the last step before the loss counts. */
static const struct story_event *reset_for_another(const struct story_case *c)
{
	s64 lost_us = c->notice ? c->broken_us : c->agreed_us;
	const struct story_event *start = !c->notice && restarted_early(c) ? NULL :
		story_newest(c->events, "takes-part", "node", c->lost, INT64_MIN, lost_us);

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us < lost_us - BEFORE_US || event->at_us > c->agreed_us ||
		    (start && event->at_us < start->at_us) || !story_has(event, "owner", c->lost))
			continue;
		if ((story_is(event, "package-recovery") && story_has(event, "step", "reset")) ||
		    (story_is(event, "package-stall") && story_has(event, "reset", "1")) ||
		    (story_is(event, "package-why") && story_has(event, "state", "halting") &&
		     base_sentence_is(event->fields, "reset", c->lost)))
			return event;
	}
	return NULL;
}

/* Return: whether the cluster had granted the reset of the lost node. */
static bool say_deliberate(struct story_case *c)
{
	const struct story_event *other = reset_for_another(c);

	for (const struct story_record *record = c->first; record && record <= c->last; record++) {
		if (!base_sentence_is(record->fields, "reset", c->lost))
			continue;
		story_say(c, "seen", "The reset was deliberate: %s.", record->text);
		return true;
	}
	if (other)
		story_say(c, "answer", "The reset was deliberate: %s was reset for package %s; see "
			  "tocsin why %s.", c->lost, story_field(other, "package"),
			  story_field(other, "package"));
	return other;
}

static void lost_cause(struct story_case *c)
{
	const struct story_event *alive = alive_after(c);
	const struct story_event *dog = story_first(c->events, "watchdog-has-reset", "node",
						    c->lost, c->agreed_us,
						    next_life_us(c) + SECOND_US);
	bool gasp = say_others(c), own_words = say_own_words(c), purge = say_purge(c);
	bool dump = say_crash(c), deliberate = say_deliberate(c), switched = story_fence_say(c);
	char span[24];

	if (alive && !purge && !disk_fault(c))
		story_say(c, "seen", "%s still wrote to its journal %s after the other nodes had "
			  "evicted it.", c->lost, story_span(alive->at_us - c->agreed_us, span));
	if (restarted_early(c))
		story_say(c, "seen", "%s or its cmcld restarted before the others could go on.",
			  c->lost);
	if (dog)
		story_say(c, "seen", "The hardware watchdog reset %s: its kernel had stopped.",
			  c->lost);
	if (purge || dump || dog || deliberate)
		return;
	if (!switched && rebooted_after(c, base_json_text(recorded_isolation(c), "boot"))) {
		story_say(c, "seen", "%s rebooted before it had a quorum again.", c->lost);
		return;
	}
	if (own_words)
		return;
	if (switched && !alive)
		guess_switched(c);
	else
		guess_lost(c, gasp, alive);
}

/* The phases stay those of the move. */
static void target_cause(struct story_case *c)
{
	json_auto_t *unused = json_object();
	struct story_case loss = *c;

	loss.lost = base_json_text(c->item, "lost_target");
	story_say(c, "seen", "Node %s was lost while %s was on its way there.", loss.lost,
		  c->package);
	loss.story = unused;
	story_times(&loss);
	loss.story = c->story;
	lost_cause(&loss);
}

/* ---- a package's own fault ---- */

static void say_faults(struct story_case *c, s64 from_us)
{
	static const char *const kinds[] = {
		"timeout", "storage-killed", "storage-given-up", "start-refused",
		"address-failed", "address-conflict", "service-failed", "package-subnet",
	};
	char words[900];

	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		const struct story_event *event = story_first(c->events, kinds[i], "package",
							      c->package, from_us,
							      c->last->at_us);

		if (event && story_words(event, words, sizeof(words)))
			story_say(c, "seen", "%s, on %s.", words, event->node);
	}
}

/* What cmlvmd or cmtaped said last, if the start on @node got no further. */
static void say_storage(struct story_case *c, const char *node, s64 from_us, s64 to_us)
{
	const struct story_event *said = NULL, *in_start = NULL;

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us < from_us || event->at_us > to_us || strcmp(event->node, node) ||
		    !story_has(event, "package", c->package))
			continue;
		if (story_is(event, "script-begin") || story_is(event, "service-start"))
			return;
		if (story_is(event, "storage"))
			said = event;
		if (story_is(event, "step") && story_has(event, "way", "up"))
			in_start = said;
		if (said && story_is(event, "step") && story_has(event, "way", "down")) {
			/* Later messages belong to the undoing of the start. */
			if (in_start)
				said = in_start;
			break;
		}
	}
	if (said)
		story_say_on(c, "seen", "The last message of its storage", node, ": %s",
			     story_field(said, "text"));
}

/* The standby's own check may have foreseen that the start would fail. */
static void say_standby(struct story_case *c, const char *node, s64 to_us)
{
	const struct story_event *said = NULL;
	char text[900] = "";

	for (size_t i = 0; i < c->events->count; i++) {
		const struct story_event *event = &c->events->event[i];

		if (event->at_us <= to_us && story_is(event, "standby-storage") &&
		    !strcmp(event->node, node) && story_has(event, "package", c->package))
			said = event;
	}
	if (said && story_has(said, "status", "down"))
		base_str_print(text, sizeof(text), "%s had reported earlier: %s.", node,
			       story_field(said, "why"));
	if (*text && !base_json_has(json_object_get(c->story, "seen"), text))
		story_say(c, "seen", "%s", text);
}

/* The fault that was last reported; the first one may have been a consequence of it. */
static void say_storage_down(struct story_case *c, s64 from_us)
{
	const struct story_event *down = story_newest(c->events, "storage-down", "package",
						      c->package, from_us, c->first->at_us);

	if (!down || story_newest(c->events, "storage-up", "package", c->package, down->at_us,
				  c->first->at_us))
		return;
	story_say(c, "seen", "On %s: %s.", down->node, story_field(down, "why"));
	if (c->first->reason == PKG_WHY_DISKS &&
	    (c->last->run == c->first->run || strcmp(c->last->owner, down->node)))
		story_say(c, "seen", "Another node could read the disks meanwhile.");
}

static bool say_failed_starts(struct story_case *c)
{
	bool any = false, repeated = false;
	char head[CONF_NAME_MAX + 20];

	base_str_print(head, sizeof(head), "The start of %s", c->package);
	for (const struct story_record *record = c->first; record <= c->last; record++) {
		const char *node = story_failed_start(c, record);
		const char *why = *record->text ? record->text : "the reason is not recorded";
		/* What came of the failure differs from node to node, and is over. */
		size_t length = base_sentence_cause_length(record->fields) ?: strlen(why);

		if (!node)
			continue;
		any = true;
		repeated |= !story_say_on(c, "seen", head, node, " failed: %.*s.", (int)length,
					  why);
		if (record > c->first)
			say_storage(c, node, record[-1].at_us, record->at_us);
		say_standby(c, node, record->at_us);
	}
	/* The record keeps only the first and the last attempts, so their number is unknown. */
	if (repeated)
		story_say(c, "seen", "The start of %s has failed repeatedly.", c->package);
	return any;
}

static void package_cause(struct story_case *c)
{
	s64 from_us = c->before ? c->before->at_us : c->first->at_us - ALIVE_US;
	const char *text = story_reason(c, c->first);
	const struct story_event *restart = story_newest(c->events, "service-restart", "package",
							 c->package, from_us, c->first->at_us);
	char words[400];

	if (c->before || strcmp(c->first->state, "starting"))
		story_say(c, "seen", "%s on %s: %s.", c->package, c->from ? c->from : "?", text);
	if (c->notice && story_is(c->notice, "subnet-down") &&
	    story_words(c->notice, words, sizeof(words)))
		story_say(c, "seen", "On %s %s.", c->notice->node, words);
	say_storage_down(c, from_us);
	if (restart && c->first->reason == PKG_WHY_SERVICE)
		story_say(c, "seen", "Service %s had used %s of its restarts (service_restart).",
			  story_field(restart, "service"), story_field(restart, "restarts"));
	if (!say_failed_starts(c) && strcmp(c->last->text, c->first->text) && *c->last->text &&
	    (c->last->reason != c->first->reason || strcmp(c->last->state, "running")))
		story_say(c, "seen", "Then: %s.", story_reason(c, c->last));
	say_faults(c, from_us);
}

/* A halt that hung or failed: what the storage steps said, and what the cluster decided. */
static void halt_cause(struct story_case *c)
{
	bool over = strcmp(c->kind, "under_way");
	s64 from_us = c->first->at_us, to_us = over ? c->last->at_us : INT64_MAX;
	const struct story_event *event;
	char words[400];

	event = story_newest(c->events, "storage-silent", "package", c->package, from_us, to_us);
	if (event && story_words(event, words, sizeof(words)))
		story_say(c, "seen", "%s, on %s.", words, event->node);
	event = story_newest(c->events, "service-kill", "package", c->package, from_us, to_us);
	if (event && story_words(event, words, sizeof(words)))
		story_say(c, "seen", "%s, on %s.", words, event->node);
	event = story_newest(c->events, "package-stall", "package", c->package, from_us, to_us);
	if (event)
		story_say(c, "seen", "%s on %s: %s.", c->package, story_field(event, "owner"),
			  story_field(event, "text"));
	event = story_newest(c->events, "storage-left", "package", c->package, from_us, to_us) ?:
		story_newest(c->events, "remains", "package", c->package, from_us, to_us);
	if (event && !strcmp(c->kind, "halt_failed"))
		story_say(c, "seen", "On %s: %s.", event->node, story_field(event, "text"));
}

void story_cause(struct story_case *c)
{
	if (story_recovery_has_reset(c)) {
		if (strcmp(c->first->state, "starting"))
			story_say(c, "seen", "%s on %s: %s.", c->package, c->lost, c->first->text);
		story_recovery_say(c);
	}
	if (story_split_happened(c)) {
		say_others(c);
		story_split_say(c);
	} else if (c->lost) {
		lost_cause(c);
	}
	story_isolation_say(c);
	if (!c->package)
		return;
	if (json_object_get(c->item, "lost_target"))
		target_cause(c);
	if (!c->lost && json_is_false(json_object_get(c->story, "planned")) &&
	    strcmp(c->kind, "move_failed"))
		package_cause(c);
	else if (say_failed_starts(c))
		say_faults(c, c->first->at_us);
	halt_cause(c);
	story_recovery_say(c);
}
