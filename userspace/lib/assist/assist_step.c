// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of a package, as words: see assist/assist.h. */
#include "assist.h"

/* What follows "<name>=", or NULL. */
static const char *value_of(const char *word, const char *name)
{
	size_t length = strlen(name);

	return !strncmp(word, name, length) && word[length] == '=' ? word + length + 1 : NULL;
}

static bool is_detail(const char *word)
{
	return word[0] == '.' || value_of(word, "cmd") || value_of(word, "service_halt");
}

u16 assist_step_next(const struct assist_package *package, int at)
{
	do {
		at++;
	} while (at < package->word_count && is_detail(package->word[at]));
	return (u16)at;
}

const char *assist_step_value(const struct assist_package *package, u16 at, const char *type)
{
	return value_of(package->word[at], type);
}

const struct conf_storage_kind *assist_step_storage(const struct assist_package *package, u16 at,
						    u16 flags)
{
	return conf_storage_find(k, k->flags & flags && value_of(package->word[at], k->keyword));
}

bool assist_has_storage(const struct assist_package *package, u16 flags)
{
	for (u16 at = 0; at < package->word_count; at++)
		if (assist_step_storage(package, at, flags))
			return true;
	return false;
}

const struct conf_storage_kind *assist_maker(const struct assist_package *package, u16 flags,
					     const char *device)
{
	for (u16 at = 0; at < package->word_count; at++) {
		const struct conf_storage_kind *k = assist_step_storage(package, at, flags);

		if (k && conf_storage_makes(k, value_of(package->word[at], k->keyword), device))
			return k;
	}
	return NULL;
}

const char *assist_step_source(const struct assist_package *package, u16 step, u16 at)
{
	const char *source = assist_step_storage(package, step, CONF_STORAGE_LAYER)->source;

	return source ? value_of(package->word[at] + 1, source) : NULL;
}

static const char *detail(const struct assist_package *package, u16 at, const char *name)
{
	for (; at < package->word_count && is_detail(package->word[at]); at++) {
		const char *word = package->word[at];
		const char *value = value_of(word + (word[0] == '.'), name);

		if (value)
			return value;
	}
	return NULL;
}

const char *assist_step_detail(const struct assist_package *package, u16 at, const char *name)
{
	return detail(package, (u16)(at + 1), name);
}

const char *assist_setting(const struct assist_package *package, const char *name)
{
	return detail(package, 0, name);
}
