// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_interrupt.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#include <base/base_json.h>

static void warn(int number)
{
	static const char text[] =
		"\nInterrupted; a halt that has begun goes on. If the halt fails,\n"
		"recovery_policy automatic may reset the node. To prevent that, run\n"
		"cmhaltpkg PACKAGE and let it finish.\n";

	(void)!write(STDERR_FILENO, text, sizeof(text) - 1);
	signal(number, SIG_DFL);
	raise(number);
}

static bool halts(const struct ipc_call *call)
{
	static const char *const ops[] = {
		"haltpkg", "movepkg", "restartpkg", "standby", "leave", "haltcl",
	};
	const json_t *args = call->args;
	const char *op = call->op;

	/* A request for another node is wrapped for each daemon that passes it on. */
	for (; !strcmp(op, "node-call") || !strcmp(op, "cmcld");
	     args = json_object_get(args, "args"))
		op = base_json_text(args, "op");
	for (size_t i = 0; i < sizeof(ops) / sizeof(ops[0]); i++)
		if (!strcmp(op, ops[i]))
			return true;
	return false;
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
	if (halts(call))
		handler_replace(SIG_DFL, warn);
}

void cmd_interrupt_end(void)
{
	handler_replace(warn, SIG_DFL);
}
