// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_workdir.h"
#include "cmd.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <assist/assist_path.h>
#include <base/child_start.h>
#include <installed/installed_conf.h>

#define STATUS_MAX	16384
#define PARENTS_MAX	64

/* The commands that take no file, and may be running when a package halts. */
static const struct {
	const char *name;
	bool halts;
} commands[] = {
	{ "cmdrill", true }, { "cmhaltcl", true }, { "cmhaltnode", true }, { "cmhaltpkg", true },
	{ "cmmodpkg", true }, { "cmmovepkg", true }, { "cmrestartpkg", true },
	{ "cmrunnode", true }, { "cmrunpkg", true },
	{ "cmdo", false }, { "cmreadlog", false }, { "cmsetresource", false },
	{ "cmviewcl", false }, { "cmwhy", false },
};

/* By descriptor, the process that writes its file; or 0. */
static pid_t writers[STDERR_FILENO + 1];

/* ---- the directory ---- */

static void variable_anchor(const char *name)
{
	const char *path = getenv(name);
	char *real = path && *path && *path != '/' ? realpath(path, NULL) : NULL;

	if (real)
		setenv(name, real, 1);
	free(real);
}

void cmd_workdir_leave(void)
{
	variable_anchor("TOCSIN_ETC");
	variable_anchor("TOCSIN_RUN");
	if (chdir("/"))
		cmd_error("warning: the working directory cannot be left: %s", strerror(errno));
}

/* ---- who uses a package's file system ---- */

/*
 * @link: in /proc; @conf: NULL for a user who may not read it. Then any file system but the root
 * may be a package's. Return: the name of the package, "" if it is not known, or NULL.
 */
static const char *package_behind(const struct conf *conf, const char *link)
{
	char path[BASE_PATH_MAX] = "";
	struct stat there, root;

	if (!conf)
		return !stat(link, &there) && !stat("/", &root) && there.st_dev != root.st_dev ?
		       "" : NULL;
	if (readlink(link, path, sizeof(path) - 1) <= 0)
		return NULL;
	for (u16 i = 0; i < conf->package_count; i++)
		if (assist_path_below(conf, &conf->package[i], path))
			return conf->package[i].name;
	return NULL;
}

static pid_t parent_of(pid_t pid)
{
	char path[64], *text;
	const char *line;
	int parent = 0;

	base_str_print(path, sizeof(path), "/proc/%d/status", pid);
	if (base_file_read(path, STATUS_MAX, &text) < 0)
		return 0;
	line = strstr(text, "\nPPid:");
	if (!line || sscanf(line, " PPid: %d", &parent) != 1)
		parent = 0;
	free(text);
	return parent;
}

/* sudo or a script may stand between the shell and this process. */
static const char *package_of_parents(const struct conf *conf)
{
	const char *package = NULL;
	pid_t pid = getppid();
	char link[64];

	for (int i = 0; i < PARENTS_MAX && pid > 1 && !package; i++, pid = parent_of(pid)) {
		base_str_print(link, sizeof(link), "/proc/%d/cwd", pid);
		package = package_behind(conf, link);
	}
	return package;
}

/* ---- input and output ---- */

static bool is_package_file(const struct conf *conf, int fd)
{
	struct stat st;
	char link[64];

	base_str_print(link, sizeof(link), "/proc/self/fd/%d", fd);
	return !fstat(fd, &st) && S_ISREG(st.st_mode) && package_behind(conf, link);
}

static bool is_same_file(int fd, int other)
{
	struct stat one, two;

	return !fstat(fd, &one) && !fstat(other, &two) && one.st_dev == two.st_dev &&
	       one.st_ino == two.st_ino;
}

/* It outlasts Ctrl-C, so that the command's last words arrive. */
static int writer_main(const void *unused)
{
	char data[4096];
	ssize_t size;

	while ((size = read(STDIN_FILENO, data, sizeof(data))) > 0)
		if (write(STDOUT_FILENO, data, (size_t)size) != size)
			return CMD_FAILED;
	return CMD_OK;
}

/* Replaces @fd by a pipe to a new process that writes the file. */
static void writer_start(int fd)
{
	struct child_setup setup = { .flags = CHILD_SESSION, .fd_count = 2, .fd[1] = fd };
	int ends[2];

	if (pipe2(ends, O_CLOEXEC))
		return;
	setup.fd[0] = ends[0];
	writers[fd] = child_start(&setup, writer_main, NULL);
	if (writers[fd] > 0)
		dup2(ends[1], fd);
	close(ends[0]);
	close(ends[1]);
}

/* The files are complete when the command has ended; a full disk fails the command. */
static void writers_end(void)
{
	fflush(stdout);
	close(STDOUT_FILENO);
	close(STDERR_FILENO);
	for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd++)
		if (writers[fd] > 0 && child_wait(writers[fd]) == CMD_FAILED)
			_exit(CMD_FAILED);
}

static void output_hand_over(const struct conf *conf)
{
	bool shared = is_same_file(STDOUT_FILENO, STDERR_FILENO);

	fflush(stdout);
	if (is_package_file(conf, STDOUT_FILENO))
		writer_start(STDOUT_FILENO);
	/* One pipe for both keeps the order of the lines. */
	if (shared && writers[STDOUT_FILENO] > 0)
		dup2(STDOUT_FILENO, STDERR_FILENO);
	else if (is_package_file(conf, STDERR_FILENO))
		writer_start(STDERR_FILENO);
	if (writers[STDOUT_FILENO] <= 0 && writers[STDERR_FILENO] <= 0)
		return;
	signal(SIGPIPE, SIG_IGN);
	atexit(writers_end);
}

bool cmd_workdir_has_writer(void)
{
	return writers[STDOUT_FILENO] > 0;
}

/* As after "cmapplyconf -P - <FILE". What is unread may be an answer, or the caller's. */
static void input_drop(const struct conf *conf)
{
	struct stat st;
	int null;

	if (!is_package_file(conf, STDIN_FILENO) || fstat(STDIN_FILENO, &st) ||
	    lseek(STDIN_FILENO, 0, SEEK_CUR) < st.st_size)
		return;
	null = open("/dev/null", O_RDONLY | O_CLOEXEC);
	if (null < 0)
		return;
	dup2(null, STDIN_FILENO);
	close(null);
}

void cmd_workdir_survive(void)
{
	static bool done;
	struct conf *conf = NULL;
	const char *package, *reason;
	int err;

	if (done)
		return;
	done = true;
	err = installed_conf_load(cmd_path(CMD_ETC, "cmclconfig"), &conf, &reason);
	if (err && err != -EACCES)
		return;
	input_drop(conf);
	output_hand_over(conf);
	package = package_of_parents(conf);
	if (package) {
		signal(SIGHUP, SIG_IGN);
		signal(SIGPIPE, SIG_IGN);
	}
	if (package && *package)
		cmd_note("warning: the calling shell works in a file system of package %s, and is "
			 "killed if %s halts on this node; this command then goes on", package,
			 package);
	free(conf);
}

void cmd_workdir_begin(const char *command)
{
	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
		if (strcmp(commands[i].name, command))
			continue;
		cmd_workdir_leave();
		if (commands[i].halts)
			cmd_workdir_survive();
	}
}
