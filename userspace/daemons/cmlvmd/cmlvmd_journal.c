// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_journal.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <base/jsontext.h>
#include <unistd.h>

#define VERSION		1
#define FILE_MAX	(4 * 1024 * 1024)
/* A node that is off delays the stop of a mirror, and a degraded start, by this much. */
#define ANSWER_NS	(5 * BASE_NS_PER_S)

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

/* ---- this node's file ---- */

static json_t *stamp_draw(void)
{
	return utf8_sprintf("%016llx", (unsigned long long)base_random_u64());
}

static void path_of(const struct lvmd *daemon, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s/mirrors", daemon->options.state);
}

static bool is_journal(const json_t *journal)
{
	return json_integer_value(json_object_get(journal, "version")) == VERSION &&
	       json_is_string(json_object_get(journal, "stamp")) &&
	       json_is_object(json_object_get(journal, "entries"));
}

static int save(const struct lvmd *daemon, const json_t *journal)
{
	char path[BASE_PATH_MAX], *text = json_dumps(journal, JSON_COMPACT);
	int err;

	path_of(daemon, path);
	mkdir(daemon->options.state, 0700);
	err = text ? base_file_write(path, text, strlen(text), 0600) : -ENOMEM;
	free(text);
	return err;
}

/* A file that is lost or damaged is begun anew: no other node has seen its new stamp. */
static json_t *load(const struct lvmd *daemon)
{
	char path[BASE_PATH_MAX], *text = NULL;
	json_t *journal;
	ssize_t size;

	path_of(daemon, path);
	size = base_file_read(path, FILE_MAX, &text);
	journal = size < 0 ? NULL : utf8_loadb(text, (size_t)size, 0);
	free(text);
	if (is_journal(journal))
		return journal;
	json_decref(journal);
	journal = utf8_pack("{s:i,s:o,s:{}}", "version", VERSION, "stamp", stamp_draw(), "entries");
	if (!save(daemon, journal))
		return journal;
	json_decref(journal);
	return NULL;
}

json_t *lvmd_journal_get(const struct lvmd *daemon)
{
	json_t *journal;

	pthread_mutex_lock(&lock);
	journal = load(daemon);
	pthread_mutex_unlock(&lock);
	return journal;
}

static json_t *entry_of(const json_t *journal, const char *id)
{
	return json_object_get(json_object_get(journal, "entries"), id);
}

/* Merges @change, which is taken over, into the entry. */
static int update(const struct lvmd_work *work, json_t *change)
{
	const char *id = lvmd_work_id(work);
	json_t *journal;
	int err = -EIO;

	pthread_mutex_lock(&lock);
	journal = load(work->daemon);
	if (journal && !json_object_set_new(change, "stamp", stamp_draw())) {
		json_object_update_missing(change, entry_of(journal, id));
		utf8_object_set(json_object_get(journal, "entries"), id, change);
		err = save(work->daemon, journal);
	}
	pthread_mutex_unlock(&lock);
	json_decref(journal);
	json_decref(change);
	return err;
}

