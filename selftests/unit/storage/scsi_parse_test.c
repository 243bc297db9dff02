// SPDX-License-Identifier: GPL-2.0-or-later
/* What devices say, from recorded bytes; and the disks under a device, from a made sysfs. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <storage/scsi_disk.h>

#include "scsi_parse.h"
#include "scsi_sysfs.h"

static void serial(void **state)
{
	static const u8 data[] = "\0\x80\0\x0c  LAB 0001\xff ";
	char out[SCSI_ID_MAX];

	assert_int_equal(scsi_parse_serial(data, 16, out), 0);
	assert_string_equal(out, "LAB_0001_");
	assert_int_equal(scsi_parse_serial(data, 15, out), -EPROTO);
	assert_string_equal(out, "");
}

static void keys_and_reservation(void **state)
{
	static const u8 keys_data[] = "\0\0\0\x05\0\0\0\x10\0\0\0\0\0\0\0\x01\0\0\0\0\0\0\0\x02";
	static const u8 held[24] = { [3] = 5, [7] = 16, [15] = 9, [21] = 5 };
	static struct scsi_keys keys;
	struct scsi_reservation reservation;

	assert_int_equal(scsi_parse_keys(keys_data, 24, &keys), 0);
	assert_int_equal(keys.count, 2);
	assert_int_equal(keys.generation, 5);
	assert_int_equal(keys.key[1], 2);
	assert_int_equal(scsi_parse_keys(keys_data, 23, &keys), -EPROTO);
	assert_int_equal(scsi_parse_reservation(held, 24, &reservation), 0);
	assert_int_equal(reservation.key, 9);
	assert_int_equal(reservation.type, SCSI_PR_WRITE_REGISTRANTS);
	assert_int_equal(scsi_parse_reservation(held, 23, &reservation), -EPROTO);
	assert_int_equal(scsi_parse_reservation((const u8 *)"\0\0\0\1\0\0\0\0", 8, &reservation),
			 0);
	assert_int_equal(reservation.type, SCSI_PR_NONE);
}

/* ---- sysfs ---- */

/* A logical volume's disk: a partition of a multipath device, and an NVMe disk. */
static int make_tree(void **state)
{
	snprintf(sys, sizeof(sys), "/tmp/tocsin-scsi-%d", (int)getpid());
	device("sda", "8:0");
	device("sdb", "8:16");
	device("sdc", "8:32");
	device("sdc/sdc1", "8:33");
	device("nvme0n1", "259:0");
	device("dm-0", "253:0");
	device("dm-1", "253:1");
	device("md0", "9:0");
	device("loop0", "7:0");
	make("devices/sda/device/scsi_level", "7\n");
	make("devices/sda/device/wwid", "naa.60\n");
	make("devices/sda/diskseq", "11\n");
	make("devices/dm-0/size", "2048\n");
	make("devices/nvme0n1/wwid", "eui.25\n");
	make("devices/nvme0n1/device/serial", "S4  \n");
	serial_make("devices/sda/device", "A1");
	make("devices/sdb/device/scsi_level", "7\n");
	make("devices/sdc/device/scsi_level", "7\n");
	make("devices/sdc/sdc1/partition", "1\n");
	make("devices/dm-0/dm/uuid", "mpath-360\n");
	make("devices/dm-0/dm/name", "mpatha\n");
	make("devices/dm-1/dm/uuid", "part1-mpath-360\n");
	make("devices/dm-0/slaves/sda", NULL);
	make("devices/dm-0/slaves/sdb", NULL);
	make("devices/dm-1/slaves/dm-0", NULL);
	make("devices/md0/slaves/dm-1", NULL);
	make("devices/md0/slaves/sdc1", NULL);
	make("devices/md0/slaves/nvme0n1", NULL);
	return 0;
}

static int remove_tree(void **state)
{
	return remove_all(sys);
}

static void disks_under_a_device(void **state)
{
	static struct scsi_disks disks;

	assert_int_equal(scsi_disks_add(sys, 9, 0, &disks), 0);
	assert_int_equal(disks.count, 3);
	assert_string_equal(disks.disk[0].name, "dm-0");
	assert_string_equal(disks.disk[0].map, "mpatha");
	assert_string_equal(disks.disk[0].id, "naa.60");
	assert_int_equal(disks.disk[0].path_count, 2);
	assert_string_equal(disks.disk[0].path[0].name, "sda");
	assert_int_equal(disks.disk[0].path[0].birth, 11);
	assert_string_equal(disks.disk[0].path[1].name, "sdb");
	assert_string_equal(disks.disk[1].name, "nvme0n1");
	assert_false(disks.disk[1].scsi);
	assert_string_equal(disks.disk[2].name, "sdc");
	assert_int_equal(disks.disk[2].path_count, 1);
	/* The same disk by another way. */
	assert_int_equal(scsi_disks_add(sys, 8, 33, &disks), 0);
	assert_int_equal(disks.count, 3);
	assert_int_equal(scsi_disks_add(sys, 8, 99, &disks), -ENOENT);
}

static void all_disks_once(void **state)
{
	struct scsi_label label;
	struct scsi_disk *disk;

	assert_int_equal(scsi_disks_read(sys, &disk), 3);
	assert_string_equal(disk[0].name, "sdc");
	assert_string_equal(disk[1].name, "dm-0");
	scsi_disk_label(sys, &disk[1], &label);
	assert_string_equal(label.serial, "A1");
	assert_string_equal(label.wwn, "naa.60");
	assert_int_equal(label.bytes, 1024 * 1024);
	assert_string_equal(disk[2].name, "nvme0n1");
	scsi_disk_label(sys, &disk[2], &label);
	assert_string_equal(label.serial, "S4");
	assert_string_equal(label.wwn, "eui.25");
	free(disk);
	assert_int_equal(scsi_disks_read("/none", &disk), -ENOENT);
	assert_null(disk);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(serial),
		cmocka_unit_test(keys_and_reservation),
		cmocka_unit_test(disks_under_a_device),
		cmocka_unit_test(all_disks_once),
	};

	return cmocka_run_group_tests(tests, make_tree, remove_tree);
}
