// SPDX-License-Identifier: GPL-2.0-or-later
/* Ordinary users at cmcld's socket: what their roles allow, and what not. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <pwd.h>

#include "cmcld_served.h"

static const char texts[] = "\0CLUSTER_MEMBER_NODE";

/* A user whom the name service of this machine knows. */
static int begin(void **state)
{
	const struct passwd *nobody = getpwnam("nobody");
	struct world *world;
	struct conf *conf;

	if (geteuid() || !nobody)
		return 0;
	if (setup(state))
		return -1;
	world = *state;
	world->uid = nobody->pw_uid;
	conf = world->conf;
	memcpy(conf->pool, texts, sizeof(texts));
	memcpy(conf->pool + sizeof(texts), "nobody", 7);
	conf->pool_used = sizeof(texts) + 7;
	return 0;
}

static int end(void **state)
{
	return *state ? teardown(state) : 0;
}

static struct world *world_of(void **state)
{
	if (!*state) {
		print_message("# SKIP: not root, or there is no user nobody\n");
		skip();
	}
	return *state;
}

static void give(struct conf_policy *policy, u8 role)
{
	*policy = (struct conf_policy){ .users = sizeof(texts), .host = 1, .role = role };
}

static const char *error(const struct world *world)
{
	return json_string_value(world->answer);
}

static void without_a_role_he_looks(void **state)
{
	struct world *world = world_of(state);

	ask(world, 1, "haltpkg", json_pack("{s:s}", "package", "web"));
	assert_int_equal(world->code, EACCES);
	assert_non_null(strstr(error(world), "needs the role PACKAGE_ADMIN"));
	assert_int_equal(world->acts, 0);
}

static void his_package_is_his(void **state)
{
	struct world *world = world_of(state);
	struct conf_package *web = &world->conf->package[0];

	give(&web->policy[web->policy_count++], CONF_ROLE_PACKAGE_ADMIN);
	ask(world, 1, "haltpkg", json_pack("{s:s}", "package", "web"));
	assert_int_equal(world->code, 0);
	assert_int_equal(world->request.op, CMCLD_OP_HALT_PACKAGE);
	assert_string_equal(world->request.package, "web");
}

static void others_are_not(void **state)
{
	struct world *world = world_of(state);
	struct conf_package *web = &world->conf->package[0];

	give(&web->policy[web->policy_count++], CONF_ROLE_PACKAGE_ADMIN);
	ask(world, 1, "haltpkg", json_pack("{s:s}", "package", "db"));
	assert_int_equal(world->code, EACCES);
	assert_non_null(strstr(error(world), "nobody on n1 needs the role PACKAGE_ADMIN"));
	assert_non_null(strstr(error(world), "in the file of package db"));
	assert_int_equal(world->acts, 0);
}

/* db needs web, whose administrator he is. */
static struct world *with_dependency(void **state)
{
	struct world *world = world_of(state);
	struct conf_package *web = &world->conf->package[0], *db = &world->conf->package[1];

	give(&web->policy[web->policy_count++], CONF_ROLE_PACKAGE_ADMIN);
	db->placement.dependency[db->placement.dependency_count++].location = CONF_ANY_NODE;
	three_end(&world->three);
	three_begin(&world->three, world->conf);
	return world;
}

static void nor_are_those_that_need_his(void **state)
{
	struct world *world = with_dependency(state);

	ask(world, 1, "haltpkg", json_pack("{s:s}", "package", "web"));
	assert_int_equal(world->code, EACCES);
	assert_non_null(strstr(error(world), "PACKAGE_ADMIN for package db"));
	assert_int_equal(world->acts, 0);
}

static void nor_by_moving_his(void **state)
{
	struct world *world = with_dependency(state);

	ask(world, 1, "movepkg", json_pack("{s:s, s:s}", "package", "web", "node", "n3"));
	assert_int_equal(world->code, EACCES);
	assert_int_equal(world->acts, 0);
}

static void what_leaves_them_alone_is_done(void **state)
{
	struct world *world = with_dependency(state);

	ask(world, 1, "modpkg", json_pack("{s:s, s:b}", "package", "web", "enable", 0));
	assert_int_equal(world->code, 0);
	assert_int_equal(world->request.op, CMCLD_OP_DISABLE_PACKAGE);
	assert_null(json_object_get(world->answer, "preview"));
}

static void with_both_roles_he_halts_both(void **state)
{
	struct world *world = with_dependency(state);
	struct conf_package *db = &world->conf->package[1];

	give(&db->policy[db->policy_count++], CONF_ROLE_PACKAGE_ADMIN);
	ask(world, 1, "haltpkg", json_pack("{s:s}", "package", "web"));
	assert_int_equal(world->code, 0);
	assert_int_equal(world->request.op, CMCLD_OP_HALT_PACKAGE);
}

static void who_may_look_can_be_chosen(void **state)
{
	struct world *world = world_of(state);
	struct conf_cluster *cluster = &world->conf->cluster;

	give(&cluster->policy[cluster->policy_count++], CONF_ROLE_MONITOR);
	cluster->policy[0].users = 1;		/* another user */
	ask(world, 1, "status", NULL);
	assert_int_equal(world->code, EACCES);
	assert_non_null(strstr(error(world), "needs the role MONITOR"));
}

static void root_needs_none(void **state)
{
	struct world *world = world_of(state);

	world->uid = 0;
	ask(world, 1, "haltpkg", json_pack("{s:s}", "package", "web"));
	assert_int_equal(world->code, 0);
	assert_int_equal(world->acts, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define T(name) cmocka_unit_test_setup_teardown(name, begin, end)
		T(without_a_role_he_looks),
		T(his_package_is_his),
		T(others_are_not),
		T(nor_are_those_that_need_his),
		T(nor_by_moving_his),
		T(what_leaves_them_alone_is_done),
		T(with_both_roles_he_halts_both),
		T(who_may_look_can_be_chosen),
		T(root_needs_none),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
