// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_health.h"

#include <stdlib.h>

#include <base/base_space.h>
#include <pkg/pkg_withdraw.h>

#include "cmcld_held.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_roll.h"

#define LOOK_NS		(500 * BASE_NS_PER_MS)
/* A change of members that takes this much longer than MEMBER_TIMEOUT is stuck. */
#define STUCK_NS	(2 * BASE_NS_PER_S)
#define RESTART_NS	(20 * BASE_NS_PER_S)

/**
 * struct cmcld_health
 * @error, @trials: of cmcld_disk_health(), at the last look
 * @settled_ns: when no change of members was last seen
 * @restart_ns: see restart_if_read_only()
 * @faulty: by id; the node has been logged as unable to write
 */
struct cmcld_health {
	int timer;
	int error;
	u64 trials;
	u64 settled_ns;
	u64 restart_ns;
	bool faulty[CORE_NODE_ID_MAX + 1];
};

/* Return: NULL if node @id can write. */
static const char *fault_of(const struct cmcld *cmcld, u16 id)
{
	enum member_disk_state state = member_disk_state(cmcld_member_library(cmcld), id);

	if (state == MEMBER_DISK_WORKS)
		return NULL;
	if (state == MEMBER_DISK_HANGS)
		return "the disk does not answer";
	return id == cmcld->self ? strerror(-cmcld->health->error) :
				   "the disk is read-only or has failed";
}

static void changes_log(struct cmcld *cmcld)
{
	for (u16 i = 0; i < cmcld->conf->cluster.node_count; i++) {
		const struct conf_node *node = &cmcld->conf->cluster.node[i];
		const char *fault = fault_of(cmcld, node->id);

		if (cmcld->health->faulty[node->id] == !!fault)
			continue;
		cmcld->health->faulty[node->id] = fault;
		cmcld_publish_mark(cmcld);
		if (!fault) {
			cmcld_log(LOG_NOTICE, "Node %s can write to " BASE_SPACE_STATE " again",
				  node->name);
			continue;
		}
		cmcld_log(LOG_ERR, "Node %s cannot write to " BASE_SPACE_STATE ": %s. It cannot "
			  "vote until that is repaired.", node->name, fault);
		cmcld_event("disk-failed", "peer=%s", node->name);
	}
}

static void packages_weigh(struct cmcld *cmcld, struct member_health *told)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	struct pkg *pkg = cmcld_pkg_library(cmcld);
	char why[CMCLD_REPLY_TEXT_MAX];

	for (u16 i = 0; view && i < view->count; i++) {
		u16 id = view->member[i].id;
		enum member_disk_state disk = member_disk_state(cmcld_member_library(cmcld), id);

		pkg_withdraw_expect(pkg, id, disk != MEMBER_DISK_WORKS, disk == MEMBER_DISK_HANGS);
	}
	told->dispensable = view && pkg_withdraw_harmless(pkg);
	told->pinned = told->disk && cmcld_held_check(cmcld, why) == CMCLD_HELD_IN_USE;
}

/*
 * The unit has a mount namespace of its own.  A mount that was read-only at its start stays so
 * there after "mount -o remount,rw".  A node without a good trial has taken part in nothing.
 */
static void restart_if_read_only(struct cmcld *cmcld, u64 now_ns)
{
	struct cmcld_health *health = cmcld->health;

	if (health->trials || health->error != -EROFS || now_ns < health->restart_ns ||
	    cmcld_member_left(cmcld))
		return;
	health->restart_ns = CMCLD_NEVER;
	cmcld_log(LOG_INFO, "cmcld restarts to see whether " BASE_SPACE_STATE " was remounted");
	cmcld_tell(cmcld, CMCLD_TELL_LEFT, false, "", 0);
}

static bool members_change(const struct cmcld *cmcld)
{
	enum member_phase phase = cmcld_member_phase(cmcld);

	return phase == MEMBER_PHASE_RECONFIGURING || phase == MEMBER_PHASE_LEAVING;
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_health *health = cmcld->health;
	struct member_event event = { .type = MEMBER_EVENT_HEALTH };
	u64 trials = health->trials;

	cmcld_loop_timer_set(cmcld->loop, health->timer, now_ns + LOOK_NS);
	health->error = cmcld_disk_health(cmcld->disk, now_ns, &health->trials);
	if (health->error)
		event.health.disk = health->error == -ETIME ? MEMBER_DISK_HANGS : MEMBER_DISK_FAILS;
	event.health.written = health->trials != trials;
	event.health.provable = health->error && cmcld_roll_provable(cmcld);
	packages_weigh(cmcld, &event.health);
	cmcld_member_event(cmcld, &event);
	changes_log(cmcld);
	restart_if_read_only(cmcld, now_ns);
	if (!members_change(cmcld))
		health->settled_ns = now_ns;
}

bool cmcld_health_writes(const struct cmcld *cmcld)
{
	const struct cmcld_health *health = cmcld->health;

	return health->trials && !health->error && health->restart_ns != CMCLD_NEVER;
}

bool cmcld_health_waits(const struct cmcld *cmcld, struct cmcld_wait *wait)
{
	const char *fault = fault_of(cmcld, cmcld->self);

	if (!fault)
		return false;
	base_str_print(wait->what, sizeof(wait->what), BASE_SPACE_STATE " to become writable (%s)",
		       fault);
	base_str_print(wait->remedy, sizeof(wait->remedy), "repair that file system; the node then "
		       "joins by itself");
	return true;
}

void cmcld_health_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;
	u64 limit_ns = cluster->member_timeout_ns + STUCK_NS;

	for (u16 i = 0; i < cluster->node_count; i++)
		base_str_print(snapshot->node[i].disk_fault, sizeof(snapshot->node[i].disk_fault),
			       "%s", fault_of(cmcld, cluster->node[i].id) ?: "");
	snapshot->votes_lack = member_votes_lack(cmcld_member_library(cmcld));
	snapshot->overdue = member_power_blocked(cmcld_member_library(cmcld)) ||
			    (members_change(cmcld) &&
			     snapshot->t_ns > cmcld->health->settled_ns + limit_ns &&
			     snapshot->t_ns > snapshot->installed_ns + limit_ns);
	/* A stall would end the request to leave, although this node goes on leaving. */
	snapshot->stuck = snapshot->overdue && cmcld_member_phase(cmcld) != MEMBER_PHASE_LEAVING;
	snapshot->stalled |= snapshot->stuck;
}

int cmcld_health_create(struct cmcld *cmcld)
{
	cmcld->health = calloc(1, sizeof(*cmcld->health));
	if (!cmcld->health)
		return -ENOMEM;
	cmcld->health->restart_ns = base_clock_ns() + RESTART_NS;
	cmcld->health->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (cmcld->health->timer < 0)
		return cmcld->health->timer;
	cmcld_loop_timer_set(cmcld->loop, cmcld->health->timer, base_clock_ns());
	return 0;
}

void cmcld_health_destroy(struct cmcld *cmcld)
{
	free(cmcld->health);
	cmcld->health = NULL;
}
