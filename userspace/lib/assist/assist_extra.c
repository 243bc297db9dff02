// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_extra.h"

#include <stddef.h>

static void mark(struct assist_extra *extra, u16 word)
{
	extra->bit[word / 8] |= (u8)(1U << word % 8);
}

/* Return: the first setting from @at on that a run depends on. */
static u16 marks_skip(const struct assist_package *package, u16 at, u16 end)
{
	while (at < end && assist_step_value(package, at, ".secret"))
		at++;
	return at;
}

static bool has_step(const struct assist_package *package, const char *type)
{
	for (u16 at = assist_step_next(package, -1); at < package->word_count; at++)
		if (assist_step_value(package, at, type))
			return true;
	return false;
}

/* May the setting at @at of @large come with the first step that it is about? */
static bool comes_with_step(const struct assist_package *small, const struct assist_package *large,
			    u16 at)
{
	if (assist_step_value(large, at, ".unconfined"))
		return !has_step(small, "cmd") && !has_step(small, "pre") &&
		       !has_step(small, "external");
	return !has_step(small, "address") && (assist_step_value(large, at, ".address_policy") ||
					       assist_step_value(large, at, ".ip_source"));
}

static bool settings_match(struct assist_extra *extra, const struct assist_package *small,
			   const struct assist_package *large)
{
	u16 count = assist_step_next(small, -1), end = assist_step_next(large, -1);
	u16 due = marks_skip(small, 0, count);

	for (u16 at = 0; (at = marks_skip(large, at, end)) < end; at++) {
		if (due < count && !strcmp(small->word[due], large->word[at]))
			due = marks_skip(small, due + 1, count);
		else if (comes_with_step(small, large, at))
			mark(extra, at);
		else
			return false;
	}
	return due == count;
}

static bool steps_equal(const struct assist_package *a, int a_at, const struct assist_package *b,
			int b_at)
{
	int count = assist_step_next(a, a_at) - a_at;

	if (count != assist_step_next(b, b_at) - b_at)
		return false;
	for (int i = 0; i < count; i++)
		if (strcmp(a->word[a_at + i], b->word[b_at + i]))
			return false;
	return true;
}

bool assist_extra_find(struct assist_extra *extra, const struct assist_package *small,
		       const struct assist_package *large)
{
	u16 due = assist_step_next(small, -1), end;

	memset(extra, 0, sizeof(*extra));
	if (!settings_match(extra, small, large))
		return false;
	for (u16 at = assist_step_next(large, -1); at < large->word_count; at = end) {
		end = assist_step_next(large, at);
		if (due < small->word_count && steps_equal(small, due, large, at)) {
			due = assist_step_next(small, due);
			continue;
		}
		/* Notes and records know a service by its position. */
		if (!assist_step_storage(large, at, CONF_STORAGE_DATA) &&
		    !assist_step_value(large, at, "address") &&
		    !(assist_step_value(large, at, "service") && due == small->word_count))
			return false;
		for (u16 word = at; word < end; word++)
			mark(extra, word);
	}
	return due == small->word_count;
}

bool assist_extra_has(const struct assist_extra *extra, u16 word)
{
	return extra->bit[word / 8] >> word % 8 & 1;
}

void assist_extra_omit(const struct assist_extra *extra, struct assist_package *small,
		       const struct assist_package *large)
{
	memcpy(small, large, offsetof(struct assist_package, word));
	small->word_count = 0;
	for (u16 at = 0; at < large->word_count; at++)
		if (!assist_extra_has(extra, at))
			small->word[small->word_count++] = large->word[at];
}
