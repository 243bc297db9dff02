// SPDX-License-Identifier: GPL-2.0-or-later
/* Read the attribute definition of a module. It has the syntax of a package file. */
#include "conf_attribute.h"
#include <conf/base/conf_lex.h>

static const char *const type_names[] = {
	"text", "path", "number", "yes_no", "choice", "unused", NULL
};

struct conf_keyword conf_attribute_keyword(const struct conf_attribute *attribute,
					   const char *names[CONF_CHOICES_MAX + 1])
{
	static const u8 kinds[] = {
		CONF_KIND_TEXT, CONF_KIND_PATH, CONF_KIND_NUMBER, CONF_KIND_YES_NO,
		CONF_KIND_CHOICE, CONF_KIND_TEXT,
	};

	for (u8 i = 0; i < attribute->choice_count; i++)
		names[i] = attribute->choice[i];
	names[attribute->choice_count] = NULL;
	return (struct conf_keyword){
		.name = attribute->name,
		.scope = CONF_SCOPE_PACKAGE,
		.kind = kinds[attribute->type],
		.min = attribute->min,
		.max = attribute->type == CONF_ATTRIBUTE_NUMBER ? attribute->max :
		       CONF_ATTRIBUTE_MAX,
		.names = names,
	};
}

static bool is_word(const struct conf_line *line, const char *word)
{
	return strlen(word) == line->keyword_length &&
	       !strncasecmp(word, line->keyword, line->keyword_length);
}

/* The functions below return NULL, or what is wrong. */

static const char *take_text(const struct conf_line *line, char *out, size_t size)
{
	if (line->length >= size)
		return "the value is too long";
	memcpy(out, line->text, line->length + 1);
	return NULL;
}

static const char *take_number(const struct conf_line *line, enum conf_kind kind, u64 *out)
{
	const struct conf_keyword keyword = {
		.kind = kind, .max = UINT32_MAX, .names = type_names };
	struct conf_value value = { 0 };
	const char *hint;

	if (!conf_value_read(&keyword, line->text, line->length, &value, &hint)) {
		*out = value.number;
		return NULL;
	}
	if (kind == CONF_KIND_CHOICE)
		return "expected text, path, number, yes_no, choice or unused";
	return kind == CONF_KIND_NUMBER ? "expected a number" : "expected yes or no";
}

static const char *take_attribute(struct conf_module *module, const struct conf_line *line)
{
	struct conf_attribute *own;

	if (module->count == CONF_ATTRIBUTES_MAX)
		return "more than 64 attributes";
	if (!conf_module_name_good(line->text, line->length) || strchr(line->text, '/') ||
	    strchr(line->text, '-'))
		return "a name has letters, digits and _";
	for (u8 i = 0; i < module->count; i++)
		if (!strncasecmp(module->attribute[i].name, line->text, CONF_NAME_MAX + 1))
			return "the attribute is defined twice";
	own = &module->attribute[module->count++];
	own->max = UINT32_MAX;
	return take_text(line, own->name, sizeof(own->name));
}

static const char *take_property(struct conf_attribute *own, const struct conf_line *line)
{
	const char *fault = "unknown keyword";
	u64 number = 0;

	if (is_word(line, "description"))
		return take_text(line, own->description, sizeof(own->description));
	if (is_word(line, "default"))
		return take_text(line, own->usual, sizeof(own->usual));
	if (is_word(line, "minimum"))
		return take_number(line, CONF_KIND_NUMBER, &own->min);
	if (is_word(line, "maximum"))
		return take_number(line, CONF_KIND_NUMBER, &own->max);
	if (is_word(line, "choice"))
		return own->choice_count == CONF_CHOICES_MAX ? "more than 16 choices" :
		       take_text(line, own->choice[own->choice_count++], sizeof(own->choice[0]));
	if (is_word(line, "type")) {
		fault = take_number(line, CONF_KIND_CHOICE, &number);
		own->type = (enum conf_attribute_type)number;
	} else if (is_word(line, "required")) {
		fault = take_number(line, CONF_KIND_YES_NO, &number);
		own->required = number;
	} else if (is_word(line, "repeat")) {
		fault = take_number(line, CONF_KIND_YES_NO, &number);
		own->repeat = number;
	}
	return fault;
}

static const char *take_line(struct conf_module *module, const struct conf_line *line)
{
	if (line->fault != CONF_LEX_GOOD || !line->length || strchr(line->text, '\r'))
		return "expected a keyword and a value";
	if (is_word(line, "attribute"))
		return take_attribute(module, line);
	if (module->count)
		return take_property(&module->attribute[module->count - 1], line);
	if (is_word(line, "description"))
		return take_text(line, module->description, sizeof(module->description));
	if (is_word(line, "monitor"))
		return take_text(line, module->monitor, sizeof(module->monitor));
	return "expected description, monitor or attribute";
}

static const char *check_attribute(const struct conf_attribute *own)
{
	const char *names[CONF_CHOICES_MAX + 1], *hint;
	struct conf_keyword keyword = conf_attribute_keyword(own, names);
	struct conf_value value = { 0 };

	if ((own->type == CONF_ATTRIBUTE_CHOICE) != (own->choice_count > 0))
		return "type choice and choice lines need each other";
	if (own->min > own->max)
		return "minimum is above maximum";
	if (*own->usual && conf_value_read(&keyword, own->usual, strlen(own->usual), &value, &hint))
		return "the default is not an allowed value";
	return NULL;
}

int conf_module_parse(struct conf_module *module, const char *text, size_t length)
{
	struct conf_lexer lexer = conf_lex_start(text, length, 0);
	const char *fault = NULL;
	struct conf_line line;
	struct conf_out out;

	memset(module, 0, sizeof(*module));
	out = conf_out_start(module->fault, sizeof(module->fault));
	while (!fault && conf_lex_next(&lexer, &line))
		fault = take_line(module, &line);
	if (fault) {
		conf_out_text(&out, "line ");
		conf_out_u64(&out, lexer.line);
	}
	for (u8 i = 0; i < module->count && !fault; i++) {
		fault = check_attribute(&module->attribute[i]);
		if (fault)
			conf_out_text(&out, module->attribute[i].name);
	}
	if (!fault)
		return 0;
	conf_out_text(&out, ": ");
	conf_out_text(&out, fault);
	return -EINVAL;
}
