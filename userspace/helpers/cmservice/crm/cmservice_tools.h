/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How an agent finds Pacemaker's tools, and what the tools leave for cmservice. */
#ifndef CMSERVICE_TOOLS_H
#define CMSERVICE_TOOLS_H

#include "cmservice.h"

/* The socket of cmcld; empty while a configuration is checked. */
#define TOOLS_SOCKET_VARIABLE	"TOCSIN_SOCKET"

/* Sets the variables for one action of any agent.  Return: 0 or -ENOMEM. */
int service_tools_export(const struct service *service, const char *action, bool periodic);

/* The functions below take the service from these variables, so they also work in a tool. */

/* The path of @name in the directory of cmcld's socket. */
void service_tools_path(const char *name, char path[BASE_PATH_MAX]);
/* Puts @call on the list of problems. */
void service_tools_call_save(const char *call);
/* Makes the next monitor of the service fail.  Return: 0 or -errno. */
int service_tools_failure_save(void);
/* Return: was that asked for since the last call? */
bool service_tools_failure_take(void);

#endif
