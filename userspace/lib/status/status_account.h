/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Users and groups of a package whose numbers differ between two nodes. */
#ifndef TOCSIN_STATUS_ACCOUNT_H
#define TOCSIN_STATUS_ACCOUNT_H

#include <base/jsontext.h>

/**
 * struct status_accounts - what a node reports. The keys are "user NAME" and "group NAME".
 * @used: the package's accounts. A number is the id, -1 for an account that does not exist; null
 *	refers to @local. NULL: the node does not report accounts.
 * @local: the ids in /etc/passwd and /etc/group; NULL: not known
 */
struct status_accounts {
	const char *node;
	json_t *used, *local;
};

/* Return: a new list of {why, remedy}, for each account that @own does not have as @model does. */
json_t *status_accounts_compare(const struct status_accounts *own,
				const struct status_accounts *model);

#endif
