// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_session.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/base_option.h>
#include <member/member.h>
#include <net/net_member.h>

#include "cmcld_config.h"
#include "cmcld_log.h"
#include "cmcld_peers.h"
#include "cmcld_queue.h"
#include "cmcld_realtime.h"
#include "cmcld_resolver.h"
#include "cmcld_session_block.h"

#define BLOCKS		128
#define BLOCK_SIZE	(sizeof(struct member_message) > CMCLD_SESSION_DATA_MAX ? \
			 sizeof(struct member_message) : CMCLD_SESSION_DATA_MAX)
/* So the membership never depends on the large blocks, which are fewer. */
#define BLOCK_SMALL	sizeof(struct member_message)
#define FINISH_NS	(200 * BASE_NS_PER_MS)

static_assert(sizeof(struct cmcld_peers) <= CMCLD_SESSION_DATA_MAX, "they fit into a block");
static_assert(CMCLD_SESSION_DATA_MAX <= NET_MEMBER_SIZE_MAX, "the sessions send each block");

struct cmcld_session {
	struct net_identity identity;
	struct cmcld_peers peers;
	struct base_key key[2];
	pthread_t thread;
	sd_event *event;
	struct net_sessions *sessions;
	struct net_qs *qs;
	struct lock_link *lun;			/* in its place */
	struct core_view view;
	bool no_quorum;			/* since a path last came up */
	struct cmcld_resolver *resolver;	/* of its name, or NULL */
	sd_event_source *resolved;
	struct cmcld_queue *out;
	struct cmcld_queue *in;
	u64 dropped;			/* real-time thread's */
	u8 bytes[NET_MEMBER_SIZE_MAX];
	struct member_message message;
};

/* ---- session thread: what arrives ---- */

/*
 * The sessions promise delivery, so nothing is dropped here: when the real-time
 * thread is behind, this thread waits, and TCP holds the peers back.
 */
static struct cmcld_block *block_wait(struct cmcld_session *session, u32 type, u64 tag, size_t size)
{
	struct cmcld_block *block;

	while (!(block = cmcld_queue_take_for(session->in, size)))
		usleep(500);
	block->type = type;
	block->tag = tag;
	return block;
}

static void pass(struct cmcld_session *session, u32 type, u64 tag, const void *data,
		 size_t size)
{
	struct cmcld_block *block = block_wait(session, type, tag, size);

	memcpy(block->data, data, size);
	block->size = (u32)size;
	cmcld_queue_send(session->in, block);
}

static void on_message(void *arg, u16 peer, u32 type, const u8 *data, size_t size)
{
	struct cmcld_session *session = arg;

	if (type == NET_SESSION_MEMBER) {
		if (net_member_decode(data, size, &session->message)) {
			cmcld_log(LOG_WARNING, "Node %u sent a membership message that "
				  "is malformed; ignored. Do all nodes run "
				  "compatible versions?", peer);
			return;
		}
		pass(session, IN_MEMBER, peer, &session->message, sizeof(session->message));
	} else if (type == NET_SESSION_LUN && session->lun) {
		lock_link_claim(session->lun, peer, data, size);
	} else if (size <= CMCLD_SESSION_DATA_MAX) {
		pass(session, IN_MESSAGE, tag_make(peer, type), data, size);
	} else {
		cmcld_log(LOG_WARNING, "Node %u sent a message of %zu bytes, %d are "
			  "allowed; ignored", peer, size, CMCLD_SESSION_DATA_MAX);
	}
}

static void on_peer_reset(void *arg, u16 peer, u64 incarnation, u64 dropped)
{
	struct cmcld_session *session = arg;
	struct net_session_stats stats = { };

	net_session_stats_get(session->sessions, peer, &stats);
	if (session->lun)
		net_sessions_send(session->sessions, peer, NET_SESSION_LUN,
				  lock_link_greeting(session->lun), LUN_CLAIM_BYTES);
	pass(session, IN_RESET, tag_make(peer, 0), &stats, sizeof(stats));
}

