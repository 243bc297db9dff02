// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The guard is a drop-in that keeps a package's unit from starting. A generator of systemd
 * writes it from cmclconfig, so it holds from boot on, needs no daemon, and ends with the
 * package. An assertion is used because it runs none of the unit's commands.
 */
#include "cmservice_family.h"

#include <base/base_option.h>
#include <conf/conf_binary.h>
#include <installed/installed_conf.h>

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define RELOADS_MAX	3
/* A file for each head of a family. Generators run before /var is mounted. */
#define MEMBERS_DIR	"/etc/tocsin/guarded"

/* A start that a maintainer script asks for is skipped without an error, or dpkg would fail. */
#define GUARD \
	"# Tocsin runs this unit. To start it by hand: %s%s\n" \
	"[Unit]\n" \
	"Description=%%n (starts only on a node that runs package %s)\n" \
	"ConditionPathExists=|" UNIT_UNGUARDED "/%s\n" \
	"ConditionPathExists=|!" DPKG_JOURNAL "\n" \
	"AssertPathExists=" UNIT_UNGUARDED "/%s\n"

/*
 * @ask: systemd is asked for the members of families
 * @units: all that get a guard; @wrong: guards that could not be written, or are outdated
 */
struct guards {
	const char *directory;
	bool write, ask;
	json_t *units;
	size_t count, wrong;
};

static bool file_has(const char *path, const char *text)
{
	char *found;
	bool same;

	if (base_file_read(path, UNIT_TEXT_MAX, &found) < 0)
		return false;
	same = !strcmp(found, text);
	free(found);
	return same;
}

