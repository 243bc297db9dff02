// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_migrate.h"
#include "cmd.h"

#include <stdlib.h>
#include <strings.h>

#define COUNT(table)	(sizeof(table) / sizeof((table)[0]))
/* Functions that are looked at; the template has some dozens. */
#define FUNCTIONS_MAX	200

struct pair {
	const char *variable;
	const char *keyword;
};

/* Arrays with one index. The first @required of a row have to be set together. */
static const struct group {
	u8 required;
	struct pair pair[7];
} groups[] = {
	{ 1, { { "VG", "vg" } } },
	{ 2, { { "LV", "fs_name" }, { "FS", "fs_directory" }, { "FS_TYPE", "fs_type" },
	       { "FS_MOUNT_OPT", "fs_mount_opt" }, { "FS_UMOUNT_OPT", "fs_umount_opt" },
	       { "FS_FSCK_OPT", "fs_fsck_opt" } } },
	{ 2, { { "SUBNET", "ip_subnet" }, { "IP", "ip_address" } } },
};

/* They matter only with storage. */
static const struct pair details[] = {
	{ "VGCHANGE", "vgchange_cmd" },
	{ "DEACTIVATION_RETRY_COUNT", "deactivation_retry_count" },
	{ "KILL_PROCESSES_ACCESSING_RAW_DEVICES", "kill_processes_accessing_raw_devices" },
	{ "FS_UMOUNT_COUNT", "fs_umount_retry_count" },
	{ "FS_MOUNT_RETRY_COUNT", "fs_mount_retry_count" },
	{ "CONCURRENT_VGCHANGE_OPERATIONS", "concurrent_vgchange_operations" },
	{ "CONCURRENT_FSCK_OPERATIONS", "concurrent_fsck_operations" },
	{ "CONCURRENT_MOUNT_AND_UMOUNT_OPERATIONS", "concurrent_mount_and_umount_operations" },
};

static const char *const unsupported[] = {
	"CVM_DG", "VXVM_DG", "MD", "GFS", "DATA_REP", "DTC_NAME", "DEFERRED_RESOURCE_NAME",
	"HA_APP_SERVER", "HA_NFS_SCRIPT_EXTENSION", "XFS",
};

static void refuse(struct migration *migration, const struct control_variable *own,
		   const char *why)
{
	cmd_error("%s:%u: %s[%u]: %s", migration->path, own->line, own->name, own->index, why);
	migration->failed = true;
}

/* NULL: not set, or empty. */
static const struct control_variable *get(const struct migration *migration, const char *name,
					  u32 index)
{
	const struct control_variable *own = control_find(migration->control, name, index);

	return own && (own->value[0] || own->computed) ? own : NULL;
}

/* The element of an array that follows @last (NULL: its first); indexes may have gaps. */
static const struct control_variable *next(const struct migration *migration, const char *name,
					   const struct control_variable *last)
{
	const struct control_variable *best;

	do {
		best = NULL;
		for (u32 i = 0; i < migration->control->count; i++) {
			const struct control_variable *own = &migration->control->variable[i];

			if (!strcmp(own->name, name) && (!last || own->index > last->index) &&
			    (!best || own->index <= best->index))
				best = own;
		}
		last = best;
	} while (best && !best->value[0] && !best->computed);
	return best;
}

/* ---- what cannot be migrated ---- */

static void set_late_check(struct migration *migration, const char *name)
{
	if (!control_mentions(migration->control, (struct control_span){ name, strlen(name) }, "["))
		return;
	cmd_error("%s: %s is set among the customer defined functions; move it above them",
		  migration->path, name);
	migration->failed = true;
}

static void calls_check(struct migration *migration)
{
	static const char head[] = "\nfunction ";
	const char *at = migration->control->rest.text;

	for (int i = 0; i < FUNCTIONS_MAX && (at = strstr(at, head)); i++) {
		struct control_span name;

		at += strlen(head);
		name = (struct control_span){ at, strcspn(at, " \t\r\n({") };
		if (!name.length || !strncmp(at, "test_return", strlen("test_return")) ||
		    !control_mentions(migration->control, name, " \t\r\n;&|)`"))
			continue;
		cmd_error("%s: the customer defined functions call %.*s, which is not among them; "
			  "move it there", migration->path, (int)name.length, name.text);
		migration->failed = true;
	}
}

void migrate_check(struct migration *migration, const struct conf_package *package)
{
	const struct control_variable *own = NULL;

	for (size_t i = 0; i < COUNT(unsupported); i++)
		while ((own = next(migration, unsupported[i], own)))
			if (strcasecmp(own->value, "no") && strcasecmp(own->value, "none"))
				refuse(migration, own, "no parameter does this; do it in the "
				       "customer defined functions, or with a module");
	while ((own = next(migration, "SERVICE_NAME", own))) {
		bool known = false;

		for (u8 i = 0; i < package->service_count; i++)
			known |= !own->computed && !strcmp(package->service[i].name, own->value);
		if (!known)
			refuse(migration, own, "the package has no service of this name");
	}
	for (size_t i = 0; i < COUNT(groups); i++)
		for (const struct pair *pair = groups[i].pair; pair->variable; pair++)
			set_late_check(migration, pair->variable);
	set_late_check(migration, "SERVICE_CMD");
	calls_check(migration);
}

