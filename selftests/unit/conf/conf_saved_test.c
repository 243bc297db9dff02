// SPDX-License-Identifier: GPL-2.0-or-later
/* Files as editors save them, and files that are something else. */
#include "conf_case.h"
#include <conf/base/conf_form.h>
#include <conf/base/conf_variable.h>
#include <conf/conf_item.h>

static const char cluster[] =
	"CLUSTER_NAME any\n# a comment\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n"
	"HEARTBEAT_IP 10.0.0.1/8\n";

static char said[CONF_ERROR_TEXT_MAX];

/* What is said first about a cluster file; only one thing may be said. */
static const char *read_file(const char *text, size_t length)
{
	struct conf_case *run = case_new();

	conf_parse_cluster(run->conf, text, length, 0, run->report);
	conf_check(run->conf, run->report);
	said[0] = '\0';
	if (run->report->count)
		conf_print_error(run->report, &run->report->error[0], said, sizeof(said));
	assert_true(run->report->count <= 1);
	if (!run->report->count)
		assert_string_equal(run->conf->cluster.node[0].interface[0].name, "eth0");
	case_free(run);
	return said;
}

static const char has_nul[] =
	"cluster:1:1: error: file: found NUL bytes, as UTF-16 has; save it as plain text in UTF-8";

static void test_utf16(void **state)
{
	char wide[2 * sizeof(cluster)] = "\xff\xfe";
	size_t length = strlen(cluster);

	for (size_t i = 0; i < length; i++) {
		wide[2 + 2 * i] = cluster[i];
		wide[3 + 2 * i] = '\0';
	}
	assert_string_equal(read_file(wide, 2 + 2 * length), has_nul);
	assert_string_equal(read_file(wide + 2, 2 * length), has_nul);
	assert_string_equal(read_file(wide + 3, 2 * length - 1), has_nul);
}

/* CR alone, CR LF, and a mark at the start of each line, as "cat" leaves them. */
static void test_line_ends_and_marks(void **state)
{
	char text[4 * sizeof(cluster)];
	size_t used = 0;

	for (size_t i = 0; cluster[i]; i++)
		text[i] = cluster[i] == '\n' ? '\r' : cluster[i];
	assert_string_equal(read_file(text, strlen(cluster)), "");
	for (size_t i = 0; cluster[i]; i++) {
		if (!i || cluster[i - 1] == '\n') {
			memcpy(text + used, "\xef\xbb\xbf", 3);
			used += 3;
		}
		if (cluster[i] == '\n')
			text[used++] = '\r';
		text[used++] = cluster[i];
	}
	assert_string_equal(read_file(text, used), "");
}