bool service_guard_is_foreign(const char *unit)
{
	char path[BASE_PATH_MAX], own[BASE_PATH_MAX], *text;
	bool foreign;

	base_str_print(path, sizeof(path), UNIT_GUARD_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if (base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return false;
	base_str_print(own, sizeof(own), UNIT_UNGUARDED "/%s\n", service_package());
	foreign = !strstr(text, own);
	free(text);
	return foreign;
}

void service_guard_members_save(const char *head)
{
	char path[BASE_PATH_MAX];
	struct family family;
	int err = 0;

	mkdir(MEMBERS_DIR, 0755);
	base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
	if (service_family_read(&family, head, NULL))
		err = service_members_save(path, family.members);
	if (err)
		fprintf(stderr, "cmservice: the guards of units are outdated: %s: %s\n", path,
			strerror(-err));
	service_family_free(&family);
}

/* @head: of a member, or NULL. The advice to stop the head must also end its members. */
static void guard_take(struct guards *guards, const struct conf_package *own, const char *unit,
		       const char *head)
{
	const char *package = own->name, *lift = "cmmodpkg -m on ";
	char path[BASE_PATH_MAX], text[UNIT_TEXT_MAX];

	if (json_object_get(guards->units, unit))
		return;
	json_object_set_new(guards->units, unit, json_true());
	/* A multi-node package has no maintenance mode. */
	if (own->type != CONF_FAILOVER)
		lift = "mkdir -p " UNIT_UNGUARDED "; touch " UNIT_UNGUARDED "/";
	base_str_print(text, sizeof(text), GUARD, lift, package, package, package, package);
	if (head)
		base_str_print(text + strlen(text), sizeof(text) - strlen(text),
			       "StopPropagatedFrom=%s\n", head);
	base_str_print(path, sizeof(path), "%s/%s.d", guards->directory, unit);
	if (guards->write)
		mkdir(path, 0755);
	base_str_print(path, sizeof(path), "%s/%s.d/" UNIT_DROP_IN, guards->directory, unit);
	guards->count++;
	guards->wrong += guards->write ? !!base_file_write(path, text, strlen(text), 0644) :
			 !file_has(path, text);
}

/* A host whose name is not set yet may be any node. */
static bool may_run_here(const struct conf_node *self, const struct conf_package *package)
{
	for (u16 i = 0; self && i < package->node_count; i++)
		if (package->node[i].id == self->id)
			return true;
	return !self;
}

static void members_take(struct guards *guards, const struct conf_package *own, const char *head)
{
	json_t *members = json_object();
	char path[BASE_PATH_MAX];

	if (guards->ask)
		service_guard_members_save(head);
	base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
	service_members_load(path, members);
	each_unit(members, name)
		guard_take(guards, own, name, head);
	json_decref(members);
}

static void former_heads_forget(const struct guards *guards)
{
	glob_t found = { 0 };

	glob(MEMBERS_DIR "/*", GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *head = found.gl_pathv[i] + sizeof(MEMBERS_DIR);

		if (conf_unit_is_head(head) && !json_object_get(guards->units, head))
			unlink(found.gl_pathv[i]);
	}
	globfree(&found);
}

static void conf_walk(struct guards *guards, const struct conf *conf, bool members)
{
	const struct conf_node *self = conf_node_by_name(conf, base_host_name());

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		const struct conf_item *item = NULL;

		while (may_run_here(self, package) &&
		       (item = conf_item_next(conf, package, item, "service_unit"))) {
			const char *unit = conf_text(conf, item->value);

			if (!members)
				guard_take(guards, package, unit, NULL);
			else if (conf_unit_is_head(unit))
				members_take(guards, package, unit);
		}
	}
}

/* Return: false if there is a configuration, and it cannot be read. */
static bool guards_walk(struct guards *guards)
{
	const char *reason;
	struct conf *conf;
	int err = installed_conf_load(CONF_BINARY_PATH, &conf, &reason);

	guards->units = json_object();
	if (!err) {
		conf_walk(guards, conf, false);
		conf_walk(guards, conf, true);
	}
	if (err && err != -ENOENT)
		fprintf(stderr, "cmservice: no unit is guarded: " CONF_BINARY_PATH ": %s\n",
			reason);
	else if (guards->ask)
		former_heads_forget(guards);
	json_decref(guards->units);
	free(conf);
	return !err || err == -ENOENT;
}

int service_guards_generate(const char *directory)
{
	struct guards guards = { .directory = directory, .write = true };

	return !guards_walk(&guards) || guards.wrong;
}

static bool guards_outdated(bool ask)
{
	struct guards guards = { .directory = UNIT_GUARD_DIR, .ask = ask };
	glob_t found = { 0 };
	bool outdated;

	glob(UNIT_GUARD_DIR "/*.d/" UNIT_DROP_IN, GLOB_NOSORT, NULL, &found);
	outdated = guards_walk(&guards) && (guards.wrong || guards.count != found.gl_pathc);
	globfree(&found);
	return outdated;
}

/* A failed stop leaves the run's drop-in without its permit. It must not outlast the guard. */
static bool left_remove(const char *path)
{
	const char *unit = path + sizeof(UNIT_RUN_DIR);
	int length = (int)strcspn(unit, "/");
	char other[BASE_PATH_MAX], *text;
	bool asserts;

	base_str_print(other, sizeof(other), UNIT_GUARD_DIR "/%s", unit);
	if (!access(other, F_OK) || base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return false;
	/* Earlier releases have no permits. */
	asserts = strstr(text, UNIT_PERMIT);
	free(text);
	base_str_print(other, sizeof(other), UNIT_RUN_DIR "/%.*s/" UNIT_PERMIT, length, unit);
	return asserts && access(other, F_OK) && !unlink(path);
}

int service_guards_update(bool members)
{
	glob_t found = { 0 };
	bool removed = false;

	/* The configuration may change again during a reload. */
	for (int reloads = 0; guards_outdated(members); reloads++) {
		if (reloads == RELOADS_MAX || service_bus_call("Reload", "") < 0) {
			fprintf(stderr, "cmservice: the guards of units are outdated: %s\n",
				reloads == RELOADS_MAX ? "tocsin-generator does not write them" :
				service_bus_error());
			return 1;
		}
	}
	service_bus_remember(false);
	glob(UNIT_RUN_DIR "/*.d/" UNIT_DROP_IN, GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		removed |= left_remove(found.gl_pathv[i]);
	globfree(&found);
	return removed && service_bus_call("Reload", "") < 0;
}
