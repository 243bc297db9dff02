/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A real daemon of worker.h in a process of its own, with made devices (scsi_fake.h) and a
 * made cmcld (worker_cmcld.h), on two nodes, one after the other.  Who includes this says
 * which daemon: daemon_main().
 */
#ifndef WORKER_WORLD_H
#define WORKER_WORLD_H

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "../cmcld/cmcld_demo_conf.h"
#include "../storage/scsi_fake.h"
#include "../storage/scsi_sysfs.h"
#include "worker_cmcld.h"
#include "worker_files.h"

#include <base/base_log.h>
#include <conf/conf_binary.h>
#include <storage/scsi_guard.h>

#include <sys/mman.h>

static char node_dev[200];		/* devices, as the node sees them */
static pid_t *daemon_pid;		/* shared: made commands and cmcld end it */
static const char *daemon_socket;

/* In the daemon's process, to its end. Return: its exit code. */
static int daemon_main(void);

/* After each change of devices, holds and (fake/effect) LVM: the daemon is killed when the
 * number in the file countdown has come down to nothing. */
WORLD void count_down(void)
{
	char text[24];
	long left = strtol(get_line(in_top("countdown")), NULL, 10);

	if (!left)
		return;
	snprintf(text, sizeof(text), "%ld\n", --left);
	put_file(in_top("countdown"), text);
	if (left)
		return;
	unlink(in_top("countdown"));
	kill(*daemon_pid, SIGKILL);
}

/* ---- the daemon ---- */

WORLD void daemon_log(enum base_log_level level, const char *line)
{
	FILE *file = fopen(in_top("daemon.log"), "a");

	if (!file)
		return;
	fprintf(file, "<%d>%s\n", level, line);
	fclose(file);
}

WORLD void daemon_start(void)
{
	pid_t pid = fork();

	assert_true(pid >= 0);
	if (pid) {
		*daemon_pid = pid;
		return;
	}
	*daemon_pid = getpid();
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	base_log_redirect(daemon_log);
	_exit(daemon_main());
}

WORLD void daemon_gone(void)
{
	waitpid(*daemon_pid, NULL, 0);
	*daemon_pid = 0;
	/* A child of it that is just ending may still listen. */
	unlink(in_top("%s", daemon_socket));
}

WORLD void daemon_kill(void)
{
	if (!*daemon_pid)
		return;
	kill(*daemon_pid, SIGKILL);
	daemon_gone();
}

static char said[1000];

/* args are taken over; @result may be NULL. The answer's message or error is in said. */
WORLD int ask_for(const char *op, json_t *args, json_t **result)
{
	struct ipc_call call = { .op = op, .args = args, .timeout_ns = PATIENCE_NS };
	json_t *reply = NULL;
	const char *text;
	int err, fd;

	until((fd = ipc_connect(in_top("%s", daemon_socket))) >= 0);
	err = ipc_call(fd, &call, &reply);
	close(fd);
	text = json_string_value(err ? reply : json_object_get(reply, "message"));
	snprintf(said, sizeof(said), "%s", text ? text : "");
	if (result)
		*result = err ? NULL : json_incref(reply);
	json_decref(reply);
	json_decref(args);
	return err;
}

WORLD int ask(const char *op, json_t *args)
{
	return ask_for(op, args, NULL);
}

/* ---- the cluster ---- */

/* @more: further lines of the cluster file; @tapes: text of a tape file, or "" */
WORLD void configuration_put(const char *more, const char *tapes)
{
	static const char *const none[] = { NULL };
	struct conf *conf = demo_conf(more, 0, none);
	struct conf_report *report = calloc(1, sizeof(*report));
	u8 *data = malloc(CONF_BINARY_MAX);
	int size;

	assert_non_null(conf);
	assert_int_equal(conf_parse_tapes(conf, tapes, strlen(tapes), 1, report), 0);
	size = conf_encode(conf, data, CONF_BINARY_MAX);
	assert_true(size > 0);
	assert_int_equal(base_file_write(in_top("cmclconfig"), data, (size_t)size, 0600), 0);
	free(report);
	free(data);
	free(conf);
}

/* Which of the two nodes this is, and its cmcld. */
WORLD void node_enter(const char *node)
{
	memset(cmcld->node, 0, sizeof(cmcld->node));
	memcpy(cmcld->node, node, strlen(node));
	snprintf(node_dev, sizeof(node_dev), "%s", in_top("%s", node));
}

WORLD u64 key_of(const char *node)
{
	return scsi_guard_key(0x1234, (u16)(node[1] - '0'));
}

WORLD void *shared(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	assert_true(memory != MAP_FAILED);
	return memory;
}

WORLD void world_begin(const char *socket)
{
	daemon_socket = socket;
	snprintf(top, sizeof(top), "/tmp/tocsin-%.20s-%d", socket, (int)getpid());
	snprintf(sys, sizeof(sys), "%s/sys", top);
	mkdir(top, 0755);
	mkdir(sys, 0755);
	daemon_pid = shared(sizeof(*daemon_pid));
	cmcld = shared(sizeof(*cmcld));
	cmcld->effect = count_down;
	cmcld_start(in_top("cmcld.sock"));
}

WORLD int world_remove(void **state)
{
	daemon_kill();
	kill(cmcld_pid, SIGKILL);
	waitpid(cmcld_pid, NULL, 0);
	return remove_all(top);
}

#endif
