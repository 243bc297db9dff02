// SPDX-License-Identifier: GPL-2.0-or-later
/* Storage of packages: values of its own kinds, and what belongs together. */
#include "conf_storage.h"
#include "conf_relation.h"
#include <conf/conf_item.h>

/* ---- values ---- */

/* What LVM takes for a name. */
static bool group_is_good(const struct conf_value *value)
{
	if (value->text[0] == '-' || value->text[0] == '.')
		return false;
	for (size_t i = 0; i < value->length; i++) {
		char c = value->text[i];

		if (!((c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')) &&
		    (!c || !strchr("+_.-", c)))
			return false;
	}
	return true;
}

static bool is_word(const char *text, size_t length, const char *word)
{
	return strlen(word) == length && !memcmp(text, word, length);
}

/* The next word of a command; its length, 0 at the end. */
static size_t next_word(const char **at, const char *end)
{
	size_t length = 0;

	while (*at < end && (**at == ' ' || **at == '\t'))
		(*at)++;
	while (*at + length < end && (*at)[length] != ' ' && (*at)[length] != '\t')
		length++;
	return length;
}

/* "vgchange -a e" of one system and "vgchange -a y" of the other ask for the same. */
static bool vgchange_is_good(const struct conf_value *value, const char **hint)
{
	const char *at = value->text, *end = value->text + value->length, *mode;
	size_t length = next_word(&at, end);

	*hint = "groups are activated by cmlvmd; remove the line";
	if (!is_word(at, length, "vgchange") && !is_word(at, length, "/sbin/vgchange") &&
	    !is_word(at, length, "/usr/sbin/vgchange"))
		return false;
	at += length;
	length = next_word(&at, end);
	if (length < 2 || memcmp(at, "-a", 2))
		return false;
	mode = at + 2;
	at += length;
	length -= 2;
	if (!length) {
		length = next_word(&at, end);
		mode = at;
		at += length;
	}
	if (is_word(mode, length, "s") || is_word(mode, length, "sy"))
		*hint = "a group is active on one node at a time: for all nodes use a cluster "
			"file system without this parameter";
	else if (is_word(mode, length, "r"))
		*hint = "a package needs its group for itself; a group is activated read-only "
			"by cmvgchange -a r";
	else if (next_word(&at, end))
		*hint = "other options do not apply: cmlvmd activates the group; leave them out";
	else
		return is_word(mode, length, "e") || is_word(mode, length, "y") ||
		       is_word(mode, length, "ey");
	return false;
}

bool conf_storage_value(const struct conf_keyword *keyword, const struct conf_value *value,
			const char **hint)
{
	switch (keyword->kind) {
	case CONF_KIND_VOLUME_GROUP:
		return group_is_good(value);
	case CONF_KIND_VGCHANGE:
		return vgchange_is_good(value, hint);
	default:
		/* A device, or what the type of file system has in its place. */
		for (size_t i = 0; i < value->length; i++)
			if (value->text[i] == ' ' || value->text[i] == '\t')
				return false;
		return value->text[0] != '-';
	}
}

/* ---- what belongs together ---- */

struct volume {
	const struct conf_item *name;
	const char *device;
	const char *directory;
	const char *type;
	const char *server;
};

static struct volume volume_read(const struct conf *conf, const struct conf_package *package,
				 const struct conf_item *name)
{
	struct volume volume = { .name = name, .device = conf_text(conf, name->value) };
	const struct conf_item *item = name;

	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       item->tag != CONF_TAG_FS_NAME) {
		if (item->tag == CONF_TAG_FS_DIRECTORY)
			volume.directory = conf_text(conf, item->value);
		if (item->tag == CONF_TAG_FS_TYPE)
			volume.type = conf_text(conf, item->value);
		if (item->tag == CONF_TAG_FS_SERVER)
			volume.server = conf_text(conf, item->value);
	}
	return volume;
}

static bool is_nfs(const char *type)
{
	return type && (!strcmp(type, "nfs") || !strcmp(type, "nfs4"));
}

static bool needs_device(const char *type)
{
	static const char *const types[] = { "ext2", "ext3", "ext4", "xfs", "btrfs" };

	for (size_t i = 0; type && i < sizeof(types) / sizeof(types[0]); i++)
		if (!strcmp(type, types[i]))
			return true;
	return false;
}

static const char *fault_of(const struct volume *volume, const char **remedy)
{
	*remedy = "add a line fs_directory with the directory to mount it on";
	if (!volume->directory)
		return "it has no fs_directory";
	*remedy = "add a line fs_type, for example ext4 or xfs";
	if (!volume->type && !volume->server)
		return "it has no fs_type";
	*remedy = "write fs_type nfs, or remove fs_server";
	if (volume->server && volume->type && !is_nfs(volume->type))
		return "fs_server is for file systems of type nfs";
	*remedy = "add a line fs_server with the name or the address of the server";
	if (is_nfs(volume->type) && !volume->server && !strchr(volume->device, ':'))
		return "it has no fs_server";
	*remedy = "write the device with its path, for example /dev/vg01/data";
	if (needs_device(volume->type) && volume->device[0] != '/')
		return "file systems of this type are on a device";
	return NULL;
}

struct conf_error conf_storage_error(const struct conf_package *package,
				     const struct conf_item *item, enum conf_severity severity)
{
	struct conf_error error = conf_error_start(severity, item->place);

	/* A package that is not from a file of this run has no place: name it. */
	if (item->place.line)
		CONF_SAY(error.what, conf_item_keyword(item));
	else
		CONF_SAY(error.what, "package ", package->name, ": ", conf_item_keyword(item));
	return error;
}

static void check_tapes(const struct conf *conf, const struct conf_package *package,
			struct conf_report *report)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, "tape_drive"))) {
		struct conf_error error = conf_storage_error(package, item, CONF_ERROR);

		if (conf_tape_find(conf, conf_text(conf, item->value)))
			continue;
		CONF_SAY(error.found, "\"", conf_text(conf, item->value), "\"");
		CONF_SAY(error.allowed, "allowed: a TAPE_DRIVE or TAPE_LIBRARY of the tape file");
		CONF_SAY(error.remedy, "cmtape list shows them; stapplyconf installs the file");
		conf_report_add(report, &error);
	}
}

