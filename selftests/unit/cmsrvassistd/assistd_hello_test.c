// SPDX-License-Identifier: GPL-2.0-or-later
/* What a HELLO, or the deletion of a package, removes. */
#include "assistd_netns.h"
#include "cmsrvassistd_address.h"

static int links_of(const char *text)
{
	struct conf_address wanted = address(text);
	u32 link[4];

	return assistd_address_links(&wanted, link, 4);
}

static void hello_naming(const char *first, const char *second)
{
	struct assist_message message = { .head = {
		.type = ASSIST_HELLO, .node = 1, .incarnation = 5,
		.takes = PREVIOUS_TAKES_HELLO } };

	message.package.node = "n1";
	message.package.cluster = "test";
	message.address[message.address_count++].address = address(first);
	message.address[message.address_count++].address = address(second);
	put(&message);
}

/* What a package has stays, whichever HELLO names it; what nobody has goes. */
static void each_hello_adds(void **state)
{
	struct assist_message m;

	world_need();
	hello_naming("10.7.0.100/24", "10.7.0.101/24");
	expect(ASSIST_READY, 0);
	package_init(&m, ASSIST_START, 1);
	word_add(&m, "address=10.7.0.100/24");
	word_add(&m, "address=10.7.0.102/24");
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	assert_int_equal(ip("addr add 10.7.0.101/32 dev n0"), 0);
	assert_int_equal(ip("addr add 10.7.0.103/32 dev n0"), 0);
	close(cmcld);
	cmcld_connect();
	hello_naming("10.7.0.100/24", "10.7.0.101/24");
	expect(ASSIST_FOUND, 0);
	expect(ASSIST_READY, 0);
	assert_int_equal(links_of("10.7.0.101/24"), 0);
	assert_int_equal(links_of("10.7.0.103/24"), 1);
	hello_naming("10.7.0.102/24", "10.7.0.103/24");
	expect(ASSIST_FOUND, 0);
	expect(ASSIST_READY, 0);
	assert_int_equal(links_of("10.7.0.103/24"), 0);
	assert_int_equal(links_of("10.7.0.100/24"), 1);
	assert_int_equal(links_of("10.7.0.102/24"), 1);
	/* The package is known as before. */
	m.head.type = ASSIST_HALT;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
	assert_int_equal(links_of("10.7.0.100/24"), 0);
	assert_int_equal(links_of("10.7.0.102/24"), 0);
}

static void web_tell(enum assist_type type, int number)
{
	struct assist_message m;

	package_init(&m, type, 1);
	m.head.number = number;
	if (type == ASSIST_START || type == ASSIST_HALT)
		word_add(&m, "address=10.7.0.110/24");
	put(&m);
}

/* A repeated halt knows of the address only as long as cmsrvassistd has the package's entry. */
static bool web_is_known(void)
{
	struct assist_message m;

	assert_int_equal(ip("addr replace 10.7.0.110/32 dev n0"), 0);
	package_init(&m, ASSIST_HALT, 1);
	m.head.begun = true;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
	return !links_of("10.7.0.110/24");
}

static void deleted_package_is_freed(void **state)
{
	world_need();
	ready(5);
	web_tell(ASSIST_START, 0);
	expect(ASSIST_STARTED, PKG_OK);
	web_tell(ASSIST_UNPREPARE, 1);
	assert_true(web_is_known());
	web_tell(ASSIST_HALT, PKG_HALT_USER);
	expect(ASSIST_HALTED, PKG_OK);
	web_tell(ASSIST_UNPREPARE, 0);
	assert_true(web_is_known());
	web_tell(ASSIST_UNPREPARE, 1);
	assert_false(web_is_known());

	/* A halted node hears of no deletion. */
	web_tell(ASSIST_HALT, PKG_HALT_USER);
	expect(ASSIST_HALTED, PKG_OK);
	ready(6);
	assert_false(web_is_known());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(each_hello_adds, world_up, world_down),
		cmocka_unit_test_setup_teardown(deleted_package_is_freed, world_up, world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (netns_up(NULL)) {
		printf("1..0 # SKIP no network namespace can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
