// SPDX-License-Identifier: GPL-2.0-or-later
/* Can this node take over the storage of its packages? */
#include "cmclconfd_drbd.h"
#include "cmclconfd_layer.h"
#include "cmclconfd_verify.h"

#include <mntent.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <assist/assist.h>
#include <assist/assist_path.h>
#include <base/base_label.h>
#include <base/child.h>
#include <conf/conf_item.h>
#include <storage/lvm.h>
#include <storage/mounts.h>
#include <unistd.h>

#define LVM_TIMEOUT_NS	(30 * BASE_NS_PER_S)
#define FSTAB		"/etc/fstab"

struct check {
	const struct conf *conf;
	const struct conf_package *package;
	json_t *faults;
	struct mounts mounts;
	bool vgs_read;
	struct lvm_vgs vgs;
};

/* A file system, as in the package file; "" where not given. */
struct volume {
	const char *name;
	const char *server;
	const char *directory;
	const char *type;
	const char *fsck_opt;
	bool is_bind;
};

static void say(struct check *check, const char *severity, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void say(struct check *check, const char *severity, const char *format, ...)
{
	char whole[CLCONFD_TEXT_MAX];
	va_list args;

	base_str_print(whole, sizeof(whole), "package %s: %s", check->package->name, format);
	va_start(args, format);
	clconfd_fault_add(check->faults, severity, whole, args);
	va_end(args);
}

/* ---- programs ---- */

static bool program_is_there(const char *name)
{
	char places[] = ASSIST_PATH, path[200], *save = NULL;

	for (char *at = strtok_r(places, ":", &save); at; at = strtok_r(NULL, ":", &save)) {
		base_str_print(path, sizeof(path), "%s/%s", at, name);
		if (!access(path, X_OK))
			return true;
	}
	return false;
}

static void check_program(struct check *check, const struct volume *volume, const char *what)
{
	char name[CONF_NAME_MAX + 16];

	base_str_print(name, sizeof(name), "%s.%s", what, volume->type);
	if (!program_is_there(name))
		say(check, "error", "fs_name %s: there is no %s; install the tools of this type "
		    "of file system", volume->name, name);
}

/* ---- volume groups ---- */

static int lvm_ask(const char *group, char said[CLCONFD_SAID_MAX])
{
	/*
	 * It only looks, and the locks' directory is not this daemon's to write to.  LVM's hints
	 * do not list a group that another node has just made.
	 */
	const char *const argv[] = { "vgs", "--nolocking", "--config", LVM_NO_HINTS, "--foreign",
				     "--noheadings", "-o", "vg_name", group, NULL };

	return clconfd_exec(argv, NULL, LVM_TIMEOUT_NS, said);
}

/* Return: 0 if all its disks are there; cmlvmd then adds them to LVM's devices file. */
static int find_unlisted(const char *group, char said[CLCONFD_SAID_MAX])
{
	struct lvm lvm = { .timeout_ns = LVM_TIMEOUT_NS };
	const struct lvm_vg *vg = NULL;
	struct lvm_vgs all;
	int err = lvm_unlisted_find(&lvm, group, &all, &vg);

	if (err == -ENOTUNIQ)
		base_str_print(said, CLCONFD_SAID_MAX, "%s", lvm.said);
	else if (!err && lvm_vg_absent(vg, said, CLCONFD_SAID_MAX))
		err = -ENODEV;
	lvm_vgs_free(&all);
	return err;
}

/* vgs is content with a part of a group, and with a group that is not the cluster's. */
static void check_complete(struct check *check, const char *group)
{
	struct lvm lvm = { .timeout_ns = LVM_TIMEOUT_NS, .looks_only = true };
	char absent[CLCONFD_SAID_MAX];

	if (!check->vgs_read)
		lvm_vgs_read(&lvm, NULL, &check->vgs);
	check->vgs_read = true;
	for (unsigned int i = 0; i < check->vgs.count; i++) {
		const struct lvm_vg *vg = &check->vgs.vg[i];

		if (strcmp(vg->name, group))
			continue;
		if (!strstr(vg->tags, LVM_CLUSTER_TAG))
			say(check, "warning", "vg %s: the package cannot start until the group is "
			    "cluster-aware; while the cluster runs, run cmvgchange -c y %s", group,
			    group);
		if (lvm_old_activates(&lvm, group))
			say(check, "warning", "vg %s: with this old lvm2, lvextend and dmeventd "
			    "cannot change the group while the package runs; set "
			    "auto_activation_volume_list (see tocsin help vg)", group);
		if (lvm_vg_absent(vg, absent, sizeof(absent)) && find_unlisted(group, absent))
			say(check, "warning", "vg %s: %s: this node cannot take the package unless "
			    "its volumes are mirrored; map the LUN to this node and scan for it",
			    group, absent);
	}
}

/* False: LVM does not answer; it is not asked again. */
static bool check_group(struct check *check, const char *group)
{
	char said[CLCONFD_SAID_MAX];
	int code = lvm_ask(group, said);

	if (code == CHILD_CANNOT)
		say(check, "error", "vg %s: LVM is not installed; install lvm2", group);
	else if (code == -ETIMEDOUT)
		say(check, "warning", "vg %s: LVM does not answer; a disk may hang", group);
	else if (code && !clconfd_layer_hides(check->conf, check->package) &&
		 find_unlisted(group, said))
		say(check, "error", "vg %s: this node does not see it: %s", group,
		    *said ? said : "(vgs printed nothing)");
	if (!code)
		check_complete(check, group);
	return code != CHILD_CANNOT && code != -ETIMEDOUT;
}

/* /dev/<group>/<volume> of one of the package's groups: there while that is active. */
static bool is_in_group(const struct check *check, const char *device)
{
	const struct conf_item *item = NULL;

	if (!strncmp(device, "/dev/mapper/", 12))
		return conf_item_next(check->conf, check->package, NULL, "vg") != NULL;
	while ((item = conf_item_next(check->conf, check->package, item, "vg"))) {
		const char *group = conf_text(check->conf, item->value);
		size_t length = strlen(group);

		if (!strncmp(device, "/dev/", 5) && !strncmp(device + 5, group, length) &&
		    device[5 + length] == '/')
			return true;
	}
	return false;
}

/* ---- file systems ---- */

static struct volume volume_read(const struct check *check, const struct conf_item *item)
{
	const struct conf *conf = check->conf;
	struct volume volume = { .name = conf_text(conf, item->value), .server = "",
				 .directory = "", .type = "nfs", .fsck_opt = "" };

	while ((item = conf_item_next(conf, check->package, item, NULL)) &&
	       strcmp(conf_item_keyword(item), "fs_name")) {
		const char *keyword = conf_item_keyword(item);

		if (!strcmp(keyword, "fs_server"))
			volume.server = conf_text(conf, item->value);
		else if (!strcmp(keyword, "fs_directory"))
			volume.directory = conf_text(conf, item->value);
		else if (!strcmp(keyword, "fs_type"))
			volume.type = conf_text(conf, item->value);
		else if (!strcmp(keyword, "fs_fsck_opt"))
			volume.fsck_opt = conf_text(conf, item->value);
		else if (!strcmp(keyword, "fs_mount_opt"))
			volume.is_bind = mounts_bind_kind(conf_text(conf, item->value));
	}
	return volume;
}

static void check_tools(struct check *check, const struct volume *volume)
{
	if (!strncmp(volume->type, "nfs", 3))
		check_program(check, volume, "mount");
	else if (!strncmp(volume->type, "ext", 3) || volume->fsck_opt[0])
		check_program(check, volume, "fsck");
}

static void check_device(struct check *check, const struct volume *volume)
{
	struct stat st;

	if (strncmp(volume->name, "/dev/", 5) || is_in_group(check, volume->name) ||
	    clconfd_layer_makes(check->conf, check->package, volume->name) ||
	    !stat(volume->name, &st))
		return;
	say(check, "error", "fs_name %s: there is no such device; if it is a volume of LVM, name "
	    "its group with vg", volume->name);
}

/* Servers that do not answer would hold us. */
static bool is_remote(const struct mount_entry *entry)
{
	return !strncmp(entry->type, "nfs", 3) || !strncmp(entry->type, "fuse", 4) ||
	       !strcmp(entry->type, "cifs") || !strcmp(entry->type, "ceph");
}

/* In another file system of the package it is there once that is mounted. */
static bool is_inside_own(const struct check *check, const char *directory)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->package, item, "fs_directory"))) {
		const char *outer = conf_text(check->conf, item->value);
		size_t length = strlen(outer);

		if (!strncmp(directory, outer, length) && directory[length] == '/')
			return true;
	}
	return false;
}

