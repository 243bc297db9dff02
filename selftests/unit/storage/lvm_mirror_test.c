// SPDX-License-Identifier: GPL-2.0-or-later
/* What the legs of arrays say, in the words of lvm2 2.03.16 and mdadm 4.2. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <storage/lvm_mirror.h>
#include <storage/mdconf.h>

#define UUID	"a3e3fc41:f34f5b93:6999dd43:cf0be3bc"

/* @members: "slot events state" of each that is present, separated by commas */
static enum lvm_verdict verdict(const char *level, const char *layout, const char *members)
{
	static struct lvm_mirror mirror;
	char text[600], state[20];
	int slot, events, used;

	memset(&mirror, 0, sizeof(mirror));
	for (; sscanf(members, "%d %d %19[A.]%n", &slot, &events, state, &used) == 3;
	     members += used + (members[used] == ',')) {
		snprintf(text, sizeof(text), "/dev/sdb:\n     Array UUID : " UUID "\n"
			 "           Name : n1:db  (local to host n1)\n     Raid Level : %s\n"
			 "   Raid Devices : %zu\n         Events : %d\n\n         Layout : %s\n\n"
			 "   Device Role : Active device %d\n   Array State : %s ('A' == active, "
			 "'.' == missing, 'R' == replacing)\n", level, strlen(state), events,
			 layout, slot, state);
		assert_int_equal(lvm_member_parse(text, &mirror, &mirror.leg[mirror.count++]), 0);
	}
	return lvm_mirror_judge(&mirror);
}

static void verdicts(void **state)
{
	assert_int_equal(verdict("raid1", "", "0 8 AA,1 7 AA"), LVM_WHOLE);
	assert_int_equal(verdict("raid1", "", "0 9 A.,1 7 AA"), LVM_CURRENT);
	assert_int_equal(verdict("raid1", "", "0 9 A."), LVM_CURRENT);
	assert_int_equal(verdict("raid1", "", "1 7 AA"), LVM_UNSURE);
	assert_int_equal(verdict("raid1", "", "0 9 A.,1 20 .A"), LVM_DIVERGED);
	assert_int_equal(verdict("raid1", "", "0 7 AAA,1 7 AAA"), LVM_UNSURE);
	assert_int_equal(verdict("raid1", "", "0 9 AA.,1 9 AA."), LVM_CURRENT);
	/* A spare has taken the slot of the second, and is missing. */
	assert_int_equal(verdict("raid1", "", "0 30 AA,1 7 AA"), LVM_UNSURE);
	assert_int_equal(verdict("raid5", "left-symmetric", "0 7 AAA,1 7 AAA"), LVM_CURRENT);
	assert_int_equal(verdict("raid6", "left-symmetric", "0 7 AAAA,1 7 AAAA"), LVM_UNSURE);
	assert_int_equal(verdict("raid10", "near=2", "0 7 AAAA,2 7 AAAA"), LVM_UNSURE);
	assert_int_equal(verdict("raid10", "near=2", "0 7 AAAA,1 7 AAAA,2 7 AAAA"), LVM_CURRENT);
}

static void foreign_members(void **state)
{
	static struct lvm_mirror mirror = { .uuid = "00000000000000000000000000000001" };

	assert_int_equal(lvm_member_parse("/dev/sdb:\n   MBR Magic : aa55\n", &mirror, mirror.leg),
			 -EPROTO);
	assert_int_equal(lvm_member_parse(" Array UUID : " UUID "\n Raid Devices : 2\n", &mirror,
					  mirror.leg), -EXDEV);
	assert_false(mirror.leg[0].present);
}

#define ROW(name, devices, health) "{\"lv_name\":\"" name "\", \"devices\":\"" devices "\", " \
	"\"lv_health_status\":\"" health "\", \"vg_extent_size\":\"4194304B\"},"

static void legs_of_volumes(void **state)
{
	static const char text[] = "{\"report\": [{\"lv\": ["
		ROW("data", "data_rimage_0(0),data_rimage_1(0)", "partial")
		ROW("[data_rimage_0]", "[unknown](1)", "partial")
		ROW("[data_rimage_1]", "data_rimage_1_iorig(0)", "")
		ROW("[data_rimage_1_imeta]", "/dev/sdb(9)", "")
		ROW("[data_rmeta_0]", "/dev/sda(0)", "")
		ROW("[data_rmeta_1]", "/dev/sdb(3)", "")
		ROW("[pool_tdata_rmeta_0]", "/dev/sda(7)", "")
		"{}]}]}";
	struct lvm_mirrors mirrors;

	assert_int_equal(lvm_mirrors_parse(text, strlen(text), &mirrors), 0);
	assert_int_equal(mirrors.count, 2);
	assert_int_equal(mirrors.mirror[0].count, 2);
	assert_true(!mirrors.mirror[0].leg[0].present && mirrors.mirror[0].leg[1].present);
	assert_string_equal(mirrors.mirror[0].leg[1].device, "/dev/sdb");
	assert_int_equal(mirrors.mirror[0].leg[1].offset, 3 * 4194304);
	assert_string_equal(mirrors.mirror[1].name, "pool_tdata");
	lvm_mirrors_free(&mirrors);
}

static bool assembles(const char *text)
{
	struct mdconf_verdict found = { 0 };

	mdconf_scan(text, "a3e3fc41f34f5b936999dd43cf0be3bc", &found);
	return mdconf_assembles(&found);
}

static void mdadm_conf(void **state)
{
	assert_true(assembles("HOMEHOST <system>\n# AUTO -all\n"));
	assert_false(assembles("auto +imsm\r\n  -all\r\n"));
	assert_true(assembles("AUTO +1.x -all\n"));
	assert_true(assembles("AUTO homehost -all\n"));
	assert_true(assembles("AUTO -all\nARRAY /dev/md/db metadata=1.2\n\tUUID=" UUID "\n"));
	assert_false(assembles("ARRAY /dev/md0 UUID=1:2:3:4\nARRAY <ignore> uuid=" UUID " # db\n"));
	assert_true(assembles("ARRAY <ignore> UUID=" UUID "0\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(verdicts),
		cmocka_unit_test(foreign_members),
		cmocka_unit_test(legs_of_volumes),
		cmocka_unit_test(mdadm_conf),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
