// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_pgconf.h"
#include "cmd.h"
#include "cmd_cluster.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#include <base/base_utf8.h>
#include <base/child_start.h>
#include <conf/conf_agent.h>
#include <conf/conf_replica.h>
#include <conf/conf_service.h>

struct call {
	const struct conf *conf;
	const struct conf_package *package;
	const char *function;
	const char *const *arguments;
	int output_fd;
};

/* @commit: the argument for cmpgconf_commit; NULL: there is nothing to change */
struct plan {
	const char *commit;
	bool differs;
	bool risky;
};

bool cmd_pgconf_manages(const struct conf *conf, const struct conf_package *package)
{
	int service = conf_promotable(conf, package);
	const struct conf_item *agent = NULL;

	if (service >= 0)
		agent = conf_service_next(conf, package, (u8)service, NULL, "ocf_agent");
	return agent && !strcmp(conf_text(conf, agent->value), CONF_POSTGRESQL_AGENT);
}

const char *cmd_pgconf_saved_path(const char *directory, const struct conf_package *package,
				  char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s/postgresql/%s", directory, package->name);
	return path;
}

/* ---- the agent ---- */

static bool package_export(const struct conf *conf, const struct conf_package *package)
{
	char nodes[CONF_NODES_MAX * (CONF_NAME_MAX + 1) + 1] = "", generation[24];
	u8 service = (u8)conf_promotable(conf, package);
	const char *const variables[][2] = {
		{ "SG_PACKAGE", package->name },
		{ "CLUSTER_GENERATION", generation },
		{ "TOCSIN_NODES", nodes },
		{ "TOCSIN_NODE", cluster_self() },
		{ "OCF_RESOURCE_INSTANCE", package->service[service].name },
		{ "OCF_RESKEY_user", conf_service_param(conf, package, service, "user") },
		{ "OCF_RESKEY_pgdata", conf_service_param(conf, package, service, "pgdata") },
		{ "OCF_RESKEY_bindir", conf_service_param(conf, package, service, "bindir") },
		/* The agent calls other commands, and cron's PATH lacks them. */
		{ "PATH", CONF_DIR_SBIN ":/usr/sbin:/usr/bin:/sbin:/bin" },
	};

	base_str_print(generation, sizeof(generation), "%llu",
		       (unsigned long long)conf->cluster.generation);
	for (u16 i = 0; i < package->node_count; i++)
		base_str_print(nodes + strlen(nodes), sizeof(nodes) - strlen(nodes), "%s%s",
			       i ? " " : "", package->node[i].name);
	for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++)
		if (setenv(variables[i][0], variables[i][1], 1))
			return false;
	return true;
}

/* The agent inherits all descriptors, because the file of --hba may be /dev/fd/N. */
static int agent_become(const void *arg)
{
	const struct call *call = arg;
	char path[BASE_PATH_MAX];
	const char **words;
	size_t count = 0;
	int err;

	while (call->arguments[count])
		count++;
	if (!package_export(call->conf, call->package) || dup2(call->output_fd, STDOUT_FILENO) < 0)
		return cmd_error("%s", strerror(errno));
	words = calloc(count + 4, sizeof(*words));
	if (!words)
		return cmd_error("out of memory");
	base_str_print(path, sizeof(path), "%s/resource.d/tocsin/postgresql",
		       getenv("OCF_ROOT") ?: "/usr/lib/ocf");
	words[0] = path;
	words[1] = "settings";
	words[2] = call->function;
	memcpy(words + 3, call->arguments, count * sizeof(*words));
	err = child_become(path, words, NULL);
	free(words);
	return cmd_error("%s: %s", path, strerror(-err));
}

static int agent_run(const struct call *call)
{
	const struct child_setup setup = { .flags = CHILD_BOUND };
	pid_t pid;
	int code;

	fflush(stdout);
	pid = child_start(&setup, agent_become, call);
	code = pid < 0 ? pid : child_wait(pid);
	if (code < 0)
		return cmd_error("cannot run " CONF_POSTGRESQL_AGENT ": %s", strerror(-code));
	return !code || code == CMD_PGCONF_UNAVAILABLE ? code : CMD_FAILED;
}

static int output_read(int fd, char **output)
{
	off_t size = lseek(fd, 0, SEEK_END);

	*output = size < 0 ? NULL : calloc((size_t)size + 1, 1);
	if (!*output || pread(fd, *output, (size_t)size, 0) != size)
		return cmd_error("cannot read the agent's output: %s", strerror(errno));
	return CMD_OK;
}

