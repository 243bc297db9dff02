// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmquerycl: joins subnets that lack some nodes to heartbeat networks across routers. Such a
 * network has each node once, on an interface that carries no other heartbeats.
 */
#include "cmd_survey.h"

/*
 * @first: the address at which the other subnets call it
 * @nodes: by their index in the report
 * @apart: the subnets that it cannot be joined with
 */
struct part {
	const struct survey_address *first;
	u64 nodes;
	u32 apart;
};

struct search {
	const struct survey *survey;
	u8 count;
	struct part part[CONF_SUBNETS_MAX];
};

static size_t node_index(const struct survey *survey, const json_t *node)
{
	const json_t *other;
	size_t n;

	survey_each(survey->report, "nodes", n, other)
		if (other == node)
			break;
	return n;
}

/* Without probes, only the addresses at which the nodes have answered are known to have routes. */
static bool may_carry(const struct survey *survey, const json_t *subnet)
{
	bool named = false;

	if (!view_is(subnet, "use", "stationary") || !survey_subnet_is_partial(survey, subnet))
		return false;
	each_address(survey, at) {
		const struct cmd_host *host = &survey->hosts.node[node_index(survey, at->node)];

		if (at->subnet != subnet)
			continue;
		if (view_is(at->interface, "use", "heartbeat"))
			return false;
		named |= view_is(at->item, "address", host->address);
	}
	return named || survey->probing != SURVEY_NONE;
}

static u8 part_of(const struct search *search, const json_t *subnet)
{
	u8 p = 0;

	while (p < search->count && search->part[p].first->subnet != subnet)
		p++;
	return p;
}

static void parts_find(struct search *search, int family)
{
	each_address(search->survey, at) {
		u8 p = part_of(search, at->subnet);

		if (at->address.family != family)
			continue;
		if (p == search->count && may_carry(search->survey, at->subnet))
			search->part[search->count++].first = at;
		if (p < search->count)
			search->part[p].nodes |= 1ULL << node_index(search->survey, at->node);
	}
}

/* Return: parts that are not @barred and have each of the @missing nodes once, or 0. */
static u32 cover(const struct search *search, u64 missing, u32 barred)
{
	for (u8 p = 0; p < search->count; p++) {
		const struct part *part = &search->part[p];
		u32 rest;

		if (barred >> p & 1 || part->nodes & ~missing || !(part->nodes & -missing))
			continue;
		if (part->nodes == missing)
			return 1U << p;
		rest = cover(search, missing & ~part->nodes, barred | part->apart);
		if (rest)
			return rest | 1U << p;
	}
	return 0;
}

static u32 network_find(const struct search *search)
{
	u32 barred = 0;

	for (u8 p = 0; p < search->count; p++)
		if (!may_carry(search->survey, search->part[p].first->subnet))
			barred |= 1U << p;
	return cover(search, UINT64_MAX >> (64 - search->survey->hosts.count), barred);
}

/* Return: why heartbeats should not go from @own to @other, or NULL. */
static json_t *objection(struct survey_walk *walk, const struct survey_address *own,
			 const struct survey_address *other)
{
	const json_t *answer = json_array_get(walk->answers, walk->next++);
	const char *node = view_text(own->node, "name"), *link = view_text(own->interface, "name");

	if (json_object_get(answer, "detour"))
		return utf8_sprintf("the route from %s (%s) to %s leaves through %s", node, link,
				    view_text(other->item, "address"), view_text(answer, "detour"));
	if (json_object_get(answer, "error"))
		return utf8_sprintf("%s (%s) does not reach %s: %s", node, link,
				    view_text(other->node, "name"), view_text(answer, "error"));
	return NULL;
}

static void walk_pair(struct survey_walk *walk, const struct survey_address *own, u8 from, u8 to)
{
	struct search *search = walk->arg;
	const struct survey_address *other = search->part[to].first;
	json_auto_t *why = NULL;

	if (walk->targets) {
		json_array_append_new(walk->targets, utf8_pack("[s,s,s,s]", "",
			view_text(other->item, "address"), view_text(other->node, "name"),
			view_text(own->item, "address")));
		return;
	}
	json_object_set_new(own->subnet, "probed", json_true());
	why = objection(walk, own, other);
	if (!why)
		return;
	search->part[from].apart |= 1U << to;
	search->part[to].apart |= 1U << from;
	/* Interfaces of the same name are most likely meant for each other. */
	if (!json_object_get(own->subnet, "route_fault") ||
	    view_is(own->interface, "name", view_text(other->interface, "name")))
		json_object_set(own->subnet, "route_fault", why);
}

static void walk_node(struct survey_walk *walk, const char *name)
{
	const struct search *search = walk->arg;

	each_address(walk->survey, own) {
		u8 from = part_of(search, own->subnet);

		if (from == search->count || !view_is(own->node, "name", name))
			continue;
		for (u8 to = 0; to < search->count; to++)
			if (!(search->part[from].nodes & search->part[to].nodes))
				walk_pair(walk, own, from, to);
	}
}

static void network_use(const struct search *search, u32 parts, int number)
{
	each_address(search->survey, at) {
		json_t *const objects[] = { at->subnet, at->interface, at->item };
		u8 p = part_of(search, at->subnet);

		if (p == search->count || !(parts >> p & 1))
			continue;
		for (size_t i = 0; i < 3; i++) {
			json_object_set_new(objects[i], "use", utf8_string("heartbeat"));
			json_object_set_new(objects[i], "routed_network", json_integer(number));
		}
		json_object_set_new(at->subnet, "why",
				    utf8_sprintf("a part of routed network %d", number));
		json_object_del(at->subnet, "route_fault");
	}
}

int survey_routes_choose(const struct survey *survey)
{
	int most = survey->probing == SURVEY_NONE ? 1 : CORE_PATHS_MAX, count = 0;
	const json_t *subnet;
	size_t i;

	survey_each(survey->report, "subnets", i, subnet)
		most -= view_is(subnet, "use", "heartbeat");
	for (int family = 4; family <= 6 && count < most; family += 2) {
		struct search search = { .survey = survey };
		u32 parts;

		parts_find(&search, family);
		if (network_find(&search) && survey_walk_all(survey, walk_node, &search))
			return CMD_FAILED;
		while (count < most && (parts = network_find(&search)))
			network_use(&search, parts, ++count);
	}
	return 0;
}
