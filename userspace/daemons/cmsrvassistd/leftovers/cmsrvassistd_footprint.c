// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The package file does not name what a script mounts, or which addresses it adds. So the mount
 * table and the addresses are compared before and after its start. PACKAGE.footprint has a line
 * for each new one that the script itself has asked the kernel for: "disk DEVICE DIRECTORY",
 * "mount DEVICE DIRECTORY" or "address - ADDRESS".
 */
#include "cmsrvassistd_author.h"
#include "cmsrvassistd_remains.h"

#include <base/base_log.h>
#include <conf/conf_address.h>
#include <ip/nl_route.h>
#include <storage/mounts.h>

#include <stdlib.h>
#include <unistd.h>

#define FOOTPRINT_MAX	(1 << 20)

static void path_print(const struct assistd_package *package, char path[ASSISTD_PATH_MAX])
{
	base_str_print(path, ASSISTD_PATH_MAX, "%s/%s.footprint", package->assistd->state_dir,
		       package->def.name);
}

/* Container engines keep mounts of their own, and a bind mount adds no device. */
static bool is_incidental(const struct mounts *mounts, const struct mount_entry *entry)
{
	static const char *const places[] = {
		"/run/", "/proc/", "/sys/", "/dev/", "/var/lib/docker/", "/var/lib/containers/",
	};

	for (size_t i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		if (!strncmp(entry->point, places[i], strlen(places[i])))
			return true;
	for (const struct mount_entry *other = mounts->entry; other < entry; other++)
		if (other->major == entry->major && other->minor == entry->minor)
			return true;
	return false;
}

static bool mounts_print(FILE *out, u64 author)
{
	struct mounts mounts;

	if (mounts_read(&mounts, "/proc/self/mountinfo"))
		return false;
	for (u32 i = 0; i < mounts.count; i++) {
		const struct mount_entry *entry = &mounts.entry[i];
		bool disk = mounts_is_exclusive(entry->source, entry->type, entry->options) ||
			    !strcmp(entry->type, "zfs");

		if (!strchr(entry->point, '\n') && (!author ||
		    (assistd_author_mounted(author, entry) && !is_incidental(&mounts, entry))))
			fprintf(out, "%s %u:%u %s\n", disk ? "disk" : "mount", entry->major,
				entry->minor, entry->point);
	}
	mounts_free(&mounts);
	return true;
}

/* A second static address in a subnet of the node; not the first one of a new interface. */
static bool is_relocatable(const struct nl_route_address *list, int count, int at)
{
	for (int i = 0; list[at].assigned && i < count; i++) {
		struct conf_address subnet = conf_address_network(&list[i].address);

		if (i != at && conf_address_within(&list[at].address, &subnet))
			return true;
	}
	return false;
}

static bool is_managed(const struct assistd *assistd, const struct conf_address *address)
{
	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		for (u16 i = 0; i < p->address_count; i++)
			if (conf_address_same(&p->relocatable[i], address))
				return true;
	return false;
}

static bool addresses_print(const struct assistd *assistd, FILE *out, u64 author)
{
	char text[CONF_ADDRESS_TEXT_MAX];
	struct nl_route_address *list;
	int count = nl_route_addresses(&list);

	if (count < 0)
		return false;
	for (int i = 0; i < count; i++) {
		conf_address_print(&list[i].address, text);
		if (!author ||
		    (is_relocatable(list, count, i) && !is_managed(assistd, &list[i].address) &&
		     assistd_author_assigned(author, &list[i].address)))
			fprintf(out, "address - %s\n", text);
	}
	free(list);
	return true;
}

/* The node's lines, or with an @author only those of that script. NULL: not known. */
static char *lines_make(const struct assistd *assistd, u64 author)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	bool whole;

	if (!out)
		return NULL;
	whole = mounts_print(out, author) && addresses_print(assistd, out, author);
	if (!fclose(out) && whole)
		return text;
	free(text);
	return NULL;
}

/* The first word is left out: it changes when a file system is remounted. */
static bool lines_have(const char *lines, const char *line)
{
	const char *key = strchrnul(line, ' ');

	for (const char *at = lines; *key && (at = strstr(at, key)); at++)
		if (at[strlen(key)] == '\n')
			return true;
	return false;
}

