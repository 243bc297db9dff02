/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The problems of the present in a story, and the next step that follows from them. */
#ifndef STORY_PROBLEM_H
#define STORY_PROBLEM_H

#include "story_private.h"

/* @package: that of the story in the status of a member, or NULL */
void story_problems(struct story_case *c, const json_t *package,
		    const struct story_question *question);
/* As story_todo(), unless @text is empty or @command has been advised already. */
void story_advise(struct story_case *c, const char *command, const char *text);

#endif
