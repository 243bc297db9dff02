// SPDX-License-Identifier: GPL-2.0-or-later
/* Only the scripts in ocf/lib/tocsin talk to libvirt, so no program depends on it. */
#include "cmservice_guest.h"
#include "cmservice_ask.h"
#include "ocf.h"

#include <assist/assist_tag.h>
#include <base/base_option.h>
#include <base/base_space.h>
#include <conf/conf_agent.h>
#include <conf/conf_binary.h>
#include <conf/conf_item.h>
#include <installed/installed_conf.h>

#include <stdio.h>
#include <unistd.h>

#define WRAPPER		OCF_ROOT "/lib/tocsin/guest-virtualdomain.sh"
#define GUARD		OCF_ROOT "/lib/tocsin/guest-guard.sh"
#define RECORDS		BASE_SPACE_STATE "/guests"
#define GUARD_NS	(120 * BASE_NS_PER_S)
#define GUARD_WORDS	4
#define ERROR_PREFIX	"error: "
#define HAZARD_PREFIX	"hazard: "
#define UNREADY_PREFIX	"unready: "

static bool variables_export(const struct service *service)
{
	char helper[BASE_PATH_MAX], freeze[BASE_PATH_MAX] = "/dev/null";

	assist_helper_path(helper, sizeof(helper));
	if (service->note)
		base_str_print(freeze, sizeof(freeze), "%s" ASSIST_FREEZE_SUFFIX, service->note);
	return !setenv("TOCSIN_HELPER", helper, 1) && !setenv("TOCSIN_FREEZE", freeze, 1) &&
	       !setenv("TOCSIN_CGROUPS", assist_cgroup_root(), 1) &&
	       !setenv("TOCSIN_MOUNTS", service->may_mount ? "yes" : "", 1) &&
	       !setenv("TOCSIN_STORAGE", service->has_storage ? "yes" : "", 1);
}

int service_guest_exec(const struct service *service, const char *const *argv, u64 timeout_ns)
{
	return variables_export(service) ? service_child_exec(argv, timeout_ns) : -ENOMEM;
}

int service_virtual_domain_exec(const struct service *service, const char *const *argv,
				u64 timeout_ns)
{
	if (access(WRAPPER, R_OK))
		return service_guest_exec(service, argv, timeout_ns);
	return service_guest_exec(service, ARGV("/bin/sh", WRAPPER, argv[0], argv[1]), timeout_ns);
}

void service_guest_validate(struct service *service)
{
	char *text;

	if (service_agent_ask(service, "findings", &text) < 0)
		service_finding(false, "%s", service->why);
	for (char *rest = text; rest && *rest; ) {
		const char *line = strsep(&rest, "\n");
		bool error = !strncmp(line, ERROR_PREFIX, strlen(ERROR_PREFIX));

		if (!strncmp(line, UNREADY_PREFIX, strlen(UNREADY_PREFIX)))
			printf("unready %s\n", line + strlen(UNREADY_PREFIX));
		else if (!strncmp(line, HAZARD_PREFIX, strlen(HAZARD_PREFIX)))
			service_hazard(true, "%s", line + strlen(HAZARD_PREFIX));
		else
			service_finding(error, "%s", error ? line + strlen(ERROR_PREFIX) : line);
	}
	fflush(stdout);
	free(text);
}

/* @word: NULL only counts. Return: the words that guest-guard.sh gets for all guests. */
static size_t guests_list(const struct conf *conf, const char **word)
{
	size_t count = 0;

	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, package, item, "ocf_agent"))) {
			const char *agent = conf_text(conf, item->value);
			const char *parameter = conf_agent_find(agent).guest_parameter;
			u8 service = (u8)(item->service - 1);

			count += parameter ? GUARD_WORDS : 0;
			if (!parameter || !word)
				continue;
			*word++ = package->name;
			*word++ = package->service[service].name;
			*word++ = parameter;
			*word++ = conf_service_param(conf, package, service, parameter);
		}
	}
	return count;
}

int service_guest_guards_update(struct conf **conf)
{
	int err = installed_conf_renew(CONF_BINARY_PATH, conf, NULL), code = 0;
	size_t count = err ? 0 : guests_list(*conf, NULL);
	const char **argv = calloc(count + 3, sizeof(*argv));

	/* With an unreadable configuration the guards stay as they are. */
	if (!argv) {
		code = 1;
	} else if ((!err || err == -ENOENT) && (count || !access(RECORDS, F_OK))) {
		argv[0] = "/bin/sh";
		argv[1] = GUARD;
		if (count)
			guests_list(*conf, argv + 2);
		code = service_child_exec(argv, GUARD_NS) != 0;
	}
	free(argv);
	return code;
}

int service_guest_peers_print(const char *name)
{
	const struct conf_package *package;
	const struct conf_node *self;
	const char *reason;
	struct conf *conf;

	if (installed_conf_load(CONF_BINARY_PATH, &conf, &reason))
		return 1;
	package = conf_package_by_name(conf, name);
	self = conf_node_by_name(conf, getenv("SG_NODE") ?: base_host_name());
	for (u16 i = 0; i < (package ? package->node_count : conf->cluster.node_count); i++) {
		const struct conf_node *node = !package ? &conf->cluster.node[i] :
					       conf_node_by_id(conf, package->node[i].id);

		if (node && node != self)
			puts(node->name);
	}
	free(conf);
	return 0;
}
