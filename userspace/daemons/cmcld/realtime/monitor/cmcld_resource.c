// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_resource.h"

#include <endian.h>
#include <stdlib.h>

#include <base/base_pause.h>

#include "cmcld_log.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_resource_cmd.h"
#include "cmcld_runs.h"

/* Repetition reaches nodes that have joined or taken over a configuration since. */
#define REPEAT_NS	(2 * BASE_NS_PER_S)

/*
 * A message is an array of these.  That of a resource of the cluster file is followed by one with
 * the name MONITOR, and the value restarts * MONITOR_BASE + state.
 */
struct entry {
	char name[CONF_NAME_MAX + 1];
	u32 value_le;
};

#define MONITOR		"@"
#define MONITOR_BASE	16

static_assert(2 * CONF_RESOURCES_MAX * sizeof(struct entry) <= CMCLD_SESSION_DATA_MAX, "it fits");

/* @self: this node's index in @values; @deferred: a resource that is down does not count yet */
struct cmcld_resources {
	int timer;
	bool deferred;
	size_t self;
	struct cmcld_values values;
	struct cmcld_values former;	/* only inside of cmcld_resource_configure() */
};

static void send_all(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	const struct cmcld_resources *all = cmcld->resources;
	struct entry entry[2 * CONF_RESOURCES_MAX];
	size_t count = 0;

	if (all->deferred)
		cmcld_resource_judge(cmcld);
	if (!all->values.count)
		return;
	for (u16 i = 0; i < all->values.count; i++) {
		struct cmcld_monitor_status monitor = all->values.monitor[all->self][i];

		memcpy(entry[count].name, all->values.name[i], sizeof(entry[count].name));
		entry[count++].value_le = htole32((u32)all->values.value[all->self][i]);
		if (i < cmcld->conf->cluster.monitors.count)
			entry[count++] = (struct entry){ MONITOR,
				htole32((u32)monitor.restarts * MONITOR_BASE + monitor.state) };
	}
	cmcld_send(cmcld, CMCLD_EVERY_PEER, NET_SESSION_RESOURCE, entry, count * sizeof(entry[0]));
	cmcld_loop_timer_set(cmcld->loop, all->timer, now_ns + REPEAT_NS);
}

/* Return: true if it has changed. */
static bool monitor_set(struct cmcld *cmcld, size_t node, int at,
			struct cmcld_monitor_status status)
{
	struct cmcld_monitor_status *known = &cmcld->resources->values.monitor[node][at];

	if (status.state >= CMCLD_MONITOR_STATES)
		status.state = CMCLD_MONITOR_UNKNOWN;
	if (known->state == status.state && known->restarts == status.restarts)
		return false;
	*known = status;
	cmcld_publish_mark(cmcld);
	return true;
}

void cmcld_resource_monitor_set(struct cmcld *cmcld, u16 index, struct cmcld_monitor_status status)
{
	if (monitor_set(cmcld, cmcld->resources->self, index, status))
		cmcld_loop_timer_set(cmcld->loop, cmcld->resources->timer, base_clock_ns());
}

void cmcld_resource_message(struct cmcld *cmcld, u16 from, const void *message, size_t size)
{
	const u8 *data = message;
	const struct conf_node *node = conf_node_by_id(cmcld->conf, from);
	struct cmcld_values *values = &cmcld->resources->values;
	struct entry entry;
	int at = -1;

	for (; node && size >= sizeof(entry); size -= sizeof(entry), data += sizeof(entry)) {
		size_t index = (size_t)(node - cmcld->conf->cluster.node);
		u32 number;

		memcpy(&entry, data, sizeof(entry));
		entry.name[CONF_NAME_MAX] = '\0';
		number = le32toh(entry.value_le);
		if (at >= 0 && !strcmp(entry.name, MONITOR))
			monitor_set(cmcld, index, at, (struct cmcld_monitor_status){
				number % MONITOR_BASE, number / MONITOR_BASE });
		at = cmcld_values_find(values, entry.name);
		if (at < 0 || values->value[index][at] == (s32)number)
			continue;
		values->value[index][at] = (s32)number;
		cmcld_publish_mark(cmcld);
	}
}

/* A monitor that has met the shut gates reports them as a failure, which must halt nothing. */
static void needs_set(struct cmcld *cmcld)
{
	cmcld->resources->deferred = false;
	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		struct conf_outline former = cmcld_runs_outline(cmcld, i);
		struct conf_resource each = { 0 };
		bool run = true, start = true;
		u32 at = 0;

		while (former.size ? conf_outline_resource(former, &at, &each) :
		       conf_resource_next(cmcld->conf, &cmcld->conf->package[i], &each)) {
			int status = cmcld_values_status(&cmcld->resources->values, cmcld->conf,
							 cmcld->self, &each);

			run &= status != CONF_RESOURCE_DOWN;
			start &= status == CONF_RESOURCE_UP || !each.before;
		}
		if (!run && base_pause_recovers()) {
			cmcld->resources->deferred = true;
			start = false;
		} else {
			pkg_need_set(cmcld_pkg_library(cmcld), i, PKG_NEED_RESOURCE, run);
		}
		pkg_need_set(cmcld_pkg_library(cmcld), i, PKG_NEED_START, start);
	}
}

