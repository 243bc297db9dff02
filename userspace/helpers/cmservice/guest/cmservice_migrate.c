// SPDX-License-Identifier: GPL-2.0-or-later
/* The agent's actions in a live migration. */
#include "cmservice_migrate.h"
#include "ocf.h"

#include <assist/assist_migration.h>
#include <assist/assist_tag.h>
#include <base/base_pause.h>
#include <conf/conf_binary.h>
#include <conf/conf_migration.h>
#include <installed/installed_conf.h>
#include <ipc/ipc.h>

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

/* send gets this beyond migration_timeout, for its abort. */
#define ACTION_NS	(120 * BASE_NS_PER_S)

static bool group_ask(struct service *service, const char *op, const char *group)
{
	json_auto_t *args = utf8_pack("{s:s}", "vg", group);
	json_auto_t *reply = NULL;
	const struct ipc_call call = { .op = op, .args = args, .timeout_ns = ACTION_NS };
	int err = ipc_call_path(IPC_SOCKET_CMLVMD, &call, &reply);

	return !err || service_fail(service, ASSIST_CAUSE_START, "%s", json_string_value(reply) ?:
				    "cmlvmd does not answer; see systemctl status tocsin-cmlvmd");
}

static bool groups_ask(struct service *service, const char *op)
{
	char *rest = strdupa(getenv(ASSIST_MIGRATION_GROUPS) ?: "");

	while (rest && *rest)
		if (!group_ask(service, op, strsep(&rest, " ")))
			return false;
	return true;
}

static bool agent_ask(struct service *service, const char *action, u64 timeout_ns)
{
	return !service_agent_call(service, action, timeout_ns, 0) ||
	       service_fail(service, ASSIST_CAUSE_START, "%s",
			    *service->reason ? service->reason : service->why);
}

static bool act(struct service *service, const char *action)
{
	u64 copy_ms = strtoul(getenv(ASSIST_MIGRATION_TIMEOUT) ?: "", NULL, 10);

	if (!strcmp(action, "receive"))
		return service_note_save(service) && groups_ask(service, action) &&
		       agent_ask(service, action, ACTION_NS);
	if (!strcmp(action, "discard"))
		return agent_ask(service, action, ACTION_NS) && groups_ask(service, action);
	/* virsh outlasts the package's halt, which would end all processes that have the tag. */
	unsetenv(ASSIST_TAG_VARIABLE);
	return agent_ask(service, action, ACTION_NS + copy_ms * BASE_NS_PER_MS);
}

int service_migrate(struct service *service, const char *action, const char *note)
{
	bool discards = !strcmp(action, "discard");

	/* The next cmsrvassistd would not know of this process. */
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	base_pause_follow();
	service_child_init();
	/* A discard has the definition of the reception. */
	if (discards && access(note, F_OK))
		return 0;
	if (service_load(service, discards ? note : "/proc/self/environ") || !service->agent)
		return 2;
	service->note = note;
	if (act(service, action))
		return discards && unlink(note);
	service_why_save(service);
	return 1;
}

int service_migrates(const char *name)
{
	const struct conf_package *package;
	struct conf *conf;
	bool migrates;

	if (installed_conf_load(CONF_BINARY_PATH, &conf, NULL))
		return 1;
	package = conf_package_by_name(conf, name);
	migrates = package && conf_migrates(conf, package);
	free(conf);
	return !migrates;
}
