// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_ssh.h"
#include "cmd.h"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <base/base_shell.h>
#include <base/child.h>
#include <conf/conf_dirs.h>
#include <termios.h>
#include <unistd.h>

#define TIMEOUT_S	180
#define ASKS_MAX	2	/* pam_faillock locks the account at the third failure */
#define SUDO_FAILED	254
#define SSH_FAILED	255

/*
 * The first line of its input is the password, or empty. The trials make sure that the shell never
 * takes the password for a command, nor sudo the script for further passwords.
 */
#define THROUGH_SUDO \
	"/bin/sh -c 'unset p; IFS= read -r p; say() { printf \"%s\\n\" \"$1\"; }; " \
	"why=$(sudo -kn /bin/sh -s 2>&1 </dev/null) && exec sudo -kn /bin/sh -s; " \
	"[ -n \"$p\" ] || { say \"$why\" >&2; exit 254; }; " \
	"say \"$p\" | sudo -kSp \"\" /bin/sh -c : || exit 254; " \
	"{ say \"$p\"; cat; } | sudo -kSp \"\" /bin/sh -s'"

struct session {
	const char *const *argv;
	const char *script;
	const char *const *variables;
	const char *password;		/* NULL: without sudo */
	const struct passwd *caller;	/* NULL: ssh runs as root */
};

static bool put(int fd, const char *text)
{
	return write(fd, text, strlen(text)) == (ssize_t)strlen(text);
}

static bool put_variable(int fd, const char *name, const char *value)
{
	size_t size = BASE_SHELL_SIZE(value);
	char *word = malloc(size);
	/* unset: a variable that came from the environment would be exported with the secret. */
	bool good = word && dprintf(fd, "unset %s; %s=%s\n", name, name,
				    base_shell_word(value, word, size)) > 0;

	free(word);
	return good;
}

/* Runs in the child. The braces keep the shell from running a script that arrived in part. */
static int become_shell(void *arg, int out)
{
	const struct session *session = arg;
	int fd = memfd_create("script", MFD_CLOEXEC);
	const struct passwd *caller = session->caller;
	bool good = fd >= 0;

	if (caller && (setgroups(0, NULL) || setgid(caller->pw_gid) || setuid(caller->pw_uid)))
		good = false;
	if (session->password)
		good = good && put(fd, session->password) && put(fd, "\n");
	good = good && put(fd, "set -e +avx\n"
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

/* Ctrl-C ends the line, so that the echo is on again before the signal acts. */
static bool password_read(int terminal, const char *prompt, char *out, size_t size)
{
	struct termios before, quiet;
	ssize_t length = 0;

	if (tcgetattr(terminal, &before))
		return false;
	quiet = before;
	quiet.c_lflag = (before.c_lflag & ~(tcflag_t)(ECHO | ISIG)) | ICANON;
	quiet.c_cc[VEOL] = before.c_cc[VINTR];
	if (!tcsetattr(terminal, TCSAFLUSH, &quiet) && put(terminal, prompt))
		length = read(terminal, out, size);
	tcsetattr(terminal, TCSAFLUSH, &before);
	put(terminal, "\n");
	if (length <= 0)
		return false;
	if (out[length - 1] == (char)before.c_cc[VINTR])
		raise(SIGINT);
	out[length - 1] = '\0';
	return true;
}

/* Return: false without a terminal. */
static bool password_ask(const struct cmd_host *host, struct cmd_sudo *sudo)
{
	int terminal = open("/dev/tty", O_RDWR | O_CLOEXEC);
	char prompt[2 * CMD_HOST_MAX];
	bool typed;

	if (terminal < 0)
		return false;
	base_str_print(prompt, sizeof(prompt), "[sudo] password for %s on %s: ", sudo->user,
		       host->name);
	typed = password_read(terminal, prompt, sudo->password, sizeof(sudo->password));
	close(terminal);
	return typed;
}

static int session_run(const struct cmd_host *host, struct session *session, struct child_run *run)
{
	int code;

	*run = (struct child_run){ .timeout_ns = TIMEOUT_S * BASE_NS_PER_S, .output_max = 1 << 16 };
	code = child_call(run, become_shell, session);
	for (char *rest = run->output; rest && *rest; )
		cmd_error("%s: warning: %s", host->name, strsep(&rest, "\n"));
	free(run->output);
	return code;
}

int cmd_ssh(const struct cmd_host *host, struct cmd_sudo *sudo, const char *script,
	    const char *const *variables)
{
	const char *target = host->given ? host->address : host->name;
	const char *user = sudo->user ?: "root", *caller = getenv("SUDO_USER");
	const char *const local[] = { "/bin/sh", "-s", NULL };
	const char *const remote[] = {
		"ssh", "-T", "-oBatchMode=yes", "-oConnectTimeout=30", "-oLogLevel=ERROR", "-l",
		user, "--", target, sudo->user ? THROUGH_SUDO : "/bin/sh -s", NULL
	};
	struct session session = {
		.argv = cmd_host_is_local(host) ? local : remote, .script = script,
		.variables = variables,
	};
	struct child_run run;
	int code, asked = 0;

	if (sudo->user && session.argv == remote) {
		session.password = sudo->password;
		session.caller = caller ? getpwnam(caller) : NULL;
	}
	code = session_run(host, &session, &run);
	for (; session.password && code == SUDO_FAILED && asked < ASKS_MAX &&
	       password_ask(host, sudo); asked++)
		code = session_run(host, &session, &run);
	if (session.password && code == SUDO_FAILED) {
		/* A wrong one must not be tried on each host: that locks the account. */
		explicit_bzero(sudo->password, sizeof(sudo->password));
		return cmd_error("%s: %s; %s must be allowed \"sudo /bin/sh\" there%s", host->name,
				 run.said, user,
				 asked ? "" : ", and a password needs a terminal here");
	}
	if (code == SSH_FAILED)
		return cmd_error("%s: %s; \"ssh %s@%s\" must work for %s without a prompt: see "
				 "ssh-copy-id(1)%s", host->name, run.said, user, target,
				 session.caller ? caller : "root",
				 sudo->user ? "" : ", or use --sudo USER");
	if (code < 0)
		return cmd_error("%s: %s", host->name, strerror(-code));
	if (code && !run.said[0])
		return cmd_error("%s: the shell ended with status %d", host->name, code);
	return code ? cmd_error("%s: %s", host->name, run.said) : 0;
}
