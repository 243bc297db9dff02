// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The file PACKAGE.replica has the role of this node's replica and the path of its note, and is
 * the lock of the agent.  It is written in place, with one write of a fixed size.
 */
#include "cmservice_replica.h"

#include <fcntl.h>
#include <libgen.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

struct replica_role replica_role;
static int lock_fd = -1, lock_depth;

static void record_read(struct assist_role *record)
{
	if (pread(lock_fd, record, sizeof(*record), 0) != sizeof(*record) ||
	    memcmp(record->magic, ASSIST_ROLE_MAGIC, sizeof(record->magic)) ||
	    record->role >= CONF_REPLICA_ROLES)
		memset(record, 0, sizeof(*record));
	record->note[sizeof(record->note) - 1] = '\0';
}

static void lock_wait(void)
{
	while (flock(lock_fd, LOCK_EX) && errno == EINTR)
		continue;
}

static int lock_open(const char *path, int flags, struct assist_role *record)
{
	if (lock_fd < 0)
		lock_fd = open(path, O_RDWR | O_CLOEXEC | flags, 0600);
	if (lock_fd < 0)
		return -errno;
	lock_wait();
	lock_depth = 1;
	record_read(record);
	replica_role = (struct replica_role){ record->role, record->failed };
	return 0;
}

void replica_path(const struct service *service, const char *suffix, char path[BASE_PATH_MAX])
{
	char note[BASE_PATH_MAX];

	base_str_print(note, sizeof(note), "%s", service->note);
	base_str_print(path, BASE_PATH_MAX, "%s/%s%s", dirname(dirname(note)),
		       getenv("SG_PACKAGE") ?: "", suffix);
}

bool replica_lock(struct service *service)
{
	char path[BASE_PATH_MAX];
	struct assist_role record;
	int err;

	if (lock_depth) {
		lock_depth++;
		return true;
	}
	replica_path(service, ASSIST_REPLICA_SUFFIX, path);
	err = lock_open(path, O_CREAT, &record);
	return !err || service_fail(service, ASSIST_CAUSE_START, "%s: %s", path, strerror(-err));
}

bool replica_lock_file(const char *path, char note[BASE_PATH_MAX])
{
	struct assist_role record;

	if (lock_open(path, 0, &record))
		return false;
	memcpy(note, record.note, sizeof(record.note));
	return !access(note, F_OK) || errno != ENOENT;
}

void replica_unlock(void)
{
	if (--lock_depth)
		return;
	close(lock_fd);
	lock_fd = -1;
}

bool replica_lock_peek(const char *path, char note[BASE_PATH_MAX])
{
	struct assist_role record;

	lock_fd = open(path, O_RDWR | O_CLOEXEC);
	record_read(&record);
	memcpy(note, record.note, sizeof(record.note));
	return record.role == CONF_REPLICA_REPLICA && !record.failed;
}

void replica_lock_offer(void)
{
	assist_role_offer(lock_fd);
}

void replica_lock_claim(void)
{
	if (flock(lock_fd, LOCK_EX | LOCK_NB))
		assist_role_claim(lock_fd);
}

void replica_lock_hold(int fd, u64 limit_ns)
{
	lock_wait();
	if (!service_wait(fd, base_clock_ns() + limit_ns))
		flock(lock_fd, LOCK_UN);
}

bool replica_role_publish(const struct service *service)
{
	bool counts = replica_role.role >= CONF_REPLICA_CHANGING ||
		      (replica_role.role && !replica_role.failed);
	char value[32] = "";

	if (!replica_view.fresh || !replica_view.self)
		return false;
	if (counts)
		base_str_print(value, sizeof(value), "%s %s",
			       conf_replica_role_name(replica_role.role),
			       getenv("SG_RUN_ID") ?: "");
	return !strcmp(value, replica_get(replica_view.self, CONF_ATTR_ROLE)) ||
	       (!replica_set(service, replica_view.self, CONF_ATTR_ROLE, value, NULL) &&
		replica_refresh(service, 0));
}

bool replica_role_save(const struct service *service, enum conf_replica_role role, bool failed)
{
	struct assist_role record = { .role = (u8)role, .failed = failed };

	memcpy(record.magic, ASSIST_ROLE_MAGIC, sizeof(record.magic));
	base_str_print(record.note, sizeof(record.note), "%s", service->note);
	replica_role = (struct replica_role){ role, failed };
	if (pwrite(lock_fd, &record, sizeof(record), 0) == sizeof(record))
		return true;
	service_log(service, "its role cannot be saved: %s", strerror(errno));
	return false;
}

bool replica_role_set(const struct service *service, enum conf_replica_role role, bool failed)
{
	return replica_role_save(service, role, failed) && replica_role_publish(service);
}
