// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the verb, or the command by the name it was called with. */
#include "cmd.h"
#include "cmd_verb.h"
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
#define COLUMNS 80

static void verbs_list(FILE *out)
{
	fprintf(out, "usage: tocsin VERB [OPTION...] [NAME...]\n       tocsin COMMAND [OPTION...]\n"
		"       COMMAND [OPTION...]\n\n"
		"Administers a Tocsin cluster.\n\nVerbs, each a short way to call a command:\n");
	for (const struct cmd_verb *verb = cmd_verbs; verb->name; verb++)
		fprintf(out, "  %-14s %s\n", verb->name, verb->summary);
}

static int help(void)
{
	verbs_list(stdout);
	for (size_t i = 0; i < COMMANDS; i++) {
		if (commands[i].name)
			printf("  %-14s %s\n", commands[i].name, commands[i].summary);
		else
			printf("\n%s:\n", commands[i].summary);
	}
	printf("\ntocsin VERB --help and COMMAND --help say more, with examples.\n");
	return CMD_OK;
}

/* The commands are only named, so that the verbs stay on the screen. */
static int brief_help(void)
{
	int column = COLUMNS;

	verbs_list(stderr);
	fprintf(stderr, "\nCommands, which tocsin help explains:");
	for (size_t i = 0; i < COMMANDS; i++) {
		if (!commands[i].name)
			continue;
		if (column + (int)strlen(commands[i].name) >= COLUMNS)
			column = fprintf(stderr, "\n ");
		column += fprintf(stderr, " %s", commands[i].name);
	}
	fputc('\n', stderr);
	return CMD_USAGE;
}

static int run(int argc, char **argv)
{
	const struct cmd_verb *verb = cmd_verb_find(argv[0]);

	if (verb)
		return cmd_verb_run(verb, argc, argv, run);
	for (size_t i = 0; i < COMMANDS; i++) {
		if (commands[i].name && !strcmp(commands[i].name, argv[0])) {
			cmd_name = commands[i].name;
			cmd_workdir_begin();
			return commands[i].main(argc, argv);
		}
	}
	cmd_error("there is no command '%s'", argv[0]);
	return brief_help();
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
			return brief_help();
		if (argc == 2 && !strcmp(argv[0], "help") && strcmp(argv[1], "help")) {
			argv[0] = argv[1];
			argv[1] = (char *)"--help";
		}
		if (!strcmp(argv[0], "help") || !strcmp(argv[0], "--help") ||
		    !strcmp(argv[0], "-h"))
			return help();
		if (!strcmp(argv[0], "--version"))
			argv[0] = (char *)"cmversion";
	}
	code = run(argc, argv);
	if ((fflush(stdout) || ferror(stdout)) && code == CMD_OK && !cmd_workdir_has_writer())
		return reader_has_left() ? CMD_FAILED :
		       cmd_error("writing the output failed: it is incomplete");
	return code;
}
