// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_agree.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_standby.h"

#include <base/base_json.h>
#include <conf/conf_item.h>
#include <status/status_drift.h>

#define ANSWER_NS	(5 * BASE_NS_PER_S)

/**
 * struct turn
 * @live: by package, its part of the status if it is a failover package that runs; else NULL
 * @party: by package, a number that it shares with the packages that have to be on its node
 * @agreed, @waits: the results
 */
struct turn {
	const struct clconfd_agree *agree;
	const struct conf *conf;
	const struct conf_node *self;
	const json_t *live[CONF_PACKAGES_MAX];
	u16 party[CONF_PACKAGES_MAX];
	json_t *agreed, *waits;
};

/* The answers of this node and of the owner. @failure: why the owner has given none, or "" */
struct comparison {
	struct status_drift_node own, owner;
	const char *failure;
};

/* ---- which packages may come ---- */

static bool fails_back(const struct conf_package *package)
{
	return package->failback_policy == CONF_FAILBACK_AUTOMATIC &&
	       package->failover_policy != CONF_MIN_PACKAGE_NODE;
}

bool clconfd_agree_matters(const struct conf_package *package)
{
	for (u8 i = 0; i < package->placement.preference_count; i++)
		if (package->placement.preference[i].away)
			return true;
	return fails_back(package);
}

static bool runs_on(const struct turn *turn, u16 package, const struct conf_node *node)
{
	return base_json_is(turn->live[package], "node", node->name);
}

static bool is_listed_before(const struct conf_package *package, u16 node, u16 other)
{
	for (u16 i = 0; i < package->node_count && package->node[i].id != other; i++)
		if (package->node[i].id == node)
			return true;
	return false;
}

/*
 * Nothing is agreed on while an administrator keeps the package away. A file that is changed
 * just before cmmodpkg -e, or the end of a standby, is then compared before the move.
 */
static bool is_allowed(const struct turn *turn, u16 package)
{
	const json_t *live = turn->live[package], *nodes = json_object_get(live, "nodes");

	return base_json_flag(live, "auto_run") &&
	       base_json_flag(base_json_named(nodes, turn->self->name), "switching") &&
	       !base_json_flag(base_json_named(json_object_get(turn->agree->status, "nodes"),
					       turn->self->name), "standby");
}

/* Sites and the scores of replicas can put a later node of the list first. */
static bool may_come(const struct turn *turn, u16 index, const struct conf_node *owner)
{
	const struct conf_package *package = &turn->conf->package[index];

	if (!runs_on(turn, index, owner) || !clconfd_agree_matters(package) ||
	    !is_allowed(turn, index))
		return false;
	return !fails_back(package) || is_listed_before(package, turn->self->id, owner->id) ||
	       conf_item_next(turn->conf, package, NULL, "primary_of") ||
	       (package->failover_policy != CONF_CONFIGURED_NODE &&
		package->node[0].id != owner->id);
}

/* Has the package a reason to come now? Otherwise a difference holds up nothing. */
static bool wants_to_come(const struct turn *turn, u16 index, const struct conf_node *owner)
{
	const struct conf_package *package = &turn->conf->package[index];
	bool clash_there = false, clash_here = false;

	for (u8 i = 0; i < package->placement.preference_count; i++) {
		u16 other = package->placement.preference[i].package;

		clash_there |= package->placement.preference[i].away && runs_on(turn, other, owner);
		clash_here |= package->placement.preference[i].away &&
			      runs_on(turn, other, turn->self);
	}
	return (clash_there && !clash_here) ||
	       (fails_back(package) && is_listed_before(package, turn->self->id, owner->id));
}

static void parties_join(struct turn *turn, u16 one, u16 other)
{
	u16 from = turn->party[other], to = turn->party[one];

	for (u16 i = 0; i < turn->conf->package_count && from != to; i++)
		if (turn->party[i] == from)
			turn->party[i] = to;
}

static void status_read(struct turn *turn)
{
	const json_t *packages = json_object_get(turn->agree->status, "packages");

	for (u16 i = 0; i < turn->conf->package_count; i++) {
		const json_t *live = base_json_named(packages, turn->conf->package[i].name);

		turn->party[i] = i;
		if (turn->conf->package[i].type == CONF_FAILOVER &&
		    base_json_is(live, "state", "running"))
			turn->live[i] = live;
	}
	for (u16 i = 0; i < turn->conf->package_count; i++) {
		const struct conf_package_placement *own = &turn->conf->package[i].placement;

		for (u8 k = 0; turn->live[i] && k < own->dependency_count; k++)
			if (!own->dependency[k].down && turn->live[own->dependency[k].package] &&
			    own->dependency[k].location == CONF_SAME_NODE)
				parties_join(turn, i, own->dependency[k].package);
	}
}

/* ---- comparing ---- */

/* Return: NULL unless this node may run the package, so that it would move along. */
static const json_t *check_of(const struct turn *turn, u16 package)
{
	return json_object_get(turn->agree->checked, turn->conf->package[package].name);
}

