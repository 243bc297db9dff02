// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_purge.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_freeze.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_package.h"

#include <assist/assist_tag.h>
#include <base/base_log.h>
#include <base/base_pause.h>
#include <ip/neighbour_queue.h>
#include <ip/tcp_sockets.h>

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define LOOK_US		(10 * 1000)
/* A list of sockets may miss one that changes meanwhile, so the last pass must find none. */
#define PASSES_MAX	10

/**
 * struct purge
 * @id: of the killed cgroups, which their sockets keep
 * @network: this daemon's namespace; the sockets of another are out of its sight
 * @package: whose cgroups are being visited
 * @aborted: connections
 */
static struct purge {
	u64 *id;
	size_t count;
	ino_t network;
	const char *package;
	unsigned int aborted;
} purge;

/* The first reason stays. Return: false. */
[[gnu::format(printf, 1, 2)]]
static bool fail(const char *format, ...)
{
	char why[BASE_PURGE_WHY_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(why, sizeof(why), format, args);
	va_end(args);
	base_log(BASE_LOG_ERROR, "the purge has failed: %s", why);
	if (base_purge_state() == BASE_PURGE_ASKED)
		base_purge_set(BASE_PURGE_FAILED, why);
	return false;
}

/* ---- processes ---- */

static void id_take(void *arg, u64 id)
{
	u64 *more = reallocarray(purge.id, purge.count + 1, sizeof(*more));

	if (!more) {
		fail("cmsrvassistd has no memory");
		return;
	}
	purge.id = more;
	purge.id[purge.count++] = id;
}

/* Return: 0 if the process has ended. */
static ino_t network_of(pid_t pid)
{
	char path[64];
	struct stat st;

	base_str_print(path, sizeof(path), "/proc/%d/ns/net", pid);
	return stat(path, &st) ? 0 : st.st_ino;
}

static void network_check(void *arg, pid_t pid)
{
	ino_t network = network_of(pid);

	if (network && network != purge.network)
		fail("package %s has a network namespace of its own", purge.package);
}

static bool cgroup_kill(const char *cgroup, void *arg)
{
	assist_cgroup_ids(cgroup, id_take, NULL);
	assist_cgroup_processes(cgroup, network_check, NULL);
	assistd_cgroup_kill(cgroup);
	return true;
}

bool assistd_purge_kill(struct assistd *assistd)
{
	char path[ASSISTD_PATH_MAX];

	assistd->purges = true;
	free(purge.id);
	purge = (struct purge){ .network = network_of(getpid()) };
	for (const struct assistd_package *p = assistd->packages; p; p = p->next) {
		purge.package = p->def.name;
		assistd_cgroup_path(p, NULL, path, sizeof(path));
		cgroup_kill(path, NULL);
		for (u16 i = 0; i < p->service_count; i++)
			assistd_unit_cgroups(p, i, cgroup_kill, NULL);
	}
	return base_purge_state() == BASE_PURGE_ASKED;
}

/* ---- packets ---- */

/* An orphan may be of an earlier process or of a stop, and nothing tells whose it was. */
static bool is_of_package(void *arg, const struct tcp_socket *found)
{
	bool chosen = found->orphan;

	for (size_t i = 0; i < purge.count && !chosen; i++)
		chosen = found->cgroup == purge.id[i];
	purge.aborted += chosen;
	return chosen;
}

static bool connections_abort(void)
{
	for (int pass = 0; pass < PASSES_MAX; pass++) {
		unsigned int before = purge.aborted;
		int err = tcp_sockets_abort_if(is_of_package, NULL);

		if (err)
			return fail("its connections cannot be aborted: %s", strerror(-err));
		if (purge.aborted == before)
			return true;
	}
	return fail("its kernel keeps connections that were aborted");
}

/* Linux cannot abort an association of SCTP. The table has a line of headings. */
static bool has_sctp(void)
{
	FILE *table = fopen("/proc/net/sctp/assocs", "re");
	bool any = table && fscanf(table, "%*[^\n] ") != EOF && fgetc(table) != EOF;

	if (table)
		fclose(table);
	return any;
}

static bool packets_drop(void)
{
	int err;

	if (has_sctp())
		return fail("it has SCTP associations");
	if (!connections_abort())
		return false;
	err = neighbour_queues_drop();
	return !err || fail("packets that wait for ARP cannot be dropped: %s", strerror(-err));
}

/* ---- the last look ---- */

static bool package_is_gone(const struct assistd_package *package)
{
	u32 link;

	if (assistd_notes_exist(package) || (package->told && !package->clean))
		return fail("package %s could not be stopped", package->def.name);
	for (u16 i = 0; i < package->address_count; i++)
		if (assistd_address_links(&package->relocatable[i], &link, 1))
			return fail("package %s still has an address", package->def.name);
	return true;
}

static bool nothing_is_left(const struct assistd *assistd)
{
	char process[64];

	for (const struct assistd_package *p = assistd->packages; p; p = p->next)
		if (!package_is_gone(p))
			return false;
	return !assist_tag_process(NULL, NULL, process, sizeof(process)) ||
	       fail("%s of a package still runs", process);
}

static bool is_busy(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	return package->phase != ASSISTD_IDLE || !assistd_cgroup_empty(path);
}

/* A process that does not die keeps this waiting, until the kernel resets the node. */
static int on_look(sd_event_source *source, u64 usec, void *data)
{
	struct assistd *assistd = data;

	for (const struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (!is_busy(p))
			continue;
		sd_event_source_set_time_relative(source, LOOK_US);
		return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
	}
	if (!nothing_is_left(assistd) || !packets_drop())
		return 0;
	base_log(BASE_LOG_NOTICE, "all packages have ended; %u connections were aborted",
		 purge.aborted);
	assistd->purges = false;
	base_purge_set(BASE_PURGE_DONE, "");
	return 0;
}

void assistd_purge_begin(struct assistd *assistd)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (p->phase == ASSISTD_IDLE ? assistd_notes_exist(p) : p->phase != ASSISTD_PURGING)
			assistd_package_purge(p);
	if (sd_event_add_time_relative(assistd->event, NULL, CLOCK_BOOTTIME, 0, 1000, on_look,
				       assistd) < 0)
		fail("cmsrvassistd has no memory");
}
