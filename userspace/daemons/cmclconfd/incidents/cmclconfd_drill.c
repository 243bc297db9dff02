// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_drill.h"
#include "cmclconfd_events.h"
#include "cmclconfd_record.h"
#include "cmclconfd_store.h"

#include <conf/conf_print.h>
#include <conf/conf_replica.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#define TEXT_MAX	(4 * CONF_TEXTS_MAX)

static size_t definition_print(const struct conf *conf, const struct conf_package *package,
			       char *text)
{
	const size_t names_max = CONF_NODES_MAX * (CONF_NAME_MAX + 2);
	int used = package ? conf_print_records(conf, package, text, TEXT_MAX / 2 - names_max) : 0;

	if (used <= 0)
		return 0;
	/* "node_name *" gains each new node of the cluster. */
	for (u16 i = 0; i < package->node_count; i++)
		used += snprintf(text + used, CONF_NAME_MAX + 2, " %s", package->node[i].name);
	return (size_t)used;
}

/* Of the package's definition, and that of its replicas. Return: false if it has none. */
static bool digest_of(const struct conf *conf, const char *name, char out[CLCONFD_SHA256_HEX + 1])
{
	const struct conf_package *package = conf ? conf_package_by_name(conf, name) : NULL;
	char *text = package ? malloc(TEXT_MAX) : NULL;
	size_t used;

	if (!text)
		return false;
	used = definition_print(conf, package, text);
	used += definition_print(conf, conf_replicas_of(conf, package), text + used);
	clconfd_sha256(text, used, out);
	free(text);
	return true;
}

static bool is_led_here(const struct clconfd *daemon)
{
	int fd = open(clconfd_run(daemon, "drill.lock"), O_RDONLY | O_CLOEXEC);
	struct flock lock = { .l_type = F_WRLCK };
	bool held = fd >= 0 && !fcntl(fd, F_OFD_GETLK, &lock) && lock.l_type != F_UNLCK;

	if (fd >= 0)
		close(fd);
	return held;
}

static void run_drill(struct ipc_job *job)
{
	const struct clconfd *daemon = clconfd_of(job);
	const char *package = base_json_text(job->args, "package");
	json_t *mark = json_object_get(job->args, "mark");
	json_t *drills = json_object_get(job->args, "drills");
	clconfd_conf_auto_t *conf = *package ? clconfd_conf_installed(daemon) : NULL;
	json_t *record = clconfd_record_lock(daemon), *last;
	char digest[CLCONFD_SHA256_HEX + 1];

	if (json_is_object(mark) && incident_is_member(record))
		incident_note_drill(record, mark, clconfd_record_now_us());
	incident_merge_drills(record, drills);
	last = json_deep_copy(json_object_get(json_object_get(record, "drills"), package));
	clconfd_record_unlock();
	job->result = utf8_pack("{s:b,s:b,s:o*,s:s*}", "leads", is_led_here(daemon),
				"saved", drills && !clconfd_record_save(), "last", last,
				"digest", digest_of(conf, package, digest) ? digest : NULL);
}

void clconfd_drill(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_drill };

	clconfd_job_start(&job);
}

static void run_drills(struct ipc_job *job)
{
	const struct clconfd *daemon = clconfd_of(job);
	clconfd_conf_auto_t *conf = clconfd_conf_installed(daemon);
	char digest[CLCONFD_SHA256_HEX + 1];
	json_auto_t *drills = NULL;
	json_t *all, *drill;
	const char *name;

	if (clconfd_events_may_look(job, conf)) {
		drills = json_deep_copy(json_object_get(clconfd_record_lock(daemon), "drills"));
		clconfd_record_unlock();
		all = json_object();
		json_object_foreach(drills, name, drill)
			if (digest_of(conf, name, digest))
				utf8_object_set_new(all, name,
						    incident_drill_summary(drill, digest));
		job->result = utf8_pack("{s:o}", "drills", all);
	}
}

void clconfd_drills(struct ipc_request *request, json_t *args, void *arg)
{
	struct ipc_job job = { .arg = arg, .request = request, .args = args, .run = run_drills };

	if (clconfd_jobs_room(arg, request))
		clconfd_job_start(&job);
	else
		ipc_reply_error(request, EBUSY, "too many requests at once; try again");
}
