// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What is known of the replica.  Its role is read for each request, because a demote changes that
 * file before it calls the agent.  A thread asks cmcld for the rest, so no request waits for it.
 *
 * The state and the lag are those of the agent's last monitor, so a server that hangs passes until
 * the agent gives it up. Replicas pass only if their agent reports readable.
 */
#include "cmhealthd.h"

#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

#include <assist/assist.h>
#include <assist/assist_role.h>
#include <assist/assist_service.h>
#include <base/base_json.h>
#include <base/base_pause.h>
#include <ipc/attribute.h>
#include <ipc/replica_report.h>
#include <pkg/pkg_detach.h>

#define REPORT_MAX	65536
#define PAUSE_US	500000
/* How long an answer of cmcld counts. */
#define TRUST_NS	(5 * BASE_NS_PER_S)
/* For the replicas to stream from a new primary. */
#define FOLLOW_NS	(30 * BASE_NS_PER_S)

static const char *replicas, *resource_name;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* Under the lock. */
static struct health known;
static u64 live_until_ns;

/* ---- files ---- */

static enum conf_replica_role role_read(const char *path)
{
	struct assist_role record = { 0 };
	char *bytes = NULL;

	if (base_file_read(path, sizeof(record), &bytes) == sizeof(record))
		memcpy(&record, bytes, sizeof(record) - 1);
	free(bytes);
	if (memcmp(record.magic, ASSIST_ROLE_MAGIC, sizeof(record.magic)) || record.failed ||
	    access(record.note, F_OK))
		return CONF_REPLICA_NONE;
	return record.role;
}

/* The agent overwrites the file in place.  Until it has the line readable, the last one holds. */
static void report_take(struct health *health, char *text)
{
	bool readable = strstr(text, "\nreadable=yes\n");
	struct replica_report report;

	if (!readable && !strstr(text, "\nreadable=no\n"))
		return;
	replica_report_parse(&report, text);
	health->readable = readable;
	health->streaming = readable && !strcmp(report.state, "streaming");
	if (report.number[REPORT_LAG] >= 0)
		health->lag = (u64)report.number[REPORT_LAG];
}

void health_files_read(struct health *health, const char *directory, const char *package)
{
	char path[BASE_PATH_MAX], *text = NULL;

	base_str_print(path, sizeof(path), "%s/%s" ASSIST_REPLICA_SUFFIX, directory, package);
	health->role = health->live ? role_read(path) : CONF_REPLICA_NONE;
	base_str_print(path, sizeof(path), "%s/%s" ASSIST_REPORT_SUFFIX, directory, package);
	if (!health->readable)
		health->lag = HEALTH_NO_LIMIT;
	if (health->role == CONF_REPLICA_REPLICA && base_file_read(path, REPORT_MAX, &text) >= 0)
		report_take(health, text);
	else
		health->readable = health->streaming = false;
	free(text);
}

struct health health_look(void)
{
	struct health health;

	pthread_mutex_lock(&lock);
	known.live = base_clock_ns() < live_until_ns && !base_pause_holds();
	health_files_read(&known, ASSIST_STATE_DIR, replicas);
	health = known;
	pthread_mutex_unlock(&lock);
	return health;
}

/* ---- cmcld ---- */

/* Takes @args over.  Return: the result, or NULL. */
static json_t *ask(const char *op, json_t *args)
{
	const struct ipc_call call = { .op = op, .args = args, .timeout_ns = TRUST_NS };
	json_auto_t *reply = NULL;
	int err = ipc_call_path(IPC_SOCKET_CMCLD, &call, &reply);

	json_decref(args);
	return err ? NULL : json_incref(reply);
}

/* No other node is promoted then.  @instance is from the time when this node was a member. */
static bool is_detached(const json_t *instance)
{
	char *saved = NULL;
	ssize_t size = base_file_read(PKG_DETACHED_FILE, PKG_DETACHED_BYTES, &saved);
	bool detached = size > 0 && pkg_saved_has(
		(const struct pkg_saved *)saved, (u16)((size_t)size / sizeof(struct pkg_saved)),
		replicas, (u16)base_json_int(instance, "id"), (u32)base_json_int(instance, "run"));

	free(saved);
	return detached;
}

/* Return: the id of its node, or 0. */
static json_int_t primary_find(const json_t *table)
{
	const json_t *instance;
	size_t at;

	json_array_foreach(json_object_get(table, "instances"), at, instance) {
		const struct attribute role = {
			.node = base_json_text(instance, "node"), .name = CONF_ATTR_ROLE,
			.transient = true,
		};
		const char *text = attribute_value(table, &role) ?: "";
		u32 run;

		if (conf_replica_role_read(text, &run) == CONF_REPLICA_PRIMARY &&
		    run == base_json_int(instance, "run") && base_json_flag(instance, "member"))
			return base_json_int(instance, "id");
	}
	return 0;
}

static void attributes_take(const json_t *table, u64 now_ns)
{
	static json_int_t former;
	static u64 promoted_ns;
	json_int_t primary = primary_find(table);
	const json_t *entry;
	size_t at;

	if (primary != former)
		promoted_ns = now_ns;
	former = primary;
	known.settled = primary && now_ns - promoted_ns >= FOLLOW_NS;
	known.synchronous = false;
	json_array_foreach(json_object_get(table, "attributes"), at, entry)
		if (base_json_is(entry, "node", base_json_text(table, "self")) &&
		    !strncmp(base_json_text(entry, "name"), CONF_ATTR_SCORE,
			     strlen(CONF_ATTR_SCORE)))
			known.synchronous = conf_score_read(base_json_text(entry, "value")) >= 0;
}

static void cluster_read(void)
{
	static json_t *last;
	u64 now_ns = base_clock_ns();
	json_auto_t *table = ask("attributes", utf8_pack("{s:s}", "scope", replicas));
	json_t *own = base_json_find(json_object_get(table, "instances"), "node",
				     base_json_text(table, "self"));
	bool live = base_json_flag(own, "member") || is_detached(last);

	if (base_json_flag(own, "member")) {
		json_decref(last);
		last = json_incref(own);
	}
	pthread_mutex_lock(&lock);
	if (live || table)
		live_until_ns = live ? now_ns + TRUST_NS : 0;
	if (base_json_flag(table, "open"))
		attributes_take(table, now_ns);
	pthread_mutex_unlock(&lock);
}

/* The value is repeated for a new cmcld, and for a package that begins to use the resource. */
static void *watch(void *unused)
{
	struct health_resource resource = { 0 };

	for (;;) {
		struct health health = health_look();

		health_resource_judge(&resource, &health, base_clock_ns());
		if (resource_name)
			json_decref(ask("setresource", utf8_pack("{s:s, s:s}",
				"resource", resource_name, "value", resource.up ? "up" : "down")));
		usleep(PAUSE_US);
		cluster_read();
	}
	return NULL;
}

int health_watch(const char *package, const char *resource, u64 lag_max)
{
	pthread_t thread;

	replicas = package;
	resource_name = resource;
	known.lag_max = lag_max;
	base_pause_follow();
	cluster_read();
	return -pthread_create(&thread, NULL, watch, NULL);
}
