// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Head (48 bytes, big-endian):
 *	 0 magic "TOCSINCF"	 8 version	12 length of head and body
 *	16 cluster id		24 generation	32 checksum	40 zero
 * Body: records of tag (2), length (2), value.  A value is a text; a number (8);
 * an address (family 1, prefix length 1, bytes 4 or 16); or for pev_ the length
 * of its name (1), name, text.  Blocks are opened by their first record, as in a
 * file.  Numbers a reader does not find keep their default: that is how format
 * n - 1 is read; a record it does not know makes it refuse.
 *
 * STORED: releases up to 0.6 have written a long text in letters (CONF_LETTERS) as several
 * records, the last part first.
 */
#include <bytes/bytes_sum.h>

#include <conf/base/conf_pool.h>
#include <conf/check/conf_relation.h>
#include <conf/conf_binary.h>
#include <conf/keyword/conf_confine.h>
#include <conf/keyword/conf_store.h>

#define HEAD_SIZE	CONF_BINARY_HEAD_SIZE
#define RECORD_HEAD	4
#define OLDEST_VERSION	1	/* CONF_BINARY_VERSION - 1 once there are two */

static const char magic[8] = { 'T', 'O', 'C', 'S', 'I', 'N', 'C', 'F' };

/* FNV-1a, 64 bits, the checksum's own field taken as zero: finds damage. */
static u64 checksum(const u8 *buf, size_t length)
{
	static const u8 zero[8];
	u64 sum = bytes_fnv64(BYTES_FNV64_BASIS, buf, 32);

	return bytes_fnv64(bytes_fnv64(sum, zero, sizeof(zero)), buf + 40, length - 40);
}

/* ---- write ---- */

struct writer {
	u8 *buf;
	size_t size;
	size_t used;
};

static u8 *claim(struct writer *writer, u16 tag, size_t length)
{
	u8 *at = writer->buf + writer->used;

	core_assert(length <= UINT16_MAX);
	if (writer->size - writer->used < RECORD_HEAD + length)
		return NULL;
	bytes_store(at, tag, 2, BYTES_BIG);
	bytes_store(at + 2, length, 2, BYTES_BIG);
	writer->used += RECORD_HEAD + length;
	return at + RECORD_HEAD;
}

static int write_address(struct writer *writer, u16 tag, const struct conf_address *address)
{
	size_t bytes = address->family == 6 ? 16 : 4;
	u8 *at = claim(writer, tag, 2 + bytes);

	if (!at)
		return -ENOSPC;
	at[0] = address->family;
	at[1] = address->prefix_len;
	memcpy(at + 2, address->byte, bytes);
	return 0;
}

static int write_text(struct writer *writer, u16 tag, const struct conf_value *value)
{
	size_t name = tag == CONF_TAG_PEV ? value->name_length + 1 : 0;
	u8 *at = claim(writer, tag, name + value->length);

	if (!at)
		return -ENOSPC;
	if (name) {
		*at++ = (u8)value->name_length;
		memcpy(at, value->name, value->name_length);
		at += value->name_length;
	}
	if (value->length)
		memcpy(at, value->text, value->length);
	return 0;
}

static bool is_number(const struct conf_keyword *keyword)
{
	return keyword->kind >= CONF_KIND_TIME && keyword->kind <= CONF_KIND_CHOICE;
}

static bool is_address(const struct conf_keyword *keyword)
{
	return keyword->kind == CONF_KIND_ADDRESS || keyword->kind == CONF_KIND_NETWORK;
}

static int write_record(void *arg, const struct conf_keyword *keyword,
			const struct conf_value *value)
{
	struct writer *writer = arg;
	u8 *at;

	if (keyword->tag == CONF_TAG_UNCONFINED)
		return conf_confine_as_pev(write_record, arg);
	if (is_address(keyword))
		return write_address(writer, keyword->tag, &value->address);
	if (!is_number(keyword))
		return write_text(writer, keyword->tag, value);
	at = claim(writer, keyword->tag, 8);
	if (!at)
		return -ENOSPC;
	bytes_store(at, value->number, 8, BYTES_BIG);
	return 0;
}

int conf_encode(const struct conf *conf, void *buf, size_t size)
{
	struct writer writer = { buf, size, HEAD_SIZE };
	u8 *head = buf;
	int err;

	if (size < HEAD_SIZE)
		return -ENOSPC;
	err = conf_walk_cluster(conf, write_record, &writer);
	for (u16 i = 0; i < conf->package_count && !err; i++)
		err = conf_walk_package(conf, &conf->package[i], write_record, &writer);
	if (!err)
		err = conf_walk_tapes(conf, write_record, &writer);
	if (err)
		return err;
	memset(head, 0, HEAD_SIZE);
	memcpy(head, magic, sizeof(magic));
	bytes_store(head + 8, CONF_BINARY_VERSION, 4, BYTES_BIG);
	bytes_store(head + 12, writer.used, 4, BYTES_BIG);
	bytes_store(head + 16, conf->cluster.id, 8, BYTES_BIG);
	bytes_store(head + 24, conf->cluster.generation, 8, BYTES_BIG);
	bytes_store(head + 32, checksum(buf, writer.used), 8, BYTES_BIG);
	return (int)writer.used;
}

