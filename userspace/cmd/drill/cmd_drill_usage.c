// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_usage.h"

#include <stdarg.h>

/* The result of the last drill is stored on each node. */
#define WARNINGS_MAX	12

bool drill_is_accepted(const json_t *accepted, const char *object)
{
	const json_t *item;
	size_t at;

	json_array_foreach(accepted, at, item)
		if (drill_is_below(object, json_string_value(item)))
			return true;
	return false;
}

static bool is_covered(const struct drill_usage *usage, const char *kind, const char *object)
{
	const json_t *known;
	size_t at;

	json_array_foreach(usage->warnings, at, known)
		if (base_json_is(known, "kind", kind) &&
		    drill_is_below(object, base_json_text(known, "object")))
			return true;
	return false;
}

json_t *drill_warn(const struct drill_usage *usage, const char *kind, const char *object,
		   const char *format, ...)
{
	char text[2 * DRILL_TEXT_MAX];
	json_t *warning;
	va_list args;

	if (drill_is_accepted(usage->accepted, object) || is_covered(usage, kind, object) ||
	    json_array_size(usage->warnings) >= WARNINGS_MAX)
		return NULL;
	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	warning = json_object();
	drill_set(warning, "kind", "%s", kind);
	drill_set(warning, "object", "%s", object);
	drill_set(warning, "text", "%s", text);
	json_array_append_new(usage->warnings, warning);
	return warning;
}
