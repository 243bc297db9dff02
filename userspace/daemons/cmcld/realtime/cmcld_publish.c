// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_publish.h"

#include <stdio.h>
#include <stdlib.h>

#include "cmcld_admin.h"
#include "cmcld_address.h"
#include "cmcld_attr.h"
#include "cmcld_clients.h"
#include "cmcld_conflict.h"
#include "cmcld_duplicate.h"
#include "cmcld_health.h"
#include "cmcld_hold.h"
#include "cmcld_isolation.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_outage.h"
#include "cmcld_output.h"
#include "cmcld_pet.h"
#include "cmcld_pkg_snapshot.h"
#include "cmcld_power.h"
#include "cmcld_resource.h"
#include "cmcld_runs.h"
#include "cmcld_storage.h"
#include "cmcld_subnet.h"
#include "cmcld_tie.h"
#include "cmcld_wait.h"
#include "cmcld_watchdog.h"

#define SOON_NS		(10 * BASE_NS_PER_MS)
#define REFRESH_NS	BASE_NS_PER_S

struct cmcld_publish {
	int timer;
	bool marked;
	enum cmcld_phase told_phase;
	u64 told_epoch;
};

static enum cmcld_phase phase_of(const struct cmcld *cmcld)
{
	switch (cmcld_member_phase(cmcld)) {
	case MEMBER_PHASE_SEARCHING:
		return CMCLD_SEEKING;
	case MEMBER_PHASE_JOINING:
		return CMCLD_JOINING;
	case MEMBER_PHASE_FORMING:
		return CMCLD_FORMING;
	case MEMBER_PHASE_INSTALLING:
	case MEMBER_PHASE_RECONFIGURING:
		return CMCLD_REFORMING;
	case MEMBER_PHASE_MEMBER:
		return CMCLD_MEMBER;
	case MEMBER_PHASE_LEAVING:
		return CMCLD_LEAVING;
	case MEMBER_PHASE_LEFT:
	case MEMBER_PHASE_EVICTED:
		break;
	}
	return CMCLD_LEFT;
}

static void fill(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct core_view *view = cmcld_member_view(cmcld);

	snapshot->conf = cmcld->conf;
	snapshot->t_ns = base_clock_ns();
	snapshot->installed_ns = cmcld_member_installed_ns(cmcld);
	snapshot->phase = phase_of(cmcld);
	snapshot->self = cmcld->self;
	snapshot->armed = cmcld_pet_armed(cmcld);
	if (cmcld_pet_watchdog(cmcld))
		snapshot->watchdog_s = cmcld_watchdog_seconds(cmcld->watchdog);
	snapshot->assist = cmcld_assist_connected(cmcld->assist);
	snapshot->incarnation = cmcld->incarnation;
	snapshot->late_max_ns = cmcld_pet_late_max_ns(cmcld);
	snapshot->dropped = cmcld_session_dropped(cmcld->session);
	snapshot->qs = cmcld->qs;
	snapshot->refusal = cmcld->refusal;
	if (view)
		snapshot->view = *view;
	cmcld_isolation_snapshot(cmcld, snapshot);
	cmcld_nodes_snapshot(cmcld, snapshot);
	cmcld_power_snapshot(cmcld, snapshot);
	cmcld_conflict_snapshot(cmcld, snapshot);
	cmcld_outage_snapshot(cmcld, snapshot);
	cmcld_health_snapshot(cmcld, snapshot);
	cmcld_duplicate_snapshot(cmcld, snapshot);
	cmcld_subnet_snapshot(cmcld, snapshot);
	cmcld_address_snapshot(cmcld, &snapshot->addresses);
	cmcld_storage_snapshot(cmcld, &snapshot->storages);
	cmcld_pkg_snapshot(cmcld, snapshot);
	cmcld_output_snapshot(cmcld, snapshot);
	cmcld_runs_snapshot(cmcld, snapshot);
	cmcld_admin_snapshot(cmcld, snapshot);
	cmcld_hold_snapshot(cmcld, snapshot);
	cmcld_attr_snapshot(cmcld, snapshot);
	cmcld_resource_snapshot(cmcld, snapshot);
}

static void tell_status(struct cmcld *cmcld, const struct cmcld_snapshot *snapshot)
{
	struct cmcld_publish *publish = cmcld->publish;
	char text[200];
	int size;

	if (snapshot->phase == publish->told_phase &&
	    snapshot->view.epoch == publish->told_epoch)
		return;
	publish->told_phase = snapshot->phase;
	publish->told_epoch = snapshot->view.epoch;
	size = snprintf(text, sizeof(text), "%s %s, epoch %llu, %u members",
			cmcld->conf->cluster.name, cmcld_phase_name(snapshot->phase),
			(unsigned long long)snapshot->view.epoch, snapshot->view.count);
	cmcld_tell(cmcld, CMCLD_TELL_STATUS, 0, text, (size_t)size + 1);
}

void cmcld_publish_now(struct cmcld *cmcld)
{
	struct cmcld_publish *publish = cmcld->publish;
	struct cmcld_snapshot *snapshot = cmcld_snapshot_begin(cmcld->publisher);
	u64 next_ns = snapshot ? REFRESH_NS : SOON_NS;

	cmcld_loop_timer_set(cmcld->loop, publish->timer, base_clock_ns() + next_ns);
	publish->marked = !snapshot;
	if (!snapshot) {
		cmcld_snapshot_outdate(cmcld->publisher);
		return;
	}
	fill(cmcld, snapshot);
	cmcld_wait_look(cmcld, &snapshot->wait);
	cmcld_clients_look(cmcld, snapshot);
	tell_status(cmcld, snapshot);
	cmcld_snapshot_publish(cmcld->publisher, snapshot);
	cmcld_tell(cmcld, CMCLD_TELL_PUBLISHED, 0, "", 0);
}

static void on_timer(void *arg, u64 now_ns)
{
	cmcld_tie_refusal_update(arg);
	cmcld_publish_now(arg);
}

void cmcld_publish_mark(struct cmcld *cmcld)
{
	if (cmcld->publish->marked)
		return;
	cmcld->publish->marked = true;
	cmcld_snapshot_outdate(cmcld->publisher);
	cmcld_loop_timer_set(cmcld->loop, cmcld->publish->timer, base_clock_ns() + SOON_NS);
}

int cmcld_publish_create(struct cmcld *cmcld)
{
	struct cmcld_publish *publish = calloc(1, sizeof(*publish));

	if (!publish)
		return -ENOMEM;
	cmcld->publish = publish;
	publish->told_phase = CMCLD_LEFT;
	publish->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return publish->timer < 0 ? publish->timer : 0;
}

void cmcld_publish_destroy(struct cmcld *cmcld)
{
	free(cmcld->publish);
	cmcld->publish = NULL;
}
