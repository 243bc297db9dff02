// SPDX-License-Identifier: GPL-2.0-or-later
/* cmapplyconf --edit. Nothing is locked while the editor runs. */
#include "cmd.h"
#include "cmd_conf_edit.h"
#include "cmd_conf_files.h"
#include "cmd_halted.h"

#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>
#include <base/base_save.h>
#include <base/child_start.h>

/**
 * struct session
 * @original, @generation: the text that the editor got, and a generation that has it
 * @directory: private, because editors leave copies beside the file
 * @overtaken: the installed file is no longer @original
 */
struct session {
	const char *package;
	char *original;
	u64 generation;
	char directory[BASE_PATH_MAX], path[BASE_PATH_MAX];
	bool overtaken;
};

static int session_open(struct session *session)
{
	const char *parent = getenv("TMPDIR");
	char real[PATH_MAX];
	struct conf *conf;
	int err;

	if (cmd_conf_installed(&conf))
		return CMD_FAILED;
	session->original = cmd_conf_text(conf, session->package);
	session->generation = conf ? conf->cluster.generation : 0;
	free(conf);
	if (!session->original)
		return CMD_FAILED;
	parent = parent && *parent ? parent : "/var/tmp";
	/* The installation leaves the working directory. */
	if (*parent != '/' && realpath(parent, real))
		parent = real;
	base_str_print(session->directory, BASE_PATH_MAX, "%s/cmapplyconf.XXXXXX", parent);
	if (!mkdtemp(session->directory))
		return cmd_error("%s: %s; TMPDIR names another directory", parent, strerror(errno));
	base_str_print(session->path, BASE_PATH_MAX, "%s/%s.%s", session->directory,
		       session->package ?: "cluster", session->package ? "conf" : "ascii");
	err = base_file_save(session->path, session->original, strlen(session->original), 0600,
			     true);
	if (!err)
		return CMD_OK;
	cmd_conf_directory_remove(session->directory);
	return cmd_error("%s: %s; TMPDIR names another directory", parent, strerror(-err));
}

/* As for git, the variables are shell text, and may have options. */
static int become_editor(const void *path)
{
	const char *const argv[] = {
		"sh", "-c", "trap : INT QUIT; "
		"eval \"${VISUAL:-${EDITOR:-$(command -v editor || echo vi)}}\" '\"$1\"'",
		cmd_name, path, NULL
	};

	child_become("/bin/sh", argv, NULL);
	return CHILD_CANNOT;
}

static int editor_run(const char *path)
{
	sighandler_t interrupt = signal(SIGINT, SIG_IGN), quit = signal(SIGQUIT, SIG_IGN);
	pid_t pid;
	int code;

	fflush(stdout);
	pid = child_start(&(struct child_setup){ .flags = CHILD_SIGNALS }, become_editor, path);
	code = pid < 0 ? pid : child_wait(pid);
	signal(SIGINT, interrupt);
	signal(SIGQUIT, quit);
	if (code < 0)
		return cmd_error("the editor did not start: %s", strerror(-code));
	if (code)
		return cmd_error("nothing was changed: the editor ended with status %d%s", code,
				 code == CHILD_CANNOT ? "; VISUAL or EDITOR names another" : "");
	return CMD_OK;
}

/* An empty file cancels the edit. */
static bool is_edited(const struct session *session)
{
	char *text;
	ssize_t size = base_file_read(session->path, CMD_CONF_FILE_MAX, &text);
	bool edited;

	if (size < 0)
		return size != -ENOENT;
	edited = strspn(text, " \t\r\n") < (size_t)size && strcmp(text, session->original);
	free(text);
	return edited;
}

/* Changes of other packages do not matter. From here on the nodes compare the generation. */
static int compose(struct cmd_conf *run)
{
	struct session *session = run->arg;
	const char *name = session->package;
	char *now = cmd_conf_text(run->old, name);

	session->overtaken = !now || strcmp(now, session->original);
	free(now);
	if (session->overtaken)
		return cmd_error("nothing was changed: %s%s was changed during your edit; tocsin "
				 "undo --list shows how", name ? "package " : "the cluster",
				 name ?: "");
	session->generation = run->old->cluster.generation;
	if (name && !run->report->errors && !conf_package_by_name(run->conf, name)->place.line)
		return cmd_error("nothing was changed: package_name must stay %s; a file with "
				 "another name describes another package", name);
	return CMD_OK;
}

static int edit(struct cmd_conf *run, struct session *session, bool force)
{
	const struct cmd_conf fresh = *run;

	for (;;) {
		int code = editor_run(session->path);

		if (code)
			return code;
		if (!is_edited(session)) {
			puts("nothing to change: the file is unchanged or empty");
			return CMD_OK;
		}
		code = cmd_conf_apply_with(run, compose, session, force);
		if (code != CMD_FAILED || run->installed || run->declined || session->overtaken ||
		    force || !isatty(STDIN_FILENO) || !cmd_confirm("Edit %s again?", session->path))
			return code;
		cmd_conf_free(run);
		*run = fresh;
	}
}

static void session_close(const struct cmd_conf *run, const struct session *session, int code)
{
	fflush(stdout);
	if (!code || run->installed || !is_edited(session))
		cmd_conf_directory_remove(session->directory);
	else if (session->overtaken)
		cmd_error("your edit is kept in %s", session->path);
	else
		cmd_error("your edit is kept; when it is ready, apply it with: tocsin apply%s "
			  "--if-generation %llu %s",
			  run->restart ? "" : run->now ? " --now" : " --no-restart",
			  (unsigned long long)session->generation, session->path);
}

int cmd_conf_edit(struct cmd_conf *run, const char *package, bool force)
{
	static struct session session;
	int code = run->preview ? CMD_OK : cmd_catch_up(NULL);

	session.package = package;
	if (package)
		cmd_conf_add_package(run, session.path);
	else
		run->cluster_file = session.path;
	if (!code)
		code = session_open(&session);
	if (!code) {
		code = edit(run, &session, force);
		session_close(run, &session, code);
	}
	free(session.original);
	return code;
}
