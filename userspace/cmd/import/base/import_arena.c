// SPDX-License-Identifier: GPL-2.0-or-later
#include "import_arena.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct arena_block {
	struct arena_block *before;
	max_align_t data[];
};

void *arena_take(struct arena *arena, size_t size)
{
	struct arena_block *block = calloc(1, sizeof(*block) + size);

	if (!block) {
		fputs("cmimport: out of memory\n", stderr);
		exit(EXIT_FAILURE);
	}
	block->before = arena->last;
	arena->last = block;
	return block->data;
}

char *arena_copy(struct arena *arena, const char *text, size_t length)
{
	return memcpy(arena_take(arena, length + 1), text, length);
}

char *arena_vprint(struct arena *arena, const char *format, va_list args)
{
	va_list again;
	size_t size;
	char *text;

	va_copy(again, args);
	size = (size_t)vsnprintf(NULL, 0, format, again) + 1;
	va_end(again);
	text = arena_take(arena, size);
	vsnprintf(text, size, format, args);
	return text;
}

char *arena_print(struct arena *arena, const char *format, ...)
{
	va_list args;
	char *text;

	va_start(args, format);
	text = arena_vprint(arena, format, args);
	va_end(args);
	return text;
}

void arena_free(struct arena *arena)
{
	while (arena->last) {
		struct arena_block *block = arena->last;

		arena->last = block->before;
		free(block);
	}
}
