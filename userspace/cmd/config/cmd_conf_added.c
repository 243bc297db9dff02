// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_conf_added.h"

#include <ctype.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/stat.h>

#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_address.h>
#include <conf/conf_service.h>
#include <conf/conf_storage_kind.h>

#define TEXT_MAX	(5 * CONF_TEXT_MAX)

/* @block: conf_change.where of the lines in the last block that was added or removed */
struct check {
	const struct cmd_conf *run;
	const struct conf *base, *conf;
	const struct conf_package *was, *is;
	const json_t *node;
	json_t *faults;
	char block[256];
};

/* ---- the place of a fault ---- */

/* @words: a keyword, perhaps with a blank and a value */
static bool line_is(const char *line, const char *words)
{
	size_t length = strcspn(words, " ");

	line += strspn(line, " \t");
	if (strncasecmp(line, words, length) || !strspn(line + length, " \t"))
		return false;
	if (!words[length])
		return true;
	line += length + strspn(line + length, " \t\"");
	words += length + strspn(words + length, " \"");
	/* The file may have an address without its prefix length. */
	length = strcspn(words, isxdigit((u8)*words) ? "\"/" : "\"");
	return !strncmp(line, words, length) &&
	       (line[length] == words[length] || strchr(" \t\"\r#", line[length]));
}

/* Return: the number of the first line with @words from the line @block on, or 0. */
static unsigned int line_find(const char *path, const char *block, const char *words)
{
	unsigned int number = 0;
	char *text, *rest, *line;
	struct stat st;

	/* A pipe has been read already. */
	if (stat(path, &st) || !S_ISREG(st.st_mode) ||
	    base_file_read(path, CMD_CONF_FILE_MAX, &text) < 0)
		return 0;
	for (rest = text; (line = strsep(&rest, "\n")); ) {
		number++;
		if (block && line_is(line, block))
			block = NULL;
		if (!block && line_is(line, words))
			break;
	}
	number = line ? number : 0;
	free(text);
	return number;
}

static void refuse(struct check *check, const struct conf_change *change, const char *why)
{
	const char *path = check->is->place.line ? check->run->file[check->is->place.file] : NULL;
	const char *block = change->where ? strstr(change->where, ", ") : NULL;
	char words[TEXT_MAX], text[2 * TEXT_MAX], place[BASE_PATH_MAX] = "";
	unsigned int line;

	base_str_print(words, sizeof(words), "%s %s", change->keyword, change->new ?: change->old);
	line = path && change->new ? line_find(path, block ? block + 2 : NULL, words) : 0;
	/* The file may spell the value in another way. */
	if (!line && path && change->new && change->old && !change->moved)
		line = line_find(path, block ? block + 2 : NULL, change->keyword);
	if (line)
		base_str_print(place, sizeof(place), "%s:%u: ", path, line);
	base_str_print(text, sizeof(text), "%spackage %s%s: %s: %s", place, check->is->name,
		       block ?: "", words, why);
	if (!base_json_has(check->faults, text))
		json_array_append_new(check->faults, utf8_string(text));
}

static void refuse_new(struct check *check, const char *keyword, const char *value, const char *why)
{
	refuse(check, &(struct conf_change){ .keyword = keyword, .new = value }, why);
}

/* ---- line by line ---- */

static bool subnet_is_up(const struct check *check, const char *subnet)
{
	char name[CONF_ADDRESS_TEXT_MAX];

	base_str_print(name, sizeof(name), "%.*s", (int)strcspn(subnet, "/"), subnet);
	return base_json_is(base_json_named(json_object_get(check->node, "subnets"), name),
			    "status", "up");
}

/* Return: NULL if the change can be made online. */
static const char *obstacle_of(const struct check *check, const struct conf_change *change)
{
	const char *keyword = change->keyword;

	if (!strcmp(keyword, "run_script_timeout") || !strcmp(keyword, "halt_script_timeout"))
		return NULL;
	if (!change->new)
		return "removing this line needs a restart";
	if (change->old)
		return change->moved ? "moving this line needs a restart" :
				       "changing this line needs a restart";
	if (!strcmp(keyword, "monitored_subnet"))
		return !check->node || subnet_is_up(check, change->new) ? NULL :
		       "this subnet is not up where the package runs";
	if (!strcmp(keyword, "service_name") || !strcmp(keyword, "ip_subnet") ||
	    !strcmp(keyword, "ip_address") ||
	    ((!strcmp(keyword, "address_policy") || !strcmp(keyword, "ip_source")) &&
	     !check->was->address_count) ||
	    (!strcmp(keyword, "unconfined") && !conf_confine_applies(check->base, check->was) &&
	     !check->was->run_script) ||
	    conf_storage_find(k, k->flags & CONF_STORAGE_DATA && !strcmp(k->keyword, keyword)))
		return NULL;
	return "adding this line needs a restart";
}

