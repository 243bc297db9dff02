// SPDX-License-Identifier: GPL-2.0-or-later
/* What n2 is told about the data of a package on DRBD. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_demo_conf.h"
#include "cmcld_why_data.h"

#define GO_ON	"; to give them up, run cmdrbd --go-on r0 on n2"

/* cmdrbd refuses a disk that is not whole, so it is no advice then. */
static void advice_only_where_it_works(void **state)
{
	static const char *const packages[] = {
		"package_name db\nnode_name n1\nnode_name n2\ndrbd_resource r0\n", NULL
	};
	static const struct {
		u16 code;
		bool down;
		const char *text;
	} cases[] = {
		{ PKG_DATA_CODE(PKG_DATA_STALE, 1), true,
		  "only n1 has the newest data of DRBD resource r0" GO_ON },
		{ PKG_DATA_CODE(PKG_DATA_STALE, 0), false,
		  "only another node has the newest data of DRBD resource r0" },
		{ PKG_DATA_CODE(PKG_DATA_DOUBT, 1), true,
		  "n1 may have newer data of DRBD resource r0" GO_ON },
		{ PKG_DATA_CODE(PKG_DATA_ONLY_THERE, 1), true,
		  "only n1 has the newest data of DRBD resource r0" },
		{ PKG_DATA_CODE(PKG_DATA_NO_COPY, 1), true, "DRBD resource r0 is not up on n2, or "
		  "its disk there is not whole: see drbdadm status r0" },
	};
	struct conf *conf = demo_conf("", 0, packages);
	char text[CMCLD_WHY_MAX];

	assert_non_null(conf);
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++)
		assert_string_equal(cmcld_why_data(conf, conf->package, "n2", cases[i].code,
						   cases[i].down, text), cases[i].text);
	free(conf);
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(advice_only_where_it_works) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
