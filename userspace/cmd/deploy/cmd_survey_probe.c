// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmquerycl: finds out which interfaces reach each other. Linux answers ARP for all its addresses
 * on every interface, so an answer counts only with the hardware address of the right one.
 * Where the network stands between the nodes, as in a cloud, a TCP connection decides instead.
 */
#include "cmd_conf.h"
#include "cmd_survey.h"

/* An interface without address asks this many nodes of each subnet. */
#define STANDBY_TARGETS	2

static void fault_set(const struct survey_address *own, const struct survey_address *other,
		      const char *fault)
{
	if (fault && !json_object_get(own->subnet, "fault"))
		json_object_set_new(own->subnet, "fault", utf8_sprintf(
			"%s (%s) does not reach %s (%s): %s", view_text(own->node, "name"),
			view_text(own->interface, "name"), view_text(other->node, "name"),
			view_text(other->interface, "name"), fault));
}

/* An answer from another interface of that node shows a wrong cable. */
static bool may_be_relayed(const struct survey_address *own, const struct survey_address *other,
			   const json_t *macs)
{
	const json_t *interface;
	size_t i;

	survey_each(other->node, "interfaces", i, interface)
		if (base_json_flag(macs, view_text(interface, "mac")))
			return false;
	return json_object_size(macs) || json_object_get(own->item, "subnet_prefix");
}

static void judge(const struct survey_address *own, json_t *interface,
		  const struct survey_address *other, const json_t *answer)
{
	const char *mac = json_string_value(json_object_get(other->interface, "mac"));
	const char *fault = json_string_value(json_object_get(answer, "error"));
	bool heard = mac && base_json_flag(json_object_get(answer, "macs"), mac);

	if (interface != own->interface) {
		if (heard && !json_object_get(interface, "standby_for"))
			json_object_set(interface, "standby_for",
					json_object_get(own->subnet, "name"));
		return;
	}
	json_object_set_new(own->subnet, "probed", json_true());
	if (mac && !heard && may_be_relayed(own, other, json_object_get(answer, "macs")))
		json_object_set_new(own->subnet, "relayed", json_true());
	else if (mac && !heard)
		fault = "no answer from that interface";
	fault_set(own, other, fault);
}

static void walk_subnet(struct survey_walk *walk, const struct survey_address *own,
			json_t *interface)
{
	bool standby = interface != own->interface;
	bool call = !standby && walk->survey->probing == SURVEY_FULL;
	size_t left = standby ? STANDBY_TARGETS : CONF_NODES_MAX;

	if (!call && !json_object_get(interface, "mac"))
		return;
	for (size_t i = 0; left && i < walk->survey->count; i++) {
		const struct survey_address *other = &walk->survey->address[i];

		if (other == own || other->subnet != own->subnet)
			continue;
		left--;
		if (walk->targets)
			json_array_append_new(walk->targets, utf8_pack("[s,s,s*]",
				view_text(interface, "name"), view_text(other->item, "address"),
				call ? view_text(other->node, "name") : NULL));
		else
			judge(own, interface, other, json_array_get(walk->answers, walk->next++));
	}
}

static bool is_spare(const json_t *interface)
{
	return base_json_flag(interface, "link") && !json_object_get(interface, "port_of") &&
	       !json_array_size(json_object_get(interface, "addresses"));
}

static void walk_node(struct survey_walk *walk, const char *name)
{
	for (size_t at = 0; at < walk->survey->count; at++) {
		const struct survey_address *own = &walk->survey->address[at];
		json_t *interface;
		size_t i;

		if (!view_is(own->node, "name", name) || view_is(own->subnet, "use", "none"))
			continue;
		survey_each(own->node, "interfaces", i, interface)
			if (interface == own->interface || is_spare(interface))
				walk_subnet(walk, own, interface);
	}
}

static void walk_call(struct survey_walk *walk, const struct survey_address *own,
		      const struct survey_address *other)
{
	const json_t *answer = json_array_get(walk->answers, walk->next++);

	if (walk->targets)
		json_array_append_new(walk->targets, utf8_pack("[s,s,s,s]", "",
			view_text(other->item, "address"), view_text(other->node, "name"),
			view_text(own->item, "address")));
	else if (json_object_get(answer, "detour"))
		fault_set(own, other, "the route leaves through another interface");
	else
		fault_set(own, other, json_string_value(json_object_get(answer, "error")));
}

static void walk_relayed(struct survey_walk *walk, const char *name)
{
	each_address(walk->survey, own) {
		if (!view_is(own->node, "name", name) || !base_json_flag(own->subnet, "relayed"))
			continue;
		each_address(walk->survey, other)
			if (other != own && other->subnet == own->subnet)
				walk_call(walk, own, other);
	}
}

/* Eight nodes a request keep it below the size limit in the largest cluster. */
#define BATCH	8

static int probe_batch(const struct survey *survey, size_t first, survey_walker *walker, void *arg)
{
	json_t *nodes = json_array(), *result = NULL;
	const json_t *answer;
	size_t i;
	int code;

	for (i = first; i < first + BATCH && i < survey->hosts.count; i++) {
		struct survey_walk walk = { .survey = survey, .arg = arg, .targets = json_array() };
		json_t *node = survey_node(survey, i);

		walker(&walk, survey->hosts.node[i].name);
		json_object_set_new(node, "probe", utf8_pack("{s:o}", "targets", walk.targets));
		json_array_append_new(nodes, node);
	}
	cmd_progress("probing the networks");
	code = cmd_conf_call("survey", utf8_pack("{s:o}", "nodes", nodes), &result);
	survey_each(result, "nodes", i, answer) {
		const json_t *facts = json_object_get(answer, "facts");
		struct survey_walk walk = {
			.survey = survey, .arg = arg, .answers = json_object_get(facts, "answers"),
		};

		if (walk.answers)
			walker(&walk, view_text(answer, "name"));
		else
			code = cmd_error("node %s cannot probe: %s; -w none does without",
					 view_text(answer, "name"), view_text(answer, "error"));
	}
	json_decref(result);
	return code;
}

int survey_walk_all(const struct survey *survey, survey_walker *walker, void *arg)
{
	if (survey->probing == SURVEY_NONE || survey->hosts.count == 1)
		return 0;
	for (size_t first = 0; first < survey->hosts.count; first += BATCH)
		if (probe_batch(survey, first, walker, arg))
			return CMD_FAILED;
	return 0;
}

int survey_probe(struct survey *survey)
{
	if (survey_walk_all(survey, walk_node, NULL))
		return CMD_FAILED;
	each_address(survey, at)
		if (base_json_flag(at->subnet, "relayed"))
			return survey_walk_all(survey, walk_relayed, NULL);
	return 0;
}