/* ---- the package file ---- */

void migrate_parameter(FILE *out, const char *keyword, const char *value)
{
	fprintf(out, "%s \"", keyword);
	for (; *value; value++)
		fprintf(out, "%s%c", *value == '"' || *value == '\\' ? "\\" : "", *value);
	fputs("\"\n", out);
}

static void pair_write(struct migration *migration, struct pair pair, u32 index, FILE *out)
{
	const struct control_variable *own = get(migration, pair.variable, index);

	if (own && own->computed)
		refuse(migration, own, "its value is known only at run time; write it out");
	else if (own && strpbrk(own->value, "\r\n"))
		refuse(migration, own, "its value has several lines");
	else if (own)
		migrate_parameter(out, pair.keyword, own->value);
}

static void group_write(struct migration *migration, const struct group *group, FILE *out)
{
	const struct control_variable *own = NULL;
	char why[80];

	for (u8 k = 0; k < group->required; k++) {
		const char *partner = group->pair[(k + 1) % group->required].variable;

		snprintf(why, sizeof(why), "%s with this index is missing", partner);
		while ((own = next(migration, group->pair[k].variable, own)))
			if (!get(migration, partner, own->index))
				refuse(migration, own, why);
	}
	while ((own = next(migration, group->pair[0].variable, own)))
		for (const struct pair *pair = group->pair; pair->variable; pair++)
			pair_write(migration, *pair, own->index, out);
}

/* "", "-R" or "-r N". Return: a line was written. */
static bool restart_write(struct migration *migration, u32 index, FILE *out)
{
	const struct control_variable *own = get(migration, "SERVICE_RESTART", index);
	char count[10], more;

	if (!own)
		return false;
	if (!own->computed && !strcmp(own->value, "-R"))
		migrate_parameter(out, "service_restart", "unlimited");
	else if (!own->computed && sscanf(own->value, " -r %9[0-9] %c", count, &more) == 1)
		migrate_parameter(out, "service_restart",
				  strtoul(count, NULL, 10) ? count : "none");
	else
		refuse(migration, own, "\"-r NUMBER\" or \"-R\" is expected");
	return true;
}

/* Return: its service_restart was written. */
static bool service_write(struct migration *migration, const char *name, FILE *out)
{
	const struct control_variable *own = NULL;

	while ((own = next(migration, "SERVICE_NAME", own)) && strcmp(own->value, name))
		continue;
	if (!own)
		return false;
	pair_write(migration, (struct pair){ "SERVICE_CMD", "service_cmd" }, own->index, out);
	return restart_write(migration, own->index, out);
}

void migrate_package(struct migration *migration, const char *old, FILE *out)
{
	bool storage = next(migration, "VG", NULL) || next(migration, "LV", NULL), restart = false;

	for (const char *end; (end = strchr(old, '\n')); old = end + 1) {
		char keyword[40] = "", value[40] = "";

		if (old == end || sscanf(old, "%39s %39s", keyword, value) < 1 ||
		    *keyword == '#' || !strcmp(keyword, "run_script") ||
		    !strcmp(keyword, "halt_script") ||
		    (restart && !strcmp(keyword, "service_restart")))
			continue;
		fprintf(out, "%.*s\n", (int)(end - old), old);
		if (!strcmp(keyword, "service_name"))
			restart = service_write(migration, value, out);
	}
	for (size_t i = 0; i < COUNT(groups); i++)
		group_write(migration, &groups[i], out);
	for (size_t i = 0; storage && i < COUNT(details); i++)
		pair_write(migration, details[i], 0, out);
}

/* ---- the external script ---- */

void migrate_script(const struct control *control, FILE *out)
{
	fputs("#!/bin/bash\n"
	      "# The customer defined functions of a control script, as an external_script.\n"
	      "[ \"$1\" = validate ] && exit 0\n"
	      "[ -r /etc/cmcluster.conf ] && . /etc/cmcluster.conf\n\n"
	      "# For these functions only: the package file decides about storage and addresses.\n",
	      out);
	for (u32 i = 0; i < control->count; i++)
		if (control->variable[i].line)
			fprintf(out, "%.*s\n", (int)control->variable[i].source.length,
				control->variable[i].source.text);
	fputs("\nverb=$1\nexit_value=0\n\n"
	      "# A failed command ends a start. A halt goes on, and fails at its end.\n"
	      "test_return() {\n"
	      "\t[ $? = 0 ] && return\n"
	      "\techo \"ERROR: a customer defined command has failed ($1)\"\n"
	      "\texit_value=1\n"
	      "\t[ \"$verb\" = stop ] || exit 1\n"
	      "}\n\n", out);
	fwrite(control->customer.text, 1, control->customer.length, out);
	fputs("# END OF CUSTOMER DEFINED FUNCTIONS\n\n"
	      "case $verb in\n"
	      "start) customer_defined_run_cmds ;;\n"
	      "stop) customer_defined_halt_cmds ;;\n"
	      "esac\n"
	      "exit $exit_value\n", out);
}
