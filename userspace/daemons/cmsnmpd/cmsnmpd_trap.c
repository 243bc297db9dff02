// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsnmpd_trap.h"

#include <inttypes.h>

void snmpd_trap_text(char *out, size_t size, const char *text)
{
	base_str_print(out, size, "%s", text);
}

struct snmpd_trap snmpd_trap_new(const json_t *state, enum snmpd_event event)
{
	struct snmpd_trap trap = { .event = event };

	snmpd_trap_text(trap.cluster, sizeof(trap.cluster),
			base_json_text(snmpd_cluster(state), "name"));
	snmpd_trap_text(trap.reporter, sizeof(trap.reporter), base_json_text(state, "self"));
	return trap;
}

static const json_t *last_of(const json_t *state, const char *field)
{
	return json_object_get(json_object_get(state, "last"), field);
}

/* ---- nodes ---- */

static void node_change(const struct snmpd_teller *teller, const char *name, const char *was,
			const char *now)
{
	static const struct {
		const char *state, *why;
		enum snmpd_event event;
	} events[] = {
		{ "running", "it is a member of the cluster", SNMPD_NODE_UP },
		{ "halted", "it left the cluster cleanly", SNMPD_NODE_HALTED },
		{ "failed", "the other nodes excluded it: no heartbeat arrived, or it was reset",
		  SNMPD_NODE_FAILED },
	};

	for (size_t i = 0; i < sizeof(events) / sizeof(events[0]); i++) {
		struct snmpd_trap trap = snmpd_trap_new(teller->state, events[i].event);

		if (strcmp(events[i].state, now))
			continue;
		snmpd_trap_text(trap.node, sizeof(trap.node), name);
		snmpd_trap_text(trap.from, sizeof(trap.from), was);
		snmpd_trap_text(trap.to, sizeof(trap.to), now);
		snmpd_trap_text(trap.why, sizeof(trap.why), events[i].why);
		teller->tell(teller->arg, &trap);
	}
}

/* A member whose heartbeat is late is a member. */
static const char *node_word(const json_t *nodes, const char *name)
{
	const char *word = base_json_text(nodes, name);

	return strcmp(word, "reforming") ? word : "running";
}

static void nodes_changes(const struct snmpd_teller *teller, const json_t *old, const json_t *new)
{
	/* Bad news first: what follows comes of it. */
	static const char *const order[] = { "failed", "halted", "running" };

	for (int i = 0; i < 3; i++) {
		const json_t *state;
		const char *name;

		json_object_foreach((json_t *)new, name, state) {
			const char *was = node_word(old, name), *now = node_word(new, name);

			if (*was && strcmp(was, now) && !strcmp(now, order[i]))
				node_change(teller, name, was, now);
		}
	}
}

/* ---- the cluster ---- */

static void cluster_change(const struct snmpd_teller *teller, const json_t *old,
			   enum snmpd_event event, const char *word)
{
	struct snmpd_trap trap = snmpd_trap_new(teller->state, event);
	const char *was = json_string_value(last_of(old, "cluster"));
	const char *now = json_string_value(last_of(teller->state, "cluster"));
	bool up = event == SNMPD_CLUSTER_UP;

	if (!was || !now || !strcmp(was, now) || strcmp(now, word) ||
	    (!up && strcmp(was, "up")))
		return;
	snmpd_trap_text(trap.from, sizeof(trap.from), was);
	snmpd_trap_text(trap.to, sizeof(trap.to), now);
	snmpd_trap_text(trap.why, sizeof(trap.why), up ? "nodes have formed it" :
			"its last node has left");
	teller->tell(teller->arg, &trap);
}

static void members_print(const json_t *state, char text[SNMPD_WHY_MAX])
{
	const json_t *node;
	size_t i;

	base_str_print(text, SNMPD_WHY_MAX, "members:");
	json_array_foreach(json_object_get(state, "nodes"), i, node) {
		size_t used = strlen(text);

		if (!strcmp(base_json_text(node, "status"), "up"))
			base_str_print(text + used, SNMPD_WHY_MAX - used, " %s",
				       base_json_text(node, "name"));
	}
}

/* Epoch and generation: numbers that grow. */
static void number_change(const struct snmpd_teller *teller, const json_t *old, const char *field,
			  enum snmpd_event event)
{
	struct snmpd_trap trap = snmpd_trap_new(teller->state, event);
	json_int_t was = json_integer_value(last_of(old, field));
	json_int_t now = json_integer_value(last_of(teller->state, field));

	if (!was || !now || was == now)
		return;
	base_str_print(trap.from, sizeof(trap.from), "%s %" JSON_INTEGER_FORMAT, field, was);
	base_str_print(trap.to, sizeof(trap.to), "%s %" JSON_INTEGER_FORMAT, field, now);
	if (event == SNMPD_RECONFIG)
		members_print(teller->state, trap.why);
	else
		base_str_print(trap.why, sizeof(trap.why), "cmapplyconf");
	teller->tell(teller->arg, &trap);
}