void cmcld_resource_judge(struct cmcld *cmcld)
{
	needs_set(cmcld);
	cmcld_pkg_event(cmcld, &(const struct pkg_event){ .type = PKG_TIMER });
}

static void log_change(const struct conf *conf, const char *name, s32 former, s32 value)
{
	for (u16 i = 0; i < conf->package_count; i++) {
		struct conf_resource each = { 0 };

		while (conf_resource_next(conf, &conf->package[i], &each)) {
			int status = conf_resource_status(&each, value);

			if (strcmp(each.name, name) ||
			    status == conf_resource_status(&each, former))
				continue;
			cmcld_event("resource-status", "package=%s resource=%s status=%s value=%d",
				    conf->package[i].name, name,
				    conf_resource_status_name(status), value);
		}
	}
}

int cmcld_resource_set(struct cmcld *cmcld, const char *name, s32 value)
{
	struct cmcld_resources *all = cmcld->resources;
	int at = cmcld_values_find(&all->values, name);

	if (at < 0)
		return ENOENT;
	if (all->values.value[all->self][at] == value)
		return 0;
	log_change(cmcld->conf, name, all->values.value[all->self][at], value);
	all->values.value[all->self][at] = value;
	cmcld_resource_judge(cmcld);
	cmcld_loop_timer_set(cmcld->loop, all->timer, base_clock_ns());
	return 0;
}

/* A resource keeps its value on this node, unless it changes its kind. */
static void add(struct cmcld_resources *all, const struct conf_resource *resource,
		const s32 *former)
{
	struct cmcld_values *values = &all->values;
	int was = cmcld_values_find(&all->former, resource->name);
	u16 at = values->count;

	if (cmcld_values_find(values, resource->name) >= 0 || at == CONF_RESOURCES_MAX)
		return;
	values->count++;
	base_str_print(values->name[at], sizeof(values->name[at]), "%s", resource->name);
	values->extended[at] = resource->criteria;
	for (u16 n = 0; n < CONF_NODES_MAX; n++)
		values->value[n][at] = CONF_RESOURCE_UNKNOWN;
	if (was >= 0 && all->former.extended[was] == values->extended[at])
		values->value[all->self][at] = former[was];
}

void cmcld_resource_configure(struct cmcld *cmcld)
{
	struct cmcld_resources *all = cmcld->resources;
	const s32 *former = all->former.value[all->self];
	const struct conf *conf = cmcld->conf;
	const struct cmcld_entry *entry = NULL;

	all->former = all->values;
	all->values.count = 0;
	all->self = (size_t)(conf_node_by_id(conf, cmcld->self) - conf->cluster.node);
	memset(all->values.monitor, 0, sizeof(all->values.monitor));
	for (u16 i = 0; i < conf->cluster.monitors.count; i++) {
		const struct conf_resource own =
			conf_resource_of_cluster(&conf->cluster.monitors.entry[i]);

		add(all, &own, former);
	}
	for (u16 i = 0; i < conf->package_count; i++) {
		struct conf_resource each = { 0 };

		while (conf_resource_next(conf, &conf->package[i], &each))
			add(all, &each, former);
	}
	/* The monitor of a resource that was removed goes on reporting until its run ends. */
	while ((entry = cmcld_book_next(cmcld_runs_own(cmcld), entry))) {
		struct conf_resource each;

		for (u32 at = 0; conf_outline_resource(cmcld_entry_outline(entry), &at, &each); )
			add(all, &each, former);
	}
	needs_set(cmcld);
	cmcld_resource_cmd_changed(cmcld);
	cmcld_loop_timer_set(cmcld->loop, all->timer, base_clock_ns());
}

void cmcld_resource_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	if (!cmcld->resources)
		return;
	snapshot->resources = cmcld->resources->values;
	for (u16 n = 0; n < cmcld->conf->cluster.node_count; n++) {
		if (snapshot->node[n].connected)
			continue;
		for (u16 i = 0; i < snapshot->resources.count; i++)
			snapshot->resources.value[n][i] = CONF_RESOURCE_UNKNOWN;
		memset(snapshot->resources.monitor[n], 0, sizeof(snapshot->resources.monitor[n]));
	}
}

int cmcld_resource_create(struct cmcld *cmcld)
{
	cmcld->resources = calloc(1, sizeof(*cmcld->resources));
	if (!cmcld->resources)
		return -ENOMEM;
	cmcld->resources->timer = cmcld_loop_timer_add(cmcld->loop, send_all, cmcld);
	if (cmcld->resources->timer < 0)
		return cmcld->resources->timer;
	cmcld_resource_configure(cmcld);
	return cmcld_resource_cmd_create(cmcld);
}

void cmcld_resource_destroy(struct cmcld *cmcld)
{
	cmcld_resource_cmd_destroy(cmcld);
	free(cmcld->resources);
	cmcld->resources = NULL;
}
