// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_awaited.h"

#include <base/base_json.h>
#include <ipc/ipc.h>

/* The start does not depend on the reply. */
#define PATIENCE_NS	(250 * BASE_NS_PER_MS)

static json_t *request_make(const struct service *service, const char *why)
{
	json_t *args = utf8_pack("{s:s,s:s}", "package", service_package(), "service",
				 service->name);
	struct conf_probe probe;
	/* A command may be too long for a sentence. */
	bool named = !conf_probe_parse(service->probe, strlen(service->probe), &probe) &&
		     probe.type != CONF_PROBE_COMMAND;

	if (!why)
		return args;
	json_object_set_new(args, "text",
			    utf8_sprintf("the probe %s%sof service %s does not pass yet: %s",
					 named ? service->probe : "", named ? " " : "",
					 service->name, why));
	if (named && !strcmp(why, strerror(ECONNREFUSED)))
		json_object_set_new(args, "refused_port", json_integer(probe.port));
	return args;
}

void service_awaited_tell(const struct service *service, char *why, size_t size)
{
	json_auto_t *args = request_make(service, why), *reply = NULL;
	const struct ipc_call call = { .op = "awaited", .args = args, .timeout_ns = PATIENCE_NS };

	if (service->control && !ipc_call_path(service->control, &call, &reply) && why &&
	    *base_json_text(reply, "listeners"))
		base_str_print(why + strlen(why), size - strlen(why), "; %s",
			       base_json_text(reply, "listeners"));
}
