// SPDX-License-Identifier: GPL-2.0-or-later
/* Bytes of records. */
#include "pkg_codec.h"

#define FIELD_SIZE(type, name)	+ sizeof(type)
#define FIELD_CODE(type, name)	BYTES_FIELD(b, r->name, sizeof(type));

/* Where the parts of a record end.  Releases have written each of these lengths. */
enum {
	END_FIRST = 25 + PKG_NODE_BYTES + 2 * CONF_SERVICES_MAX + CONF_NAME_MAX + 1,
	END_RESETS = END_FIRST + 33,
	END_MANUAL = END_RESETS + 7,
	END_FIXED = END_MANUAL + PKG_EXPIRING_MAX / 8,
};

static_assert(END_FIRST == 157 && END_FIXED == 200, "the released layout does not change");
static_assert(END_FIXED PKG_EXTENSION(FIELD_SIZE) <= PKG_RECORD_MAX, "the extension fits");

static void code_first(struct bytes *b, struct pkg_record *r)
{
	code_format(b);
	BYTES_FIELD(b, r->state, 1);
	BYTES_FIELD(b, r->why, 1);
	BYTES_FIELD(b, r->halt_reason, 1);
	BYTES_FIELD(b, r->auto_run, 1);
	BYTES_FIELD(b, r->owner, 2);
	BYTES_FIELD(b, r->target, 2);
	BYTES_FIELD(b, r->version, 4);
	BYTES_FIELD(b, r->run, 4);
	BYTES_FIELD(b, r->incarnation, 8);
	bytes_array(b, r->disabled, sizeof(r->disabled));
	code_restarts(b, r->restarts);
	bytes_array(b, r->name, sizeof(r->name));
}

static void code_resets(struct bytes *b, struct pkg_record *r)
{
	code_fact(b, &r->fact);
	BYTES_FIELD(b, r->reset, 1);
	BYTES_FIELD(b, r->reset_run, 4);
	BYTES_FIELD(b, r->resets, 1);
	BYTES_FIELD(b, r->reset_age_s, 4);
	BYTES_FIELD(b, r->reset_incarnation, 8);
	BYTES_FIELD(b, r->failing, 4);
	if (r->reset >= PKG_RESETS)
		r->reset = PKG_RESET_NONE;
}

static void code_placement(struct bytes *b, struct pkg_record *r)
{
	u8 flags = (u8)(r->instance | r->order << 1 | r->expired << 3 | r->writes << 4 |
			r->stayed_down << 7);

	code_why_appended(b, &r->why);
	BYTES_FIELD(b, r->home, 2);
	BYTES_FIELD(b, flags, 1);
	r->instance = flags & 1;
	r->order = flags >> 1 & 3;
	r->expired = flags & 8;
	r->writes = (enum pkg_writes)(flags >> 4 & 7);
	r->stayed_down = flags & 128;
	BYTES_FIELD(b, r->serial, 1);
}

static void code_manual(struct bytes *b, struct pkg_record *r)
{
	u8 flags = (u8)(r->maintenance | r->detached << 1 | r->was_detached << 2 | r->move << 3 |
			r->stall << 5);

	BYTES_FIELD(b, flags, 1);
	r->maintenance = flags & 1;
	r->detached = flags & 2 && r->state == PKG_RUNNING;
	r->was_detached = flags & 4;
	r->move = (flags >> 3 & 3) < PKG_MOVES ? (enum pkg_move)(flags >> 3 & 3) : PKG_MOVE_NONE;
	r->stall = flags >> 5 < PKG_STALLS ? (enum pkg_stall)(flags >> 5) : PKG_STALL_NONE;
	BYTES_FIELD(b, r->omit, 1);
}

