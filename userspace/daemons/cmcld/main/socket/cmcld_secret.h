/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The status and the answers to commands quote agents and scripts, also those on a node of an
 * earlier release.  They leave the main thread without the secrets of the configuration.
 */
#ifndef CMCLD_SECRET_H
#define CMCLD_SECRET_H

#include <secret/secret.h>

/* All zero at first; secrets_free() ends it.  @conf, @generation: what @secrets are of */
struct cmcld_secrets {
	struct secrets secrets;
	const struct conf *conf;
	u64 generation;
};

/* See ipc_outgoing_t. */
json_t *cmcld_secrets_outgoing(struct cmcld_secrets *known, const struct conf *conf, const char *op,
			       json_t *reply);

#endif