static void on_peer_state(void *arg, u16 peer, bool connected)
{
	pass(arg, IN_STATE, tag_make(peer, connected), "", 0);
}

static void on_peer_refused(void *arg, u16 peer, const char *version)
{
	pass(arg, IN_REFUSED, tag_make(peer, 0), version, strlen(version) + 1);
}

static void on_report(void *arg, bool error, const char *text)
{
	cmcld_log(error ? LOG_WARNING : LOG_INFO, "%s", text);
}

static const struct net_session_ops session_ops = {
	.message = on_message,
	.peer_reset = on_peer_reset,
	.peer_state = on_peer_state,
	.peer_refused = on_peer_refused,
	.report = on_report,
};

static void on_qs_status(void *arg, const struct net_qs_status *status)
{
	struct cmcld_session *session = arg;

	if (session->resolver)
		cmcld_resolver_up(session->resolver, status->arbiter && !*status->address_down);
	pass(session, IN_QS_STATUS, 0, status, sizeof(*status));
}

static int on_resolved(sd_event_source *source, int fd, uint32_t revents, void *arg)
{
	struct net_address address[NET_QS_ADDRESSES_MAX];
	struct cmcld_session *session = arg;
	unsigned int count = cmcld_resolver_take(session->resolver, address);

	if (count)
		net_qs_readdress(session->qs, address, count);
	return 0;
}

static void on_qs_message(void *arg, const struct member_message *message)
{
	pass(arg, IN_QS, 0, message, sizeof(*message));
}

static void on_lun_claim(void *arg, const u8 *bytes)
{
	struct cmcld_session *session = arg;

	cmcld_peers_send(&session->peers, session->sessions, NET_SESSION_LUN, bytes,
			 LUN_CLAIM_BYTES);
}

/* ---- session thread: keys, peers and the quorum server ---- */

static void keys_use(struct cmcld_session *session)
{
	u8 key[2][BASE_KEY_SIZE];

	for (int i = 0; i < 2; i++)
		base_key_derive(&session->key[i], BASE_KEY_SESSION, key[i]);
	net_sessions_rekey(session->sessions, key[0], key[1]);
	for (int i = 0; i < 2; i++)
		base_key_derive(&session->key[i], BASE_KEY_QUORUM_SERVER, key[i]);
	if (session->qs)
		net_qs_rekey(session->qs, key[0], key[1]);
	base_key_wipe(key, sizeof(key));
}

static int resolver_open(struct cmcld_session *session)
{
	const struct cmcld_resolver_config config = {
		.name = { session->peers.qs_name[0], session->peers.qs_name[1] },
		.port = session->peers.qs_port,
	};
	int err = cmcld_resolver_create(&config, &session->resolver);

	if (err)
		return err;
	err = sd_event_add_io(session->event, &session->resolved,
			      cmcld_resolver_fd(session->resolver), EPOLLIN, on_resolved, session);
	return err < 0 ? err : 0;
}

static int qs_open(struct cmcld_session *session)
{
	struct net_qs_config config = {
		.event = session->event,
		.identity = session->identity,
		.node_id = session->peers.self.id,
		.status = on_qs_status,
		.message = on_qs_message,
		.arg = session,
	};
	const struct lock_link_config lun = {
		session->event, session->peers.lun, on_qs_status, on_qs_message, on_lun_claim,
		session,
	};
	bool named = cmcld_peers_qs(&session->peers, &config);
	int err = named || config.count ? net_qs_create(&config, &session->qs) : 0;

	keys_use(session);
	if (*lun.place.path)
		return lock_link_create(&lun, &session->lun);
	return err || !named ? err : resolver_open(session);
}

