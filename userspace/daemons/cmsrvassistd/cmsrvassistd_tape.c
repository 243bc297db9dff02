// SPDX-License-Identifier: GPL-2.0-or-later
/* Tape drives and libraries: cmtaped sees to it that they are this node's alone. */
#include "cmsrvassistd_job.h"

#include <base/base.h>

/* A node that may not be dead yet is waited for. */
#define REQUEST_NS	(3600 * BASE_NS_PER_S)

static u64 timeout_ns(const struct assistd_job *job)
{
	return REQUEST_NS;
}

static int ask(const struct assistd_job *job, const char *op, int fd)
{
	const struct assistd_package *package = job->batch->package;
	const char *drive = assist_step_value(&package->def, job->word, "tape_drive");

	assistd_work_say(fd, "%s tape drive %s", op, drive);
	return assistd_work_ask(package->assistd->tape_socket, op,
				json_pack("{s:s,s:s+,s:b}", "drive", drive, "for", "package ",
					  package->def.name, "force", 1), drive, fd);
}

static int claim(const struct assistd_job *job, int fd)
{
	return ask(job, "claim", fd);
}

static int release(const struct assistd_job *job, int fd)
{
	return ask(job, "release", fd);
}

static const struct assistd_work work_up = {
	.stages = 1, .run = claim, .timeout_ns = timeout_ns,
};

static const struct assistd_work work_down = {
	.stages = 1, .run = release, .timeout_ns = timeout_ns,
};

static enum pkg_outcome up(struct assistd_package *package, const struct assistd_step *step)
{
	return assistd_batch_start(package, "tape_drive", &work_up, true);
}

static enum pkg_outcome down(struct assistd_package *package, const struct assistd_step *step)
{
	return package->hopeless ? PKG_TIMEOUT :
	       assistd_batch_start(package, "tape_drive", &work_down, false);
}

const struct assistd_module assistd_module_tape = {
	.type = "tape_drive", .lasting = true, .whole = true, .up = up, .down = down,
};
