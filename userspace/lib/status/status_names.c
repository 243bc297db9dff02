// SPDX-License-Identifier: GPL-2.0-or-later
/* Several nodes in one sentence. */
#include "status_names.h"

#include <base/base.h>

#define SHOWN	4

void status_names_add(json_t *names, const char *name)
{
	size_t at = 0;

	if (!*name || base_json_has(names, name))
		return;
	while (at < json_array_size(names) &&
	       strverscmp(json_string_value(json_array_get(names, at)), name) < 0)
		at++;
	json_array_insert_new(names, at, utf8_string(name));
}

const char *status_names(const json_t *names, char text[STATUS_NAMES_MAX])
{
	size_t count = json_array_size(names);

	text[0] = '\0';
	for (size_t at = 0; at < count && at <= SHOWN; at++) {
		size_t used = strlen(text);

		if (at == SHOWN && count > SHOWN + 1)
			base_str_print(text + used, STATUS_NAMES_MAX - used, " and %zu more",
				       count - at);
		else
			base_str_print(text + used, STATUS_NAMES_MAX - used, "%s%s",
				       !at ? "" : at + 1 < count ? ", " : " and ",
				       json_string_value(json_array_get(names, at)));
	}
	return text;
}
