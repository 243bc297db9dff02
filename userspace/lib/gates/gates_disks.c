// SPDX-License-Identifier: GPL-2.0-or-later
/* The lowest disks that the node needs. An exemption covers a whole disk. No disk is opened. */
#include "gates_private.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <base/base_lines.h>
#include <base/base_space.h>
#include <conf/conf_storage_kind.h>
#include <storage/mounts.h>

#define DEPTH_MAX	12
/* Room for a partition table and its alignment. */
#define SLACK_SECTORS	(8 * 2048)

/**
 * struct walk - from a path down to its disks
 * @shared: it is a package's
 * @judges: it is a mount, which is only compared with the exempt disks
 * @lock_lun: it is the lock LUN, which has @sectors
 * @listed: the administrator has named the disks that cannot be found
 * @unmatched: the first entry of that list, if none of them exists
 */
struct walk {
	struct gates_survey *survey;
	const char *root;
	struct mounts mounts;
	const char *path;
	bool shared, judges, lock_lun, listed;
	char unmatched[80];
	u64 sectors;
	int depth;
};

static void device_walk(struct walk *walk, const char *link);
static void file_walk(struct walk *walk, const char *path);

static bool begins(const char *text, const char *start)
{
	return !strncmp(text, start, strlen(start));
}

static size_t count_of(glob_t found)
{
	size_t count = found.gl_pathc;

	globfree(&found);
	return count;
}

static bool is_exempt(const struct gates_survey *survey, const char *name)
{
	for (u16 i = 0; i < survey->disk_count; i++)
		if (!strcmp(survey->disk[i], name))
			return true;
	return false;
}

/* The module finds the same, but only for the disks that a running cmcld has named. */
static bool is_on_network(const char *disk)
{
	char *transport = gates_read(disk, "device/transport");
	bool nvme_tcp = transport && begins(transport, "tcp");

	free(transport);
	return nvme_tcp || strstr(disk, "/platform/host") || begins(basename(disk), "nbd") ||
	       begins(basename(disk), "rbd");
}

/* @disk: its directory in sysfs. */
static void exempt(struct walk *walk, const char *disk)
{
	struct gates_survey *survey = walk->survey;
	const char *name = basename(disk);
	struct stat st;

	if (is_on_network(disk))
		gates_object(survey, "it needs %s, whose disk %s is on the network; use %s",
			     walk->path, name, walk->lock_lun ? "a quorum server" : "a local disk");
	if (walk->lock_lun && gates_number(disk, "size") > walk->sectors + SLACK_SECTORS)
		gates_object(survey, "the lock LUN is only a part of disk %s; give it a whole "
			     "LUN", name);
	if (is_exempt(survey, name) || stat(disk, &st) || !count_of(gates_glob("%s/mq", disk)))
		return;
	if (survey->disk_count == CORE_GATE_DISKS_MAX) {
		gates_object(survey, "it needs more than %d disks", CORE_GATE_DISKS_MAX);
		return;
	}
	base_str_copy(survey->disk[survey->disk_count++], CORE_GATE_NAME_SIZE, name);
	survey->stamp += st.st_ino;
}

static void foreign_note(struct walk *walk)
{
	if (!*walk->survey->foreign)
		base_str_print(walk->survey->foreign, sizeof(walk->survey->foreign), "%s",
			       walk->path);
}

static void disk_judge(struct walk *walk, const char *disk)
{
	if (!is_exempt(walk->survey, basename(disk)) && !begins(basename(disk), "zram") &&
	    !begins(basename(disk), "ram"))
		foreign_note(walk);
}

static void disk_take(struct walk *walk, const char *disk)
{
	const char *name = basename(disk);

	if (walk->judges)
		disk_judge(walk, disk);
	else if (!walk->shared)
		exempt(walk, disk);
	else if (is_exempt(walk->survey, name))
		gates_object(walk->survey, "it needs disk %s, which also holds %s of a package; "
			     "move that to another disk", name, walk->path);
	else if (begins(name, "pmem"))
		gates_object(walk->survey, "%s is persistent memory, which has no gate; use a "
			     "disk", walk->path);
}

