// SPDX-License-Identifier: GPL-2.0-or-later
/* Which devices a node gets: those of its levels, or without levels all that can switch it. */
#include "import_level.h"
#include "import_device.h"
#include "import_fail.h"
#include "import_location.h"
#include "import_outlet.h"
#include "import_property.h"
#include "import_report.h"
#include "import_setting.h"

#include <regex.h>

#define INDEX_MAX	9
#define DEVICES_MAX	8
#define TWO_DEVICES	"a node has up to two devices"
#define PARTIAL		"a level has it together with another device, so it may not cut the " \
			"power by itself"
#define GIVEN		"the cluster file of -C has devices for its nodes"

/**
 * struct level - Pacemaker joins the elements that have the same @target and @index
 * @target: as text, of whatever kind. @nodes: those that it matches. @by_name: it names its node
 * @device: @count of them, without those that switch no power
 * @incomplete: it has further devices, which the CIB lacks or which are too many
 */
struct level {
	struct entry *entry;
	struct element *element;
	const char *target;
	u64 nodes, index;
	bool by_name, incomplete;
	unsigned int count;
	struct device *device[DEVICES_MAX];
	struct level *next;
};

#define each_level(first, at) for (struct level *at = (first); at; at = at->next)

/* ---- reading ---- */

static u64 nodes_by_pattern(struct import *im, struct level *level, const char *pattern)
{
	regex_t compiled;
	u64 nodes = 0;

	if (!import_spend(im, 1000) || !import_pattern_is_simple(pattern) ||
	    regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB)) {
		import_say(im, level->entry, LEFT_OUT,
			   "its pattern is malformed, or too complex");
		return 0;
	}
	for (unsigned int i = 0; i < im->node_count; i++)
		nodes |= (u64)!regexec(&compiled, im->node[i].uname, 0, NULL, 0) << i;
	regfree(&compiled);
	return nodes;
}

static void target_read(struct import *im, struct level *level, const struct element *element)
{
	const char *pattern = element_get(element, "target-pattern");
	const char *attribute = element_text(element, "target-attribute");
	const char *value = element_text(element, "target-value");

	level->by_name = element_get(element, "target");
	level->target = element_get(element, "target") ?: pattern ?:
			arena_print(im->arena, "%s=%s", attribute, value);
	if (!level->by_name && pattern) {
		level->nodes = nodes_by_pattern(im, level, pattern);
		return;
	}
	for (unsigned int i = 0; i < im->node_count; i++) {
		const struct node *node = &im->node[i];

		if (level->by_name ? value_is(level->target, node->uname) :
		    value_is(import_setting(node->attribute, attribute), value))
			level->nodes |= 1ULL << i;
	}
}

static struct device *device_find(struct import *im, const char *id)
{
	each_device(im, at)
		if (import_spend(im, 1) && !strcmp(at->resource->id, id))
			return at;
	return NULL;
}

static bool level_has(const struct level *level, const struct device *device)
{
	for (unsigned int i = 0; i < level->count; i++)
		if (level->device[i] == device)
			return true;
	return false;
}

/* @device: NULL if the CIB lacks it */
static void device_add(struct level *level, struct device *device)
{
	if (device && (device->powerless || level_has(level, device)))
		return;
	if (device && (level->count || level->incomplete))
		device->partial = true;
	if (level->count)
		level->device[0]->partial = true;
	if (device && level->count < DEVICES_MAX)
		level->device[level->count++] = device;
	else
		level->incomplete = true;
}

static void level_read(struct import *im, struct level **end, struct element *element)
{
	char *rest = arena_print(im->arena, "%s", element_text(element, "devices")), *id;
	struct level *level = arena_take(im->arena, sizeof(*level));

	level->element = element;
	level->entry = import_entry(im, element, "%s %s", element->name,
				    element_text(element, "id"));
	if (base_str_u64(element_text(element, "index"), 1, INDEX_MAX, &level->index))
		import_say(im, level->entry, LEFT_OUT, "its index is not between 1 and 9");
	target_read(im, level, element);
	for (; *end && import_spend(im, 1); end = &(*end)->next) {
		if ((*end)->index != level->index || !value_is((*end)->target, level->target))
			continue;
		import_say(im, level->entry, NOT_NEEDED, "it is a part of %s",
			   (*end)->entry->subject);
		level = *end;
		break;
	}
	if (!*end)
		*end = level;
	while ((id = strsep(&rest, ", ")) && import_spend(im, 1))
		if (*id)
			device_add(level, device_find(im, id));
}

/* ---- choosing ---- */

/* Pacemaker would use a device with one machine for each node that it does not rule out. */
static void machine_find(struct import *im, struct level *levels, struct device *device)
{
	u64 named = 0;

	if (!device->agent || device->argument || __builtin_popcountll(device->serves) < 2)
		return;
	each_level(levels, at)
		if (import_spend(im, 1) && level_has(at, device))
			named |= at->nodes;
	device->serves &= named;
	if (__builtin_popcountll(device->serves) == 1)
		return;
	device->agent = NULL;
	import_say(im, device->resource->entry, LEFT_OUT, "it switches one machine, and the "
		   "CIB does not say which node that is; name only that node in pcmk_host_list");
}

static bool has_device(const struct node *node, const struct node_device *device)
{
	for (unsigned int i = 0; i < node->device_count; i++) {
		const struct setting *a = node->device[i].parameter, *b = device->parameter;

		for (; a && b && !strcmp(a->name, b->name) && !strcmp(a->value, b->value);
		     a = a->next)
			b = b->next;
		if (!a && !b && !strcmp(node->device[i].agent, device->agent))
			return true;
	}
	return false;
}

