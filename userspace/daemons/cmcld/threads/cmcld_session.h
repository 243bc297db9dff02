/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Sessions with the other cmclds and with the quorum server, in a thread of
 * their own: TLS allocates and shakes hands, the real-time thread does not.
 * Messages cross by queues, both ways; membership messages cross as structures
 * and are put into bytes, and checked, on the thread's side.
 */
#ifndef CMCLD_SESSION_H
#define CMCLD_SESSION_H

#include <base/base_key.h>
#include <conf/conf.h>
#include <net/net_qs.h>
#include <net/net_session.h>

/* The largest message but a membership message. */
#define CMCLD_SESSION_DATA_MAX	(16 * 1024)

struct cmcld_session;
struct core_view;
struct member_message;

/* Needed during cmcld_session_start() only. @other_key: of a change of the key, or NULL. */
struct cmcld_session_config {
	const struct conf *conf;
	const struct conf_node *self;
	const struct base_key *key;
	const struct base_key *other_key;
	u64 incarnation;
	int priority;
};

/* What arrives, called by cmcld_session_collect() in the real-time thread. */
struct cmcld_session_ops {
	void (*member)(void *arg, u16 peer, const struct member_message *message);
	void (*message)(void *arg, u16 peer, u32 type, const void *data, size_t size);
	void (*peer_reset)(void *arg, u16 peer, const struct net_session_stats *hello);
	void (*peer_state)(void *arg, u16 peer, bool connected);
	void (*peer_refused)(void *arg, u16 peer, const char *version);
	void (*qs_message)(void *arg, const struct member_message *message);
	void (*qs_status)(void *arg, const struct net_qs_status *status);
};

/* Start the thread and listen. Return: 0 or -errno (reported in the log). */
int cmcld_session_start(const struct cmcld_session_config *config,
			struct cmcld_session **session);
/* Give what is queued a moment to leave, close all, end the thread. */
void cmcld_session_stop(struct cmcld_session *session);

/* Real-time thread, none blocks. Return: 0; -ENOBUFS: the thread has not kept up
 * (counted; the protocols repeat). */
int cmcld_session_send(struct cmcld_session *session, u16 peer, u32 type,
		       const void *data, size_t size);
int cmcld_session_send_member(struct cmcld_session *session, u16 peer,
			      const struct member_message *message);
int cmcld_session_send_qs(struct cmcld_session *session,
			  const struct member_message *message);
/* Has the arbiter write now; the result comes as its status. */
int cmcld_session_probe(struct cmcld_session *session);
/* For the arbiter; repeat it each second while member_quorum_lost(). */
int cmcld_session_no_quorum(struct cmcld_session *session);
int cmcld_session_path(struct cmcld_session *session, u16 peer, u8 path, bool up);
/* This node has installed a view. */
int cmcld_session_view(struct cmcld_session *session, const struct core_view *view);
int cmcld_session_configure(struct cmcld_session *session, const struct conf *conf, u16 self);
/* @key: the one to use, and the other one of a change or the same again. */
int cmcld_session_rekey(struct cmcld_session *session, const struct base_key key[2]);
u64 cmcld_session_dropped(const struct cmcld_session *session);

/* Real-time thread: poll, and collect when readable. */
int cmcld_session_fd(const struct cmcld_session *session);
void cmcld_session_collect(struct cmcld_session *session,
			   const struct cmcld_session_ops *ops, void *arg);

#endif
