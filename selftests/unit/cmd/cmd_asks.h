/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A command, and the daemon that it asks, which a process plays. */
#ifndef CMD_ASKS_H
#define CMD_ASKS_H

#include "cmd.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include <ipc/ipc.h>

#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static char directory[64], path[100], out[2000], err[2000];
static pid_t server_pid;

/* @socket: its name where commands look for it */
static int daemon_play(const char *socket, const struct ipc_op *ops)
{
	struct ipc_server_config config = { .path = path, .mode = 0666, .ops = ops };
	struct ipc_server *server;
	int fd;

	snprintf(directory, sizeof(directory), "/tmp/tocsin-asks-%d", (int)getpid());
	mkdir(directory, 0755);
	setenv("TOCSIN_RUN", directory, 1);
	snprintf(path, sizeof(path), "%s/%s", directory, socket);
	server_pid = fork();
	if (!server_pid) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (sd_event_new(&config.event) < 0 || ipc_server_create(&config, &server))
			_exit(1);
		sd_event_loop(config.event);
		_exit(0);
	}
	while ((fd = ipc_connect(path)) < 0)
		poll(NULL, 0, 1);
	return close(fd);
}

static int daemon_stop(void **state)
{
	kill(server_pid, SIGKILL);
	waitpid(server_pid, NULL, 0);
	unlink(path);
	return rmdir(directory);
}

static void take(FILE *file, char text[2000])
{
	rewind(file);
	text[fread(text, 1, 1999, file)] = '\0';
	fclose(file);
}

/* Its exit code; its outputs are in out and err. */
static int command_run(int (*command)(int argc, char **argv), char **argv)
{
	FILE *files[2] = { tmpfile(), tmpfile() };
	int argc = 1, status;
	pid_t pid;

	while (argv[argc])
		argc++;
	fflush(NULL);
	pid = fork();
	if (!pid) {
		dup2(fileno(files[0]), STDOUT_FILENO);
		dup2(fileno(files[1]), STDERR_FILENO);
		cmd_name = argv[0];
		status = command(argc, argv);
		fflush(NULL);
		_exit(status);
	}
	waitpid(pid, &status, 0);
	take(files[0], out);
	take(files[1], err);
	return WEXITSTATUS(status);
}

#endif
