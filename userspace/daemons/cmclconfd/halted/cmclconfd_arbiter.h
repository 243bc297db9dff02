/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One request to the quorum server or lock LUN. From jobs only: it blocks for some seconds. */
#ifndef CMCLCONFD_ARBITER_H
#define CMCLCONFD_ARBITER_H

#include <member/member_census.h>

#include "cmclconfd.h"

/**
 * clconfd_arbiter_ask - send a request to the arbiter of @conf
 * @type: MEMBER_MESSAGE_ARBITER_QUERY, _PREPARE or _ACCEPT
 * @value: what the last two are about
 * Return: 0; -ENOENT: none is configured; -ETIMEDOUT; -errno.
 */
int clconfd_arbiter_ask(const struct clconfd *daemon, const struct conf *conf, u16 type,
			const struct member_value *value, struct member_arbiter_answer *answer);

/* Does @conf name a quorum server whose release is refused? Then @why says so. */
bool clconfd_arbiter_is_too_old(const struct clconfd *daemon, const struct conf *conf,
				char why[CLCONFD_TEXT_MAX]);

/**
 * clconfd_arbiter_hears - which of @nodes talks to the quorum server, or writes to the lock LUN?
 * Return: its id; 0: none; -ENOKEY: none, but this node may not vote with its lock LUN;
 * otherwise as clconfd_arbiter_ask().
 */
int clconfd_arbiter_hears(const struct clconfd *daemon, const struct conf *conf,
			  const struct member_ids *nodes);

/**
 * clconfd_arbiter_generation - the newest generation that the arbiter of @conf has noted (rule 27)
 * @told: a generation to note first, or 0
 * Return: 0 if the arbiter does not tell.
 */
u64 clconfd_arbiter_generation(const struct clconfd *daemon, const struct conf *conf, u64 told);

#endif
