// SPDX-License-Identifier: GPL-2.0-or-later
/* The service's cgroup: its limits, and its end. */
#include "cmservice.h"

#include <assist/assist_cgroup.h>
#include <assist/assist_tag.h>

#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define CPU_PERIOD_US	100000
#define PROCESSES_MAX	(1 << 20)

static int put(const char *cgroup, const char *file, const char *text)
{
	char path[BASE_PATH_MAX];
	int fd, err;

	if (!cgroup)
		return -ENOENT;
	base_str_print(path, sizeof(path), "%s/%s", cgroup, file);
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	err = write(fd, text, strlen(text)) < 0 ? -errno : 0;
	close(fd);
	return err;
}

/* The parent is the package's cgroup, and its parent that of all packages with limits. */
static bool limit(struct service *service, const char *enable, const char *file, const char *value)
{
	int err = put(service->cgroup, "../../cgroup.subtree_control", enable);

	if (!err)
		err = put(service->cgroup, "../cgroup.subtree_control", enable);
	if (!err)
		err = put(service->cgroup, file, value);
	return !err || service_fail(service, ASSIST_CAUSE_START, "%s cannot be set: %s", file,
				    err == -ENOENT ? "cgroup v2 lacks this controller here" :
				    strerror(-err));
}

bool service_cgroup_limit(struct service *service)
{
	char memory[24], cpu[48];

	base_str_print(memory, sizeof(memory), "%" PRIu64, service->memory_bytes);
	base_str_print(cpu, sizeof(cpu), "%" PRIu64 " %d",
		       service->cpu_percent * CPU_PERIOD_US / 100, CPU_PERIOD_US);
	return (!service->memory_bytes || limit(service, "+memory", "memory.max", memory)) &&
	       (!service->cpu_percent || limit(service, "+cpu", "cpu.max", cpu));
}

static bool is_empty(const char *cgroup)
{
	char path[BASE_PATH_MAX], *text;
	ssize_t length;
	bool empty;

	base_str_print(path, sizeof(path), "%s/cgroup.events", cgroup);
	length = base_file_read(path, 4096, &text);
	if (length < 0)
		return length == -ENOENT || length == -ENODEV;
	empty = strstr(text, "populated 0");
	free(text);
	return empty;
}

void service_cgroup_term(const char *cgroup, u64 until_ns)
{
	if (!cgroup || is_empty(cgroup))
		return;
	assist_cgroup_signal(cgroup, SIGTERM);
	assist_cgroup_signal(cgroup, SIGCONT);
	while (!is_empty(cgroup) && base_clock_ns() < until_ns)
		service_wait(-1, base_clock_ns() + 5 * BASE_NS_PER_MS);
}

bool service_cgroup_kill(struct service *service, const char *cgroup)
{
	u64 end_ns = base_clock_ns() + SERVICE_KILL_NS;

	if (put(cgroup, "cgroup.kill", "1") == -ENOENT)
		return true;
	while (!is_empty(cgroup)) {
		if (base_clock_ns() > end_ns)
			return service_fail(service, ASSIST_CAUSE_STOP,
					    "killed processes do not exit: %s", cgroup);
		service_wait(-1, base_clock_ns() + 5 * BASE_NS_PER_MS);
	}
	return true;
}

bool service_cgroup_end(struct service *service)
{
	return service_cgroup_kill(service, service->cgroup);
}

bool service_cgroup_has_others(const struct service *service)
{
	char path[BASE_PATH_MAX], *text;
	bool others;

	base_str_print(path, sizeof(path), "%s/cgroup.procs", service->cgroup ?: "");
	if (base_file_read(path, PROCESSES_MAX, &text) < 0)
		return false;
	others = strchr(text, '\n') != strrchr(text, '\n');
	free(text);
	return others;
}