static bool is_discarded(const struct lvmd *daemon, const char *path)
{
	int directory = open(daemon->options.state, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	bool gone;

	if (directory < 0)
		return errno == ENOENT || errno == ENOTDIR;
	gone = (!unlink(path) || errno == ENOENT) && !fsync(directory);
	close(directory);
	return gone;
}

int lvmd_journal_started(struct lvmd_work *work, json_t *forced)
{
	char path[BASE_PATH_MAX];
	int err = update(work, utf8_pack("{s:b,s:O*}", "clean", 0, "forced", forced));

	if (!err)
		return 0;
	/* A full disk must not prevent a failover: a lost journal only refuses degraded starts. */
	path_of(work->daemon, path);
	base_log(BASE_LOG_WARNING, "%s cannot be written: %s", path, strerror(-err));
	if (!forced && is_discarded(work->daemon, path))
		return 0;
	return ipc_job_fail(work->job, err, "%s: its start cannot be recorded in %s: %s",
			    work->name, path, strerror(-err));
}

void lvmd_journal_reset(struct lvmd_work *work)
{
	update(work, utf8_pack("{s:b,s:{}}", "clean", 0, "forced"));
}

/* ---- those of all nodes ---- */

/* @node: NULL for this one. Return: the result, or NULL. */
static json_t *ask(const struct lvmd_work *work, const char *node, const char *daemon,
		   const char *op)
{
	const struct ipc_call call = { .op = op, .timeout_ns = ANSWER_NS };
	json_auto_t *reply = NULL;
	int err = ipc_call_node(work->daemon->options.run, node, daemon, &call, &reply);

	return err ? NULL : json_incref(reply);
}

static json_t *journal_ask(const struct lvmd_work *work, const char *node)
{
	json_t *status, *journal;

	if (!strcmp(node, work->node.name))
		return lvmd_journal_get(work->daemon);
	status = ask(work, node, "cmlvmd", "status");
	journal = json_object_get(status, "mirrors");
	journal = is_journal(journal) ? json_incref(journal) : NULL;
	json_decref(status);
	return journal;
}

/* @all: the first node without an answer ends it, and the result is NULL */
static json_t *journals_ask(const struct lvmd_work *work, bool all)
{
	json_t *nodes = ask(work, NULL, "cmclconfd", "nodes"), *journals = NULL, *node;
	size_t i;

	if (json_array_size(json_object_get(nodes, "nodes")))
		journals = json_object();
	json_array_foreach(json_object_get(nodes, "nodes"), i, node) {
		const char *name = json_string_value(node);
		json_t *journal = name ? journal_ask(work, name) : NULL;

		if (!journal && all) {
			json_decref(journals);
			journals = NULL;
			break;
		}
		utf8_object_set_new(journals, name, journal ? journal : json_null());
	}
	json_decref(nodes);
	return journals;
}

json_t *lvmd_journals_ask(const struct lvmd_work *work)
{
	return journals_ask(work, false);
}

static json_t *stamp_of(const json_t *journal, const char *id)
{
	const json_t *entry = entry_of(journal, id);

	return json_object_get(entry ? entry : journal, "stamp");
}

/* Return: {node: stamp} of all nodes but @self. */
static json_t *stamps_beside(json_t *journals, const char *id, const char *self)
{
	json_t *stamps = json_object(), *journal;
	const char *node;

	json_object_foreach(journals, node, journal)
		if (strcmp(node, self))
			utf8_object_set(stamps, node, stamp_of(journal, id) ?: json_null());
	return stamps;
}

/* The caller has the hold, so no other node changes its entry meanwhile. */
void lvmd_journal_stopped(struct lvmd_work *work)
{
	json_t *journals = journals_ask(work, true);

	if (journals)
		update(work, utf8_pack("{s:b,s:o,s:{}}", "clean", 1, "seen",
				       stamps_beside(journals, lvmd_work_id(work),
						     work->node.name), "forced"));
	else
		update(work, utf8_pack("{s:b,s:{}}", "clean", 0, "forced"));
	json_decref(journals);
}

bool lvmd_journals_clean(json_t *journals, const char *id, char why[LVMD_TEXT_MAX])
{
	const char *node;
	json_t *journal;
	bool clean = false;

	base_str_print(why, LVMD_TEXT_MAX, journals ? "no clean stop with all disks is on record" :
		       "cmclconfd does not answer");
	json_object_foreach(journals, node, journal) {
		const json_t *entry = entry_of(journal, id);
		json_t *stamps;

		if (json_is_null(journal)) {
			base_str_print(why, LVMD_TEXT_MAX, "%s cannot say whether it wrote to the "
				       "missing disks",
				       node);
			return false;
		}
		stamps = stamps_beside(journals, id, node);
		clean |= json_is_true(json_object_get(entry, "clean")) &&
			 json_equal(json_object_get(entry, "seen"), stamps);
		json_decref(stamps);
	}
	return clean;
}

/* Has another node stopped it cleanly since @node last started it? */
static bool is_superseded(json_t *journals, const char *id, const char *node)
{
	const json_t *stamp = stamp_of(json_object_get(journals, node), id);
	const char *other;
	json_t *journal;

	json_object_foreach(journals, other, journal)
		if (json_equal(json_object_get(json_object_get(entry_of(journal, id), "seen"),
					       node), stamp))
			return true;
	return false;
}

const char *lvmd_journals_forced(json_t *journals, const char *id, const char *mirror, u64 slots)
{
	const char *node;
	json_t *journal;

	json_object_foreach(journals, node, journal) {
		const json_t *forced = json_object_get(entry_of(journal, id), "forced");
		const char *used = json_string_value(json_object_get(forced, mirror));

		if (used && !(strtoull(used, NULL, 16) & slots) &&
		    !is_superseded(journals, id, node))
			return node;
	}
	return NULL;
}