/* These types work if the site runs their lock manager. */
static void check_lock_manager(const struct conf_package *package, const struct volume *volume,
			       struct conf_report *report)
{
	struct conf_error error = conf_storage_error(package, volume->name, CONF_WARNING);

	if (!volume->type || (strcmp(volume->type, "gfs2") && strcmp(volume->type, "ocfs2")))
		return;
	CONF_SAY(error.found, "\"", volume->device, "\"");
	CONF_SAY(error.allowed, "the lock manager of ", volume->type, " needs corosync",
		 strcmp(volume->type, "gfs2") ? " or o2cb" : "",
		 ", which Tocsin neither runs nor replaces");
	CONF_SAY(error.remedy, "run that with its own fencing, or use NFS, or ext4 or xfs in a "
		 "failover package");
	conf_report_add(report, &error);
}

void conf_check_storage(const struct conf *conf, const struct conf_package *package,
			struct conf_report *report)
{
	const struct conf_item *item = NULL;

	if (package->unread & CONF_UNREAD_CONTENT)
		return;
	check_tapes(conf, package, report);
	conf_check_layers(conf, package, report);
	while ((item = conf_item_next(conf, package, item, "fs_name"))) {
		struct volume volume = volume_read(conf, package, item);
		struct conf_error error = conf_storage_error(package, item, CONF_ERROR);
		const char *remedy, *fault = fault_of(&volume, &remedy);

		check_lock_manager(package, &volume, report);
		if (!fault)
			continue;
		CONF_SAY(error.found, "\"", volume.device, "\"");
		CONF_SAY(error.allowed, fault);
		CONF_SAY(error.remedy, remedy);
		conf_report_add(report, &error);
	}
}
