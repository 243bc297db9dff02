// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs the agent of one order. Its parameters reach it only on its standard input. */
#include "fence_order.h"

#include <base/child.h>

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

#define AGENT_DIR	"/usr/sbin/"
#define OUTPUT_MAX	(256 * 1024)

struct agent {
	char path[sizeof(AGENT_DIR) + CONF_FENCE_AGENT_MAX];
	char input[FENCE_ORDER_MAX];
};

/*
 * In the child, which inherits no descriptor. The input is a file, so that an agent that does not
 * read it holds nobody up.
 */
static int become(void *arg, int output)
{
	const struct agent *agent = arg;
	size_t size = strlen(agent->input);
	int fd = memfd_create("fence", MFD_CLOEXEC);

	if (fd >= 0 && pwrite(fd, agent->input, size, 0) == (ssize_t)size &&
	    dup2(fd, STDIN_FILENO) >= 0)
		child_become(agent->path, (const char *const []){ agent->path, NULL }, NULL);
	return CHILD_CANNOT;
}

/* The agent's own timeouts are off, as under Pacemaker. A later line can turn them on again. */
static void input_print(struct agent *agent, const struct conf_fence_params *params,
			const char *action, u8 outlet)
{
	base_str_print(agent->input, sizeof(agent->input), "action=%s\ndisable_timeout=true\n",
		       action);
	for (u8 i = 0; i < params->count; i++) {
		size_t used = strlen(agent->input);

		if (conf_fence_param_is_for(params, i, outlet))
			base_str_print(agent->input + used, sizeof(agent->input) - used, "%s\n",
				       params->text[i]);
	}
}

/*
 * An order that has waited past its deadline counts as failed, and its node may have joined again.
 * Return: as child_call(). The caller frees *@output.
 */
static int agent_run(struct agent *agent, const struct fence_order *order, char **output)
{
	struct child_run run = { .output_max = OUTPUT_MAX, .joined = true };
	u64 now_ns = base_clock_ns();
	int code;

	*output = NULL;
	if (now_ns >= order->deadline_ns)
		return -ETIMEDOUT;
	run.timeout_ns = order->deadline_ns - now_ns;
	code = child_call(&run, become, agent);
	*output = run.output;
	return code;
}

/* Compares the order with the agent's meta-data. An agent that has none fits any order. */
static bool agent_fits(struct agent *agent, const struct fence_order *order,
		       struct fence_answer *answer)
{
	const char *param = NULL, *action = NULL;
	char *metadata;

	input_print(agent, &(struct conf_fence_params){ 0 }, "metadata", 0);
	if (!agent_run(agent, order, &metadata) && metadata) {
		param = fence_unknown_param(order, metadata);
		action = fence_missing_action(metadata);
	}
	free(metadata);
	if (action)
		fence_answer_set(answer, FENCE_INVALID, "the agent has no action %s; choose one "
				 "that has status, off and on", action);
	else if (param)
		fence_answer_set(answer, FENCE_INVALID, "the agent has no parameter %.*s; %s -o "
				 "metadata lists them", (int)strcspn(param, "="), param,
				 order->agent);
	return !param && !action;
}

static void outlet_ask(struct agent *agent, const struct fence_order *order, u8 outlet,
		       struct fence_answer *answer)
{
	enum fence_action action = order->action == FENCE_CHECK ? FENCE_STATUS : order->action;
	char *output;
	int code;

	input_print(agent, &order->params, fence_action_names[action], outlet);
	code = agent_run(agent, order, &output);
	if (code == -ETIMEDOUT)
		fence_answer_set(answer, FENCE_FAILED, "the agent has not ended in time");
	else if (code < 0)
		fence_answer_set(answer, FENCE_FAILED, "the agent cannot run: %s", strerror(-code));
	else
		fence_outcome(order, code, output ?: "", answer);
	free(output);
}

/*
 * Calls the agent once for each outlet, because several agents switch only the first of a list.
 * The state that comes first in enum fence_state is the device's. "on" goes on after a failure,
 * because one outlet is enough for a boot.
 */
static void outlets_ask(struct agent *agent, const struct fence_order *order,
			struct fence_answer *answer)
{
	outlet_ask(agent, order, 0, answer);
	for (u8 outlet = 1; outlet < conf_fence_outlets(&order->params); outlet++) {
		struct fence_answer next;

		if (answer->state == FENCE_FAILED && order->action != FENCE_ON)
			return;
		outlet_ask(agent, order, outlet, &next);
		if (next.state < answer->state)
			*answer = next;
	}
}

static void carry_out(const struct fence_order *order, struct fence_answer *answer)
{
	struct agent agent;

	base_str_print(agent.path, sizeof(agent.path), "%s%s",
		       *order->agent == '/' ? "" : AGENT_DIR, order->agent);
	if (access(agent.path, X_OK)) {
		fence_answer_set(answer, FENCE_INVALID, "%s: %s%s", agent.path, strerror(errno),
				 *order->agent == '/' ? "" :
				 "; correct the name, or install the package fence-agents");
		return;
	}
	if (order->action != FENCE_CHECK || agent_fits(&agent, order, answer))
		outlets_ask(&agent, order, answer);
}

static void hangup_end(int signal)
{
	_exit(0);
}

/*
 * Ends this process, and with it the agent, as soon as the client closes @fd: a request that is
 * withdrawn must not switch anything later. Return: false if the client has gone already.
 */
static bool client_follow(int fd)
{
	struct pollfd hangup = { .fd = fd };

	signal(SIGIO, hangup_end);
	fcntl(fd, F_SETOWN, getpid());
	fcntl(fd, F_SETFL, O_ASYNC);
	return poll(&hangup, 1, 0) != 1;
}

int fence_serve(int fd, const char *measured_directory)
{
	char packet[FENCE_ORDER_MAX], reply[FENCE_ANSWER_MAX];
	ssize_t size = TEMP_FAILURE_RETRY(recv(fd, packet, sizeof(packet), MSG_TRUNC));
	struct fence_answer answer;
	struct fence_order order;

	if (size < 0 || (size_t)size > sizeof(packet) ||
	    !fence_order_parse(packet, (size_t)size, &order)) {
		fputs("the standard input has no order for a fence agent\n", stderr);
		return 1;
	}
	if (!client_follow(fd))
		return 0;
	carry_out(&order, &answer);
	/* The answer to "off" does not wait for a disk. */
	if (order.action == FENCE_STATUS || order.action == FENCE_CHECK)
		answer.stop_ms = fence_measured_load(measured_directory, order.digest,
						     &order.params);
	base_str_print(reply, sizeof(reply), "%s %u %s", fence_state_names[answer.state],
		       answer.stop_ms, answer.text);
	send(fd, reply, strlen(reply), MSG_NOSIGNAL);
	return 0;
}
