// SPDX-License-Identifier: GPL-2.0
/* The operations gates-set, isolation-set, resign and purge-end. */
#include "netlink.h"

#include <linux/sched.h>
#include <linux/slab.h>

#include "compat.h"
#include "instance.h"
#include "isolation.h"
#include "recorder.h"
#include "refusal.h"

static int exemption_add(struct tocsin_exempt *exempt, const struct nlattr *attr)
{
	struct core_gate_rules *rules = &exempt->rules;
	struct core_gate_address *address;

	switch (nla_type(attr)) {
	case TOCSIN_A_GATE_ADDRESS:
		if (rules->address_count == CORE_GATE_ADDRESSES_MAX)
			return -E2BIG;
		if (nla_len(attr) != 4 && nla_len(attr) != 16)
			return -EINVAL;
		address = &rules->address[rules->address_count++];
		address->size = nla_memcpy(address->bytes, attr, sizeof(address->bytes));
		break;
	case TOCSIN_A_GATE_PORT:
		if (rules->port_count == CORE_GATE_PORTS_MAX)
			return -E2BIG;
		rules->port[rules->port_count++] = nla_get_u16(attr);
		break;
	case TOCSIN_A_GATE_SERVER_PORT:
		rules->server_port = nla_get_u16(attr);
		break;
	case TOCSIN_A_GATE_DISK:
		if (exempt->disk_count == CORE_GATE_DISKS_MAX)
			return -E2BIG;
		nla_strscpy(exempt->disk[exempt->disk_count++], attr, CORE_GATE_NAME_SIZE);
		break;
	}
	return 0;
}

static int gates_set(struct tocsin *t, struct genl_info *info, struct tocsin_exempt *exempt)
{
	const struct nlattr *attr;
	int left, err;

	nlmsg_for_each_attr(attr, info->nlhdr, GENL_HDRLEN, left) {
		err = exemption_add(exempt, attr);
		if (err)
			return err;
	}
	exempt->rules.heartbeat_port = t->port;
	err = tocsin_isolation_prepare(exempt);
	if (!err)
		WRITE_ONCE(t->gates_set, true);
	return err;
}

int tocsin_nl_gates_set_doit(struct sk_buff *request, struct genl_info *info)
{
	struct tocsin *t = tocsin_of(genl_info_net(info));
	struct tocsin_exempt *exempt;
	int err;

	err = tocsin_owner_enter(t, info);
	if (err)
		return err;
	mutex_unlock(&t->mutex);
	if (t != tocsin_initial)
		return tocsin_refuse(info, -EOPNOTSUPP);
	exempt = kzalloc(sizeof(*exempt), GFP_KERNEL);
	if (!exempt)
		return -ENOMEM;
	err = gates_set(t, info, exempt);
	tocsin_record(t, RECORDER_GATES_SET, 0, 0, exempt->rules.address_count, exempt->disk_count,
		      task_tgid_nr(current), tocsin_record_result(err));
	kfree(exempt);
	return tocsin_refuse(info, err);
}

int tocsin_nl_isolation_set_doit(struct sk_buff *request, struct genl_info *info)
{
	struct tocsin *t = tocsin_of(genl_info_net(info));
	u64 timeout_ns, now_ns;
	unsigned long flags;
	int err;
	u8 mode;

	if (GENL_REQ_ATTR_CHECK(info, TOCSIN_A_ISOLATION_TIMEOUT_NS) ||
	    GENL_REQ_ATTR_CHECK(info, TOCSIN_A_ISOLATION_MODE))
		return -EINVAL;
	timeout_ns = nla_get_u64(info->attrs[TOCSIN_A_ISOLATION_TIMEOUT_NS]);
	mode = nla_get_u8(info->attrs[TOCSIN_A_ISOLATION_MODE]);
	err = tocsin_owner_enter(t, info);
	if (err)
		return err;
	now_ns = tocsin_lock(t, &flags);
	if (timeout_ns && !READ_ONCE(t->gates_set))
		err = -ENOENT;
	else
		err = core_isolation_set(t->core, timeout_ns, mode, now_ns);
	tocsin_unlock(t, flags);
	tocsin_record(t, RECORDER_ISOLATION_SET, 0, 0, timeout_ns, mode, task_tgid_nr(current),
		      tocsin_record_result(err));
	mutex_unlock(&t->mutex);
	return tocsin_refuse(info, err);
}

/* Only behind shut gates does a look at the disks prove anything. */
static int purge_end(struct tocsin *t)
{
	if (READ_ONCE(t->core->isolation.state) != CORE_ISOLATION_PURGING)
		return -EBUSY;
	return tocsin_isolation_holds_writes() ? -EIO : tocsin_resign(t, true);
}

static int resign(struct genl_info *info, bool purged)
{
	struct tocsin *t = tocsin_of(genl_info_net(info));
	int err;

	err = tocsin_owner_enter(t, info);
	if (err)
		return err;
	err = purged ? purge_end(t) : tocsin_resign(t, false);
	tocsin_record(t, RECORDER_DISARM, 0, 0, false, 0, task_tgid_nr(current),
		      tocsin_record_result(err));
	mutex_unlock(&t->mutex);
	return tocsin_refuse(info, err);
}

int tocsin_nl_resign_doit(struct sk_buff *request, struct genl_info *info)
{
	return resign(info, false);
}

int tocsin_nl_purge_end_doit(struct sk_buff *request, struct genl_info *info)
{
	return resign(info, true);
}
