// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the command by the name it was called with. */
#include "cmd.h"
#include "cmd_workdir.h"

#include <poll.h>
#include <string.h>
#include <unistd.h>

#include <lock/lock.h>

/* A row without a name is a heading. */
static const struct {
	const char *name;
	const char *summary;
	int (*main)(int argc, char **argv);
} commands[] = {
#define CMD(name, summary) { #name, summary, name##_main },
#define CMD_GROUP(heading) { NULL, heading, NULL },
#include "cmd_list.h"
#undef CMD_GROUP
#undef CMD
};

#define COMMANDS (sizeof(commands) / sizeof(commands[0]))

static int list(FILE *out)
{
	fprintf(out, "usage: tocsin COMMAND [OPTION...]\n       COMMAND [OPTION...]\n\n"
		"Administers a Tocsin cluster. COMMAND is one of these:\n");
	for (size_t i = 0; i < COMMANDS; i++) {
		if (commands[i].name)
			fprintf(out, "  %-14s %s\n", commands[i].name, commands[i].summary);
		else
			fprintf(out, "\n%s:\n", commands[i].summary);
	}
	fprintf(out, "\nCOMMAND --help says more, with examples.\n");
	return out == stdout ? CMD_OK : CMD_USAGE;
}

static int run(int argc, char **argv)
{
	for (size_t i = 0; i < COMMANDS; i++) {
		if (commands[i].name && !strcmp(commands[i].name, argv[0])) {
			cmd_name = commands[i].name;
			cmd_workdir_begin();
			return commands[i].main(argc, argv);
		}
	}
	fprintf(stderr, "tocsin: there is no command '%s'\n", argv[0]);
	return list(stderr);
}

/* As "head" does when it has enough.  Where SIGPIPE is not ignored, that ends us in silence. */
static bool reader_has_left(void)
{
	struct pollfd out = { .fd = STDOUT_FILENO };

	return poll(&out, 1, 0) == 1 && out.revents & (POLLERR | POLLHUP);
}

int main(int argc, char **argv)
{
	const char *slash = argc ? strrchr(argv[0], '/') : NULL;
	int code;

	if (!argc)
		return CMD_USAGE;
	lock_main(argc, argv);
	if (slash)
		argv[0] = (char *)slash + 1;
	if (!strcmp(argv[0], "tocsin")) {
		argc--;
		argv++;
		if (!argc)
			return list(stderr);
		if (!strcmp(argv[0], "help") || !strcmp(argv[0], "--help") ||
		    !strcmp(argv[0], "-h"))
			return list(stdout);
		if (!strcmp(argv[0], "--version"))
			argv[0] = (char *)"cmversion";
	}
	code = run(argc, argv);
	if ((fflush(stdout) || ferror(stdout)) && code == CMD_OK && !cmd_workdir_has_writer())
		return reader_has_left() ? CMD_FAILED :
		       cmd_error("writing the output failed: it is incomplete");
	return code;
}
