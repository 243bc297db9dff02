// SPDX-License-Identifier: GPL-2.0
/* The operation timing-set. It takes the times of the heartbeats, or those of the safety timer. */
#include "netlink.h"

#include <linux/sched.h>

#include "compat.h"
#include "core_change.h"
#include "instance.h"
#include "recorder.h"
#include "refusal.h"
#include "safety.h"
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

static int timing_request(struct genl_info *info)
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

static int safety_set(struct tocsin *t, u64 timeout_ns, u64 margin_ns)
{
	unsigned long flags;
	u64 now_ns;
	int err;

	if (margin_ns < CORE_TOC_MARGIN_NS_MIN || margin_ns > CORE_TOC_MARGIN_NS_MAX)
		return -EINVAL;
	now_ns = tocsin_lock(t, &flags);
	err = core_safety_set(t->core, timeout_ns, now_ns);
	if (!err) {
		WRITE_ONCE(t->toc_margin_ns, margin_ns);
		tocsin_safety_retime(t);
		if (t->core->armed)
			t->last_pet_ns = now_ns;
	}
	tocsin_recorder_state(t);
	tocsin_unlock(t, flags);
	return err;
}

static int safety_request(struct genl_info *info)
{
	struct tocsin *t = tocsin_of(genl_info_net(info));
	u64 timeout_ns, margin_ns;
	int err;

	if (GENL_REQ_ATTR_CHECK(info, TOCSIN_A_SAFETY_TIMEOUT_NS) ||
	    GENL_REQ_ATTR_CHECK(info, TOCSIN_A_TOC_MARGIN_NS))
		return -EINVAL;
	timeout_ns = nla_get_u64(info->attrs[TOCSIN_A_SAFETY_TIMEOUT_NS]);
	margin_ns = nla_get_u64(info->attrs[TOCSIN_A_TOC_MARGIN_NS]);
	err = tocsin_owner_enter(t, info);
	if (err)
		return err;
	err = safety_set(t, timeout_ns, margin_ns);
	tocsin_record(t, RECORDER_SAFETY_SET, 0, 0, timeout_ns, margin_ns,
		      task_tgid_nr(current), tocsin_record_result(err));
	mutex_unlock(&t->mutex);
	if (err != -EINVAL)
		return tocsin_refuse(info, err);
	GENL_SET_ERR_MSG(info,
			 "safety timeout: 100 ms or the grace to 5 min; margin: 4 ms to 1 min");
	return err;
}

int tocsin_nl_timing_set_doit(struct sk_buff *request, struct genl_info *info)
{
	if (info->attrs[TOCSIN_A_SAFETY_TIMEOUT_NS] && !info->attrs[TOCSIN_A_INTERVAL_NS])
		return safety_request(info);
	return timing_request(info);
}
