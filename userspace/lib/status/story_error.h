/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The errors of a story: sentences "Error of PACKAGE on NODES: TEXT". */
#ifndef STORY_ERROR_H
#define STORY_ERROR_H

#include "story_private.h"

/* Fills the list "errors", the newest first. */
void story_errors(struct story_case *c);
/* Has the story errors, although its package runs and the status quotes none? */
bool story_errors_are_past(const struct story_case *c);
/* Does @text quote one of the errors of @story? */
bool story_error_is_in(const json_t *story, const char *text);

#endif
