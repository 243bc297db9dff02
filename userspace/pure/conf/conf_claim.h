/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Does a new configuration give something that a run has to another package? Claims are
 * services, addresses, units, agents and storage; see enum conf_part_kind. Pure.
 */
#ifndef TOCSIN_CONF_CLAIM_H
#define TOCSIN_CONF_CLAIM_H

#include "conf_outline.h"

#define CONF_CLAIM_BITS	(1U << 20)

/* @gained: Bloom filter of the claims that packages have in @next, but not in @old */
struct conf_claims {
	const struct conf *old, *next;
	const char *node;
	u8 gained[CONF_CLAIM_BITS / 8];
	u8 room[3][CONF_OUTLINE_MAX];
};

/* What moves: @keyword @value goes to package @to. */
struct conf_move {
	const char *keyword, *value;
	const struct conf_package *to;
};

/* Return: false if no package gains a claim, so that nothing moves. */
bool conf_claims_begin(struct conf_claims *claims, const struct conf *old, const struct conf *next,
		       const char *node);

/**
 * conf_claims_moved - does the package of @outline lose one of these claims to another?
 * @move: set to the first one. With NULL the answer is quick, and true in rare other cases, too.
 */
bool conf_claims_moved(struct conf_claims *claims, struct conf_outline outline,
		       struct conf_move *move);

#endif
