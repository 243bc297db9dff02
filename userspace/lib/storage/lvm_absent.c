// SPDX-License-Identifier: GPL-2.0-or-later
#include "lvm.h"

/* A disk that is back has a device, though LVM keeps it marked as missing. */
unsigned int lvm_vg_absent(const struct lvm_vg *vg, char *text, size_t size)
{
	const char *uuid = "";
	unsigned int count = 0;

	for (unsigned int i = 0; i < vg->pv_count; i++)
		if (vg->pv[i].name[0] != '/' && !count++)
			uuid = vg->pv[i].uuid;
	base_str_print(text, size, "%u of its %u disks %s missing%s%s%s", count, vg->pv_count,
		       count == 1 ? "is" : "are", *uuid ? " (PV UUID " : "", uuid,
		       !*uuid ? "" : count == 1 ? ")" : " ...)");
	return count;
}
