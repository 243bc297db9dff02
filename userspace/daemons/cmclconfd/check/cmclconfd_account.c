// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Many servers start as root and change their user themselves, so processes are examined, too.
 * The files are not: a look at them would keep their file system busy, or hang with its disk.
 */
#include "cmclconfd_account.h"
#include "cmclconfd_read.h"
#include "cmclconfd_watch.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <base/base_json.h>
#include <conf/conf_item.h>
#include <status/status_account.h>
#include <unistd.h>

/* The table goes into every report of this node. */
#define LOCAL_MAX	1000
/* The descriptors of a process that are examined. */
#define FILES_MAX	64
#define ACCOUNT_MAX	300

/* By package, since this daemon's start: jobs and workers come and go. */
static json_t *seen;
static pthread_mutex_t seen_lock = PTHREAD_MUTEX_INITIALIZER;

bool clconfd_accounts_matter(const struct conf *conf, const struct conf_package *package)
{
	return conf_item_next(conf, package, NULL, "fs_directory");
}

static void table_read(json_t *table, const char *kind, const char *path)
{
	char *text = clconfd_slurp("%s", path), *rest = text, *line, account[ACCOUNT_MAX];

	while ((line = strsep(&rest, "\n")) && json_object_size(table) <= LOCAL_MAX) {
		base_str_print(account, sizeof(account), "%s %s", kind, strsep(&line, ":"));
		strsep(&line, ":");
		if (line && *line >= '1' && *line <= '9' && !json_object_get(table, account))
			utf8_object_set_new(table, account, json_integer(strtoll(line, NULL, 10)));
	}
	free(text);
}

json_t *clconfd_accounts_local(void)
{
	json_auto_t *table = json_object();

	table_read(table, "user", "/etc/passwd");
	table_read(table, "group", "/etc/group");
	return json_object_size(table) <= LOCAL_MAX ? json_incref(table) : NULL;
}

/* ---- processes ---- */

/* @places: a package's name for each of its directories and cgroups. Return: one, or NULL. */
static const char *package_at(const json_t *places, const char *link)
{
	char path[BASE_PATH_MAX];
	ssize_t size = readlink(link, path, sizeof(path) - 1);

	for (char *end = size > 0 ? path + size : NULL; end; end = strrchr(path, '/')) {
		*end = '\0';
		if (json_object_get(places, path))
			return base_json_text(places, path);
	}
	return NULL;
}

/* Some servers open their files only to save them. */
static const char *package_above(const json_t *places, const char *process)
{
	char *text = clconfd_slurp("%s/cgroup", process), *rest = text, *name;
	const char *package = NULL;

	while (!package && (name = strsep(&rest, "/\n")))
		package = json_string_value(json_object_get(places, name));
	free(text);
	return package;
}

/* The package that has the process, its working directory, or a file that it writes. */
static const char *package_of(const json_t *places, const char *process)
{
	char link[BASE_PATH_MAX];
	const char *package;
	struct stat st;

	base_str_print(link, sizeof(link), "%s/cwd", process);
	package = package_at(places, link) ?: package_above(places, process);
	for (int fd = 0; !package && fd < FILES_MAX; fd++) {
		base_str_print(link, sizeof(link), "%s/fd/%d", process, fd);
		if (!lstat(link, &st) && st.st_mode & S_IWUSR)
			package = package_at(places, link);
	}
	return package;
}

/* A person has a terminal, and the numbers in a container do not mean this node's accounts. */
static bool is_server(const char *process)
{
	char *stat = clconfd_slurp("%s/stat", process);
	char *status = clconfd_slurp("%s/status", process);
	const char *fields = stat ? strrchr(stat, ')') : NULL;
	const char *pids = status ? strstr(status, "\nNSpid:") : NULL;
	int terminal = -1, inner = 0;
	bool server = fields && sscanf(fields, ") %*c %*d %*d %*d %d", &terminal) == 1 &&
		      !terminal && !(pids && sscanf(pids, " NSpid: %*d %d", &inner) == 1);

	free(stat);
	free(status);
	return server;
}

