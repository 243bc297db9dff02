// SPDX-License-Identifier: GPL-2.0-or-later
/* Which releases this one works with, and the refusal of an older kernel module. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/base.h>
#include <base/version.h>
#include <installed/installed_kmod.h>

#define TOO_OLD	", which is too old for release " TOCSIN_VERSION "; upgrade through release 0.6"

static void the_last_release_and_later_ones_are_supported(void **state)
{
	static const char *const versions[] = { "0.6", TOCSIN_VERSION, "0.10~rc1", "1.0" };
	char text[BASE_VERSION_REFUSAL_MAX];

	for (size_t i = 0; i < sizeof(versions) / sizeof(*versions); i++)
		assert_null(base_version_refusal("it", versions[i], text));
}

static void an_older_release_is_named(void **state)
{
	char text[BASE_VERSION_REFUSAL_MAX];

	assert_string_equal(base_version_refusal("it", "0.5", text), "it has release 0.5" TOO_OLD);
	assert_string_equal(base_version_refusal("it", "0.4\n\033", text),
			    "it has release 0.4" TOO_OLD);
	assert_string_equal(base_version_refusal("it", "0.1", text),
			    "it has release 0.3 or earlier" TOO_OLD);
	assert_false(base_version_is_supported(""));
}

/* @version: what the module's directory in sysfs has; NULL: the module is not loaded. */
static const char *module_refusal(const char *version)
{
	static char error[INSTALLED_KMOD_ERROR_MAX];
	char module[] = "/tmp/tocsin-module-XXXXXX", path[BASE_PATH_MAX];
	const char *refusal;

	assert_non_null(mkdtemp(module));
	base_str_print(path, sizeof(path), "%s/version", module);
	if (version) {
		FILE *file = fopen(path, "w");

		fputs(version, file);
		fclose(file);
	}
	refusal = installed_kmod_refusal(module, error);
	unlink(path);
	rmdir(module);
	return refusal;
}

static void an_older_module_is_refused(void **state)
{
	assert_string_equal(module_refusal("0.5\n"), "the loaded tocsin.ko has release 0.5" TOO_OLD
			    ", or reboot to load a newer module");
	assert_non_null(strstr(module_refusal("1\n"), "has release 0.3 or earlier,"));
	assert_null(module_refusal("0.6\n"));
	assert_null(module_refusal(TOCSIN_VERSION "\n"));
	assert_null(module_refusal(NULL));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_last_release_and_later_ones_are_supported),
		cmocka_unit_test(an_older_release_is_named),
		cmocka_unit_test(an_older_module_is_refused),
	};

	return cmocka_run_group_tests_name("version", tests, NULL, NULL);
}
