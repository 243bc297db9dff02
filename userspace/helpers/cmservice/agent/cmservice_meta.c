// SPDX-License-Identifier: GPL-2.0-or-later
/* An agent's meta-data, and the timeouts that it advises. */
#include "cmservice.h"

#include "ocf.h"

#include <fcntl.h>
#include <libgen.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#define ACTION_NS	(25 * BASE_NS_PER_S)
#define OUTPUT_MAX	(1 << 20)

/* Return: a copy of the former @target, or -1. */
static int capture(int target)
{
	int saved = fcntl(target, F_DUPFD_CLOEXEC, 3), fd = memfd_create("agent", MFD_CLOEXEC);

	if (saved >= 0 && (fd < 0 || dup2(fd, target) < 0)) {
		close(saved);
		saved = -1;
	}
	if (fd >= 0)
		close(fd);
	return saved;
}

static void restore(int target, int saved)
{
	if (saved < 0)
		return;
	dup2(saved, target);
	close(saved);
}

int service_agent_ask(struct service *service, const char *action, char **output)
{
	int out = capture(1), err = capture(2), code = -EMFILE;

	if (out >= 0 && err >= 0)
		code = service_agent_call(service, action, ACTION_NS, 0);
	else
		base_str_print(service->why, sizeof(service->why), "%s", strerror(EMFILE));
	if (code < 0 || base_file_read("/proc/self/fd/1", OUTPUT_MAX, output) < 0)
		*output = NULL;
	restore(1, out);
	restore(2, err);
	return code;
}

/* Take the agent's parameters out of the environment. The caller frees the array. */
static char **parameters_take(size_t *count)
{
	size_t all = 0, kept = 0;
	char **taken;

	while (environ && environ[all])
		all++;
	taken = all ? calloc(all, sizeof(*taken)) : NULL;
	if (!taken)
		return NULL;
	for (size_t i = 0; i < all; i++) {
		if (strncmp(environ[i], RESKEY, strlen(RESKEY)) ||
		    !strncasecmp(environ[i] + strlen(RESKEY), "crm_", strlen("crm_")))
			environ[kept++] = environ[i];
		else
			taken[(*count)++] = environ[i];
	}
	environ[kept] = NULL;
	return taken;
}

/*
 * Some agents examine their parameters before any action, and miss the package's storage. So only
 * an agent that does not answer without parameters gets them.
 */
int service_agent_describe(struct service *service, char **xml)
{
	size_t count = 0;
	char **taken = parameters_take(&count);
	int code = service_agent_ask(service, "meta-data", xml);

	for (size_t i = 0; i < count; i++)
		putenv(taken[i]);
	free(taken);
	if (code <= 0 || !count)
		return code;
	free(*xml);
	return service_agent_ask(service, "meta-data", xml);
}

static bool is_newer(const struct stat *a, const struct stat *b)
{
	if (a->st_ctim.tv_sec != b->st_ctim.tv_sec)
		return a->st_ctim.tv_sec > b->st_ctim.tv_sec;
	return a->st_ctim.tv_nsec > b->st_ctim.tv_nsec;
}

/* The answer is kept beside the directories of notes, so a takeover need not ask again. */
static char *meta_data_get(struct service *service)
{
	char note[BASE_PATH_MAX], cache[BASE_PATH_MAX], path[BASE_PATH_MAX], *xml;
	struct stat agent, cached;

	base_str_print(note, sizeof(note), "%s", service->note);
	base_str_print(cache, sizeof(cache), "%s/%s.xml", dirname(dirname(note)), service->agent);
	if (service_agent_path(service, path) || stat(path, &agent))
		return NULL;
	if (!stat(cache, &cached) && !is_newer(&agent, &cached) &&
	    base_file_read(cache, OUTPUT_MAX, &xml) >= 0)
		return xml;
	if (!service_agent_describe(service, &xml) && xml)
		base_file_write(cache, xml, strlen(xml), 0600);
	return xml;
}

bool service_agent_has(struct service *service, const char *action)
{
	char *xml = meta_data_get(service);
	bool has = xml && ocf_action_timeout_ms(xml, action, 0);

	free(xml);
	return has;
}

static void extend(u64 *timeout_ns, const char *xml, const char *action, u64 depth)
{
	u64 advised_ns = ocf_action_timeout_ms(xml, action, (unsigned int)depth) * BASE_NS_PER_MS;

	if (advised_ns > *timeout_ns)
		*timeout_ns = advised_ns;
}

void service_agent_timeouts(struct service *service)
{
	char *xml = meta_data_get(service);

	if (xml && !service->start_given)
		extend(&service->start_ns, xml, "start", 0);
	if (xml && !service->halt_given)
		extend(&service->halt_ns, xml, "stop", 0);
	if (xml && !service->monitor_given)
		extend(&service->monitor_timeout_ns, xml, "monitor", service->check_level);
	if (xml && service->promotable && !service->start_given)
		extend(&service->start_ns, xml, "promote", 0);
	if (xml && service->promotable && !service->halt_given)
		extend(&service->halt_ns, xml, "demote", 0);
	if (xml && service->promotable)
		extend(&service->notify_ns, xml, "notify", 0);
	/* An agent may recover a crashed server in a notification. */
	if (service->notify_ns && service->notify_ns < service->halt_ns)
		service->notify_ns = service->halt_ns;
	free(xml);
}
