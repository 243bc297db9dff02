/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The types of the blocks in the two queues of cmcld_session.c. */
#ifndef CMCLD_SESSION_BLOCK_H
#define CMCLD_SESSION_BLOCK_H

#include <base/base.h>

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
	IN_REFUSED,		/* tag: peer; data: its version */
	IN_STATE,		/* tag: peer, connected */
	IN_QS,
	IN_QS_STATUS,
};

static inline u64 tag_make(u16 peer, u32 second)
{
	return (u64)second << 16 | peer;
}

static inline u16 tag_peer(u64 tag)
{
	return (u16)tag;
}

static inline u32 tag_second(u64 tag)
{
	return (u32)(tag >> 16);
}

#endif
