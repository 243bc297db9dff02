// SPDX-License-Identifier: GPL-2.0
/*
 * This thread may sleep, starve or hang.  The safety timer resets the node at the end of the lease
 * unless the thread has confirmed that the gates are shut (membership.rst, rule 23).
 */
#include "isolation.h"

#include <linux/kthread.h>
#include <linux/swait.h>
#include <uapi/linux/sched/types.h>

#include "clock.h"
#include "compat.h"
#include "gate_rdma.h"
#include "instance.h"
#include "names.h"
#include "notify.h"
#include "recorder.h"

/* So long after the opening a disk may wait for its transport. */
#define TRANSPORT_WAIT_NS	(30 * NSEC_PER_SEC)

enum stage { STAGE_OPEN, STAGE_DRAINING, STAGE_SHUT, STAGE_OPENING };

/* The longest sleep. */
static const u64 period_ns[] = {
	[STAGE_OPEN] = NSEC_PER_SEC,
	[STAGE_DRAINING] = NSEC_PER_MSEC,
	[STAGE_SHUT] = 25 * NSEC_PER_MSEC,
	[STAGE_OPENING] = 25 * NSEC_PER_MSEC,
};

static const struct sched_attr priority = {
	.size = sizeof(priority),
	.sched_policy = SCHED_FIFO,
	.sched_priority = MAX_RT_PRIO - 1,
};

static DECLARE_SWAIT_QUEUE_HEAD(wakeup);
/* Protects what follows, and all calls of the gates. */
static DEFINE_MUTEX(gates_lock);
static struct task_struct *thread;
static enum stage stage;
static u64 opened_ns;

void tocsin_obstacle_print(const struct tocsin_obstacle *obstacle, char *text, size_t size)
{
	scnprintf(text, size, "%s%s%s", obstacle->device, obstacle->device[0] ? ": " : "",
		  obstacle->reason ?: core_obstacle_reason(obstacle->kind));
}

static void obstacle_publish(struct tocsin *t, const struct tocsin_obstacle *obstacle)
{
	unsigned long flags;

	tocsin_lock(t, &flags);
	t->obstacle = *obstacle;
	tocsin_unlock(t, flags);
}

static struct tocsin_obstacle survey(void)
{
	struct tocsin_obstacle found = { };

	if (COMPAT_GATES) {
		tocsin_packets_survey(&found);
		tocsin_disks_survey(&found);
		tocsin_rdma_survey(&found);
	} else {
		found.kind = CORE_OBSTACLE_KERNEL;
	}
	return found;
}

void tocsin_isolation_foresee(struct tocsin_obstacle *found)
{
	if (!COMPAT_GATES)
		found->kind = CORE_OBSTACLE_KERNEL;
	else if (!READ_ONCE(thread))
		tocsin_packets_foresee(found);
	if (!READ_ONCE(thread))
		tocsin_rdma_survey(found);
}

bool tocsin_isolation_holds_writes(void)
{
	return COMPAT_GATES && tocsin_disks_hold_writes();
}

static void gates_close(struct tocsin *t, struct tocsin_obstacle *found)
{
	static const struct tocsin_obstacle waiting = { .kind = CORE_OBSTACLE_CPUS };

	if (!COMPAT_GATES || stage == STAGE_SHUT)
		return;
	if (stage != STAGE_DRAINING) {
		obstacle_publish(t, &waiting);
		tocsin_disks_close();
		tocsin_packets_close();
		tocsin_rdma_set(true);
		synchronize_rcu_expedited();
	}
	tocsin_rdma_survey(found);
	tocsin_packets_drain(found);
	tocsin_disks_drain(found);
	stage = found->kind ? STAGE_DRAINING : STAGE_SHUT;
}

/* Packets first, because disks on the network need them. */
static void gates_open(bool at_once)
{
	if (!COMPAT_GATES || stage == STAGE_OPEN)
		return;
	if (stage != STAGE_OPENING) {
		tocsin_packets_open();
		tocsin_rdma_set(false);
		opened_ns = tocsin_clock_ns();
	}
	at_once |= tocsin_clock_ns() > opened_ns + TRANSPORT_WAIT_NS;
	stage = tocsin_disks_open(at_once) ? STAGE_OPEN : STAGE_OPENING;
}

