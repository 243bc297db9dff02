// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_role.h"
#include "cmomd_conf.h"
#include "cmomd_who.h"

#include <conf/conf_address.h>
#include <role/role.h>

#include <ctype.h>

const char *omd_role_host(const struct omd_call *call)
{
	const struct conf *conf = omd_conf(call->omd);
	struct conf_address address;

	if (!call->client->tcp)
		return call->omd->options.node;
	if (!conf || conf_address_parse(call->client->host, strlen(call->client->host), &address))
		return call->client->host;
	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];

		for (u8 k = 0; k < node->interface_count; k++)
			for (u8 a = 0; a < node->interface[k].address_count; a++)
				if (conf_address_same(&node->interface[k].address[a].address,
						      &address))
					return node->name;
	}
	return call->client->host;
}

json_t *omd_role_as(const struct omd_call *call)
{
	if (omd_who_is_root(call))
		return NULL;
	return utf8_pack("{s:s,s:s}", "user", *call->user ? call->user : "-", "host",
			 omd_role_host(call));
}

static struct role_user user_of(const struct omd_call *call)
{
	/* A token is no proof of being root, whatever name it has. */
	return (struct role_user){ .name = call->user, .host = omd_role_host(call),
				   .root = omd_who_is_root(call) };
}

bool omd_role_by_name(const struct omd *omd)
{
	const struct conf *conf = omd_conf(omd);

	return conf && role_by_name(conf);
}

bool omd_role_allows(const struct omd_call *call, const char *op, const char *package,
		     char why[OMD_TEXT_MAX])
{
	const struct conf *conf = omd_conf(call->omd);
	const struct role_user user = user_of(call);

	if (user.root || (!conf && role_needed(op) <= ROLE_MONITOR))
		return true;
	if (conf)
		return role_allows(conf, &user, op, package, why);
	base_str_print(why, OMD_TEXT_MAX, "permission denied: this node is not in a cluster, and "
		       "only root may change something");
	return false;
}

struct redact_reader omd_role_reader(const struct omd_call *call)
{
	return (struct redact_reader){ omd_conf(call->omd), user_of(call) };
}

void omd_role_sign(struct ipc_call *request, json_t *as)
{
	request->as = as;
}

/* Those that he may run and halt, if it is not all. */
static json_t *packages_of(const struct conf *conf, const struct role_user *user)
{
	json_t *list = json_array();

	for (u16 i = 0; conf && i < conf->package_count; i++)
		if (role_of(conf, user, conf->package[i].name) >= ROLE_PACKAGE_ADMIN)
			json_array_append_new(list, utf8_string(conf->package[i].name));
	return list;
}

json_t *omd_role_json(const struct omd_call *call)
{
	const struct conf *conf = omd_conf(call->omd);
	const struct role_user user = user_of(call);
	enum role role = conf ? role_of(conf, &user, NULL) : user.root ? ROLE_ROOT : ROLE_MONITOR;
	char name[40];

	/* What root has beyond a full admin is not done here. */
	base_str_print(name, sizeof(name), "%s", role_name(role < ROLE_ROOT ? role :
							   ROLE_FULL_ADMIN));
	for (char *at = name; *at; at++)
		*at = (char)tolower((unsigned char)*at);
	return utf8_pack("{s:o,s:s,s:s,s:{s:b,s:b,s:b,s:o}}", "user", utf8_string(call->user),
			 "host", user.host, "role", name, "may", "package",
			 role >= ROLE_PACKAGE_ADMIN, "node", role >= ROLE_FULL_ADMIN, "cluster",
			 role >= ROLE_FULL_ADMIN, "packages", packages_of(conf, &user));
}
