// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_conf.h"

#include <installed/installed_conf.h>
#include <status/status_conf.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

/* Read again when it has changed. The one before stays for who has just got it. */
static struct cache {
	struct timespec changed;
	ino_t inode;
	struct conf *conf;
	json_t *status;
} cache, former;

static json_t *status_of(const struct omd *omd, const struct conf *conf)
{
	json_t *status = status_conf_document(conf, STATUS_CONF_STATES, omd->options.node);

	json_object_set_new(status, "self", utf8_string(omd->options.node));
	json_object_set_new(status, "subnets", status_conf_subnets(conf));
	return status;
}

static void forget(void)
{
	if (cache.conf) {
		json_decref(former.status);
		free(former.conf);
		former = cache;
	}
	memset(&cache, 0, sizeof(cache));
}

static void take(const struct omd *omd, const char *path)
{
	const char *reason;

	if (installed_conf_load(path, &cache.conf, &reason))
		omd_log(BASE_LOG_WARNING, "%s: %s", path, reason);
	else
		cache.status = status_of(omd, cache.conf);
}

static void look(const struct omd *omd)
{
	char path[BASE_PATH_MAX];
	struct stat file;

	base_str_print(path, sizeof(path), "%s/cmclconfig", omd->options.etc);
	if (stat(path, &file)) {
		forget();
		return;
	}
	if (file.st_ino == cache.inode && file.st_mtim.tv_sec == cache.changed.tv_sec &&
	    file.st_mtim.tv_nsec == cache.changed.tv_nsec)
		return;
	forget();
	take(omd, path);
	cache.inode = file.st_ino;
	cache.changed = file.st_mtim;
}

const json_t *omd_conf_status(const struct omd *omd)
{
	look(omd);
	return cache.status;
}

const struct conf *omd_conf(const struct omd *omd)
{
	look(omd);
	return cache.conf;
}
