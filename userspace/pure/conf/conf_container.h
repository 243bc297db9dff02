/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recognises containers of Docker and Podman in agents and command lines: containers.rst. */
#ifndef TOCSIN_CONF_CONTAINER_H
#define TOCSIN_CONF_CONTAINER_H

#include "conf.h"

enum conf_container_verb {
	CONF_CONTAINER_NONE,
	CONF_CONTAINER_CREATE,
	CONF_CONTAINER_RUN,
	CONF_CONTAINER_START,
	CONF_CONTAINER_COMPOSE,
};

/**
 * struct conf_container_command - a command that creates or starts a container
 * @engine: "docker" or "podman"
 * @policy: the restart policy that it sets; NULL: none
 * @leading: the text begins with the engine's program
 * @last: its last word, which after "start" is the name of the container
 */
struct conf_container_command {
	enum conf_container_verb verb;
	const char *engine, *policy;
	bool leading;
	char last[128];
};

/* Find the next such command in shell text, and move @text behind it. Return: false at the end. */
bool conf_container_command_next(const char **text, struct conf_container_command *command);

/* The restart policy that these options of "docker run" set. Return: NULL for none or "no". */
const char *conf_container_policy(const char *options);

/* Part of conf_check_new(). */
void conf_check_containers(const struct conf *conf, const struct conf *old,
			   struct conf_report *report);

#endif