/* Return: can this node look at the source of a bind mount now, without the risk of a hang? */
static bool source_is_local(const struct check *check, const struct volume *volume)
{
	const struct mount_entry *entry = mounts_of_path(&check->mounts, volume->name);

	return entry && !is_remote(entry) &&
	       !assist_path_provided(check->conf, check->package, volume->name);
}

static bool is_bound(const struct check *check, const struct volume *volume,
		     const struct mount_entry *entry)
{
	const struct mount_entry *origin = mounts_of_path(&check->mounts, volume->name);
	char *real;
	bool bound = mounts_is_bind_of(&check->mounts, entry, volume->name);

	if (bound || !origin || is_remote(origin) || is_remote(entry))
		return bound;
	real = realpath(volume->name, NULL);
	bound = real && mounts_is_bind_of(&check->mounts, entry, real);
	free(real);
	return bound;
}

/* A script may make the source, so that its absence is only a warning. */
static void check_source(struct check *check, const struct volume *volume)
{
	bool scripted = conf_item_next(check->conf, check->package, NULL, "external_pre_script");

	if (volume->name[0] != '/')
		say(check, "error", "fs_name %s: a bind mount needs the absolute path of its "
		    "source", volume->name);
	else if (source_is_local(check, volume) && access(volume->name, F_OK))
		say(check, scripted ? "warning" : "error", "fs_name %s: %s; make the source of the "
		    "bind mount on this node", volume->name, strerror(errno));
}