static void forget(struct assistd_package *package)
{
	free(package->footprint.before);
	package->footprint.before = NULL;
	assistd_author_remove(package->footprint.author);
	package->footprint.author = 0;
}

void assistd_footprint_begin(struct assistd_package *package)
{
	forget(package);
	package->footprint.before = lines_make(package->assistd, 0);
}

void assistd_footprint_enter(const struct assistd_process *process, const char *cgroup)
{
	struct assistd_package *package = process->package;

	if (process != &package->script || !package->footprint.before ||
	    package->phase != ASSISTD_STARTING)
		return;
	assistd_author_remove(package->footprint.author);
	package->footprint.author = assistd_author_add(package->assistd->event, cgroup);
}

static void line_add(const struct assistd_package *package, const char *line)
{
	char path[ASSISTD_PATH_MAX];
	FILE *file;

	path_print(package, path);
	file = fopen(path, "ae");
	if (file)
		fprintf(file, "%s\n", line);
	if (!file || fclose(file))
		base_log(BASE_LOG_WARNING, "%s: %s", path, strerror(errno));
}

void assistd_footprint_end(struct assistd_package *package)
{
	u64 author = package->footprint.author;
	char *lines = author ? lines_make(package->assistd, author) : NULL;
	char *rest = lines;

	for (const char *line; (line = strsep(&rest, "\n")); )
		if (*line && !lines_have(package->footprint.before, line))
			line_add(package, line);
	free(lines);
	forget(package);
}

bool assistd_footprint_exists(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	path_print(package, path);
	return !access(path, F_OK);
}

void assistd_footprint_remove(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	path_print(package, path);
	unlink(path);
}

/* @declared: a value of script_leaves; @name: a mount point or an address */
static bool covers(const char *declared, const char *name)
{
	size_t length = strlen(declared);
	struct conf_address one, other;

	if (!conf_address_parse(declared, length, &one))
		return !conf_address_parse(name, strlen(name), &other) &&
		       conf_address_same(&one, &other);
	while (length && declared[length - 1] == '/')
		length--;
	return !strncmp(name, declared, length) && (!name[length] || name[length] == '/');
}

static bool may_stay(const struct assist_package *def, const char *name)
{
	for (u16 at = 0; at < def->word_count; at++) {
		const char *declared = assist_step_value(def, at, ".script_leaves");

		if (declared && covers(declared, name))
			return true;
	}
	return false;
}

void assistd_footprint_excuse(const struct assistd_package *package,
			      const struct assist_package *def)
{
	char path[ASSISTD_PATH_MAX], name[256], *recorded, *rest;

	path_print(package, path);
	if (base_file_read(path, FOOTPRINT_MAX, &recorded) < 0)
		return;
	unlink(path);
	rest = recorded;
	for (const char *line; (line = strsep(&rest, "\n")); )
		if (sscanf(line, "%*s %*s %255[^\n]", name) == 1 && !may_stay(def, name))
			line_add(package, line);
	free(recorded);
}

bool assistd_footprint_find(const struct assistd_package *package, bool all,
			    struct assistd_remnant *found)
{
	char path[ASSISTD_PATH_MAX], kind[8], *recorded, *rest, *now;
	bool is = false;

	path_print(package, path);
	if (base_file_read(path, FOOTPRINT_MAX, &recorded) < 0)
		return false;
	now = lines_make(package->assistd, 0);
	rest = recorded;
	for (const char *line; !is && (line = strsep(&rest, "\n")); )
		is = sscanf(line, "%7s %*s %255[^\n]", kind, found->name) == 2 &&
		     (all || strcmp(kind, "mount")) && (!now || lines_have(now, line)) &&
		     !may_stay(&package->def, found->name);
	free(now);
	free(recorded);
	if (!is)
		return false;
	found->kind = strcmp(kind, "address") ? conf_storage_first(CONF_STORAGE_FS)->step :
		      PKG_STEP_ADDRESS;
	base_str_print(found->text, sizeof(found->text), "%.100s appeared while a script started, "
		       "and is still %s", found->name,
		       found->kind == PKG_STEP_ADDRESS ? "on an interface" : "mounted");
	dprintf(STDERR_FILENO, "cmsrvassistd: if %s may stay after a halt, run: tocsin edit "
		"--no-restart --set 'script_leaves+=%s' %s\n", found->name, found->name,
		package->def.name);
	return true;
}
