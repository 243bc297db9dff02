// SPDX-License-Identifier: GPL-2.0-or-later
/* Prepare a start. Failures are not reported: the start does whatever was not prepared. */
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_parked.h"
#include "cmsrvassistd_primary.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_rival.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_table.h"

static bool is_prepared(const struct assistd_package *package,
			const struct assist_message *message, const void *bytes, size_t length)
{
	const size_t head = sizeof(message->head);

	return package->prepared && package->run == message->head.run &&
	       package->message_length == length &&
	       !memcmp((const u8 *)package->message + head, (const u8 *)bytes + head,
		       length - head);
}

/* The first steps of a start, unless they would have to wait or to run a stop command. */
static bool clear(struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	if (!assistd_cgroup_empty(path) || assistd_notes_exist(package))
		return false;
	return assistd_module_left.up(package, NULL) == PKG_OK &&
	       assistd_module_leftover.up(package, NULL) == PKG_OK;
}

void assistd_prepare(struct assistd *assistd, const struct assist_message *message,
		     const void *bytes, size_t length)
{
	struct assistd_package *package = assistd_package_find(assistd, message->package.name);

	if (package) {
		if (package->phase != ASSISTD_IDLE || is_prepared(package, message, bytes, length))
			return;
		assistd_prepare_end(package);
	}
	package = assistd_package_take(assistd, message, bytes, length);
	if (!package || package->fault[0])
		return;
	assistd_primary_claim(package);
	if (!clear(package))
		return;
	memset(package->restarts, 0, sizeof(package->restarts));
	for (u16 i = 0; i < package->step_count; i++)
		if (package->step[i].module->prepare)
			package->step[i].module->prepare(package, &package->step[i]);
	assistd_source_prepare(package);
	package->prepared = true;
	assistd_rival_listen(assistd);
	assistd_record(package, "prepared", "%s", "");
}

bool assistd_prepare_take(struct assistd_package *package, const struct assist_message *message,
			  const void *bytes, size_t length)
{
	if (!is_prepared(package, message, bytes, length)) {
		assistd_prepare_end(package);
		return false;
	}
	/* The state file has this message, and must have a START. */
	memcpy(package->message, bytes, sizeof(message->head));
	package->slot = message->head.slot;
	return true;
}

void assistd_prepare_end(struct assistd_package *package)
{
	if (!package->prepared)
		return;
	package->prepared = false;
	assistd_parked_end(package);
	assistd_source_unprepare(package);
	if (package->phase != ASSISTD_IDLE)
		return;
	assistd_rival_listen(package->assistd);
	assistd_record(package, "unprepared", "%s", "");
}
