/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this node's crash dumps say. */
#ifndef CMCLCONFD_CRASH_H
#define CMCLCONFD_CRASH_H

#include "cmclconfd.h"

/* "crash" {since, until} -> cmcrash's reading of the first dump written then; ENOENT: none. */
void clconfd_crash(struct ipc_request *request, json_t *args, void *arg);

/**
 * clconfd_crash_find - the first dump that was written in [from, to], seconds since 1970
 * @directory: as /var/crash, with a directory for each dump
 * Return: false: there is none.
 */
bool clconfd_crash_find(const char *directory, s64 from, s64 to, char *path, size_t size);

/* From what cmcrash --json prints to the answer; NULL: it is not that. Drops @report. */
json_t *clconfd_crash_answer(const char *file, json_t *report);

#endif
