/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lock LUN as a device (membership.rst, rule 20). */
#ifndef TOCSIN_LOCK_H
#define TOCSIN_LOCK_H

#include <conf/conf_lun.h>
#include <member/lun.h>
#include <net/net_qs.h>

#define LOCK_PATH_MAX	(CONF_LUN_PATH_LONGEST + 1)

#define LOCK_PROOF_FILE	"/var/lib/tocsin/lock-lun"

static_assert(CONF_LUN_NODE_ID_MAX == LUN_NODE_ID_MAX, "each node that may use it has slots");

/* @node: its id in the configuration */
struct lock_place {
	char path[LOCK_PATH_MAX];
	u64 cluster;
	u16 node;
};

enum lock_op {
	LOCK_STEP,	/* a request to the arbiter */
	LOCK_LOOK,	/* a probe that only reads */
	LOCK_PROBE,	/* a read and a write */
	LOCK_EXAMINE,	/* only reads; it also refuses devices that are not fit or in use */
	LOCK_STAMP,	/* the same, and writes a new stamp on an intact LUN */
	LOCK_FORMAT,	/* gives a fit device a new identity, whatever it has on it */
	LOCK_ERASE,	/* makes it empty again */
};

/**
 * struct lock_reply
 * @error: 0; -ENOMEDIUM: it is empty; -EXDEV: it has other data, or another cluster's;
 *	-EBADMSG: damaged; -ETIMEDOUT; -ENOKEY: not proven to be shared;
 *	any other: it cannot be used
 * @why: of @error, without the device's name
 * @stamp: the random number that LOCK_STAMP of any node has written last
 * @claim: for the other nodes; of LOCK_EXAMINE only @claim.proven
 * @missed: nodes whose writes are not on it, by id - 1
 * @sequence: of each node's newest record, by id - 1; of LOCK_STEP
 * @answer: of LOCK_STEP; of LOCK_EXAMINE only the newest generation that a LOCK_STAMP has brought
 */
struct lock_reply {
	int error;
	char why[NET_QS_TEXT_MAX];
	u64 identity;
	u64 took_ns;
	u64 stamp;
	struct lun_claim claim;
	u32 missed;
	u64 sequence[LUN_NODE_ID_MAX];
	struct member_message answer;
};

/* Return: false if there is no such node, or it has no lock LUN; @place is all 0 then. */
bool lock_place_find(struct lock_place *place, const struct conf *conf, const char *node);

/* A program that uses the functions below calls this first; the child does not return from it. */
void lock_main(int argc, char **argv);

/**
 * lock_ask - one operation; it blocks for up to ten seconds
 * @request: of LOCK_STEP, else NULL
 * Return: @reply->error.
 */
int lock_ask(const struct lock_place *place, enum lock_op op, const struct member_message *request,
	     struct lock_reply *reply);

/* What to do about an error of LOCK_EXAMINE in an installed cluster, or in a new one. */
void lock_advice(const struct lock_place *place, int error, bool installed, char *text,
		 size_t size);

/* ---- as a quorum server's client (net_qs.h), for as long as cmcld runs ---- */

struct lock_link;

/* @claim: sends LUN_CLAIM_BYTES to all nodes that are connected */
struct lock_link_config {
	sd_event *event;
	struct lock_place place;
	void (*status)(void *arg, const struct net_qs_status *status);
	void (*message)(void *arg, const struct member_message *message);
	void (*claim)(void *arg, const u8 *bytes);
	void *arg;
};

/* Return: 0 or -ENOMEM. */
int lock_link_create(const struct lock_link_config *config, struct lock_link **link);
void lock_link_destroy(struct lock_link *link);
/* Of the requests that come while one is under way the newest is kept. */
void lock_link_send(struct lock_link *link, const struct member_message *request);
/* Probes without the usual pause; success raises probed_ns of the status. */
void lock_link_probe(struct lock_link *link);
/* This node has no quorum now, so the silence of a member says nothing about the LUN. */
void lock_link_no_quorum(struct lock_link *link);
/**
 * lock_link_view - this node is a member; until then its id may be another's, and no probe writes
 * @failure_ns: a member that fails is out of the view within this time
 */
void lock_link_view(struct lock_link *link, const struct core_view *view, u64 failure_ns);
/* A claim of another node has arrived. */
void lock_link_claim(struct lock_link *link, u16 node, const u8 *bytes, size_t size);
/* This node's claim, for a node that has just connected. */
const u8 *lock_link_greeting(const struct lock_link *link);

#endif
