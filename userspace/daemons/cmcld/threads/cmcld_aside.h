/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Work that may hang for as long as a name server or a file system does: in an ordinary
 * thread of its own, for which nobody waits, not even at the end.
 */
#ifndef CMCLD_ASIDE_H
#define CMCLD_ASIDE_H

#include <pthread.h>

#include <base/base.h>

/**
 * struct cmcld_aside - first member of what the work is about, which is allocated
 * @lock: of what the thread shares with others
 * @work: called in the thread without @lock; returns the pause before the next call, ns
 * @ended: the owner has gone; read with @lock
 * @release: called once, when neither the owner nor the thread needs it any more
 */
struct cmcld_aside {
	pthread_mutex_t lock;
	u64 (*work)(struct cmcld_aside *aside);
	void (*release)(struct cmcld_aside *aside);
	bool ended;
	/* Its own. */
	bool woken;
	pthread_cond_t changed;
	unsigned int users;
};

/* Return: 0 or -errno; then it is still the caller's, and @release is not called. */
int cmcld_aside_start(struct cmcld_aside *aside, const char *name);
/* There is more to do: no pause before the next call. */
void cmcld_aside_wake(struct cmcld_aside *aside);
/* The owner's last word; returns at once. NULL is taken. */
void cmcld_aside_end(struct cmcld_aside *aside);

#endif