/* ---- size ---- */

struct size {
	size_t bytes;
	size_t texts;		/* in the pool of a reader, with a NUL each */
};

static bool is_pooled(const struct conf_keyword *keyword)
{
	return conf_value_is_text(keyword) || keyword->kind == CONF_KIND_HOST;
}

static int add_record(void *arg, const struct conf_keyword *keyword,
		      const struct conf_value *value)
{
	struct size *size = arg;

	if (keyword->tag == CONF_TAG_UNCONFINED)
		return conf_confine_as_pev(add_record, arg);
	if (is_address(keyword)) {
		size->bytes += RECORD_HEAD + 2 + (value->address.family == 6 ? 16 : 4);
		return 0;
	}
	if (is_number(keyword)) {
		size->bytes += RECORD_HEAD + 8;
		return 0;
	}
	size->bytes += keyword->tag == CONF_TAG_PEV ? value->name_length + 1 : 0;
	size->bytes += RECORD_HEAD + value->length;
	size->texts += is_pooled(keyword) ? value->length + 1 : 0;
	return 0;
}

static void say_size(struct conf_report *report, size_t found, size_t allowed, const char *of,
		     const char *remedy)
{
	struct conf_place nowhere = { 0 };
	struct conf_error error = conf_error_start(CONF_ERROR, nowhere);
	struct conf_out out = conf_out_start(error.found, sizeof(error.found));

	CONF_SAY(error.what, "all packages together");
	if (found > allowed) {
		conf_out_u64(&out, found);
		conf_out_text(&out, allowed == CONF_ITEMS_MAX ? " lines" : " bytes");
	}
	out = conf_out_start(error.allowed, sizeof(error.allowed));
	conf_out_text(&out, "allowed: up to ");
	conf_out_u64(&out, allowed);
	conf_out_text(&out, of);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(report, &error);
}

void conf_check_size(const struct conf *conf, struct conf_report *report)
{
	static const char files[] = "put long values into files of their own and give their paths";
	struct size size = { .bytes = HEAD_SIZE };
	size_t items = 0;

	conf_walk_cluster(conf, add_record, &size);
	for (u16 i = 0; i < conf->package_count; i++) {
		conf_walk_package(conf, &conf->package[i], add_record, &size);
		items += conf->package[i].item_count;
	}
	conf_walk_tapes(conf, add_record, &size);
	if (conf->item_full || items > CONF_ITEMS_MAX)
		say_size(report, items, CONF_ITEMS_MAX, " lines about scripts and storage",
			 "put several file systems into one, or call scripts from one script");
	else if (conf->pool_full || size.texts > CONF_TEXTS_MAX)
		say_size(report, size.texts, CONF_TEXTS_MAX,
			 " bytes of paths, commands and pev_ values", files);
	else if (size.bytes > CONF_BINARY_MAX)
		say_size(report, size.bytes, CONF_BINARY_MAX, " bytes in binary form", files);
}

/* ---- read ---- */

static int fail(const char **reason, const char *text)
{
	if (reason)
		*reason = text;
	return -EINVAL;
}

int conf_binary_head(struct conf_binary_head *head, const void *buf, size_t length,
		     const char **reason)
{
	const u8 *at = buf;

	memset(head, 0, sizeof(*head));
	if (length < HEAD_SIZE)
		return fail(reason, "it is truncated");
	if (memcmp(at, magic, sizeof(magic)))
		return fail(reason, "it is not a binary configuration");
	head->version = (u32)bytes_load(at + 8, 4, BYTES_BIG);
	head->length = (u32)bytes_load(at + 12, 4, BYTES_BIG);
	head->cluster_id = bytes_load(at + 16, 8, BYTES_BIG);
	head->generation = bytes_load(at + 24, 8, BYTES_BIG);
	head->checksum = bytes_load(at + 32, 8, BYTES_BIG);
	if (head->version < OLDEST_VERSION || head->version > CONF_BINARY_VERSION) {
		fail(reason, "its format is from another release: upgrade this node");
		return -ENOTSUP;
	}
	if (head->length != length)
		return fail(reason, "its length is wrong: it is truncated or has trailing data");
	if (head->checksum != checksum(at, length))
		return fail(reason, "its checksum is wrong: it is damaged");
	if (bytes_load(at + 40, 8, BYTES_BIG))
		return fail(reason, "its header is damaged");
	return 0;
}

static int read_address(const u8 *at, size_t length, struct conf_address *address)
{
	if (length < 2 || (at[0] != 4 && at[0] != 6))
		return -EINVAL;
	if (length != (at[0] == 6 ? 18 : 6) || at[1] > (at[0] == 6 ? 128 : 32))
		return -EINVAL;
	address->family = at[0];
	address->prefix_len = at[1];
	memcpy(address->byte, at + 2, length - 2);
	return 0;
}

