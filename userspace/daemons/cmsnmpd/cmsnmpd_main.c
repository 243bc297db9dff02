// SPDX-License-Identifier: GPL-2.0-or-later
/* cmsnmpd: options. It keeps nothing that its end could harm: a signal ends it at once. */
#include "cmsnmpd.h"

#include <base/base_log.h>
#include <base/base_notify.h>
#include <base/version.h>

#include <getopt.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static void usage(FILE *out)
{
	fprintf(out,
		"usage: cmsnmpd [--etc DIR] [--run DIR]\n"
		"Reports the cluster to snmpd: tables and traps (AgentX).\n"
		"  --etc DIR   directory of the configuration (default /etc/tocsin)\n"
		"  --run DIR   directory of cmcld's socket (default /run/tocsin)\n"
		"Settings, in " SNMPD_OPTIONS_FILE " of the configuration, one a line:\n"
		"  MIB_ROOT=NUMBERS       root OID of Tocsin's own MIB\n"
		"                         (default 1.3.6.1.4.1.8072.9999.9999.5300)\n"
		"  AGENTX_SOCKET=ADDRESS  of snmpd (default /var/agentx/master)\n"
		"  TRAPS=WHO              coordinator (default): it alone reports, and its\n"
		"                         successor repeats the packages' last 5 s; all: each\n"
		"                         node reports what it sees; none\n"
		"  SNMPD_RETRY_S=SECONDS  between attempts to reach snmpd (default 5)\n"
		"Example: systemctl status tocsin-cmsnmpd\n");
}

static int arguments_take(struct snmpd_options *options, int argc, char **argv)
{
	static const struct option longs[] = {
		{ "etc", required_argument, NULL, 'e' },
		{ "run", required_argument, NULL, 'r' },
		{ "help", no_argument, NULL, 'h' },
		{ "version", no_argument, NULL, 'V' },
		{ }
	};
	int c;

	while ((c = getopt_long(argc, argv, "h", longs, NULL)) != -1) {
		if (c == 'h') {
			usage(stdout);
			exit(0);
		}
		if (c == 'V')
			exit(puts(TOCSIN_VERSION) < 0);
		if (c == 'e')
			options->etc = optarg;
		else if (c == 'r')
			options->run = optarg;
		else
			return -EINVAL;
	}
	return optind == argc ? 0 : -EINVAL;
}

int main(int argc, char **argv)
{
	static struct snmpd_options options;
	static char name[256];
	char error[SNMPD_ERROR_MAX];
	int fd, err;

	base_log_start("cmsnmpd", BASE_LOG_INFO);
	snmpd_options_init(&options);
	if (arguments_take(&options, argc, argv)) {
		usage(stderr);
		return 2;
	}
	if (snmpd_options_load(&options, error)) {
		base_log(BASE_LOG_CRITICAL, "%s", error);
		return 2;
	}
	if (gethostname(name, sizeof(name) - 1))
		return 1;
	name[strcspn(name, ".")] = '\0';
	options.node = name;
	signal(SIGPIPE, SIG_IGN);
	fd = snmpd_board_open();
	err = fd < 0 ? fd : snmpd_watch_start(&options);
	if (err) {
		base_log(BASE_LOG_CRITICAL, "cannot start: %s", strerror(-err));
		return 1;
	}
	base_notify("READY=1");
	snmpd_agent_run(&options, fd);
	return 1;
}
