// SPDX-License-Identifier: GPL-2.0-or-later
/* Former configurations, keys, tokens, incidents, alerts and rolling runs. */
#include "stored.h"

#include <alert/alert.h>
#include <base/base_key.h>
#include <conf/conf_binary.h>
#include <conf/conf_print.h>
#include <ipc/token.h>
#include <log/spool.h>

#include "cmclconfd_archive.h"
#include "cmclconfd_events.h"
#include "cmclconfd_record.h"
#include "cmclconfd_store.h"
#include "cmexecd.h"

/* Its digest of a package is private. */
#include "cmclconfd_drill.c"

/* Later than all that the files tell. */
#define NOW_US		(1LL << 52)
#define INCIDENTS_SHOWN	20

static struct clconfd clconfd = {
	.options = { .etc = ETC, .run = RUN, .disk = STATE "/member", .node = NODE_NAME },
};

static void change_print(void *arg, const struct conf_change *change)
{
	printf("since then: %s: %s %s -> %s\n", change->where, change->keyword, change->old ?: "-",
	       change->new ?: "-");
}

/* Prints how a binary configuration with packages differs from the installed one. */
static void former_print(const char *bytes, size_t size)
{
	static struct conf conf;
	const char *reason;

	MUST(!conf_decode(&conf, bytes, size, &reason));
	printf("generation %" PRIu64 ", packages: %u\n", conf.cluster.generation,
	       conf.package_count);
	if (conf.package_count)
		conf_diff(&conf, stored_conf(), change_print, NULL);
}

static void staged_print(const char *path)
{
	struct clconfd_staged staged;
	char *bytes;
	size_t size;

	MUST(!clconfd_store_staged(&clconfd, &staged, &bytes, &size));
	printf("id %s, coordinator %s, optional %" PRIx64 ", deputies %" PRIx64 "\n", staged.id,
	       staged.coordinator, staged.optional, staged.deputies);
	former_print(bytes, size);
}

static void history_print(const char *path)
{
	u64 generation = strtoull(strrchr(path, '-') + 1, NULL, 10);
	json_t *origin = clconfd_archive_get(&clconfd, stored_conf()->cluster.id, generation, NULL);
	size_t size;
	char *bytes = stored_bytes(path, &size), *body = strchr(bytes, '\n') + 1;

	MUST(origin);
	MEMBERS_PRINT(origin, "time", "user", "node", "changes");
	former_print(body, size - (size_t)(body - bytes));
}

/* The derived key is what the quorum server has been given. */
static void key_print(const char *path)
{
	char error[500], hex[2 * BASE_KEY_SIZE + 1];
	struct base_key pair[2];
	const struct base_key *key = &pair[strstr(path, BASE_KEY_FORMER) != NULL];
	u8 derived[BASE_KEY_SIZE];

	MUST(!base_key_read_pair(ETC "/key", &pair[0], &pair[1], error, sizeof(error)));
	base_key_derive(key, BASE_KEY_QUORUM_SERVER, derived);
	base_hex_write(hex, derived, sizeof(derived));
	printf("key %u, for the quorum server %s\n", key->id, hex);
}

static void tokens_print(const char *path)
{
	char error[TOKEN_ERROR_MAX];
	struct token_entry *entry;
	int count = token_read(path, &entry, error);

	MUST(count >= 0);
	for (int i = 0; i < count; i++)
		printf("%s %s %s\n", entry[i].user, entry[i].digest, entry[i].day);
}

static void token_changes_print(const char *path)
{
	char error[TOKEN_ERROR_MAX], *text = token_shared(ETC "/" TOKEN_FILE, error);

	MUST(text);
	fputs(text, stdout);
}

