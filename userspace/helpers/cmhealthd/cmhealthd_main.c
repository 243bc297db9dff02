// SPDX-License-Identifier: GPL-2.0-or-later
/* Root reads the state of the replica; a child without privileges talks to the network. */
#include "cmhealthd.h"

#include <grp.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <assist/assist_health.h>
#include <base/base_option.h>
#include <base/child_start.h>

#define NOBODY	65534

static const char usage[] =
	"usage: cmhealthd --replicas PACKAGE [--listen PORT] [--resource NAME] [--lag SIZE]\n"
	"Answers the health checks of load balancers for a replicated database.\n"
	"It is the service of the package that tocsin make --checks-of writes.\n"
	"  --replicas PACKAGE  the package of the replicas\n"
	"  --listen PORT       serve HTTP on this port; also ADDRESS:PORT\n"
	"  --resource NAME     set this generic resource up where a read-only address may be\n"
	"  --lag SIZE          the largest lag for that and for /readiness; default: 16MB\n"
	"Example: curl -i http://n1:8008/primary   # 200 on the primary, 503 elsewhere\n";

static int listener, ends[2];

static int fail(const char *what, int error)
{
	fprintf(stderr, "cmhealthd: %s: %s\n", what, strerror(error));
	return 1;
}

static bool listener_open(union assist_listen *address)
{
	const int yes = 1, no = 0;

	listener = socket(address->any.sa_family, SOCK_STREAM | SOCK_NONBLOCK, 0);
	/* The kernel may have no IPv6. */
	if (listener < 0 && IN6_IS_ADDR_UNSPECIFIED(&address->six.sin6_addr)) {
		address->any.sa_family = AF_INET;
		listener = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
	}
	if (listener < 0)
		return false;
	setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes));
	setsockopt(listener, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof(no));
	return !bind(listener, &address->any, sizeof(*address)) && !listen(listener, SOMAXCONN);
}

static int server_run(const void *unused)
{
	int err;

	close(ends[0]);
	if (setgroups(0, NULL) || setgid(NOBODY) || setuid(NOBODY) ||
	    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))
		return fail("cannot become the user nobody", errno);
	err = health_serve(listener, ends[1]);
	return err ? fail("cannot serve HTTP", -err) : 1;
}

static int server_start(const char *place)
{
	union assist_listen address;
	pid_t pid;

	if (!assist_listen_read(place, &address))
		return fail(ASSIST_LISTEN_FORM, EINVAL);
	if (!listener_open(&address)) {
		fprintf(stderr, "cmhealthd: cannot listen on %s: %m; ss -ltnp lists the ports in "
			"use\n", place);
		return 1;
	}
	pid = child_start(&(struct child_setup){ 0 }, server_run, NULL);
	close(listener);
	close(ends[1]);
	return pid < 0 ? fail("cannot start its server", -pid) : 0;
}

int main(int argc, char **argv)
{
	const char *package = NULL, *place = NULL, *resource = NULL, *lag = "16MB";
	const struct base_option known[] = {
		{ "replicas", &package, NULL },
		{ "listen", &place, NULL },
		{ "resource", &resource, NULL },
		{ "lag", &lag, NULL },
		{ }
	};
	int err, code = base_options_read(argc, argv, known, usage);
	u64 lag_max;
	char byte;

	if (code >= 0)
		return code;
	if (!package || (!place && !resource)) {
		fputs(usage, stderr);
		return 2;
	}
	if (!assist_lag_read(lag, &lag_max))
		return fail(ASSIST_LAG_FORM, EINVAL);
	if (socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends))
		return fail("socketpair", errno);
	if (place && server_start(place))
		return 1;
	err = health_watch(package, resource, lag_max);
	if (err)
		return fail("cannot start a thread", -err);
	while (read(ends[0], &byte, 1) == 1) {
		struct health health = health_look();

		send(ends[0], &health, sizeof(health), MSG_NOSIGNAL);
	}
	fputs("cmhealthd: its server has ended\n", stderr);
	return 1;
}
