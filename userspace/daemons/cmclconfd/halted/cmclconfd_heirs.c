// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_heirs.h"
#include "cmclconfd_kept.h"

#include <stdlib.h>

static bool votes(const struct clconfd_handover *handover, u16 i)
{
	return member_ids_hold(&handover->rule.voters, handover->configured.id[i]);
}

/* A node with an empty disk may fail: it does not learn of the handover. */
static int voters_error(const struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX])
{
	for (u16 i = 0; i < handover->configured.count; i++) {
		const struct clconfd_call *call = &handover->voter[i].call;

		if (!votes(handover, i) || !call->error)
			continue;
		base_str_print(why, CLCONFD_TEXT_MAX, "node %s: %.400s", call->node, call->text);
		return call->error;
	}
	return 0;
}

int clconfd_heirs_records(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX])
{
	const struct clconfd *daemon = clconfd_of(handover->job);
	struct pkg_kept *kept = malloc(sizeof(*kept));
	struct clconfd_call *calls[CONF_NODES_MAX];
	const struct clconfd_call *best;
	unsigned int count = 0;
	int err;

	if (!kept) {
		base_str_print(why, CLCONFD_TEXT_MAX, "out of memory");
		return -ENOMEM;
	}
	for (u16 i = 0; i < handover->configured.count; i++)
		if (member_ids_hold(&handover->rule.present, handover->configured.id[i]))
			calls[count++] = &handover->voter[i].call;
	best = clconfd_kept_newest(daemon, handover->conf->cluster.id, calls, count, kept);
	free(kept);
	err = voters_error(handover, why);
	for (unsigned int i = 0; best && !err && i < count; i++) {
		if (json_equal(calls[i]->result, best->result))
			continue;
		clconfd_call_clear(calls[i]);
		calls[i]->op = "kept-put";
		calls[i]->args = json_deep_copy(best->result);
		clconfd_call_run(daemon, calls[i]);
	}
	return err ?: voters_error(handover, why);
}

static void catch_up(const struct clconfd_handover *handover, struct clconfd_voter *voter)
{
	const struct clconfd *daemon = clconfd_of(handover->job);
	const struct conf_node *self = conf_node_by_name(handover->conf, daemon->options.node);
	struct clconfd_call here;

	if (!self)
		return;
	clconfd_call_init(&here, handover->conf, self);
	clconfd_call_clear(&voter->call);
	voter->call.op = "catch-up";
	voter->call.args = utf8_pack("{s:o}", "from", clconfd_call_node(&here));
	clconfd_call_run(daemon, &voter->call);
	voter->generation = (u64)json_integer_value(json_object_get(voter->call.result,
								    "generation"));
}

int clconfd_heirs_configure(struct clconfd_handover *handover, char why[CLCONFD_TEXT_MAX])
{
	u64 own = handover->conf->cluster.generation;

	for (u16 i = 0; i < handover->configured.count; i++) {
		struct clconfd_voter *voter = &handover->voter[i];

		if (!votes(handover, i))
			continue;
		/* The staged generation may be committed on a node that is away (rule 27). */
		if (json_is_true(json_object_get(voter->call.result, "staged"))) {
			base_str_print(why, CLCONFD_TEXT_MAX, "a change of the configuration is "
				       "not finished on node %s", voter->call.node);
			return -EAGAIN;
		}
		if (voter->generation < own)
			catch_up(handover, voter);
		if (voter->generation == own)
			continue;
		base_str_print(why, CLCONFD_TEXT_MAX, "node %s has another generation of the "
			       "configuration", voter->call.node);
		return voters_error(handover, why) ?: -EAGAIN;
	}
	return 0;
}
