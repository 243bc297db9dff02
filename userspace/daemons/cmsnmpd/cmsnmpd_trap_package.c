// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsnmpd_trap.h"

/* What a package is doing, as far as a trap goes. */
enum phase {
	DOWN,
	STARTING,
	UP,
	HALTING,
};

static enum phase phase_of(const json_t *package)
{
	static const struct {
		const char *word;
		enum phase phase;
	} words[] = {
		{ "starting", STARTING }, { "up", UP }, { "restarting", UP },
		{ "halting", HALTING }, { "failing", HALTING },
		{ "halt_wait", HALTING }, { "fail_wait", HALTING },
		{ "partially_down", UP }, { "detached", UP },
	};
	const char *status = base_json_text(package, "status");

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (!strcmp(status, words[i].word))
			return words[i].phase;
	return DOWN;
}

struct change {
	const struct snmpd_teller *teller;
	const json_t *old, *new;
};

/* It runs, or ran, on that node. */
static struct snmpd_trap trap_of(const struct change *change, enum snmpd_event event)
{
	struct snmpd_trap trap = snmpd_trap_new(change->teller->state, event);
	const char *node = base_json_text(change->new, "node");

	snmpd_trap_text(trap.package, sizeof(trap.package), base_json_text(change->new, "name"));
	snmpd_trap_text(trap.node, sizeof(trap.node),
			*node ? node : base_json_text(change->old, "node"));
	snmpd_trap_text(trap.why, sizeof(trap.why), base_json_text(change->new, "why"));
	return trap;
}

static void send(const struct change *change, struct snmpd_trap *trap, const char *from,
		 const char *to)
{
	snmpd_trap_text(trap->from, sizeof(trap->from), from);
	snmpd_trap_text(trap->to, sizeof(trap->to), to);
	change->teller->tell(change->teller->arg, trap);
}

/* ---- services ---- */

static bool is_on(const json_t *package)
{
	return phase_of(package) == STARTING || phase_of(package) == UP;
}

static json_int_t restarts_of(const json_t *service)
{
	return json_integer_value(json_object_get(service, "restarts"));
}

static void service_change(const struct change *change, const json_t *old, const json_t *new)
{
	struct snmpd_trap trap = trap_of(change, SNMPD_SVC_DOWN);
	bool ended = json_is_true(json_object_get(new, "failed")) &&
		     is_on(change->old) && !is_on(change->new);
	bool again = restarts_of(new) > restarts_of(old);

	if (!ended && !again)
		return;
	snmpd_trap_text(trap.object, sizeof(trap.object), base_json_text(new, "name"));
	if (!ended)
		base_str_print(trap.why, sizeof(trap.why), "it exited and was restarted, "
			       "%" JSON_INTEGER_FORMAT " times so far", restarts_of(new));
	send(change, &trap, "up", again ? "restarting" : "down");
}

/* ---- addresses ---- */

/* An address is there while the package runs. One that is closed for a moment causes no trap. */
static const char *address_word(const json_t *package, const json_t *address)
{
	enum phase phase = phase_of(package);

	if (phase != UP && phase != HALTING)
		return "down";
	return json_is_false(json_object_get(address, "closed_long")) ? "up" :
	       base_json_text(address, "status");
}

static const json_t *address_find(const json_t *package, const char *address)
{
	return base_json_find(json_object_get(package, "addresses"), "address", address);
}

static void address_change(const struct change *change, const json_t *new)
{
	const json_t *old = address_find(change->old, base_json_text(new, "address"));
	const char *was = address_word(change->old, old), *now = address_word(change->new, new);
	struct snmpd_trap trap = trap_of(change, strcmp(now, "up") ? SNMPD_IP_DOWN : SNMPD_IP_UP);

	if (!old || !strcmp(was, now))
		return;
	snmpd_trap_text(trap.object, sizeof(trap.object), base_json_text(new, "address"));
	if (*base_json_text(new, "why"))
		snmpd_trap_text(trap.why, sizeof(trap.why), base_json_text(new, "why"));
	send(change, &trap, was, now);
}

/* ---- switching ---- */

static const char *may(const json_t *object, const char *field)
{
	return json_is_true(json_object_get(object, field)) ? "enabled" : "disabled";
}

static void flags_change(const struct change *change)
{
	struct snmpd_trap trap = trap_of(change, SNMPD_PKG_FLAGS);
	const char *was = may(change->old, "auto_run"), *now = may(change->new, "auto_run");
	const json_t *nodes = json_object_get(change->old, "nodes"), *node;
	size_t i;

	if (!strcmp(base_json_text(change->old, "status"), "unknown"))
		return;
	if (strcmp(was, now))
		send(change, &trap, was, now);
	json_array_foreach(json_object_get(change->new, "nodes"), i, node) {
		const json_t *former = base_json_named(nodes, base_json_text(node, "name"));

		was = may(former, "switching");
		now = may(node, "switching");
		if (!former || !strcmp(was, now))
			continue;
		snmpd_trap_text(trap.node, sizeof(trap.node), base_json_text(node, "name"));
		base_str_print(trap.why, sizeof(trap.why), "switching to this node");
		send(change, &trap, was, now);
	}
}

/* ---- the package ---- */

static void one_step(const struct change *change)
{
	static const enum snmpd_event events[] = {
		[DOWN] = SNMPD_PKG_DOWN, [STARTING] = SNMPD_PKG_START,
		[UP] = SNMPD_PKG_UP, [HALTING] = SNMPD_PKG_HALT,
	};
	enum phase phase = phase_of(change->new);
	struct snmpd_trap trap = trap_of(change, events[phase]);
	const json_t *entry, *services = json_object_get(change->old, "services");
	size_t i;

	json_array_foreach(json_object_get(change->new, "services"), i, entry)
		service_change(change, base_json_named(services, base_json_text(entry, "name")),
			       entry);
	json_array_foreach(json_object_get(change->new, "addresses"), i, entry)
		address_change(change, entry);
	if (phase_of(change->old) != phase)
		send(change, &trap, base_json_text(change->old, "status"),
		     base_json_text(change->new, "status"));
}

void snmpd_changes_package(const struct snmpd_teller *teller, const json_t *old,
			   const json_t *new)
{
	struct change change = { teller, old, new };
	json_t *between = NULL;

	if (!old || json_equal(old, new))
		return;
	flags_change(&change);
	/* One run ended and the next one began: that is two changes, though seen as one. */
	if (phase_of(old) != DOWN && phase_of(new) != DOWN &&
	    !json_equal(json_object_get(old, "run"), json_object_get(new, "run"))) {
		between = json_copy((json_t *)new);
		json_object_set_new(between, "status", utf8_string("down"));
		json_object_set(between, "node", json_object_get(old, "node"));
		change.new = between;
		one_step(&change);
		change.old = between;
		change.new = new;
	}
	one_step(&change);
	json_decref(between);
}