static int read_value(const struct conf_keyword *keyword, const u8 *at, size_t length,
		      struct conf_value *value)
{
	memset(value, 0, sizeof(*value));
	if (is_address(keyword))
		return read_address(at, length, &value->address);
	if (is_number(keyword)) {
		if (length != 8)
			return -EINVAL;
		value->number = bytes_load(at, 8, BYTES_BIG);
		return 0;
	}
	if (keyword->tag == CONF_TAG_PEV) {
		if (!length || at[0] >= length)
			return -EINVAL;
		value->name = (const char *)at + 1;
		value->name_length = at[0];
		at += 1 + value->name_length;
		length -= 1 + value->name_length;
	}
	value->text = (const char *)at;
	value->length = length;
	return 0;
}

/* A part before those that were read already. */
static int read_part(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		     const struct conf_value *value)
{
	struct conf_place nowhere = { 0 };
	struct conf_value whole = *value;
	char text[CONF_TEXT_MAX];
	const char *rest;
	conf_text_t old;

	if (!cursor->at[keyword->scope])
		return -EINVAL;
	memcpy(&old, (char *)cursor->at[keyword->scope] + keyword->offset, sizeof(old));
	rest = conf_text(cursor->conf, old);
	if (*rest) {
		whole.text = text;
		whole.length += strlen(rest);
		if (whole.length >= sizeof(text))
			return -EINVAL;
		memcpy(text, value->text, value->length);
		memcpy(text + value->length, rest, whole.length - value->length);
	}
	if (conf_value_check(keyword, &whole, NULL))
		return -EINVAL;
	return conf_store(cursor, keyword, &whole, nowhere);
}

static int read_record(struct conf_cursor *cursor, u16 tag, const u8 *at, size_t length)
{
	const struct conf_keyword *keyword = conf_keyword_by_tag(tag);
	struct conf_place nowhere = { 0 };
	struct conf_value value;

	if (!keyword || read_value(keyword, at, length, &value) ||
	    conf_value_check(keyword, &value, NULL))
		return -EINVAL;
	if (keyword->flags & CONF_LETTERS)
		return read_part(cursor, keyword, &value);
	if (tag == CONF_TAG_PACKAGE) {
		if (cursor->conf->package_count == CONF_PACKAGES_MAX)
			return -EINVAL;
		conf_cursor_package(cursor, cursor->conf->package_count++);
	}
	return conf_store(cursor, keyword, &value, nowhere);
}

static int read_body(struct conf *conf, const u8 *at, size_t length)
{
	struct conf_cursor cursor = conf_cursor_start(conf);
	u64 cluster_sum = BYTES_FNV64_BASIS;

	while (length) {
		struct conf_package *package;
		u64 *sum;
		u16 tag;
		size_t size;

		if (length < RECORD_HEAD)
			return -EINVAL;
		tag = (u16)bytes_load(at, 2, BYTES_BIG);
		size = (size_t)bytes_load(at + 2, 2, BYTES_BIG);
		if (length - RECORD_HEAD < size ||
		    read_record(&cursor, tag, at + RECORD_HEAD, size))
			return -EINVAL;
		package = cursor.at[CONF_SCOPE_PACKAGE];
		sum = package ? &package->stored_sum : &cluster_sum;
		*sum = bytes_fnv64(*sum ?: cluster_sum, at, RECORD_HEAD + size);
		at += RECORD_HEAD + size;
		length -= RECORD_HEAD + size;
	}
	return 0;
}

/* What a file's reader checks line by line or at its end. */
static int check_whole(struct conf *conf, size_t length)
{
	static const struct conf_places unknown;
	struct conf_report report;

	report.count = 0;
	report.errors = report.warnings = 0;
	report.file = NULL;
	if (!conf->cluster.name[0] || !conf->cluster.node_count)
		return -EINVAL;
	conf_relation_cluster(conf, &unknown, &report);
	conf_relation_tapes(conf, &unknown, &report);
	for (u16 i = 0; i < conf->package_count; i++) {
		struct conf_package *package = &conf->package[i];

		if (!package->all_nodes && !package->node_count)
			return -EINVAL;
		conf_relation_package(conf, package, &unknown, &report);
	}
	conf_check_content(conf, &report);
	/* The exact size needs a walk, which takes as long as the reading. */
	if (length > CONF_BINARY_MAX / 2 || conf->pool_used > CONF_TEXTS_MAX / 2 ||
	    conf->item_used > CONF_ITEMS_MAX / 2)
		conf_check_size(conf, &report);
	return report.errors ? -EINVAL : 0;
}

int conf_decode(struct conf *conf, const void *buf, size_t length, const char **reason)
{
	struct conf_binary_head head;
	int err;

	conf_init(conf);
	err = conf_binary_head(&head, buf, length, reason);
	if (err)
		return err;
	conf->cluster.id = head.cluster_id;
	conf->cluster.generation = head.generation;
	conf->checksum = head.checksum;
	if (read_body(conf, (const u8 *)buf + HEAD_SIZE, length - HEAD_SIZE))
		err = fail(reason, "a record in it is damaged or unknown");
	else if (check_whole(conf, length))
		err = fail(reason, "its content does not pass the checks of cmcheckconf");
	if (err)
		conf_init(conf);
	return err;
}
