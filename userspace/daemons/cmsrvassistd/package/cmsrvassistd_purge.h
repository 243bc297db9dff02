/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The node is excluded: all packages end while its gates are still shut (membership.rst, rule 35).
 * Their processes are killed, and then stopped as after a crash. Whatever fails, cmcld resets the
 * node.
 */
#ifndef CMSRVASSISTD_PURGE_H
#define CMSRVASSISTD_PURGE_H

#include "cmsrvassistd.h"

/* Kills the processes, frozen or not. Return: false if the purge has failed. */
bool assistd_purge_kill(struct assistd *assistd);
/* Then takes the packages' steps down, and answers cmcld when nothing is left. */
void assistd_purge_begin(struct assistd *assistd);

#endif
