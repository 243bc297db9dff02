// SPDX-License-Identifier: GPL-2.0-or-later
/* cmexec: run a command on one node. */
#include "cmd_remote_run.h"
#include "cmd_workdir.h"

#define TIMED_OUT	124
#define NOT_RUN		255

static const struct cmd_help help = {
	.usage = "[-o FILE] [-t SECONDS] NODE PROGRAM [ARGUMENT]...",
	.text =
	"Runs a command as root on a node, over the cluster's own connection, and prints its\n"
	"output. The cluster need not run. Only root may use it.\n\n"
	"Several words are a program and its arguments, which no shell reads again. A single\n"
	"word is a line for /bin/sh. The command starts in /, without input or terminal. Ctrl-C\n"
	"ends it. The options may also stand behind NODE.\n\n"
	"If the calling node fails, the command is ended, too; start long work with\n"
	"systemd-run.\n\n"
	"  -o FILE     write the command's standard output to FILE on this node\n"
	"  -t SECONDS  end the command after this time\n\n"
	"Exit status: that of the command; 2 wrong options; 124 ended by -t; 255 the command\n"
	"was not run, or its node was lost.\n",
	.examples =
	"  cmexec n2 systemctl status nginx\n"
	"  cmexec n2 -t 10 'dmesg | tail'\n",
};

static int take(void *arg, int fd, const char *data, size_t size)
{
	FILE *out = fd == 1 ? arg : stderr;

	return fwrite(data, 1, size, out) < size || fflush(out) ? -errno : 0;
}

static int execute(struct remote_node *node, struct remote_run *run, const char *path)
{
	int code;

	run->arg = path ? fopen(path, "we") : stdout;
	if (!run->arg) {
		cmd_error("%s: %s", path, strerror(errno));
		return NOT_RUN;
	}
	cmd_workdir_leave();
	remote_signals_catch();
	code = remote_run(node, run);
	remote_signals_obey();
	if (code < 0 && code != -EPIPE)
		remote_complain(node);
	if (path && fclose(run->arg) && code >= 0)
		code = -cmd_error("%s: %s", path, strerror(errno));
	return code >= 0 ? code : code == -ETIMEDOUT ? TIMED_OUT : NOT_RUN;
}

int cmexec_main(int argc, char **argv)
{
	static struct remote remote;
	struct remote_run run = { .take = take };
	struct remote_names names = { 0 };
	const char *path = NULL;
	int code = NOT_RUN;

	for (;;) {
		int option = cmd_option(argc, argv, "+o:t:", NULL, &help);

		if (option == 'o')
			path = optarg;
		else if (option == 't' && remote_timeout_parse(optarg, &run.timeout_s))
			return CMD_USAGE;
		else if (option == -1 && (names.count || optind == argc))
			break;
		else if (option == -1)
			remote_names_add(&names, argv[optind++]);
	}
	if (optind == argc)
		return cmd_usage_error("name a node and a command");
	run.argv = argv + optind;
	if (!remote_open(&remote, &names))
		remote_each_chosen(&remote, node)
			code = execute(node, &run, path);
	remote_close(&remote);
	return code;
}
