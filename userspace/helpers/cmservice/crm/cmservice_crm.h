/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker's tools for agents (agent-tools.rst): options, errors and the caller. */
#ifndef CMSERVICE_CRM_H
#define CMSERVICE_CRM_H

/* Pacemaker's exit codes. */
#define CRM_EX_ERROR		1
#define CRM_EX_USAGE		64
#define CRM_EX_QUORUM		106
#define CRM_EX_DISCONNECT	102
#define CRM_EX_NOSUCH		105

/* The options that were given, by their short names; "" for one without an argument. */
extern const char *crm_given[128];

/* A variable of the environment; "": it is not set. */
const char *crm_variable(const char *name);
/* Is the caller a promotable service? */
bool crm_is_replica(void);
/* Is a configuration being checked? Nothing is written then. */
bool crm_is_check(void);

/* Prints @text.  Return: @code. */
int crm_fail(int code, const char *text);
/* The same for a limit of Tocsin; the call also goes on the list of problems. */
int crm_refuse(int code, const char *text);
/* Refuses an unknown form.  Return: CRM_EX_USAGE. */
int crm_unsupported(void);

/* Return: the exit code of the tool argv[0]; -1: there is no such tool. */
int crm_tool_run(int argc, char **argv);

#endif
