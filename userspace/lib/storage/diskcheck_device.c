// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * From a block device down to its disks, by sysfs.  Reading the disks, not the volume, reaches
 * each disk of a volume that has several, keeps no volume open, and is not held up while LVM has
 * suspended one.
 */
#include "disk_gate.h"
#include "diskcheck_private.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define BLOCK_BYTES	4096
#define DEPTH_MAX	12
#define TEXT_MAX	256

/* The first line of a file in the device's directory; "" if there is none. */
static const char *attribute(const struct diskcheck_round *round, const char *device,
			     const char *name, char out[TEXT_MAX])
{
	char path[BASE_PATH_MAX];
	ssize_t length = 0;
	int fd;

	base_str_print(path, sizeof(path), "%s/class/block/%s/%s", round->checks->sys, device,
		       name);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd >= 0) {
		length = read(fd, out, TEXT_MAX - 1);
		close(fd);
	}
	out[length < 0 ? 0 : length] = '\0';
	out[strcspn(out, "\n")] = '\0';
	return out;
}

static bool begins(const char *text, const char *with)
{
	return !strncmp(text, with, strlen(with));
}

/* ---- one disk ---- */

/* In the check's process.  A reservation conflict is an answer, and a want of memory no fault. */
static int block_read(const void *path, int fd)
{
	static alignas(BLOCK_BYTES) char block[BLOCK_BYTES];
	int device = open(path, O_RDONLY | O_DIRECT);
	ssize_t length;

	if (device < 0 && errno == EINVAL)
		device = open(path, O_RDONLY);
	length = device < 0 ? -1 : read(device, block, sizeof(block));
	if (length > 0 || (length < 0 && (errno == EBADE || errno == ENOMEM || errno == ENFILE)))
		return 0;
	dprintf(fd, "cannot be read (%s)", length ? strerror(errno) : "its size is 0");
	return 1;
}

/* Reads and writes that the device has completed, plus 1. */
static u64 completed(const struct diskcheck_round *round, const char *name)
{
	unsigned long long reads = 0, writes = 0;
	char text[TEXT_MAX];

	if (sscanf(attribute(round, name, "stat", text), "%llu %*u %*u %*u %llu", &reads,
		   &writes) != 2)
		return 1;
	return reads + writes + 1;
}

static struct diskcheck_result disk_read(const struct diskcheck_round *round, const char *name)
{
	char path[BASE_PATH_MAX];
	struct diskcheck_job *job;

	base_str_print(path, sizeof(path), "%s/%s", round->checks->dev, name);
	job = diskcheck_find(round->checks, path);
	if (job && round->latency_ms) {
		char text[TEXT_MAX];

		if (job->latency.sampled_ns < round->since_ns)
			latency_sample_disk(&job->latency, attribute(round, name, "stat", text));
		if (job->latency.ms > *round->latency_ms)
			*round->latency_ms = job->latency.ms;
		if (job->latency.ms >= *round->gate_ms && disk_gate_waits(round->checks->sys, name))
			*round->gate_ms = job->latency.ms ?: 1;
	}
	if (job && job->pid) {
		u64 count = completed(round, name);

		if (job->completed && count != job->completed)
			job->alive_ns = base_clock_ns();
		job->completed = count;
	}
	return diskcheck_call(round, path, block_read, path);
}

/* ---- what a device is made of ---- */

/* @legs: of a mirror or RAID, of which @best is the best; @others: the rest, with their @worst */
struct parts {
	unsigned int legs, others;
	bool redundant;
	struct diskcheck_result best, worst;
};

static struct diskcheck_result device_check(const struct diskcheck_round *round, const char *name,
					    unsigned int depth);

