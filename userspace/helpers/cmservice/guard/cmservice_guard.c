// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The guard is a drop-in that keeps a package's unit from starting. A generator of systemd
 * writes it from cmclconfig, so it holds from boot on, and needs no daemon. It ends when the unit
 * has left the configuration and no longer starts at boot (cmservice_former.c).
 * An assertion is used because it runs none of the unit's commands.
 */
#include "cmservice_family.h"

#include <base/base_json.h>
#include <base/base_option.h>
#include <conf/conf_binary.h>
#include <installed/installed_conf.h>

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define ROUNDS_MAX	3
/* For more guards than this, a reload is cheaper than a question about each. */
#define CHANGES_MAX	8
/* Each reload may change the members. This file makes tocsin-guard.path have them read anew. */
#define MEMBERS_DUE	"/tocsin-members-due"
/* It is not empty from the first change of a guard until systemd is known to have them all. */
#define UPDATE_LOCK	"/run/tocsin/guards.lock"
/* This file keeps the directory of a unit's drop-in between its runs. */
#define KEEP_MARK	"tocsin-keep"

/* A start that a maintainer script asks for is skipped without an error, or dpkg would fail. */
#define GUARD \
	"# Tocsin runs this unit. To start it by hand: %s\n" \
	"[Unit]\n" \
	"Description=%%n (starts only on a node that runs package %s) - Tocsin guards this unit; " \
	"see tocsin status %s. To start it by hand, first run %s\n" \
	"ConditionPathExists=|" UNIT_UNGUARDED "/%s\n" \
	"ConditionPathExists=|!" DPKG_JOURNAL "\n" \
	"AssertPathExists=%s" UNIT_UNGUARDED "/%s\n"

/* A unit that becomes a member during a run has no permit of its own. */
#define MEMBER_GUARD \
	"ConditionPathExists=|" UNIT_RUN_DIR "/%s.d/" UNIT_PERMIT "\n" \
	"AssertPathExists=|" UNIT_RUN_DIR "/%s.d/" UNIT_PERMIT "\n" \
	"StopPropagatedFrom=%s\n"

#define FORMER_GUARD \
	"[Unit]\n" \
	"Description=%n (has left its package, and would start at boot) - Tocsin guards this " \
	"unit. To use it on this node, delete its line in " MEMBERS_HEADS ", and run " \
	"systemctl daemon-reload\n" \
	"ConditionPathExists=!" DPKG_JOURNAL "\n" \
	"AssertPathExists=!/\n"

/*
 * @heads: the units that this node's packages name, each with the name of its package
 * @units: all that get a guard, each with its text
 * @saved: the files in MEMBERS_DIR
 */
struct guards {
	json_t *heads, *units, *saved;
};

/* The process of one package updates the guards of all, so no unit is foreign to it meanwhile. */
static bool serves_all;

