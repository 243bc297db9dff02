// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the record: one thread follows the spool and the other nodes, and one writes the file. */
#include "cmclconfd_record.h"
#include "cmclconfd_events.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_store.h"
#include "cmclconfd_watch.h"

#include <libgen.h>
#include <log/spool.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#define FORMAT		1
#define FILE_MAX	(64 * 1024 * 1024)
/* After a change the others are asked again and again, at doubling intervals up to that. */
#define FETCH_S_MAX	3600
/* The spool has this node's own events on the disk meanwhile. */
#define SAVE_PAUSE_S	5
#define BLACKOUT_US	(12 * 3600 * (s64)1000000)

/* @fetched: incident_joins() at the last fetch; @report_lock: for @blackout and @left_down */
static struct {
	pthread_mutex_t lock, report_lock;
	json_t *record, *blackout, *left_down;
	u64 spool_stamp;
	_Atomic u64 stamp;
	s64 serial, fetched;
	char state[BASE_PATH_MAX], path[BASE_PATH_MAX];
	sem_t unsaved;
} shared = { .lock = PTHREAD_MUTEX_INITIALIZER, .report_lock = PTHREAD_MUTEX_INITIALIZER };

s64 clconfd_record_now_us(void)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	return (s64)now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

/* ---- reading ---- */

/* STORED: after an upgrade the journal has the events from before the first one in @spool. */
static void journal_note(const struct clconfd *daemon, json_t *record, const char *spool)
{
	json_auto_t *args = json_object(), *answer = NULL;
	s64 until_us = strtoll(spool, NULL, 10) ?: INT64_MAX;
	const json_t *event;
	size_t at;

	clconfd_journal_read(daemon->options.journal, args, &answer);
	json_array_foreach(json_object_get(answer, "events"), at, event)
		if (base_json_is(event, "program", "cmcld") &&
		    base_json_is(event, "node", daemon->options.node) &&
		    base_json_int(event, "time_us") < until_us)
			incident_note(record, event);
}

static json_t *load(const struct clconfd *daemon)
{
	char *text = NULL, *kept = spool_read(shared.state, SPOOL_NAME);
	char *fresh = spool_read(daemon->options.run, SPOOL_NAME);
	ssize_t size = base_file_read(shared.path, FILE_MAX, &text);
	json_t *record = size < 0 ? NULL : json_loadb(text, (size_t)size, 0, NULL);

	if (base_json_int(record, "format") != FORMAT) {
		if (size != -ENOENT)
			base_log(BASE_LOG_WARNING,
				 "%s cannot be read, and is replaced",
				 shared.path);
		json_decref(record);
		record = utf8_pack("{s:i,s:{}}", "format", FORMAT, "reader");
		if (kept && fresh)
			journal_note(daemon, record, *kept ? kept : fresh);
	}
	if (kept && fresh && !incident_spool_continues(record, fresh))
		incident_spool_note(record, kept);
	/* Serial numbers that were given out but not saved come again, under another name. */
	json_object_set_new(record, "name", json_integer((json_int_t)(base_random_u64() >> 12)));
	free(text);
	free(kept);
	free(fresh);
	return record;
}

json_t *clconfd_record_lock(const struct clconfd *daemon)
{
	u64 stamp = clconfd_watch_stamp(clconfd_run(daemon, SPOOL_NAME));
	char *text;

	pthread_mutex_lock(&shared.lock);
	if (!shared.record)
		shared.record = load(daemon);
	text = stamp != shared.spool_stamp ? spool_read(daemon->options.run, SPOOL_NAME) : NULL;
	if (text) {
		incident_spool_note(shared.record, text);
		shared.spool_stamp = stamp;
		free(text);
	}
	return shared.record;
}

void clconfd_record_unlock(void)
{
	if (shared.serial != incident_serial(shared.record)) {
		incident_trim(shared.record);
		shared.serial = incident_serial(shared.record);
		shared.stamp++;
		sem_post(&shared.unsaved);
	}
	pthread_mutex_unlock(&shared.lock);
}

u64 clconfd_record_stamp(void)
{
	return shared.stamp;
}

json_t *clconfd_record_list(const struct clconfd *daemon)
{
	const struct incident_query all = {
		.now_us = clconfd_record_now_us(), .recent = true, .left_down = true,
	};
	const json_t *record = clconfd_record_lock(daemon);
	json_t *list = shared.fetched == incident_joins(record)
			       ? incident_list(record, &all)
			       : NULL;

	clconfd_record_unlock();
	return list;
}

json_t *clconfd_record_case(const struct clconfd *daemon, const char *package, const char *id)
{
	const struct incident_query query = { .package = package, .id = id };
	json_t *found = incident_case(clconfd_record_lock(daemon), &query);

	clconfd_record_unlock();
	return found;
}