static void change_check(void *arg, const struct conf_change *change)
{
	struct check *check = arg;
	const char *why;

	if (!change->at_start || !strcmp(change->where, check->block))
		return;
	if (!change->old || !change->new)
		base_str_print(check->block, sizeof(check->block), "%s, %s %s", change->where,
			       change->keyword, change->new_shown ?: change->old_shown);
	why = obstacle_of(check, change);
	if (why)
		refuse(check, change, why);
}

/* ---- added parts that would disturb the others ---- */

static bool has_limit(const struct conf *conf, const struct conf_package *package, u8 service)
{
	return !conf_service_next(conf, package, service, NULL, "service_unit") &&
	       (conf_service_next(conf, package, service, NULL, "service_memory_limit") ||
		conf_service_next(conf, package, service, NULL, "service_cpu_limit"));
}

static const char *service_obstacle(const struct check *check, u8 service)
{
	bool limited = false;

	for (u8 i = 0; i < check->was->service_count; i++) {
		if (!strcmp(check->was->service[i].name, check->is->service[service].name))
			return NULL;
		limited |= has_limit(check->base, check->was, i);
	}
	if (service < check->was->service_count)
		return "services start in the order of the file; put it after those that run";
	if (conf_service_is_scripted(check->conf, check->is, service))
		return "only the run_script starts this service";
	if (conf_service_next(check->conf, check->is, service, NULL, "ocf_promotable"))
		return "a replica starts only with its package";
	if (!limited && has_limit(check->conf, check->is, service))
		return "the first limit of memory or CPU in a package needs a restart";
	return NULL;
}

static bool hides_mount(const struct check *check, const char *directory)
{
	const struct conf_item *item = NULL;
	size_t length = strlen(directory);
	bool hides = false;

	while ((item = conf_item_next(check->base, check->was, item, "fs_directory"))) {
		const char *mounted = conf_text(check->base, item->value);

		if (!strcmp(mounted, directory))
			return false;
		hides |= !strncmp(mounted, directory, length) && mounted[length] == '/';
	}
	return hides;
}

/* Is the device of a mounted file system new as a pv, or in a new group or layer? */
static bool lies_below_mount(const struct check *check, const struct conf_storage_kind *kind,
			     const char *value)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->base, check->was, item, kind->keyword)))
		if (!strcmp(conf_text(check->base, item->value), value))
			return false;
	while ((item = conf_item_next(check->base, check->was, item, "fs_name"))) {
		const char *device = conf_text(check->base, item->value);

		if (!strcmp(device, value) || conf_storage_makes(kind, value, device))
			return true;
	}
	return false;
}

static void storage_check(struct check *check)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->is, item, "fs_directory")))
		if (hides_mount(check, conf_text(check->conf, item->value)))
			refuse_new(check, "fs_directory", conf_text(check->conf, item->value),
				   "it would hide a file system that is mounted");
	while ((item = conf_item_next(check->conf, check->is, item, NULL))) {
		const struct conf_storage_kind *kind = conf_storage_of(item, CONF_STORAGE_BLOCK);

		if (kind && lies_below_mount(check, kind, conf_text(check->conf, item->value)))
			refuse_new(check, kind->keyword, conf_text(check->conf, item->value),
				   "a file system on it is already mounted");
	}
}

void cmd_added_check(const struct cmd_conf *run, const struct conf *base, const char *name,
		     const json_t *node, json_t *faults)
{
	struct check check = {
		.run = run, .base = base, .conf = run->conf, .node = node, .faults = faults,
		.was = conf_package_by_name(base, name),
		.is = conf_package_by_name(run->conf, name),
	};

	conf_diff_file(base, run->conf, name, change_check, &check);
	storage_check(&check);
	for (u8 i = 0; i < check.is->service_count; i++)
		if (service_obstacle(&check, i))
			refuse_new(&check, "service_name", check.is->service[i].name,
				   service_obstacle(&check, i));
}
