// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_print.h>
#include <conf/conf_redact.h>
#include <conf/keyword/conf_store.h>

#define VALUE_COLUMN 32

struct printer {
	struct conf_out out;
	int depth;		/* of the line before */
	bool redacted;
};

static void print_redacted(const struct conf_keyword *keyword, const struct conf_value *value,
			   struct conf_out *out)
{
	size_t shown = conf_redact_value(keyword, value->text, value->length);

	conf_out_bytes(out, value->text, shown);
	if (shown == value->length)
		return;
	conf_out_text(out, value->text[shown] == ' ' && shown ? " " : "");
	conf_out_text(out, CONF_HIDDEN_TEXT);
}

static int print_line(void *arg, const struct conf_keyword *keyword,
		      const struct conf_value *value)
{
	struct printer *printer = arg;
	struct conf_out *out = &printer->out;
	int depth = conf_store_depth(keyword);
	struct conf_value attribute;
	size_t line;

	if (keyword->tag == CONF_TAG_ATTRIBUTE) {
		attribute = conf_value_split(value);
		value = &attribute;
	} else if (keyword->flags & CONF_HIDDEN) {
		return 0;
	}
	if (out->used && !depth &&
	    (printer->depth || conf_store_opens(keyword) != CONF_SCOPES))
		conf_out_text(out, "\n");
	printer->depth = depth;
	line = out->used;
	for (int i = depth; i; i--)
		conf_out_text(out, "  ");
	if (value->derived)
		conf_out_text(out, "#");
	if (keyword->tag == CONF_TAG_PEV || keyword->tag == CONF_TAG_ATTRIBUTE)
		conf_out_bytes(out, value->name, value->name_length);
	else
		conf_out_text(out, keyword->name);
	do {
		conf_out_text(out, " ");
	} while (out->used - line < VALUE_COLUMN && !out->cut);
	if (printer->redacted && keyword->flags & CONF_SECRET)
		print_redacted(keyword, value, out);
	else
		conf_value_print(keyword, value, out);
	conf_out_text(out, "\n");
	return 0;
}

int conf_print_cluster(const struct conf *conf, char *buf, size_t size)
{
	struct printer printer = { .out = conf_out_start(buf, size) };

	conf_walk_text(conf, NULL, print_line, &printer);
	return printer.out.cut ? -ENOSPC : (int)printer.out.used;
}

int conf_print_package(const struct conf *conf, const struct conf_package *package,
		       char *buf, size_t size)
{
	struct printer printer = { .out = conf_out_start(buf, size) };

	conf_walk_text(conf, package, print_line, &printer);
	return printer.out.cut ? -ENOSPC : (int)printer.out.used;
}

int conf_print_records(const struct conf *conf, const struct conf_package *package, char *buf,
		       size_t size)
{
	struct printer printer = { .out = conf_out_start(buf, size) };

	conf_walk_package(conf, package, print_line, &printer);
	return printer.out.cut ? -ENOSPC : (int)printer.out.used;
}

int conf_print_cluster_hidden(const struct conf *conf, char *buf, size_t size)
{
	struct printer printer = { .out = conf_out_start(buf, size), .redacted = true };

	conf_walk_text(conf, NULL, print_line, &printer);
	return printer.out.cut ? -ENOSPC : (int)printer.out.used;
}

int conf_print_package_hidden(const struct conf *conf, const struct conf_package *package,
			      char *buf, size_t size)
{
	struct printer printer = { .out = conf_out_start(buf, size), .redacted = true };

	conf_walk_text(conf, package, print_line, &printer);
	return printer.out.cut ? -ENOSPC : (int)printer.out.used;
}

int conf_print_tapes(const struct conf *conf, char *buf, size_t size)
{
	struct printer printer = { .out = conf_out_start(buf, size) };

	conf_walk_tapes(conf, print_line, &printer);
	return printer.out.cut ? -ENOSPC : (int)printer.out.used;
}

static void print_place(const struct conf_report *report, struct conf_place place,
			struct conf_out *out)
{
	if (!place.line)
		return;
	if (report->file && report->file[place.file]) {
		conf_out_text(out, report->file[place.file]);
		conf_out_text(out, ":");
	}
	conf_out_u64(out, place.line);
	conf_out_text(out, ":");
	conf_out_u64(out, place.column);
	conf_out_text(out, ": ");
}

int conf_print_error(const struct conf_report *report, const struct conf_error *error,
		     char *buf, size_t size)
{
	struct conf_out out = conf_out_start(buf, size);
	const char *colon = ": ";

	print_place(report, error->place, &out);
	conf_out_text(&out, error->severity == CONF_ERROR ? "error: " : "warning: ");
	conf_out_text(&out, error->what);
	if (*error->found) {
		conf_out_text(&out, colon);
		conf_out_text(&out, "found ");
		conf_out_text(&out, error->found);
		colon = "; ";
	}
	if (*error->allowed) {
		conf_out_text(&out, colon);
		conf_out_text(&out, error->allowed);
		colon = "; ";
	}
	if (*error->remedy) {
		conf_out_text(&out, colon);
		conf_out_text(&out, error->remedy);
	}
	if (error->more) {
		conf_out_text(&out, " (and ");
		conf_out_u64(&out, error->more);
		conf_out_text(&out, error->more == 1 ? " more line)" : " more lines)");
	}
	return (int)out.used;
}
