/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Users' text within a command that a message advises. */
#ifndef TOCSIN_BASE_SHELL_H
#define TOCSIN_BASE_SHELL_H

#include <stddef.h>

/* @text as one word for a shell, quoted only if it has to be; cut to @size. Return: @out. */
const char *base_shell_word(const char *text, char *out, size_t size);

#endif
