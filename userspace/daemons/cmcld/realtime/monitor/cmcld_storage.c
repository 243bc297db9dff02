// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_storage.h"

#include <endian.h>
#include <stdlib.h>

#include <conf/conf_queue.h>
#include <conf/conf_storage_kind.h>
#include <pkg/pkg_run.h>

#include "cmcld_log.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"

/* A standby checks each of its packages once in a turn, and one package at a time. */
#define TURN_NS		(30 * BASE_NS_PER_S)
#define STEP_NS		(1 * BASE_NS_PER_S)
/* The first turn leaves the CPU to the first starts. */
#define FIRST_NS	(5 * BASE_NS_PER_S)
#define LATENCY_MAX_MS	0xffffffU

/* NET_SESSION_STORAGE; a later release may append to it. */
struct wire {
	char package[CONF_NAME_MAX + 1];
	u32 run_le;
	u8 state;
	u8 latency_ms_le[3];
	struct assist_storage report;
	u32 gate_ms_le;
};

static_assert(sizeof(struct wire) == 52 + sizeof(struct assist_storage), "no hidden padding");

/* @next: the package that the standby checks next; @turn_ns: when this turn began */
struct cmcld_monitor {
	int timer;
	u16 next;
	u64 turn_ns;
	struct cmcld_storages list;
};

/* ---- the list ---- */

/* A run whose storage is up, one that has left nothing behind, or a standby without a fault. */
static bool is_usual(const struct cmcld_storage *entry)
{
	static const struct assist_storage none;

	if (entry->latency_ms || entry->gate_ms)
		return false;
	if (entry->run && entry->state == PKG_STORAGE_UNKNOWN)
		return !memcmp(entry->report.up, none.up, sizeof(none.up)) && !entry->report.why[0];
	return !entry->report.why[0];
}

static void list_remove(struct cmcld_storages *list, int at)
{
	list->count--;
	memmove(&list->entry[at], &list->entry[at + 1],
		(size_t)(list->count - at) * sizeof(list->entry[0]));
}

static void list_put(struct cmcld *cmcld, const struct cmcld_storage *entry)
{
	struct cmcld_storages *list = &cmcld->monitor->list;
	int at = cmcld_storages_find(list, entry->package, entry->node, !entry->run);

	if (at >= 0 || (list->count == CMCLD_STORAGES_MAX && !is_usual(entry)))
		list_remove(list, at < 0 ? 0 : at);
	if (!is_usual(entry))
		list->entry[list->count++] = *entry;
	cmcld_publish_mark(cmcld);
}

void cmcld_storage_snapshot(const struct cmcld *cmcld, struct cmcld_storages *out)
{
	if (!cmcld->monitor)
		return;
	out->count = cmcld->monitor->list.count;
	memcpy(out->entry, cmcld->monitor->list.entry, out->count * sizeof(out->entry[0]));
}

/* The highest that a run of @package reports, or a run of a package that it needs. */
static u64 latency_ns_of(const struct cmcld *cmcld, const struct conf_package *package)
{
	const struct cmcld_storages *list = &cmcld->monitor->list;
	const struct conf_dependency *needs = package->placement.dependency;
	u32 ms = 0;

	for (const struct cmcld_storage *at = list->entry; at < list->entry + list->count; at++) {
		if (at->latency_ms > ms && !strcmp(at->package, package->name))
			ms = at->latency_ms;
		for (u8 i = 0; at->latency_ms > ms && i < package->placement.dependency_count; i++)
			if (!strcmp(at->package, cmcld->conf->package[needs[i].package].name))
				ms = at->latency_ms;
	}
	return ms * BASE_NS_PER_MS;
}

void cmcld_storage_waits_set(const struct cmcld *cmcld, struct pkg *pkg)
{
	const struct conf *conf = cmcld->conf;

	for (u16 i = 0; cmcld->monitor && i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		u64 latency_ns = latency_ns_of(cmcld, package);

		pkg_writes_queue_set(pkg, i, conf_queue_wait_ns(conf, package, latency_ns));
	}
}

/* ---- between nodes ---- */

static void entry_send(struct cmcld *cmcld, u16 peer, const struct cmcld_storage *entry)
{
	struct wire wire = { .run_le = htole32(entry->run), .state = entry->state,
			     .report = entry->report, .gate_ms_le = htole32(entry->gate_ms) };

	for (size_t i = 0; i < sizeof(wire.latency_ms_le); i++)
		wire.latency_ms_le[i] = (u8)(entry->latency_ms >> 8 * i);
	memcpy(wire.package, entry->package, sizeof(wire.package));
	cmcld_send(cmcld, peer, NET_SESSION_STORAGE, &wire, sizeof(wire));
}

void cmcld_storage_greet(struct cmcld *cmcld, u16 peer)
{
	struct cmcld_storages *list = &cmcld->monitor->list;

	for (int i = list->count; i--; )
		if (list->entry[i].node == peer)
			list_remove(list, i);
		else if (list->entry[i].node == cmcld->self)
			entry_send(cmcld, peer, &list->entry[i]);
}

void cmcld_storage_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	struct cmcld_storage entry = { .node = peer };
	struct wire wire;

	if (size < sizeof(wire))
		return;
	memcpy(&wire, data, sizeof(wire));
	memcpy(entry.package, wire.package, CONF_NAME_MAX);
	entry.run = le32toh(wire.run_le);
	entry.state = wire.state;
	for (size_t i = 0; i < sizeof(wire.latency_ms_le); i++)
		entry.latency_ms |= (u32)wire.latency_ms_le[i] << 8 * i;
	entry.gate_ms = le32toh(wire.gate_ms_le);
	entry.report = wire.report;
	assist_storage_clean(&entry.report);
	list_put(cmcld, &entry);
}

