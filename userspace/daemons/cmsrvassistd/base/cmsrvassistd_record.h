/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSRVASSISTD_RECORD_H
#define CMSRVASSISTD_RECORD_H

#include "cmsrvassistd.h"

/* One structured line to the package's log and the journal. */
void assistd_record(const struct assistd_package *package, const char *what,
		    const char *format, ...) __attribute__((format(printf, 3, 4)));
/* In between, records reach the log only, so that journald takes no CPU from a start. */
void assistd_journal_hold(void);
void assistd_journal_flush(void);
/* Flush with the next record, or when a service has had a moment to load. */
void assistd_journal_linger(sd_event *event);
/* Is the script that a command begins with at fault?  To the log and the journal. */
void assistd_script_look(const struct assistd_package *package, const char *command);
/* Append to the package's log. Return: false if that fails or hangs; the journal says which. */
bool assistd_log_print(const struct assistd_package *package, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* The file for the output of a new process: the package's log if it answers, or else /dev/null. */
const char *assistd_log_usable(const struct assistd_package *package);

/* Open a log for appending, and take away the rights of other users. Return: as open(2). */
int assistd_log_file_open(const char *path);

#endif
