// SPDX-License-Identifier: GPL-2.0-or-later
/* cmdo: run a command on all nodes. */
#include "cmd_remote_run.h"

#define LINE_SIZE	(64 * 1024)

static const struct cmd_help help = {
	.usage = "[-n NODE]... [-t SECONDS] PROGRAM [ARGUMENT]...",
	.text =
	"Runs a command as root on all nodes, up to 16 at a time, as cmexec does on one. Each\n"
	"line of its output begins with the node's name. Nodes on which it fails, or that do not\n"
	"answer, are named at the end. Only root may use it.\n\n"
	"  -n NODE     only on this node; may be repeated\n"
	"  -t SECONDS  end the command after this time\n\n"
	"Exit status: 0 it has succeeded on each node; 1 it has not; 2 wrong options.\n",
	.examples =
	"  cmdo uname -r\n"
	"  cmdo -n n2 -n n3 'systemctl disable --now nginx && mkdir -p /srv/web'\n",
};

struct work {
	struct remote remote;
	struct remote_run run;
	int code[CONF_NODES_MAX];
};

/* The unfinished line of each stream. */
struct lines {
	const char *node;
	size_t used[2];
	char text[2][LINE_SIZE];
};

static int line_print(struct lines *lines, int fd)
{
	FILE *out = fd == 1 ? stdout : stderr;
	int err;

	flockfile(out);
	fprintf(out, "%s: ", lines->node);
	fwrite(lines->text[fd - 1], 1, lines->used[fd - 1], out);
	err = fputc('\n', out) < 0 || fflush(out) ? -errno : 0;
	funlockfile(out);
	lines->used[fd - 1] = 0;
	return err;
}

static int take(void *arg, int fd, const char *data, size_t size)
{
	struct lines *lines = arg;
	int err = 0;

	for (size_t i = 0; i < size && !err; i++) {
		if (data[i] == '\n' || lines->used[fd - 1] == LINE_SIZE)
			err = line_print(lines, fd);
		if (data[i] != '\n')
			lines->text[fd - 1][lines->used[fd - 1]++] = data[i];
	}
	return err;
}

static void on_node(struct remote_node *node, void *arg)
{
	struct lines lines = { .node = node->name };
	struct work *work = arg;
	struct remote_run run = work->run;

	run.take = take;
	run.arg = &lines;
	work->code[node - work->remote.node] = remote_run(node, &run);
	for (int fd = 1; fd <= 2; fd++)
		if (lines.used[fd - 1])
			line_print(&lines, fd);
}

static int execute(struct work *work)
{
	int result = CMD_OK;

	remote_signals_catch();
	remote_in_parallel(&work->remote, on_node, work);
	remote_signals_obey();
	remote_each_chosen(&work->remote, node) {
		int code = work->code[node - work->remote.node];

		if (code > 0)
			cmd_error("node %s: exit status %d", node->name, code);
		else if (code && code != -EPIPE)
			remote_complain(node);
		if (code)
			result = CMD_FAILED;
	}
	return result;
}

int cmdo_main(int argc, char **argv)
{
	static struct work work;
	struct remote_names names = { 0 };
	int option, code = CMD_OK;

	while (!code && (option = cmd_option(argc, argv, "+n:t:", NULL, &help)) != -1)
		code = option == 'n' ? remote_names_add(&names, optarg) :
		       remote_timeout_parse(optarg, &work.run.timeout_s);
	if (code || optind == argc)
		return code ?: cmd_usage_error("name a command");
	work.run.argv = argv + optind;
	code = remote_open(&work.remote, &names) ?: execute(&work);
	remote_close(&work.remote);
	return code;
}
