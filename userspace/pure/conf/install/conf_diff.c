// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Differences, record by record.  The records are those that the encoder writes.  They form a
 * tree of blocks; each is paired with at most one of the other configuration, in the same block.
 * Whatever is unpaired, has another value or stands in another order is reported.
 */
#include <conf/conf_print.h>
#include <conf/conf_redact.h>
#include <conf/keyword/conf_store.h>

#define WHERE_MAX	256
#define KEYWORD_MAX	128
#define VALUE_MAX	(2 * CONF_TEXT_MAX + 3)
#define DEPTH_MAX	2
/* The cluster's file is the longest: each address of each node, and all other lines. */
#define RECORDS_MAX	(CONF_NODES_MAX * (CONF_INTERFACES_MAX * (1 + CONF_ADDRESSES_MAX) + \
					   CONF_FENCE_DEVICES_MAX * (1 + CONF_FENCE_PARAMS_MAX)) + \
			 3200)

/**
 * struct record - a parameter; record 0 stands for the file
 * @block: the record that it stands in
 * @pair: its counterpart in the other file; 0: none
 * @latest: of a block: the pair of the last record in it that was looked at
 */
struct record {
	const struct conf_keyword *keyword;
	struct conf_value value;
	u16 block, pair, latest;
};

struct file {
	u16 count;
	u16 open[DEPTH_MAX + 2];	/* the block for records of each depth */
	struct record record[RECORDS_MAX];
};

struct diff {
	void (*visit)(void *arg, const struct conf_change *change);
	void *arg;
	u32 count;
	bool additions;			/* the second round: what only the new one has */
	const char *package;
	struct file old, new;
};

/* ---- records ---- */

static bool is_named(const struct conf_keyword *keyword)
{
	return keyword->tag == CONF_TAG_PEV || conf_keyword_is_parameter(keyword) ||
	       keyword->tag == CONF_TAG_ATTRIBUTE;
}

static int collect(void *arg, const struct conf_keyword *keyword, const struct conf_value *value)
{
	int depth = keyword->tag == CONF_TAG_MONITORED_ACCESS ? 1 : conf_store_depth(keyword);
	struct file *file = arg;
	struct record *record = &file->record[file->count];

	core_assert(file->count < RECORDS_MAX && depth <= DEPTH_MAX);
	*record = (struct record){ keyword, *value, .block = file->open[depth] };
	if (is_named(keyword) && keyword->tag != CONF_TAG_PEV)
		record->value = conf_value_split(value);
	file->open[depth + 1] = file->count++;
	return 0;
}

static void file_start(struct file *file)
{
	memset(file->open, 0, sizeof(file->open));
	memset(&file->record[0], 0, sizeof(file->record[0]));
	file->count = 1;
}

static bool same_bytes(const char *a, size_t a_length, const char *b, size_t b_length)
{
	return a_length == b_length && (!a_length || !memcmp(a, b, a_length));
}

static bool same_value(const struct conf_value *a, const struct conf_value *b)
{
	return a->number == b->number && same_bytes(a->text, a->length, b->text, b->length) &&
	       a->address.family == b->address.family &&
	       a->address.prefix_len == b->address.prefix_len &&
	       !memcmp(a->address.byte, b->address.byte, a->address.family == 6 ? 16 : 4);
}

/* ---- pairs ---- */

static void pair_one(struct diff *diff, u16 index, bool by_value)
{
	struct record *old = &diff->old.record[index];
	u16 block = diff->old.record[old->block].pair;

	if (old->pair || (old->block && !block))
		return;
	/* The records of a block follow it without a gap. */
	for (u16 i = block + 1; i < diff->new.count && diff->new.record[i].block >= block; i++) {
		struct record *new = &diff->new.record[i];

		if (new->pair || new->block != block || new->keyword != old->keyword ||
		    !same_bytes(old->value.name, old->value.name_length, new->value.name,
				new->value.name_length) ||
		    (by_value && !same_value(&old->value, &new->value)))
			continue;
		old->pair = i;
		new->pair = index;
		return;
	}
}

