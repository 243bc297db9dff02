/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_CONF_AGENT_H
#define TOCSIN_CONF_AGENT_H

#include <stdbool.h>

/* Does ocf:PROVIDER:AGENT read or write Pacemaker's state, and decide wrongly without it? */
bool conf_agent_needs_pacemaker(const char *agent);

/* Does it work only as a promotable service? */
bool conf_agent_needs_roles(const char *agent);

/* Does the agent's monitor still report success after a stop that has done its work? */
bool conf_agent_outlasts_stop(const char *agent);

/* Return: the seconds that replicas need to fetch what a failed primary wrote at its demote. */
unsigned int conf_agent_catch_up_s(const char *agent);

/* Things that both an agent and a keyword of a package can manage. */
#define CONF_NOUN_ADDRESS	"address"
#define CONF_NOUN_GROUP		"volume group"
#define CONF_NOUN_DEVICE	"device"
#define CONF_NOUN_DIRECTORY	"mount point"
#define CONF_NOUN_ARRAY		"RAID array"

#define CONF_IDENTITY_EXCLUSIVE		1	/* only one node at a time may have it */
#define CONF_IDENTITY_OR_INSTANCE	2	/* the default is made of the service's name */
#define CONF_IDENTITY_UNLESS_SHARED	4	/* not if conf_fstype_is_shared() */

/* The @parameters together name the @noun that these @types of agents manage. */
struct conf_identity {
	const char *types, *noun, *parameters;
	unsigned int flags;
};

/* The agent's next identity after @last, or with NULL its first. Return: NULL at the end. */
const struct conf_identity *conf_agent_identity(const char *agent,
						const struct conf_identity *last);

/* Is it of a provider whose agents conf_agent_identity() knows? */
bool conf_agent_is_known(const char *agent);

/* Return: the noun of what the agent manages if only one node may have that, else NULL. */
const char *conf_agent_exclusive(const char *agent, const char *fstype);

/* May the agent Filesystem mount this type on several nodes? */
bool conf_fstype_is_shared(const char *fstype);

#endif
