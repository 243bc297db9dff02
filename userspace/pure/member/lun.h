/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A lock LUN as the arbiter (membership.rst, rule 20).  The nodes keep the quorum server's state on
 * a shared disk, and change it by Disk Paxos.  Pure: the caller does each read and write that it is
 * told, one at a time, and reports its end.
 */
#ifndef TOCSIN_LUN_H
#define TOCSIN_LUN_H

#include "arbiter.h"
#include "lun_proof.h"

/* Block 0 is the header. The slots of node id 1 follow, then those of 2, and so on. */
#define LUN_BLOCK	4096
#define LUN_BANK_SLOTS	3
#define LUN_SLOTS	(2 * LUN_BANK_SLOTS)
#define LUN_BYTES	((1 + LUN_NODE_ID_MAX * LUN_SLOTS) * LUN_BLOCK)

struct lun_header {
	u64 cluster;
	u64 identity;
};

/**
 * struct lun_record - what a node writes
 * @sequence: the highest among its slots counts; 0: the node has written nothing
 * @promised: of Disk Paxos; these ballots are not those of the membership
 * @accepted: ballot of @state; 0: none yet
 */
struct lun_record {
	u64 sequence;
	struct member_ballot promised;
	struct member_ballot accepted;
	struct arbiter_state state;
};

/**
 * struct lun_survey - the result of one read
 * @sequence: of each node's newest record; @torn: nodes that have a slot with a bad checksum
 * @own, @own_slot: the reader's newest record
 * @promised: the highest of all; @accepted: the highest of all, and @state is its state
 */
struct lun_survey {
	struct lun_header header;
	u64 sequence[LUN_NODE_ID_MAX];
	u32 torn;
	struct lun_record own;
	u16 own_slot;
	struct member_ballot promised;
	struct member_ballot accepted;
	struct arbiter_state state;
};

/* ---- lun_format.c; each @block has LUN_BLOCK bytes, each @disk LUN_BYTES ---- */

void lun_header_encode(const struct lun_header *header, u8 *block);
/* Return: 0; -ENOMEDIUM: no lock LUN; -EBADMSG: damaged. */
int lun_header_decode(struct lun_header *header, const u8 *block);
void lun_record_encode(const struct lun_record *record, u8 *block);
u32 lun_slot_offset(u16 node, u16 slot);
/* Is the slot neither empty nor a record? */
bool lun_slot_is_torn(const u8 *block);
/* Return: as lun_header_decode(); -EXDEV: it belongs to another cluster. */
int lun_survey(struct lun_survey *survey, const u8 *disk, u64 cluster, u16 node);

/* ---- lun.c ---- */

enum lun_step {
	LUN_READ,	/* LUN_BYTES from offset 0; then lun_read() */
	LUN_WRITE,	/* @block at @offset, to stable storage; then lun_written() */
	LUN_PAUSE,	/* for a random time of up to @pause writes; then LUN_READ */
	LUN_ANSWERED,	/* @answer is valid */
	LUN_FAILED,	/* @error: as lun_survey(), that of the I/O, or -ENOKEY: not proven */
};

enum lun_stage {
	LUN_STAGE_LOOK,
	LUN_STAGE_PROMISE,
	LUN_STAGE_ACCEPT,
	LUN_STAGE_PROBE,
};

/**
 * struct lun - one node's use of the LUN; a node has one at a time
 * @open: a write has ended since the start or the last failure; @slot has its record
 * @sequence: of the last write; @written: the record of the last one that has ended
 * @prepared: ballot whose first phase has ended
 * @awaited: another node's ballot that was under way; @waits: pauses taken for it
 * @defeats: how often a higher promise has made this request begin anew
 * @unsure: the last read had torn slots, and these sequences
 */
struct lun {
	u64 cluster;
	u16 node;
	u64 identity;
	bool open;
	u16 slot;
	u64 sequence;
	struct lun_record written;
	struct lun_proof proof;
	struct member_ballot prepared;
	struct member_ballot awaited;
	u32 waits;
	u32 defeats;
	enum lun_stage stage;
	bool probes;
	bool unsure;
	u64 unsure_sequence[LUN_NODE_ID_MAX];
	struct lun_survey survey;
	struct member_message request;
	struct member_message answer;
	int error;
	u32 pause;
	u32 offset;
	u8 block[LUN_BLOCK];
};

/* @node: 1 to LUN_NODE_ID_MAX */
void lun_init(struct lun *lun, u64 cluster, u16 node);

/**
 * lun_begin - begin a request; the one before has ended
 * @request: as for arbiter_step(); NULL: a probe, which writes once and is answered like a query
 * A request that has failed may still take effect.
 */
enum lun_step lun_begin(struct lun *lun, const struct member_message *request);
/* @error: 0 or -errno */
enum lun_step lun_read(struct lun *lun, const u8 *disk, int error);
enum lun_step lun_written(struct lun *lun, int error);

/* What to tell the other nodes after a request. */
struct lun_claim lun_claim(const struct lun *lun);

/* Is @request a repetition of the PREPARE that has this answer? It would only delay ACCEPT. */
bool lun_answers(const struct member_message *answer, const struct member_message *request);

/* A probe that takes longer is too slow for a tie with this timing. */
u64 lun_probe_limit_ns(u64 interval_ns, u64 timeout_ns);

#endif
