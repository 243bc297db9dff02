/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a drill has seen of the services on each node, and its warnings. No I/O. */
#ifndef TOCSIN_CMD_DRILL_USAGE_H
#define TOCSIN_CMD_DRILL_USAGE_H

#include "cmd_drill_text.h"

/**
 * struct drill_usage
 * @running: the facts of each node, while the package ran there
 * @needs: what the package is known to use
 * @accepted: the values of --accept
 * @client: there is one; @command: it is the administrator's command, which may use UDP
 * @warnings: objects with kind, object, text, remedy and perhaps command
 * @remarks: texts on what was seen, but is no fault
 */
struct drill_usage {
	const char *package;
	json_t *running, *needs, *accepted;
	bool client, command;
	json_t *warnings, *remarks;
};

/* Does a value of --accept name @object, or a directory above it? */
bool drill_is_accepted(const json_t *accepted, const char *object);
/*
 * Adds a warning, unless one of that kind covers @object already, or @object is accepted.
 * Return: the warning, which still needs its remedy; or NULL, which drill_set() accepts.
 */
json_t *drill_warn(const struct drill_usage *usage, const char *kind, const char *object,
		   const char *format, ...) __attribute__((format(printf, 4, 5)));

#endif
