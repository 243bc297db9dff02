/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The newest generation of the configuration that a cluster has told, for cmruncl --powered-off
 * (membership.rst, rule 27). It has a file of its own, and no vote depends on it.
 */
#ifndef TOCSIN_QS_GENERATION_H
#define TOCSIN_QS_GENERATION_H

#include "qs_state.h"

/* Return: 0 if none is known. */
u64 qs_generation_get(const struct qs_state *state);

/* Blocks on the disk if @generation is newer. */
void qs_generation_note(const struct qs_state *state, u64 generation);

#endif
