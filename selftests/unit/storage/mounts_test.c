// SPDX-License-Identifier: GPL-2.0-or-later
/* Lists of mounts: what is where, and whose it is. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include <sys/socket.h>
#include <storage/mounts.h>
#include <storage/mounts_nfs.h>

static const char list[] =
	"27 1 253:0 / / rw,relatime shared:1 - ext4 /dev/mapper/root rw\n"
	"30 27 0:40 / /data rw - tmpfs tmpfs rw\n"
	"31 30 0:41 / /data/a\\040b rw master:3 shared:9 - nfs4 server:/export/ rw\n"
	"32 27 0:42 / /data rw - btrfs /dev/mapper/vg01-pool rw\n";

static void places(void **state)
{
	struct mounts mounts;

	assert_int_equal(mounts_parse(&mounts, strdup(list)), 0);
	assert_int_equal(mounts.count, 4);
	/* The one on top counts. */
	assert_int_equal(mounts_at(&mounts, "/data")->id, 32);
	assert_null(mounts_at(&mounts, "/data/a"));
	assert_int_equal(mounts_at(&mounts, "/data/a b")->minor, 41);
	assert_int_equal(mounts_of_path(&mounts, "/data/a b/c")->id, 31);
	assert_int_equal(mounts_of_path(&mounts, "/data/a")->id, 32);
	assert_int_equal(mounts_of_path(&mounts, "/database")->id, 27);
	assert_int_equal(mounts_of_path(&mounts, "/")->id, 27);
	assert_true(mounts.entry[0].shared && !mounts.entry[1].shared && mounts.entry[2].shared);
	mounts_free(&mounts);
}

static void owners(void **state)
{
	struct mounts mounts;

	assert_int_equal(mounts_parse(&mounts, strdup(list)), 0);
	assert_true(mounts_is_of(&mounts.entry[3], "/dev/mapper/vg01-pool", "btrfs"));
	assert_false(mounts_is_of(&mounts.entry[3], "/dev/vg02/other", "btrfs"));
	assert_true(mounts_is_of(&mounts.entry[2], "server:/export", "nfs"));
	assert_false(mounts_is_of(&mounts.entry[2], "server:/exports", "nfs4"));
	assert_true(mounts_is_of(&mounts.entry[1], "none", "tmpfs"));
	assert_false(mounts_is_of(&mounts.entry[1], "none", "cifs"));
	mounts_free(&mounts);
}

static void binds(void **state)
{
	static const char bound[] =
		"27 1 253:0 / / rw - ext4 /dev/root rw\n"
		"30 27 0:42 /@data /data rw - btrfs /dev/sdb rw\n"
		"31 27 0:42 /@data/a\\040b /home rw - btrfs /dev/sdb rw\n"
		"32 27 0:42 /@data /all rw - btrfs /dev/sdb rw\n"
		"33 27 253:0 /opt/motd//deleted /etc/motd rw - ext4 /dev/root rw\n";
	struct mounts mounts;

	assert_int_equal(mounts_parse(&mounts, strdup(bound)), 0);
	assert_true(mounts_is_bind_of(&mounts, &mounts.entry[2], "/data/a b/"));
	assert_false(mounts_is_bind_of(&mounts, &mounts.entry[2], "/data/a"));
	assert_false(mounts_is_bind_of(&mounts, &mounts.entry[2], "/@data/a b"));
	assert_false(mounts_is_bind_of(&mounts, &mounts.entry[2], "/home"));
	assert_true(mounts_is_bind_of(&mounts, &mounts.entry[3], "/data"));
	assert_true(mounts_is_bind_of(&mounts, &mounts.entry[4], "/opt/motd"));
	mounts_free(&mounts);
	assert_int_equal(mounts_bind_kind("-o ro,bind"), MOUNTS_BIND);
	assert_int_equal(mounts_bind_kind("-orbind"), MOUNTS_RBIND);
	assert_int_equal(mounts_bind_kind("--bind -r"), MOUNTS_BIND);
	assert_int_equal(mounts_bind_kind("-o subvol=bind"), MOUNTS_NO_BIND);
	assert_false(mounts_is_exclusive("/data/a", "ext4", "bind"));
}

