// SPDX-License-Identifier: GPL-2.0-or-later
/* cmeval: a saved state, with lines added that override earlier ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <cmocka.h>

#include "cmd.h"
#include "cmd_eval.h"

#define NODE(n)		"node:" n "|status=up\nnode:" n "|state=running\n"
#define PACKAGE(p)	"package:" p "|autorun=enabled\npackage:" p "|state=running\n" \
	"package:" p "|node:n1|switching=enabled\npackage:" p "|node:n2|switching=enabled\n" \
	"package:" p "|node:n3|switching=enabled\n"
#define N1_CUT_OFF	"package:db|monitored_subnet:fd00::|name=fd00::\n" \
	"node:n1|subnet:fd00::|status=down\n"
#define N1_FAILS	"node:n1|status=Down \r\n\n"

static const char saved[] =
	"name=demo\n" NODE("n1") NODE("n2") NODE("n3") PACKAGE("db") PACKAGE("web")
	"package:db|owner=n1\npackage:web|owner=n1\n"
	"package:web|dependency:d|package=db\npackage:web|dependency:d|condition=UP\n"
	"package:db|generic_resource:free|up_criteria=>= 10\n";

/* Return: the output with single blanks, to be freed; NULL: it failed. */
static char *evaluated(char *text)
{
	json_t *tree = eval_lines_read(text, strlen(text));
	char *said, *to;
	size_t size;
	FILE *out = open_memstream(&said, &size);
	bool good = tree && eval_print(out, tree, false) == CMD_OK;

	fclose(out);
	json_decref(tree);
	to = said;
	for (size_t i = 0; i <= size; i++)
		if (said[i] != ' ' || said[i + 1] != ' ')
			*to++ = said[i];
	if (good)
		return said;
	free(said);
	return NULL;
}

static void answers(void **state)
{
	static const char *const rows[][2] = {
		{ "", "nothing would change" },
		{ N1_FAILS, "db move n1 n2 node failed\nweb move n1 n2" },
		{ N1_FAILS "package:db|node:n2|switching=disabled\n", "web move n1 n3" },
		{ N1_FAILS "node:n2|generic_resource:free|value=9\n", "db move n1 n3" },
		{ N1_FAILS "node:n2|generic_resource:free|value=10\n", "db move n1 n2" },
		{ N1_FAILS "node:n2|capacity:m|limit=1\npackage:db|weight:m|value=1.5\n",
		  "db move n1 n3" },
		{ N1_FAILS "package:db|maintenance=true\n", "db stays_down n1 - it is in maint" },
		{ N1_FAILS "node:n2|status=down\n", "no quorum" },
		{ "node:n1|generic_resource:free|value=0\n", "db move n1 n2" },
		{ PACKAGE("fs") "package:fs|type=multi_node\npackage:fs|instance:n1|status=up\n",
		  "WHY\nfs start - n2 it is enabled\nfs start - n3" },
		{ N1_CUT_OFF, "nothing would change" },
		{ N1_CUT_OFF "node:n2|subnet:fd00::|status=up\n", "db move n1 n2" },
		{ N1_FAILS "package:db|autorun=yes\n", "db move n1 n2" },
		{ N1_FAILS "# edited\rPackage:db | AUTO_RUN = \"no\"\r", "db stays_down" },
		{ N1_FAILS "package:db|node:n2|switching=off\n", "db move n1 n3" },
		{ N1_FAILS "package:db|maintenance=yes\n", "it is in maint" },
		{ "package:db|autorun=enabld\n", NULL },
		{ "package:db|owner=N1\n", NULL },
		{ "package:db|state=stopped\n", NULL },
		{ "node:n1|status=running\n", NULL },
		{ "node:n1|generic_resource:free|value=1.5\n", NULL },
		{ "CLUSTER STATUS\n", NULL },
		{ "package:web|dependency:d|package=gone\n", NULL },
	};
	char text[2048];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char *said;

		snprintf(text, sizeof(text), "%s%s", saved, rows[i][0]);
		said = evaluated(text);
		if (!said != !rows[i][1] || (said && !strstr(said, rows[i][1])))
			fail_msg("%s: %s", rows[i][0], said ? said : "refused");
		free(said);
	}
}

/* Seeded fuzzing under the sanitizers: both outcomes have to occur. */
static void damaged_states(void **state)
{
	static const char bytes[] = "|:=\n\"# n123\xff";
	unsigned int seed = 1, refused = 0;

	for (int round = 0; round < 100; round++) {
		char text[sizeof(saved)], *said;

		memcpy(text, saved, sizeof(text));
		text[rand_r(&seed) % strlen(saved)] = bytes[rand_r(&seed) % strlen(bytes)];
		said = evaluated(text);
		refused += !said;
		free(said);
	}
	assert_in_range(refused, 1, 99);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(answers),
		cmocka_unit_test(damaged_states),
	};

	cmd_name = "# cmeval";
	return cmocka_run_group_tests(tests, NULL, NULL);
}
