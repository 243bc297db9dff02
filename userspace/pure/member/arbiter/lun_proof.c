// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether this node may vote with its lock LUN (membership.rst, rule 21). */
#include <member/base/member_bytes.h>
#include <member/lun.h>

static void code_claim(struct bytes *b, struct lun_claim *claim)
{
	BYTES_FIELD(b, claim->cluster, 8);
	BYTES_FIELD(b, claim->identity, 8);
	BYTES_FIELD(b, claim->device, 8);
	BYTES_FIELD(b, claim->sequence, 8);
	BYTES_FIELD(b, claim->proven, 1);
}

void lun_claim_encode(const struct lun_claim *claim, u8 bytes[LUN_CLAIM_BYTES])
{
	struct bytes to = bytes_writer(bytes, LUN_CLAIM_BYTES, BYTES_BIG);
	struct lun_claim copy = *claim;

	code_claim(&to, &copy);
}

int lun_claim_decode(struct lun_claim *claim, const u8 *bytes, size_t size)
{
	struct bytes from = bytes_reader(bytes, size, BYTES_BIG);

	memset(claim, 0, sizeof(*claim));
	code_claim(&from, claim);
	return from.bad ? -EBADMSG : 0;
}

void lun_peers_view(struct lun_peers *peers, const struct core_view *view, u16 self)
{
	peers->epoch = view->epoch;
	for (u16 id = 1; id <= LUN_NODE_ID_MAX; id++) {
		int at = core_view_find(view, id);

		peers->incarnation[id - 1] = at < 0 || id == self ? 0 :
					     view->member[at].incarnation;
	}
}

void lun_peers_no_quorum(struct lun_peers *peers, u64 now_ns)
{
	peers->no_quorum_ns = now_ns;
	peers->no_quorum_epoch = peers->epoch;
}

bool lun_peers_lack_quorum(const struct lun_peers *peers)
{
	return peers->epoch && peers->epoch == peers->no_quorum_epoch &&
	       peers->now_ns <= peers->no_quorum_ns + peers->patience_ns;
}

static u32 other_members(const struct lun_peers *peers)
{
	u32 set = 0;

	for (u16 i = 0; i < LUN_NODE_ID_MAX; i++)
		set |= (u32)!!peers->incarnation[i] << i;
	return set;
}

static void keep(struct lun_proof *proof, const struct lun_survey *survey, bool proven)
{
	proof->kept = (struct lun_claim){
		.cluster = survey->header.cluster, .identity = survey->header.identity,
		.device = proof->device, .sequence = survey->own.sequence, .proven = proven,
	};
	proof->epoch = proof->peers.epoch;
	proof->dirty = true;
}

/* A write is fresh if it has come between two reads of the same LUN. */
static void peer_watch(struct lun_proof *proof, u16 i, u64 sequence, bool same_lun)
{
	const struct lun_peers *peers = &proof->peers;

	if (!same_lun || peers->incarnation[i] != proof->incarnation[i]) {
		proof->seen &= ~(1u << i);
		proof->missed &= ~(1u << i);
		proof->changed_ns[i] = peers->now_ns;
	} else if (sequence > proof->sequence[i]) {
		proof->seen |= 1u << i;
		proof->missed &= ~(1u << i);
		proof->changed_ns[i] = peers->now_ns;
	}
	proof->incarnation[i] = peers->incarnation[i];
	proof->sequence[i] = sequence;
}

/* Might this peer vote with another copy? One that only cannot write costs nobody else the vote. */
static bool peer_refutes(struct lun_proof *proof, u16 i, u64 identity)
{
	const struct lun_peers *peers = &proof->peers;
	const struct lun_claim *claim = &peers->claim[i];
	bool missing = claim->identity == identity && claim->sequence > proof->sequence[i];
	bool silent = peers->incarnation[i] &&
		      peers->now_ns > peers->no_quorum_ns + peers->patience_ns &&
		      peers->now_ns > proof->changed_ns[i] + peers->patience_ns &&
		      peers->now_ns > peers->claim_ns[i] + peers->patience_ns;

	if (!missing && !silent)
		return false;
	proof->seen &= ~(1u << i);
	proof->missed |= 1u << i;
	return silent || claim->proven;
}

void lun_proof_check(struct lun_proof *proof, const struct lun_survey *survey, bool lost)
{
	const struct lun_claim *kept = &proof->kept;
	u32 others = other_members(&proof->peers);
	bool same = !lost && kept->identity == survey->header.identity &&
		    kept->device == proof->device && kept->sequence <= survey->own.sequence;
	bool refuted = false;

	for (u16 i = 0; i < LUN_NODE_ID_MAX; i++) {
		peer_watch(proof, i, survey->sequence[i], same);
		refuted |= peer_refutes(proof, i, survey->header.identity);
	}
	proof->votes = same && kept->proven;
	/* Until it is a member it keeps what it knows, because the right LUN may come back. */
	if (!proof->peers.epoch) {
		proof->votes |= !kept->identity;
		if (proof->votes && refuted)
			keep(proof, survey, false);
		proof->votes &= !refuted;
		return;
	}
	proof->votes = !refuted && (proof->votes || (others && !(others & ~proof->seen)));
	if (!same || proof->votes != kept->proven || proof->epoch != proof->peers.epoch)
		keep(proof, survey, proof->votes);
}

bool lun_proof_is_up(const struct lun_proof *proof)
{
	return proof->votes || (proof->peers.epoch && !other_members(&proof->peers));
}
