/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Events that tell why a package is in its state, and why on this node. */
#ifndef CMCLD_PLACED_H
#define CMCLD_PLACED_H

#include <pkg/pkg.h>

#include "cmcld.h"

/* Has an administrator enabled a node, since the record had @disabled and @retries? */
bool cmcld_placed_enabled(const u8 *disabled, u8 retries, const struct pkg_status *now);

/* The committed record of @package has become @now; @enabled: by hand. */
void cmcld_placed_event(const struct cmcld *cmcld, u16 package, const struct pkg_status *now,
			bool enabled);

/* Logs a step of recovery_policy automatic. */
void cmcld_placed_recovery(const struct cmcld *cmcld, u16 package, const struct pkg_status *now);

/* Logs the nodes that failure_timeout has enabled. @expiring: of the status before @now. */
void cmcld_placed_expired(const struct cmcld *cmcld, u16 package, const u8 *expiring,
			  const struct pkg_status *now);

/* @peer is safe: logs those of its packages that go on waiting, and why. */
void cmcld_placed_waits(const struct cmcld *cmcld, const struct core_member *peer);

#endif
