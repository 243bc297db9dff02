// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_promotion.h"

#include <stdlib.h>
#include <base/child.h>
#include <conf/conf_agent.h>
#include <conf/conf_item.h>
#include <conf/conf_replica.h>
#include <conf/conf_service.h>

#define CHECK_NS		(90 * BASE_NS_PER_S)
/* OCF_ERR_INSTALLED. After any other failure nothing is known against the move. */
#define EXIT_LACKS		5

/* Return: the name of the service that @primary promotes; NULL if it has another agent. */
static const char *postgresql_service(const struct conf *conf, const struct conf_package *primary)
{
	const struct conf_package *replicas = conf_replicas_of(conf, primary);
	int service = replicas ? conf_promotable(conf, replicas) : -1;
	const struct conf_item *agent;

	if (service < 0)
		return NULL;
	agent = conf_service_next(conf, replicas, (u8)service, NULL, "ocf_agent");
	if (!agent || strcmp(conf_text(conf, agent->value), CONF_POSTGRESQL_AGENT))
		return NULL;
	return replicas->service[service].name;
}

void clconfd_promotion_check(const struct conf *conf, const struct conf_package *primary,
			     json_t *faults)
{
	struct child_run child = { .timeout_ns = CHECK_NS, .output_max = CLCONFD_TEXT_MAX };
	char path[BASE_PATH_MAX], text[2 * CLCONFD_TEXT_MAX];
	char package[CONF_NAME_MAX + 32], instance[CONF_NAME_MAX + 32];
	const char *const argv[] = { path, "check-promotion", NULL };
	const char *const env[] = { package, instance, "PATH=/usr/bin:/bin", NULL };
	const char *service = postgresql_service(conf, primary);

	if (!service)
		return;
	base_str_print(path, sizeof(path), "%s/resource.d/tocsin/postgresql",
		       getenv("OCF_ROOT") ?: "/usr/lib/ocf");
	base_str_print(package, sizeof(package), "SG_PACKAGE=%s",
		       conf_replicas_of(conf, primary)->name);
	base_str_print(instance, sizeof(instance), "OCF_RESOURCE_INSTANCE=%s", service);
	if (child_exec(&child, argv, env) == EXIT_LACKS && child.output && *child.output) {
		base_str_print(text, sizeof(text), "package %s: %s", primary->name,
			       base_str_trim(child.output));
		json_array_append_new(faults, utf8_pack("{s:s, s:o}", "severity", "error", "text",
							utf8_string(text)));
	}
	free(child.output);
}
