// SPDX-License-Identifier: GPL-2.0-or-later
/* The requests for the record of incidents, and the exchange of its facts between the nodes. */
#include "cmclconfd_events.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_record.h"
#include "cmclconfd_store.h"

#include <stdlib.h>

#define CONNECT_NS	(1200 * BASE_NS_PER_MS)
#define ANSWER_NS	(3 * BASE_NS_PER_S)
/* All nodes ask the first ones, and only the very first asks all. */
#define PARTNERS	4
/* Each answer may be a whole record. */
#define AT_ONCE		8

/* ---- asking other nodes ---- */

static unsigned int partners(const struct clconfd *daemon, const struct conf *conf,
			     struct clconfd_call *calls)
{
	bool runs = clconfd_cmcld_runs(daemon);
	const json_t *record = clconfd_record_lock(daemon);
	unsigned int count = 0, most = runs ? PARTNERS : AT_ONCE;

	for (u16 i = 0; i < conf->cluster.node_count && count < most; i++) {
		const struct conf_node *node = &conf->cluster.node[i];
		const json_t *cursor = json_object_get(
			json_object_get(record, "peers"), node->name);

		if (!strcmp(node->name, daemon->options.node)) {
			most = runs && !count ? CONF_NODES_MAX : most;
		} else if (!runs || !incident_serial(record) ||
			   incident_hears(record, node->name)) {
			clconfd_call_init(&calls[count], conf, node);
			calls[count].op = "facts";
			calls[count].args = json_deep_copy(cursor) ?: json_object();
			calls[count].connect_ns = CONNECT_NS;
			calls[count].open_timeout_ns = ANSWER_NS;
			calls[count++].timeout_ns = ANSWER_NS;
		}
	}
	clconfd_record_unlock();
	return count;
}

static bool is_listed(const json_t *missing, const char *node)
{
	const json_t *entry;
	size_t at;

	json_array_foreach(missing, at, entry)
		if (base_json_is(entry, "node", node))
			return true;
	return false;
}

/* A node that is away is not asked, although it may have facts that no member has. */
static void absent_add(const struct clconfd *daemon, const struct conf *conf, json_t *missing)
{
	bool runs = clconfd_cmcld_runs(daemon);
	const json_t *record = clconfd_record_lock(daemon);

	for (u16 i = 0; runs && incident_serial(record) && i < conf->cluster.node_count; i++) {
		const char *name = conf->cluster.node[i].name, *why = NULL;

		if (!strcmp(name, daemon->options.node) || incident_hears(record, name) ||
		    is_listed(missing, name))
			continue;
		if (incident_lacks(record, name))
			why = "it has been away since cmruncl --powered-off";
		else if (incident_unfetched(record, name))
			why = "it left before this node had fetched its record";
		if (why)
			json_array_append_new(missing, utf8_pack("{s:s,s:s}", "node", name,
								 "why", why));
	}
	clconfd_record_unlock();
}

/* Its clock was read between @asked_us and @answered_us; what lies outside is its error. */
static void facts_take(json_t *record, const struct clconfd_call *call, s64 asked_us,
		       s64 answered_us)
{
	s64 theirs_us = base_json_int(call->result, "now_us");
	s64 behind_us = theirs_us < asked_us ? asked_us - theirs_us :
			theirs_us > answered_us ? answered_us - theirs_us : 0;

	incident_merge(record, json_object_get(call->result, "views"), behind_us);
	incident_merge_archive(record, json_object_get(call->result, "archive"), behind_us);
	incident_merge_drills(record, json_object_get(call->result, "drills"));
	if (!json_object_get(record, "peers"))
		json_object_set_new(record, "peers", json_object());
	utf8_object_set_new(json_object_get(record, "peers"), call->node, utf8_pack(
		"{s:I,s:I}", "name", base_json_int(call->result, "name"),
		"serial", base_json_int(call->result, "serial")));
}

