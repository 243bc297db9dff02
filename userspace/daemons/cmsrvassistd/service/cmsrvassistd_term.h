/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A script's stop may only signal its daemon, which then needs time to save its data. */
#ifndef CMSRVASSISTD_TERM_H
#define CMSRVASSISTD_TERM_H

#include "cmsrvassistd.h"

/*
 * The step at hand has ended with @outcome. If it was the stop of a script, end the processes of
 * that script's start: with SIGTERM, and later with SIGKILL.
 * Return: true if the halt waits for them, and then goes on with @outcome.
 */
bool assistd_term_awaits(struct assistd_package *package, enum pkg_outcome outcome);

#endif
