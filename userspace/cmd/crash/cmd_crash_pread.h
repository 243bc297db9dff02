/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libkdumpfile takes a file descriptor and nothing else, and flattened dumps only from
 * 0.5.2 on.  What it reads from one descriptor is served from here.
 */
#ifndef TOCSIN_CMD_CRASH_PREAD_H
#define TOCSIN_CMD_CRASH_PREAD_H

struct dumpfile;

/**
 * crash_pread_serve - from now on pread() of @fd reads @file
 * @fd: not the one that @file itself reads
 * @file: NULL: no longer
 */
void crash_pread_serve(int fd, const struct dumpfile *file);

#endif
