// SPDX-License-Identifier: GPL-2.0
/* The operation notes-set. */
#include "netlink.h"

#include "compat.h"
#include "core_change.h"
#include "instance.h"
#include "refusal.h"

int tocsin_nl_notes_set_doit(struct sk_buff *request, struct genl_info *info)
{
	struct tocsin *t = tocsin_of(genl_info_net(info));
	unsigned long flags;
	int err;

	if (GENL_REQ_ATTR_CHECK(info, TOCSIN_A_TARGET) ||
	    GENL_REQ_ATTR_CHECK(info, TOCSIN_A_NOTES))
		return -EINVAL;
	err = tocsin_owner_enter(t, info);
	if (err)
		return err;
	tocsin_lock(t, &flags);
	err = core_notes_set(t->core, nla_get_u16(info->attrs[TOCSIN_A_TARGET]),
			     nla_get_u16(info->attrs[TOCSIN_A_NOTES]));
	tocsin_unlock(t, flags);
	mutex_unlock(&t->mutex);
	return tocsin_refuse(info, err);
}
