// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_token.h"
#include "cmd.h"

#include <ipc/token.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>

static int add(const char *path, const char *user)
{
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX] = "out of memory";

	if (token_add(path, user, token, error))
		return cmd_error("%s", error);
	printf("%s\n", token);
	if (fflush(stdout))
		return CMD_FAILED;
	fprintf(stderr, "This is %s's token; it is shown only now. Give it to nobody else.\n",
		user);
	return CMD_OK;
}

static int drop(const char *path, const char *user)
{
	char error[TOKEN_ERROR_MAX] = "out of memory";
	int count = token_remove(path, user, error);

	if (count < 0)
		return cmd_error("%s", error);
	return count ? CMD_OK : cmd_error("%s has no token; cmom token list shows all", user);
}

static int list(const char *path)
{
	char error[TOKEN_ERROR_MAX] = "out of memory";
	struct token_entry *entries;
	int count = token_read(path, &entries, error);

	if (count < 0)
		return cmd_error("%s", error);
	if (count)
		printf("%-24s %s\n", "USER", "MADE");
	for (int i = 0; i < count; i++)
		printf("%-24s %s\n", entries[i].user, entries[i].day);
	free(entries);
	return CMD_OK;
}

int token_command(int argc, char **argv)
{
	const char *path = cmd_path(CMD_ETC, TOKEN_FILE);

	if (argc == 1 && !strcmp(argv[0], "list"))
		return list(path);
	if (argc == 2 && !strcmp(argv[0], "add"))
		return add(path, argv[1]);
	if (argc == 2 && !strcmp(argv[0], "remove"))
		return drop(path, argv[1]);
	return cmd_usage_error("say token list, token add USER or token remove USER");
}
