// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_hooks.h"

#include "cmservice_guest.h"
#include "cmservice_mariadb.h"
#include "cmservice_nfsserver.h"
#include "cmservice_srcaddr.h"

#include <conf/conf_agent.h>

static const struct service_hooks hooks[CONF_HOOKS_COUNT] = {
	[CONF_HOOKS_COMPOSE] = {
		.result = service_engine_project_result,
		.remains = service_engine_project_remains,
	},
	[CONF_HOOKS_CONTAINER] = {
		.result = service_engine_result,
		.remains = service_engine_remains,
	},
	[CONF_HOOKS_GUEST] = {
		.exec = service_guest_exec,
		.validate = service_guest_validate,
	},
	[CONF_HOOKS_MARIADB] = {
		.exec = service_mariadb_exec,
		.publish = service_mariadb_publish,
		.position = service_mariadb_position,
		.helper = "mariadb.sh",
	},
	[CONF_HOOKS_NFSSERVER] = {
		.validate = service_nfsserver_validate,
	},
	[CONF_HOOKS_REDIS] = {
		.helper = "redis.sh",
		.follow_s = 15,
	},
	[CONF_HOOKS_SOURCE_ADDRESS] = {
		.exec = service_srcaddr_exec,
	},
	[CONF_HOOKS_VIRTUAL_DOMAIN] = {
		.exec = service_virtual_domain_exec,
		.validate = service_guest_validate,
	},
};

const struct service_hooks *service_hooks_of(const struct service *service)
{
	return &hooks[conf_agent_find(service->agent).hooks];
}
