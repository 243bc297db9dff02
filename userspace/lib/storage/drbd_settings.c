// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Are the settings of a DRBD resource safe?  Its file is not parsed here: a dry run of drbdadm
 * prints the commands that it would give, with everything that the resource inherits.
 */
#include "drbd.h"

#include <stdlib.h>

#define WORD_MAX	64
#define PING_USUAL_S	10

/* @usual: DRBD's default; @also: another value that is safe */
static const struct rule {
	const char *section, *name, *safe, *usual, *also;
} rules[] = {
	{ "net", "protocol", "C", "C", "" },
	{ "net", "allow-two-primaries", "no", "no", "" },
	/* The other policies may choose the stale side. */
	{ "net", "after-sb-0pri", "disconnect", "disconnect", "discard-zero-changes" },
	{ "disk", "fencing", "resource-and-stonith", "dont-care", "" },
};

/*
 * The next value of an option after *@at: "--name=value" in a command, "name value;" in the
 * output of drbdsetup show.  A name alone means yes.  Return: false: there is none.
 */
static bool option_next(const char **at, const char *name, bool command, char value[WORD_MAX])
{
	char key[WORD_MAX];

	base_str_print(key, sizeof(key), "%s%s", command ? " --" : " ", name);
	while ((*at = strstr(*at, key))) {
		size_t length;

		*at += strlen(key);
		if (!strchr(command ? "= \n" : " \t;", **at))
			continue;
		*at += strspn(*at, command ? "=" : " \t");
		length = strcspn(*at, "; \n");
		base_str_print(value, WORD_MAX, "%.*s", length ? (int)length : 3,
			       length ? *at : "yes");
		return true;
	}
	return false;
}

static unsigned int count_of(const char *text, const char *words)
{
	unsigned int count = 0;

	for (; (text = strstr(text, words)); text++)
		count++;
	return count;
}

/* @places: how many sections may have the option */
static bool is_kept(const struct rule *rule, const char *text, bool command, unsigned int places)
{
	unsigned int found = 0;
	char value[WORD_MAX];

	for (; option_next(&text, rule->name, command, value); found++)
		if (strcmp(value, rule->safe) && strcmp(value, rule->also))
			return false;
	return !strcmp(rule->usual, rule->safe) || (found && found >= places);
}

/* A resource has each section once, so the lines of one must follow each other. */
static void line_add(struct drbd_settings *settings, const char *section, const char *name,
		     const char *quote, const char *value)
{
	char *lines = settings->unsafe, head[WORD_MAX];
	size_t used = strlen(lines);

	base_str_print(head, sizeof(head), "%s { ", section);
	if (strstr(lines, head))
		lines[used - 1] = '\0';
	else
		base_str_print(lines + used, DRBD_LINES_MAX - used, "%s%s", used ? " " : "", head);
	used = strlen(lines);
	base_str_print(lines + used, DRBD_LINES_MAX - used, "%s %s%s%s; }", name, quote, value,
		       quote);
}

/*
 * DRBD 8.4 has fencing in the disk section of each volume, and DRBD 9 in the net section of each
 * peer. Only DRBD 9 names peers.
 */
static void rules_check(const char *text, bool command, struct drbd_settings *settings)
{
	unsigned int peers = count_of(text, command ? " new-peer " : " _peer_node_id");
	unsigned int places = peers ?: count_of(text, command ? " attach " : " meta-disk");

	for (const struct rule *rule = rules; rule < rules + sizeof(rules) / sizeof(*rules); rule++)
		if (!is_kept(rule, text, command, places))
			line_add(settings, peers ? "net" : rule->section, rule->name, "",
				 rule->safe);
}

/* "drbdsetup attach MINOR DISK META-DISK ..." */
static void disks_take(const char *text, struct drbd_settings *settings)
{
	while ((text = strstr(text, " attach "))) {
		size_t used = strlen(settings->disks);

		text += strlen(" attach ");
		text += strspn(text, "0123456789 ");
		base_str_print(settings->disks + used, sizeof(settings->disks) - used, "%s%.*s",
			       used ? " " : "", (int)strcspn(text, " \n"), text);
	}
}

/* "/bin/sh -c COMMAND", with backslashes for the shell. Anything around ours could exit with 4. */
static bool is_handler(char *text, const char *handler)
{
	char *to = text;
	const char *command;

	for (const char *from = text; *from; from++)
		if (*from != '\\')
			*to++ = *from;
	*to = '\0';
	command = strstr(base_str_trim(text), " -c ");
	return command && !strcmp(command + strlen(" -c "), handler);
}

static int dry_run(struct lvm *lvm, const char *command, const char *resource, char **text)
{
	const char *const argv[] = { "drbdadm", "-d", command, resource, NULL };

	return lvm_exec(lvm, resource, argv, text);
}

int drbd_settings_read(struct lvm *lvm, const char *resource, const char *handler,
		       struct drbd_settings *settings)
{
	char *up = NULL, *fence = NULL, value[WORD_MAX];
	int err = dry_run(lvm, "up", resource, &up) ?: dry_run(lvm, "fence-peer", resource, &fence);
	const char *at = up;

	*settings = (struct drbd_settings){ .ping_s = PING_USUAL_S };
	if (!err) {
		rules_check(up, true, settings);
		if (!is_handler(fence, handler))
			line_add(settings, "handlers", "fence-peer", "\"", handler);
		if (option_next(&at, "ping-int", true, value))
			settings->ping_s = strtoull(value, NULL, 10);
		disks_take(up, settings);
	}
	free(up);
	free(fence);
	return err;
}

int drbd_settings_read_running(struct lvm *lvm, const char *resource,
			       struct drbd_settings *settings)
{
	const char *const argv[] = { "drbdsetup", "show", resource, NULL };
	char *text = NULL;
	int err = lvm_exec(lvm, resource, argv, &text);

	*settings = (struct drbd_settings){ 0 };
	if (!err)
		rules_check(text, false, settings);
	free(text);
	return err;
}