static void qs_close(struct cmcld_session *session)
{
	net_qs_destroy(session->qs);
	session->qs = NULL;
	lock_link_destroy(session->lun);
	session->lun = NULL;
	session->resolved = sd_event_source_disable_unref(session->resolved);
	cmcld_resolver_destroy(session->resolver);
	session->resolver = NULL;
}

static void view_tell(struct cmcld_session *session)
{
	if (session->lun && session->view.count)
		lock_link_view(session->lun, &session->view, session->peers.failure_ns);
}

static void peers_take(struct cmcld_session *session, const struct cmcld_peers *peers)
{
	const struct net_qs_status closed = { .state = NET_QS_CONNECTING };
	bool same_qs = cmcld_peers_same_qs(&session->peers, peers);
	int err = cmcld_peers_connect(peers, &session->peers, session->sessions), qs_err = 0;

	session->peers = *peers;
	if (!same_qs) {
		qs_close(session);
		on_qs_status(session, &closed);
		qs_err = qs_open(session);
	}
	view_tell(session);
	if (err || qs_err)
		cmcld_log(LOG_ERR, "Not all connections of the new configuration can be opened: "
			  "%s. Run tocsin stop -f %s and tocsin start %s.",
			  strerror(err ? -err : -qs_err), base_host_name(), base_host_name());
}

/* ---- session thread: what leaves ---- */

static void member_send(struct cmcld_session *session, u16 peer,
			const struct member_message *message)
{
	ssize_t size = net_member_encode(message, session->bytes, sizeof(session->bytes));

	core_assert(size > 0);
	net_sessions_send(session->sessions, peer, NET_SESSION_MEMBER,
			  session->bytes, (size_t)size);
}

/* Errors of sending are not reported back: an unreachable peer is the
 * membership's business, and its protocols repeat. */
static void block_run(struct cmcld_session *session, const struct cmcld_block *block)
{
	u16 peer = tag_peer(block->tag);
	u32 second = tag_second(block->tag);

	switch ((enum out_type)block->type) {
	case OUT_SEND:
		net_sessions_send(session->sessions, peer, second, block->data, block->size);
		break;
	case OUT_MEMBER:
		member_send(session, peer, (const struct member_message *)block->data);
		break;
	case OUT_QS:
		if (session->lun)
			lock_link_send(session->lun, (const struct member_message *)block->data);
		else if (session->qs)
			net_qs_send(session->qs, (const struct member_message *)block->data);
		break;
	case OUT_PROBE:
		if (session->lun)
			lock_link_probe(session->lun);
		else if (session->qs)
			net_qs_probe(session->qs);
		break;
	case OUT_NO_QUORUM:
		session->no_quorum = true;
		if (session->lun)
			lock_link_no_quorum(session->lun);
		break;
	case OUT_PATH:
		net_session_path_state(session->sessions, peer, second & 0xff, second >> 8);
		if (second >> 8 && session->no_quorum && session->qs) {
			session->no_quorum = false;
			net_qs_retry(session->qs);
		}
		break;
	case OUT_PEERS:
		peers_take(session, (const struct cmcld_peers *)block->data);
		break;
	case OUT_KEYS:
		memcpy(session->key, block->data, sizeof(session->key));
		keys_use(session);
		break;
	case OUT_VIEW:
		memcpy(&session->view, block->data, sizeof(session->view));
		view_tell(session);
		break;
	case OUT_STOP:
		break;
	}
}

static int on_finished(sd_event_source *source, uint64_t usec, void *arg)
{
	return sd_event_exit(arg, 0);
}

static int on_queue(sd_event_source *source, int fd, uint32_t revents, void *arg)
{
	struct cmcld_session *session = arg;
	struct cmcld_block *block;

	cmcld_queue_clear(session->out);
	while ((block = cmcld_queue_receive(session->out))) {
		if (block->type == OUT_STOP)
			sd_event_add_time_relative(session->event, NULL, CLOCK_MONOTONIC,
						   FINISH_NS / BASE_NS_PER_US, 0,
						   on_finished, session->event);
		else
			block_run(session, block);
		cmcld_queue_return(session->out, block);
	}
	return 0;
}

