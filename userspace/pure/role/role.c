// SPDX-License-Identifier: GPL-2.0-or-later
#include "role.h"

#include <string.h>

#include <conf/conf_policy.h>

/* All others are root's. */
static const struct {
	const char *op;
	enum role role;
} needs[] = {
	{ "ping", ROLE_NONE },
	{ "status", ROLE_MONITOR },
	{ "holds", ROLE_MONITOR },
	{ "watch", ROLE_MONITOR },
	{ "runpkg", ROLE_PACKAGE_ADMIN },
	{ "haltpkg", ROLE_PACKAGE_ADMIN },
	{ "movepkg", ROLE_PACKAGE_ADMIN },
	{ "movepkgs", ROLE_PACKAGE_ADMIN },
	{ "restartpkg", ROLE_PACKAGE_ADMIN },
	{ "modpkg", ROLE_PACKAGE_ADMIN },
	{ "maintenance", ROLE_PACKAGE_ADMIN },
	{ "runpart", ROLE_PACKAGE_ADMIN },
	{ "resetcount", ROLE_PACKAGE_ADMIN },
	{ "detach", ROLE_FULL_ADMIN },
	{ "form", ROLE_FULL_ADMIN },
	{ "join", ROLE_FULL_ADMIN },
	{ "leave", ROLE_FULL_ADMIN },
	{ "standby", ROLE_FULL_ADMIN },
	{ "resume", ROLE_FULL_ADMIN },
	{ "poweredoff", ROLE_FULL_ADMIN },
	{ "haltcl", ROLE_FULL_ADMIN },
	/* of cmclconfd */
	{ "events", ROLE_MONITOR },
	{ "output", ROLE_PACKAGE_ADMIN },
	{ "verify-package", ROLE_PACKAGE_ADMIN },
	{ "guest-job", ROLE_PACKAGE_ADMIN },
	{ "restart-service", ROLE_PACKAGE_ADMIN },
	{ "service-state", ROLE_PACKAGE_ADMIN },
	{ "start-cmcld", ROLE_FULL_ADMIN },
};

enum role role_needed(const char *op)
{
	for (size_t i = 0; i < sizeof(needs) / sizeof(needs[0]); i++)
		if (!strcmp(needs[i].op, op))
			return needs[i].role;
	return ROLE_ROOT;
}

/* ---- hosts ---- */

/* Names of one host, with or without its domain. */
static bool same_host(const char *a, const char *b)
{
	size_t la = strcspn(a, "."), lb = strcspn(b, ".");

	if (!strcasecmp(a, b))
		return true;
	if (a[la] && b[lb])
		return false;
	/* Not the first number of an address. */
	return la == lb && la && !strncasecmp(a, b, la) && strspn(a, "0123456789") != la;
}

static bool is_member(const struct conf *conf, const char *host)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (same_host(conf->cluster.node[i].name, host))
			return true;
	return false;
}

static bool host_fits(const struct conf *conf, const char *wanted, const char *host)
{
	if (!strcasecmp(wanted, CONF_ANY_NODE))
		return true;
	if (!strcasecmp(wanted, CONF_MEMBER_NODE))
		return is_member(conf, host);
	return same_host(wanted, host);
}

bool role_is_root(const struct conf *conf, const char *name, const char *host)
{
	return !strcmp(name, "root") && is_member(conf, host);
}

/* ---- roles ---- */

static bool policy_fits(const struct conf *conf, const struct conf_policy *policy,
			const struct role_user *user)
{
	return conf_policy_has_user(conf_text(conf, policy->users), user->name) &&
	       host_fits(conf, conf_text(conf, policy->host), user->host);
}

static enum role cluster_role(const struct conf *conf, const struct role_user *user)
{
	static const enum role roles[] = {
		[CONF_ROLE_MONITOR] = ROLE_MONITOR,
		[CONF_ROLE_PACKAGE_ADMIN] = ROLE_PACKAGE_ADMIN,
		[CONF_ROLE_FULL_ADMIN] = ROLE_FULL_ADMIN,
		[CONF_ROLE_NONE] = ROLE_NONE,
	};
	const struct conf_cluster *cluster = &conf->cluster;
	enum role best = ROLE_MONITOR;

