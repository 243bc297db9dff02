/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who may what: by the lines USER_NAME, USER_HOST and USER_ROLE of the cluster file and
 * user_name, user_host and user_role of package files.  Pure: a configuration and a user
 * in, a role out.
 *
 * root on a node of the cluster may do everything, and alone what makes programs run as
 * root: configure, and what the daemons ask of each other.  Everybody may look, until a
 * line of the cluster file gives the role MONITOR: then only who has some role.
 */
#ifndef TOCSIN_ROLE_H
#define TOCSIN_ROLE_H

#include <conf/conf.h>

#define ROLE_WHY_MAX	500

/* Each may what those before it may. */
enum role {
	ROLE_NONE,
	ROLE_MONITOR,
	ROLE_PACKAGE_ADMIN,	/* of a package, or of all */
	ROLE_FULL_ADMIN,	/* also nodes and the cluster */
	ROLE_ROOT,
};

/**
 * struct role_user - who asks
 * @name: of the user; "": not known
 * @host: that he asks from: a node's name, or name or address of another host
 * @root: he is root, for sure, on a node of the cluster
 */
struct role_user {
	const char *name;
	const char *host;
	bool root;
};

/* The role with regard to one package, or (@package NULL) to all. */
enum role role_of(const struct conf *conf, const struct role_user *user, const char *package);

/* root on one of the cluster's nodes, by name; for who vouches for him. */
bool role_is_root(const struct conf *conf, const char *name, const char *host);

/* Do any lines name users? If not, nobody needs to know who a user is. */
bool role_by_name(const struct conf *conf);

/* What an operation of cmcld needs, or of cmclconfd at another node. Others are root's. */
enum role role_needed(const char *op);

/**
 * role_allows - may @user ask for this?
 * @package: that it is about, or NULL
 * @why: when not: who lacks which role, and where it is configured
 */
bool role_allows(const struct conf *conf, const struct role_user *user, const char *op,
		 const char *package, char why[ROLE_WHY_MAX]);

/* "PACKAGE_ADMIN" ... as in the cluster file; "root" */
const char *role_name(enum role role);

#endif
