/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the status and the disk gate say about the reservation of the group pg. */
#ifndef LVMD_RESERVED_H
#define LVMD_RESERVED_H

#include "lvmd_peers.h"
#include "lvmd_state.h"

#include <storage/scsi_attribute.h>

WORLD struct fake_path *path_of(const char *name)
{
	return &scsi->path[fake_nexus(scsi, name)];
}

/* Of pg; its note is in said. */
WORLD bool reservation_is(const char *expected)
{
	const json_t *vg;
	json_t *status;
	bool is;

	assert_int_equal(ask_for("status", NULL, &status), 0);
	vg = json_array_get(json_object_get(status, "vgs"), 0);
	is = !strcmp(json_string_value(json_object_get(vg, "reservation")), expected);
	snprintf(said, sizeof(said), "%s", json_string_value(json_object_get(vg, "note")) ?: "");
	json_decref(status);
	return is;
}

WORLD void group_up(void)
{
	daemon_start();
	assert_int_equal(aware_vg("pg", true), 0);
	assert_int_equal(activate_vg("pg"), 0);
}

WORLD bool gate_is(const char *disk, const char *word)
{
	char directory[BASE_PATH_MAX], text[16];

	base_str_print(directory, sizeof(directory), "%s/class/block/%s", options.sys, disk);
	/* Unlike the real attribute, this file is empty for a moment whenever cmlvmd writes it. */
	until((scsi_attribute_read(directory, "tocsin_gate", text, sizeof(text)), *text));
	return !strcmp(text, word);
}

WORLD int world_make_with_peers(void **state)
{
	world_make(state);
	peers_start();
	return 0;
}

#endif
