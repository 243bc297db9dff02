/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The users and groups that work on a package's file systems; see <status/status_account.h>. */
#ifndef CMCLCONFD_ACCOUNT_H
#define CMCLCONFD_ACCOUNT_H

#include "cmclconfd_peer.h"
#include "cmclconfd_verify.h"

/* Do the package's files move between nodes? */
bool clconfd_accounts_matter(const struct conf *conf, const struct conf_package *package);

/* Return: a new table of this node's accounts; NULL if there are too many. */
json_t *clconfd_accounts_local(void);

/**
 * clconfd_accounts_used - by package, the accounts that its services name or were seen to use
 * @check: after clconfd_check_packages()
 * @look: examine this node's processes now
 *
 * Processes in containers or on a terminal do not count, and the owners of the files are not read.
 */
json_t *clconfd_accounts_used(const struct clconfd_check *check, bool look);

/* Adds a warning for each difference to the nodes' answers to "verify". */
void clconfd_accounts_compare(const struct clconfd *daemon, const struct conf *conf,
			      const struct clconfd_call *calls, unsigned int count);

#endif