static void fetch(const struct clconfd *daemon, struct clconfd_call *calls, unsigned int count,
		  json_t *missing)
{
	s64 joins = incident_joins(clconfd_record_lock(daemon));
	s64 asked_us = clconfd_record_now_us(), answered_us;

	clconfd_record_unlock();
	clconfd_call_run_all(daemon, calls, count);
	answered_us = clconfd_record_now_us();
	for (struct clconfd_call *call = calls; call < calls + count; call++) {
		if (call->error) {
			json_array_append_new(missing, utf8_pack("{s:s,s:s}", "node", call->node,
								 "why", call->text));
		} else {
			json_t *record = clconfd_record_lock(daemon);

			facts_take(record, call, asked_us, answered_us);
			incident_note_fetch(record, joins);
			clconfd_record_unlock();
		}
		clconfd_call_clear(call);
	}
}

json_t *clconfd_incidents_fetch(const struct clconfd *daemon, const struct conf *conf)
{
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	json_t *missing = json_array();
	unsigned int count = calls && conf ? partners(daemon, conf, calls) : 0;

	for (unsigned int at = 0; at < count; at += AT_ONCE)
		fetch(daemon, calls + at, count - at < AT_ONCE ? count - at : AT_ONCE, missing);
	if (conf)
		absent_add(daemon, conf, missing);
	free(calls);
	return missing;
}

/* ---- answering ---- */

static void run_facts(struct ipc_job *job)
{
	const json_t *record = clconfd_record_lock(clconfd_of(job));
	json_int_t name = base_json_int(record, "name");
	s64 serial = base_json_int(job->args, "name") == name
			     ? base_json_int(job->args, "serial")
			     : 0;

	job->result = utf8_pack("{s:I,s:I,s:I,s:o}", "name", name,
				"serial", (json_int_t)incident_serial(record),
				"now_us", (json_int_t)clconfd_record_now_us(),
				"views", incident_export(record, serial));
	json_object_set_new(job->result, "archive", incident_export_archive(record, serial));
	if (serial != incident_serial(record))
		json_object_set_new(job->result, "drills",
				    json_deep_copy(json_object_get(record, "drills")));
	clconfd_record_unlock();
}

/* After a change all nodes ask at once. They ask again later, unlike a command. */
void clconfd_incidents_facts(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_facts };

	if (ipc_jobs_running(clconfd_of(&job)->jobs) < IPC_JOBS_MAX / 2)
		clconfd_job_start(&job);
	else
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
}

static s64 time_us(const json_t *args, const char *name)
{
	double seconds = base_json_real(args, name);

	return seconds <= 0 ? 0 : (s64)((seconds < 1e10 ? seconds : 1e10) * 1e6);
}

static void run_incidents(struct ipc_job *job)
{
	const struct clconfd *daemon = clconfd_of(job);
	clconfd_conf_auto_t *conf = clconfd_conf_installed(daemon);
	json_t *missing = NULL;
	const struct incident_query query = {
		.package = base_json_text_or(job->args, "package", NULL),
		.id = base_json_text_or(job->args, "incident", NULL),
		.since_us = time_us(job->args, "since"), .until_us = time_us(job->args, "until"),
		.now_us = clconfd_record_now_us(),
	};
	const json_t *record;

	if (clconfd_events_may_look(job, conf))
		missing = base_json_flag(job->args, "local") ? json_array() :
			  clconfd_incidents_fetch(daemon, conf);
	if (!missing)
		return;
	record = clconfd_record_lock(daemon);
	job->result = base_json_flag(job->args, "case") ? incident_case(record, &query) :
		      incident_list(record, &query);
	json_object_set_new(job->result, "recorded", json_boolean(incident_serial(record)));
	clconfd_record_unlock();
	json_object_set_new(job->result, "missing", missing);
}

void clconfd_incidents(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_incidents };

	if (clconfd_jobs_room(arg, request))
		clconfd_job_start(&job);
	else
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
}
