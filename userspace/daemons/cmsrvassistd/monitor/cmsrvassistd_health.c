// SPDX-License-Identifier: GPL-2.0-or-later
/* The health of disks and volume groups. */
#include "cmsrvassistd_health.h"

#include <ipc/ipc.h>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

/* cmlvmd gives up on LVM sooner. */
#define LVMD_NS		(600 * BASE_NS_PER_S)

/* Exit code of a request to cmlvmd: a set of these. */
enum {
	LVMD_AWAY	= 1,
	LVMD_UNUSABLE	= 2,
	LVMD_LACKS	= 4,
	LVMD_TAKEN	= 8,
	LVMD_INACTIVE	= 16,
	LVMD_RESERVED	= 32,
	LVMD_UNCONFIRMED = 64,
};

struct assistd_finding assistd_finding(enum assistd_health health, const char *format, ...)
{
	struct assistd_finding finding = { .health = health };
	va_list args;

	va_start(args, format);
	vsnprintf(finding.why, sizeof(finding.why), format, args);
	va_end(args);
	return finding;
}

struct assistd_finding assistd_finding_of(struct diskcheck_result result)
{
	return assistd_finding(result.state == DISKCHECK_OK ? ASSISTD_HEALTHY :
			       result.state == DISKCHECK_PENDING ? ASSISTD_PENDING : ASSISTD_LOST,
			       "%s", result.why);
}

struct assistd_finding assistd_health_device(const struct assistd_look *look, const char *path)
{
	struct stat st;

	if (stat(path, &st))
		return assistd_finding(ASSISTD_LOST, "there is no such device");
	if (!S_ISBLK(st.st_mode))
		return (struct assistd_finding){ .health = ASSISTD_UNKNOWN };
	return assistd_finding_of(diskcheck_device(&look->round, st.st_rdev));
}

/* ---- cmlvmd ---- */

struct question {
	const char *socket, *kind, *name;
	bool read;
};

static int lvmd_call(const void *arg, int fd)
{
	const struct question *question = arg;
	struct ipc_call call = {
		.op = "check", .timeout_ns = LVMD_NS,
		.args = utf8_pack("{s:s,s:b}", question->kind, question->name, "read",
				  question->read),
	};
	json_t *reply;

	if (!call.args || ipc_call_path(question->socket, &call, &reply))
		return LVMD_AWAY;
	dprintf(fd, "%s", json_string_value(json_object_get(reply, "why")) ?: "");
	return (json_is_false(json_object_get(reply, "usable")) ? LVMD_UNUSABLE : 0) |
	       (json_is_false(json_object_get(reply, "complete")) ? LVMD_LACKS : 0) |
	       (json_is_true(json_object_get(reply, "taken")) ? LVMD_TAKEN : 0) |
	       (json_is_true(json_object_get(reply, "reserved")) ? LVMD_RESERVED : 0) |
	       (json_is_true(json_object_get(reply, "unconfirmed")) ? LVMD_UNCONFIRMED : 0) |
	       (json_is_false(json_object_get(reply, "active")) ? LVMD_INACTIVE : 0);
}

/* @read: LVM reads the group's disks; otherwise cmlvmd answers from memory. */
static struct diskcheck_result lvmd_ask(const struct assistd_look *look, const char *kind,
					const char *name, bool read)
{
	const struct question question = { look->assistd->lvm_socket, kind, name, read };
	char key[ASSISTD_PATH_MAX];

	base_str_print(key, sizeof(key), "cmlvmd %d %s", read, name);
	return diskcheck_call(&look->round, key, lvmd_call, &question);
}

/* A cmlvmd that does not answer says nothing about the storage. */
static struct assistd_finding lvmd_finding(struct diskcheck_result result, int faults,
					   enum assistd_health health)
{
	if (result.state == DISKCHECK_PENDING)
		health = ASSISTD_PENDING;
	else if (result.state == DISKCHECK_SILENT || result.code & LVMD_AWAY)
		health = ASSISTD_UNKNOWN;
	else if (!(result.code & faults))
		health = ASSISTD_HEALTHY;
	return assistd_finding(health, "%s", result.why);
}

struct assistd_finding assistd_health_reservation(const struct assistd_look *look,
						  const char *kind, const char *name)
{
	struct diskcheck_result result = lvmd_ask(look, kind, name, false);
	struct assistd_finding finding = lvmd_finding(result, LVMD_TAKEN, ASSISTD_BROKEN);

	finding.reserved = result.code & LVMD_RESERVED;
	finding.unconfirmed = result.code & LVMD_UNCONFIRMED;
	return finding;
}

struct assistd_finding assistd_health_remains(const struct assistd_look *look, const char *kind,
					      const char *name)
{
	return lvmd_finding(lvmd_ask(look, kind, name, false), LVMD_INACTIVE, ASSISTD_BROKEN);
}

struct assistd_finding assistd_health_standby(const struct assistd_look *look, const char *group,
					      bool hidden)
{
	struct diskcheck_result result = lvmd_ask(look, "vg", group, true);

	if (hidden && result.code & LVMD_LACKS)
		return (struct assistd_finding){ .health = ASSISTD_HEALTHY };
	if (result.state == DISKCHECK_SILENT)
		return assistd_finding(ASSISTD_LOST, "LVM %s", result.why);
	return lvmd_finding(result, LVMD_UNUSABLE | LVMD_LACKS,
			    result.code & LVMD_UNUSABLE ? ASSISTD_LOST : ASSISTD_IMPAIRED);
}

/* ---- a group that is active ---- */

static struct assistd_finding without_volumes(const struct assistd_look *look, const char *group)
{
	struct diskcheck_result result = lvmd_ask(look, "vg", group, true);

	if (!(result.code & LVMD_UNUSABLE) && result.code & LVMD_INACTIVE)
		return assistd_finding(ASSISTD_BROKEN, "it is no longer active");
	return lvmd_finding(result, LVMD_UNUSABLE, ASSISTD_LOST);
}

/* /dev/GROUP has a link for each active volume, and none for the parts of volumes. */
struct assistd_finding assistd_health_group(const struct assistd_look *look, const char *group)
{
	struct diskcheck_result worst = { .state = DISKCHECK_OK };
	char path[ASSISTD_PATH_MAX];
	const struct dirent *entry;
	unsigned int volumes = 0;
	DIR *directory;
	struct stat st;

	base_str_print(path, sizeof(path), "/dev/%s", group);
	directory = opendir(path);
	while (directory && (entry = readdir(directory))) {
		struct diskcheck_result result;

		if (fstatat(dirfd(directory), entry->d_name, &st, 0) || !S_ISBLK(st.st_mode))
			continue;
		volumes++;
		result = diskcheck_device(&look->round, st.st_rdev);
		if (result.state > worst.state)
			worst = result;
	}
	if (directory)
		closedir(directory);
	return volumes ? assistd_finding_of(worst) : without_volumes(look, group);
}