/* ---- start and stop ---- */

static int sessions_open(struct cmcld_session *session, u64 incarnation)
{
	struct net_session_config config = {
		.event = session->event,
		.identity = session->identity,
		.node_id = session->peers.self.id,
		.incarnation = incarnation,
		.paths = session->peers.paths,
		.send_max = NET_MEMBER_SIZE_MAX,
		.ops = &session_ops,
		.arg = session,
	};
	int err;

	base_key_derive(&session->key[0], BASE_KEY_SESSION, config.key);
	cmcld_peer_addresses(&session->peers.self, config.local);
	err = net_sessions_create(&config, &session->sessions);
	base_key_wipe(config.key, sizeof(config.key));
	return err ? err : cmcld_peers_connect(&session->peers, &session->peers, session->sessions);
}

static void config_take(struct cmcld_session *session, const struct cmcld_session_config *config)
{
	struct net_identity *identity = &session->identity;

	identity->cluster_id = config->conf->cluster.id;
	base_str_print(identity->node, NET_NAME_MAX, "%s", config->self->name);
	base_str_print(identity->cluster, NET_NAME_MAX, "%s", config->conf->cluster.name);
	cmcld_peers_fill(&session->peers, config->conf, config->self->id);
	session->key[0] = *config->key;
	session->key[1] = config->other_key ? *config->other_key : *config->key;
}

static void *run(void *arg)
{
	struct cmcld_session *session = arg;

	sd_event_loop(session->event);
	return NULL;
}

static void session_free(struct cmcld_session *session)
{
	qs_close(session);
	if (session->sessions)
		net_sessions_destroy(session->sessions);
	sd_event_unref(session->event);
	base_key_wipe(session->key, sizeof(session->key));
	cmcld_queue_destroy(session->out);
	cmcld_queue_destroy(session->in);
	free(session);
}

/* Made in the caller's thread: errors are known at once. */
static int session_open(struct cmcld_session *session, u64 incarnation)
{
	int err;

	session->out = cmcld_queue_create_mixed(BLOCKS, BLOCK_SMALL, BLOCK_SIZE);
	session->in = cmcld_queue_create_mixed(BLOCKS, BLOCK_SMALL, BLOCK_SIZE);
	if (!session->out || !session->in)
		return -ENOMEM;
	err = sd_event_new(&session->event);
	if (err < 0)
		return err;
	err = sd_event_add_io(session->event, NULL, cmcld_queue_fd(session->out),
			      EPOLLIN, on_queue, session);
	if (err < 0)
		return err;
	err = sessions_open(session, incarnation);
	return err ? err : qs_open(session);
}

int cmcld_session_start(const struct cmcld_session_config *config,
			struct cmcld_session **out)
{
	struct cmcld_session *session = calloc(1, sizeof(*session));
	int err;

	if (!session)
		return -ENOMEM;
	config_take(session, config);
	err = session_open(session, config->incarnation);
	if (!err)
		err = cmcld_realtime_thread(&session->thread, config->priority,
					    "cmcld-session", run, session);
	if (err) {
		session_free(session);
		return err;
	}
	*out = session;
	return 0;
}

void cmcld_session_stop(struct cmcld_session *session)
{
	struct cmcld_block *block;

	while (!(block = cmcld_queue_take_for(session->out, 0)))
		usleep(1000);
	block->type = OUT_STOP;
	cmcld_queue_send(session->out, block);
	/* It may be waiting for room: nobody collects any more. */
	while (pthread_tryjoin_np(session->thread, NULL)) {
		while ((block = cmcld_queue_receive(session->in)))
			cmcld_queue_return(session->in, block);
		usleep(1000);
	}
	session_free(session);
}

/* ---- real-time thread ---- */