	for (u16 i = 0; i < cluster->policy_count; i++)
		if (cluster->policy[i].role == CONF_ROLE_MONITOR)
			best = ROLE_NONE;
	for (u16 i = 0; i < cluster->policy_count; i++)
		if (roles[cluster->policy[i].role] > best &&
		    policy_fits(conf, &cluster->policy[i], user))
			best = roles[cluster->policy[i].role];
	return best;
}

static bool package_admin(const struct conf *conf, const struct conf_package *package,
			  const struct role_user *user)
{
	for (u8 i = 0; i < package->policy_count; i++)
		if (policy_fits(conf, &package->policy[i], user))
			return true;
	return false;
}

/* Who may run a package may look, too. */
static bool any_package_admin(const struct conf *conf, const struct role_user *user)
{
	for (u16 i = 0; i < conf->package_count; i++)
		if (package_admin(conf, &conf->package[i], user))
			return true;
	return false;
}

enum role role_of(const struct conf *conf, const struct role_user *user, const char *package)
{
	const struct conf_package *found = package ? conf_package_by_name(conf, package) : NULL;
	enum role role;

	if (user->root)
		return ROLE_ROOT;
	role = cluster_role(conf, user);
	if (role < ROLE_PACKAGE_ADMIN && found && package_admin(conf, found, user))
		return ROLE_PACKAGE_ADMIN;
	if (role == ROLE_NONE && any_package_admin(conf, user))
		return ROLE_MONITOR;
	return role;
}

bool role_by_name(const struct conf *conf)
{
	if (conf->cluster.policy_count)
		return true;
	for (u16 i = 0; i < conf->package_count; i++)
		if (conf->package[i].policy_count)
			return true;
	return false;
}

/* ---- words ---- */

const char *role_name(enum role role)
{
	static const char *const names[] = {
		[ROLE_NONE] = "none",
		[ROLE_MONITOR] = "MONITOR",
		[ROLE_PACKAGE_ADMIN] = "PACKAGE_ADMIN",
		[ROLE_FULL_ADMIN] = "FULL_ADMIN",
		[ROLE_ROOT] = "root",
	};

	return role <= ROLE_ROOT ? names[role] : "none";
}

/* Cut where it does not fit. */
static void say(char why[ROLE_WHY_MAX], const char *text)
{
	size_t used = strlen(why), length = strlen(text);

	if (length > ROLE_WHY_MAX - 1 - used)
		length = ROLE_WHY_MAX - 1 - used;
	memcpy(why + used, text, length);
	why[used + length] = '\0';
}

static void explain(const struct role_user *user, const char *op, const char *package,
		    char why[ROLE_WHY_MAX])
{
	enum role needed = role_needed(op);

	why[0] = '\0';
	say(why, "permission denied: ");
	if (needed == ROLE_ROOT) {
		say(why, "only root may ask this");
		return;
	}
	say(why, *user->name ? user->name : "a user without a name");
	say(why, " on ");
	say(why, user->host);
	say(why, " needs the role ");
	say(why, role_name(needed));
	say(why, " for this. root gives it with USER_NAME, USER_HOST and USER_ROLE in the "
	    "cluster file");
	if (package && needed == ROLE_PACKAGE_ADMIN) {
		say(why, ", or with user_name, user_host and user_role in the file of package ");
		say(why, package);
	}
}

bool role_allows(const struct conf *conf, const struct role_user *user, const char *op,
		 const char *package, char why[ROLE_WHY_MAX])
{
	if (role_of(conf, user, package) >= role_needed(op))
		return true;
	explain(user, op, package, why);
	if (role_needed(op) < ROLE_ROOT && *user->host && !is_member(conf, user->host))
		say(why, ". This host is no node, so USER_HOST must be its address or "
		    CONF_ANY_NODE);
	return false;
}
