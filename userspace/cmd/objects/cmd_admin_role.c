// SPDX-License-Identifier: GPL-2.0-or-later
/* The role is three lines of the cluster file, which cmapplyconf installs. */
#include "cmd_admin_role.h"
#include "cmd.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>
#include <base/child_start.h>
#include <conf/conf_policy.h>
#include <conf/conf_print.h>
#include <installed/installed_conf.h>

#define NAME_LONGEST	32
#define NAME_LETTERS	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.@-"
#define FILE_MAX	(4 << 20)

int admin_role_check(const char *user)
{
	if (!*user || *user == '-' || user[strspn(user, NAME_LETTERS)] ||
	    strlen(user) > NAME_LONGEST || !strcasecmp(user, CONF_ANY_USER))
		return cmd_usage_error("'%s' is not the name of one user: up to %d letters, digits "
				       "and _ . @ -", user, NAME_LONGEST);
	return CMD_OK;
}

static bool is_from_any_host(const struct conf *conf, const struct conf_policy *policy)
{
	return !strcasecmp(conf_text(conf, policy->host), CONF_ANY_NODE);
}

static bool has_role(const struct conf *conf, const char *user)
{
	for (u16 i = 0; i < conf->cluster.policy_count; i++) {
		const struct conf_policy *policy = &conf->cluster.policy[i];

		if (policy->role == CONF_ROLE_FULL_ADMIN && is_from_any_host(conf, policy) &&
		    conf_policy_has_user(conf_text(conf, policy->users), user))
			return true;
	}
	return false;
}

static void policy_write(FILE *out, const char *users, const char *host, u8 role)
{
	fputs("\nUSER_NAME \"", out);
	for (; *users; users++)
		fprintf(out, "%s%c", strchr("\"\\", *users) ? "\\" : "", *users);
	fprintf(out, "\"\nUSER_HOST %s\nUSER_ROLE %s\n", host,
		role == CONF_ROLE_MONITOR ? "MONITOR" :
		role == CONF_ROLE_PACKAGE_ADMIN ? "PACKAGE_ADMIN" : "FULL_ADMIN");
}

/*
 * A user has one role on a host, so @user leaves a line that gives another one from any host.
 * A line with MONITOR stays even without other users: it is what keeps everybody else out.
 */
static void policy_keep(FILE *out, const struct conf *conf, const struct conf_policy *policy,
			const char *user)
{
	const char *users = conf_text(conf, policy->users), *end = users + strlen(users);
	char others[CONF_POLICY_USERS_MAX * (NAME_LONGEST + 1)] = "";
	bool named = false;
	size_t length;

	for (const char *at = users; (at = conf_policy_user(at, (size_t)(end - at), &length));
	     at += length) {
		size_t used = strlen(others);

		if (length == strlen(user) && !memcmp(at, user, length))
			named = true;
		else
			base_str_print(others + used, sizeof(others) - used, "%s%.*s",
				       used ? " " : "", (int)length, at);
	}
	if (!named || !is_from_any_host(conf, policy))
		policy_write(out, users, conf_text(conf, policy->host), policy->role);
	else if (*others)
		policy_write(out, others, conf_text(conf, policy->host), policy->role);
	else if (policy->role == CONF_ROLE_MONITOR)
		policy_write(out, user, CONF_MEMBER_NODE, policy->role);
}

static int file_write(FILE *out, struct conf *conf, const char *user)
{
	u16 count = conf->cluster.policy_count;
	char *text = malloc(FILE_MAX);
	int length;

	conf->cluster.policy_count = 0;
	length = text ? conf_print_cluster(conf, text, FILE_MAX) : -ENOMEM;
	conf->cluster.policy_count = count;
	if (length >= 0)
		fputs(text, out);
	free(text);
	for (u16 i = 0; i < count; i++)
		policy_keep(out, conf, &conf->cluster.policy[i], user);
	policy_write(out, user, CONF_ANY_NODE, CONF_ROLE_FULL_ADMIN);
	if (length < 0 || fflush(out))
		return cmd_error("out of memory");
	rewind(out);
	return CMD_OK;
}

struct change {
	int fd;
	char generation[24];
};

static int become_apply(const void *arg)
{
	const struct change *change = arg;
	const char *const argv[] = {
		"cmapplyconf", "-f", "--if-generation", change->generation, "-C", "-", NULL,
	};

	if (dup2(change->fd, STDIN_FILENO) < 0)
		return cmd_error("cmapplyconf: %s", strerror(errno));
	return cmd_error("cmapplyconf: %s", strerror(-child_become("/proc/self/exe", argv, NULL)));
}

static int apply(struct conf *conf, const char *user)
{
	struct change change = { .fd = memfd_create("cluster", MFD_CLOEXEC) };
	FILE *out = change.fd < 0 ? NULL : fdopen(change.fd, "w+");
	int code = out ? file_write(out, conf, user) : cmd_error("%s", strerror(errno));
	pid_t pid;

	base_str_print(change.generation, sizeof(change.generation), "%llu",
		       (unsigned long long)conf->cluster.generation);
	fflush(stdout);
	if (!code) {
		pid = child_start(&(struct child_setup){ 0 }, become_apply, &change);
		code = pid < 0 ? cmd_error("cmapplyconf: %s", strerror(-pid)) : child_wait(pid);
	}
	if (out)
		fclose(out);
	return code ? cmd_error("%s may not act yet; correct the cause and run cmom admin %s", user,
				user) : CMD_OK;
}

int admin_role_give(const char *user)
{
	const char *path = cmd_path(CMD_ETC, "cmclconfig"), *reason;
	struct conf *conf;
	int code, err = installed_conf_load(path, &conf, &reason);

	if (err == -EACCES)
		return cmd_error("only root may give a role");
	if (err)
		return cmd_error("%s: %s", path, reason);
	code = has_role(conf, user) ? CMD_OK : apply(conf, user);
	free(conf);
	if (!code)
		printf("%s has the role FULL_ADMIN: on the page, and with an account of that name "
		       "on a node.\n", user);
	return code;
}

int admin_role_command(int argc, char **argv)
{
	if (argc != 1)
		return cmd_usage_error("say admin USER");
	return admin_role_check(argv[0]) ?: admin_role_give(argv[0]);
}
