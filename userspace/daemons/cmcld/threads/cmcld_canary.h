/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A thread of ordinary priority that only notes when it runs. It shows whether real-time programs
 * leave any CPU time to such threads, among them the kernel's own that complete a write.
 */
#ifndef CMCLD_CANARY_H
#define CMCLD_CANARY_H

#include <base/base.h>

struct cmcld_canary;

/* Return: 0 or -errno. */
int cmcld_canary_start(struct cmcld_canary **out);
/* Returns at once. NULL is taken. */
void cmcld_canary_stop(struct cmcld_canary *canary);

/* Return: since when it has run without a long gap; @now_ns during one. Does not block. */
u64 cmcld_canary_since(struct cmcld_canary *canary, u64 now_ns);

#endif
