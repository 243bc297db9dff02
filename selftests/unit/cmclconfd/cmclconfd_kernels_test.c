// SPDX-License-Identifier: GPL-2.0-or-later
/* Which kernel without the module is reported, and when. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd_kernels.h"

#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <base/base_json.h>

#define WITH		"updates/dkms/tocsin.ko.xz:\n"
#define WITHOUT		"kernel/fs/xfs/xfs.ko:\n"
#define MINUTE_NS	(60 * BASE_NS_PER_S)

static char root[40];
static struct clconfd_kernels kernels;

/* Return: the path, which is valid until the next call. */
static const char *make(const char *prefix, const char *release, const char *suffix,
			const char *text)
{
	static char path[200];

	snprintf(path, sizeof(path), "%s/%s%s%s", root, prefix, release, suffix);
	for (char *slash = path; (slash = strchr(slash + 1, '/'));) {
		*slash = '\0';
		mkdir(path, 0700);
		*slash = '/';
	}
	assert_int_equal(base_file_write(path, text, strlen(text), 0600), 0);
	return path;
}

static const char *install(const char *release, const char *modules)
{
	/* The file stays open, or a later one could get the same inode within one clock tick. */
	assert_true(open(make("lib/modules/", release, "/modules.dep", modules), O_RDONLY) >= 0);
	return make("boot/vmlinuz-", release, "", "");
}

static const char *reported_at(u64 minute)
{
	clconfd_kernels_update(&kernels, root, minute * MINUTE_NS);
	return base_json_text(kernels.finding, "release");
}

static int setup(void **state)
{
	kernels = (struct clconfd_kernels){ 0 };
	snprintf(root, sizeof(root), "/tmp/clconfd-kernels-XXXXXX");
	return !mkdtemp(root);
}

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *at)
{
	return remove(path);
}

static int clean(void **state)
{
	json_decref(kernels.finding);
	return nftw(root, remove_one, 8, FTW_DEPTH | FTW_PHYS);
}

static void only_the_newest_kernel_counts(void **state)
{
	static const char *const ascending[] = {
		"5.14.0-70.el9.x86_64", "5.14.0-427.el9.x86_64", "5.14.0-427.13.1.el9_4.x86_64",
		"6.1.0-9-amd64", "6.1.0-10-amd64", "6.8.0-45-generic", "6.12.9+deb13-amd64",
		"6.12.95+deb13-amd64", "6.12.122+deb13-amd64",
	};
	json_auto_t *bare = NULL;

	assert_string_equal(reported_at(1), "");
	for (size_t i = 0; i < sizeof(ascending) / sizeof(ascending[0]); i++) {
		install(ascending[i], WITHOUT);
		assert_string_equal(reported_at(1), ascending[i]);
	}
	install("7.0.0", WITH);
	assert_string_equal(reported_at(1), "");
	bare = clconfd_kernels_bare(root);
	assert_int_equal(json_array_size(bare), sizeof(ascending) / sizeof(ascending[0]));
}

static void a_debug_kernel_does_not_count(void **state)
{
	install("5.14.0-427.el9.x86_64", WITH);
	install("5.14.0-427.el9.x86_64+debug", WITHOUT);
	assert_string_equal(reported_at(1), "");
}

static void a_build_or_a_removal_ends_the_finding(void **state)
{
	const char *image;

	install("6.1", WITHOUT);
	make("boot/vmlinuz-", "6.1", ".old", "");
	assert_string_equal(reported_at(1), "6.1");
	install("6.1", WITH);
	assert_string_equal(reported_at(1), "");
	image = install("6.2", WITHOUT);
	assert_string_equal(reported_at(1), "6.2");
	unlink(image);
	assert_string_equal(reported_at(1), "");
	make("lib/modules/", "6.3", "/modules.builtin", "kernel/drivers/tocsin/tocsin.ko\n");
	install("6.3", WITHOUT);
	assert_string_equal(reported_at(1), "");
}

static void a_package_manager_delays_a_finding_by_an_hour_at_most(void **state)
{
	int fd = open(make("var/lib/dpkg/lock-frontend", "", "", ""), O_RDWR);

	assert_int_equal(fcntl(fd, F_OFD_SETLK, &(struct flock){ .l_type = F_WRLCK }), 0);
	install("6.1", WITHOUT);
	assert_string_equal(reported_at(1), "");
	assert_string_equal(reported_at(60), "");
	assert_string_equal(reported_at(61), "6.1");
	install("6.1", WITHOUT);
	assert_string_equal(reported_at(62), "6.1");
	install("6.1", WITH);
	assert_string_equal(reported_at(63), "");
	install("6.2", WITHOUT);
	assert_string_equal(reported_at(200), "");
	close(fd);
	assert_string_equal(reported_at(201), "6.2");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, clean)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(only_the_newest_kernel_counts),
		TEST(a_debug_kernel_does_not_count),
		TEST(a_build_or_a_removal_ends_the_finding),
		TEST(a_package_manager_delays_a_finding_by_an_hour_at_most),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