int cmd_pgconf_call(const struct conf *conf, const struct conf_package *package,
		    const char *function, const char *const *arguments, char **output)
{
	struct call call = { conf, package, function, arguments, STDOUT_FILENO };
	int code;

	if (!output)
		return agent_run(&call);
	*output = NULL;
	call.output_fd = memfd_create("cmpgconf", MFD_CLOEXEC);
	if (call.output_fd < 0)
		return cmd_error("%s", strerror(errno));
	code = agent_run(&call) ?: output_read(call.output_fd, output);
	close(call.output_fd);
	return code;
}

/* ---- a change ---- */

json_t *cmd_pgconf_difference(const struct conf_package *package, char *line)
{
	return utf8_sprintf("package %s: %s", package->name, base_utf8_plain(line));
}

static struct plan plan_show(const struct conf_package *package, char *text, FILE *stream)
{
	struct plan plan = { .commit = NULL };
	char *line;

	while ((line = strsep(&text, "\n"))) {
		const char *kind = strsep(&line, " ");

		if (!line)
			continue;
		if (!strcmp(kind, "difference")) {
			json_auto_t *shown = cmd_pgconf_difference(package, line);

			fprintf(stream, "  %s\n", json_string_value(shown) ?: "");
			fflush(stream);
			plan.differs = true;
		} else if (!strcmp(kind, "risk")) {
			cmd_error("warning: %s", line);
			plan.risky = true;
		} else if (!strcmp(kind, "commit")) {
			plan.commit = line;
		}
	}
	return plan;
}

/* Is the next line of the standard input "n" or "no"? This neither waits nor consumes input. */
static bool input_declines(void)
{
	char text[sizeof("no\n")] = "";
	const size_t size = sizeof(text) - 1;
	ssize_t length = pread(STDIN_FILENO, text, size, lseek(STDIN_FILENO, 0, SEEK_CUR));
	int copy[2];

	if (length < 0)
		length = recv(STDIN_FILENO, text, size, MSG_PEEK | MSG_DONTWAIT);
	if (length < 0 && !pipe2(copy, O_CLOEXEC)) {
		if (tee(STDIN_FILENO, copy[1], size, SPLICE_F_NONBLOCK) > 0)
			length = read(copy[0], text, size);
		close(copy[0]);
		close(copy[1]);
	}
	text[strcspn(text, "\r\n")] = '\0';
	return length > 0 && (!strcasecmp(text, "n") || !strcasecmp(text, "no"));
}

/*
 * Scripts for release 0.5 expect no question. Their standard input may never end, or be the rest
 * of the script. So without a terminal only an explicit "no" stops cmpgconf.
 */
static bool is_approved(const struct conf_package *package, const struct plan *plan,
			enum cmd_pgconf_mode mode)
{
	if (mode == CMD_PGCONF_FORCE || (mode == CMD_PGCONF_ASK_IF_RISKY && !plan->risky))
		return true;
	if (mode == CMD_PGCONF_ASK_IF_RISKY && !isatty(STDIN_FILENO))
		return !input_declines();
	return cmd_confirm("Change the settings of %s%s?", package->name,
			   plan->risky ? " despite this risk" : "");
}

static int plan_carry_out(const struct conf *conf, const struct conf_package *package, char *text,
			  enum cmd_pgconf_mode mode)
{
	/* Scripts expect the standard output of a change to begin with one line for each node. */
	FILE *stream = mode == CMD_PGCONF_PREVIEW ? stdout : stderr;
	const struct plan plan = plan_show(package, text, stream);
	const char *const arguments[] = { plan.commit, NULL };

	if (mode == CMD_PGCONF_PREVIEW && plan.differs)
		return CMD_DIFFERENT;
	if (mode == CMD_PGCONF_PREVIEW || !plan.commit) {
		printf("package %s: no setting of PostgreSQL to change\n", package->name);
		return CMD_OK;
	}
	if (!is_approved(package, &plan, mode))
		return cmd_error("nothing was changed in the settings of %s", package->name);
	return cmd_pgconf_call(conf, package, "cmpgconf_commit", arguments, NULL);
}

int cmd_pgconf_change(const struct conf *conf, const struct conf_package *package,
		      const char *const *requests, enum cmd_pgconf_mode mode)
{
	char *text;
	int code = cmd_pgconf_call(conf, package, "cmpgconf_plan", requests, &text);

	if (!code)
		code = plan_carry_out(conf, package, text, mode);
	free(text);
	return code;
}
