/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes both copies of each spool (log/spool.h). A disk that hangs delays only its own copy. */
#ifndef CMLOGD_SPOOL_H
#define CMLOGD_SPOOL_H

#include <log/logring.h>

/* Return: 0 or -errno. Without it the other functions do nothing. */
int cmlogd_spool_start(const char *run, const char *state);
void cmlogd_spool_put(const struct logring_record *record);
/* Waits a few seconds at most until all is written. */
void cmlogd_spool_stop(void);

#endif
