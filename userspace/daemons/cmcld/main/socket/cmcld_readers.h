/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The request "attributes".  The answer has all that cmcld knew when it was asked, so a promote
 * sees the demote that has led to it.  A reader that has seen the answer already waits for another.
 */
#ifndef CMCLD_READERS_H
#define CMCLD_READERS_H

#include <ipc/ipc.h>

#include "cmcld_snapshot.h"

#define CMCLD_READERS_MAX	128

/* @request: NULL: free; @args: borrowed from it; @due: see cmcld_snapshot_due() */
struct cmcld_reader {
	struct ipc_request *request;
	json_t *args;
	u64 due;
};

struct cmcld_readers {
	struct cmcld_reader reader[CMCLD_READERS_MAX];
};

/* @snapshot may be NULL. */
void cmcld_readers_ask(struct cmcld_readers *readers, const struct cmcld_reader *reader,
		       const struct cmcld_snapshot *snapshot);
/* There is a newer snapshot. */
void cmcld_readers_look(struct cmcld_readers *readers, const struct cmcld_snapshot *snapshot);

#endif