/* Return: false if there are none. */
static bool devices_walk(struct walk *walk, glob_t links)
{
	for (size_t i = 0; i < links.gl_pathc; i++)
		device_walk(walk, links.gl_pathv[i]);
	return count_of(links);
}

/* The disks below it are local, and its peers are behind the packet gate. */
static bool is_replicated(const char *name)
{
	return conf_storage_find(kind, kind->flags & CONF_STORAGE_LOCAL && kind->devices &&
				 begins(name, kind->devices + strlen("/dev/")));
}

/* Return: false if nothing lies below @disk. */
static bool lower_walk(struct walk *walk, const char *disk)
{
	char *file = gates_read(disk, "loop/backing_file");
	unsigned int subsystem, namespace;

	if (file) {
		file_walk(walk, base_str_trim(file));
		free(file);
		return true;
	}
	if (sscanf(basename(disk), "nvme%un%u", &subsystem, &namespace) == 2)
		return devices_walk(walk, gates_glob("%s/sys/block/nvme%uc*n%u", walk->root,
						     subsystem, namespace));
	if (walk->shared && is_replicated(basename(disk)))
		return !walk->judges;
	return devices_walk(walk, gates_glob("%s/slaves/*", disk));
}

static void device_walk(struct walk *walk, const char *link)
{
	char *disk = walk->depth < DEPTH_MAX ? realpath(link, NULL) : NULL;

	if (!disk)
		return;
	if (!walk->depth++)
		walk->sectors = gates_number(disk, "size");
	if (gates_number(disk, "partition"))
		*strrchr(disk, '/') = '\0';
	if (!lower_walk(walk, disk))
		disk_take(walk, disk);
	walk->depth--;
	free(disk);
}

static bool number_walk(struct walk *walk, dev_t number)
{
	return devices_walk(walk, gates_glob("%s/sys/dev/block/%u:%u", walk->root, major(number),
					     minor(number)));
}

/* The table of mounts names only one device of a btrfs. */
static bool btrfs_walk(struct walk *walk, const char *source)
{
	char *device = realpath(source, NULL);
	glob_t own = gates_glob("%s/sys/fs/btrfs/*/devices/%s", walk->root,
				basename(device ?: source));

	for (size_t i = 0; i < own.gl_pathc; i++) {
		*strrchr(own.gl_pathv[i], '/') = '\0';
		devices_walk(walk, gates_glob("%s/*", own.gl_pathv[i]));
	}
	free(device);
	return count_of(own);
}

/* Return: false if its disks are not known. */
static bool mount_walk(struct walk *walk, const struct mount_entry *mount)
{
	if (!strcmp(mount->type, "btrfs"))
		return btrfs_walk(walk, mount->source);
	return number_walk(walk, makedev(mount->major, mount->minor));
}

/* These keep nothing, or keep it on this node, or in other mounts. */
static bool is_diskless(const char *type)
{
	static const char types[] =
		" autofs binfmt_misc bpf cgroup cgroup2 configfs debugfs devpts devtmpfs efivarfs"
		" fuse.gvfsd-fuse fuse.lxcfs fuse.portal fusectl hugetlbfs mqueue nfsd nsfs overlay"
		" proc pstore ramfs resctrl rootfs rpc_pipefs securityfs selinuxfs sysfs tmpfs"
		" tracefs xenfs zfs ";
	char word[64];

	base_str_print(word, sizeof(word), " %s ", type);
	return strstr(types, word);
}

/* Nothing shows whose dirty pages a file system has, so each that can have some counts. */
static void mount_judge(struct walk *walk, const struct mount_entry *mount)
{
	if (begins(mount->super_options, "ro") || is_diskless(mount->type))
		return;
	if (!mount_walk(walk, mount) && !(mount->major && walk->listed))
		foreign_note(walk);
}

