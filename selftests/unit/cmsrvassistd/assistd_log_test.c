// SPDX-License-Identifier: GPL-2.0-or-later
/* The growth of package logs is bounded, under services that hold them open. */
#include "assistd_world_files.h"
#include "cmsrvassistd_rotate.h"

#include <fcntl.h>

static off_t size_of(const char *name)
{
	struct stat st;

	return stat(path_in_top(name), &st) ? -1 : st.st_size;
}

/* More bytes at the end of a log, the last of them @mark. */
static void log_grow(const char *name, off_t more, char mark)
{
	int fd = open(path_in_top(name), O_WRONLY | O_CREAT, 0640);
	off_t end = lseek(fd, 0, SEEK_END) + more;

	assert_true(fd >= 0);
	assert_int_equal(posix_fallocate(fd, 0, end), 0);
	assert_int_equal(pwrite(fd, &mark, 1, 0), 1);
	assert_int_equal(pwrite(fd, &mark, 1, end - 1), 1);
	close(fd);
}

static char last_of(const char *name)
{
	int fd = open(path_in_top(name), O_RDONLY);
	char mark = 0;

	assert_int_equal(pread(fd, &mark, 1, lseek(fd, -1, SEEK_END)), 1);
	close(fd);
	return mark;
}

static void kept_and_dropped(void **state)
{
	const off_t more = ASSISTD_LOG_BYTES + 1;
	char name[32];

	log_grow("a.log", ASSISTD_LOG_BYTES, 'x');
	assistd_log_rotate(path_in_top("a.log"));
	assert_int_equal(size_of("a.log"), ASSISTD_LOG_BYTES);
	/* The first time it is kept whole, later the end of it. */
	log_grow("a.log", more, 'a');
	assistd_log_rotate(path_in_top("a.log"));
	assert_int_equal(size_of("a.log"), 0);
	assert_int_equal(size_of("a.log.old.1"), ASSISTD_LOG_BYTES + more);
	for (char mark = 'b'; mark <= 'f'; mark++) {
		log_grow("a.log", 2 * more, mark);
		assistd_log_rotate(path_in_top("a.log"));
	}
	for (int i = 1; i <= ASSISTD_LOGS_KEPT; i++) {
		snprintf(name, sizeof(name), "a.log.old.%d", i);
		assert_int_equal(size_of(name), ASSISTD_LOG_BYTES);
		assert_int_equal(last_of(name), 'g' - i);
	}
	snprintf(name, sizeof(name), "a.log.old.%d", ASSISTD_LOGS_KEPT + 1);
	assert_int_equal(size_of(name), -1);
	assistd_log_rotate("/dev/null");
	assistd_log_rotate(path_in_top("none.log"));
}

/* What cannot be copied: first it stays, then the oldest gives way, then the log. */
static void no_room(void **state)
{
	struct rlimit before, small;

	log_grow("a.log", ASSISTD_LOG_BYTES + 1, 'a');
	assistd_log_rotate(path_in_top("a.log"));
	log_grow("a.log", ASSISTD_LOG_BYTES + 1, 'b');
	assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
	small = (struct rlimit){ .rlim_cur = 4096, .rlim_max = before.rlim_max };
	signal(SIGXFSZ, SIG_IGN);
	setrlimit(RLIMIT_FSIZE, &small);
	assistd_log_rotate(path_in_top("a.log"));
	setrlimit(RLIMIT_FSIZE, &before);
	assert_int_equal(last_of("a.log"), 'b');
	assert_int_equal(last_of("a.log.old.2"), 'a');
	log_grow("a.log", ASSISTD_LOG_BYTES + 1, 'c');
	setrlimit(RLIMIT_FSIZE, &small);
	assistd_log_rotate(path_in_top("a.log"));
	assert_int_equal(size_of("a.log.old.2"), -1);
	assert_int_equal(last_of("a.log"), 'c');
	assistd_log_rotate(path_in_top("a.log"));
	setrlimit(RLIMIT_FSIZE, &before);
	assert_int_equal(size_of("a.log"), 0);
}

/* One process, one descriptor, before and after. */
static void service_goes_on(void **state)
{
	struct assist_message m;
	char command[300];

	world_need();
	ready(5);
	snprintf(command, sizeof(command), "head -c %lld /dev/zero | tr '\\0' x; echo; echo first; "
		 "until [ -e %s/web.log.old.1 ]; do sleep 0.1; done; "
		 "while :; do echo second; sleep 0.1; done", ASSISTD_LOG_BYTES, top);
	package_init(&m, ASSIST_START, 1);
	service_add(&m, "web.a", command, 0);
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	/* Only a short file is looked into: that it was cut is waited for as well. */
	wait_file("web.log", "second");
	assert_true(size_of("web.log.old.1") > ASSISTD_LOG_BYTES);
	m.head.type = ASSIST_HALT;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(kept_and_dropped, world_up, world_down),
		cmocka_unit_test_setup_teardown(no_room, world_up, world_down),
		cmocka_unit_test_setup_teardown(service_goes_on, world_up, world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
