/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the members' cmclconfd know of a drill: who leads it, its steps, and its result. */
#ifndef TOCSIN_CMD_DRILL_RECORD_H
#define TOCSIN_CMD_DRILL_RECORD_H

#include "cmd_drill.h"

/*
 * Reads the package's last drill. With @lead no other drill can begin until this process and its
 * children have ended. Return: CMD_OK, or CMD_FAILED after a message.
 */
int drill_record_open(struct drill *drill, bool lead);
/* Announces the incident that comes within @limit_s. @service may be NULL. */
void drill_mark(struct drill *drill, const char *action, const char *node, const char *service,
		unsigned int limit_s);
void drill_mark_end(struct drill *drill);
/* @result: NULL keeps the last one. Unless @restored, cmdrill --restore finds what to put back. */
void drill_record_save(struct drill *drill, const char *result, bool restored);

#endif
