// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_agent.h>
#include <conf/conf_report.h>

static bool is_of(const char *agent, const char *provider)
{
	return !strncmp(agent, provider, strlen(provider));
}

/* Return: the TYPE of ocf:PROVIDER:TYPE, or "" if the name has another form. */
static const char *type_of(const char *agent)
{
	const char *provider = strchr(agent, ':');
	const char *type = provider ? strchr(provider + 1, ':') : NULL;

	return type ? type + 1 : "";
}

struct conf_agent conf_agent_find(const char *agent)
{
	const char *type = type_of(agent);
	const struct conf_agent *row;

	for (row = conf_agents; row->name; row++)
		if (!strcmp(row->name, agent))
			return *row;
	for (row = conf_agents; row->name; row++) {
		if (row->flags & CONF_AGENT_COMMON_NAME || strcmp(type_of(row->name), type))
			continue;
		return (struct conf_agent){
			.name = row->name,
			.flags = row->flags & CONF_AGENT_INHERITED,
			.identity = row->identity,
			.catch_up_s = row->catch_up_s,
		};
	}
	return (struct conf_agent){ .name = NULL };
}

bool conf_agent_has(const char *agent, enum conf_agent_flag flag)
{
	return conf_agent_find(agent).flags & flag;
}

bool conf_agent_is_known(const char *agent)
{
	return is_of(agent, "ocf:heartbeat:") || is_of(agent, "ocf:pacemaker:") ||
	       is_of(agent, "ocf:tocsin:");
}

const struct conf_identity *conf_agent_identity(const char *agent, const struct conf_identity *last)
{
	const struct conf_identity *next = last ? last + 1 : conf_agent_find(agent).identity;

	return next && next->noun ? next : NULL;
}

bool conf_fstype_is_shared(const char *fstype)
{
	char word[20];

	CONF_SAY(word, " ", fstype, " ");
	return !strchr(fstype, ' ') &&
	       strstr(" nfs nfs4 efs smbfs cifs none glusterfs ceph overlay overlayfs tmpfs cvfs"
		      " lustre gfs2 ocfs2 ", word);
}

const char *conf_agent_exclusive(const char *agent, const char *fstype)
{
	const struct conf_identity *first = conf_agent_identity(agent, NULL);

	if (!first || (first->flags & CONF_IDENTITY_UNLESS_SHARED && conf_fstype_is_shared(fstype)))
		return NULL;
	return first->flags & CONF_IDENTITY_EXCLUSIVE ? first->noun : NULL;
}
