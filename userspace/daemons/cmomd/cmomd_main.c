// SPDX-License-Identifier: GPL-2.0-or-later
/* cmomd: options. */
#include "cmomd.h"

#include <status/problem.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <systemd/sd-daemon.h>
#include <base/version.h>
#include <conf/conf_dirs.h>
#include <unistd.h>

#define IDLE_S	60

static int usage(FILE *out)
{
	fprintf(out,
		"usage: cmomd [OPTION...]\n\n"
		"Answers questions about the cluster's objects over HTTP. Started by systemd\n"
		"(tocsin-cmomd.socket), or by inetd with -i. By hand it makes its own socket.\n\n"
		"  -i               serve the connection on standard input, then end\n"
		"  --etc DIR        instead of /etc/tocsin\n"
		"  --run DIR        instead of /run/tocsin\n"
		"  --page DIR       files of the page (default " CONF_DIR_DATA "/page)\n"
		"  --log FILE       of all requests (default /var/log/tocsin/cmomd.log)\n"
		"  --node NAME      name of this node instead of the host's\n"
		"  --name NAME,...  names of this host with a dot that its certificate lacks\n"
		"  --deadline S     longest wait for other nodes (default 2)\n"
		"  --port PORT      serve HTTPS there, too (systemd: tocsin-cmomd-tls.socket)\n"
		"  --problems       print the table of problems, as a page of the manual\n"
		"  --version        print the release\n\n"
		"Example: curl --unix-socket /run/tocsin/cmomd.sock http://node/v1/package\n");
	return out == stdout ? 0 : 2;
}

static int number_read(const char *option, const char *text, u64 max, u64 *out)
{
	if (!base_str_u64(text, 1, max, out))
		return -1;
	fprintf(stderr, "cmomd: %s %s: 1 to %llu is allowed\n", option, text,
		(unsigned long long)max);
	return 2;
}

/* Return: -1 to go on, else the exit code. */
static int option_take(struct omd_options *options, int option)
{
	u64 number = 0;
	int code = -1;

	switch (option) {
	case 'i':
		options->connection = STDIN_FILENO;
		break;
	case 'e':
		options->etc = optarg;
		break;
	case 'r':
		options->run = optarg;
		break;
	case 'P':
		options->page = optarg;
		break;
	case 'l':
		options->log = optarg;
		break;
	case 'n':
		options->node = optarg;
		break;
	case 'N':
		options->names = optarg;
		break;
	case 'd':
		code = number_read("--deadline", optarg, 60, &number);
		options->deadline_ns = number * BASE_NS_PER_S;
		break;
	case 'p':
		code = number_read("--port", optarg, 65535, &number);
		options->tcp = (u16)number;
		break;
	case 'B':
		problem_page_print(stdout);
		code = 0;
		break;
	case 'V':
		puts(TOCSIN_VERSION);
		code = 0;
		break;
	default:
		code = usage(option == 'h' ? stdout : stderr);
	}
	return code;
}

static int read_options(int argc, char **argv, struct omd_options *options)
{
	static const struct option longs[] = {
		{ "etc", required_argument, NULL, 'e' },
		{ "run", required_argument, NULL, 'r' },
		{ "page", required_argument, NULL, 'P' },
		{ "log", required_argument, NULL, 'l' },
		{ "node", required_argument, NULL, 'n' },
		{ "name", required_argument, NULL, 'N' },
		{ "deadline", required_argument, NULL, 'd' },
		{ "port", required_argument, NULL, 'p' },
		{ "problems", no_argument, NULL, 'B' },
		{ "version", no_argument, NULL, 'V' },
		{ "help", no_argument, NULL, 'h' },
		{ }
	};
	int option, code = -1;

	while (code < 0 && (option = getopt_long(argc, argv, "ih", longs, NULL)) != -1)
		code = option_take(options, option);
	return code < 0 && optind < argc ? usage(stderr) : code;
}

int main(int argc, char **argv)
{
	static char name[256];
	struct omd_options options = {
		.etc = "/etc/tocsin", .run = "/run/tocsin", .page = CONF_DIR_DATA "/page",
		.log = "/var/log/tocsin/cmomd.log", .names = "", .deadline_ns = 2 * BASE_NS_PER_S,
		.connection = -1,
	};
	int code;

	base_files_raise();
	base_log_start("cmomd", BASE_LOG_INFO);
	code = read_options(argc, argv, &options);
	if (code >= 0)
		return code;
	if (!options.node) {
		if (gethostname(name, sizeof(name) - 1))
			return 1;
		name[strcspn(name, ".")] = '\0';
		options.node = name;
	}
	if (sd_listen_fds(0) > 0)
		options.idle_ns = IDLE_S * BASE_NS_PER_S;
	else if (options.connection >= 0)
		options.idle_ns = 1;
	return omd_run(&options) ? 1 : 0;
}