/* ---- this node ---- */

static void change_log(const struct cmcld_storage *entry, const char *before)
{
	const char *why = entry->report.why, *name = entry->package;

	if (!strcmp(why, before))
		return;
	if (!entry->run && *why) {
		cmcld_log(LOG_WARNING, "This node lacks storage of package %s: %s", name, why);
		cmcld_event("standby-storage", "package=%s status=down why=\"%s\"", name, why);
	} else if (!entry->run) {
		cmcld_log(LOG_NOTICE, "This node has the storage of package %s again", name);
		cmcld_event("standby-storage", "package=%s status=up why=\"\"", name);
	} else if (*why) {
		cmcld_log(LOG_ERR, "Storage of package %s is down: %s", name, why);
		cmcld_event("storage-down", "package=%s run=%u why=\"%s\"", name, entry->run, why);
	} else if (entry->state == PKG_STORAGE_OK) {
		cmcld_log(LOG_NOTICE, "Storage of package %s is up again", name);
		cmcld_event("storage-up", "package=%s run=%u", name, entry->run);
	}
}

static void own_put(struct cmcld *cmcld, const struct cmcld_storage *entry)
{
	const struct cmcld_storages *list = &cmcld->monitor->list;
	int at = cmcld_storages_find(list, entry->package, cmcld->self, !entry->run);
	const struct cmcld_storage *old = at < 0 ? NULL : &list->entry[at];

	if (old ? old->run == entry->run && old->state == entry->state &&
		  old->latency_ms == entry->latency_ms && old->gate_ms == entry->gate_ms &&
		  !memcmp(&old->report, &entry->report, sizeof(old->report)) : is_usual(entry))
		return;
	change_log(entry, old && old->run == entry->run ? old->report.why : "");
	list_put(cmcld, entry);
	entry_send(cmcld, CMCLD_EVERY_PEER, entry);
}

static struct cmcld_storage own_entry(const struct cmcld *cmcld, u16 package)
{
	struct cmcld_storage entry = { .node = cmcld->self };

	memcpy(entry.package, cmcld->conf->package[package].name, sizeof(entry.package));
	return entry;
}

/* Return: 0 if the margin of every takeover covers twice this latency. */
static u32 risky_latency_ms(const struct conf *conf, u16 index, u32 ms)
{
	if (ms * BASE_NS_PER_MS * 2 <= conf_takeover_margin_ns(conf) ||
	    !conf_queue_matters(conf, &conf->package[index]))
		return 0;
	return ms < LATENCY_MAX_MS ? ms : LATENCY_MAX_MS;
}

void cmcld_storage_news(void *arg, u16 package, const struct assist_message *news)
{
	struct cmcld *cmcld = arg;
	struct cmcld_storage entry = own_entry(cmcld, package);
	const struct pkg_event event = { .type = PKG_STORAGE_NEWS, .storage = {
		package, news->head.run, (enum pkg_storage)news->head.number,
		news->writes.reserved } };

	/* A start has shown that this node has the storage. */
	if (news->head.run && event.storage.state == PKG_STORAGE_OK)
		own_put(cmcld, &entry);
	entry.run = news->head.run;
	entry.state = (u8)event.storage.state;
	entry.report = news->storage;
	entry.latency_ms = risky_latency_ms(cmcld->conf, package, news->writes.latency_ms);
	entry.gate_ms = news->writes.gate_ms;
	own_put(cmcld, &entry);
	cmcld_pkg_event(cmcld, &event);
}

static bool is_standby(const struct cmcld *cmcld, u16 index)
{
	const struct conf_package *package = &cmcld->conf->package[index];
	const struct conf *conf = cmcld->conf;
	bool listed = false;

	for (u16 i = 0; i < package->node_count; i++)
		listed |= package->node[i].id == cmcld->self;
	return listed && conf_storage_has(conf, package, CONF_STORAGE_DATA);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_monitor *monitor = cmcld->monitor;

	if (!monitor->next)
		monitor->turn_ns = now_ns;
	while (monitor->next < cmcld->conf->package_count) {
		struct cmcld_storage none = own_entry(cmcld, monitor->next);
		u16 index = monitor->next++;

		if (!is_standby(cmcld, index)) {
			own_put(cmcld, &none);
		} else if (!pkg_run_here(cmcld_pkg_library(cmcld), index)) {
			cmcld_loop_timer_set(cmcld->loop, monitor->timer, now_ns + STEP_NS);
			cmcld_assist_check(cmcld->assist, index);
			return;
		}
	}
	monitor->next = 0;
	cmcld_loop_timer_set(cmcld->loop, monitor->timer, monitor->turn_ns + TURN_NS);
}

void cmcld_storage_configure(struct cmcld *cmcld)
{
	if (!cmcld->monitor)
		return;
	cmcld->monitor->next = 0;
	cmcld_loop_timer_set(cmcld->loop, cmcld->monitor->timer, base_clock_ns() + FIRST_NS);
}

int cmcld_storage_create(struct cmcld *cmcld)
{
	cmcld->monitor = calloc(1, sizeof(*cmcld->monitor));
	if (!cmcld->monitor)
		return -ENOMEM;
	cmcld->monitor->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (cmcld->monitor->timer < 0)
		return cmcld->monitor->timer;
	cmcld_storage_configure(cmcld);
	return 0;
}

void cmcld_storage_destroy(struct cmcld *cmcld)
{
	free(cmcld->monitor);
	cmcld->monitor = NULL;
}
