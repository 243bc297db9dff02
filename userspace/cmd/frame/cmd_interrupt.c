// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_interrupt.h"
#include "cmd.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <base/base_json.h>
#include <conf/conf_migration.h>
#include <installed/installed_conf.h>

#define HALT	"\nInterrupted; a halt that has begun goes on. If the halt fails, no node is\n" \
		"reset, and the package is down until a stop succeeds; see tocsin status -v.\n"
#define BOTH	HALT "A live migration goes on, too; tocsin stop would shut its guest down.\n"
#define MIGRATION "\nInterrupted; a live migration that has begun goes on. tocsin status -v\n" \
		"shows its progress and its result.\n"

static const char *volatile warning;

static void warn(int number)
{
	(void)!write(STDERR_FILENO, warning, strlen(warning));
	signal(number, SIG_DFL);
	raise(number);
}

/* @name: of the package that moves; NULL: any may. */
static const char *move_warning(const char *name)
{
	const char *reason, *text = HALT;
	struct conf *conf;

	if (installed_conf_load(cmd_path(CMD_ETC, "cmclconfig"), &conf, &reason))
		return BOTH;
	for (u16 i = 0; i < conf->package_count; i++)
		if ((!name || !strcmp(name, conf->package[i].name)) &&
		    conf_migrates(conf, &conf->package[i]))
			text = name ? MIGRATION : BOTH;
	free(conf);
	return text;
}

/* Return: NULL if @call neither halts nor moves. */
static const char *warning_of(const struct ipc_call *call)
{
	const json_t *moves = json_object_get(call->args, "moves");
	const char *op = call->op;

	if (!strcmp(op, "movepkg"))
		return move_warning(base_json_text(call->args, "package"));
	if (json_array_size(moves) == 1)
		return move_warning(base_json_text(json_array_get(moves, 0), "package"));
	if (moves || !strcmp(op, "standby") || !strcmp(op, "leave"))
		return move_warning(NULL);
	if (!strcmp(op, "haltpkg") || !strcmp(op, "restartpkg") || !strcmp(op, "haltcl"))
		return HALT;
	return NULL;
}

/* A signal that is ignored or has another handler stays so. */
static void handler_replace(sighandler_t from, sighandler_t to)
{
	struct sigaction now;

	if (!sigaction(SIGINT, NULL, &now) && now.sa_handler == from)
		signal(SIGINT, to);
}

void cmd_interrupt_begin(const struct ipc_call *call)
{
	const char *text = warning_of(call);

	if (!text)
		return;
	warning = text;
	handler_replace(SIG_DFL, warn);
}

void cmd_interrupt_end(void)
{
	handler_replace(warn, SIG_DFL);
}