/* Gives the node one device that consists of these. Return: NULL, or why that is not possible. */
static const char *devices_give(struct import *im, unsigned int index,
				struct device *const *devices, unsigned int count,
				struct element *origin)
{
	struct node_device joined = { .agent = devices[0]->agent, .origin = origin };
	const char *fault = origin->refused ?:
			    import_outlets_join(im, devices, count, index, &joined.parameter);
	struct node *node = &im->node[index];

	if (fault)
		return fault;
	if (!has_device(node, &joined)) {
		if (node->device_count == CONF_FENCE_DEVICES_MAX)
			return arena_print(im->arena, TWO_DEVICES ", and %s has them", node->name);
		node->device[node->device_count++] = joined;
	}
	for (unsigned int i = 0; i < count; i++)
		devices[i]->used |= 1ULL << index;
	return NULL;
}

/* Return: each device of the level can switch the node; else the level has its verdict. */
static bool level_serves(struct import *im, unsigned int index, const struct level *level)
{
	for (unsigned int i = 0; i < level->count; i++) {
		const struct resource *resource = level->device[i]->resource;

		if (!level->device[i]->agent) {
			import_say(im, level->entry, resource->entry->verdict,
				   "%s is not carried over", resource->id);
			return false;
		}
		if (!(level->device[i]->serves >> index & 1)) {
			import_say(im, level->entry, NOT_NEEDED,
				   "no other node can switch %s with %s", im->node[index].name,
				   resource->id);
			return false;
		}
	}
	return true;
}

static void level_give(struct import *im, unsigned int index, const struct level *level)
{
	const char *fault;

	if (value_false(import_fencing_property(im, "enabled"))) {
		import_say(im, level->entry, NOT_NEEDED, "fencing is not enabled");
	} else if (!level->count) {
		import_say(im, level->entry, NOT_NEEDED, "%s", level->incomplete ?
			   "its device is not in the CIB" : "none of its devices switches power");
	} else if (level->incomplete) {
		import_say(im, level->entry, LEFT_OUT, "one of its devices is not in the CIB, or "
			   "it has more than %d", DEVICES_MAX);
	} else if (level_serves(im, index, level)) {
		fault = devices_give(im, index, level->device, level->count, level->count > 1 ?
				     level->element : level->device[0]->resource->element);
		import_say(im, level->entry, fault ? LEFT_OUT : CARRIED, "%s", fault ?:
			   level->count > 1 ? "one FENCE_AGENT with several outlets" :
			   "the order of the FENCE_AGENT lines");
	}
}

/* Only one target counts for a node, and its own name comes first. */
static const char *target_of(struct level *levels, unsigned int index)
{
	const char *target = NULL;

	each_level(levels, at) {
		if (!(at->nodes >> index & 1))
			continue;
		if (at->by_name)
			return at->target;
		target = target ?: at->target;
	}
	return target;
}

static void node_give(struct import *im, struct level *levels, unsigned int index)
{
	const char *target = target_of(levels, index);

	for (u64 number = 1; target && number <= INDEX_MAX; number++)
		each_level(levels, at)
			if (at->index == number && value_is(at->target, target))
				level_give(im, index, at);
	each_device(im, at) {
		const char *fault;

		if (target || !at->agent || !(at->serves >> index & 1))
			continue;
		fault = at->partial ? PARTIAL :
			devices_give(im, index, &at, 1, at->resource->element);
		if (fault)
			import_say(im, import_entry(im, at->resource->element, "resource %s, for "
						    "node %s", at->resource->id,
						    im->node[index].uname),
				   LEFT_OUT, "%s", fault);
	}
}

/* ---- verdicts ---- */

/* @given: the nodes that have their devices from -C */
static void device_judge(struct import *im, const struct device *device, u64 given)
{
	struct entry *entry = device->resource->entry;
	const char *names = "";

	for (unsigned int i = 0; i < im->node_count; i++)
		if (device->used >> i & 1)
			names = arena_print(im->arena, "%s%s%s", names, *names ? ", " : "",
					    im->node[i].name);
	if (!device->serves)
		import_say(im, entry, NOT_NEEDED, "no node can switch another one with it");
	else if (!(device->serves & ~given))
		import_say(im, entry, NOT_NEEDED, GIVEN);
	else if (!device->used && device->partial)
		import_say(im, entry, LEFT_OUT, PARTIAL);
	else if (!device->used)
		import_say(im, entry, NOT_NEEDED, "its nodes use other devices");
	if (!device->used)
		return;
	import_say(im, entry, CARRIED, "FENCE_AGENT %s of %s", device->agent, names);
	if (device->argument && device->asked)
		import_note(im, entry, "Pacemaker asks the device which nodes it has, so remove it "
			    "from a node for which tocsin check warns");
	if (__builtin_popcountll(device->runs | device->used) < (int)im->node_count)
		import_note(im, entry, "all other nodes use it now, so each must reach it");
}

void import_levels_read(struct import *im)
{
	struct level *levels = NULL;
	u64 given = 0;

	each_child(element_child(im->configuration, "fencing-topology"), at)
		level_read(im, &levels, at);
	each_device(im, at)
		machine_find(im, levels, at);
	for (unsigned int i = 0; i < im->node_count && !im->result->fault; i++) {
		if (im->node[i].conf->fence_count)
			given |= 1ULL << i;
		else
			node_give(im, levels, i);
	}
	each_device(im, at)
		if (at->agent)
			device_judge(im, at, given);
	each_level(levels, at)
		import_say(im, at->entry, NOT_NEEDED, "%s",
			   at->nodes & given ? GIVEN : "it applies to none of the nodes");
}
