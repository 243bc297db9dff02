// SPDX-License-Identifier: GPL-2.0-or-later
#include "assist_storage.h"
#include "assist_tail.h"

u16 assist_storage_item(const struct conf_storage_kind *kind, u16 position)
{
	return position < kind->checked.count ? kind->checked.first + position :
	       ASSIST_STORAGE_ITEMS;
}

bool assist_storage_up(const struct assist_storage *storage, u16 item)
{
	return item < ASSIST_STORAGE_ITEMS && storage->up[item / 8] >> item % 8 & 1;
}

void assist_storage_up_set(struct assist_storage *storage, u16 item)
{
	storage->up[item / 8] |= (u8)(1U << item % 8);
}

void assist_storage_clean(struct assist_storage *storage)
{
	size_t length;

	storage->why[sizeof(storage->why) - 1] = '\0';
	length = strlen(assist_field_clean(storage->why));
	memset(storage->why + length, 0, sizeof(storage->why) - length);
}
