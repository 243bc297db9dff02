// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_remote_run.h"

#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define CALL_S		10
/* A command outlasts a restart of cmclconfd, which the command itself may have caused. */
#define RETRY_NS	(10 * BASE_NS_PER_S)
#define RETRY_US	300000
#define KEEP_S		10
#define TIMEOUT_MAX_S	(7 * 86400)

static const char *const streams[] = { "stdout", "stderr" };
static const int numbers[] = { SIGINT, SIGTERM, SIGHUP };
static volatile sig_atomic_t caught;

/* @taken: bytes of each stream; @lock: of @node, @taken and @ended, against the keeper */
struct follow {
	struct remote_node *node;
	const struct remote_run *run;
	char id[REMOTE_ID_SIZE];
	json_int_t taken[2];
	pthread_mutex_t lock;
	pthread_cond_t wake;
	bool ended;
};

static void on_signal(int number)
{
	caught = number;
}

void remote_signals_catch(void)
{
	const struct sigaction once = { .sa_handler = on_signal, .sa_flags = (int)SA_RESETHAND };
	struct sigaction old;

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (!sigaction(numbers[i], NULL, &old) && old.sa_handler != SIG_IGN)
			sigaction(numbers[i], &once, NULL);
	signal(SIGPIPE, SIG_IGN);
}

bool remote_signalled(void)
{
	return caught;
}

void remote_signals_obey(void)
{
	struct sigaction old;

	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (!sigaction(numbers[i], NULL, &old) && old.sa_handler == on_signal)
			signal(numbers[i], SIG_DFL);
	if (caught)
		raise(caught);
}

int remote_timeout_parse(const char *text, unsigned int *seconds)
{
	u64 number;

	if (base_str_u64(text, 1, TIMEOUT_MAX_S, &number))
		return cmd_usage_error("-t %.40s: from 1 to %d seconds", text, TIMEOUT_MAX_S);
	*seconds = (unsigned int)number;
	return CMD_OK;
}

json_t *remote_words(char *const *argv)
{
	json_t *list = json_array();

	if (!argv[1]) {
		json_array_append_new(list, ipc_bytes_of_text("/bin/sh"));
		json_array_append_new(list, ipc_bytes_of_text("-c"));
	}
	for (; *argv; argv++)
		json_array_append_new(list, ipc_bytes_of_text(*argv));
	return list;
}

static json_t *output_ask(struct follow *follow)
{
	return remote_call(follow->node, "output",
			   utf8_pack("{s:s,s:I,s:I}", "id", follow->id, streams[0],
				     follow->taken[0], streams[1], follow->taken[1]), CALL_S);
}

/* While a slow reader, such as a pager, holds up the output, the node must hear of this client. */
static void *keep(void *arg)
{
	struct follow *follow = arg;
	struct timespec until;

	pthread_mutex_lock(&follow->lock);
	while (!follow->ended) {
		clock_gettime(CLOCK_MONOTONIC, &until);
		until.tv_sec += KEEP_S;
		if (pthread_cond_clockwait(&follow->wake, &follow->lock, CLOCK_MONOTONIC, &until) &&
		    !follow->ended)
			json_decref(output_ask(follow));
	}
	pthread_mutex_unlock(&follow->lock);
	return NULL;
}

static int output_take(struct follow *follow, const json_t *answer)
{
	int err = 0;

	for (int i = 0; i < 2 && !err; i++) {
		size_t size = 0;
		char *data = ipc_bytes_read(json_object_get(answer, streams[i]), &size);

		pthread_mutex_unlock(&follow->lock);
		err = data ? 0 : -EPROTO;
		if (size)
			err = follow->run->take(follow->run->arg, i + 1, data, size);
		pthread_mutex_lock(&follow->lock);
		follow->taken[i] += (json_int_t)size;
		free(data);
	}
	return err;
}

static int follow_to_end(struct follow *follow)
{
	u64 start_ns = base_clock_ns(), failing_ns = 0;

	while (!caught) {
		json_auto_t *answer = output_ask(follow);
		int err = answer ? output_take(follow, answer) : 0;
		u64 now_ns = base_clock_ns();

		failing_ns = answer ? 0 : failing_ns ?: now_ns;
		if (!answer && (!follow->node->away || now_ns - failing_ns > RETRY_NS))
			return -EIO;
		if (!answer)
			usleep(RETRY_US);
		if (err || json_object_get(answer, "code"))
			return err ?: (int)base_json_int(answer, "code");
		if (follow->run->timeout_s &&
		    now_ns - start_ns > follow->run->timeout_s * BASE_NS_PER_S)
			return -ETIMEDOUT;
	}
	return -EINTR;
}

static void conclude(struct follow *follow, int code)
{
	struct remote_node *node = follow->node;
	char cause[sizeof(node->error)];

	memcpy(cause, node->error, sizeof(cause));
	if (code == -ETIMEDOUT)
		base_str_print(cause, sizeof(cause), "the command was ended after %u s",
			       follow->run->timeout_s);
	else if (code < 0 && code != -EIO)
		base_str_print(cause, sizeof(cause), "the command was ended: %s",
			       code == -EINTR ? "interrupted" : strerror(-code));
	if (!node->away)
		json_decref(remote_call(node, "stop", utf8_pack("{s:s}", "id", follow->id),
					CALL_S));
	base_str_print(node->error, sizeof(node->error), "%.600s%s", cause, node->away ?
		       "; the command may run there for another minute" : "");
}

int remote_run(struct remote_node *node, const struct remote_run *run)
{
	struct follow follow = {
		node, run, .lock = PTHREAD_MUTEX_INITIALIZER, .wake = PTHREAD_COND_INITIALIZER,
	};
	pthread_t keeper;
	json_t *started;
	bool kept;
	int code;

	if (caught) {
		base_str_copy(node->error, sizeof(node->error), "the command was not started");
		return -EINTR;
	}
	remote_id(follow.id);
	started = remote_call(node, "start", utf8_pack("{s:s,s:o}", "id", follow.id, "argv",
						       remote_words(run->argv)), 3 * CALL_S);
	if (!started)
		return -EIO;
	json_decref(started);
	pthread_mutex_lock(&follow.lock);
	kept = !pthread_create(&keeper, NULL, keep, &follow);
	code = follow_to_end(&follow);
	conclude(&follow, code);
	follow.ended = true;
	pthread_cond_signal(&follow.wake);
	pthread_mutex_unlock(&follow.lock);
	if (kept)
		pthread_join(keeper, NULL);
	return code;
}