static void part_add(const struct diskcheck_round *round, const char *name, unsigned int depth,
		     bool leg, struct parts *parts)
{
	struct diskcheck_result result;
	char text[TEXT_MAX];

	/* LVM's names for the parts of a volume. Its raid0 has images, too, but no metadata. */
	attribute(round, name, "dm/name", text);
	parts->redundant |= strstr(text, "_rmeta_") || strstr(text, "_mimage_");
	if (strstr(text, "_rmeta_") || strstr(text, "_mlog"))
		return;
	leg |= strstr(text, "_rimage_") || strstr(text, "_mimage_");
	result = device_check(round, name, depth + 1);
	if (result.state > parts->worst.state)
		parts->worst = result;
	if (!leg)
		parts->others++;
	else if (!parts->legs++ || result.state < parts->best.state)
		parts->best = result;
}

/* @legs: each part can stand in for the others. */
static struct parts parts_check(const struct diskcheck_round *round, const char *name,
				unsigned int depth, bool legs)
{
	struct parts parts = { .redundant = legs };
	const struct dirent *entry;
	char path[BASE_PATH_MAX];
	DIR *directory;

	base_str_print(path, sizeof(path), "%s/class/block/%s/slaves", round->checks->sys, name);
	directory = depth < DEPTH_MAX ? opendir(path) : NULL;
	while (directory && (entry = readdir(directory)))
		if (entry->d_name[0] != '.')
			part_add(round, entry->d_name, depth, legs, &parts);
	if (directory)
		closedir(directory);
	return parts;
}

/* The map may wait for a dead path that multipath has not given up yet. */
static struct diskcheck_result map_read(const struct diskcheck_round *round, const char *name,
					unsigned int depth)
{
	struct diskcheck_result result = disk_read(round, name);
	struct parts paths;

	if (result.state != DISKCHECK_SILENT)
		return result;
	paths = parts_check(round, name, depth, true);
	if (paths.legs && paths.best.state < DISKCHECK_SILENT)
		result.state = paths.best.state;
	return result;
}

static struct diskcheck_result named(const struct diskcheck_round *round, const char *name,
				     struct diskcheck_result result)
{
	char why[DISKCHECK_WHY_MAX], map[TEXT_MAX];

	memcpy(why, result.why, sizeof(why));
	result.why[0] = '\0';
	if (result.state >= DISKCHECK_SILENT)
		base_str_print(result.why, sizeof(result.why), "disk %s %s",
			       *attribute(round, name, "dm/name", map) ? map : name, why);
	return result;
}

static struct diskcheck_result device_check(const struct diskcheck_round *round, const char *name,
					    unsigned int depth)
{
	static const struct diskcheck_result gone = { DISKCHECK_FAILED, 1, "is gone" };
	char uuid[TEXT_MAX], level[TEXT_MAX], text[TEXT_MAX];
	struct parts parts = { 0 };

	if (!*attribute(round, name, "dev", text))
		return named(round, name, gone);
	attribute(round, name, "dm/uuid", uuid);
	attribute(round, name, "md/level", level);
	if (begins(uuid, "mpath-"))
		return named(round, name, map_read(round, name, depth));
	if (begins(uuid, "LVM-") || begins(uuid, "CRYPT-") || begins(uuid, "part") || *level)
		parts = parts_check(round, name, depth,
				    begins(level, "raid") && strcmp(level, "raid0"));
	if (parts.legs + parts.others)
		return parts.redundant && !parts.others ? parts.best : parts.worst;
	/* A volume has no disks before its first table is loaded. */
	if (begins(uuid, "LVM-") && (!strcmp(attribute(round, name, "dm/suspended", text), "1") ||
				     !strcmp(attribute(round, name, "size", text), "0")))
		return (struct diskcheck_result){ .state = DISKCHECK_OK };
	return named(round, name, disk_read(round, name));
}

struct diskcheck_result diskcheck_device(const struct diskcheck_round *round, dev_t device)
{
	struct diskcheck_result result = { .state = DISKCHECK_FAILED, .code = 1 };
	char path[BASE_PATH_MAX], real[PATH_MAX];

	base_str_print(path, sizeof(path), "%s/dev/block/%u:%u", round->checks->sys, major(device),
		       minor(device));
	if (realpath(path, real))
		return device_check(round, strrchr(real, '/') + 1, 0);
	base_str_print(result.why, sizeof(result.why), "device %u:%u is gone", major(device),
		       minor(device));
	return result;
}