static void quorum_change(const struct snmpd_teller *teller, const json_t *old)
{
	const json_t *server = json_object_get(snmpd_cluster(teller->state), "quorum_server");
	const char *was = json_string_value(last_of(old, "quorum"));
	const char *now = json_string_value(last_of(teller->state, "quorum"));
	struct snmpd_trap trap = snmpd_trap_new(teller->state, now && !strcmp(now, "up") ?
						SNMPD_QUORUM_UP : SNMPD_QUORUM_DOWN);

	if (!was || !now || !strcmp(was, now))
		return;
	snmpd_trap_text(trap.object, sizeof(trap.object), base_json_text(server, "name"));
	snmpd_trap_text(trap.from, sizeof(trap.from), was);
	snmpd_trap_text(trap.to, sizeof(trap.to), now);
	snmpd_trap_text(trap.why, sizeof(trap.why), base_json_text(server, "why"));
	if (!trap.why[0])
		snmpd_trap_text(trap.why, sizeof(trap.why), base_json_text(server, "state"));
	teller->tell(teller->arg, &trap);
}

/* ---- subnets, as the nodes' interfaces see them ---- */

static void local_switch(const struct snmpd_teller *teller, const json_t *old, const json_t *new)
{
	struct snmpd_trap trap = snmpd_trap_new(teller->state, SNMPD_LOCAL_SWITCH);

	if (!old || !strcmp(base_json_text(old, "moved_to"), base_json_text(new, "moved_to")))
		return;
	snmpd_trap_text(trap.node, sizeof(trap.node), base_json_text(new, "node"));
	snmpd_trap_text(trap.object, sizeof(trap.object), base_json_text(new, "address"));
	snmpd_trap_text(trap.from, sizeof(trap.from), base_json_text(old, "name"));
	snmpd_trap_text(trap.to, sizeof(trap.to), base_json_text(new, "name"));
	snmpd_trap_text(trap.why, sizeof(trap.why), base_json_text(new, "why"));
	teller->tell(teller->arg, &trap);
}

static void interface_change(const struct snmpd_teller *teller, const json_t *old,
			     const json_t *new)
{
	const char *was = base_json_text(old, "status"), *now = base_json_text(new, "status");
	const char *address = base_json_text(new, "address");
	bool up = !strcmp(now, "up");
	struct snmpd_trap trap = snmpd_trap_new(teller->state, up ? SNMPD_SUBNET_UP :
						SNMPD_SUBNET_DOWN);
	const char *subnet = base_json_text(new, "subnet");
	const char *why = up ? "heartbeats arrive over it" : "no heartbeat arrives over it";

	local_switch(teller, old, new);
	if (json_is_false(json_object_get(new, "heartbeat")))
		why = !up && json_object_get(new, "why") ? base_json_text(new, "why") : now;
	if (!*was || !strcmp(was, now))
		return;
	snmpd_trap_text(trap.node, sizeof(trap.node), base_json_text(new, "node"));
	snmpd_trap_text(trap.object, sizeof(trap.object), *subnet ? subnet : address);
	snmpd_trap_text(trap.from, sizeof(trap.from), was);
	snmpd_trap_text(trap.to, sizeof(trap.to), now);
	base_str_print(trap.why, sizeof(trap.why), "interface %s, address %s: %s",
		       base_json_text(new, "name"), address, why);
	teller->tell(teller->arg, &trap);
}

static void packages_changes(const struct snmpd_teller *teller, const json_t *old)
{
	const json_t *entry;
	const char *name;

	json_object_foreach((json_t *)last_of(teller->state, "packages"), name, entry)
		snmpd_changes_package(teller, json_object_get(last_of(old, "packages"), name),
				      entry);
}

void snmpd_changes(const json_t *old, const json_t *new, snmpd_tell *tell, void *arg)
{
	const struct snmpd_teller teller = { new, tell, arg };
	const json_t *entry;
	const char *name;

	number_change(&teller, old, "generation", SNMPD_CONFIG_CHANGE);
	cluster_change(&teller, old, SNMPD_CLUSTER_UP, "up");
	nodes_changes(&teller, last_of(old, "nodes"), last_of(new, "nodes"));
	number_change(&teller, old, "epoch", SNMPD_RECONFIG);
	quorum_change(&teller, old);
	json_object_foreach((json_t *)last_of(new, "interfaces"), name, entry)
		interface_change(&teller, json_object_get(last_of(old, "interfaces"), name),
				 entry);
	packages_changes(&teller, old);
	cluster_change(&teller, old, SNMPD_CLUSTER_DOWN, "down");
}
