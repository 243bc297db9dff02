// SPDX-License-Identifier: GPL-2.0-or-later
/* Who may what, by configuration files as people write them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include <role/role.h>

#define CLUSTER \
	"CLUSTER_NAME demo\nNODE_NAME n1\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.1/24\n" \
	"NODE_NAME n2\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.2/24\nQS_HOST 10.9.0.9\n"
#define PACKAGE(name, more) \
	"package_name " name "\nservice_name " name "_s\nservice_cmd /bin/true\n" more

static struct conf *conf;

static void read_conf(const char *cluster, const char *web)
{
	struct conf_report *report = calloc(1, sizeof(*report));
	static const char db[] = PACKAGE("db", "");

	conf = malloc(sizeof(*conf));
	conf_init(conf);
	assert_int_equal(conf_parse_cluster(conf, cluster, strlen(cluster), 0, report), 0);
	assert_int_equal(conf_parse_package(conf, web, strlen(web), 1, report), 0);
	assert_int_equal(conf_parse_package(conf, db, strlen(db), 2, report), 0);
	assert_int_equal(conf_check(conf, report), 0);
	free(report);
}

static int forget(void **state)
{
	free(conf);
	return 0;
}

static enum role role(const char *name, const char *host, const char *package)
{
	const struct role_user user = { .name = name, .host = host };

	return role_of(conf, &user, package);
}

static void without_a_line_everybody_looks(void **state)
{
	const struct role_user root = { .name = "root", .host = "n1", .root = true };

	read_conf(CLUSTER, PACKAGE("web", ""));
	assert_false(role_by_name(conf));
	assert_int_equal(role("john", "n1", NULL), ROLE_MONITOR);
	assert_int_equal(role("john", "n1", "web"), ROLE_MONITOR);
	assert_int_equal(role("root", "n1", "web"), ROLE_MONITOR);
	assert_int_equal(role_of(conf, &root, "web"), ROLE_ROOT);
}

static void the_cluster_file_gives_roles(void **state)
{
	read_conf(CLUSTER "USER_NAME john tim\nUSER_HOST CLUSTER_MEMBER_NODE\n"
		  "USER_ROLE PACKAGE_ADMIN\nUSER_NAME ann\nUSER_HOST n2\nUSER_ROLE FULL_ADMIN\n",
		  PACKAGE("web", ""));
	assert_true(role_by_name(conf));
	assert_int_equal(role("tim", "n1", "web"), ROLE_PACKAGE_ADMIN);
	assert_int_equal(role("tim", "n2.example.com", NULL), ROLE_PACKAGE_ADMIN);
	assert_int_equal(role("tim", "lab9", "web"), ROLE_MONITOR);
	assert_int_equal(role("ti", "n1", "web"), ROLE_MONITOR);
	assert_int_equal(role("", "n1", "web"), ROLE_MONITOR);
	assert_int_equal(role("ann", "N2", NULL), ROLE_FULL_ADMIN);
	assert_int_equal(role("ann", "n1", NULL), ROLE_MONITOR);
}

static void a_package_file_gives_its_package(void **state)
{
	read_conf(CLUSTER, PACKAGE("web", "user_name john\nuser_host any_serviceguard_node\n"
				   "user_role package_admin\n"));
	assert_int_equal(role("john", "lab9", "web"), ROLE_PACKAGE_ADMIN);
	assert_int_equal(role("john", "n1", "db"), ROLE_MONITOR);
	assert_int_equal(role("john", "n1", NULL), ROLE_MONITOR);
	assert_int_equal(role("john", "n1", "nosuch"), ROLE_MONITOR);
	assert_int_equal(role("tim", "n1", "web"), ROLE_MONITOR);
}

/* With a line that says who may look, others may not. */
static void monitors_can_be_chosen(void **state)
{
	read_conf(CLUSTER "USER_NAME nagios\nUSER_HOST n1\nUSER_ROLE MONITOR\n",
		  PACKAGE("web", "user_name john\nuser_host 10.9.0.7\nuser_role package_admin\n"));
	assert_int_equal(role("nagios", "n1", NULL), ROLE_MONITOR);
	assert_int_equal(role("nagios", "n2", NULL), ROLE_NONE);
	assert_int_equal(role("tim", "n1", "web"), ROLE_NONE);
	assert_int_equal(role("john", "10.9.0.7", "db"), ROLE_MONITOR);
	assert_int_equal(role("john", "10.9.0.8", "web"), ROLE_NONE);
	assert_int_equal(role("john", "10", "web"), ROLE_NONE);
}

