// SPDX-License-Identifier: GPL-2.0-or-later
/* Who gets what packages and agents have printed. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "../cmcld/cmcld_demo_conf.h"
#include "redact.h"

#include <log/event_redact.h>
#include <stdlib.h>

/* Each word that begins with "of-" is a quotation. */
#define PACKAGE(name) \
	"{'name':'" name "','why':'own words','error':'of-" name "','awaited_probe':'of-" name \
	"','nodes':[{'name':'n1','error':'of-" name "'}],'instances':[{'name':'n1','error':'of-" \
	name "','awaited_probe':'of-" name "','detail':'of-" name "','degraded':'of-" name "'}]}"
#define EVENT(name) \
	"{'what':'service-failed','text':'what=service-failed why=\\'of-" name "\\''," \
	"'fields':{'package':'" name "','why':'of-" name "'}}"

static const char *const answers[] = {
	"{'packages':[" PACKAGE("web") "," PACKAGE("db") "],"
	"'nodes':[{'name':'web','fencing_why':'of-fence','fence_devices':[{'why':'of-fence'}]}]}",
	"{'packages':{'web':{'error':'of-web'},'db':{'error':'of-db'}},"
	"'guest_problems':[{'package':'web','why':'of-web'},{'package':'db','why':'of-db'}]}",
	"{'events':[" EVENT("web") "," EVENT("db") ",{'what':'fence-failed',"
	"'text':'why=\\'of-fence\\'','fields':{'why':'of-fence'}}]}",
	"{'nodes':[{'name':'n1','events':[" EVENT("web") "," EVENT("db") "]}]}",
};

static json_t *parse(const char *text)
{
	char *copy = strdup(text);
	json_t *value;

	for (char *quote = copy; (quote = strchr(quote, '\''));)
		*quote = '"';
	value = json_loads(copy, 0, NULL);
	assert_non_null(value);
	free(copy);
	return value;
}

static int count(const json_t *value, const char *word)
{
	char *text = json_dumps(value, 0);
	int found = 0;

	for (const char *at = text; (at = strstr(at, word)); at++)
		found++;
	free(text);
	return found;
}

/* @reader gets each quotation in @gets, and no other. */
static void expect(const struct redact_reader *reader, const char *gets)
{
	static const char *const words[] = { "of-web", "of-db", "of-fence" };

	for (size_t i = 0; i < sizeof(answers) / sizeof(answers[0]); i++) {
		json_auto_t *whole = parse(answers[i]), *before = parse(answers[i]);
		json_auto_t *shown = redact(reader, whole);

		assert_true(json_equal(whole, before));
		for (size_t k = 0; k < sizeof(words) / sizeof(words[0]); k++)
			assert_int_equal(count(shown, words[k]),
					 strstr(gets, words[k]) ? count(whole, words[k]) : 0);
		assert_int_equal(count(shown, "own words"), count(whole, "own words"));
	}
}

static void each_role_gets_its_own(void **state)
{
	static const char *const packages[] = {
		"package_name web\nuser_name tim\nuser_host cluster_member_node\n"
		"user_role package_admin\n", "package_name db\n", NULL
	};
	struct conf *conf = demo_conf(
		"QS_HOST 192.0.2.99\n"
		"USER_NAME ann\nUSER_HOST CLUSTER_MEMBER_NODE\nUSER_ROLE FULL_ADMIN\n"
		"USER_NAME john\nUSER_HOST CLUSTER_MEMBER_NODE\nUSER_ROLE PACKAGE_ADMIN\n"
		"USER_NAME eve\nUSER_HOST CLUSTER_MEMBER_NODE\nUSER_ROLE MONITOR\n", 0, packages);

	assert_non_null(conf);
	expect(NULL, "");
	expect(&(struct redact_reader){ conf, { "eve", "n1", false } }, "");
	expect(&(struct redact_reader){ conf, { "tim", "n1", false } }, "of-web");
	expect(&(struct redact_reader){ conf, { "tim", "192.0.2.7", false } }, "");
	expect(&(struct redact_reader){ conf, { "john", "n1", false } }, "of-web of-db");
	expect(&(struct redact_reader){ conf, { "ann", "n1", false } }, "of-web of-db of-fence");
	expect(&(struct redact_reader){ NULL, { "ann", "n1", false } }, "");
	expect(&(struct redact_reader){ NULL, { "root", "n1", true } }, "of-web of-db of-fence");
	free(conf);
}

#define HEAD	"tocsin-event: t=1 node=n1 what=package-output package=web "

static void the_journal_gets_a_stand_in(void **state)
{
	static const char *const rows[][2] = {
		{ HEAD "phase=error text=\"a \"quoted\" word=\"",
		  HEAD "phase=error text=\"(hidden; see tocsin logs -e web)\"" },
		{ HEAD "phase=start text=\"a line that was cu",
		  HEAD "phase=start text=\"(hidden; see tocsin logs -e web)\"" },
		{ HEAD "phase=left text=\"/srv is still mounted\"" },
		{ "tocsin-event: t=1 node=n1 what=amend-end package=web why=\"\"" },
		{ "Package web is \"up\"" },
	};
	char shown[EVENT_TEXT_MAX];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		assert_int_equal(event_redact(rows[i][0], shown), rows[i][1] != NULL);
		assert_string_equal(shown, rows[i][1] ?: rows[i][0]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_role_gets_its_own),
		cmocka_unit_test(the_journal_gets_a_stand_in),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
