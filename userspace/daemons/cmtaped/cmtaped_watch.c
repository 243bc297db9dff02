// SPDX-License-Identifier: GPL-2.0-or-later
/* From time to time each device gets a job of its own: a slow one delays nobody. */
#include "cmtaped_work.h"

#include <stdlib.h>

/* ---- one ---- */

static void look_at(struct ipc_job *job)
{
	const char *serial = json_string_value(json_object_get(job->args, "serial"));
	struct taped_work work;

	/* What lasts is logged where it is noted. */
	if (!taped_work_begin(&work, job, serial, false))
		taped_settle(&work);
	taped_work_end(&work);
}

void taped_watch_look(struct taped *daemon, const char *serial)
{
	json_t *args = utf8_pack("{s:s}", "serial", serial);

	ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
		.args = args, .arg = daemon, .run = look_at });
	json_decref(args);
}

/* ---- all ---- */

/* What is claimed is looked after; the rest once, for what an earlier life has left. */
static bool needs_look(const struct taped *daemon, const struct conf_tape *tape,
		       const json_t *holds)
{
	const struct holder holder = {
		.kind = "tape", .id = tape->serial, .node = daemon->options.node
	};
	struct taped_entry entry;

	taped_table_get(daemon->table, tape->serial, &entry);
	return entry.what_for[0] || !entry.tidied ||
	       holder_find(holds, &holder, NULL) == HOLDER_SELF;
}

static void pick(struct ipc_job *job)
{
	const struct taped *daemon = job->arg;
	struct taped_entry entry[2 * CONF_TAPES_MAX];
	unsigned int count = taped_table_all(daemon->table, entry, 2 * CONF_TAPES_MAX);
	json_t *holds = holder_list(daemon->options.run);
	char text[TAPED_TEXT_MAX];
	struct conf *conf;

	job->result = json_array();
	taped_conf_read(daemon, &conf, NULL, text);
	for (u16 i = 0; conf && i < conf->tape_count; i++)
		if (needs_look(daemon, &conf->tape[i], holds))
			json_array_append_new(job->result, utf8_string(conf->tape[i].serial));
	/* Claimed, and no longer configured. */
	for (unsigned int i = 0; conf && i < count; i++)
		if (entry[i].what_for[0] && !conf_tape_find(conf, entry[i].serial))
			json_array_append_new(job->result, utf8_string(entry[i].serial));
	free(conf);
	json_decref(holds);
}

/* In the loop. */
static void start_looks(struct ipc_job *job)
{
	struct taped *daemon = job->arg;
	const json_t *serial;
	size_t i;

	daemon->looking = false;
	json_array_foreach(job->result, i, serial)
		taped_watch_look(daemon, json_string_value(serial));
}

static int on_time(sd_event_source *source, uint64_t usec, void *arg)
{
	struct taped *daemon = arg;

	if (!daemon->looking)
		daemon->looking = !ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
			.arg = daemon, .run = pick, .done = start_looks });
	sd_event_source_set_time_relative(source, daemon->options.look_ns / BASE_NS_PER_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int taped_watch_start(struct taped *daemon)
{
	return sd_event_add_time_relative(daemon->worker.event, NULL, CLOCK_BOOTTIME, 0, 0, on_time,
					  daemon);
}
