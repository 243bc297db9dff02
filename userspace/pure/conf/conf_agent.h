/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_CONF_AGENT_H
#define TOCSIN_CONF_AGENT_H

#include <stdbool.h>

/* Does ocf:PROVIDER:AGENT read or write Pacemaker's state, and decide wrongly without it? */
bool conf_agent_needs_pacemaker(const char *agent);

/* Does it work only as a promotable service? */
bool conf_agent_needs_roles(const char *agent);

#endif