static void seen_add(const char *package, json_t *local, const struct stat *owner)
{
	const char *account;
	json_t *id;

	pthread_mutex_lock(&seen_lock);
	seen = seen ?: json_object();
	if (!json_object_get(seen, package))
		utf8_object_set_new(seen, package, json_object());
	json_object_foreach(local, account, id)
		if (json_integer_value(id) == (*account == 'u' ? owner->st_uid : owner->st_gid))
			utf8_object_set_new(json_object_get(seen, package), account, json_null());
	pthread_mutex_unlock(&seen_lock);
}

static void processes_examine(const json_t *places)
{
	json_auto_t *local = clconfd_accounts_local();
	glob_t found;

	clconfd_find(&found, "/proc/[1-9]*");
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *process = found.gl_pathv[i], *package = NULL;
		struct stat owner;

		if (!stat(process, &owner) && owner.st_uid)
			package = package_of(places, process);
		if (package && is_server(process))
			seen_add(package, local, &owner);
	}
	globfree(&found);
}

static void places_add(json_t *places, const struct conf *conf, const struct conf_package *package)
{
	json_auto_t *name = utf8_string(package->name);
	const struct conf_item *item = NULL;
	char cgroup[CONF_NAME_MAX + 8];

	base_str_print(cgroup, sizeof(cgroup), "pkg-%s", package->name);
	utf8_object_set(places, cgroup, name);
	while ((item = conf_item_next(conf, package, item, "fs_directory")))
		utf8_object_set(places, conf_text(conf, item->value), name);
	while ((item = conf_item_next(conf, package, item, "service_unit")))
		utf8_object_set(places, conf_text(conf, item->value), name);
}

json_t *clconfd_accounts_used(const struct clconfd_check *check, bool look)
{
	json_auto_t *places = json_object();
	const struct conf_package *package = NULL;
	json_t *all = json_object(), *value;
	const char *name;
	size_t at;

	while ((package = clconfd_check_next(check, package)))
		if (clconfd_accounts_matter(check->conf, package)) {
			places_add(places, check->conf, package);
			utf8_object_set_new(all, package->name, json_object());
		}
	if (look && json_object_size(places))
		processes_examine(places);
	pthread_mutex_lock(&seen_lock);
	json_object_foreach(all, name, value)
		json_object_update(value, json_object_get(seen, name));
	pthread_mutex_unlock(&seen_lock);
	json_array_foreach(check->faults, at, value)
		if (base_json_is(value, "severity", "account"))
			utf8_object_set(json_object_get(all, base_json_text(value, "package")),
					base_json_text(value, "text"),
					json_object_get(value, "id"));
	return all;
}

/* ---- on the node that leads a check ---- */

static struct status_accounts accounts_of(const struct clconfd_call *call, const char *package)
{
	return (struct status_accounts){
		call->node, json_object_get(json_object_get(call->result, "accounts"), package),
		json_object_get(call->result, "local_accounts"),
	};
}

static void node_compare(const struct clconfd_call *call, const char *package,
			 const struct status_accounts *model)
{
	const struct status_accounts own = accounts_of(call, package);
	json_auto_t *differences = status_accounts_compare(&own, model);
	const json_t *difference;
	size_t at;

	json_array_foreach(differences, at, difference)
		json_array_append_new(json_object_get(call->result, "faults"), utf8_pack(
			"{s:s, s:o}", "severity", "warning", "text",
			utf8_sprintf("package %s: %s. %s", package,
				     base_json_text(difference, "why"),
				     base_json_text(difference, "remedy"))));
}

/* The files have the numbers of the package's node, or will get those of the first node. */
void clconfd_accounts_compare(const struct clconfd *daemon, const struct conf *conf,
			      const struct clconfd_call *calls, unsigned int count)
{
	json_auto_t *status = NULL;
	u64 pause_ns = 0;

	for (u16 i = 0; i < conf->package_count; i++) {
		const char *name = conf->package[i].name;
		struct status_accounts model = { 0 };

		for (unsigned int k = 0; k < count; k++) {
			const struct status_accounts own = accounts_of(&calls[k], name);

			if (!own.used)
				continue;
			status = status ?: clconfd_watch_places(daemon, &pause_ns) ?: json_object();
			if (!model.used ||
			    base_json_is(base_json_named(json_object_get(status, "packages"), name),
					 "node", own.node))
				model = own;
		}
		for (unsigned int k = 0; model.used && k < count; k++)
			node_compare(&calls[k], name, &model);
	}
}