static void any_user_is_everybody(void **state)
{
	read_conf(CLUSTER "USER_NAME any_user\nUSER_HOST cluster_member_node\n"
		  "USER_ROLE MONITOR\n", PACKAGE("web", ""));
	assert_int_equal(role("", "n1", NULL), ROLE_MONITOR);
	assert_int_equal(role("x", "elsewhere", NULL), ROLE_NONE);
}

static void root_is_root_on_members_only(void **state)
{
	read_conf(CLUSTER, PACKAGE("web", ""));
	assert_true(role_is_root(conf, "root", "n1"));
	assert_false(role_is_root(conf, "root", "lab9"));
	assert_false(role_is_root(conf, "toor", "n1"));
}

static void refusals_say_what_is_missing(void **state)
{
	const struct role_user tim = { .name = "tim", .host = "n1" };
	char why[ROLE_WHY_MAX];

	read_conf(CLUSTER, PACKAGE("web", ""));
	assert_true(role_allows(conf, &tim, "status", NULL, why));
	assert_false(role_allows(conf, &tim, "haltpkg", "web", why));
	assert_string_equal(why, "permission denied: tim on n1 needs the role PACKAGE_ADMIN for "
			    "this. root gives it with USER_NAME, USER_HOST and USER_ROLE in the "
			    "cluster file, or with user_name, user_host and user_role in the file "
			    "of package web");
	assert_false(role_allows(conf, &tim, "haltcl", NULL, why));
	assert_non_null(strstr(why, "needs the role FULL_ADMIN for this"));
	assert_false(role_allows(conf, &tim, "reload", NULL, why));
	assert_string_equal(why, "permission denied: only root may ask this");
	assert_int_equal(role_needed("an operation to come"), ROLE_ROOT);
}

static void a_workstation_gets_advice_that_works(void **state)
{
	const struct role_user tim = { .name = "tim", .host = "192.0.2.7" };
	char why[ROLE_WHY_MAX];

#define TIM_ON(host) CLUSTER "USER_NAME tim\nUSER_HOST " host "\nUSER_ROLE PACKAGE_ADMIN\n"
	read_conf(TIM_ON("CLUSTER_MEMBER_NODE"), PACKAGE("web", ""));
	assert_false(role_allows(conf, &tim, "haltpkg", "web", why));
	assert_non_null(strstr(why, "USER_HOST must be its address or ANY_SERVICEGUARD_NODE"));
	forget(state);
	read_conf(TIM_ON("192.0.2.7"), PACKAGE("web", ""));
	assert_true(role_allows(conf, &tim, "haltpkg", "web", why));
	forget(state);
	read_conf(TIM_ON("ANY_SERVICEGUARD_NODE"), PACKAGE("web", ""));
	assert_true(role_allows(conf, &tim, "haltpkg", "web", why));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define T(name) cmocka_unit_test_teardown(name, forget)
		T(without_a_line_everybody_looks),
		T(a_workstation_gets_advice_that_works),
		T(the_cluster_file_gives_roles),
		T(a_package_file_gives_its_package),
		T(monitors_can_be_chosen),
		T(any_user_is_everybody),
		T(root_is_root_on_members_only),
		T(refusals_say_what_is_missing),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
