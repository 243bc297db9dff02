// SPDX-License-Identifier: GPL-2.0-or-later
/* The sentences of conf_meaning.c, with the range and default that the table of keywords has. */
#include "conf_default.h"
#include "conf_meaning.h"
#include <conf/base/conf_pool.h>
#include <conf/conf_explain.h>

#define WIDTH	80

const char *conf_keyword_shown(const struct conf_keyword *keyword)
{
	return keyword->tag == CONF_TAG_PEV ? "pev_NAME" : keyword->name;
}

static const void *defaults_of(const struct conf_keyword *keyword, const struct conf *empty)
{
	static const struct conf_service service;

	switch (keyword->scope) {
	case CONF_SCOPE_CLUSTER:
		return &empty->cluster;
	case CONF_SCOPE_PACKAGE:
		return empty->package;
	case CONF_SCOPE_SERVICE:
		return &service;
	default:
		return NULL;
	}
}

void conf_usual_print(const struct conf_keyword *keyword, const struct conf *empty,
		      struct conf_out *out)
{
	struct conf_value value = { .number = keyword->usual };
	const void *base = defaults_of(keyword, empty);

	if (!base || keyword->flags & CONF_LIST)
		return;
	if (conf_default_has(keyword)) {
		if (!conf_default_fixed(keyword, &value.number))
			return;
	} else if (!(keyword->flags & CONF_SPARSE) &&
		   (keyword->flags & CONF_ITEM ||
		    !conf_walk_scalar(empty, keyword, base, &value))) {
		return;
	}
	if (keyword->kind == CONF_KIND_TIME)
		conf_out_time(out, value.number);
	else
		conf_value_print(keyword, &value, out);
}

void conf_fill(struct conf_out *out, const char *prefix, const char *text)
{
	size_t room = WIDTH - strlen(prefix);

	while (*text) {
		size_t length = strcspn(text, " ");

		while (text[length] && length + 1 + strcspn(text + length + 1, " ") <= room)
			length += 1 + strcspn(text + length + 1, " ");
		conf_out_text(out, prefix);
		conf_out_bytes(out, text, length);
		conf_out_text(out, "\n");
		text += length + (text[length] != 0);
	}
}

static void range_print(const struct conf_keyword *keyword, struct conf_out *out)
{
	const struct conf_meaning *meaning = &conf_meanings[keyword->tag];

	conf_out_text(out, "Value: ");
	if (meaning->allowed)
		conf_out_text(out, meaning->allowed);
	else
		conf_value_allowed(keyword, out);
	conf_out_text(out, keyword->flags & CONF_REPEAT ? ". May be repeated" : "");
	if (keyword->flags & CONF_LIST && keyword->most) {
		conf_out_text(out, ", up to ");
		conf_out_u64(out, keyword->most);
		conf_out_text(out, " times");
	}
	conf_out_text(out, ".");
}

/* @usual: the default as a value; NULL: it stands elsewhere. @detail may be NULL. */
static void explain(const struct conf_keyword *keyword, const char *usual, const char *detail,
		    const char *prefix, struct conf_out *out)
{
	const struct conf_meaning *meaning = &conf_meanings[keyword->tag];
	const char *absent = meaning->absent ? meaning->absent : usual;
	char text[CONF_COMMENT_MAX];
	struct conf_out facts = conf_out_start(text, sizeof(text));

	range_print(keyword, &facts);
	if (meaning->required) {
		conf_out_text(&facts, " Required.");
	} else if (absent) {
		conf_out_text(&facts, " Default: ");
		conf_out_text(&facts, *absent ? absent : "none");
		conf_out_text(&facts, ".");
	}
	if (keyword->flags & CONF_OFFLINE)
		conf_out_text(&facts, " Can be changed only while the cluster is halted.");
	conf_fill(out, prefix, meaning->does);
	conf_fill(out, prefix, text);
	if (detail)
		conf_fill(out, prefix, detail);
}

void conf_comment_print(const struct conf_keyword *keyword, struct conf_out *out)
{
	explain(keyword, NULL, NULL, "# ", out);
}

