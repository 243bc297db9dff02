// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A round costs one list of the node's UDP servers. The cgroups and processes of a package are read
 * only if that list has changed since the package's last survey.
 */
#include "cmsrvassistd_udp.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_senders.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_tell.h"

#include <stdlib.h>
#include <time.h>

#include <bytes/bytes_sum.h>
#include <conf/conf_address.h>
#include <ip/udp_sockets.h>

#define SOON_US		(2ULL * 1000000)
#define ROUND_US	(10ULL * 1000000)
#define ACCURACY_US	1000000
/* Other work waits while packages are surveyed. */
#define PACKAGES_PER_ROUND	25

enum verdict {
	FOREIGN,	/* not a socket of this package on all addresses */
	UNKNOWN,	/* no process was found to hold it, as with a socket of the kernel */
	LEARNS,		/* it can answer from the right address */
	BLIND,
};

/* @verdict: an enum verdict for each of the @count sockets; @unknown: how many are UNKNOWN */
struct survey {
	const struct udp_socket *socket;
	u8 *verdict;
	int count, unknown;
};

static bool is_wildcard(const struct udp_socket *socket)
{
	const struct conf_address any = { .family = socket->local.family };

	return conf_address_same(&socket->local, &any);
}

static void cgroup_take(void *arg, u64 id)
{
	struct survey *survey = arg;

	for (int i = 0; i < survey->count; i++) {
		if (survey->socket[i].cgroup != id || survey->verdict[i] != FOREIGN ||
		    !is_wildcard(&survey->socket[i]))
			continue;
		survey->verdict[i] = UNKNOWN;
		survey->unknown++;
	}
}

static void process_take(void *arg, pid_t pid)
{
	struct survey *survey = arg;

	for (int i = 0; survey->unknown && i < survey->count; i++) {
		int learns = survey->verdict[i] != UNKNOWN ? -ENOENT :
			     udp_socket_learns_destination(&survey->socket[i], pid);

		if (learns < 0)
			continue;
		survey->verdict[i] = learns ? LEARNS : BLIND;
		survey->unknown--;
	}
}

static bool tree_survey(const char *cgroup, void *arg)
{
	struct survey *survey = arg;

	assistd_cgroup_ids(cgroup, cgroup_take, survey);
	if (survey->unknown)
		assistd_cgroup_processes(cgroup, process_take, survey);
	return true;
}

/* A socket that is bound to the address gets its datagrams, and answers from it. */
static bool misanswers(const struct survey *survey, int index, const struct conf_address *address)
{
	const struct udp_socket *socket = &survey->socket[index];

	if (survey->verdict[index] != BLIND ||
	    !(address->family == 4 ? socket->takes_four : socket->local.family == 6))
		return false;
	for (int i = 0; i < survey->count; i++)
		if (survey->socket[i].port == socket->port &&
		    conf_address_same(&survey->socket[i].local, address))
			return false;
	return true;
}

/* Return: the lowest such port above @above, or 0. */
static u16 port_next(const struct survey *survey, const struct conf_address *address, u16 above)
{
	u16 lowest = 0;

	for (int i = 0; i < survey->count; i++) {
		u16 port = survey->socket[i].port;

		if (port > above && (!lowest || port < lowest) && misanswers(survey, i, address))
			lowest = port;
	}
	return lowest;
}

static void package_survey(struct assistd_package *package, struct survey *survey)
{
	memset(survey->verdict, FOREIGN, (size_t)survey->count);
	survey->unknown = 0;
	/* A new server may be in a login session that the package has opened meanwhile. */
	assistd_source_extend(package);
	if (survey->count)
		assistd_senders_visit(package, tree_survey, survey);
	for (u16 i = 0; i < package->address_count; i++) {
		u16 *port = package->address[i].udp_port, last = 0;

		memset(port, 0, sizeof(package->address[i].udp_port));
		for (int k = 0; !assistd_source_is(package, i) && k < ASSISTD_UDP_PORTS_MAX; k++) {
			port[k] = last = port_next(survey, &package->relocatable[i], last);
			if (!last)
				break;
		}
		assistd_address_tell_if_present(package, i);
	}
}

static bool is_surveyed(const struct assistd_package *package)
{
	return package->phase == ASSISTD_UP && package->address_count &&
	       strcmp(assist_setting(&package->def, "ip_source") ?: "", "no");
}

/* Return: some packages are left for the next round. */
static bool packages_survey(struct assistd *assistd, struct survey *survey)
{
	u64 sum = BYTES_FNV64_BASIS;
	int done = 0;

	for (int i = 0; i < survey->count; i++)
		sum = bytes_fnv64(sum, &survey->socket[i].inode, sizeof(survey->socket[i].inode));
	for (struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (p->udp_surveyed == sum || !is_surveyed(p))
			continue;
		if (done++ == PACKAGES_PER_ROUND)
			return true;
		package_survey(p, survey);
		p->udp_surveyed = sum;
	}
	return false;
}

/* Return: as above. A kernel without udp_diag gives no list, and nothing is reported. */
static bool round_make(struct assistd *assistd)
{
	struct udp_socket *list = NULL;
	int count = udp_servers_list(&list);
	struct survey survey = { .socket = list, .count = count,
				 .verdict = count < 0 ? NULL : malloc((size_t)count + 1) };
	bool more = survey.verdict && packages_survey(assistd, &survey);

	free(survey.verdict);
	free(list);
	return more;
}

static sd_event_source *timer;

static int round_due(sd_event_source *source, u64 usec, void *data)
{
	struct assistd *assistd = data;
	const struct assistd_package *package = assistd->packages;

	while (package && !is_surveyed(package))
		package = package->next;
	if (!package) {
		timer = sd_event_source_disable_unref(timer);
		return 0;
	}
	sd_event_source_set_time_relative(source, round_make(assistd) ? SOON_US : ROUND_US);
	return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

void assistd_udp_survey_start(struct assistd_package *package)
{
	package->udp_surveyed = 0;
	if (!timer && is_surveyed(package))
		sd_event_add_time_relative(package->assistd->event, &timer, CLOCK_BOOTTIME, SOON_US,
					   ACCURACY_US, round_due, package->assistd);
}