static void step(struct tocsin *t)
{
	struct tocsin_obstacle found = survey();
	unsigned long flags;
	bool close;
	u64 now_ns;

	now_ns = tocsin_lock(t, &flags);
	close = core_isolation_advance(t->core, now_ns);
	tocsin_unlock(t, flags);
	/* Gates that cannot save the node stay open: they would hinder its last ballot. */
	if (!close)
		gates_open(false);
	else if (!found.kind)
		gates_close(t, &found);
	now_ns = tocsin_lock(t, &flags);
	t->obstacle = found;
	if (found.kind)
		core_isolation_revoke(t->core);
	else if (stage == STAGE_SHUT)
		core_isolation_confirm(t->core, now_ns);
	t->gates_due_ns = min(core_isolation_due_ns(t->core, now_ns), now_ns + period_ns[stage]);
	tocsin_recorder_state(t);
	tocsin_unlock(t, flags);
}

static void sleep_until_due(struct tocsin *t)
{
	DECLARE_SWAITQUEUE(wait);
	u64 due_ns, now_ns;
	ktime_t time;

	prepare_to_swait_exclusive(&wakeup, &wait, TASK_IDLE);
	due_ns = READ_ONCE(t->gates_due_ns);
	now_ns = tocsin_clock_ns();
	if (due_ns > now_ns && !kthread_should_stop()) {
		/* A little short, because the timer's clock may be slewed. */
		time = ns_to_ktime((due_ns - now_ns) / 8 * 7 + 100 * NSEC_PER_USEC);
		schedule_hrtimeout(&time, HRTIMER_MODE_REL_HARD);
	}
	finish_swait(&wakeup, &wait);
}

static int run(void *data)
{
	struct tocsin *t = data;

	while (!kthread_should_stop()) {
		mutex_lock(&gates_lock);
		step(t);
		mutex_unlock(&gates_lock);
		local_bh_disable();
		tocsin_notify_flush(t);
		local_bh_enable();
		sleep_until_due(t);
	}
	return 0;
}

void tocsin_isolation_wake(void)
{
	swake_up_one(&wakeup);
}

static int gates_init(void)
{
	int err;

	if (!COMPAT_GATES)
		return 0;
	err = tocsin_packets_init();
	if (err)
		return err;
	err = tocsin_disks_init();
	if (err)
		tocsin_packets_exit();
	return err;
}

static void gates_exit(void)
{
	if (!COMPAT_GATES)
		return;
	gates_open(true);
	tocsin_disks_exit();
	tocsin_packets_exit();
}

static int start(void)
{
	struct task_struct *task;
	int err = gates_init();

	if (err)
		return err;
	task = kthread_create(run, tocsin_initial, "tocsin-gates");
	if (IS_ERR(task)) {
		gates_exit();
		return PTR_ERR(task);
	}
	sched_setattr_nocheck(task, &priority);
	wake_up_process(task);
	WRITE_ONCE(thread, task);
	return 0;
}

static int exempt_set(const struct tocsin_exempt *exempt)
{
	struct tocsin_obstacle found;
	int err;

	if (stage == STAGE_DRAINING || stage == STAGE_SHUT)
		return -EAGAIN;
	if (COMPAT_GATES) {
		err = tocsin_disks_exempt(exempt);
		if (err)
			return err;
		tocsin_packets_exempt(exempt);
	}
	found = survey();
	obstacle_publish(tocsin_initial, &found);
	return 0;
}

int tocsin_isolation_prepare(const struct tocsin_exempt *exempt)
{
	int err;

	mutex_lock(&gates_lock);
	err = thread ? 0 : start();
	if (!err)
		err = exempt_set(exempt);
	mutex_unlock(&gates_lock);
	return err;
}

/* An armed instance holds the module, so no isolation ends here. */
void tocsin_isolation_uninit(void)
{
	if (!thread)
		return;
	kthread_stop(thread);
	gates_exit();
}
