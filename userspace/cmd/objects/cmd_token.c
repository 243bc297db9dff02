// SPDX-License-Identifier: GPL-2.0-or-later
/* A change is made in this node's files, and cmclconfd takes it to the others. */
#include "cmd_token.h"
#include "cmd.h"

#include <base/base_json.h>
#include <ipc/ipc.h>
#include <ipc/ipc_bytes.h>
#include <ipc/token.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define SHARE_NS	(120 * BASE_NS_PER_S)
#define FIRST_USER	"admin"

static const char *file(void)
{
	return cmd_path(CMD_ETC, TOKEN_FILE);
}

/* ---- the other nodes ---- */

/* Return: the nodes of the answer to "share-tokens", which the caller drops; or NULL. */
static json_t *share(bool warn)
{
	const struct ipc_call call = { .op = "share-tokens", .timeout_ns = SHARE_NS };
	json_auto_t *reply = NULL;
	int err;

	if (geteuid() || access(cmd_path(CMD_ETC, "cmclconfig"), F_OK))
		return NULL;
	err = ipc_call_path(cmd_path(CMD_RUN, "cmclconfd.sock"), &call, &reply);
	if (err && warn)
		cmd_error("warning: the other nodes may have other tokens: this node's cmclconfd: "
			  "%s; cmom token list tries again",
			  json_string_value(reply) ?: strerror(-err));
	return err ? NULL : json_incref(json_object_get(reply, "nodes"));
}

/* Names the nodes that were not reached. @removed: NULL, or the user whose tokens were */
static void laggards_tell(const json_t *nodes, const char *removed)
{
	const json_t *node;
	size_t i;

	json_array_foreach(nodes, i, node) {
		const char *name = base_json_text(node, "name");
		const char *error = base_json_text_or(node, "error", NULL);

		if (error && removed)
			cmd_error("warning: node %s may accept %s's tokens until it reaches "
				  "another node: %s", name, removed, error);
		else if (error)
			cmd_error("warning: node %s may have other tokens until it reaches "
				  "another node: %s", name, error);
	}
}

static void spread(const char *removed)
{
	json_auto_t *nodes = share(true);

	laggards_tell(nodes, removed);
}

/* @user: NULL: anybody */
static bool others_have(const json_t *nodes, const char *user)
{
	char name[TOKEN_USER_MAX];
	const json_t *node, *one;
	size_t i, j;

	json_array_foreach(nodes, i, node)
		json_array_foreach(json_object_get(node, "users"), j, one)
			if (!user || (ipc_bytes_text(one, name, sizeof(name)) &&
				      !strcmp(name, user)))
				return true;
	return false;
}

static bool is_user(const struct token_entry *entries, int count, const char *user)
{
	for (int i = 0; i < count; i++)
		if (!strcmp(entries[i].user, user))
			return true;
	return false;
}

/* Names the tokens that hold on one other node only (token.h), lest they be overlooked. */
static void strangers_tell(const json_t *nodes, const struct token_entry *entries, int count)
{
	char user[TOKEN_USER_MAX];
	const json_t *node, *one;
	size_t i, j;

	json_array_foreach(nodes, i, node)
		json_array_foreach(json_object_get(node, "users"), j, one)
			if (ipc_bytes_text(one, user, sizeof(user)) && token_user_ok(user) &&
			    !is_user(entries, count, user))
				cmd_error("node %s has a token of its own for %s",
					  base_json_text(node, "name"), user);
}

/* ---- commands; each learns first what the others know, so that its change is the newest ---- */

static int add(const char *user)
{
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX] = "out of memory";

	json_decref(share(false));
	if (token_add(file(), user, token, error))
		return cmd_error("%s", error);
	spread(NULL);
	printf("%s\n", token);
	if (fflush(stdout))
		return CMD_FAILED;
	fprintf(stderr, "This is %s's token; it is shown only now. Give it to nobody else.\n"
		"A role counts on a workstation only if its USER_HOST is that host's address or\n"
		"ANY_SERVICEGUARD_NODE; see tocsin help USER_HOST.\n", user);
	return CMD_OK;
}

static int drop(const char *user)
{
	char error[TOKEN_ERROR_MAX] = "out of memory";
	json_auto_t *nodes = share(false);
	int count = token_remove(file(), user, error);

	if (count < 0)
		return cmd_error("%s", error);
	if (token_user_ok(user))
		spread(user);
	if (count || others_have(nodes, user))
		return CMD_OK;
	return cmd_error("%s has no token; cmom token list shows all", user);
}

static int list(void)
{
	char error[TOKEN_ERROR_MAX] = "out of memory";
	json_auto_t *nodes = share(true);
	struct token_entry *entries;
	int count = token_read(file(), &entries, error);

	if (count < 0)
		return cmd_error("%s", error);
	if (count)
		printf("%-24s %s\n", "USER", "MADE");
	for (int i = 0; i < count; i++)
		printf("%-24s %s\n", entries[i].user, entries[i].day);
	fflush(stdout);
	strangers_tell(nodes, entries, count);
	laggards_tell(nodes, NULL);
	free(entries);
	return CMD_OK;
}

int token_first(const char *user)
{
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX] = "out of memory";
	json_auto_t *nodes = share(false);
	struct token_entry *entries;
	int count = token_read(file(), &entries, error);
	bool found = user ? is_user(entries, count, user) : count > 0;

	free(entries);
	if (count < 0)
		return cmd_error("%s", error);
	if (found || others_have(nodes, user)) {
		puts("There are tokens already; cmom token add USER makes another.");
		return CMD_OK;
	}
	if (token_add(file(), user ?: FIRST_USER, token, error))
		return cmd_error("%s", error);
	spread(NULL);
	printf("Log in with this user, and the token as password. It is shown only now.\n"
	       "  user:  %s\n  token: %s\n", user ?: FIRST_USER, token);
	return fflush(stdout) ? CMD_FAILED : CMD_OK;
}

int token_command(int argc, char **argv)
{
	if (argc == 1 && !strcmp(argv[0], "list"))
		return list();
	if (argc == 2 && !strcmp(argv[0], "add"))
		return add(argv[1]);
	if (argc == 2 && !strcmp(argv[0], "remove"))
		return drop(argv[1]);
	return cmd_usage_error("say token list, token add USER or token remove USER");
}
