// SPDX-License-Identifier: GPL-2.0-or-later
/* The BMC's watchdog. /dev/null stands in for it, so that no real watchdog is started. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <dlfcn.h>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <base/base.h>

#include "cmcld_watchdog.h"

#define DEVICE	"/dev/null"

/* The files of sysfs. NULL: it does not exist. */
static const char *nowayout, *watchdog0;
static char error[CMCLD_CONFIG_TEXT_MAX];
static int timeout_set;

int stat(const char *path, struct stat *status)
{
	int err = fstatat(AT_FDCWD, path, status, 0);

	if (!strcmp(path, DEVICE))
		status->st_rdev = makedev(10, 130);
	return err;
}

FILE *fopen(const char *path, const char *mode)
{
	const char *text = NULL;

	if (strncmp(path, "/sys/", strlen("/sys/")))
		return ((typeof(&fopen))dlsym(RTLD_NEXT, "fopen"))(path, mode);
	if (!strcmp(path, "/sys/module/ipmi_watchdog/parameters/nowayout"))
		text = nowayout;
	if (!strcmp(path, "/sys/class/watchdog/watchdog0/dev"))
		text = watchdog0;
	errno = ENOENT;
	return text ? fmemopen((char *)text, strlen(text), "r") : NULL;
}

int ioctl(int fd, unsigned long request, ...)
{
	va_list args;
	int *arg;

	va_start(args, request);
	arg = va_arg(args, int *);
	va_end(args);
	if (request != WDIOC_SETTIMEOUT)
		return (int)syscall(SYS_ioctl, fd, request, arg);
	timeout_set = *arg;
	return 0;
}

static int create(const char *parameter, const char *other, unsigned int timeout_s)
{
	struct cmcld_watchdog *watchdog;
	int err;

	nowayout = parameter;
	watchdog0 = other;
	timeout_set = 0;
	err = cmcld_watchdog_create(DEVICE, timeout_s, &watchdog, error);
	assert_int_equal(timeout_set, err ? 0 : timeout_s);
	cmcld_watchdog_destroy(watchdog);
	return err;
}

static void it_is_taken_up_to_its_longest_timeout(void **state)
{
	assert_int_equal(create("N\n", NULL, 60), 0);
	assert_int_equal(create("N\n", NULL, 6553), 0);
	assert_int_equal(create("N\n", NULL, 6554), -ERANGE);
}

static void it_is_not_started_if_it_cannot_be_stopped(void **state)
{
	assert_int_equal(create("Y\n", NULL, 60), -EPERM);
}

static void the_device_of_another_driver_is_refused(void **state)
{
	assert_int_equal(create(NULL, NULL, 60), -ENODEV);
	assert_int_equal(create("N\n", "246:0\n", 60), -ENODEV);
	assert_non_null(strstr(error, "load ipmi_watchdog before any other watchdog's driver"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_is_taken_up_to_its_longest_timeout),
		cmocka_unit_test(it_is_not_started_if_it_cannot_be_stopped),
		cmocka_unit_test(the_device_of_another_driver_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
