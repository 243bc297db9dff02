/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output files of commands. */
#ifndef TOCSIN_BASE_SAVE_H
#define TOCSIN_BASE_SAVE_H

#include "base.h"

/**
 * base_file_save - as base_file_write(), for a file that the user of a command has named
 * A link, pipe or device is written to, as by a shell.
 * @mode: 0600, or 0700 for a script
 * @force: without it an existing file is -EEXIST
 */
int base_file_save(const char *path, const void *data, size_t size, mode_t mode, bool force);

/* The last step of that, for a private file @temporary that is complete. The caller removes it. */
int base_file_publish(const char *temporary, const char *path, mode_t mode, bool force);

#endif