bool service_guard_is_foreign(const char *unit)
{
	char path[BASE_PATH_MAX], own[BASE_PATH_MAX], *text;
	bool foreign;

	base_str_print(path, sizeof(path), UNIT_GUARD_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if (serves_all || !getenv("SG_PACKAGE") || base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return false;
	base_str_print(own, sizeof(own), UNIT_UNGUARDED "/%s\n", service_package());
	foreign = !strstr(text, own);
	free(text);
	return foreign;
}

void service_guard_masked_add(const char *head, struct family *family)
{
	json_auto_t *guarded = json_object();
	char path[BASE_PATH_MAX];
	struct unit_state state;

	base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
	service_members_load(path, guarded);
	each_unit(guarded, name)
		if (json_object_get(family->others, name) && service_bus_state(name, &state) >= 0 &&
		    !unit_is_loaded(&state))
			utf8_object_set_new(family->members, name, json_false());
}

/* A unit has the first guard that it gets. */
static void guard_put(struct guards *guards, const char *unit, const char *text)
{
	if (!json_object_get(guards->units, unit))
		utf8_object_set_new(guards->units, unit, utf8_string(text));
}

/* @head: of a member, or NULL. The advice to stop the head must also end its members. */
static void guard_take(struct guards *guards, const struct conf_package *own, const char *unit,
		       const char *head)
{
	const char *package = own->name;
	char lift[BASE_PATH_MAX], text[UNIT_TEXT_MAX];

	/* A multi-node package has no maintenance mode. */
	if (own->type == CONF_FAILOVER)
		base_str_print(lift, sizeof(lift), "tocsin stop %s; tocsin maintain %s", package,
			       package);
	else
		base_str_print(lift, sizeof(lift), "mkdir -p " UNIT_UNGUARDED "; touch "
			       UNIT_UNGUARDED "/%s", package);
	base_str_print(text, sizeof(text), GUARD, lift, package, package, lift, package,
		       head ? "|" : "", package);
	if (head)
		base_str_print(text + strlen(text), sizeof(text) - strlen(text), MEMBER_GUARD, head,
			       head, head);
	guard_put(guards, unit, text);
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
	json_auto_t *members = NULL;
	char path[BASE_PATH_MAX];

	if (!json_object_get(guards->saved, head))
		return;
	members = json_object();
	base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
	service_members_load(path, members);
	each_unit(members, name)
		guard_take(guards, own, name, head);
}

static void former_heads_forget(const struct guards *guards)
{
	char path[BASE_PATH_MAX];

	each_unit(guards->saved, head) {
		base_str_print(path, sizeof(path), MEMBERS_DIR "/%s", head);
		if ((conf_unit_is_head(head) || unit_is(head, ".service")) &&
		    !json_object_get(guards->units, head))
			unlink(path);
	}
}

static void head_take(struct guards *guards, const struct conf_package *own, const char *head)
{
	utf8_object_set_new(guards->heads, head, utf8_string(own->name));
	guard_take(guards, own, head, NULL);
}

static void conf_walk(struct guards *guards, const struct conf *conf,
		      void (*take)(struct guards *, const struct conf_package *, const char *))
{
	const struct conf_node *self = conf_node_by_name(conf, base_host_name());

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		const struct conf_item *item = NULL;

		while (may_run_here(self, package) &&
		       (item = conf_item_next(conf, package, item, "service_unit")))
			take(guards, package, conf_text(conf, item->value));
	}
}

/* @known: this host is a node of the configuration. Any other guards units that it never ran. */
static void former_take(struct guards *guards, bool known, bool ask)
{
	json_auto_t *heads = json_object(), *former = json_object();

	service_members_load(MEMBERS_HEADS, heads);
	each_unit(heads, head)
		if (!json_object_get(guards->heads, head))
			utf8_object_set_new(former, head, json_true());
	if (ask) {
		each_unit(former, head)
			json_object_del(heads, head);
		service_former_disable(former, guards->units);
		json_object_update(heads, former);
		if (known)
			json_object_update(heads, guards->heads);
		service_list_save(MEMBERS_HEADS, heads);
	}
	each_unit(former, head) {
		json_auto_t *units = service_former_units(head, guards->units);

		each_unit(units, unit)
			guard_put(guards, unit, FORMER_GUARD);
	}
}

/*
 * @touched, @reloaded: see service_lists_renew(); NULL in the generator, which cannot ask systemd
 * Return: a new object with the text of each unit's guard; NULL if cmclconfig cannot be read.
 */
static json_t *guards_find(struct conf **conf, const json_t *touched, bool reloaded)
{
	struct guards guards;
	const char *reason;
	int err = installed_conf_renew(CONF_BINARY_PATH, conf, &reason);

	if (err && err != -ENOENT) {
		fprintf(stderr, "cmservice: no unit is guarded: " CONF_BINARY_PATH ": %s\n",
			reason);
		return NULL;
	}
	guards = (struct guards){ .heads = json_object(), .units = json_object() };
	serves_all = true;
	service_bus_remember(false);
	if (!err) {
		conf_walk(&guards, *conf, head_take);
		if (touched)
			service_lists_renew(guards.heads, touched, reloaded);
	}
	guards.saved = service_names_in(MEMBERS_DIR, "");
	if (!err)
		conf_walk(&guards, *conf, members_take);
	former_take(&guards, !err && conf_node_by_name(*conf, base_host_name()), touched);
	if (touched)
		former_heads_forget(&guards);
	service_bus_remember(false);
	serves_all = false;
	json_decref(guards.heads);
	json_decref(guards.saved);
	return guards.units;
}

/* Writes the guards of @units, and removes those without a text. Return: false after a failure. */
static bool guards_write(const char *directory, json_t *units)
{
	char own[BASE_PATH_MAX], path[BASE_PATH_MAX];
	bool failed = false;

	each_unit(units, unit) {
		const char *text = base_json_text(units, unit);

		base_str_print(own, sizeof(own), "%s/%s.d", directory, unit);
		base_str_print(path, sizeof(path), "%s/" UNIT_DROP_IN, own);
		mkdir(own, 0755);
		failed |= *text ? base_file_write(path, text, strlen(text), 0644) : unlink(path);
		if (!*text)
			rmdir(own);
	}
	return !failed;
}

int service_guards_generate(const char *directory)
{
	struct conf *conf = NULL;
	json_auto_t *units = guards_find(&conf, NULL, false);
	bool written = guards_write(directory, units);
	char path[BASE_PATH_MAX];

	free(conf);
	base_str_print(path, sizeof(path), "%s" MEMBERS_DUE, directory);
	if (json_object_size(units))
		base_file_write(path, "", 0, 0644);
	return !units || !written;
}

/*
 * @written: replaced by the guards that are written
 * Return: what guards_write() would have to change, as a new object; NULL as in guards_find().
 */
static json_t *changes_find(struct conf **conf, json_t *touched, json_t **written)
{
	bool reloaded = !unlink(UNIT_GUARD_DIR MEMBERS_DUE);
	json_t *changes = guards_find(conf, touched, reloaded);

	json_decref(*written);
	*written = service_written_read(touched, reloaded);
	if (!changes)
		return NULL;
	each_unit(*written, unit)
		if (!json_object_get(changes, unit))
			utf8_object_set_new(changes, unit, json_null());
		else if (service_written_has(*written, unit, base_json_text(changes, unit)))
			json_object_del(changes, unit);
	return changes;
}

/*
 * Changes a few guards without a reload, which costs time for each unit of the node. That works for
 * idle units, which systemd loads anew at each use. Return: systemd confirms each change.
 */
static bool changes_make(json_t *changes, int lock)
{
	struct unit_state state;
	bool adds = false;

	each_unit(changes, unit)
		adds |= json_is_string(json_object_get(changes, unit));
	/* A change of UNIT_RUN_DIR makes systemd list all units, and so find a new directory. */
	if (json_object_size(changes) > CHANGES_MAX || ftruncate(lock, 1) ||
	    !guards_write(UNIT_GUARD_DIR, changes) ||
	    (adds && utimensat(AT_FDCWD, UNIT_RUN_DIR, NULL, 0)))
		return false;
	/* Nothing tells here whether the instances of a template are loaded. */
	each_unit(changes, unit)
		if (unit_is(unit, "@.service") || service_bus_state(unit, &state) < 0 ||
		    state.needs_reload || state.drop_in ||
		    state.guarded != json_is_string(json_object_get(changes, unit)))
			return false;
	return true;
}

/* Brings the guards up to date. Return: NULL, or why that has failed. */
static const char *guards_renew(struct conf **conf, int lock, json_t *units, json_t **written)
{
	json_auto_t *touched = json_incref(units) ?: json_object();
	bool interrupted = lseek(lock, 0, SEEK_END) > 0;

	/* The configuration may change meanwhile, and a new guard may change the members. */
	for (int rounds = 0; ; rounds++, interrupted = false) {
		json_t *changes = changes_find(conf, touched, written);

		json_decref(touched);
		touched = changes;
		if (!changes)
			return NULL;
		if (!json_object_size(changes) && !interrupted)
			return lock >= 0 && ftruncate(lock, 0) ? strerror(errno) : NULL;
		if (rounds == ROUNDS_MAX)
			return "tocsin-generator does not write them";
		if ((interrupted || !changes_make(changes, lock)) &&
		    service_bus_call("Reload", "") < 0)
			return service_bus_error();
	}
}

/* A failed stop leaves the run's drop-in without its permit. It must not outlast the guard. */
static bool left_remove(const char *unit)
{
	char path[BASE_PATH_MAX], *text;
	bool asserts;

	base_str_print(path, sizeof(path), UNIT_RUN_DIR "/%s.d/" UNIT_DROP_IN, unit);
	if (base_file_read(path, UNIT_TEXT_MAX, &text) < 0)
		return false;
	/* STORED: the drop-ins of 0.2 have no permits. */
	asserts = strstr(text, UNIT_PERMIT);
	free(text);
	return asserts && !service_unit_marked(unit, UNIT_PERMIT) && !unlink(path);
}

static void directory_release(const char *unit)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), UNIT_RUN_DIR "/%s.d/" KEEP_MARK, unit);
	if (unlink(path))
		return;
	*strrchr(path, '/') = '\0';
	rmdir(path);
}