/* A mount point inside the bind mount is mounted after it, so it cannot provide the source. */
static void check_circle(struct check *check, const struct volume *volume)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->package, item, "fs_directory"))) {
		const char *inner = conf_text(check->conf, item->value);
		const char *rest = mounts_path_below(inner, volume->directory);

		if (rest && rest[0] && mounts_path_below(volume->name, inner))
			say(check, "warning", "fs_name %s: %s cannot be mounted before this bind "
			    "mount, because it lies in %s; mount it outside that directory",
			    volume->name, inner, volume->directory);
	}
}

/* A file can be bound only to a file, and a directory only to a directory. */
static void check_kind(struct check *check, const struct volume *volume, bool is_directory)
{
	struct stat st;

	if (!volume->is_bind && !is_directory)
		say(check, "error", "fs_directory %s is not a directory", volume->directory);
	else if (volume->is_bind && source_is_local(check, volume) && !stat(volume->name, &st) &&
		 S_ISDIR(st.st_mode) != is_directory)
		say(check, "error", "fs_directory %s is %s directory, unlike its source %s",
		    volume->directory, is_directory ? "a" : "no", volume->name);
}

/* Only a mounted file system shows its labels. */
static void check_labels(struct check *check, const struct mount_entry *entry)
{
	char advice[BASE_LABEL_ADVICE_MAX];

	if (!is_remote(entry) && base_label_is_missing(entry->point, advice))
		say(check, "warning", "fs_directory %s: %s", entry->point, advice);
}

