// SPDX-License-Identifier: GPL-2.0-or-later
/* What each node's cmclconfd says: its configuration and machine, its journal's events. */
#include "cmomd_class.h"

#include <stdlib.h>

static const struct omd_field configuration_fields[] = {
	{ "node", "string", "node whose configuration it is" },
	{ "generation", "integer", "0: it has none" },
	{ "cluster", "string", "name of its cluster" },
	{ "cluster_id", "string", "number of that cluster" },
	{ "version", "string", "release of Tocsin" },
	{ "cmcld", "boolean", "cmcld runs there" },
	{ "staged", "integer", "generation of a change that is not finished" },
	{ "kernel", "string", "release of the kernel" },
	{ "cpus", "integer", "number of CPUs" },
	{ "memory", "integer", "MiB" },
	{ "interfaces", "array", "all network interfaces: name, up, link, mac, addresses" },
	{ "tapes", "array", "tape drives that it sees: type, serial, product, file" },
	{ }
};

static const struct omd_field event_fields[] = {
	{ "time_us", "integer", "when, in microseconds since 1970, by the node's clock" },
	{ "node", "string", "node that has written it down" },
	{ "what", "string", "kind of the event" },
	{ "t_ns", "integer", "when, on cmcld's clock" },
	{ "text", "string", "the line in the journal" },
	{ "fields", "object", "what belongs to the event" },
	{ }
};

static void configuration_list(const struct omd_view *view, json_t *items)
{
	for (unsigned int i = 0; i < view->count; i++) {
		const struct omd_answer *answer = &view->answers[i];
		json_t *node = utf8_string(*answer->node ? answer->node : view->self);

		if (answer->value && !strcmp(answer->op, "gather"))
			json_array_append_new(items, omd_object_with("node", node,
								     answer->value));
		json_decref(node);
	}
}

static int by_time(const void *left, const void *right)
{
	const json_t *a = *(json_t *const *)left, *b = *(json_t *const *)right;
	json_int_t a_us = json_integer_value(json_object_get(a, "time_us"));
	json_int_t b_us = json_integer_value(json_object_get(b, "time_us"));

	return (a_us > b_us) - (a_us < b_us);
}

/* One list, in the order of time. */
static void event_list(const struct omd_view *view, json_t *items)
{
	json_t *event, **all;
	size_t count, i;

	for (unsigned int k = 0; k < view->count; k++) {
		const json_t *value = view->answers[k].value;

		if (!strcmp(view->answers[k].op, "events"))
			omd_list_copy(json_is_array(value) ? value :
				      json_object_get(value, "events"), items);
	}
	count = json_array_size(items);
	all = calloc(count + 1, sizeof(*all));
	if (!all)
		return;
	json_array_foreach(items, i, event)
		all[i] = json_incref(event);
	qsort(all, count, sizeof(*all), by_time);
	for (i = 0; i < count; i++)
		json_array_set_new(items, i, all[i]);
	free(all);
}

const struct omd_class omd_class_configuration = {
	.name = "configuration", .text = "each node's configuration, release and machine",
	.sources = OMD_GATHER, .key = { "node" }, .fields = configuration_fields,
	.list = configuration_list,
};

const struct omd_class omd_class_event = {
	.name = "event", .text = "events in the journals of all nodes, oldest first",
	.sources = OMD_EVENTS, .key = { "node", "time_us" }, .fields = event_fields,
	.list = event_list,
};
