/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Has cmsrvassistd run each GENERIC_RESOURCE_CMD while this node is a member: from its first view
 * until its packages are halted or detached for a leave.
 */
#ifndef CMCLD_RESOURCE_CMD_H
#define CMCLD_RESOURCE_CMD_H

#include "cmcld.h"

int cmcld_resource_cmd_create(struct cmcld *cmcld);
void cmcld_resource_cmd_destroy(struct cmcld *cmcld);

/* The configuration or the view has changed. */
void cmcld_resource_cmd_changed(struct cmcld *cmcld);
/* For struct cmcld_assist_config. */
void cmcld_resource_cmd_news(void *arg, const struct assist_message *news);
/* cmsetresource -R, for a resource that has a command. */
void cmcld_resource_cmd_forgive(struct cmcld *cmcld, const char *resource);
/* Ask again and again while the node is about to leave. Return: no monitor is waited for. */
bool cmcld_resource_cmd_halted(struct cmcld *cmcld);

#endif