static void check_directory(struct check *check, const struct volume *volume)
{
	const struct mount_entry *entry = mounts_at(&check->mounts, volume->directory);
	char source[CONF_TEXT_MAX], *real;
	struct stat st;

	base_str_print(source, sizeof(source), "%s%s%s", volume->server, *volume->server ? ":" :
		       "", volume->name);
	/* The sandbox of this daemon binds directories such as /home to themselves. */
	if (entry && !mounts_is_bind_of(&check->mounts, entry, volume->directory)) {
		if (!mounts_is_of(entry, source, volume->type) &&
		    !(volume->is_bind && is_bound(check, volume, entry)))
			say(check, "error", "fs_directory %s: %s is mounted there; unmount it, or "
			    "take another directory", volume->directory, entry->source);
		else
			check_labels(check, entry);
		return;
	}
	entry = mounts_of_path(&check->mounts, volume->directory);
	if (!entry || is_remote(entry) || is_inside_own(check, volume->directory))
		return;
	real = realpath(volume->directory, NULL);
	if (!real)
		say(check, "error", "fs_directory %s: %s; make it on this node",
		    volume->directory, strerror(errno));
	else if (strcmp(real, volume->directory))
		say(check, "error", "fs_directory %s: it is reached by a symbolic link, or has a "
		    "needless slash; write %s", volume->directory, real);
	else if (!stat(real, &st))
		check_kind(check, volume, S_ISDIR(st.st_mode));
	free(real);
}

/* Is it one of the package's directories for this device, or one of its bind mounts? */
static bool is_own_place(const struct check *check, const char *device, const char *directory)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(check->conf, check->package, item, "fs_name"))) {
		struct volume volume = volume_read(check, item);

		if (volume.is_bind ? !!mounts_path_below(directory, volume.directory) :
		    !strcmp(volume.name, device) && !strcmp(volume.directory, directory))
			return true;
	}
	return false;
}

static void check_elsewhere(struct check *check, const struct volume *volume)
{
	if (strncmp(volume->name, "/dev/", 5))
		return;
	for (u32 i = 0; i < check->mounts.count; i++) {
		const struct mount_entry *entry = &check->mounts.entry[i];

		if (!mounts_is_of(entry, volume->name, volume->type) ||
		    is_own_place(check, volume->name, entry->point))
			continue;
		say(check, "error", "fs_name %s: it is mounted on %s; unmount it, because the "
		    "package mounts it", volume->name, entry->point);
		return;
	}
}

static void check_fstab(struct check *check, const struct volume *volume)
{
	FILE *file = setmntent(FSTAB, "re");
	char text[CONF_TEXT_MAX];
	struct mntent entry;

	while (file && getmntent_r(file, &entry, text, sizeof(text))) {
		if (strcmp(entry.mnt_dir, volume->directory) &&
		    (strcmp(entry.mnt_fsname, volume->name) || volume->name[0] != '/' ||
		     volume->is_bind))
			continue;
		say(check, "error", "fs_name %s: " FSTAB " has a line for it (%s on %s); remove "
		    "the line, or systemd mounts and unmounts it, too", volume->name,
		    entry.mnt_fsname, entry.mnt_dir);
		break;
	}
	if (file)
		endmntent(file);
}

static void check_package(struct check *check)
{
	const struct conf_item *item = NULL;

	clconfd_drbd(check->conf, check->package, check->faults);
	clconfd_layers(check->conf, check->package, check->faults);
	while ((item = conf_item_next(check->conf, check->package, item, "vg")))
		if (!check_group(check, conf_text(check->conf, item->value)))
			break;
	item = NULL;
	while ((item = conf_item_next(check->conf, check->package, item, "pv")))
		if (access(conf_text(check->conf, item->value), F_OK))
			say(check, "error", "pv %s: there is no such device",
			    conf_text(check->conf, item->value));
	item = NULL;
	while ((item = conf_item_next(check->conf, check->package, item, "fs_name"))) {
		struct volume volume = volume_read(check, item);

		if (volume.is_bind) {
			check_source(check, &volume);
			check_circle(check, &volume);
		} else {
			check_tools(check, &volume);
			check_device(check, &volume);
		}
		check_directory(check, &volume);
		check_elsewhere(check, &volume);
		check_fstab(check, &volume);
	}
}

void clconfd_storage(const struct clconfd_check *asked)
{
	struct check check = {
		.conf = asked->conf, .faults = asked->faults,
		.vgs_read = !(asked->parts & CLCONFD_DISK_ADVICE),
	};

	if (mounts_read(&check.mounts, "/proc/self/mountinfo"))
		return;
	while ((check.package = clconfd_check_next(asked, check.package)))
		check_package(&check);
	mounts_free(&check.mounts);
	lvm_vgs_free(&check.vgs);
}