/* Any user may mount these in a namespace. They must not make the table unreadable. */
static void odd_names(void **state)
{
	static const char odd[] =
		"27 1 0:40 / /a rw - tmpfs  ro,size=1k\n"
		"28 1 0:41 / /b\\012\\134 rw - tmpfs none rw\n"
		"30 1 0:43 / /d\\040-\\040 rw - tmpfs - rw\n";
	struct mounts mounts;

	assert_int_equal(mounts_parse(&mounts, strdup(odd)), 0);
	assert_string_equal(mounts_at(&mounts, "/a")->source, "");
	assert_string_equal(mounts_at(&mounts, "/a")->super_options, "ro,size=1k");
	assert_string_equal(mounts_at(&mounts, "/b\n\\")->source, "none");
	assert_string_equal(mounts_at(&mounts, "/d - ")->source, "-");
	mounts_free(&mounts);
}

static void damaged(void **state)
{
	static const char *const bad[] = {
		"27 1 253:0 / / rw", "x 1 253:0 / / rw - ext4 /dev/sda rw",
		"27 1 253 / / rw - ext4 /dev/sda rw", "27 1 253:0 / / rw - ext4", "27",
	};
	struct mounts mounts;

	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		assert_int_equal(mounts_parse(&mounts, strdup(bad[i])), -EPROTO);
	assert_int_equal(mounts_read(&mounts, "/proc/self/mountinfo"), 0);
	assert_non_null(mounts_of_path(&mounts, "/proc/self"));
	mounts_free(&mounts);
}

static struct mounts_backlog backlog_of(const char *table, const struct mounts_server *server)
{
	FILE *file = fmemopen((char *)table, strlen(table), "r");
	struct mounts_backlog backlog = mounts_nfs_backlog(file, server);

	fclose(file);
	return backlog;
}

static void nfs_after_the_unmount(void **state)
{
	static char volumes[] = "NV SERVER   PORT DEV          FSID                 FSC\n"
		"v4 fd000010000000000000000000000100  801 0:4 8:0 no\n"
		"v3 c0a80a64  801 0:44         8:0                  no\n";
	FILE *file = fmemopen(volumes, strlen(volumes), "r");
	struct mounts_server server;
	struct mounts_backlog backlog;

	assert_false(mounts_nfs_find(file, 0, 45, &server));
	rewind(file);
	assert_true(mounts_nfs_find(file, 0, 4, &server));
	assert_int_equal(server.family, AF_INET6);
	assert_true(mounts_nfs_find(file, 0, 44, &server));
	fclose(file);
	assert_int_equal(server.port, 2049);
	if (__BYTE_ORDER__ != __ORDER_LITTLE_ENDIAN__)
		return;
	/* Another port, and a FIN. */
	backlog = backlog_of("0: 010AA8C0:02F5 640AA8C0:0016 01 000000A8:00000000 01:52 00000004\n"
			     "1: 010AA8C0:02F6 640AA8C0:0801 04 00000001:00000000 01:52 00000004\n",
			     &server);
	assert_false(backlog.unsent);
	backlog = backlog_of("0: 010AA8C0:02F5 640AA8C0:0801 04 000000A9:00000000 01:52 0000000B\n",
			     &server);
	assert_true(backlog.unsent && backlog.closed);
	assert_int_equal(backlog.timeouts, 11);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(places),
		cmocka_unit_test(owners),
		cmocka_unit_test(binds),
		cmocka_unit_test(odd_names),
		cmocka_unit_test(damaged),
		cmocka_unit_test(nfs_after_the_unmount),
	};

	return cmocka_run_group_tests_name("mounts", tests, NULL, NULL);
}
