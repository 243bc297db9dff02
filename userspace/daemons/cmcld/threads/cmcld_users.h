/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Names of users by their numbers.  A name service may take its time, or hang: it is
 * asked in a thread of its own, for which nobody waits (cmcld_aside.h).
 */
#ifndef CMCLD_USERS_H
#define CMCLD_USERS_H

#include <sys/types.h>

#define CMCLD_USER_MAX	64	/* a name with its NUL */

struct cmcld_users;

/* Writes the name, "" if there is none. */
typedef void (*cmcld_users_lookup_fn)(uid_t uid, char name[CMCLD_USER_MAX]);

/* @lookup: NULL: that of the system. NULL: no memory, no thread. */
struct cmcld_users *cmcld_users_create(cmcld_users_lookup_fn lookup);
void cmcld_users_end(struct cmcld_users *users);

/* Readable when names have come since cmcld_users_clear(). */
int cmcld_users_fd(const struct cmcld_users *users);
void cmcld_users_clear(struct cmcld_users *users);

/* Return: false: it is being looked up, or there is no room for the question yet. */
bool cmcld_users_name(struct cmcld_users *users, uid_t uid, char name[CMCLD_USER_MAX]);

#endif
