// SPDX-License-Identifier: GPL-2.0-or-later
/* Tape drives and libraries: cmtaped sees to it that they are this node's alone. */
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_work.h"

#include <base/base.h>

static int ask(const struct assistd_job *job, int fd)
{
	const struct assistd_package *package = job->batch->package;
	const char *drive = assist_step_value(&package->def, job->word, "tape_drive");
	const char *op = job->batch->up ? "claim" : "release";

	assistd_work_say(fd, "%s tape drive %s", op, drive);
	return assistd_work_ask(package->assistd->tape_socket, op,
				utf8_pack("{s:s,s:s+,s:b}", "drive", drive, "for", "package ",
					  package->def.name, "force", 1), drive, fd);
}

const struct assistd_module assistd_module_tape = {
	.type = "tape_drive", .lasting = true, .whole = true,
	.work = &(const struct assistd_work){ .stages = 1, .run = ask },
	.up = assistd_batch_up, .down = assistd_batch_down,
};
