/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Memory that is freed all at once. Without memory the program ends with a message. */
#ifndef TOCSIN_IMPORT_ARENA_H
#define TOCSIN_IMPORT_ARENA_H

#include <stdarg.h>
#include <stddef.h>

struct arena {
	struct arena_block *last;
};

/* Return: @size bytes of zeros. */
void *arena_take(struct arena *arena, size_t size);
char *arena_copy(struct arena *arena, const char *text, size_t length);
char *arena_print(struct arena *arena, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
char *arena_vprint(struct arena *arena, const char *format, va_list args)
	__attribute__((format(printf, 2, 0)));
void arena_free(struct arena *arena);

#endif
