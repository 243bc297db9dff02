/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Tocsin knows about particular OCF agents; see hacking.rst, A new agent. */
#ifndef TOCSIN_CONF_AGENT_H
#define TOCSIN_CONF_AGENT_H

/* Tocsin's own agents, for the commands and keywords that exist only for them. */
#define CONF_GUEST_AGENT	"ocf:tocsin:guest"
#define CONF_POSTGRESQL_AGENT	"ocf:tocsin:postgresql"

/* Things that both an agent and a keyword of a package can manage. */
#define CONF_NOUN_ADDRESS	"address"
#define CONF_NOUN_GROUP		"volume group"
#define CONF_NOUN_DEVICE	"device"
#define CONF_NOUN_DIRECTORY	"mount point"
#define CONF_NOUN_ARRAY		"RAID array"

#define CONF_IDENTITY_EXCLUSIVE		1	/* only one node at a time may have it */
#define CONF_IDENTITY_OR_INSTANCE	2	/* the default is made of the service's name */
#define CONF_IDENTITY_UNLESS_SHARED	4	/* not if conf_fstype_is_shared() */

/* The @parameters together name the @noun that an agent manages. */
struct conf_identity {
	const char *noun, *parameters;
	unsigned int flags;
};

enum conf_agent_flag {
	/* The agent reads or writes Pacemaker's state, and decides wrongly without it. */
	CONF_AGENT_NEEDS_PACEMAKER	= 1 << 0,
	/* The agent works only as a promotable service. */
	CONF_AGENT_NEEDS_ROLES		= 1 << 1,
	/* Its monitor still reports success after a stop that has done its work. */
	CONF_AGENT_OUTLASTS_STOP	= 1 << 2,
	/* It attaches no storage, so last words may shorten the wait. */
	CONF_AGENT_NO_STORAGE		= 1 << 3,
	/* Nothing of it survives a reboot, so cmservice does not record its start on disk. */
	CONF_AGENT_ENDS_AT_REBOOT	= 1 << 4,
	/* A site may have given this name to an unrelated agent under another provider. */
	CONF_AGENT_COMMON_NAME		= 1 << 5,
};

/* Selects a set of functions in cmservice_hooks.c. */
enum conf_agent_hooks {
	CONF_HOOKS_NONE,
	CONF_HOOKS_COMPOSE,
	CONF_HOOKS_CONTAINER,
	CONF_HOOKS_GUEST,
	CONF_HOOKS_MARIADB,
	CONF_HOOKS_NFSSERVER,
	CONF_HOOKS_REDIS,
	CONF_HOOKS_SOURCE_ADDRESS,
	CONF_HOOKS_VIRTUAL_DOMAIN,
	CONF_HOOKS_COUNT
};

/**
 * struct conf_agent - a row of the table of agents; all members but @name are optional
 * @name: ocf:PROVIDER:TYPE; a final "*" matches any rest of the type, as a copy
 * @flags: see enum conf_agent_flag
 * @identity: what the agent manages, if its meta-data do not mark the right parameters as unique;
 *	the array ends with an empty entry
 * @catch_up_s: the time that replicas need to fetch what a failed primary wrote at its demote
 * @package_attributes, @node_attributes: the attribute slots that a promotable service needs for
 *	its package and for each node; 0 selects the default of cmd_limits.c
 * @engine: the container engine that runs the agent's one container
 * @guest_parameter: the parameter that leads to the agent's libvirt domain
 * @mount_parameter: the parameter that names the directory on which the agent mounts
 * @hooks: the agent's special handling in cmservice
 */
struct conf_agent {
	const char *name;
	unsigned int flags;
	const struct conf_identity *identity;
	unsigned int catch_up_s, package_attributes, node_attributes;
	const char *engine, *guest_parameter, *mount_parameter;
	enum conf_agent_hooks hooks;
};

/* The table ends with an empty row. */
extern const struct conf_agent conf_agents[];

/*
 * Return: the row of @agent, or an empty row if the agent is unknown. A known type under another
 * provider counts as a copy, unless it has CONF_AGENT_COMMON_NAME. A copy may have been edited, so
 * it inherits only @identity, @catch_up_s and CONF_AGENT_INHERITED.
 */
struct conf_agent conf_agent_find(const char *agent);

#define CONF_AGENT_INHERITED	(CONF_AGENT_NEEDS_PACEMAKER | CONF_AGENT_NEEDS_ROLES | \
				 CONF_AGENT_OUTLASTS_STOP)

bool conf_agent_has(const char *agent, enum conf_agent_flag flag);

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
