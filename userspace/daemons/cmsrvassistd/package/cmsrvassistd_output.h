/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The last lines of a step that has failed, for cmwhy and the alert. */
#ifndef CMSRVASSISTD_OUTPUT_H
#define CMSRVASSISTD_OUTPUT_H

#include "cmsrvassistd.h"

/* Send one line to cmcld.  @kind: an enum assist_output, or ASSIST_OUTPUT_PROBE */
void assistd_output_send(const struct assistd_package *package, unsigned int kind,
			 const char *line);
/* Send the last lines that the package's log has gained since the step began. */
void assistd_output_tail(const struct assistd_package *package, enum assist_output kind);
/* The last line that the present step has written to the log, or "". */
void assistd_output_last(const struct assistd_package *package, char out[ASSIST_OUTPUT_MAX]);

/* Return: how many bytes of the log's end are in @text; 0 if it has not changed @since. */
size_t assistd_output_read(const struct assistd_package *package, char *text, size_t room,
			   time_t since);

#endif
