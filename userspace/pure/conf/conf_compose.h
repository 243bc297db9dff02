/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the command lines and files of Docker Compose: recipe-compose.rst. */
#ifndef TOCSIN_CONF_COMPOSE_H
#define TOCSIN_CONF_COMPOSE_H

#include "conf.h"

#define CONF_COMPOSE_NAME_SIZE	256

/* The values of -f and -p; NULL: not given. */
struct conf_compose_options {
	const char *file, *name;
};

/* Return: @argv starts all services of one Compose file, and @options point into @argv. */
bool conf_compose_up_read(char *const *argv, struct conf_compose_options *options);

/* The first restart policy in a Compose file. Return: NULL for none or "no". */
const char *conf_compose_policy(const char *yaml);

/* The project's name: from @given (may be NULL), the text of .env, the file, or its directory. */
void conf_compose_name(const char *given, const char *env, const char *yaml, const char *directory,
		       char name[CONF_COMPOSE_NAME_SIZE]);

#endif
