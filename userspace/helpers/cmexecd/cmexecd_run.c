// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Commands. Output is kept until the client has acknowledged it, so a request for it may be
 * repeated; a command whose output is not fetched waits in write().
 */
#include "cmexecd.h"

#include <base/base_libc.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/wait.h>
#include <unistd.h>
#include <base/child_start.h>

#define RUNS_MAX	64
#define KILL_NS		(5 * BASE_NS_PER_S)

static const char *const stream_names[] = { "stdout", "stderr" };

/* @offset: of @data in all that the command has written; @fd: -1 after its end */
struct stream {
	int fd;
	sd_event_source *source;
	u64 offset;
	size_t size;
	char data[IPC_BYTES_PIECE / 2];
};

/**
 * struct run
 * @code: -1 while it runs
 * @stopped_ns: when it got SIGTERM; 0: not yet
 * @waiting: a request for output that has no answer yet
 */
struct run {
	char id[EXECD_ID_MAX];
	pid_t pid;
	int code;
	u64 asked_ns;
	u64 stopped_ns;
	sd_event_source *child;
	struct ipc_request *waiting;
	struct stream stream[2];
};

static struct run *runs[RUNS_MAX];

/* ---- output ---- */

static void stream_close(struct stream *stream)
{
	stream->source = sd_event_source_disable_unref(stream->source);
	if (stream->fd >= 0)
		close(stream->fd);
	stream->fd = -1;
}

/* What the command leaves running in the background is not waited for. */
static void stream_fill(struct stream *stream, bool ended)
{
	while (stream->fd >= 0 && stream->size < sizeof(stream->data)) {
		ssize_t got = read(stream->fd, stream->data + stream->size,
				   sizeof(stream->data) - stream->size);

		if (got > 0)
			stream->size += (size_t)got;
		else if (!got || ended || errno != EAGAIN)
			stream_close(stream);
		else
			break;
	}
}

/* @anyway: also if there is nothing new */
static void answer(struct run *run, bool anyway)
{
	bool done = run->code >= 0, news = false;
	json_t *result;

	if (!run->waiting)
		return;
	for (struct stream *stream = run->stream; stream < run->stream + 2; stream++) {
		stream_fill(stream, run->code >= 0);
		done &= stream->fd < 0;
		news |= stream->size > 0;
		if (stream->source && !stream->size)
			sd_event_source_set_enabled(stream->source, SD_EVENT_ONESHOT);
	}
	if (!anyway && !done && !news)
		return;
	result = done ? utf8_pack("{s:i}", "code", run->code) : json_object();
	for (int i = 0; i < 2; i++)
		utf8_object_set_new(result, stream_names[i],
				    ipc_bytes(run->stream[i].data, run->stream[i].size));
	ipc_reply_result(run->waiting, result);
	run->waiting = NULL;
}

static int on_output(sd_event_source *source, int fd, uint32_t events, void *arg)
{
	answer(arg, false);
	return 0;
}

static int on_end(sd_event_source *source, const siginfo_t *info, void *arg)
{
	struct run *run = arg;

	run->code = info->si_status + (info->si_code == CLD_EXITED ? 0 : 128);
	/* It is not reaped yet, so the number is still that of its group. */
	if (run->stopped_ns)
		kill(-run->pid, SIGKILL);
	answer(run, false);
	return 0;
}

/* ---- start and end ---- */

static void run_free(struct run *run)
{
	answer(run, true);
	stream_close(&run->stream[0]);
	stream_close(&run->stream[1]);
	sd_event_source_disable_unref(run->child);
	free(run);
}

static void run_stop(struct run *run)
{
	if (run->stopped_ns)
		return;
	run->stopped_ns = base_clock_ns();
	if (run->code < 0)
		kill(-run->pid, SIGTERM);
}

static int become(const void *arg)
{
	const char *const *argv = arg;
	int err = child_become(argv[0], argv, NULL);
	const char *const words[] = { argv[0], ": ", strerrordesc_np(-err), "\n" };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (write(STDERR_FILENO, words[i], strlen(words[i])) < 0)
			break;
	return CHILD_CANNOT;
}

static int run_start(struct execd *daemon, struct run *run, char **argv)
{
	struct child_setup setup = {
		.flags = CHILD_SIGNALS | CHILD_GROUP | CHILD_BOUND,
		.fd_count = 3, .fd = { CHILD_DEV_NULL, -1, -1 },
	};
	int err = 0, ends[2];

	for (int i = 0; i < 2 && err >= 0; i++) {
		if (pipe2(ends, O_CLOEXEC)) {
			err = -errno;
			break;
		}
		run->stream[i].fd = ends[0];
		setup.fd[i + 1] = ends[1];
		fcntl(ends[0], F_SETFL, O_NONBLOCK);
		err = sd_event_add_io(daemon->event, &run->stream[i].source, ends[0], EPOLLIN,
				      on_output, run);
		if (err >= 0)
			sd_event_source_set_enabled(run->stream[i].source, SD_EVENT_OFF);
	}
	if (err >= 0)
		err = run->pid = child_start(&setup, become, argv);
	for (int i = 1; i < 3; i++)
		if (setup.fd[i] >= 0)
			close(setup.fd[i]);
	if (err < 0)
		return err;
	err = sd_event_add_child(daemon->event, &run->child, run->pid, WEXITED, on_end, run);
	if (err < 0)
		kill(-run->pid, SIGKILL);
	return err;
}

