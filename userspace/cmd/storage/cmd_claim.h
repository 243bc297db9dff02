/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmvgchange and cmtape share: for whom they take a resource, and when they release it. */
#ifndef TOCSIN_CMD_CLAIM_H
#define TOCSIN_CMD_CLAIM_H

#include <hold/hold.h>

/* The purpose of a hold that @command requests.  cmcld looks for "package NAME" at its end. */
void cmd_claim_purpose(const char *command, char purpose[HOLD_PURPOSE_MAX + 1]);

/**
 * cmd_claim_may_release - keep a running package of this node from losing a resource
 * @kind: as in the list "storage" of a package's status
 * Return: CMD_OK, also if cmcld does not answer, or CMD_FAILED after a message.
 */
int cmd_claim_may_release(const char *kind, const char *name);

#endif
