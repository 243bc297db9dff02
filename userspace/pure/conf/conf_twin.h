/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds agents that would run the same thing twice: the same agent with the same parameters, or
 * with the same unique ones, or two that name one address, volume, mount point, container, data
 * directory or guest.
 */
#ifndef TOCSIN_CONF_TWIN_H
#define TOCSIN_CONF_TWIN_H

#include "conf.h"

/* Part of conf_check_new(). */
void conf_check_twins(const struct conf *conf, const struct conf *old, struct conf_report *report);

/* Return: the parameters that the meta-data of @agent call unique, with a blank between them. */
typedef const char *(*conf_unique_t)(void *arg, const char *agent);

/* The rest of that check, on a node that can ask the agents. */
void conf_check_twins_unique(const struct conf *conf, const struct conf *old, conf_unique_t unique,
			     void *arg, struct conf_report *report);

#endif
