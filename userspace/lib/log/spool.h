/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The spool carries the events that the record of incidents needs from cmlogd to cmclconfd. One
 * copy is in /run/tocsin, which works without a disk. The other is in /var/lib/tocsin, and
 * outlasts a reset. A line is
 *
 *	<wall clock, us> <boot> tocsin-event: ...;
 *
 * A second spool has the events with quotations, as plain lines; see event_redact.h.
 */
#ifndef TOCSIN_SPOOL_H
#define TOCSIN_SPOOL_H

#include "core_env.h"

#define SPOOL_NAME	"events"
#define SPOOL_QUOTES	"quotes"
/* A file of that size gets the suffix, and replaces the one before it. */
#define SPOOL_BYTES	(1024 * 1024)
#define SPOOL_SUFFIX	".old"

bool spool_wants(const char *what);

/**
 * spool_append - add whole lines, up to SPOOL_BYTES, to a file that only its owner can read
 * @sync: wait until they are on the disk
 * Return: 0, or -errno with none of them added.
 */
int spool_append(const char *directory, const char *name, const char *lines, size_t size,
		 bool sync);

/* Return: the text of both files, which the caller frees; NULL without memory. */
char *spool_read(const char *directory, const char *name);

#endif
