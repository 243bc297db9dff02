// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_disarm.h"

#include <base/base_pause.h>

#include "cmcld_held.h"
#include "cmcld_log.h"
#include "cmcld_mode.h"
#include "cmcld_pet.h"
#include "cmcld_pkg.h"
#include "wire.h"

/*
 * The others start at once what a node that disarmed has run.  So with something
 * still running here it stays armed: whoever is out then is out by a TOC.
 */
static int disarm_checked(struct cmcld *cmcld, bool force)
{
	char why[CMCLD_REPLY_TEXT_MAX];

	if (cmcld_held_check(cmcld, why) == CMCLD_HELD_IN_USE) {
		cmcld_log(LOG_CRIT, "Cannot disarm the safety timer: %s", why);
		return -EBUSY;
	}
	if (!cmcld_pkg_active(cmcld))
		return cmcld_kernel_disarm(cmcld->kernel, force);
	cmcld_log(LOG_CRIT, "Cannot disarm the safety timer: a package still runs on this node. "
		  "Halt it, then halt the node again.");
	return -EBUSY;
}

static int ended(struct cmcld *cmcld, int err)
{
	/* Not armed any more is what the membership wanted, too. */
	if (!err || (err == -EPERM && cmcld_pet_armed(cmcld)))
		cmcld_pet_end(cmcld);
	/* The gates may have opened since the last look, and detached packages must go on. */
	if (!err)
		base_pause_set(false);
	cmcld_event("disarmed", "result=%d", err);
	return err;
}

int cmcld_disarm(struct cmcld *cmcld, bool force)
{
	cmcld_mode_leave(cmcld);
	return ended(cmcld, disarm_checked(cmcld, force));
}

int cmcld_resign(struct cmcld *cmcld)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	if (!cmcld_mode_idle(cmcld))
		return cmcld_kernel_resign(cmcld->kernel);
	for (u16 i = 0; i < cluster->node_count; i++)
		if (cluster->node[i].id != cmcld->self)
			cmcld_kernel_notes_add(cmcld->kernel, cluster->node[i].id, CORE_HB_RESIGNS);
	cmcld_mode_leave(cmcld);
	return ended(cmcld, cmcld_kernel_resign(cmcld->kernel));
}

int cmcld_disarm_purged(struct cmcld *cmcld)
{
	return ended(cmcld, cmcld_kernel_purge_end(cmcld->kernel));
}
