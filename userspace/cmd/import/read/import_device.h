/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker's fence devices: its primitives of the class stonith. */
#ifndef TOCSIN_IMPORT_DEVICE_H
#define TOCSIN_IMPORT_DEVICE_H

#include "import_pass.h"

#define IMPORT_DEVICE_TIMEOUTS	"pcmk_reboot_timeout pcmk_off_timeout stonith-timeout"

/**
 * struct device - sets of nodes have a bit for each
 * @agent: its FENCE_AGENT; NULL: it cannot be carried over, and its entry says why
 * @parameter: its FENCE_PARAM lines, but for the one called @argument
 * @argument: the parameter that names the machine; NULL: the device has only one machine
 * @plug: for each node the value of @argument
 * @serves: the nodes that it can switch. @used: those that get it
 * @runs: the nodes on which Pacemaker may run its agent
 * @asked: Pacemaker asks the device which nodes it serves
 * @powerless: it is known to switch no power
 * @partial: a level has it together with another device, so it may be one outlet of two
 * @stays_off: Pacemaker does not switch the node on again
 * @timeout_ms: 0: the CIB sets none
 */
struct device {
	struct resource *resource;
	const char *agent, *argument, *plug[CONF_NODES_MAX];
	struct setting *parameter;
	u64 serves, used, runs;
	bool asked, powerless, partial, stays_off;
	u64 timeout_ms;
	struct device *next;
};

#define each_device(im, at) for (struct device *at = (im)->device; at; at = at->next)

/* It needs the location constraints. */
void import_devices_read(struct import *im);
/* Why the agent does not get this parameter of the CIB, or NULL. */
const char *import_device_drops(const struct setting *parameter);
/* Appends a FENCE_PARAM line to @list. */
void import_parameter_add(struct import *im, struct setting **list, const char *name,
			  const char *value);

#endif