static void words_free(char **argv)
{
	for (size_t i = 0; argv && argv[i]; i++)
		free(argv[i]);
	free(argv);
}

static char **words_read(const json_t *list)
{
	size_t count = json_array_size(list);
	char **argv = count ? calloc(count + 1, sizeof(*argv)) : NULL;

	for (size_t i = 0; argv && i < count; i++) {
		argv[i] = ipc_bytes_read(json_array_get(list, i), NULL);
		if (!argv[i]) {
			words_free(argv);
			return NULL;
		}
	}
	return argv;
}

/* Only the program is logged: arguments may hold passwords. */
static void start_log(const json_t *args, char **argv, pid_t pid)
{
	const char *program = argv[0];

	if (!strcmp(program, "/bin/sh") && argv[1] && !strcmp(argv[1], "-c") && argv[2])
		program = argv[2];
	base_log(BASE_LOG_NOTICE, "Asked for by %s: run %.*s: process %d",
		 base_json_text_or(args, "by", "root"), (int)strcspn(program, " \t\n="), program,
		 (int)pid);
}

/* ---- requests ---- */

void execd_start(struct ipc_request *request, json_t *args, void *arg)
{
	char **argv = words_read(json_object_get(args, "argv"));
	struct run **slot = runs, *run = calloc(1, sizeof(*run));
	int err = run ? 0 : -ENOMEM;

	while (slot < runs + RUNS_MAX && *slot)
		slot++;
	if (run) {
		run->code = run->stream[0].fd = run->stream[1].fd = -1;
		run->asked_ns = base_clock_ns();
		if (!argv || base_str_copy(run->id, sizeof(run->id), base_json_text(args, "id")))
			err = -EINVAL;
		else
			err = slot < runs + RUNS_MAX ? run_start(arg, run, argv) : -EBUSY;
	}
	if (err < 0) {
		ipc_reply_error(request, -err, "the command was not started: %s", err == -EBUSY ?
				"too many run at once" : strerror(-err));
		if (run)
			run_free(run);
	} else {
		*slot = run;
		start_log(args, argv, run->pid);
		ipc_reply_result(request, json_object());
	}
	words_free(argv);
}

static struct run **find(struct ipc_request *request, const json_t *args)
{
	for (struct run **slot = runs; slot < runs + RUNS_MAX; slot++) {
		if (!*slot || !base_json_is(args, "id", (*slot)->id))
			continue;
		(*slot)->asked_ns = base_clock_ns();
		return slot;
	}
	ipc_reply_error(request, ESRCH, "the command was ended: cmexecd was restarted, or had no "
			"request for %d s", EXECD_ABANDONED_S);
	return NULL;
}

void execd_output(struct ipc_request *request, json_t *args, void *arg)
{
	struct run **slot = find(request, args);

	if (!slot)
		return;
	answer(*slot, true);
	for (int i = 0; i < 2; i++) {
		struct stream *stream = &(*slot)->stream[i];
		u64 taken = (u64)base_json_int(args, stream_names[i]) - stream->offset;

		if (taken > stream->size) {
			ipc_reply_error(request, EINVAL, "output: the offsets do not fit");
			return;
		}
		stream->size -= taken;
		stream->offset += taken;
		memmove(stream->data, stream->data + taken, stream->size);
	}
	(*slot)->waiting = request;
	answer(*slot, false);
}

void execd_stop(struct ipc_request *request, json_t *args, void *arg)
{
	struct run **slot = find(request, args);

	if (!slot)
		return;
	run_stop(*slot);
	if ((*slot)->code >= 0) {
		run_free(*slot);
		*slot = NULL;
	}
	ipc_reply_result(request, json_object());
}

unsigned int execd_runs_tend(u64 now_ns)
{
	unsigned int count = 0;

	for (struct run **slot = runs; slot < runs + RUNS_MAX; slot++) {
		struct run *run = *slot;

		if (!run)
			continue;
		count++;
		answer(run, true);
		if (run->stopped_ns && run->code >= 0) {
			run_free(run);
			*slot = NULL;
		} else if (run->stopped_ns && now_ns - run->stopped_ns > KILL_NS) {
			kill(-run->pid, SIGKILL);
		} else if (now_ns - run->asked_ns > EXECD_ABANDONED_S * BASE_NS_PER_S) {
			run_stop(run);
		}
	}
	return count;
}

void execd_runs_end(void)
{
	for (struct run **slot = runs; slot < runs + RUNS_MAX; slot++)
		if (*slot)
			run_stop(*slot);
}
