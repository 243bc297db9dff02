/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The containers of a unit or agent that runs Docker Compose: recipe-compose.rst. */
#ifndef CMSERVICE_COMPOSE_H
#define CMSERVICE_COMPOSE_H

#include "cmservice.h"

#include <conf/conf_compose.h>

/**
 * struct compose - a project of Compose
 * @file: the name of its file in @directory; "": one of the default names
 * @path: the file that was read; "": none can be read now
 * @policy: a restart policy in that file; NULL: none
 * @running: a container that service_compose_look() has found
 */
struct compose {
	char directory[BASE_PATH_MAX], file[BASE_PATH_MAX], path[BASE_PATH_MAX];
	char name[CONF_COMPOSE_NAME_SIZE], running[CONF_COMPOSE_NAME_SIZE];
	const char *policy;
};

/* Return: the service runs all of one known project, which is now in @compose. */
bool service_compose_find(const struct service *service, struct compose *compose);
/* Does a container of the project run? */
enum service_sight service_compose_look(struct compose *compose);

#endif
