// SPDX-License-Identifier: GPL-2.0-or-later
/* Option -t asks for a preview, and for nothing else. */
#include "../cmcld/cmcld_demo_conf.h"
#include "cmd_asks.h"

#include <conf/conf_binary.h>

#define WORDS	8

static char conf_path[100];

/* One effect: what was asked for. */
static void op_preview(struct ipc_request *request, json_t *args, void *arg)
{
	char *text = json_dumps(args, JSON_COMPACT | JSON_SORT_KEYS);

	if (strstr(text, "quiet"))
		ipc_reply_result(request, json_pack("{s:s, s:[]}", "message", "nothing",
						    "effects"));
	else if (strstr(text, "refused"))
		ipc_reply_error(request, EBUSY, "no");
	else
		ipc_reply_result(request, json_pack("{s:s, s:[{s:s}]}", "message", "m", "effects",
						    "text", text));
	free(text);
}

/* web may run on all nodes, db on n2 alone. */
static int write_conf(void)
{
	static const char *const packages[] = {
		"package_name web\nservice_name w\nservice_cmd /bin/true\n",
		"package_name db\nnode_name n2\nservice_name d\nservice_cmd /bin/true\n", NULL,
	};
	struct conf *conf = demo_conf("", 0, packages);
	char *data = malloc(CONF_BINARY_MAX);
	int size = conf && data ? conf_encode(conf, data, CONF_BINARY_MAX) : 0;
	FILE *file = fopen(conf_path, "w");

	if (size <= 0 || !file || fwrite(data, 1, (size_t)size, file) != (size_t)size)
		return -1;
	free(data);
	free(conf);
	return fclose(file) || setenv("TOCSIN_ETC", directory, 1);
}

static int serve(void **state)
{
	/* Any other operation would be refused. */
	static const struct ipc_op ops[] = { { "preview", IPC_ROLE_MONITOR, op_preview }, { } };

	if (daemon_play("cmcld.sock", ops))
		return -1;
	snprintf(conf_path, sizeof(conf_path), "%s/cmclconfig", directory);
	return write_conf();
}

static int stop(void **state)
{
	unlink(conf_path);
	return daemon_stop(state);
}

/* Exit code of a command line. */
static int run(int (*command)(int argc, char **argv), const char *line)
{
	char *argv[WORDS + 1] = { 0 }, words[200], *rest = words;

	snprintf(words, sizeof(words), "%s", line);
	for (int i = 0; rest && i < WORDS; i++)
		argv[i] = strsep(&rest, " ");
	return command_run(command, argv);
}

static void asks_for_it(void **state)
{
	assert_int_equal(run(cmrunpkg_main, "cmrunpkg -t -n n2 web"), 0);
	assert_string_equal(out, "{\"args\":{\"node\":\"n2\",\"package\":\"web\"},"
			    "\"op\":\"runpkg\"}\n");
	assert_int_equal(run(cmhaltpkg_main, "cmhaltpkg -tv web"), 0);
	assert_string_equal(out, "{\"args\":{\"package\":\"web\"},\"op\":\"haltpkg\"}\n");
	assert_int_equal(run(cmmodpkg_main, "cmmodpkg -e -t -n n3 web"), 0);
	assert_string_equal(out, "{\"args\":{\"enable\":true,\"node\":\"n3\",\"package\":\"web\"},"
			    "\"op\":\"modpkg\"}\n");
	assert_int_equal(run(cmhaltnode_main, "cmhaltnode -f -t"), 0);
	assert_string_equal(out, "{\"args\":{\"force\":true},\"op\":\"leave\"}\n");
	assert_int_equal(run(cmhaltcl_main, "cmhaltcl -t"), 0);
	assert_string_equal(out, "{\"args\":{\"force\":false},\"op\":\"haltcl\"}\n");
}

static void says_what_it_hears(void **state)
{
	assert_int_equal(run(cmhaltpkg_main, "cmhaltpkg -t quiet"), 0);
	assert_string_equal(out, "nothing\n");
	assert_int_equal(run(cmhaltpkg_main, "cmhaltpkg -t refused web"), 1);
	assert_string_equal(out, "{\"args\":{\"package\":\"web\"},\"op\":\"haltpkg\"}\n");
}

static void flags_that_make_no_sense(void **state)
{
	static const struct {
		int (*command)(int argc, char **argv);
		const char *line, *reason;
	} refused[] = {
		{ cmmodpkg_main, "cmmodpkg -R web", "go together" },
		{ cmmodpkg_main, "cmmodpkg -e -s w web", "go together" },
		{ cmmodpkg_main, "cmmodpkg -R -t -s w web", "nothing to show" },
		{ cmmodpkg_main, "cmmodpkg -R -s w -n n1 web", "leave out -n" },
		{ cmmodpkg_main, "cmmodpkg -R -s w web db", "one package" },
		{ cmmodpkg_main, "cmmodpkg -m on -n n1 -n n2 web", "one -n" },
		{ cmruncl_main, "cmruncl -w local", "none and full" },
		{ cmrunnode_main, "cmrunnode -w local", "none and full" },
	};

	for (size_t i = 0; i < sizeof(refused) / sizeof(refused[0]); i++) {
		assert_int_equal(run(refused[i].command, refused[i].line), CMD_USAGE);
		assert_non_null(strstr(err, refused[i].reason));
	}
}

/* Nobody runs who could be asked. */
static void a_cluster_that_is_down(void **state)
{
	assert_int_equal(run(cmruncl_main, "cmruncl -t"), 0);
	assert_string_equal(out, "web would start on n1\ndb would start on n2\n");
	assert_int_equal(run(cmruncl_main, "cmruncl -t -n n3 -n n1"), 0);
	assert_string_equal(out, "web would start on n1\n"
			    "db would stay down: none of these nodes may run it\n");
	assert_int_equal(run(cmrunnode_main, "cmrunnode -t n2"), 1);
	assert_string_equal(out, "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(asks_for_it),
		cmocka_unit_test(says_what_it_hears),
		cmocka_unit_test(flags_that_make_no_sense),
		cmocka_unit_test(a_cluster_that_is_down),
	};

	return cmocka_run_group_tests(tests, serve, stop);
}
