// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/lvm lib/child lib/base lib/jsontext kmod/core
// libs: -ljansson -lgnutls
/* Any bytes as a report of LVM or of device-mapper; the first one chooses. */
#include <stdlib.h>

#include <tocsin/lvm.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	struct lvm_vgs vgs;
	struct lvm_lvs lvs;
	struct lvm_dms dms;
	char *text;

	if (!size)
		return 0;
	text = calloc(1, size);
	memcpy(text, data + 1, size - 1);
	switch (*data % 3) {
	case 0:
		if (!lvm_vgs_parse(text, size - 1, &vgs))
			for (unsigned int i = 0; i < vgs.count; i++)
				if (!vgs.vg[i].pv_count || vgs.vg[i].missing > vgs.vg[i].pv_count)
					abort();
		lvm_vgs_free(&vgs);
		break;
	case 1:
		lvm_lvs_parse(text, size - 1, &lvs);
		lvm_lvs_free(&lvs);
		break;
	default:
		if (!lvm_dms_parse(text, &dms))
			for (unsigned int i = 0; i < dms.count; i++)
				if (strlen(dms.dm[i].vg_uuid) != 32)
					abort();
		lvm_dms_free(&dms);
	}
	free(text);
	return 0;
}
