/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The agent's promote.  An agent with the action await-promote is started during the takeover
 * wait (package-manager.rst, Preparing a promotion).
 */
#ifndef CMSERVICE_PROMOTE_H
#define CMSERVICE_PROMOTE_H

#include "cmservice.h"

bool replica_promote_is_preparable(struct service *service);
/* Prepares what it can for the replica of @path, and waits at @gate.  Return: has it opened? */
bool replica_promote_await(struct service *service, const char *path, int gate);
/* Under the lock.  Return: as service_agent_call(). */
int replica_promote_call(struct service *service);

#endif
