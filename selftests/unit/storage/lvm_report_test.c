// SPDX-License-Identifier: GPL-2.0-or-later
/* Reports as lvm2 2.03.16 writes them. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <storage/lvm.h>

#define PV(name, missing, vg, uuid, more) \
	"{\"pv_name\":\"" name "\", \"pv_major\":\"8\", \"pv_minor\":\"16\", " \
	"\"pv_missing\":\"" missing "\", \"vg_name\":\"" vg "\", \"vg_uuid\":\"" uuid "\"" \
	more "}"
#define REPORT(kind, rows) \
	"  {\n      \"report\": [\n {\n \"" kind "\": [\n" rows "\n ]\n }\n ]\n }\n"

static void groups_with_their_disks(void **state)
{
	static const char text[] = REPORT("pv",
		PV("/dev/sdb", "", "vg-a", "YWoHo1-OyzG", ", \"vg_systemid\":\"n1\", "
		   "\"vg_size\":\"107369988096B\", "
		   "\"vg_tags\":\"x,tocsin=01,y\", \"vg_autoactivation\":\"enabled\"") ","
		PV("/dev/sdz", "", "", "", "") ","
		PV("[unknown]", "missing", "vg-a", "YWoHo1-OyzG", ", \"vg_systemid\":\"n1\", "
		   "\"vg_size\":\"107369988096B\", "
		   "\"vg_tags\":\"x,tocsin=01,y\"") ","
		PV("/dev/sdc", "", "vg-a", "other-uuid", ", \"vg_autoactivation\":\"\""));
	struct lvm_vgs vgs;

	assert_int_equal(lvm_vgs_parse(text, strlen(text), &vgs), 0);
	assert_int_equal(vgs.count, 2);
	assert_string_equal(vgs.vg[0].name, "vg-a");
	assert_string_equal(vgs.vg[0].system_id, "n1");
	assert_int_equal(vgs.vg[0].bytes, 107369988096);
	assert_int_equal(vgs.vg[0].pv_count, 2);
	assert_int_equal(vgs.vg[0].missing, 1);
	assert_int_equal(vgs.vg[0].pv[0].minor, 16);
	assert_true(lvm_vg_has_tag(&vgs.vg[0], "tocsin=01"));
	assert_true(lvm_vg_has_tag(&vgs.vg[0], "y"));
	assert_false(lvm_vg_has_tag(&vgs.vg[0], "tocsin"));
	assert_false(lvm_vg_has_tag(&vgs.vg[0], "ocsin=01"));
	assert_string_equal(vgs.vg[1].uuid, "other-uuid");
	assert_false(vgs.vg[1].autoactivation);
	lvm_vgs_free(&vgs);
}

static void volumes(void **state)
{
	static const char text[] = REPORT("lv",
		"{\"lv_name\":\"data\", \"lv_path\":\"/dev/vg/data\", \"lv_active\":\"active\","
		" \"lv_skip_activation\":\"\", \"segtype\":\"linear\"},"
		"{\"lv_name\":\"data\", \"lv_path\":\"/dev/vg/data\", \"lv_active\":\"active\","
		" \"lv_skip_activation\":\"\", \"segtype\":\"striped\"},"
		"{\"lv_name\":\"snap\", \"lv_path\":\"/dev/vg/snap\", \"lv_active\":\"\","
		" \"lv_skip_activation\":\"skip activation\", \"segtype\":\"thin\"},"
		"{\"lv_name\":\"unused\", \"lv_active\":\"\", \"segtype\":\"cache-pool\"}");
	struct lvm_lvs lvs;

	assert_int_equal(lvm_lvs_parse(text, strlen(text), &lvs), 0);
	assert_int_equal(lvs.count, 3);
	assert_true(lvs.lv[2].skipped);
	assert_true(lvs.lv[0].active && !lvs.lv[0].skipped);
	assert_true(!lvs.lv[1].active && lvs.lv[1].skipped);
	assert_string_equal(lvs.lv[1].path, "/dev/vg/snap");
	lvm_lvs_free(&lvs);
}

static void no_reports(void **state)
{
	static const char *const texts[] = { "", "{", "[]", "{\"report\": 3}", "null",
					     "{\"report\": [{\"pv\": [7]}]}" };
	struct lvm_vgs vgs;

	for (unsigned int i = 0; i < sizeof(texts) / sizeof(*texts); i++) {
		assert_int_equal(lvm_vgs_parse(texts[i], strlen(texts[i]), &vgs), -EPROTO);
		lvm_vgs_free(&vgs);
	}
	assert_int_equal(lvm_vgs_parse(REPORT("pv", ""), strlen(REPORT("pv", "")), &vgs), 0);
	assert_int_equal(vgs.count, 0);
}

#define VG	"YWoHo1OyzGtnWH70IUeTScq6Os74r6w4"
#define LV	"U8y70TcIMvnnDxXxZYZLjfjJvLmB43Au"

static void devices_of_the_kernel(void **state)
{
	static const char text[] =
		"LVM-" VG LV "/vg--a-data--x/vg-a/data-x//253/3/1/Writeable\n"
		"LVM-" VG LV "-tpool/vg--a-pool-tpool/vg-a/pool/tpool/253/4/0/Read-only\n"
		"mpath-360/mpatha////253/0/1/Writeable\n"
		"No devices found\n";
	struct lvm_vg vg = { .uuid = "YWoHo1-OyzG-tnWH-70IU-eTSc-q6Os-74r6w4" };
	struct lvm_dms dms;

	assert_int_equal(lvm_dms_parse(text, &dms), 0);
	assert_int_equal(dms.count, 2);
	assert_string_equal(dms.dm[0].name, "vg--a-data--x");
	assert_string_equal(dms.dm[0].lv, "data-x");
	assert_int_equal(dms.dm[0].open, 1);
	assert_int_equal(dms.dm[0].minor, 3);
	assert_false(dms.dm[0].part || dms.dm[0].read_only);
	assert_true(dms.dm[1].part && dms.dm[1].read_only);
	assert_true(lvm_dm_is_of(&dms.dm[0], &vg));
	vg.uuid[3] = 'x';
	assert_false(lvm_dm_is_of(&dms.dm[0], &vg));
	vg.uuid[0] = '\0';
	assert_false(lvm_dm_is_of(&dms.dm[0], &vg));
	lvm_dms_free(&dms);
}

/* Each has the UUID of a volume, without a suffix. */
static void parts_by_name(void **state)
{
	static const char text[] =
		"LVM-" VG LV "/t-r1_rimage_0/t/r1_rimage_0//254/33/1/Writeable\n"
		"LVM-" VG LV "/t-r1_rmeta_0/t/r1_rmeta_0//254/32/1/Writeable\n"
		"LVM-" VG LV "/t-i_rimage_0_imeta/t/i_rimage_0_imeta//254/65/1/Writeable\n"
		"LVM-" VG LV "/t-mir_mimage_1/t/mir_mimage_1//254/18/1/Writeable\n"
		"LVM-" VG LV "/t-mir_mlog/t/mir_mlog//254/11/1/Writeable\n"
		"LVM-" VG LV "/t-pvmove0/t/pvmove0//254/110/1/Writeable\n"
		"LVM-" VG LV "/t-my_image/t/my_image//254/109/0/Writeable\n";
	struct lvm_dms dms;

	assert_int_equal(lvm_dms_parse(text, &dms), 0);
	assert_int_equal(dms.count, 7);
	for (unsigned int i = 0; i < dms.count; i++)
		assert_int_equal(dms.dm[i].part, i < 6);
	lvm_dms_free(&dms);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(groups_with_their_disks),
		cmocka_unit_test(volumes),
		cmocka_unit_test(no_reports),
		cmocka_unit_test(devices_of_the_kernel),
		cmocka_unit_test(parts_by_name),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
