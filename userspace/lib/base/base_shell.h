/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Users' text within a script, or within a command that a message advises. */
#ifndef TOCSIN_BASE_SHELL_H
#define TOCSIN_BASE_SHELL_H

#include <string.h>

/* With this size, base_shell_word() cuts nothing. */
#define BASE_SHELL_SIZE(text)	(4 * strlen(text) + 3)

/* @text as one word for a shell, quoted only if it has to be; cut to @size. Return: @out. */
const char *base_shell_word(const char *text, char *out, size_t size);

#endif