static void file_walk(struct walk *walk, const char *path)
{
	const struct mount_entry *mount = mounts_of_path(&walk->mounts, path);
	const char *type = mount ? mount->type : "an unknown file system";

	if (mount && mount_walk(walk, mount))
		return;
	if (walk->shared || !strcmp(type, "tmpfs") || !strcmp(type, "rootfs"))
		return;
	if (begins(type, "nfs") || !strcmp(type, "cifs") || !strcmp(type, "smb3") ||
	    strstr(type, "ceph") || strstr(type, "glusterfs"))
		gates_object(walk->survey, "it needs %s, which is on the network (%s); use a "
			     "local disk", path, type);
	else if (*walk->unmatched)
		gates_object(walk->survey, GATES_OWN_DISKS " names no existing path: %s; "
			     "correct it", walk->unmatched);
	else if (!walk->listed)
		gates_object(walk->survey, "the disks below %s (%s) are not known; list them in "
			     GATES_OWN_DISKS, path, type);
}

/* Return: false if nothing matches. */
static bool pattern_walk(struct walk *walk, const char *pattern)
{
	glob_t found = gates_glob("%s%s", walk->root, pattern);
	char real[PATH_MAX];
	struct stat st;

	for (size_t i = 0; i < found.gl_pathc; i++) {
		walk->path = found.gl_pathv[i] + strlen(walk->root);
		if (!realpath(found.gl_pathv[i], real) || stat(real, &st))
			continue;
		if (S_ISBLK(st.st_mode))
			number_walk(walk, st.st_rdev);
		else if (!walk->shared)
			file_walk(walk, *walk->root ? walk->path : real);
	}
	return count_of(found);
}

/* The first word of a line, or what stands in quotes. */
static const char *entry_of(char *line)
{
	line = base_str_trim(line);
	if (*line == '"' || *line == '\'') {
		*strchrnul(line + 1, *line) = '\0';
		return line + 1;
	}
	line[strcspn(line, " \t")] = '\0';
	mounts_unescape(line);
	return line;
}

/* Return: the first entry if none exists, else "". A mirror may well have lost one of its disks. */
static const char *list_walk(struct walk *walk, char *text)
{
	const char *first = "";
	bool found = false;
	char *line;

	while ((line = base_lines_next(&text))) {
		const char *entry = entry_of(line);

		if (!*first && *entry != '#')
			first = entry;
		if (*entry == '/' && pattern_walk(walk, entry))
			found = true;
	}
	return found ? "" : first;
}

static void own_disks_walk(struct walk *walk)
{
	char *text = gates_read(walk->root, GATES_OWN_DISKS);

	base_str_copy(walk->unmatched, sizeof(walk->unmatched), list_walk(walk, text));
	walk->listed = text;
	free(text);
}

static void swaps_walk(struct walk *walk)
{
	char *text = gates_read(walk->root, "proc/swaps");

	list_walk(walk, text);
	free(text);
}

void gates_disks_survey(struct gates_survey *survey, const struct gates_plan *plan,
			const char *root)
{
	static const char *const needed[] = {
		"/", "/usr", CONF_DIR_LIBEXEC, "/etc/tocsin", "/var", "/var/log",
		"/var/log/journal", BASE_SPACE_LOGS, BASE_SPACE_STATE, NULL,
	};
	struct walk walk = { .survey = survey, .root = root };
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/proc/self/mountinfo", root);
	if (mounts_read(&walk.mounts, path))
		gates_object(survey, "its mounts cannot be read");
	own_disks_walk(&walk);
	for (int i = 0; needed[i]; i++)
		pattern_walk(&walk, needed[i]);
	swaps_walk(&walk);
	walk.lock_lun = true;
	if (*plan->lock_lun)
		pattern_walk(&walk, plan->lock_lun);
	walk.shared = true;
	for (const char *pattern = plan->shared; *pattern; pattern += strlen(pattern) + 1)
		pattern_walk(&walk, pattern);
	walk.judges = true;
	for (u32 i = 0; i < walk.mounts.count && !*survey->foreign; i++) {
		walk.path = walk.mounts.entry[i].point;
		mount_judge(&walk, &walk.mounts.entry[i]);
	}
	mounts_free(&walk.mounts);
}
