// SPDX-License-Identifier: GPL-2.0-or-later
/* Events in words, for a time line. */
#include "story_private.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* {key} is a field, {key_ns} and {key_ms} are times. Without words: not shown. */
static const struct {
	const char *what;
	const char *words;
} table[] = {
	{ "peer-heard", "hears {peer}" },
	{ "peer-silent", "no heartbeat from {peer} for {age_ns}" },
	{ "session-lost", "receives heartbeats from {peer}, but has no session with it (TCP "
	  "5300)" },
	{ "withdraws", "withdraws from the cluster: no sessions with other members (TCP 5300)" },
	{ "disk-failed", "{peer} cannot write to /var/lib/tocsin" },
	{ "duplicate", "two machines claim to be {peer}; the other has {mac}" },
	{ "peer-gasp", "{peer} reports that it is going down" },
	{ "quorum-asked", "asks the quorum server for its vote" },
	{ "quorum-answered", "quorum server's answer: {answer}" },
	{ "no-quorum", "has no quorum: {votes} of {members} members answer" },
	{ "evicted", "learns from {peer} that it was evicted" },
	{ "split-brain", "finds that {peer} has run as a cluster of its own" },
	{ "lease-at-risk", "its {lease} lease expires in {left_ns}" },
	{ "isolated", "is isolated, and waits for a quorum" },
	{ "isolation-over", "has a quorum again after {outage_ns}" },
	{ "purge-begin", "begins to end its packages behind shut gates: {why}" },
	{ "purge-end", "has ended its packages in {took_ns}, without a reset" },
	{ "armed", "safety timer armed" },
	{ "view-installed", "members are now {members}" },
	{ "fence-begin", "begins to switch {peer} off" },
	{ "fence-off", "{agent} confirms that {peer} is off, after {took_ns}" },
	{ "fence-failed", "cannot switch {peer} off: {why}" },
	{ "fence-vouched", "the administrator states that {peer} is off" },
	{ "fence-on", "has switched {peer} on again" },
	{ "fence-device-down", "fence device {agent} of {peer} fails: {why}" },
	{ "fence-device-up", "fence device {agent} of {peer} works again" },
	{ "node-safe", "takeover wait for {peer} is over" },
	{ "package-wait", "{package} waits {wait_ns} more for queued writes of {peer}: {why}" },
	{ "left", "is no longer a member" },
	{ "toc-request", "resets itself: {why}" },
	{ "watchdog-has-reset", "was reset by its hardware watchdog before this boot" },
	{ "late", "cmcld could not run for {late_ns}" },
	{ "takes-part", "cmcld has started and is looking for the cluster" },
	{ "interface-down", "interface {interface} is down: {why}" },
	{ "interface-up", "interface {interface} has recovered" },
	{ "lan-switched", "addresses have moved from {from} to {to}" },
	{ "subnet-down", "subnet {subnet} is down ({interface}: {why})" },
	{ "subnet-up", "subnet {subnet} is up" },
	{ "package-subnet", "{package} lacks subnet {subnet}, while {peer} is connected" },
	{ "package-why", "{package} is {state} on {owner}: {text}" },
	{ "package-recovery", "{package}: {text}" },
	{ "migration-begin", "{package} begins to migrate from {owner} to {peer}" },
	{ "migration-end", "{package} has migrated; its guest was paused for {pause_ms}" },
	{ "migration-failed", "{package} has not migrated to {peer}: {text}" },
	{ "package-allowed", "{package} may run on {peer} again: failure_timeout has passed" },
	{ "package-mode", "{package}: its mode is now {mode}" },
	{ "resource-status", "{package}: generic resource {resource} is {status}" },
	{ "monitor-failed", "the monitor of generic resource {resource} has failed" },
	{ "storage-down", "{package}: {why}" },
	{ "storage-up", "{package}: its storage is up again" },
	{ "package-start", "{package}: its start begins" },
	{ "package-halt", "{package}: its halt begins" },
	{ "service-exit", "{package}: service {service} exited" },
	{ "service-failed", "{package}: service {service} failed: {why}" },
	{ "replica-failed", "{package}: the replica failed: {why}" },
	{ "replica-degraded", "{package}: the replica is degraded: {why}" },
	{ "replica-cleared", "{package}: the replica is no longer reported as degraded" },
	{ "service-adopted", "{package}: service {service} was active, and is stopped first" },
	{ "outside-found", "{package}: service {service} is active on {peer} outside the cluster" },
	{ "outside-over", "{package} is no longer reported as active on {peer}" },
	{ "service-restart", "{package}: service {service} is restarted" },
	{ "start-refused", "{package} cannot be started here: {why}" },
	{ "step", "{package}: {type} {value} took {took_ms}" },
	{ "service-kill", "{package}: service {service} did not stop in time and is killed" },
	{ "address-up", "{package}: address {address} is up" },
	{ "address-failed", "{package}: address {address} cannot be added" },
	{ "address-conflict", "{package}: another machine uses {address}: {mac}" },
	{ "storage-silent", "{package}: its halt hangs at {text}" },
	{ "package-stall", "{package}: {text}" },
	{ "storage-killed", "{package}: its storage took too long: {last}" },
	{ "storage-given-up", "{package}: its storage hangs: {last}" },
	{ "timeout", "{package}: its {phase} timed out" },
	{ "crash-event", "kernel: {text}" },
};

