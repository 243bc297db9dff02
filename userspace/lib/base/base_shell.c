// SPDX-License-Identifier: GPL-2.0-or-later
#include "base_shell.h"

#include <stdio.h>
#include <string.h>

#define PLAIN	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-+:@,"

const char *base_shell_word(const char *text, char *out, size_t size)
{
	const char *quote = *text && !text[strspn(text, PLAIN)] ? "" : "'";
	size_t used = (size_t)snprintf(out, size, "%s", quote);

	for (; *text && used < size; text++)
		used += (size_t)(*text == '\'' ? snprintf(out + used, size - used, "'\\''") :
						 snprintf(out + used, size - used, "%c", *text));
	if (used < size)
		snprintf(out + used, size - used, "%s", quote);
	return out;
}