static json_t *unknown(const char *package, const struct comparison *comparison)
{
	char why[CLCONFD_TEXT_MAX], remedy[CLCONFD_TEXT_MAX];
	const char *owner = comparison->owner.name;

	if (*comparison->failure)
		base_str_print(why, sizeof(why), "its files cannot be compared with those on %s: "
			       "%.400s", owner, comparison->failure);
	else
		base_str_print(why, sizeof(why), "%s has not checked the files of %s yet", owner,
			       package);
	base_str_print(remedy, sizeof(remedy), "If this lasts, see journalctl -t cmclconfd on %s.",
		       owner);
	return utf8_pack("{s:o, s:s}", "why", utf8_string(why), "remedy", remedy);
}

/* Return: a new {why, remedy, command} for the first member that does not agree, or NULL. */
static json_t *party_compare(const struct turn *turn, u16 leader,
			     const struct comparison *comparison)
{
	const json_t *reported = json_object_get(comparison->owner.report, "packages");
	json_t *obstacle = NULL;

	for (u16 i = 0; i < turn->conf->package_count && !obstacle; i++) {
		const char *name = turn->conf->package[i].name;

		if (turn->party[i] != turn->party[leader] || !check_of(turn, i))
			continue;
		obstacle = !json_object_get(reported, name) ? unknown(name, comparison) :
			   status_drift_find(name, &comparison->own, &comparison->owner);
	}
	return obstacle;
}

static bool party_is_checked(const struct turn *turn, u16 leader)
{
	for (u16 i = 0; i < turn->conf->package_count; i++)
		if (turn->party[i] == turn->party[leader] && json_is_false(check_of(turn, i)))
			return false;
	return check_of(turn, leader);
}

/* @owner: NULL withdraws the agreement. */
static void tell(const struct clconfd_agree *agree, const char *package, const char *owner)
{
	json_auto_t *reply = NULL, *args = utf8_pack(
		"{s:s, s:s*, s:I}", "package", package, "node", owner,
		"seconds", (json_int_t)(owner ? agree->valid_ns / BASE_NS_PER_S : 0));
	const struct ipc_call call = { .op = "setagreed", .args = args, .timeout_ns = ANSWER_NS };

	/* After a failure the move waits for the next turn, or the agreement expires. */
	ipc_call_path(clconfd_run(agree->daemon, "cmcld.sock"), &call, &reply);
}

static void conclude(struct turn *turn, u16 index, const struct conf_node *owner,
		     const struct comparison *comparison)
{
	json_auto_t *obstacle = party_compare(turn, index, comparison);
	const char *name = turn->conf->package[index].name;

	if (!obstacle) {
		tell(turn->agree, name, owner->name);
		utf8_object_set_new(turn->agreed, name, utf8_string(owner->name));
	} else if (wants_to_come(turn, index, owner)) {
		json_object_set_new(obstacle, "owner", utf8_string(owner->name));
		utf8_object_set(turn->waits, name, obstacle);
	}
}

static void owner_compare(struct turn *turn, const struct conf_node *owner)
{
	bool comes[CONF_PACKAGES_MAX], party_comes[CONF_PACKAGES_MAX] = { false };
	json_auto_t *names = json_array(), *own = NULL;
	struct clconfd_call call;

	for (u16 i = 0; i < turn->conf->package_count; i++) {
		comes[i] = may_come(turn, i, owner) && party_is_checked(turn, i);
		party_comes[turn->party[i]] |= comes[i];
	}
	for (u16 i = 0; i < turn->conf->package_count; i++)
		if (party_comes[turn->party[i]])
			json_array_append_new(names, utf8_string(turn->conf->package[i].name));
	if (!json_array_size(names))
		return;
	clconfd_call_init(&call, turn->conf, owner);
	call.op = "standby";
	call.args = utf8_pack("{s:O}", "fresh", names);
	call.open_timeout_ns = call.timeout_ns = ANSWER_NS;
	clconfd_call_run(turn->agree->daemon, &call);
	own = clconfd_standby_fresh(turn->agree->daemon, turn->conf, names);
	for (u16 i = 0; i < turn->conf->package_count; i++)
		if (comes[i])
			conclude(turn, i, owner, &(struct comparison){
				{ turn->self->name, own }, { owner->name, call.result },
				call.error ? call.text : "" });
	clconfd_call_clear(&call);
}

json_t *clconfd_agree_turn(const struct clconfd_agree *agree)
{
	const struct conf *conf = agree->conf;
	struct turn turn = {
		.agree = agree, .conf = conf, .agreed = json_object(), .waits = json_object(),
		.self = conf_node_by_name(conf, agree->daemon->options.node),
	};
	const char *name;
	json_t *value;

	status_read(&turn);
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (&conf->cluster.node[i] != turn.self)
			owner_compare(&turn, &conf->cluster.node[i]);
	json_object_foreach(agree->agreed, name, value)
		if (!json_object_get(turn.agreed, name))
			tell(agree, name, NULL);
	json_object_clear(agree->agreed);
	json_object_update_new(agree->agreed, turn.agreed);
	return turn.waits;
}
