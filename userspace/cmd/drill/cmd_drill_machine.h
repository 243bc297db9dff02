/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What cmdrill --fence can do with a machine and its fence devices. A function that returns false
 * has failed the step.
 */
#ifndef TOCSIN_CMD_DRILL_MACHINE_H
#define TOCSIN_CMD_DRILL_MACHINE_H

#include "cmd_drill.h"

/**
 * struct drill_fence - the drill of the node @drill->name
 * @address: of the node; it answers echo requests
 * @outlet: one of its devices says "on" also of a machine that has shut down
 * @dark: the machine may be off, and the drill cannot change that
 */
struct drill_fence {
	struct drill *drill;
	const struct conf_node *node;
	const struct conf_address *address;
	bool outlet, dark;
};

/* Gives the failure that drill_fail() has just noted its remedy. Return: false. */
bool drill_fence_remedy(struct drill_fence *fence, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Return: the name of the node's device in a sentence; valid until the next call. */
const char *drill_device_name(const struct drill_fence *fence, const struct conf_node *node,
			      u8 device);
/**
 * drill_device_ask - cmclconfd's request "fence"
 * @stop_ms: for the action "measured"
 * Return: the answer, which the caller drops; NULL: see @fence->drill->error.
 */
json_t *drill_device_ask(struct drill_fence *fence, const struct conf_node *node, u8 device,
			 const char *action, u64 stop_ms);
/* Return: a bit for each device of @node that says @state. @fence->drill->error is of another. */
unsigned int drill_devices_saying(struct drill_fence *fence, const struct conf_node *node,
				  const char *state);

/*
 * Tells all other nodes, which use the device of @node, how long it took to stop the machine;
 * 0: it has failed. A node that cannot save that is named in the report.
 */
void drill_device_verdict(struct drill_fence *fence, const struct conf_node *node, u8 device,
			  u64 stop_ms);

/* Return: the exit status of the shell command on the machine, or as remote_run(). */
int drill_machine_shell(struct drill_fence *fence, const char *line);
/* Return: a new string that changes with each boot; NULL: the machine does not answer. */
json_t *drill_machine_boot(struct drill_fence *fence);
/* Lets the node leave, and waits until its cmcld has ended. */
bool drill_machine_halt(struct drill_fence *fence);
/* Switches it on with a device of @node, and waits for its boot. It is no member afterwards. */
bool drill_machine_wake(struct drill_fence *fence, const struct conf_node *node, u8 device);

#endif
