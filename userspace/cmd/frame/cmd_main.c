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
static const struct command {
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

static void verbs_list(FILE *out)
{
	for (const struct cmd_verb *verb = cmd_verbs; verb->name; verb++)
		fprintf(out, "  %-14s %s\n", verb->name, verb->summary);
}

static int help(void)
{
	printf("usage: tocsin VERB [OPTION...] [NAME...]\n       tocsin help [NAME]\n"
	       "       tocsin COMMAND [OPTION...]\n       COMMAND [OPTION...]\n\n"
	       "Administers a Tocsin cluster.\n\nVerbs, each a short way to call a command:\n");
	verbs_list(stdout);
	for (size_t i = 0; i < COMMANDS; i++) {
		if (commands[i].name)
			printf("  %-14s %s\n", commands[i].name, commands[i].summary);
		else
			printf("\n%s:\n", commands[i].summary);
	}
	printf("\ntocsin help NAME explains a verb, command, problem, keyword or event. The names\n"
	       "problems, keywords and events list those.\n");
	return CMD_OK;
}

/* Leaves out the commands, so that the verbs stay on the screen. */
static int brief_help(void)
{
	fprintf(stderr, "usage: tocsin VERB [OPTION...] [NAME...]\n\n");
	verbs_list(stderr);
	fprintf(stderr, "\ntocsin help NAME explains a verb, problem, keyword or event.\n"
		"tocsin help also lists cmviewcl and the other commands.\n");
	return CMD_USAGE;
}

static const struct command *command_find(const char *name)
{
	for (size_t i = 0; i < COMMANDS; i++)
		if (commands[i].name && !strcmp(commands[i].name, name))
			return &commands[i];
	return NULL;
}

/* For a verb, too: the messages then keep the name that the user has typed. */
static int command_run(int argc, char **argv)
{
	cmd_workdir_begin(argv[0]);
	return command_find(argv[0])->main(argc, argv);
}

static int run(int argc, char **argv);

static int explain(int count, char **names)
{
	const struct cmd_verb *verb;

	if (count > 1)
		return cmd_usage_error("help takes one name");
	if (!count || !strcmp(*names, "help") || **names == '-')
		return help();
	if (command_find(*names))
		return run(2, (char *[]){ *names, (char *)"--help", NULL });
	verb = cmd_verb_find(*names);
	if (verb)
		cmd_verb_run(verb, 2, (char *[]){ *names, (char *)"--help", NULL }, command_run);
	return cmd_verb_explain(*names, verb);
}

static int run(int argc, char **argv)
{
	const struct cmd_verb *verb = cmd_verb_find(argv[0]);
	const struct command *command = command_find(argv[0]);

	if (verb)
		return cmd_verb_run(verb, argc, argv, command_run);
	if (!strcmp(argv[0], "help"))
		return explain(argc - 1, argv + 1);
	if (!command) {
		cmd_error("there is no command '%s'", argv[0]);
		return brief_help();
	}
	cmd_name = command->name;
	return command_run(argc, argv);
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
		if (!strcmp(argv[0], "--help") || !strcmp(argv[0], "-h"))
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
