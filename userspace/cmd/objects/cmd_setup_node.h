/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What "cmom setup" does on one node, through its cmexecd. Each step may be repeated. */
#ifndef TOCSIN_CMD_SETUP_NODE_H
#define TOCSIN_CMD_SETUP_NODE_H

#include "cmd_certificate.h"
#include "cmd_remote.h"

#define SETUP_CERTIFICATE	CMD_ETC "/cmomd.crt"
#define SETUP_KEY		CMD_ETC "/cmomd.key"
#define SETUP_SOCKET		"tocsin-cmomd-tls.socket"

/**
 * struct setup_state - what a node has; the texts point into @said, which the caller frees
 * @names: its host names, separated by blanks
 * @chain: its certificate, without a key that the file may hold; NULL: there is no file
 * @key_sha256: of the key's file; empty: there is none
 * @key_open: others than its owner may use the key
 */
struct setup_state {
	char *said;
	const char *names, *chain, *key_sha256;
	bool has_key, key_open;
	unsigned int port;
};

/* From any thread. Finishes an interrupted installation first. Return: false: @node->error. */
bool setup_node_look(struct remote_node *node, struct setup_state *state);

/* Is exactly this pair installed, with a key that only its owner may use? */
bool setup_node_has(const struct setup_state *state, const struct certificate_pair *pair);

/* These return CMD_OK, or CMD_FAILED after a message. */

/* Leave a pair on the node, which the next look installs. */
int setup_node_give(struct remote_node *node, const struct certificate_pair *pair);

/* Let the node listen, now and after a boot. */
int setup_node_listen(struct remote_node *node);

#endif
