// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_mount.h"
#include "cmsrvassistd_trace.h"
#include "cmsrvassistd_users.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>
#include <base/base_label.h>

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define WORDS_MAX	64	/* of a command */
/* e2fsck: 1 and 2 say that something was mended. */
#define FSCK_GOOD	3
/* An operational error, cancelled, a library or a signal: none is about the file system. */
#define FSCK_LOCAL	(8 | 32 | 128)

struct assistd_volume assistd_volume_of(const struct assist_package *def, u16 word)
{
	return (struct assistd_volume){
		.name = assist_step_value(def, word, "fs_name"),
		.server = assist_step_detail(def, word, "fs_server"),
		.directory = assist_step_detail(def, word, "fs_directory"),
		.type = assist_step_detail(def, word, "fs_type"),
		.mount_opt = assist_step_detail(def, word, "fs_mount_opt"),
		.umount_opt = assist_step_detail(def, word, "fs_umount_opt"),
		.fsck_opt = assist_step_detail(def, word, "fs_fsck_opt"),
	};
}

struct assistd_volume assistd_volume_in(const struct assistd_package *package, u16 word)
{
	struct assistd_volume volume = assistd_volume_of(&package->def, word);

	volume.package = package;
	return volume;
}

/* What mount takes: an address of version 6 stands in brackets. */
static void source_of(const struct assistd_volume *volume, char *out, size_t size)
{
	const char *colon = volume->server ? strchr(volume->server, ':') : NULL;

	if (volume->server)
		base_str_print(out, size, colon ? "[%s]:%s" : "%s:%s", volume->server,
			       volume->name);
	else
		base_str_print(out, size, "%s", volume->name);
}

static const char *type_of(const struct assistd_volume *volume)
{
	return volume->type ? volume->type : "nfs";
}

enum mounts_bind assistd_volume_bind(const struct assistd_volume *volume)
{
	return mounts_bind_kind(volume->mount_opt);
}

/* The source of a bind mount may have been renamed or unmounted, and may have no device. */
static bool is_traced(const struct assistd_volume *volume, const struct mount_entry *entry,
		      const struct assistd_trace *trace)
{
	return entry->id == trace->id && entry->major == trace->major &&
	       entry->minor == trace->minor &&
	       (assistd_volume_bind(volume) || assistd_trace_device_stays(trace));
}

/* Its disk has been deleted, and the links to it with it. */
static bool is_orphan(const struct assistd_volume *volume, const struct mount_entry *entry)
{
	char path[64];

	if (strncmp(volume->name, "/dev/", 5) || strncmp(entry->source, "/dev/", 5) ||
	    strcmp(entry->type, type_of(volume)))
		return false;
	base_str_print(path, sizeof(path), "/sys/dev/block/%u:%u", entry->major, entry->minor);
	return access(entry->major ? path : entry->source, F_OK) && errno == ENOENT;
}

const struct mount_entry *assistd_volume_find(const struct assistd_volume *volume,
					      const struct mounts *mounts)
{
	struct assistd_trace trace;
	bool traced = volume->package && assistd_trace_load(volume, &trace);
	char source[ASSISTD_PATH_MAX + 300];

	source_of(volume, source, sizeof(source));
	for (u32 i = mounts->count; i--; ) {
		const struct mount_entry *entry = &mounts->entry[i];

		if (!strcmp(entry->point, volume->directory) &&
		    (mounts_is_of(entry, source, type_of(volume)) ||
		     (assistd_volume_bind(volume) && mounts_is_bind_of(mounts, entry, source)) ||
		     (traced && is_traced(volume, entry, &trace)) || is_orphan(volume, entry)))
			return entry;
	}
	return NULL;
}

bool assistd_volume_mounted(const struct assistd_volume *volume)
{
	struct mounts mounts;
	bool mounted = true;

	/* Without the list the worse is taken for true. */
	if (!mounts_read(&mounts, "/proc/self/mountinfo"))
		mounted = assistd_volume_find(volume, &mounts);
	mounts_free(&mounts);
	return mounted;
}

bool assistd_volume_trace(const struct assistd_volume *volume, struct assistd_trace *trace)
{
	const struct mount_entry *entry = NULL;
	struct mounts mounts;

	if (!mounts_read(&mounts, "/proc/self/mountinfo"))
		entry = assistd_volume_find(volume, &mounts);
	if (entry)
		*trace = assistd_trace_make(&mounts, entry);
	mounts_free(&mounts);
	return entry || assistd_trace_load(volume, trace);
}

static bool is_ext(const char *type)
{
	return !strcmp(type, "ext2") || !strcmp(type, "ext3") || !strcmp(type, "ext4");
}

/* The others replay their journal when they are mounted; their fsck does nothing. */
bool assistd_volume_checked(const struct assistd_volume *volume)
{
	return !assistd_volume_bind(volume) &&
	       (is_ext(type_of(volume)) || (volume->fsck_opt && volume->fsck_opt[0]));
}

/* ---- commands ---- */

