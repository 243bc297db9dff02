/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The types of the blocks in the two queues of cmcld_session.c. */
#ifndef CMCLD_SESSION_BLOCK_H
#define CMCLD_SESSION_BLOCK_H

/* Real-time thread to session thread. */
enum out_type {
	OUT_SEND,		/* tag: peer, type */
	OUT_MEMBER,		/* tag: peer */
	OUT_QS,
	OUT_PROBE,
	OUT_NO_QUORUM,
	OUT_PATH,		/* tag: peer, path, up */
	OUT_PEERS,		/* data: struct cmcld_peers */
	OUT_KEYS,		/* data: two struct base_key */
	OUT_VIEW,		/* data: struct core_view */
	OUT_STOP,
};

/* Session thread to real-time thread. */
enum in_type {
	IN_MESSAGE,		/* tag: peer, type */
	IN_MEMBER,		/* tag: peer */
	IN_RESET,		/* tag: peer; data: struct net_session_stats */
	IN_STATE,		/* tag: peer, connected */
	IN_QS,
	IN_QS_STATUS,
};

#endif