/*
 * Lets the directories of the runs' drop-ins follow the guards. systemd lists the files of all
 * units anew whenever UNIT_RUN_DIR has changed. So the directories are made beforehand, and no
 * start or halt has to make or remove one.
 * Return: true if a drop-in was removed.
 */
static bool directories_update(json_t *written)
{
	json_auto_t *present = service_names_in(UNIT_RUN_DIR, ".d");
	bool removed = false;

	each_unit(written, unit)
		if (json_object_del(present, unit))
			service_unit_mark(unit, KEEP_MARK, true);
	each_unit(present, unit) {
		removed |= left_remove(unit);
		directory_release(unit);
	}
	return removed;
}

int service_guards_lock(void)
{
	int fd = open(UPDATE_LOCK, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

	if (fd >= 0)
		flock(fd, LOCK_EX);
	return fd;
}

int service_guards_update(struct conf **conf, int lock, json_t *units)
{
	json_auto_t *written = NULL;
	const char *failure = guards_renew(conf, lock, units, &written);

	if (failure) {
		fprintf(stderr, "cmservice: the guards of units are outdated: %s\n", failure);
		return 1;
	}
	service_booted_forget(written);
	return directories_update(written) && service_bus_call("Reload", "") < 0;
}

/* A multi-node package may run here, too. Its start stops what it finds. */
static void booted_take(struct guards *guards, const struct conf_package *own, const char *head)
{
	if (own->type == CONF_FAILOVER)
		service_booted_stop(own->name, head, NULL);
	service_bus_remember(false);
}

void service_guards_enforce(struct conf **conf)
{
	if (!installed_conf_renew(CONF_BINARY_PATH, conf, NULL))
		conf_walk(NULL, *conf, booted_take);
}
