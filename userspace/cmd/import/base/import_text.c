// SPDX-License-Identifier: GPL-2.0-or-later
/* Lines of the files. All text from the CIB comes through here, and stays a value or a comment. */
#include "import_text.h"
#include "import_fail.h"
#include "import_pass.h"

#include <ctype.h>

#include <conf/conf_out.h>

#include <base/base_utf8.h>

#define VALUE_COLUMN	24

static void *grown(struct import *im, const void *old, size_t used, size_t size)
{
	void *room = arena_take(im->arena, size);

	return used ? memcpy(room, old, used) : room;
}

void import_text(struct import *im, struct import_file *file, struct element *origin,
		 const char *line)
{
	size_t length = strlen(line);

	if (file->length + length + 2 > file->size) {
		file->size = 2 * (file->length + length + 2);
		file->text = grown(im, file->text, file->length, file->size);
	}
	if (file->lines == file->lines_size) {
		file->lines_size = 2 * file->lines + 32;
		file->origin = grown(im, file->origin, file->lines * sizeof(*file->origin),
				     file->lines_size * sizeof(*file->origin));
	}
	memcpy(file->text + file->length, line, length);
	file->length += length;
	file->text[file->length++] = '\n';
	file->origin[file->lines++] = origin;
}

void import_comment(struct import *im, struct import_file *file, const char *format, ...)
{
	const char *text;
	va_list args;

	va_start(args, format);
	text = base_utf8_line(arena_vprint(im->arena, format, args));
	va_end(args);
	import_text(im, file, NULL, arena_print(im->arena, "# %s", text));
}

static const char *value_fault(const char *value)
{
	for (const char *at = value; *at; at++)
		if (iscntrl((unsigned char)*at) && *at != '\t')
			return "a value has a line break or another control character";
	return strlen(value) < CONF_TEXT_MAX ? NULL : "a value is too long";
}

void import_line(struct import *im, struct import_file *file, struct element *origin,
		 const char *keyword, const char *format, ...)
{
	char quoted[2 * CONF_TEXT_MAX + 4];
	struct conf_out out = conf_out_start(quoted, sizeof(quoted));
	const char *value, *fault;
	va_list args;

	va_start(args, format);
	value = arena_vprint(im->arena, format, args);
	va_end(args);
	fault = value_fault(value);
	if (fault) {
		fault = arena_print(im->arena, "%s: %s", keyword + strspn(keyword, " "), fault);
		if (origin)
			import_refuse(im, origin, fault);
		else
			import_fail(im, NULL, "%s", fault);
		return;
	}
	/* Without the outer quotes, the reader would take away those of NAME='VALUE'. */
	conf_out_quoted(&out, value, strlen(value), strpbrk(value, "'\"\\"));
	import_text(im, file, origin,
		    arena_print(im->arena, "%-*s %s", VALUE_COLUMN - 1, keyword, quoted));
}

const char *import_name(struct import *im, const char *id, unsigned int number)
{
	const char *suffix = number > 1 ? arena_print(im->arena, "-%u", number) : "";
	char *name = arena_print(im->arena, "%s%s", isalnum((unsigned char)*id) ? "" : "r", id);
	size_t length = strnlen(name, CONF_NAME_MAX - strlen(suffix));

	for (char *at = name; *at; at++)
		if (!isalnum((unsigned char)*at) && !strchr("._-", *at))
			*at = '_';
	while (!isalnum((unsigned char)name[length - 1]))
		length--;
	return arena_print(im->arena, "%.*s%s", (int)length, name, suffix);
}
