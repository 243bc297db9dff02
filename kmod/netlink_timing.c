// SPDX-License-Identifier: GPL-2.0
/* The operation timing-set. */
#include "netlink.h"

#include <linux/sched.h>

#include "compat.h"
#include "core_change.h"
#include "instance.h"
#include "recorder.h"
#include "refusal.h"
#include "timers.h"

static int timing_set(struct tocsin *t, u64 interval_ns, u64 timeout_ns)
{
	bool faster = interval_ns < t->core->config.interval_ns;
	unsigned long flags;
	u64 now_ns;
	int err;

	now_ns = tocsin_lock(t, &flags);
	err = core_timing_set(t->core, interval_ns, timeout_ns, now_ns);
	tocsin_recorder_state(t);
	tocsin_unlock(t, flags);
	if (!err && faster)
		tocsin_timers_hurry(t);
	return err;
}

int tocsin_nl_timing_set_doit(struct sk_buff *request, struct genl_info *info)
{
	struct tocsin *t = tocsin_of(genl_info_net(info));
	u64 interval_ns, timeout_ns;
	int err;

	if (GENL_REQ_ATTR_CHECK(info, TOCSIN_A_INTERVAL_NS) ||
	    GENL_REQ_ATTR_CHECK(info, TOCSIN_A_MEMBER_TIMEOUT_NS))
		return -EINVAL;
	interval_ns = nla_get_u64(info->attrs[TOCSIN_A_INTERVAL_NS]);
	timeout_ns = nla_get_u64(info->attrs[TOCSIN_A_MEMBER_TIMEOUT_NS]);
	err = tocsin_owner_enter(t, info);
	if (err)
		return err;
	err = timing_set(t, interval_ns, timeout_ns);
	tocsin_record(t, RECORDER_TIMING_SET, 0, 0, interval_ns, timeout_ns,
		      task_tgid_nr(current), tocsin_record_result(err));
	mutex_unlock(&t->mutex);
	return tocsin_refuse(info, err);
}
