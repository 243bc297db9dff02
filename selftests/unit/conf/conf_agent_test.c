// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of agents: its consistency, and how a name finds its row. */
#include "conf_case.h"

#include <conf/conf_agent.h>
#include <fnmatch.h>

static void no_row_hides_another(void **state)
{
	for (const struct conf_agent *row = conf_agents; row->name; row++) {
		assert_int_equal(fnmatch("ocf:?*:?*", row->name, 0), 0);
		for (const struct conf_agent *earlier = conf_agents; earlier < row; earlier++)
			if (!fnmatch(earlier->name, row->name, 0))
				fail_msg("%s hides %s", earlier->name, row->name);
	}
}

static void hooks_have_the_columns_that_they_read(void **state)
{
	bool used[CONF_HOOKS_COUNT] = { };

	for (const struct conf_agent *row = conf_agents; row->name; row++) {
		assert_int_equal(!!row->engine, row->hooks == CONF_HOOKS_CONTAINER);
		assert_int_equal(!!row->guest_parameter, row->hooks == CONF_HOOKS_GUEST ||
				 row->hooks == CONF_HOOKS_VIRTUAL_DOMAIN);
		used[row->hooks] = true;
	}
	for (int i = 0; i < CONF_HOOKS_COUNT; i++)
		assert_true(used[i]);
}

static void agents_with_storage_keep_the_full_wait(void **state)
{
	for (const struct conf_agent *row = conf_agents; row->name; row++)
		if (row->engine || row->guest_parameter || row->mount_parameter)
			assert_false(row->flags & CONF_AGENT_NO_STORAGE);
}

static void copy_inherits_only_precautions(void **state)
{
	struct conf_agent paf = conf_agent_find("ocf:site:pgsqlms");
	struct conf_agent docker = conf_agent_find("ocf:site:docker");

	assert_true(conf_agent_has("ocf:heartbeat:pgsqlms", CONF_AGENT_NO_STORAGE));
	assert_int_equal(paf.flags, CONF_AGENT_NEEDS_ROLES);
	assert_int_equal(paf.catch_up_s, 6);
	assert_string_equal(docker.identity->noun, "container name");
	assert_null(docker.engine);
	assert_int_equal(docker.hooks, CONF_HOOKS_NONE);
}

static void common_name_needs_its_provider(void **state)
{
	assert_true(conf_agent_has("ocf:pacemaker:ping", CONF_AGENT_NEEDS_PACEMAKER));
	assert_null(conf_agent_find("ocf:site:ping").name);
}

static void unknown_names_get_an_empty_row(void **state)
{
	static const char *const names[] = {
		"", "mysql", "systemd:mysql", "ocf:heartbeat:", "ocf:heartbeat:mysq",
		"ocf:heartbeat:mysql-proxy", "ocf:heartbeat:MySQL",
	};

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		assert_null(conf_agent_find(names[i]).name);
		assert_null(conf_agent_identity(names[i], NULL));
	}
}

static void file_system_has_two_identities(void **state)
{
	const char *agent = "ocf:heartbeat:Filesystem";
	const struct conf_identity *second =
		conf_agent_identity(agent, conf_agent_identity(agent, NULL));

	assert_string_equal(conf_agent_exclusive(agent, "xfs"), CONF_NOUN_DEVICE);
	assert_null(conf_agent_exclusive(agent, "nfs"));
	assert_string_equal(second->noun, CONF_NOUN_DIRECTORY);
	assert_null(conf_agent_identity(agent, second));
}

static void mariadb_is_treated_like_mysql(void **state)
{
	struct conf_agent mariadb = conf_agent_find("ocf:heartbeat:mariadb");
	struct conf_agent mysql = conf_agent_find("ocf:heartbeat:mysql");

	assert_true(mariadb.flags & mysql.flags & CONF_AGENT_NO_STORAGE);
	assert_string_equal(mariadb.identity->noun, mysql.identity->noun);
	assert_string_equal(mariadb.identity->parameters, mysql.identity->parameters);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_row_hides_another),
		cmocka_unit_test(hooks_have_the_columns_that_they_read),
		cmocka_unit_test(agents_with_storage_keep_the_full_wait),
		cmocka_unit_test(copy_inherits_only_precautions),
		cmocka_unit_test(common_name_needs_its_provider),
		cmocka_unit_test(unknown_names_get_an_empty_row),
		cmocka_unit_test(file_system_has_two_identities),
		cmocka_unit_test(mariadb_is_treated_like_mysql),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