const char *story_span(s64 us, char text[24])
{
	s64 ms = (us + US_PER_MS / 2) / US_PER_MS;

	if (ms < 1000)
		snprintf(text, 24, "%lld ms", (long long)ms);
	else if (ms < 120000)
		snprintf(text, 24, "%lld.%lld s", (long long)((ms + 50) / 1000),
			 (long long)((ms + 50) % 1000 / 100));
	else if (ms < 7200000)
		snprintf(text, 24, "%lld min", (long long)(ms / 60000));
	else
		snprintf(text, 24, "%lld h", (long long)(ms / 3600000));
	return text;
}

static size_t put(char *text, size_t size, size_t used, const char *piece, size_t length)
{
	if (length > size - 1 - used)
		length = size - 1 - used;
	memcpy(text + used, piece, length);
	return used + length;
}

static bool ends_in(const char *name, const char *unit)
{
	size_t length = strlen(name), end = strlen(unit);

	return length > end && !strcmp(name + length - end, unit);
}

static size_t put_field(char *text, size_t size, size_t used, const struct story_event *event,
			const char *name)
{
	const char *value = story_field(event, name);
	char span[24];

	if (ends_in(name, "_ns"))
		value = story_span(story_number(event, name) / 1000, span);
	else if (ends_in(name, "_ms"))
		value = story_span(story_number(event, name) * US_PER_MS, span);
	return put(text, size, used, value, strlen(value));
}

static void fill(const char *words, const struct story_event *event, char *text, size_t size)
{
	char name[24];
	size_t used = 0, length;

	while (*words) {
		length = strcspn(words, "{");
		used = put(text, size, used, words, length);
		words += length;
		if (!*words)
			break;
		length = strcspn(++words, "}");
		snprintf(name, sizeof(name), "%.*s", (int)length, words);
		used = put_field(text, size, used, event, name);
		words += length + 1;
	}
	text[used] = '\0';
}

static const char *outcome_of(const struct story_event *event)
{
	static const char *const names[] = {
		"done", "failed", "failed, to be tried elsewhere", "timed out",
		"not possible on this node",
	};
	s64 outcome = story_number(event, "outcome");

	return outcome >= 0 && outcome < 5 ? names[outcome] : "ended";
}

bool story_words(const struct story_event *event, char *text, size_t size)
{
	const char *package = story_field(event, "package");
	char span[24];

	/* STORED: old events lack "back", but no node logs its own exclusion unless it is. */
	if (story_is(event, "excluded") &&
	    (story_has(event, "back", "1") || story_has(event, "peer", event->node)))
		return false;
	if (story_is(event, "excluded") && story_has(event, "clean", "0")) {
		snprintf(text, size, "%s is no longer a member; takeover wait: %s",
			 story_field(event, "peer"),
			 story_span(story_number(event, "wait_ns") / 1000, span));
		return true;
	}
	if (story_is(event, "package-started") || story_is(event, "package-halted")) {
		snprintf(text, size, "%s: %s: %s", package,
			 story_is(event, "package-started") ? "start" : "halt",
			 outcome_of(event));
		return true;
	}
	if (story_has(event, "lun", "1")) {
		fill(story_is(event, "quorum-asked") ? "asks the lock LUN for its vote" :
		     "lock LUN's answer: {answer}", event, text, size);
		return true;
	}
	/* cmsrvassistd, which knows its name, has told it, too. */
	if (story_is(event, "service-exit") &&
	    isdigit((unsigned char)*story_field(event, "service")))
		return false;
	/* Why it was started has been told with its start. */
	if (story_is(event, "package-why") && story_has(event, "state", "running")) {
		snprintf(text, size, "%s is running on %s", package, story_field(event, "owner"));
		return true;
	}
	if (story_is(event, "package-why") && story_has(event, "owner", "-")) {
		fill("{package} is {state}: {text}", event, text, size);
		return true;
	}
	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++) {
		if (!story_is(event, table[i].what))
			continue;
		fill(table[i].words, event, text, size);
		return true;
	}
	return false;
}

bool story_event_words(const json_t *item, char *text, size_t size)
{
	const char *what = json_string_value(json_object_get(item, "what"));
	const struct story_event event = {
		.what = what ? what : "", .node = base_json_text(item, "node"), .boot = "",
		.fields = json_object_get(item, "fields"),
	};

	return story_words(&event, text, size);
}
