// SPDX-License-Identifier: GPL-2.0-or-later
/* The output and the end of a command, with the name of its node. */
#include "cmd_remote_run.h"

#define LINE_SIZE	(64 * 1024)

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

int remote_run_lines(struct remote_node *node, const struct remote_run *run)
{
	struct lines lines = { .node = node->name };
	int code = remote_run(node, &(struct remote_run){
		.argv = run->argv, .timeout_s = run->timeout_s, .take = take, .arg = &lines });

	for (int fd = 1; fd <= 2; fd++)
		if (lines.used[fd - 1])
			line_print(&lines, fd);
	return code;
}

int remote_run_judge(const struct remote_node *node, int code)
{
	if (code > 0)
		cmd_error("node %s: exit status %d", node->name, code);
	else if (code && code != -EPIPE)
		remote_complain(node);
	return code ? CMD_FAILED : CMD_OK;
}
