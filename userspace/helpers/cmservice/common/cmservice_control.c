// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests to cmsrvassistd. */
#include "cmservice.h"

#include <base/base_json.h>
#include <ipc/ipc.h>

#include <unistd.h>

/* Longer than a restart of cmsrvassistd, and than its wait for a round of checks. */
#define PATIENCE_NS	(30 * BASE_NS_PER_S)
#define POLL_NS		(100 * BASE_NS_PER_MS)

/* Return: the reply, or NULL. */
static json_t *ask(const struct service *service, const char *op, u64 t_ns)
{
	json_auto_t *args = utf8_pack("{s:s,s:s?,s:I}", "package", service_package(), "service",
				      service->name, "t_ns", (json_int_t)t_ns);
	const struct ipc_call call = { .op = op, .args = args, .timeout_ns = PATIENCE_NS };
	json_auto_t *reply = NULL;

	return ipc_call_path(service->control, &call, &reply) ? NULL : json_incref(reply);
}

/* A cmsrvassistd that is away now reads the mark when it is back. */
void service_mark_set(const struct service *service, const char *suffix, bool set)
{
	char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s%s", service->note, suffix);
	if (service->control && (set ? !base_file_write(path, "", 0, 0600) : !unlink(path)))
		json_decref(ask(service, "coming", 0));
}

void service_coming_set(const struct service *service, bool coming)
{
	service_mark_set(service, ASSIST_COMING_SUFFIX, coming);
}

void service_stopping_tell(const struct service *service)
{
	if (service->control)
		json_decref(ask(service, "stopping", 0));
}

void service_unready_set(struct service *service, bool unready)
{
	service->unready = unready && !service_is_unwatched(service);
	service_mark_set(service, ASSIST_UNREADY_SUFFIX, service->unready);
}

void service_unwell_set(const struct service *service, unsigned int checks, bool failed)
{
	static unsigned int failing;
	char path[BASE_PATH_MAX];

	failing = failed ? failing | checks : failing & ~checks;
	base_str_print(path, sizeof(path), "%s" ASSIST_UNWELL_SUFFIX, service->note);
	if (!failing)
		unlink(path);
	else if (access(path, F_OK))
		base_file_write(path, service->name, strlen(service->name), 0600);
}

bool service_recheck_follows(const struct service *service)
{
	json_auto_t *reply = service->control && !service->promotable ?
			     ask(service, "recheck", 0) : NULL;

	return base_json_flag(reply, "follows");
}

bool service_storage_is_away(const struct service *service)
{
	u64 failed_ns = base_clock_ns();

	if (!service->control || !service->has_storage)
		return false;
	while (base_clock_ns() < failed_ns + PATIENCE_NS) {
		json_auto_t *reply = ask(service, "storage", failed_ns);

		if (reply && !base_json_flag(reply, "pending"))
			return base_json_flag(reply, "away");
		service_wait(-1, base_clock_ns() + POLL_NS);
	}
	return false;
}