void conf_explain_keyword(const char *name, char buf[CONF_COMMENT_MAX])
{
	const struct conf_keyword *keyword = conf_keyword_find(CONF_FILE_CLUSTER, name,
							       strlen(name));
	struct conf_out out = conf_out_start(buf, CONF_COMMENT_MAX);

	core_assert(keyword);
	conf_fill(&out, "# ", conf_meanings[keyword->tag].does);
}

static void explain_with_default(const struct conf_keyword *keyword, const struct conf *empty,
				 const char *prefix, struct conf_out *out)
{
	char usual[CONF_NAME_MAX + 1];
	struct conf_out value = conf_out_start(usual, sizeof(usual));

	conf_usual_print(keyword, empty, &value);
	explain(keyword, usual, conf_details[keyword->tag], prefix, out);
}

/* Return: the keyword with this number among those that files may have, or NULL. */
static const struct conf_keyword *keyword_at(size_t index, int *type)
{
	for (*type = 0; *type < CONF_FILES; ++*type) {
		size_t count;
		const struct conf_keyword *table = conf_keywords(*type, &count);

		for (size_t i = 0; i < count; i++)
			if (!(table[i].flags & CONF_HIDDEN) && !index--)
				return &table[i];
	}
	return NULL;
}

const char *conf_explain_name(size_t index)
{
	int type;
	const struct conf_keyword *keyword = keyword_at(index, &type);

	return keyword ? conf_keyword_shown(keyword) : NULL;
}

void conf_explain_entry(size_t index, struct conf *scratch, char *buf, size_t size)
{
	static const char *const files[CONF_FILES] = {
		[CONF_FILE_CLUSTER] = ": a keyword of the cluster file\n",
		[CONF_FILE_PACKAGE] = ": a keyword of a package file\n",
		[CONF_FILE_TAPES] = ": a keyword of the tape file\n",
	};
	struct conf_out out = conf_out_start(buf, size);
	int type;
	const struct conf_keyword *keyword = keyword_at(index, &type);

	core_assert(keyword);
	conf_init(scratch);
	conf_package_init(scratch, scratch->package);
	conf_out_text(&out, conf_keyword_shown(keyword));
	conf_out_text(&out, files[type]);
	explain_with_default(keyword, scratch, "   ", &out);
}

bool conf_explain_is_near(const char *typed, const char *name)
{
	size_t most = 1 + strlen(name) / 5;

	return conf_keyword_distance(typed, strlen(typed), name, most) <= most;
}

static void entry_print(const struct conf_keyword *keyword, const struct conf *empty,
			struct conf_out *out)
{
	static const char blanks[] = "        ";
	size_t indent = 2 * (size_t)conf_store_depth(keyword);

	conf_out_text(out, out->used ? "\n" : "");
	conf_out_bytes(out, blanks, indent);
	conf_out_text(out, conf_keyword_shown(keyword));
	conf_out_text(out, "\n");
	explain_with_default(keyword, empty, blanks + strlen(blanks) - indent - 4, out);
}

int conf_explain_file(const char *kind, struct conf *scratch, char *buf, size_t size)
{
	static const char *const kinds[CONF_FILES] = {
		[CONF_FILE_CLUSTER] = "cluster",
		[CONF_FILE_PACKAGE] = "package",
		[CONF_FILE_TAPES] = "tapes",
	};
	struct conf_out out = conf_out_start(buf, size);
	const struct conf_keyword *table = NULL;
	size_t count = 0;

	for (int type = 0; type < CONF_FILES; type++)
		if (!strcmp(kind, kinds[type]))
			table = conf_keywords(type, &count);
	if (!table)
		return -EINVAL;
	conf_init(scratch);
	conf_package_init(scratch, scratch->package);
	for (size_t i = 0; i < count; i++)
		if (!(table[i].flags & CONF_HIDDEN))
			entry_print(&table[i], scratch, &out);
	return out.cut ? -ENOSPC : (int)out.used;
}