static int post(struct cmcld_session *session, u32 type, u64 tag, const void *data,
		size_t size)
{
	struct cmcld_block *block = cmcld_queue_take_for(session->out, size);

	if (!block) {
		session->dropped++;
		return -ENOBUFS;
	}
	block->type = type;
	block->tag = tag;
	block->size = (u32)size;
	memcpy(block->data, data, size);
	cmcld_queue_send(session->out, block);
	return 0;
}

int cmcld_session_send(struct cmcld_session *session, u16 peer, u32 type,
		       const void *data, size_t size)
{
	if (size > CMCLD_SESSION_DATA_MAX)
		return -EMSGSIZE;
	return post(session, OUT_SEND, tag_make(peer, type), data, size);
}

int cmcld_session_send_member(struct cmcld_session *session, u16 peer,
			      const struct member_message *message)
{
	return post(session, OUT_MEMBER, peer, message, sizeof(*message));
}

int cmcld_session_send_qs(struct cmcld_session *session, const struct member_message *message)
{
	return post(session, OUT_QS, 0, message, sizeof(*message));
}

int cmcld_session_probe(struct cmcld_session *session)
{
	return post(session, OUT_PROBE, 0, "", 0);
}

int cmcld_session_no_quorum(struct cmcld_session *session)
{
	return post(session, OUT_NO_QUORUM, 0, "", 0);
}

int cmcld_session_path(struct cmcld_session *session, u16 peer, u8 path, bool up)
{
	return post(session, OUT_PATH, tag_make(peer, (u32)up << 8 | path), "", 0);
}

int cmcld_session_view(struct cmcld_session *session, const struct core_view *view)
{
	return post(session, OUT_VIEW, 0, view, sizeof(*view));
}

int cmcld_session_configure(struct cmcld_session *session, const struct conf *conf, u16 self)
{
	struct cmcld_peers peers;

	cmcld_peers_fill(&peers, conf, self);
	return post(session, OUT_PEERS, 0, &peers, sizeof(peers));
}

int cmcld_session_rekey(struct cmcld_session *session, const struct base_key key[2])
{
	return post(session, OUT_KEYS, 0, key, 2 * sizeof(*key));
}

u64 cmcld_session_dropped(const struct cmcld_session *session)
{
	return session->dropped;
}

int cmcld_session_fd(const struct cmcld_session *session)
{
	return cmcld_queue_fd(session->in);
}

static void deliver(const struct cmcld_block *block, const struct cmcld_session_ops *ops,
		    void *arg)
{
	u16 peer = tag_peer(block->tag);
	u32 second = tag_second(block->tag);
	struct net_session_stats stats;

	switch ((enum in_type)block->type) {
	case IN_MESSAGE:
		ops->message(arg, peer, second, block->data, block->size);
		break;
	case IN_MEMBER:
		ops->member(arg, peer, (const struct member_message *)block->data);
		break;
	case IN_RESET:
		memcpy(&stats, block->data, sizeof(stats));
		ops->peer_reset(arg, peer, &stats);
		break;
	case IN_REFUSED:
		ops->peer_refused(arg, peer, (const char *)block->data);
		break;
	case IN_STATE:
		ops->peer_state(arg, peer, second);
		break;
	case IN_QS:
		ops->qs_message(arg, (const struct member_message *)block->data);
		break;
	case IN_QS_STATUS:
		ops->qs_status(arg, (const struct net_qs_status *)block->data);
		break;
	}
}

void cmcld_session_collect(struct cmcld_session *session,
			   const struct cmcld_session_ops *ops, void *arg)
{
	struct cmcld_block *block;
	unsigned int n;

	cmcld_queue_clear(session->in);
	for (n = 0; n < BLOCKS; n++) {
		block = cmcld_queue_receive(session->in);
		if (!block)
			return;
		deliver(block, ops, arg);
		cmcld_queue_return(session->in, block);
	}
	/* Peers that send as fast as this reads must not keep it from renewing the lease. */
	cmcld_queue_wake(session->in);
}
