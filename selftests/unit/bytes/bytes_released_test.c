// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Records, messages and files have the bytes that release 0.6 reads as these values.  Where 0.6
 * itself writes other bytes, those are read as the same values.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <attr/attr_private.h>
#include <base/base_record.h>
#include <hold/hold_record.h>
#include <lan/lan_cluster.h>
#include <member/lun.h>
#include <member/member_disk.h>
#include <pkg/base/pkg_private.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define CLUSTER	0xc1c2c3c4c5c6c7c8ULL
#define LIFE	0xa1a2a3a4a5a6a7a8ULL

static u8 data[2 * LUN_BLOCK];

/* @hex has (N) for a run of N zeros. */
static size_t expect(const void *bytes, size_t size, const char *hex)
{
	static char text[3 * sizeof(data)];
	const u8 *byte = bytes;
	char *at = text;

	for (size_t i = 0, zeros; i < size; i += zeros ?: 1) {
		for (zeros = 0; i + zeros < size && !byte[i + zeros];)
			zeros++;
		at += zeros ? snprintf(at, 8, "(%hu)", (u16)zeros) :
		      snprintf(at, 8, "%02x", byte[i]);
	}
	assert_string_equal(text, hex);
	return size;
}

/* The structure with these members has the bytes @hex, also after they were decoded. */
#define PIN(kind, hex, ...) do { \
	struct kind in = { __VA_ARGS__ }, out; \
