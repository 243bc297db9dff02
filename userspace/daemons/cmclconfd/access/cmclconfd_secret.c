// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_secret.h"
#include "cmclconfd_archive.h"
#include "cmclconfd_role.h"
#include "cmclconfd_store.h"
#include "cmclconfd_watch.h"

#include <base/base_json.h>
#include <installed/installed_history.h>
#include <secret/secret.h>

#include <pthread.h>
#include <stdlib.h>

/* @stamp: of the cmclconfig, or of the history's directory, that @secrets are of */
static struct {
	pthread_mutex_t lock;
	struct secrets secrets;
	u64 stamp;
} known = { .lock = PTHREAD_MUTEX_INITIALIZER }, former = { .lock = PTHREAD_MUTEX_INITIALIZER };

/* While the file cannot be read, the former secrets stay. */
static void known_update(const struct clconfd *daemon)
{
	u64 stamp = clconfd_watch_stamp(clconfd_etc(daemon, "cmclconfig"));
	struct conf *conf;

	if (stamp == known.stamp && !known.secrets.failed)
		return;
	conf = clconfd_store_conf(daemon);
	if (!conf)
		return;
	secrets_free(&known.secrets);
	secrets_add_conf(&known.secrets, conf);
	known.stamp = stamp;
	free(conf);
}

json_t *clconfd_secrets_hide(const struct clconfd *daemon, json_t *value)
{
	json_t *shown;

	pthread_mutex_lock(&known.lock);
	known_update(daemon);
	shown = secrets_hide_json(&known.secrets, value);
	pthread_mutex_unlock(&known.lock);
	json_decref(value);
	return shown;
}

void clconfd_secrets_add_former(const struct clconfd *daemon, struct secrets *secrets)
{
	char directory[BASE_PATH_MAX];
	u64 stamp = clconfd_watch_stamp(clconfd_archive_directory(daemon, directory));

	pthread_mutex_lock(&former.lock);
	if (stamp != former.stamp || former.secrets.failed) {
		secrets_free(&former.secrets);
		installed_history_secrets(&former.secrets, directory);
		former.stamp = stamp;
	}
	secrets_add_set(secrets, &former.secrets);
	pthread_mutex_unlock(&former.lock);
}

/* The results of other operations are root's alone, and are data that must arrive unchanged. */
static bool is_for_people(const char *op, const json_t *args)
{
	static const char *const reports[] = {
		"events", "cluster-events", "incidents", "standby", "history", "halted", "may-form",
	};

	if (!strcmp(op, "node-call"))
		return is_for_people(base_json_text(args, "op"), json_object_get(args, "args"));
	for (size_t i = 0; i < sizeof(reports) / sizeof(reports[0]); i++)
		if (!strcmp(op, reports[i]))
			return true;
	return clconfd_role_given(op, base_json_text(args, "op"));
}

json_t *clconfd_secrets_outgoing(void *daemon, const char *op, const json_t *args, json_t *reply)
{
	if (json_object_get(reply, "error") || is_for_people(op, args))
		return clconfd_secrets_hide(daemon, reply);
	return reply;
}
