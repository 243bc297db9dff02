// SPDX-License-Identifier: GPL-2.0-or-later
/* Lines about who may do what. */
#include "conf_policy_parse.h"
#include "conf_relation.h"

#include <conf/conf_policy.h>

/* Of a user's name, as Linux has it. */
#define NAME_LONGEST	32

/* ---- names ---- */

static bool is_gap(char c)
{
	return c == ' ' || c == '\t';
}

const char *conf_policy_user(const char *users, size_t length, size_t *name_length)
{
	const char *end = users + length, *at = users;

	while (at < end && is_gap(*at))
		at++;
	users = at;
	while (at < end && !is_gap(*at))
		at++;
	*name_length = (size_t)(at - users);
	return *name_length ? users : NULL;
}

static bool is_word(const char *text, size_t length, const char *word)
{
	return strlen(word) == length && !strncasecmp(text, word, length);
}

bool conf_policy_has_user(const char *users, const char *name)
{
	size_t length, own = strlen(name);
	const char *at = users, *end = users + strlen(users);

	for (; (at = conf_policy_user(at, (size_t)(end - at), &length)); at += length)
		if (is_word(at, length, CONF_ANY_USER) ||
		    (own == length && !memcmp(at, name, length)))
			return true;
	return false;
}

bool conf_policy_users_good(const struct conf_value *value, const char **hint)
{
	const char *at = value->text, *end = at + value->length;
	bool any = false;
	size_t length;
	int count = 0;

	for (; (at = conf_policy_user(at, (size_t)(end - at), &length)); at += length) {
		count++;
		any = any || is_word(at, length, CONF_ANY_USER);
		if (length > NAME_LONGEST) {
			*hint = "a user's name has up to 32 characters";
			return false;
		}
	}
	if (count > CONF_POLICY_USERS_MAX)
		*hint = "write another USER_NAME for more users";
	else if (any && count > 1)
		*hint = "ANY_USER stands alone";
	return count && count <= CONF_POLICY_USERS_MAX && !(any && count > 1);
}

/* ---- relations ---- */

struct list {
	const struct conf *conf;
	const struct conf_policy *policy;
	u16 count;
	u16 name, host, role;		/* tags */
};

static struct conf_error start(const struct list *list, const struct conf_policy *policy)
{
	struct conf_error error = conf_error_start(CONF_ERROR, policy->place);

	CONF_SAY(error.what, conf_keyword_by_tag(list->name)->name, " ",
		 conf_text(list->conf, policy->users));
	return error;
}

static void say_missing(const struct list *list, const struct conf_policy *policy, u16 tag,
			struct conf_report *report)
{
	struct conf_error error = start(list, policy);
	const char *name = conf_keyword_by_tag(tag)->name;

	CONF_SAY(error.found, "no ", name, " below it");
	CONF_SAY(error.allowed, "the three lines belong together");
	CONF_SAY(error.remedy, "add ", name, tag == list->host ?
		 ": CLUSTER_MEMBER_NODE, ANY_SERVICEGUARD_NODE or a host" :
		 list->name == CONF_TAG_USER_NAME ? ": MONITOR, PACKAGE_ADMIN or FULL_ADMIN" :
		 " package_admin");
	conf_report_add(report, &error);
}

static bool share_user(const char *users, const char *others)
{
	const char *at = users, *end = users + strlen(users);
	char name[NAME_LONGEST + 1];
	size_t length;

	for (; (at = conf_policy_user(at, (size_t)(end - at), &length)); at += length) {
		if (length > NAME_LONGEST)
			continue;
		memcpy(name, at, length);
		name[length] = '\0';
		/* ANY_USER beside a user with another role is no contradiction. */
		if (is_word(name, length, CONF_ANY_USER) ==
		    is_word(others, strlen(others), CONF_ANY_USER) &&
		    (is_word(name, length, CONF_ANY_USER) || conf_policy_has_user(others, name)))
			return true;
	}
	return false;
}

static void compare(const struct list *list, const struct conf_policy *policy,
		    const struct conf_policy *other, struct conf_report *report)
{
	const char *host = conf_text(list->conf, policy->host);
	struct conf_error error;

	if (policy->role == other->role || policy->role == CONF_ROLE_NONE ||
	    other->role == CONF_ROLE_NONE ||
	    !is_word(host, strlen(host), conf_text(list->conf, other->host)) ||
	    !share_user(conf_text(list->conf, policy->users),
			conf_text(list->conf, other->users)))
		return;
	error = start(list, policy);
	CONF_SAY(error.found, "another role for the same user and host above");
	CONF_SAY(error.allowed, "a user has one role on a host");
	CONF_SAY(error.remedy, "remove one of the two");
	conf_report_add(report, &error);
}

/* One package is all that its file can give away. */
static void check_role(const struct list *list, const struct conf_policy *policy,
		       struct conf_report *report)
{
	struct conf_error error;

	if (list->name == CONF_TAG_USER_NAME || policy->role == CONF_ROLE_PACKAGE_ADMIN ||
	    policy->role == CONF_ROLE_NONE)
		return;
	error = start(list, policy);
	CONF_SAY(error.found, "user_role ", policy->role == CONF_ROLE_MONITOR ? "monitor" :
		 "full_admin");
	CONF_SAY(error.allowed, "allowed in a package file: package_admin");
	CONF_SAY(error.remedy, "give other roles in the cluster file, with USER_ROLE");
	conf_report_add(report, &error);
}

void conf_relation_access(const struct conf *conf, const struct conf_package *package,
			  const struct conf_places *places, struct conf_report *report)
{
	const struct list list = {
		.conf = conf,
		.policy = package ? package->policy : conf->cluster.policy,
		.count = package ? package->policy_count : conf->cluster.policy_count,
		.name = package ? CONF_TAG_PKG_USER_NAME : CONF_TAG_USER_NAME,
		.host = package ? CONF_TAG_PKG_USER_HOST : CONF_TAG_USER_HOST,
		.role = package ? CONF_TAG_PKG_USER_ROLE : CONF_TAG_USER_ROLE,
	};

	for (u16 i = 0; i < list.count; i++) {
		const struct conf_policy *policy = &list.policy[i];

		if (!policy->host && !places->faulty[list.host])
			say_missing(&list, policy, list.host, report);
		if (policy->role == CONF_ROLE_NONE && !places->faulty[list.role])
			say_missing(&list, policy, list.role, report);
		check_role(&list, policy, report);
		for (u16 j = 0; j < i; j++)
			compare(&list, policy, &list.policy[j], report);
	}
}