/* First equal records, then those whose value changed.  node_name is paired by its position. */
static void pair_all(struct diff *diff)
{
	for (u16 i = 1; i < diff->old.count; i++)
		if (diff->old.record[i].keyword->tag != CONF_TAG_PKG_NODE)
			pair_one(diff, i, true);
	for (u16 i = 1; i < diff->old.count; i++) {
		const struct conf_keyword *keyword = diff->old.record[i].keyword;

		if (!(keyword->flags & CONF_LIST) || is_named(keyword) ||
		    keyword->tag == CONF_TAG_PKG_NODE)
			pair_one(diff, i, false);
	}
}

/* ---- report ---- */

static void say_block(const struct file *file, u16 block, struct conf_out *out)
{
	const struct record *record = &file->record[block];

	if (!block)
		return;
	say_block(file, record->block, out);
	conf_out_text(out, out->used ? ", " : "");
	conf_out_text(out, record->keyword->name);
	conf_out_text(out, " ");
	conf_value_print(record->keyword, &record->value, out);
}

static const char *say_value(const struct record *record, bool hidden, char text[VALUE_MAX])
{
	struct conf_out out = conf_out_start(text, VALUE_MAX);

	if (!record)
		return NULL;
	if (conf_keyword_is_parameter(record->keyword)) {
		conf_out_bytes(&out, record->value.name, record->value.name_length);
		conf_out_text(&out, "=");
	}
	if (hidden)
		conf_out_text(&out, CONF_HIDDEN_TEXT);
	else
		conf_value_print(record->keyword, &record->value, &out);
	return text;
}

/* A command is shown only if it has no arguments. */
static bool is_secret(const struct record *record)
{
	if (!record || !(record->keyword->flags & CONF_SECRET))
		return false;
	return is_named(record->keyword) || record->value.length >
	       conf_redact_value(record->keyword, record->value.text, record->value.length);
}

/* These are what conf_outline_make() covers. */
static bool waits_for_start(const struct conf_keyword *keyword)
{
	if (keyword->flags & CONF_AT_ONCE)
		return false;
	switch (keyword->tag) {
	case CONF_TAG_NODE_FAIL_FAST:
	case CONF_TAG_RUN_TIMEOUT:
	case CONF_TAG_HALT_TIMEOUT:
	case CONF_TAG_LOG_FILE:
	case CONF_TAG_RUN_SCRIPT:
	case CONF_TAG_HALT_SCRIPT:
	case CONF_TAG_MONITORED:
	case CONF_TAG_IP_SUBNET:
	case CONF_TAG_SERVICE:
	case CONF_TAG_PEV:
		return true;
	default:
		return keyword->flags & CONF_ITEM || keyword->scope == CONF_SCOPE_SERVICE ||
		       keyword->scope == CONF_SCOPE_IP_SUBNET;
	}
}

static void report(struct diff *diff, const struct record *old, const struct record *new,
		   bool moved)
{
	char where[WHERE_MAX], name[KEYWORD_MAX], old_text[VALUE_MAX], new_text[VALUE_MAX];
	char old_shown[VALUE_MAX], new_shown[VALUE_MAX];
	struct conf_out out = conf_out_start(where, sizeof(where));
	const struct record *record = old ? old : new;
	struct conf_change change = {
		.where = where,
		.keyword = record->keyword->name,
		.old = say_value(old, false, old_text),
		.new = say_value(new, false, new_text),
		.old_shown = say_value(old, is_secret(old), old_shown),
		.new_shown = say_value(new, is_secret(new), new_shown),
		.offline = record->keyword->flags & CONF_OFFLINE,
		.moved = moved,
		.at_start = waits_for_start(record->keyword),
		.of_waits = record->keyword->tag == CONF_TAG_WAIT_TIMEOUT ||
			    record->keyword->tag == CONF_TAG_WAIT_MARGIN,
		.package = diff->package,
	};

	/* A node's number comes and goes with the node. */
	if (record->keyword->tag == CONF_TAG_NODE_ID && !record->pair)
		return;
	if (diff->package) {
		conf_out_text(&out, CONF_LINE_PACKAGE);
		conf_out_text(&out, diff->package);
	}
	say_block(old ? &diff->old : &diff->new, record->block, &out);
	if (is_named(record->keyword) && !conf_keyword_is_parameter(record->keyword)) {
		out = conf_out_start(name, sizeof(name));
		conf_out_bytes(&out, record->value.name, record->value.name_length);
		change.keyword = name;
	}
	diff->count++;
	diff->visit(diff->arg, &change);
}

