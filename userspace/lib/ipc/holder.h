/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * holder: a daemon asks cmcld for exclusive holds (the requests hold, release,
 * holds).  cmcld decides who may have a thing.
 *
 * Context: the thread of a job, which hears progress and failure.
 */
#ifndef TOCSIN_HOLDER_H
#define TOCSIN_HOLDER_H

#include <hold/hold.h>
#include "ipc_job.h"

#define HOLDER_NODE_MAX		40

/* Purpose of the holds that a package gets for fs_name; a format for its name. */
#define HOLDER_FOR_MOUNT	HOLD_FOR_MOUNT "%s"

/**
 * struct holder - a thing, and who asks for it
 * @run: directory of cmcld's socket; @node: this node
 * @kind: "vg" or "tape"; @id: of the thing; @name: what people call it
 * @tidying: purpose of holds that end by themselves in a moment: others wait for them
 * @pause_ns: between two attempts then
 */
struct holder {
	struct ipc_job *job;
	const char *run;
	const char *node;
	const char *kind;
	const char *id;
	const char *name;
	const char *tidying;
	u64 pause_ns;
};

/* Who has a thing. */
enum holder_who {
	HOLDER_UNKNOWN,			/* cmcld does not answer */
	HOLDER_NONE,
	HOLDER_SELF,
	HOLDER_OTHER,
};

/**
 * holder_take - hold it for this node
 * @former: set to the node that died holding it, or ""
 * Return: 0 or -errno; then the job has its text. -EBUSY: another node has it, and the
 * text names it.
 */
int holder_take(const struct holder *holder, const char *what_for,
		char former[HOLDER_NODE_MAX]);

/* A hold that is not there, or a cmcld that does not run, is fine. Return: as above. */
int holder_release(const struct holder *holder);

/* All holds, as cmcld tells them; NULL: it does not answer. Any thread. */
json_t *holder_list(const char *run);

/* Of the entry for a thing; @found (may be NULL) is borrowed from @holds, or NULL. */
enum holder_who holder_find(const json_t *holds, const struct holder *holder,
			    const json_t **found);

#endif