void clconfd_record_report(json_t *answer)
{
	pthread_mutex_lock(&shared.report_lock);
	if (llabs(clconfd_record_now_us() - base_json_int(shared.blackout, "formed_us")) <
	    BLACKOUT_US)
		json_object_set_new(answer, "cluster_down", json_deep_copy(shared.blackout));
	if (json_object_size(shared.left_down))
		json_object_set_new(answer, "left_down", json_deep_copy(shared.left_down));
	pthread_mutex_unlock(&shared.report_lock);
}

/* ---- following ---- */

/* @id: of the last outage of the whole cluster, or NULL */
static void report_publish(const struct clconfd *daemon, const char *id, const json_t *left_down)
{
	json_auto_t *found = id ? clconfd_record_case(daemon, NULL, id) : NULL;

	pthread_mutex_lock(&shared.report_lock);
	json_decref(shared.left_down);
	shared.left_down = json_deep_copy(left_down);
	json_decref(shared.blackout);
	shared.blackout = !json_object_size(found) ? NULL : utf8_pack(
		"{s:s,s:I,s:I}", "id", id, "formed_us", base_json_int(found, "over_us"),
		"length_us", base_json_int(found, "length_us"));
	pthread_mutex_unlock(&shared.report_lock);
}

static bool is_configured(const struct conf *conf, const json_t *item)
{
	const struct conf_package *package =
		conf_package_by_name(conf, base_json_text(item, "name"));

	if (!package || package->type == CONF_FAILOVER)
		return package && !*base_json_text(item, "instance");
	for (u16 i = 0; i < package->node_count; i++)
		if (base_json_is(item, "instance", package->node[i].name))
			return true;
	return false;
}

static const json_t *running(const json_t *status, const json_t *item)
{
	const char *instance = base_json_text(item, "instance");
	const json_t *live = base_json_named(json_object_get(status, "packages"),
					     base_json_text(item, "name"));

	if (*instance)
		live = base_json_named(json_object_get(live, "instances"), instance);
	return base_json_is(live, "status", "up") ? live : NULL;
}

static bool has_ended(const json_t *item)
{
	return base_json_int(item, "up_us") || base_json_int(item, "removed_us");
}

/* Return: the status of the packages that are still down in the incidents of @open. */
static json_t *status_ask(const struct clconfd *daemon, const json_t *open)
{
	json_auto_t *names = json_array();
	const json_t *incident, *item;
	size_t i, k;

	json_array_foreach(open, i, incident)
		json_array_foreach(json_object_get(incident, "packages"), k, item)
			if (!has_ended(item))
				json_array_append(names, json_object_get(item, "name"));
	return clconfd_watch_packages(daemon, names);
}

/* No event tells that a package was removed. That of its start is lost if the ring overflows. */
static void ends_note(const struct clconfd *daemon, const struct conf *conf, const json_t *status,
		      const json_t *incident)
{
	const json_t *item, *live;
	json_t *record;
	size_t at;

	json_array_foreach(json_object_get(incident, "packages"), at, item) {
		if (has_ended(item))
			continue;
		live = running(status, item);
		if (!live && (base_json_is(item, "kind", "under_way") || is_configured(conf, item)))
			continue;
		record = clconfd_record_lock(daemon);
		if (incident_is_member(record))
			incident_note_end(record, item, live, clconfd_record_now_us());
		clconfd_record_unlock();
	}
}

/* Publishes the report. Return: a new list of the open incidents; NULL if they are not known. */
static json_t *open_find(const struct clconfd *daemon)
{
	json_auto_t *list = clconfd_record_list(daemon);
	json_t *open = list ? json_array() : NULL, *incident;
	const char *blackout = NULL;
	size_t at;

	json_array_foreach(json_object_get(list, "incidents"), at, incident) {
		if (base_json_is(incident, "cause", "cluster_down"))
			blackout = base_json_text(incident, "id");
		if (!base_json_int(incident, "end_us") &&
		    !base_json_is(incident, "cause", "isolation"))
			json_array_append(open, incident);
	}
	if (list)
		report_publish(daemon, blackout, json_object_get(list, "left_down"));
	return open;
}

/* @calm: the last event is some seconds old. Return: an incident is open, or may be. */
static bool review(const struct clconfd *daemon, const struct conf *conf, bool calm)
{
	static json_t *open;
	static u64 open_stamp;
	json_auto_t *status = NULL;
	const json_t *incident;
	size_t at;

	if (!open || open_stamp != shared.stamp) {
		open_stamp = shared.stamp;
		json_decref(open);
		open = open_find(daemon);
	}
	if (calm && json_array_size(open))
		status = status_ask(daemon, open);
	json_array_foreach(open, at, incident)
		ends_note(daemon, conf, status, incident);
	return !open || json_array_size(open);
}