/* A bit for each disabled node, by ascending id. */
static void code_expiring(struct bytes *b, struct pkg_record *r)
{
	u64 marks = 0;

	for (u16 bit = 0, at = 0; b->out && bit < CORE_NODE_ID_MAX && at < PKG_EXPIRING_MAX; bit++)
		if (r->disabled[bit / 8] >> bit % 8 & 1)
			marks |= (u64)(r->expiring[bit / 8] >> bit % 8 & 1) << at++;
	BYTES_FIELD(b, marks, PKG_EXPIRING_MAX / 8);
	for (u16 bit = 0; bit < CORE_NODE_ID_MAX && marks; bit++) {
		if (!(r->disabled[bit / 8] >> bit % 8 & 1))
			continue;
		r->expiring[bit / 8] |= (u8)((marks & 1) << bit % 8);
		marks >>= 1;
	}
}

static void code_record(struct bytes *b, struct pkg_record *r)
{
	code_first(b, r);
	code_resets(b, r);
	code_placement(b, r);
	code_manual(b, r);
	code_expiring(b, r);
	core_assert(b->bad || b->at == END_FIXED);
	PKG_EXTENSION(FIELD_CODE)
}

/* Trailing zeros are left out, down to a length that pkg_record_decode() accepts. */
int pkg_record_encode(const struct pkg_record *record, u8 *out)
{
	struct bytes b = bytes_writer(out, PKG_RECORD_MAX, BYTES_LITTLE);
	struct pkg_record copy = *record;

	code_record(&b, &copy);
	while (b.at > END_MANUAL && !out[b.at - 1])
		b.at--;
	return b.at > END_MANUAL && b.at < END_FIXED ? END_FIXED : (int)b.at;
}

static bool record_sound(const struct pkg_record *r)
{
	bool owned = r->state != PKG_HALTED;

	if (r->state > PKG_HALT_FAILED || r->why >= PKG_WHY_COUNT ||
	    r->halt_reason > PKG_HALT_AUTOMATIC)
		return false;
	if (r->owner > CORE_NODE_ID_MAX || r->target > CORE_NODE_ID_MAX || !r->version)
		return false;
	if (owned != (r->owner != 0) || owned != (r->incarnation != 0))
		return false;
	if (r->home > CORE_NODE_ID_MAX ||
	    (r->instance && (!r->home || (owned && r->owner != r->home))))
		return false;
	return r->name[0] && !r->name[CONF_NAME_MAX];
}

/* Missing fields are zero (STORED), and those of a later release are ignored. */
bool pkg_record_decode(struct pkg_record *record, const u8 *data, u16 length)
{
	u8 padded[PKG_RECORD_MAX] = { 0 };
	struct bytes b = bytes_reader(padded, sizeof(padded), BYTES_LITTLE);

	memset(record, 0, sizeof(*record));
	if (length != END_FIRST && length != END_RESETS && length != END_MANUAL &&
	    length < END_FIXED)
		return false;
	memcpy(padded, data, length < sizeof(padded) ? length : sizeof(padded));
	code_record(&b, record);
	return !b.bad && record_sound(record);
}

static void code_cluster(struct bytes *b, struct pkg_cluster *cluster)
{
	code_format(b);
	BYTES_FIELD(b, cluster->state, 1);
	BYTES_FIELD(b, cluster->version, 4);
	BYTES_FIELD(b, cluster->owner, 2);
	BYTES_FIELD(b, cluster->incarnation, 8);
	code_standby(b, cluster->standby);
}

int pkg_cluster_encode(const struct pkg_cluster *cluster, u8 *out)
{
	struct bytes b = bytes_writer(out, PKG_RECORD_MAX, BYTES_LITTLE);
	struct pkg_cluster copy = *cluster;

	code_cluster(&b, &copy);
	return (int)b.at;
}

bool pkg_cluster_decode(struct pkg_cluster *cluster, const u8 *data, u16 length)
{
	struct bytes b = bytes_reader(data, length, BYTES_LITTLE);

	memset(cluster, 0, sizeof(*cluster));
	code_cluster(&b, cluster);
	return !b.bad && cluster->state <= PKG_CLUSTER_HALTED &&
	       cluster->owner <= CORE_NODE_ID_MAX && cluster->version;
}
