// SPDX-License-Identifier: GPL-2.0-or-later
/* Which project of Docker Compose a command starts, and its restart policy. */
#include "conf_case.h"

#include <conf/conf_compose.h>

static struct conf_compose_options options;

static bool is_up(const char *command)
{
	static char words[200];
	char *argv[16], *rest = words;

	snprintf(words, sizeof(words), "%s", command);
	for (size_t i = 0; (argv[i] = strsep(&rest, " ")); i++)
		continue;
	return conf_compose_up_read(argv, &options);
}

static void whole_projects_are_known(void **state)
{
	assert_true(is_up("/usr/bin/docker-compose up"));
	assert_true(!options.file && !options.name);
	assert_true(is_up("docker compose -f a.yml --project-name=up up -d --timeout 30"));
	assert_string_equal(options.file, "a.yml");
	assert_string_equal(options.name, "up");
}

static void other_commands_are_not(void **state)
{
	static const char *const commands[] = {
		"docker", "docker up", "docker compose", "docker compose -f", "podman-compose up",
		"docker-compose down", "docker-compose up -d web", "docker-compose -f a -f b up",
		"docker-compose --profile a up", "docker-compose -p ${NAME} up",
	};

	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++)
		assert_false(is_up(commands[i]));
}

static void policies_are_found(void **state)
{
	assert_null(conf_compose_policy("  # restart: always\n  restart: 'no'\n restart: true"));
	assert_string_equal(conf_compose_policy(" restart: no\n\n  restart: \"on-failure:3\"\r\n"),
			    "on-failure");
	assert_string_equal(conf_compose_policy("  restart: always # why"), "always");
}

static void names_have_an_order(void **state)
{
	static const char env[] = "A=b\nCOMPOSE_PROJECT_NAME=\"env\"\n";
	char name[CONF_COMPOSE_NAME_SIZE];

	conf_compose_name("given", env, "name: file", "/a", name);
	assert_string_equal(name, "given");
	conf_compose_name(NULL, env, "name: file", "/a", name);
	assert_string_equal(name, "env");
	conf_compose_name(NULL, "", "[\nname: file\n", "/a", name);
	assert_string_equal(name, "file");
	conf_compose_name(NULL, "", "  name: volume\n", "/srv/My_Shop.v-2", name);
	assert_string_equal(name, "my_shopv-2");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(whole_projects_are_known),
		cmocka_unit_test(other_commands_are_not),
		cmocka_unit_test(policies_are_found),
		cmocka_unit_test(names_have_an_order),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
