// SPDX-License-Identifier: GPL-2.0-or-later
#include "history.h"

#include <conf/conf_redact.h>

void history_redact(json_t *origin)
{
	json_t *lines = json_object_get(origin, "changes"), *line;
	size_t at;

	json_array_foreach(lines, at, line) {
		const char *text = json_string_value(line) ?: "";
		size_t shown = conf_redact_change(text);

		if (text[shown])
			json_array_set_new(lines, at, utf8_sprintf("%.*s" CONF_HIDDEN_TEXT,
					   (int)shown, text) ?: json_null());
	}
}
