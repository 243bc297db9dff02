// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_ssh.h"
#include "cmd.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <base/child.h>
#include <conf/conf_dirs.h>
#include <unistd.h>

#define TIMEOUT_S	180
#define SSH_FAILED	255

struct session {
	const char *const *argv;
	const char *script;
	const char *const *variables;
};

static bool put(int fd, const char *text)
{
	return write(fd, text, strlen(text)) == (ssize_t)strlen(text);
}

static bool put_variable(int fd, const char *name, const char *value)
{
	/* unset: a variable that came from the environment would be exported with the secret. */
	bool good = put(fd, "unset ") && put(fd, name) && put(fd, "; ") && put(fd, name) &&
		    put(fd, "='");

	for (; good && *value; value++)
		good = *value == '\'' ? put(fd, "'\\''") : write(fd, value, 1) == 1;
	return good && put(fd, "'\n");
}

/* Runs in the child. The braces keep the shell from running a script that arrived in part. */
static int become_shell(void *arg, int out)
{
	const struct session *session = arg;
	int fd = memfd_create("script", MFD_CLOEXEC);
	bool good = fd >= 0 && put(fd, "set -e +avx\n"
				   "PATH=$PATH:/usr/sbin:/sbin:" CONF_DIR_SBIN "\n"
				   "fail() { printf '%s\\n' \"$*\" >&2; exit 1; }\n{\n");

	for (const char *const *at = session->variables; good && *at; at += 2)
		good = put_variable(fd, at[0], at[1]);
	if (good && put(fd, session->script) && put(fd, "} </dev/null\n") &&
	    !lseek(fd, 0, SEEK_SET) && dup2(fd, STDIN_FILENO) >= 0)
		child_become(session->argv[0], session->argv, NULL);
	put(STDERR_FILENO, "ssh cannot be run here: install the client of OpenSSH");
	return CHILD_CANNOT;
}

int cmd_ssh(const struct cmd_host *host, const char *script, const char *const *variables)
{
	const char *target = host->given ? host->address : host->name;
	const char *const local[] = { "/bin/sh", "-s", NULL };
	const char *const remote[] = {
		"ssh", "-T", "-oBatchMode=yes", "-oConnectTimeout=30", "-oLogLevel=ERROR", "-lroot",
		"--", target, "/bin/sh -s", NULL
	};
	struct session session = { cmd_host_is_local(host) ? local : remote, script, variables };
	struct child_run run = { .timeout_ns = TIMEOUT_S * BASE_NS_PER_S, .output_max = 1 << 16 };
	int code = child_call(&run, become_shell, &session);
	char *rest = run.output;

	while (rest && *rest)
		cmd_error("%s: warning: %s", host->name, strsep(&rest, "\n"));
	free(run.output);
	if (code == SSH_FAILED)
		return cmd_error("%s: %s; \"ssh root@%s\" must work without a prompt: see "
				 "ssh-copy-id(1)", host->name, run.said, target);
	if (code < 0)
		return cmd_error("%s: %s", host->name, strerror(-code));
	if (code && !run.said[0])
		return cmd_error("%s: the shell ended with status %d", host->name, code);
	return code ? cmd_error("%s: %s", host->name, run.said) : 0;
}