/* Quotes and dashes of another encoding do not become part of a value in silence. */
static void test_other_encodings(void **state)
{
	static const struct {
		const char *line;
		unsigned int warnings;
	} rows[] = {
		{ "# B\xfcro \x93x\x94", 0 },
		{ "package_description B\xfcro", 0 },
		{ "package_description \x93Web\x94", 1 },
		{ "service_name web\nservice_cmd /bin/web \x96x", 1 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct conf_case *run = case_new();
		char text[100];
		int length = snprintf(text, sizeof(text), "package_name web\n%s\n", rows[i].line);

		conf_parse_package(run->conf, text, (size_t)length, 1, run->report);
		assert_int_equal(run->report->errors, 0);
		assert_int_equal(run->report->count, rows[i].warnings);
		if (rows[i].warnings)
			assert_string_equal(run->report->error[0].found,
					    "a byte that is not UTF-8");
		case_free(run);
	}
}

static void test_other_files(void **state)
{
	static const char script[] = "#!/usr/bin/ksh\nVG[0]=vg01\nIP[0]=10.0.0.5\n";
	static const char image[] = "\x89PNG\r\n\x1a\n\0\0\0\rIHDR\n\0\1\n\0\2\n";

	assert_string_equal(read_file(script, strlen(script)),
			    "cluster:1:1: error: file: found a script; name it in a package file, "
			    "as run_script and halt_script");
	assert_string_equal(read_file(image, sizeof(image)), has_nul);
}

static void expands(const char *text, const char *expect)
{
	char out[CONF_TEXT_MAX];

	assert_int_equal(conf_variable_expand(text, strlen(text), out), strlen(expect));
	assert_string_equal(out, expect);
}

static void test_variables(void **state)
{
	char longest[CONF_TEXT_MAX], out[CONF_TEXT_MAX];

	expands("$SGCONF/web/web.sh", "/etc/tocsin/web/web.sh");
	expands("${SGCONF}/a $SGSBIN/cmviewcl", "/etc/tocsin/a /usr/sbin/cmviewcl");
	expands("$SGRUN/log/web.log", "/var/log/tocsin/web.log");
	expands("$SGRUN/login", "/run/tocsin/login");
	expands("$SGLBIN", "/usr/lib/tocsin");
	expands("$SGCONFIG/a ${SGCONF/a \\$SGCONF $HOME $",
		"$SGCONFIG/a ${SGCONF/a \\$SGCONF $HOME $");
	memset(longest, 'x', sizeof(longest));
	memcpy(longest, "$SGCONF/", 8);
	assert_int_equal(conf_variable_expand(longest, CONF_TEXT_MAX - 1, out), -ENOSPC);
	assert_int_equal(conf_variable_expand(longest, CONF_TEXT_MAX - 5, out),
			 CONF_TEXT_MAX - 1);
}

/* What the nodes check and run is the directory, not the variable. */
static void test_variables_in_a_package(void **state)
{
	static const char package[] =
		"package_name web\nexternal_script $SGCONF/web.sh\n"
		"service_name web\nservice_cmd \"$SGCONF/web monitor\"\npev_text $SGCONF\n";
	struct conf_case *run = case_new();
	const struct conf_package *read = &run->conf->package[0];
	const struct conf_item *script;

	assert_int_equal(conf_parse_package(run->conf, package, strlen(package), 1, run->report),
			 0);
	script = conf_item_next(run->conf, read, NULL, "external_script");
	assert_string_equal(conf_text(run->conf, script->value), "/etc/tocsin/web.sh");
	assert_string_equal(conf_text(run->conf, read->service[0].cmd), "/etc/tocsin/web monitor");
	assert_string_equal(conf_text(run->conf, read->pev[0].value), "$SGCONF");
	case_free(run);
}

static void test_letters(void **state)
{
	assert_int_equal(conf_form_letters("", 0), 0);
	assert_int_equal(conf_form_letters("a\xc3\xa4\xe2\x82\xac\xf0\x9f\x90\xa7", 10), 4);
	assert_int_equal(conf_form_letters("\xe4\xf6\xfc", 3), 3);
	assert_int_equal(conf_form_letters("\xe2\x82", 2), 2);
	assert_int_equal(conf_form_letters("\x80\xc3" "a", 3), 3);
}

static void test_long_description_is_one_record(void **state)
{
	static u8 bytes[CONF_BINARY_MAX];
	static const u8 tag[2] = { 0, 65 };
	struct conf_case *run = case_new();
	char text[512];
	int used = snprintf(text, sizeof(text), "package_name web\nexternal_script /bin/a\n"
			    "package_description ");
	int records = 0, length;
	const u8 *at = bytes + 48;

	for (int i = 0; i < 80; i++)
		used += snprintf(text + used, sizeof(text) - (size_t)used, "\xf0\x9f\x90%c",
				 0x80 + i % 64);
	conf_parse_cluster(run->conf, cluster, strlen(cluster), 0, run->report);
	assert_int_equal(conf_parse_package(run->conf, text, (size_t)used, 1, run->report), 0);
	assert_int_equal(conf_check(run->conf, run->report), 0);
	length = conf_encode(run->conf, bytes, sizeof(bytes));
	while (at < bytes + length) {
		size_t size = (size_t)at[2] << 8 | at[3];

		records += !memcmp(at, tag, 2);
		at += 4 + size;
	}
	assert_int_equal(records, 1);
	assert_int_equal(conf_decode(run->conf, bytes, (size_t)length, NULL), 0);
	assert_int_equal(strlen(conf_text(run->conf, run->conf->package[0].description)), 320);
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_utf16),
		cmocka_unit_test(test_line_ends_and_marks),
		cmocka_unit_test(test_other_encodings),
		cmocka_unit_test(test_other_files),
		cmocka_unit_test(test_variables),
		cmocka_unit_test(test_variables_in_a_package),
		cmocka_unit_test(test_letters),
		cmocka_unit_test(test_long_description_is_one_record),
	};

	return cmocka_run_group_tests_name("saved files", tests, NULL, NULL);
}
