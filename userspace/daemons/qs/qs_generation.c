// SPDX-License-Identifier: GPL-2.0-or-later
#include "qs_generation.h"

#include <stdlib.h>

#define DIGITS_MAX	24

static const char *path_of(const struct qs_state *state, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%.*s.generation",
		       (int)(strrchr(state->path, '.') - state->path), state->path);
	return path;
}

u64 qs_generation_get(const struct qs_state *state)
{
	char path[BASE_PATH_MAX], *text;
	u64 generation;

	if (base_file_read(path_of(state, path), DIGITS_MAX, &text) < 0)
		return 0;
	if (base_str_u64(text, 1, INT64_MAX, &generation))
		generation = 0;
	free(text);
	return generation;
}

/* A failed write shows when the node asks for the generation. */
void qs_generation_note(const struct qs_state *state, u64 generation)
{
	char path[BASE_PATH_MAX], text[DIGITS_MAX];

	if (generation <= qs_generation_get(state))
		return;
	base_str_print(text, sizeof(text), "%llu", (unsigned long long)generation);
	base_file_write(path_of(state, path), text, strlen(text), 0600);
}