static void record_print(const json_t *record)
{
	json_t *list = incident_list(record, &(struct incident_query){ .now_us = NOW_US });
	json_t *incidents = json_object_get(list, "incidents"), *incident, *item;
	char digest[CLCONFD_SHA256_HEX + 1];
	const char *package;
	size_t i, k;

	printf("incidents: %zu\n", json_array_size(incidents));
	json_array_foreach(incidents, i, incident) {
		if (i == INCIDENTS_SHOWN)
			break;
		MEMBERS_PRINT(incident, "id", "cause", "planned", "drill", "nodes", "begin_us");
		json_array_foreach(json_object_get(incident, "packages"), k, item) {
			fputs("  ", stdout);
			MEMBERS_PRINT(item, "name", "instance", "from", "to", "outage_us");
		}
	}
	json_array_foreach(json_object_get(list, "downtime"), i, item)
		MEMBERS_PRINT(item, "package", "incidents", "unplanned_us");
	json_array_foreach(json_object_get(list, "folded"), i, item)
		MEMBERS_PRINT(item, "package", "cause", "incidents", "begin_us", "end_us");
	json_object_foreach(json_object_get(record, "drills"), package, item) {
		json_auto_t *summary = NULL;

		MUST(digest_of(stored_conf(), package, digest));
		summary = incident_drill_summary(item, digest);
		/* The status renames the result of a drill that has not tested the data. */
		json_object_set(summary, "result", json_object_get(item, "result"));
		printf("drill of %s: ", package);
		MEMBERS_PRINT(summary, "result", "passed_us", "changed");
	}
}

/* The spool is out of the way, because the record would be completed from it. */
static void incidents_print(const char *path)
{
	char alone[] = "alone-XXXXXX", copy[BASE_PATH_MAX];
	size_t size;
	const char *bytes = stored_bytes(path, &size);

	MUST(mkdtemp(alone));
	base_str_print(copy, sizeof(copy), "%s/incidents", alone);
	MUST(!base_file_write(copy, bytes, size, 0600));
	clconfd.options.disk = copy;
	MUST(!clconfd_record_start(&clconfd));
	record_print(clconfd_record_lock(&clconfd));
}

static void spool_print(const char *path)
{
	json_t *record = json_object();

	incident_spool_note(record, spool_read(STATE, SPOOL_NAME));
	record_print(record);
}

/* Release 0.1 has written its events as plain lines, which no release makes incidents of. */
static void journal_print(const char *path)
{
	json_t *record = json_object(), *answer;

	MUST(!clconfd_journal_read("var/log/journal", json_pack("{s:b}", "lines", true), &answer));
	printf("lines: %zu, ", json_array_size(json_object_get(answer, "events")));
	MUST(!clconfd_journal_read("var/log/journal", json_object(), &answer));
	printf("events: %zu\n", json_array_size(json_object_get(answer, "events")));
	incident_import(record, json_object_get(answer, "events"));
	record_print(record);
}

static void alerts_print(const char *path)
{
	json_t *book = json_load_file(path, 0, NULL), *entry;
	const char *key;

	MUST(alert_book_fits(book, base_json_text(alert_settings(stored_conf()), "id")));
	MUST(alert_book_is_newer(book, alert_book_new(base_json_text(book, "cluster"))));
	MEMBERS_PRINT(book, "epoch", "serial", "since", "incidents", "history", "outbox");
	json_object_foreach(json_object_get(book, "told"), key, entry)
		MEMBERS_PRINT(entry, "id", "severity", "object", "part");
}

static void rolling_print(const char *path)
{
	execd_rolling_recall(&(struct execd){ .dirs = { .run = RUN, .state = STATE } });
	MEMBERS_PRINT(json_load_file(RUN "/rolling.summary", 0, NULL), "serial", "stopped_at",
		      "why");
}

const struct stored_reader stored_cmclconfd[] = {
	{ ETC "/cmclconfig.staged", staged_print },
	{ ETC "/key", key_print },
	{ ETC "/key.former", key_print },
	{ ETC "/tokens", tokens_print },
	{ ETC "/tokens.shared", token_changes_print },
	{ STATE "/alerts", alerts_print },
	{ STATE "/events", spool_print },
	{ STATE "/history/*", history_print },
	{ STATE "/incidents", incidents_print },
	{ STATE "/rolling", rolling_print },
	{ "var/log/journal/system.journal", journal_print },
	{ NULL },
};
