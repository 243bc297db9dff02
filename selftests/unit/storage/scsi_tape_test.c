// SPDX-License-Identifier: GPL-2.0-or-later
/* Tape drives and media changers in a made sysfs. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <storage/scsi_tape.h>

#include "scsi_sysfs_tape.h"

static void found_with_all_paths(void **state)
{
	struct scsi_tapes *tapes;
	const struct scsi_tape *tape;

	unit("2:0:0:0", "0\n", "DISK");
	unit("2:0:0:1", "1\n", "  T1 ");
	driver("2:0:0:1", "scsi_tape/nst0a");
	driver("2:0:0:1", "scsi_tape/nst0");
	driver("2:0:0:1", "scsi_tape/st0");
	driver("2:0:0:1", "scsi_generic/sg1");
	unit("10:0:0:1", "1\n", "  T1 ");
	driver("10:0:0:1", "scsi_tape/nst1");
	driver("10:0:0:1", "scsi_generic/sg7");
	unit("2:0:0:2", "8\n", "L1");
	driver("2:0:0:2", "scsi_generic/sg2");
	unit("2:0:0:3", "1\n", NULL);
	unit("2:0:0:4", "1\n", "T4");
	tapes = scsi_tapes_read(sys);
	assert_int_equal(tapes->count, 3);
	tape = scsi_tapes_find(tapes, "T1");
	assert_int_equal(tape->type, SCSI_TYPE_TAPE);
	assert_string_equal(tape->product, "ACME LTO-9");
	assert_string_equal(tape->file, "nst0");
	assert_int_equal(tape->sg.path_count, 2);
	assert_string_equal(tape->sg.path[0].name, "sg1");
	assert_string_equal(tape->sg.path[1].name, "sg7");
	tape = scsi_tapes_find(tapes, "L1");
	assert_int_equal(tape->type, SCSI_TYPE_CHANGER);
	assert_string_equal(tape->file, "sg2");
	tape = scsi_tapes_find(tapes, "T4");
	assert_string_equal(tape->file, "");
	assert_int_equal(tape->sg.path_count, 0);
	assert_null(scsi_tapes_find(tapes, "DISK"));
	free(tapes);
}

static void has_a_path_that_stays(void **state)
{
	const struct scsi_tape tape = { .file = "nst1" };
	char path[BASE_PATH_MAX], expected[BASE_PATH_MAX];

	scsi_tape_path(&tape, sys, path);
	snprintf(expected, sizeof(expected), "%s/nst1", sys);
	assert_string_equal(path, expected);
	link_to("tape/by-id/scsi-T1", "../../st1");
	link_to("tape/by-id/scsi-T1-nst", "../../nst1");
	link_to("tape/by-id/scsi-T2-nst", "../../nst10");
	scsi_tape_path(&tape, sys, path);
	snprintf(expected, sizeof(expected), "%s/tape/by-id/scsi-T1-nst", sys);
	assert_string_equal(path, expected);
}

static int begin(void **state)
{
	snprintf(sys, sizeof(sys), "/tmp/tocsin-tape-%d", (int)getpid());
	return mkdir(sys, 0755);
}

static int end(void **state)
{
	return remove_all(sys);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(found_with_all_paths),
		cmocka_unit_test(has_a_path_that_stays),
	};

	return cmocka_run_group_tests(tests, begin, end);
}
