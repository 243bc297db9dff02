/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Has cmclconfd fetch a newer configuration, in a thread of its own. */
#ifndef CMCLD_FETCHER_H
#define CMCLD_FETCHER_H

#include <base/base.h>

struct cmcld_fetcher;

/**
 * struct cmcld_fetched
 * @generation: installed on this node now; 0: cmclconfd did not say
 * @epoch: of the newest view on the disks of the other nodes
 * @removed: the newest generation lacks this node
 * @failure: a newer one exists and could not be installed; "": no
 */
struct cmcld_fetched {
	u64 generation;
	u64 epoch;
	bool removed;
	char failure[200];
};

/* @socket: of cmclconfd, copied. Return: 0 or -errno. */
int cmcld_fetcher_start(const char *socket, struct cmcld_fetcher **fetcher);
/* Returns at once. NULL is taken. */
void cmcld_fetcher_stop(struct cmcld_fetcher *fetcher);

/* Only while no request is under way. It takes a lock: not while this node is armed. */
void cmcld_fetcher_ask(struct cmcld_fetcher *fetcher);
/* The last answer, valid until the next request; NULL while one is under way. */
const struct cmcld_fetched *cmcld_fetcher_answer(const struct cmcld_fetcher *fetcher);

#endif