\
	assert_true(kind##_decode(&out, data, (u16)expect(data, kind##_encode(&in, data), hex))); \
	expect(data, kind##_encode(&out, data), hex); \
} while (0)

/* The reverse of expect(), into @out.  Return: the size. */
static u16 bytes_of(const char *hex, u8 *out)
{
	u16 size = 0, zeros;

	for (int used; *hex; hex += used) {
		if (sscanf(hex, "(%hu)%n", &zeros, &used) == 1) {
			memset(out + size, 0, zeros);
			size += zeros;
		} else {
			assert_int_equal(sscanf(hex, "%2hhx%n", &out[size++], &used), 1);
		}
	}
	return size;
}

/* Release 0.6 writes @hex for the values of the PIN() before. */
#define SAME_AS(kind, hex) do { \
	u8 old[sizeof(data)], again[sizeof(data)]; \
	struct kind out; \
	int size; \
\
	assert_true(kind##_decode(&out, old, bytes_of(hex, old))); \
	size = kind##_encode(&out, again); \
	assert_memory_equal(again, data, size); \
} while (0)

#define PACKAGE	.state = PKG_RUNNING, .version = 3, .run = 4, .owner = 2, .incarnation = LIFE, \
		.name = "web", .detached = true
#define FACT	{ .service = 5, .status = 6, .ran_ms = 7, .node = 8, .by = 9 }

static void package_records(void **state)
{
	PIN(pkg_record,
	    "0102(3)02(3)03(3)04(3)a8a7a6a5a4a3a2a1(92)776562(75)02(1)",
	    PACKAGE);
	PIN(pkg_record,
	    "010218020102(2)0103(3)04(3)a8a7a6a5a4a3a2a105(31)0a(57)0b(1)776562(37)0506(1)07"
	    "(3)08(1)09(1)020c(3)0d0e(3)0f(7)10(4)11(1)0c124b1302(2)",
	    PACKAGE, .why = PKG_WHY_STORAGE, .halt_reason = PKG_HALT_AUTOMATIC, .auto_run = true,
	    .target = 256, .disabled = { 5 }, .expiring = { 4 }, .restarts = { 10, [29] = 11 },
	    .fact = FACT, .reset = PKG_RESET_LAST, .reset_run = 12, .resets = 13, .reset_age_s = 14,
	    .reset_incarnation = 15, .failing = 16, .home = 17, .order = 2, .serial = 18,
	    .expired = true, .maintenance = true, .move = 1, .stall = 2, .omit = 19);
	SAME_AS(pkg_record,
		"010210020102(2)0103(3)04(3)a8a7a6a5a4a3a2a105(31)0a(57)0b(1)776562(37)0506(1)07"
		"(3)08(1)09(1)020c(3)0d0e(3)0f(7)10(3)1811(1)0c124b1302(2)");
	PIN(pkg_cluster,
	    "010203(3)04(1)a8a7a6a5a4a3a2a1",
	    .state = PKG_CLUSTER_HALTED, .version = 3, .owner = 4, .incarnation = LIFE);
}

static void package_messages(void **state)
{
	PIN(pkg_message,
	    "01010203170104(1)0a(3)a8a7a6a5a4a3a2a10b(59)050c(3)0506(1)07(3)08(1)09(1)0d(3)",
	    PKG_MSG_REPORT, .report = { .kind = 2, .outcome = 3, .why = PKG_WHY_DISKS, .slot = 4,
	    .clean = true, .run = 10, .incarnation = LIFE, .restarts = { 11 }, .reset = true,
	    .witnessed = true, .failing = 12, .fact = FACT, .flip = 13 });
	SAME_AS(pkg_message,
		"01010203080104(1)0a(3)a8a7a6a5a4a3a2a10b(59)050c(3)0506(1)07(3)08(1)09(1)0d(3)17");
	PIN(pkg_message,
	    "0102a8a7a6a5a4a3a2a16503(37)3f(63)04",
	    PKG_MSG_STATUS, .status = { .incarnation = LIFE, .able = true,
	    .unfit = { 3, [100] = 4 } });
	PIN(pkg_message,
	    "0103a8a7a6a5a4a3a2a10204(1)05(1)06(3)1207",
	    PKG_MSG_REQUEST, .request = { .id = LIFE, .op = 2, .slot = 4, .node = 5, .run = 6,
	    .again = true, .manual = { .abandon = true, .omit = 7 } });
	PIN(pkg_message,
	    "0104a8a7a6a5a4a3a2a1021605(1)06(1)07(3)08(3)09(2)0a(1)",
	    PKG_MSG_REPLY, .reply = { .id = LIFE, .answer = 2, .result = PKG_E_ACTIVE, .slot = 5,
	    .node = 6, .version = 7, .run = 8, .other = 9, .about = 10 });
	SAME_AS(pkg_message, "0104a8a7a6a5a4a3a2a1020605(1)06(1)07(3)08(3)09(1)160a(1)");
	PIN(pkg_message,
	    "010502(1)03(3)",
	    PKG_MSG_HINT, .hint = { .slot = 2, .run = 3 });
	PIN(pkg_message,
	    "010703(7)0204(1)06(7)07(7)05(1)c5(1)0102(3)02(3)03(3)04(3)a8a7a6a5a4a3a2a1(92)77"
	    "6562(75)02(1)",
	    PKG_MSG_OFFER, .offer = { .epoch = 3, .pass = 2, .index = 4, .next = 5,
	    .stamp = { 6, 7 }, .record = { PACKAGE } });
	PIN(pkg_message,
	    "0108a8a7a6a5a4a3a2a102(1)91bcd90f03",
	    PKG_MSG_PROBED, .probed = { .incarnation = LIFE, .slot = 2,
	    .digest = pkg_name_digest("web"), .active = 3 });
	PIN(pkg_message,
	    "010a02(1)03(7)01",
	    PKG_MSG_DISKS_ANSWER, .question = { .slot = 2, .stamp = 3, .reads = true });
}

static void kept_file(void **state)
{
	static struct pkg_kept kept, back;
	static struct pkg pkg;
	char digests[40];
	size_t size;

	pkg.view.epoch = 5;
	pkg.told = 6;
	pkg.slot_count = 1;
	pkg.slot[0] = (struct pkg_slot){ .known = true, .record = { PACKAGE } };
	size = pkg_kept_save(&pkg, CLUSTER, &kept);
	expect(&kept.file, size,
	       "746f6373696e2d6b65707420310a(2)7ad0e2ad76207d87c8c7c6c5c4c3c2c105(7)06(215)0102"
	       "(3)02(3)03(3)04(3)a8a7a6a5a4a3a2a1(92)776562(75)02(60)");
	assert_true(pkg_kept_load(&back, CLUSTER, &kept.file, size));
	assert_memory_equal(&back, &kept, sizeof(kept));
	snprintf(digests, sizeof(digests), "%jx %jx", (uintmax_t)pkg_kept_digest(&kept),
		(uintmax_t)pkg_saved_digest(kept.file.record, 1, LIFE));
	assert_string_equal(digests,
			    "808aad5c72eece7 7d7661b089cdf487");
	for (u8 *at = (u8 *)&kept.file; at < (u8 *)&kept.file + size; *at++ ^= 1) {
		*at ^= 1;
		assert_false(pkg_kept_load(&back, CLUSTER, &kept.file, size));
	}
}

#define HOLD .thing = { HOLD_TAPE, "id", "name", "for" }, .node = 3, .incarnation = LIFE, .ask = 4

static void holds(void **state)
{
	PIN(hold_record,
	    "01020203(1)05(1)a8a7a6a5a4a3a2a104(7)06(3)026964046e616d6503666f72",
	    HOLD, .state = HOLD_DEAD, .former = 5, .number = 6);
	PIN(hold_message,
	    "03010203(1)a8a7a6a5a4a3a2a104(7)026964046e616d6503666f72",
	    HOLD, .type = HOLD_MSG_REPLY, .answer = 1);
}

static void attributes(void **state)
{
	const struct attr_record record = {
		.entry = { 2, true, "db\0n\0v" }, .writer = 3, .ticket = { 4, 5 }, .version = 6,
		.generation = 7,
	};
	static struct attr attr, back;
	size_t size;

	PIN(attr_message,
	    "0608(7)020509(1)0a(1)0b(7)0c(7)010102(1)03(1)04(3)05(3)06(7)07(3)6462(1)6e(1)76"
	    "(167)6f6c64(168)",
	    .type = ATTR_MSG_OFFER, .epoch = 8, .result = ATTR_E_FULL, .compare = true,
	    .current = true, .index = 9, .count = 10, .stamp = { 11, 12 }, .record = record,
	    .expected = "old");
	attr.cluster = back.cluster = CLUSTER;
	attr.stamp = (struct attr_stamp){ 8, 9 };
	attr_record_encode(&record, attr.file[++attr.file_count]);
	size = attr_file_seal(&attr);
	expect(attr.file, size,
	       "746f6373696e2d6174747269627574657320310a(4)9dc942c9bc6d8017c8c7c6c5c4c3c2c108(7)"
	       "09(151)010102(1)03(1)04(3)05(3)06(7)07(3)6462(1)6e(1)76(168)");
	assert_true(attr_recall(&back, attr.file, size));
	assert_memory_equal(&back, &attr, sizeof(attr));
}

static void network_report(void **state)
{
	static const struct lan_report report = { .question = 2, .echo = 3, .state = {
		.layout = 4, .linked = 5, .up = 6, .answering = 7, .status = { 8 }, .at = { 9 },
		.lan = { 10 } } };
	struct lan_report back;

	lan_report_encode(&report, data);
	expect(data, LAN_REPORT_BYTES, "01(7)02(7)03(7)04(3)05(3)06(3)070809(3)0a(358)");
	assert_int_equal(lan_report_decode(&back, data, LAN_REPORT_BYTES), 0);
	assert_memory_equal(&back, &report, sizeof(report));
}

/* The record of a lock LUN contains the state of a quorum server. */
static void membership_files(void **state)
{
	const struct member_value value = { .ballot = { 3, 2 }, .formed = true, .view = {
		.epoch = 4, .hash = 5, .arbiter = 6, .state = 7, .coordinator = 2, .count = 1,
		.member = { { .id = 2, .incarnation = LIFE } } } };
	const struct member_disk disk = {
		.cluster = CLUSTER, .node_id = 2, .promised = { 8, 9 }, .value_count = 1,
		.value = { value },
	};
	const struct lun_record record = {
		.sequence = 8, .promised = { 11, 12 }, .accepted = { 9, 10 },
		.state = { .cluster = CLUSTER, .identity = 13, .newest_epoch = 14,
			   .promised = { 15, 16 }, .has_accepted = true, .accepted = value },
	};

	expect(data, member_disk_encode(&disk, data),
	       "544d454d(3)01(7)69192bbb4508686fb4c1c2c3c4c5c6c7c8(1)02(9)08(1)09(1)01(7)03(1)02"
	       "01(1)01(7)04(7)05(7)06(7)07(1)02(1)02a1a2a3a4a5a6a7a8");
	lun_header_encode(&(struct lun_header){ .cluster = CLUSTER, .identity = 13 }, data);
	lun_record_encode(&record, data + LUN_BLOCK);
	expect(data, 2 * LUN_BLOCK,
	       "544c554e(3)01(7)28204abd9d0dff58f6c1c2c3c4c5c6c7c8(7)0d(4056)544c5552(3)01(7)a8"
	       "339abf2ece87f3c7(7)08(7)0b(1)0c(7)09(1)0a54415242(3)01(7)7409d55a366dcb0fd9c1c2"
	       "c3c4c5c6c7c8(7)0d(7)0e(7)0f(1)1001(7)03(1)0201(1)01(7)04(7)05(7)06(7)07(1)02(1)"
	       "02a1a2a3a4a5a6a7a8(3928)");
}

static void file_of_two_slots(void **state)
{
	char path[] = "/tmp/tocsin-slots-XXXXXX", *file;
	struct base_record record = { .path = path, .max = 100 };
	ssize_t size;

	close(mkstemp(path));
	assert_int_equal(base_record_write(&record, "abc", 3), 0);
	size = base_file_read(path, 8192, &file);
	unlink(path);
	assert_int_equal(size, 8192);
	expect(file, 4096,
	       "54524543(3)01(7)01(7)03d5ef1e7d4e43a6f2616263(4061)");
	free(file);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(package_records),
		cmocka_unit_test(package_messages),
		cmocka_unit_test(kept_file),
		cmocka_unit_test(holds),
		cmocka_unit_test(attributes),
		cmocka_unit_test(network_report),
		cmocka_unit_test(membership_files),
		cmocka_unit_test(file_of_two_slots),
	};

	return cmocka_run_group_tests_name("bytes_released", tests, NULL, NULL);
}
