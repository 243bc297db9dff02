/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Asking a fence device.  An agent needs the network, Python and minutes, so it runs neither in
 * cmcld nor in cmclconfd's sandbox: systemd starts a process for each connection to FENCE_SOCKET.
 * That process reads one order, runs the agent, and sends one answer (fence_order.h).
 */
#ifndef TOCSIN_FENCE_H
#define TOCSIN_FENCE_H

#include <base/base.h>
#include <conf/conf_fence.h>

#define FENCE_SOCKET_NAME	"fence.sock"
#define FENCE_SOCKET		"/run/tocsin/" FENCE_SOCKET_NAME
/* A file for each device that has had its drill. */
#define FENCE_MEASURED_DIR	"/var/lib/tocsin/fence"
/* After an order's deadline, its answer is awaited for so much longer. */
#define FENCE_ANSWER_NS		(2 * BASE_NS_PER_S)
#define FENCE_TEXT_MAX		160
/* In place of a measured time: cmdrill has seen that the device does not stop its node. */
#define FENCE_DISPROVED		UINT32_MAX
#define FENCE_UNPROVED_WHY	"it has not passed cmdrill --fence"

enum fence_action {
	FENCE_STATUS,
	FENCE_CHECK,		/* compare the parameters with the meta-data, then as STATUS */
	FENCE_OFF,
	FENCE_ON,
	FENCE_ACTIONS
};

/* A device has the first of the states of its outlets. */
enum fence_state {
	FENCE_FAILED,
	FENCE_INVALID,		/* the agent is missing, or lacks a parameter or an action */
	FENCE_IS_ON,
	FENCE_IS_OFF,
	FENCE_WAS_OFF,		/* to FENCE_OFF: the agent found nothing to do */
	FENCE_STATES
};

extern const char *const fence_action_names[FENCE_ACTIONS];
extern const char *const fence_state_names[FENCE_STATES];

/**
 * struct fence_answer
 * @stop_ms: to a status request, how long the device took to stop its machine in the last drill,
 *	or FENCE_DISPROVED; 0: it has had no drill
 * @text: why it has failed; one line without double quotes, which may quote the agent
 */
struct fence_answer {
	enum fence_state state;
	u32 stop_ms;
	char text[FENCE_TEXT_MAX];
};

static inline bool fence_is_proved(u32 stop_ms)
{
	return stop_ms && stop_ms != FENCE_DISPROVED;
}

/**
 * fence_ask - send an order; it neither waits nor allocates
 * @deadline_ns: of base_clock_ns(); the agent is not started after it, and is killed at it
 * Return: a descriptor that becomes readable with the answer, or -errno with @failure. Closing it
 *	kills the agent.
 */
int fence_ask(const char *socket, const struct conf *conf, const struct conf_fence_device *device,
	      enum fence_action action, u64 deadline_ns, struct fence_answer *failure);
/* Reads the answer without waiting; a missing one is a failure.  The caller closes @fd. */
void fence_answer_read(int fd, struct fence_answer *answer);

/* @answer, @took_ns: the results */
struct fence_call {
	const struct conf_fence_device *device;
	struct fence_answer answer;
	u64 took_ns;
};

#define FENCE_CALLS_MAX		(CONF_NODES_MAX * CONF_FENCE_DEVICES_MAX)

/* Asks all these devices at once, and waits for at most @timeout_ns + FENCE_ANSWER_NS. */
void fence_call_all(const char *socket, const struct conf *conf, enum fence_action action,
		    u64 timeout_ns, struct fence_call *calls, size_t count);

/*
 * What a drill has found holds for these parameters below this node: swapped lines are others.
 * STORED: the name of its file is this digest less that of the passwords, so a later release must
 * keep both. Release 0.6 has used the whole digest.
 */
u64 fence_measured_digest(const struct conf *conf, const struct conf_fence_device *device);
/* Return: 0 or -errno. */
int fence_measured_save(const char *directory, u64 digest, const struct conf_fence_params *params,
			u32 stop_ms);
/* Return: 0 if nothing is saved. */
u32 fence_measured_load(const char *directory, u64 digest, const struct conf_fence_params *params);
/* Return: an inotify descriptor that becomes readable when something is saved, or -errno. */
int fence_measured_watch(const char *directory);

/* Serves the one order of the connection @fd. Return: the exit code of the process. */
int fence_serve(int fd, const char *measured_directory);

#endif
