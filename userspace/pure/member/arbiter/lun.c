// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Disk Paxos over the arbiter's state (membership.rst, rule 20).  The disk refuses nothing: the
 * read that follows each write shows whether another node has a higher ballot.
 */
#include <member/lun.h>
#include <member/member_value.h>

/* A request that is not disturbed takes about as long as so many writes. */
#define PAUSE_WRITES		8
/* Another node's request is given so many short pauses to end; that node may be dead. */
#define WAITS_MAX		4
#define WAIT_WRITES		2
/* The promise and the acceptance together take about as long as so many probes. */
#define PROBES_IN_TIE		4

void lun_init(struct lun *lun, u64 cluster, u16 node)
{
	core_assert(node && node <= LUN_NODE_ID_MAX);
	memset(lun, 0, sizeof(*lun));
	lun->cluster = cluster;
	lun->node = node;
}

static void restart(struct lun *lun)
{
	lun->open = false;
	lun->prepared = (struct member_ballot){ 0 };
}

static enum lun_step fail(struct lun *lun, int error)
{
	lun->error = error;
	return LUN_FAILED;
}

/*
 * A write of this node may still be on its way after a failure or a reboot.  So the first write
 * goes to slot 0 of the other bank, outranks that one, and changes nothing else.  Later ones
 * alternate between slots 1 and 2, so that a torn write leaves the record before it.
 */
static enum lun_step own_write(struct lun *lun, enum lun_stage stage)
{
	struct lun_record *own = &lun->survey.own;
	u16 bank = lun->survey.own_slot / LUN_BANK_SLOTS;

	if (lun->open)
		lun->slot = bank * LUN_BANK_SLOTS + lun->slot % LUN_BANK_SLOTS % 2 + 1;
	else
		lun->slot = !bank * LUN_BANK_SLOTS;
	own->sequence += lun->open ? 1 : 2;
	lun->sequence = own->sequence;
	lun->stage = stage;
	lun->offset = lun_slot_offset(lun->node, lun->slot);
	lun_record_encode(own, lun->block);
	return LUN_WRITE;
}

static bool is_highest(const struct lun *lun, const struct member_ballot *ballot)
{
	return ballot->counter && !member_ballot_compare(ballot, &lun->survey.promised);
}

/* A higher promise would make another node's request begin anew, and that would do the same. */
static bool gives_way(struct lun *lun)
{
	const struct lun_survey *survey = &lun->survey;

	if (!survey->promised.counter || survey->promised.node == lun->node ||
	    is_highest(lun, &survey->accepted))
		return false;
	if (!is_highest(lun, &lun->awaited))
		lun->waits = 0;
	lun->awaited = survey->promised;
	if (lun->waits == WAITS_MAX)
		return false;
	lun->waits++;
	lun->pause = WAIT_WRITES;
	return true;
}

static enum lun_step query_end(struct lun *lun)
{
	return lun_proof_is_up(&lun->proof) ? LUN_ANSWERED : fail(lun, -ENOKEY);
}

/* Has another node written with this node's id, which was removed during its isolation? */
static bool is_replaced(const struct lun *lun)
{
	return lun_peers_lack_quorum(&lun->proof.peers) && lun->written.sequence &&
	       lun->survey.own.sequence > lun->sequence;
}

/* The others give way to this node's promise until a state is accepted with it. */
static bool is_awaited(const struct lun *lun)
{
	return is_highest(lun, &lun->prepared) && !is_highest(lun, &lun->survey.own.accepted);
}

/* A query and a refusal promise nothing, so they need no ballot and disturb no other node. */
static enum lun_step request_try(struct lun *lun)
{
	struct lun_survey *survey = &lun->survey;
	bool changed;

	if (arbiter_step(&survey->state, &lun->request, &lun->answer, &changed))
		return fail(lun, -EINVAL);
	if (lun->probes) {
		/* It counts as a pause, so that a tie does not wait for a ballot of long ago. */
		gives_way(lun);
		return own_write(lun, LUN_STAGE_PROBE);
	}
	if (lun->request.type == MEMBER_MESSAGE_ARBITER_QUERY)
		return query_end(lun);
	if (!lun->answer.arbiter_answer.granted && !is_awaited(lun))
		return LUN_ANSWERED;
	if (is_replaced(lun))
		return fail(lun, -EIDRM);
	if (!lun->open)
		return own_write(lun, LUN_STAGE_LOOK);
	if (!lun->request.favoured && gives_way(lun))
		return LUN_PAUSE;
	if (!is_highest(lun, &lun->prepared)) {
		/* Of two that begin at the same moment the favoured one goes on. */
		survey->own.promised.counter = survey->promised.counter + 1 + lun->request.favoured;
		survey->own.promised.node = lun->node;
		return own_write(lun, LUN_STAGE_PROMISE);
	}
	/* Its own write has ended, and this read shows that nobody has begun since. */
	if (!changed && is_highest(lun, &survey->own.accepted))
		return LUN_ANSWERED;
	survey->own.accepted = lun->prepared;
	survey->own.state = survey->state;
	return own_write(lun, LUN_STAGE_ACCEPT);
}

