// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_awaited.h"

#include <base/base_json.h>
#include <ipc/ipc.h>

/* The start does not depend on the reply. */
#define PATIENCE_NS	(250 * BASE_NS_PER_MS)

/* A command may be too long for a sentence. */
static json_t *sentence_make(const struct service *service, const char *why)
{
	struct conf_probe probe;
	bool named = !conf_probe_parse(service->probe, strlen(service->probe), &probe) &&
		     probe.type != CONF_PROBE_COMMAND;

	return json_sprintf("the probe %s%sof service %s does not pass yet: %s",
			    named ? service->probe : "", named ? " " : "", service->name, why);
}

void service_awaited_tell(const struct service *service, const char *why)
{
	json_auto_t *args = json_pack("{s:s,s:s,s:o*}", "package", service_package(), "service",
				      service->name, "text",
				      why ? sentence_make(service, why) : NULL);
	const struct ipc_call call = { .op = "awaited", .args = args, .timeout_ns = PATIENCE_NS };
	json_auto_t *reply = NULL;

	if (service->control)
		ipc_call_path(service->control, &call, &reply);
}
