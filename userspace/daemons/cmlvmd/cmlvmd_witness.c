// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_witness.h"

#include <base/base_json.h>
#include <storage/scsi_sight.h>

#include <stdlib.h>

/* When the disks hang, the questions of many nodes must not use up the daemon's jobs. */
#define JOBS_MAX	4

static unsigned int running;	/* loop only */

/* Without multipathd each path is a disk of its own, with the same identity. */
static const char *answer_for(const char *id, const struct scsi_sight *sights, size_t count)
{
	unsigned int said = 0;
	bool found = false;

	for (size_t i = 0; i < count; i++) {
		if (strcmp(sights[i].disk->id, id))
			continue;
		found = true;
		said |= sights[i].said;
	}
	return !found ? LVMD_ABSENT : said & SCSI_SIGHT_MISSING ? LVMD_UNSHARED :
	       said ? LVMD_SEEN : LVMD_SILENT;
}

static void look(struct ipc_job *job)
{
	const struct lvmd_options *options = &((const struct lvmd *)job->arg)->options;
	const struct scsi_guard guard = {
		.transport = options->transport, .dev = options->dev,
		.key = strtoull(base_json_text(job->args, "key"), NULL, 16),
	};
	const json_t *id, *ids = json_object_get(job->args, "disks");
	struct scsi_disk *disks;
	int count = scsi_disks_read(options->sys, &disks);
	struct scsi_sight *sights = count < 0 ? NULL : calloc((size_t)count + 1, sizeof(*sights));
	json_auto_t *answers = json_array();
	size_t at, wanted = 0;

	if (!sights) {
		ipc_job_fail(job, count < 0 ? count : -ENOMEM, "the disks cannot be listed");
		free(disks);
		return;
	}
	for (int i = 0; i < count; i++)
		if (disks[i].id[0] && base_json_has(ids, disks[i].id))
			sights[wanted++].disk = &disks[i];
	scsi_sights_read(&guard, sights, wanted);
	json_array_foreach(ids, at, id)
		json_array_append_new(answers, utf8_string(answer_for(json_string_value(id) ?: "",
								      sights, wanted)));
	job->result = utf8_pack("{s:O}", "disks", answers);
	free(sights);
	free(disks);
}

static void looked(struct ipc_job *job)
{
	running--;
}

void lvmd_witness(struct ipc_request *request, json_t *args, void *arg)
{
	size_t count = json_array_size(json_object_get(args, "disks"));
	struct lvmd *daemon = arg;

	if (!count || count > LVMD_WITNESS_DISKS_MAX ||
	    !strtoull(base_json_text(args, "key"), NULL, 16))
		ipc_reply_error(request, EINVAL, "expected arguments: key, and up to %d disks",
				LVMD_WITNESS_DISKS_MAX);
	else if (running == JOBS_MAX)
		ipc_reply_error(request, EBUSY, "its cmlvmd is busy");
	else
		running += !ipc_job_start(daemon->worker.jobs, &(struct ipc_job){
			.request = request, .args = args, .arg = daemon, .run = look,
			.done = looked });
}
