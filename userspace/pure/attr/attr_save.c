// SPDX-License-Identifier: GPL-2.0-or-later
/* Every member saves the durable attributes after each change, and once in each view. */
#include "attr_private.h"

static bool is_wanted(const struct attr *attr)
{
	return attr->open && attr->view.epoch && attr->dirty && !attr->saving;
}

void attr_save_settle(struct attr *attr)
{
	if (is_wanted(attr))
		attr_wake(attr, attr->save_ns);
}

void attr_save_begin(struct attr *attr)
{
	struct attr_action *action;

	if (!is_wanted(attr) || attr->now_ns < attr->save_ns)
		return;
	attr->file_count = 0;
	for (u16 n = 0; n < ATTR_SLOTS; n++)
		if (attr_at(attr, n) && attr->slot[n].entry.durable)
			attr_record_encode(&attr->slot[n], attr->file[++attr->file_count]);
	attr->stamp = (struct attr_stamp){ attr->view.epoch, attr->version };
	attr->dirty = false;
	attr->saving = true;
	action = attr_act(attr, ATTR_SAVE);
	action->file = attr->file;
	action->size = attr_file_seal(attr);
}

u64 attr_saved_version(const struct attr *attr)
{
	return attr->open && !attr->dirty && !attr->saving ? attr->version : attr->on_disk;
}

void attr_saved_tell(struct attr *attr, u16 node)
{
	attr_send(attr, node, &(struct attr_message){
		.type = ATTR_MSG_SAVED, .stamp.version = attr_saved_version(attr) });
}

void attr_save_ended(struct attr *attr, bool ok)
{
	attr->saving = false;
	if (!ok) {
		attr->dirty = true;
		attr->save_ns = attr->now_ns + ATTR_SAVE_AGAIN_NS;
		return;
	}
	attr->on_disk = attr->stamp.version;
	for (u16 i = 0; i < attr->view.count; i++)
		attr_saved_tell(attr, attr->view.member[i].id);
}