struct command {
	char *argv[WORDS_MAX + 1];
	unsigned int count;
	char text[CONF_TEXT_MAX];
};

static void word_add(struct command *command, const char *word)
{
	if (command->count < WORDS_MAX)
		command->argv[command->count++] = (char *)word;
}

/* "-o rw,noatime" or "rw,noatime". */
static void options_add(struct command *command, const char *options, const char *before)
{
	char *save = NULL, *word;

	if (!options || !options[0])
		return;
	base_str_print(command->text, sizeof(command->text), "%s", options);
	word = strtok_r(command->text, " \t", &save);
	if (word && word[0] != '-' && before)
		word_add(command, before);
	for (; word; word = strtok_r(NULL, " \t", &save))
		word_add(command, word);
}

/* ---- what is done ---- */

static int say_device_missing(const struct assistd_volume *volume, int fd)
{
	struct stat st;

	if (strncmp(volume->name, "/dev/", 5) || !stat(volume->name, &st))
		return 0;
	assistd_work_say(fd, "%s: there is no such device on this node", volume->name);
	return -ENODEV;
}

static bool device_reads(const char *path)
{
	static alignas(4096) char block[4096];
	int fd = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
	bool good = (fd >= 0 && read(fd, block, sizeof(block)) >= 0) || errno == EINVAL;

	if (fd >= 0)
		close(fd);
	return good;
}

int assistd_volume_check(const struct assistd_volume *volume, int fd)
{
	struct command command = { 0 };
	char program[64];
	int code;

	if (say_device_missing(volume, fd))
		return ASSISTD_EXIT_ELSEWHERE;
	base_str_print(program, sizeof(program), "fsck.%s", type_of(volume));
	word_add(&command, program);
	if (volume->fsck_opt && volume->fsck_opt[0])
		options_add(&command, volume->fsck_opt, NULL);
	else
		word_add(&command, "-p");
	word_add(&command, volume->name);
	assistd_work_say(fd, "%s %s", program, volume->name);
	code = assistd_work_command(command.argv);
	if (!(code & ~FSCK_GOOD))
		return ASSISTD_EXIT_DONE;
	if (code == 127) {
		assistd_work_say(fd, "%s: %s cannot be run; install it on this node",
				 volume->name, program);
		return ASSISTD_EXIT_ELSEWHERE;
	}
	/* Another node must not mount what this one has mounted by hand. */
	if (assistd_work_claimed(volume->name)) {
		assistd_work_say(fd, "%s is in use on this node (%s: exit %d); see findmnt -S %s",
				 volume->name, program, code, volume->name);
		return ASSISTD_EXIT_FAILED;
	}
	/* e2fsck also reports a disk that fails during the check as errors that are left. */
	if (code & FSCK_LOCAL || !device_reads(volume->name)) {
		assistd_work_say(fd, "%s: %s could not check it on this node (exit %d); the "
				 "package's log says why", volume->name, program, code);
		return ASSISTD_EXIT_ELSEWHERE;
	}
	assistd_work_say(fd, "%s: %s has left errors (exit %d): it is not mounted; repair it by "
			 "hand", volume->name, program, code);
	return ASSISTD_EXIT_FAILED;
}

static int directory_check(const struct assistd_volume *volume, int fd)
{
	const struct mount_entry *entry;
	struct mounts mounts;
	char *real = realpath(volume->directory, NULL);
	int code = ASSISTD_EXIT_DONE;

	if (!real) {
		assistd_work_say(fd, "%s: %s; make this directory on this node",
				 volume->directory, strerror(errno));
		return ASSISTD_EXIT_ELSEWHERE;
	}
	if (strcmp(real, volume->directory)) {
		assistd_work_say(fd, "%s is reached by a symbolic link, or has a needless slash; "
				 "write fs_directory %s", volume->directory, real);
		code = ASSISTD_EXIT_ELSEWHERE;
	}
	free(real);
	if (mounts_read(&mounts, "/proc/self/mountinfo"))
		return ASSISTD_EXIT_ELSEWHERE;
	entry = mounts_at(&mounts, volume->directory);
	if (entry) {
		assistd_work_say(fd, "%s is mounted on %s already", entry->source, entry->point);
		code = ASSISTD_EXIT_ELSEWHERE;
	}
	mounts_free(&mounts);
	return code;
}

/* What keeps a device from being mounted has it open. */
static void device_free(const struct assistd_volume *volume, int fd)
{
	struct assistd_used used = { .name = volume->name };
	struct stat st;

	if (strncmp(volume->name, "/dev/", 5) || stat(volume->name, &st) || !S_ISBLK(st.st_mode))
		return;
	used.device = st.st_rdev;
	used.kind = S_IFBLK;
	assistd_users_end(&used, true, fd);
}