/*
 * One read does not see all slots at the same moment.  A torn slot may have had the newest record
 * when the read began; it had not if the next read finds the same newest record.
 */
static bool is_unsure(struct lun *lun)
{
	const struct lun_survey *survey = &lun->survey;
	bool settled = lun->unsure;

	for (u16 i = 0; i < LUN_NODE_ID_MAX; i++)
		if (survey->torn >> i & 1 && survey->sequence[i] != lun->unsure_sequence[i])
			settled = false;
	memcpy(lun->unsure_sequence, survey->sequence, sizeof(survey->sequence));
	lun->unsure = survey->torn && !settled;
	return lun->unsure;
}

/* Merges the last write into @own. It lowers no vote, because it may stem from an older copy. */
static void own_restore(struct lun_record *own, const struct lun_record *written)
{
	own->sequence = written->sequence;
	if (member_ballot_compare(&own->promised, &written->promised) < 0)
		own->promised = written->promised;
	/* One ballot accepts several states in a row. */
	if (member_ballot_compare(&own->accepted, &written->accepted) <= 0) {
		own->accepted = written->accepted;
		own->state = written->state;
	}
}

/* After the rollback of a snapshot, the next probe puts this node's votes back. */
static void proof_check(struct lun *lun)
{
	struct lun_survey *survey = &lun->survey;
	bool lost;

	if (lun->written.state.identity != survey->header.identity)
		lun->written.sequence = 0;
	lost = survey->own.sequence < lun->written.sequence;
	lun_proof_check(&lun->proof, survey, lost);
	if (lost)
		own_restore(&survey->own, &lun->written);
}

enum lun_step lun_begin(struct lun *lun, const struct member_message *request)
{
	if (request)
		lun->request = *request;
	else
		lun->request.type = MEMBER_MESSAGE_ARBITER_QUERY;
	lun->request.cluster = lun->cluster;
	lun->probes = !request && !lun_peers_lack_quorum(&lun->proof.peers);
	lun->stage = LUN_STAGE_LOOK;
	lun->unsure = false;
	lun->defeats = 0;
	return LUN_READ;
}

enum lun_step lun_read(struct lun *lun, const u8 *disk, int error)
{
	struct lun_survey *survey = &lun->survey;
	enum lun_stage stage = lun->stage;
	int err = error ?: lun_survey(survey, disk, lun->cluster, lun->node);

	if (!error && is_unsure(lun))
		return LUN_READ;
	if (err)
		return fail(lun, err);
	/* Another identity, or another record than the one written: a reset, or a restore. */
	if (survey->header.identity != lun->identity || survey->own.sequence != lun->sequence) {
		restart(lun);
		lun->identity = survey->header.identity;
		stage = LUN_STAGE_LOOK;
	}
	lun->stage = LUN_STAGE_LOOK;
	proof_check(lun);
	if (!lun->proof.votes && lun->request.type != MEMBER_MESSAGE_ARBITER_QUERY)
		return fail(lun, -ENOKEY);
	if (stage != LUN_STAGE_LOOK && !is_highest(lun, &survey->own.promised)) {
		/* The favoured half goes on at once, the first time; the other gives way. */
		lun->pause = (++lun->defeats - lun->request.favoured) * PAUSE_WRITES;
		return lun->pause ? LUN_PAUSE : request_try(lun);
	}
	if (stage == LUN_STAGE_PROMISE)
		lun->prepared = survey->own.promised;
	return stage == LUN_STAGE_ACCEPT ? LUN_ANSWERED : request_try(lun);
}

enum lun_step lun_written(struct lun *lun, int error)
{
	if (error) {
		restart(lun);
		return fail(lun, error);
	}
	lun->written = lun->survey.own;
	lun->open = true;
	return lun->stage == LUN_STAGE_PROBE ? query_end(lun) : LUN_READ;
}

/* While the end of a proof is not saved, this node would vote again after a restart. */
struct lun_claim lun_claim(const struct lun *lun)
{
	return (struct lun_claim){
		.cluster = lun->cluster, .identity = lun->identity, .device = lun->proof.device,
		.sequence = lun->written.sequence, .proven = lun->proof.votes || lun->proof.dirty,
	};
}

bool lun_answers(const struct member_message *answer, const struct member_message *request)
{
	const struct member_arbiter_answer *body = &answer->arbiter_answer;

	return request->type == MEMBER_MESSAGE_ARBITER_PREPARE && body->request == request->type &&
	       body->epoch == request->arbiter_prepare.epoch &&
	       !member_ballot_compare(&body->ballot, &request->arbiter_prepare.ballot);
}

u64 lun_probe_limit_ns(u64 interval_ns, u64 timeout_ns)
{
	return (timeout_ns / 2 - 2 * interval_ns) / PROBES_IN_TIE;
}