/*
 * @patient: waits for a node that has not answered, and for late events
 * @busy: events are still coming
 * Return: as review().
 */
static bool turn(const struct clconfd *daemon, bool patient, bool busy)
{
	s64 joins = incident_joins(clconfd_record_lock(daemon));
	json_auto_t *missing = NULL;
	clconfd_conf_auto_t *conf = NULL;

	/* The next reading is not skipped: two writes within one tick leave the same stamp. */
	shared.spool_stamp = 0;
	clconfd_record_unlock();
	conf = clconfd_cmcld_runs(daemon) ? clconfd_conf_installed(daemon) : NULL;
	if (!conf)
		return true;
	missing = clconfd_incidents_fetch(daemon, conf);
	clconfd_record_lock(daemon);
	if (shared.fetched != joins && !(patient && json_array_size(missing))) {
		shared.fetched = joins;
		shared.stamp++;
	}
	clconfd_record_unlock();
	return review(daemon, conf, !patient && !busy);
}

/* A node that has joined lacks what happened while it was away, and the others may fail next. */
static void fetch_after_join(const struct clconfd *daemon)
{
	bool due = incident_joins(clconfd_record_lock(daemon)) != shared.fetched;
	clconfd_conf_auto_t *conf = NULL;

	clconfd_record_unlock();
	conf = due && clconfd_cmcld_runs(daemon) ? clconfd_conf_installed(daemon) : NULL;
	if (conf)
		json_decref(clconfd_incidents_fetch(daemon, conf));
}

/* A change of the configuration may remove a package, but gives the other nodes no new facts. */
static void review_after_change(const struct clconfd *daemon)
{
	clconfd_conf_auto_t *conf = clconfd_cmcld_runs(daemon) ? clconfd_conf_installed(daemon) :
								 NULL;

	if (conf)
		review(daemon, conf, false);
}

static void *follow(void *arg)
{
	const struct clconfd *daemon = arg;
	unsigned int age_s = 0, due_s = 0;
	u64 seen = 0, reviewed = 0;
	bool open = true;

	for (;; sleep(1), age_s++) {
		u64 spool = clconfd_watch_stamp(clconfd_run(daemon, SPOOL_NAME));
		u64 installed = clconfd_watch_stamp(clconfd_etc(daemon, "cmclconfig"));
		bool busy = spool != seen;

		if (open && installed != reviewed && spool && !busy)
			review_after_change(daemon);
		reviewed = installed;
		/* It waits a while for a quiet second, so that a takeover has the CPUs. */
		if (busy) {
			age_s = due_s > 1 ? 0 : age_s;
			due_s = 1;
			seen = spool;
			if (age_s < 4) {
				if (spool)
					fetch_after_join(daemon);
				continue;
			}
		}
		if (age_s < due_s || !spool)
			continue;
		open = turn(daemon, due_s < 4 && age_s < 4, busy);
		age_s = 0;
		due_s = 2 * due_s < FETCH_S_MAX ? 2 * due_s : FETCH_S_MAX;
	}
	return NULL;
}

int clconfd_record_save(void)
{
	static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER;
	char *text;
	int err;

	pthread_mutex_lock(&writing);
	pthread_mutex_lock(&shared.lock);
	text = json_dumps(shared.record, JSON_COMPACT);
	pthread_mutex_unlock(&shared.lock);
	err = text ? base_file_write(shared.path, text, strlen(text), 0600) : -ENOMEM;
	pthread_mutex_unlock(&writing);
	free(text);
	return err;
}

static void *save(void *arg)
{
	for (int err = 0;; sleep(err ? 6 * SAVE_PAUSE_S : SAVE_PAUSE_S)) {
		int before = err;

		if (!err)
			sem_wait(&shared.unsaved);
		while (!sem_trywait(&shared.unsaved))
			continue;
		err = clconfd_record_save();
		if (err && err != before)
			base_log(BASE_LOG_WARNING, "%s cannot be written: %s", shared.path,
				 strerror(-err));
	}
	return NULL;
}

int clconfd_record_start(struct clconfd *daemon)
{
	base_str_print(shared.path, sizeof(shared.path), "%s", daemon->options.disk);
	base_str_print(shared.state, sizeof(shared.state), "%s", dirname(shared.path));
	base_str_print(shared.path, sizeof(shared.path), "%s/incidents", shared.state);
	if (sem_init(&shared.unsaved, 0, 0))
		return -errno;
	return clconfd_watch_thread(follow, daemon) ?: clconfd_watch_thread(save, NULL);
}
