/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who asks, from where, and what the journal says of it. */
#ifndef CMCLD_WHO_H
#define CMCLD_WHO_H

#include <base/jsontext.h>
#include <role/role.h>

#include "cmcld_users.h"

#define CMCLD_HOST_MAX		256
#define CMCLD_THROUGH_MAX	64
#define CMCLD_WHAT_MAX		200

/**
 * struct cmcld_who
 * @root: of a node of the cluster, or a node's cmcld that does not say for whom
 * @name: "#1000" for a user without a known name
 * @through: more about him: "through user 0, process 12", "logged in as user 1000"; or ""
 */
struct cmcld_who {
	bool root;
	char name[CMCLD_USER_MAX];
	char host[CMCLD_HOST_MAX];
	char through[CMCLD_THROUGH_MAX];
};

/**
 * cmcld_who_read - on whose behalf something is asked, {"user", "host"}
 * Return: false: it is none; @who is as before but for what was read.
 */
bool cmcld_who_read(struct cmcld_who *who, const struct conf *conf, const json_t *as);
/* The same for another node. NULL: out of memory. */
json_t *cmcld_who_json(const struct cmcld_who *who);

struct role_user cmcld_who_user(const struct cmcld_who *who);

/* "haltpkg web", "leave n2 by force": of names only what is harmless in a log. */
void cmcld_who_what(char what[CMCLD_WHAT_MAX], const char *op, const json_t *args);

/* One line, and one for time lines. @code: errno, or 0 */
void cmcld_who_log(const struct cmcld_who *who, const char *op, const char *what, int code,
		   const char *text);

#endif