static void report_old(struct diff *diff, const struct record *old)
{
	const struct record *new = old->pair ? &diff->new.record[old->pair] : NULL;
	struct record *block = &diff->old.record[old->block];

	if (!new || !same_value(&old->value, &new->value))
		report(diff, old, new, false);
	if (!new)
		return;
	if (old->pair < block->latest)
		report(diff, old, new, true);
	block->latest = old->pair;
}

static bool files_same(const struct file *a, const struct file *b)
{
	for (u16 i = 1; a->count == b->count && i < a->count; i++) {
		const struct conf_value *one = &a->record[i].value, *two = &b->record[i].value;

		if (a->record[i].keyword != b->record[i].keyword || !same_value(one, two) ||
		    !same_bytes(one->name, one->name_length, two->name, two->name_length))
			return false;
	}
	return a->count == b->count;
}

/* Return: false if the files are the same. */
static bool compare_files(struct diff *diff)
{
	if (files_same(&diff->old, &diff->new))
		return false;
	pair_all(diff);
	for (u16 i = 1; !diff->additions && i < diff->old.count; i++)
		report_old(diff, &diff->old.record[i]);
	for (u16 i = 1; diff->additions && i < diff->new.count; i++)
		if (!diff->new.record[i].pair)
			report(diff, NULL, &diff->new.record[i], false);
	return true;
}

/* ---- files ---- */

static void load_cluster(struct file *file, const struct conf *conf)
{
	file_start(file);
	conf_walk_cluster(conf, collect, file);
	conf_walk_tapes(conf, collect, file);
}

static void load_package(struct file *file, const struct conf *conf, const char *name)
{
	const struct conf_package *package = conf_package_by_name(conf, name);

	file_start(file);
	if (package)
		conf_walk_package(conf, package, collect, file);
}

static u64 stored_sum(const struct conf *conf, const char *name)
{
	const struct conf_package *package = conf_package_by_name(conf, name);

	return package ? package->stored_sum : 0;
}

static bool compare_file(struct diff *diff, const struct conf *old, const struct conf *new,
			 const char *package)
{
	u64 sum = package ? stored_sum(old, package) : 0;

	if (sum && sum == stored_sum(new, package))
		return false;
	diff->package = package;
	if (package) {
		load_package(&diff->old, old, package);
		load_package(&diff->new, new, package);
	} else {
		load_cluster(&diff->old, old);
		load_cluster(&diff->new, new);
	}
	return compare_files(diff);
}

void conf_diff_file(const struct conf *old, const struct conf *new, const char *package,
		    void (*visit)(void *arg, const struct conf_change *change), void *arg)
{
	struct diff diff = { .visit = visit, .arg = arg };

	compare_file(&diff, old, new, package);
	diff.additions = true;
	compare_file(&diff, old, new, package);
}

u32 conf_diff(const struct conf *old, const struct conf *new,
	      void (*visit)(void *arg, const struct conf_change *change), void *arg)
{
	struct diff diff = { .visit = visit, .arg = arg };
	bool same[CONF_PACKAGES_MAX] = { };

	compare_file(&diff, old, new, NULL);
	for (u16 i = 0; i < old->package_count; i++)
		if (!compare_file(&diff, old, new, old->package[i].name))
			same[conf_package_by_name(new, old->package[i].name) - new->package] = true;
	diff.additions = true;
	compare_file(&diff, old, new, NULL);
	for (u16 i = 0; i < new->package_count; i++)
		if (!same[i])
			compare_file(&diff, old, new, new->package[i].name);
	return diff.count;
}
