// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_expose.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

/**
 * @seen: labels of the family that were written
 * @pending: the family's head is written with its first sample
 */
struct expose {
	bool open;
	FILE *file;
	char *text;
	size_t size;
	json_t *seen;
	enum expose_type type;
	const char *name, *unit, *help;
	bool pending;
};

struct expose *expose_create(bool open)
{
	struct expose *out = calloc(1, sizeof(*out));

	if (!out)
		return NULL;
	out->open = open;
	out->file = open_memstream(&out->text, &out->size);
	out->seen = json_object();
	if (out->file && out->seen)
		return out;
	free(expose_end(out, &out->size));
	return NULL;
}

void expose_family(struct expose *out, enum expose_type type, const char *name, const char *unit,
		   const char *help)
{
	out->type = type;
	out->name = name;
	out->unit = unit;
	out->help = help;
	out->pending = true;
	json_object_clear(out->seen);
}

static const char *suffix_of(const struct expose *out)
{
	return out->type == EXPOSE_COUNTER ? "_total" : out->type == EXPOSE_INFO ? "_info" :
	       out->type == EXPOSE_HISTOGRAM ? "_bucket" : "";
}

static void head_write(struct expose *out)
{
	static const char *const open[] = { "gauge", "counter", "info", "stateset", "histogram" };
	static const char *const text[] = { "gauge", "counter", "gauge", "gauge", "histogram" };
	const char *suffix = out->open || out->type == EXPOSE_HISTOGRAM ? "" : suffix_of(out);

	if (!out->pending)
		return;
	out->pending = false;
	fprintf(out->file, "# TYPE %s%s %s\n", out->name, suffix,
		(out->open ? open : text)[out->type]);
	if (out->open && out->unit)
		fprintf(out->file, "# UNIT %s %s\n", out->name, out->unit);
	fprintf(out->file, "# HELP %s%s %s\n", out->name, suffix, out->help);
}

static void value_escape(FILE *file, const char *value)
{
	for (; *value; value++) {
		if (*value == '\n')
			fputs("\\n", file);
		else if (*value == '\\' || *value == '"')
			fprintf(file, "\\%c", *value);
		else
			fputc(*value, file);
	}
}

/* Return: "{a="b",...}", for free(), or NULL. */
static char *labels_text(const struct expose_label *labels)
{
	char *text = NULL;
	size_t size;
	FILE *file = open_memstream(&text, &size);

	if (!file)
		return NULL;
	for (int i = 0; labels && labels[i].name; i++) {
		fprintf(file, "%s%s=\"", i ? "," : "{", labels[i].name);
		value_escape(file, labels[i].value ? labels[i].value : "");
		fputc('"', file);
	}
	if (labels && labels->name)
		fputc('}', file);
	fclose(file);
	return text;
}

/* The locale is C's in this program: a point, no comma. */
static void number_write(FILE *file, double value)
{
	char text[40];

	if (isinf(value)) {
		fputs("+Inf", file);
		return;
	}
	/* The shortest that says the same. */
	for (int digits = 6; digits <= 17; digits++) {
		snprintf(text, sizeof(text), "%.*g", digits, value);
		if (strtod(text, NULL) == value)
			break;
	}
	fputs(text, file);
}

void expose_sample(struct expose *out, const struct expose_label *labels, double value)
{
	char *text = labels_text(labels);

	if (text && !json_object_get(out->seen, text)) {
		utf8_object_set_new(out->seen, text, json_true());
		head_write(out);
		fprintf(out->file, "%s%s%s ", out->name, suffix_of(out), text);
		number_write(out->file, value);
		fputc('\n', out->file);
	}
	free(text);
}

void expose_state(struct expose *out, const struct expose_label *labels,
		  const char *const *states, const char *state)
{
	struct expose_label all[EXPOSE_LABELS_MAX + 2] = { 0 };
	int count = 0, is = 0;

	while (labels && labels[count].name && count < EXPOSE_LABELS_MAX) {
		all[count] = labels[count];
		count++;
	}
	while (states[is + 1] && strcmp(states[is], state))
		is++;
	all[count].name = out->name;
	for (int i = 0; states[i]; i++) {
		all[count].value = states[i];
		expose_sample(out, all, i == is);
	}
}

void expose_bucket(struct expose *out, double le, double count)
{
	head_write(out);
	fprintf(out->file, "%s_bucket{le=\"", out->name);
	number_write(out->file, le);
	/* OpenMetrics has 1.0 where C has 1. */
	if (isfinite(le) && le == floor(le))
		fputs(".0", out->file);
	fputs("\"} ", out->file);
	number_write(out->file, count);
	fputc('\n', out->file);
}

char *expose_end(struct expose *out, size_t *size)
{
	char *text;

	if (out->file) {
		if (out->open)
			fputs("# EOF\n", out->file);
		fclose(out->file);
	}
	text = out->text;
	*size = out->size;
	json_decref(out->seen);
	free(out);
	return text;
}