/* The last of ro, rw, -r and -w counts. Some types cannot be written at all. */
bool assistd_volume_writes(const struct assistd_volume *volume)
{
	static const char *const fixed[] = { "iso9660", "udf", "squashfs", "erofs", "cramfs",
					     "romfs" };
	char text[CONF_TEXT_MAX], *save = NULL;
	bool writes = true;

	/* It is as its source is. */
	if (assistd_volume_bind(volume))
		return false;
	for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++)
		if (!strcmp(type_of(volume), fixed[i]))
			return false;
	base_str_print(text, sizeof(text), "%s", volume->mount_opt ?: "");
	for (char *word = strtok_r(text, " \t,=", &save); word;
	     word = strtok_r(NULL, " \t,=", &save)) {
		if (!strncmp(word, "-o", 2))
			word += 2;
		if (!strcmp(word, "ro") || !strcmp(word, "--read-only") ||
		    !strncmp(word, "-r", 2))
			writes = false;
		else if (!strcmp(word, "rw") || !strcmp(word, "--rw") || !strcmp(word, "-w"))
			writes = true;
	}
	return writes;
}

/* mount falls back to read-only if the device is write-protected, and exits with 0. */
static int mount_accept(const struct assistd_volume *volume, int fd)
{
	const struct mount_entry *entry = NULL;
	int code = ASSISTD_EXIT_DONE;
	struct mounts mounts;

	if (!mounts_read(&mounts, "/proc/self/mountinfo"))
		entry = assistd_volume_find(volume, &mounts);
	if (entry) {
		struct assistd_trace trace = assistd_trace_make(&mounts, entry);

		assistd_trace_save(volume, &trace);
	}
	if (entry && assistd_volume_writes(volume) &&
	    (!strncmp(entry->options, "ro", 2) || !strncmp(entry->super_options, "ro", 2))) {
		assistd_work_say(fd, "%s could only be mounted read-only on this node; make %s "
				 "writable here, or add ro to fs_mount_opt", volume->directory,
				 volume->name);
		code = ASSISTD_EXIT_ELSEWHERE;
	}
	mounts_free(&mounts);
	return code;
}

/* If a server cannot start for lack of labels, no later check finds the file system mounted. */
static void labels_check(const struct assistd_volume *volume, int fd)
{
	char advice[BASE_LABEL_ADVICE_MAX];

	if (!volume->server && base_label_is_missing(volume->directory, advice))
		assistd_work_say(fd, "%s: %s", volume->directory, advice);
}

/* With a superblock of its own, the end of its requests can be seen. fsc needs a shared one. */
static bool gets_own_superblock(const struct assistd_volume *volume)
{
	const char *options = volume->mount_opt ?: "";

	return !strncmp(type_of(volume), "nfs", 3) && !strstr(options, "sharecache") &&
	       !strstr(options, "fsc") && !assistd_volume_bind(volume);
}

static int source_mount(const struct assistd_volume *volume, u64 retries, int fd)
{
	char source[ASSISTD_PATH_MAX + 300];
	struct command command = { 0 };
	int code = directory_check(volume, fd);

	if (code || say_device_missing(volume, fd))
		return code ? code : ASSISTD_EXIT_ELSEWHERE;
	source_of(volume, source, sizeof(source));
	word_add(&command, "mount");
	/* mount refuses a type beside --bind. */
	if (!assistd_volume_bind(volume)) {
		word_add(&command, "-t");
		word_add(&command, type_of(volume));
	}
	options_add(&command, volume->mount_opt, "-o");
	if (gets_own_superblock(volume))
		word_add(&command, "-onosharecache");
	word_add(&command, source);
	word_add(&command, volume->directory);
	for (u64 tried = 0; ; tried++) {
		assistd_work_say(fd, "mount %s", volume->directory);
		code = assistd_work_command(command.argv);
		/* Believed when it is seen. */
		if (!code && assistd_volume_mounted(volume)) {
			labels_check(volume, fd);
			return mount_accept(volume, fd);
		}
		if (tried == retries)
			break;
		device_free(volume, fd);
		assistd_work_pause();
	}
	assistd_work_say(fd, "%s cannot be mounted on %s (mount: exit %d); the package's log says "
			 "why", source, volume->directory, code);
	return ASSISTD_EXIT_ELSEWHERE;
}

/* The mount table shows a bind mount only by the real path of its source. */
int assistd_volume_mount(const struct assistd_volume *volume, u64 retries, int fd)
{
	char *real = assistd_volume_bind(volume) ? realpath(volume->name, NULL) : NULL;
	struct assistd_volume resolved = *volume;
	int code;

	if (assistd_volume_bind(volume) && !real) {
		assistd_work_say(fd, "%s cannot be bound to %s: %s", volume->name,
				 volume->directory, strerror(errno));
		return ASSISTD_EXIT_ELSEWHERE;
	}
	resolved.name = real ?: volume->name;
	code = source_mount(&resolved, retries, fd);
	free(real);
	return code;
}

int assistd_volume_umount_run(const char *point, const char *options)
{
	struct command command = { 0 };

	/* -c: the path is not looked up, for a dead server would not answer. */
	word_add(&command, "umount");
	word_add(&command, "-c");
	options_add(&command, options, NULL);
	word_add(&command, point);
	return assistd_work_command(command.argv);
}
