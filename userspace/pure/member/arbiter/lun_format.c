// SPDX-License-Identifier: GPL-2.0-or-later
/* The blocks of a lock LUN. */
#include <member/base/member_bytes.h>
#include <member/lun.h>
#include <member/member_value.h>

#define HEADER_MAGIC	0x544c554eu	/* "TLUN" */
#define RECORD_MAGIC	0x544c5552u	/* "TLUR" */
#define LENGTH_AT	8
/*
 * No counter gets so far.  One that did could wrap, so the LUN counts as damaged.  Its record is
 * not taken for a torn one: the node would write it again and again.
 */
#define COUNTER_MAX	(1ULL << 62)

static struct bytes block_begin(u8 *block, u32 magic)
{
	struct bytes to = bytes_writer(block, LUN_BLOCK, BYTES_BIG);

	memset(block, 0, LUN_BLOCK);
	member_header_put(&to, magic);
	return to;
}

static int block_open(struct bytes *from, const u8 *block, u32 magic)
{
	u64 length = bytes_load(block + LENGTH_AT, 8, BYTES_BIG);
	bool fits = length >= MEMBER_HEADER_BYTES && length <= LUN_BLOCK;

	*from = bytes_reader(block, fits ? length : LUN_BLOCK, BYTES_BIG);
	return member_header_get(from, magic);
}

void lun_header_encode(const struct lun_header *header, u8 *block)
{
	struct bytes to = block_begin(block, HEADER_MAGIC);

	bytes_number(&to, header->cluster, 8);
	bytes_number(&to, header->identity, 8);
	member_header_seal(&to);
}

int lun_header_decode(struct lun_header *header, const u8 *block)
{
	struct bytes from;
	int err = block_open(&from, block, HEADER_MAGIC);

	if (err)
		return err == -EINVAL ? -ENOMEDIUM : err;
	header->cluster = bytes_number(&from, 0, 8);
	header->identity = bytes_number(&from, 0, 8);
	return from.bad || !header->cluster || !header->identity ? -EBADMSG : 0;
}

void lun_record_encode(const struct lun_record *record, u8 *block)
{
	struct bytes to = block_begin(block, RECORD_MAGIC);
	struct member_ballot promised = record->promised, accepted = record->accepted;

	bytes_number(&to, record->sequence, 8);
	member_code_ballot(&to, &promised);
	member_code_ballot(&to, &accepted);
	to.at += arbiter_encode(&record->state, block + to.at);
	member_header_seal(&to);
}

/* Return: 0; -ENOENT: empty, or of another cluster; -EBADMSG. */
static int record_decode(struct lun_record *record, const u8 *block, u64 cluster)
{
	static const u8 empty[MEMBER_HEADER_BYTES];
	struct bytes from;
	int err;

	if (!memcmp(block, empty, sizeof(empty)))
		return -ENOENT;
	if (block_open(&from, block, RECORD_MAGIC))
		return -EBADMSG;
	memset(record, 0, sizeof(*record));
	record->sequence = bytes_number(&from, 0, 8);
	member_code_ballot(&from, &record->promised);
	member_code_ballot(&from, &record->accepted);
	if (from.bad || member_ballot_compare(&record->accepted, &record->promised) > 0)
		return -EBADMSG;
	err = arbiter_decode(&record->state, block + from.at, from.size - from.at, cluster);
	return err == -EXDEV ? -ENOENT : err ? -EBADMSG : 0;
}

bool lun_slot_is_torn(const u8 *block)
{
	struct lun_record record;

	return record_decode(&record, block, 0) == -EBADMSG;
}

u32 lun_slot_offset(u16 node, u16 slot)
{
	core_assert(node && node <= LUN_NODE_ID_MAX && slot < LUN_SLOTS);
	return (1 + (node - 1U) * LUN_SLOTS + slot) * LUN_BLOCK;
}

/* Return: the number of torn slots. Records from before a reset have another identity. */
static unsigned int newest_find(const struct lun_header *header, const u8 *disk, u16 node,
				struct lun_record *newest, u16 *newest_slot)
{
	struct lun_record record;
	unsigned int torn = 0;

	memset(newest, 0, sizeof(*newest));
	arbiter_init(&newest->state, header->cluster, header->identity);
	*newest_slot = 0;
	for (u16 slot = 0; slot < LUN_SLOTS; slot++) {
		int err = record_decode(&record, disk + lun_slot_offset(node, slot),
					header->cluster);

		torn += err == -EBADMSG;
		if (err || record.state.identity != header->identity ||
		    record.sequence <= newest->sequence)
			continue;
		*newest = record;
		*newest_slot = slot;
	}
	return torn;
}

int lun_survey(struct lun_survey *survey, const u8 *disk, u64 cluster, u16 node)
{
	struct lun_record record;
	int err;

	memset(survey, 0, sizeof(*survey));
	err = lun_header_decode(&survey->header, disk);
	if (err || survey->header.cluster != cluster)
		return err ?: -EXDEV;
	arbiter_init(&survey->state, cluster, survey->header.identity);
	for (u16 id = 1; id <= LUN_NODE_ID_MAX; id++) {
		u16 slot;
		unsigned int torn = newest_find(&survey->header, disk, id, &record, &slot);

		if (torn > 1 || record.sequence > COUNTER_MAX ||
		    record.promised.counter > COUNTER_MAX)
			err = -EBADMSG;
		survey->torn |= (u32)!!torn << (id - 1);
		survey->sequence[id - 1] = record.sequence;
		if (id == node) {
			survey->own = record;
			survey->own_slot = slot;
		}
		if (member_ballot_compare(&record.promised, &survey->promised) > 0)
			survey->promised = record.promised;
		if (member_ballot_compare(&record.accepted, &survey->accepted) > 0) {
			survey->accepted = record.accepted;
			survey->state = record.state;
		}
	}
	return err;
}
