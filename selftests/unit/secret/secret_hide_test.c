// SPDX-License-Identifier: GPL-2.0-or-later
/* Passwords vanish from texts and files, and everything else stays. */
#include "../conf/conf_case.h"

#include <secret/secret.h>

#define COUNT(array)	(sizeof(array) / sizeof((array)[0]))
#define HEAD	"== cluster\nCLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n" \
		"HEARTBEAT_IP 10.1.0.1/24\n"
#define PACKAGE	"== package\npackage_name shop\nservice_name a\nocf_agent ocf:x:y\n"
#define MOUNT	"fs_name //h/s\nfs_directory /x\nfs_type cifs\nfs_mount_opt "
#define LONG	"a line that is long enough to have been cut by a buffer of release 0.5, with "

static struct conf_case *run;
static struct secrets secrets;

static unsigned int configure_all(const char *cluster, const char *lines)
{
	static char text[CASE_TEXT_MAX];

	snprintf(text, sizeof(text), HEAD "%s\n" PACKAGE "%s\n", cluster, lines);
	conf_init(run->conf);
	memset(run->report, 0, sizeof(*run->report));
	run->report->file = case_files;
	case_load(run, text);
	secrets_free(&secrets);
	secrets_add_conf(&secrets, run->conf);
	return run->report->errors;
}

static void configure(const char *lines)
{
	assert_int_equal(configure_all("", lines), 0);
}

/* @wanted: NULL if the text stays as it is */
static void expect(const char *text, const char *wanted)
{
	char *shown = secrets_hide(&secrets, text, strlen(text)), *again;

	assert_string_equal(shown, wanted ?: text);
	again = secrets_hide(&secrets, shown, strlen(shown));
	assert_string_equal(again, shown);
	free(again);
	free(shown);
}

static const char *file_shown(void)
{
	static char text[CASE_TEXT_MAX];

	assert_true(conf_print_package_hidden(run->conf, run->conf->package, text,
					      sizeof(text)) > 0);
	return text;
}

static void test_known_values_are_hidden_anywhere(void **unused)
{
	static const char *const settings[] = {
		"pev_db_password sesame", "pev_PGPASSWORD sesame", "pev_rootpw sesame",
		"pev_word sesame\nsecret PEV_WORD", "ocf_param word=sesame\nsecret word",
		"ocf_param secretKey=sesame", "pev_url postgresql://app:sesame@db:1/shop",
		"pev_dsn \"host=db password=sesame user=app\"", "pev_ora scott/sesame@orcl",
		"pev_jdbc jdbc:x://db/shop?password=sesame&ssl=true", MOUNT "user=app%sesame",
		MOUNT "\"-o username=app,pass=sesame,uid=0\"", MOUNT "name=a,secret=sesame",
		"service_probe /usr/bin/mysql -psesame", "service_probe /bin/redis-cli -a sesame",
		"service_probe /bin/curl -u app:sesame", "service_probe /bin/smbclient -U a%sesame",
		"service_probe /bin/x --auth-word sesame", "service_probe /bin/x --token='sesame'",
		"service_probe /bin/redis-server requirepass sesame",
	};

	for (size_t i = 0; i < COUNT(settings); i++) {
		configure(settings[i]);
		expect("login with sesame failed; sesames", "login with (hidden) failed; sesames");
		assert_null(strstr(file_shown(), "sesame"));
		assert_int_equal(conf_file_mode(run->conf, run->conf->package), 0600);
	}
	configure("ocf_param env_WORD=hunter2\nocf_param env_PGUSER=nobody");
	expect("nobody has hunter2", "nobody has (hidden)");
	configure("pev_anything Tr0ub4dor&3");
	expect("xTr0ub4dor&3y", "x(hidden)y");
	assert_int_equal(configure_all("ALERT_COMMAND /bin/hook http://h/T0/sesame99", ""), 0);
	expect("POST /T0/sesame99", "POST (hidden)");
}

static void test_altered_values_are_hidden(void **unused)
{
	configure("pev_password \"Gr\xc3\xbc\\\"n'e$@x\"");
	expect("a Gr\xc3\xbc\"n'e$@x b", "a (hidden) b");
	expect("a Gr?\?'n'e$@x b", "a (hidden) b");
	expect("a Gr%C3%BC%22n%27e%24%40x b", "a (hidden) b");
	expect("+ x 'Gr\xc3\xbc\"n'\\''e$@x'", "+ x '(hidden)'");
	expect("a Gr\xc3\xbc\\\"n\\'e\\$@x b", "a (hidden) b");
	configure("pev_password Sesame31open");
	expect(LONG "Sesame3", LONG "(hidden)");
	expect("text=\"" LONG "Sesa\"", "text=\"" LONG "(hidden)\"");
	expect("short Sesa", NULL);
}

static void test_common_values_spare_the_text(void **unused)
{
	configure("pev_a_password e\npev_b_password postgres\npev_c_password shop\n"
		  "pev_d_password 1234\npev_e_password stat\npev_key /etc/ssl/web.key\n"
		  "pev_auth_user alice\npev_keyboard german\nocf_param passive=always\n"
		  "service_probe /usr/bin/celery -A invoices -w 4");
	expect("shop: user postgres, status 12345: alice, german, always, invoices: "
	       "/etc/ssl/web.key", NULL);
	expect("PIN 1234 for postgresql://postgres:postgres@db",
	       "PIN (hidden) for postgresql://postgres:(hidden)@db");
}

static void test_harmless_files_are_shown(void **unused)
{
	static const char *const settings[] = {
		"service_probe /bin/busybox httpd -f -p 80 -h /run/web",
		"service_probe http://192.168.10.81/health", "pev_colour mauve",
		"service_probe /usr/bin/java -Xmx1024m -jar /opt/Shop2024x/a.jar",
		"service_probe /usr/bin/podman run -u 1000:1000 -p 80:80 a/b@sha256:01ab",
		"service_probe /bin/x --password $PEV_PASSWORD --key-file k",
		"ocf_param domain=Win2019Server", "ocf_param password_file=/etc/pw",
		MOUNT "credentials=/etc/cifs/shop,uid=0",
	};

	for (size_t i = 0; i < COUNT(settings); i++) {
		configure(settings[i]);
		assert_null(strstr(file_shown(), CONF_HIDDEN_TEXT));
		expect(file_shown(), NULL);
	}
}

static void test_forms_are_guessed(void **unused)
{
	static const char *const rows[][2] = {
		{ "+ PGPASSWORD=sesame psql", "+ PGPASSWORD=(hidden) psql" },
		{ "+ export 'DB_PW=open sesame' x", "+ export 'DB_PW=(hidden)' x" },
		{ "API_TOKEN=\"open sesame\" x", "API_TOKEN=\"(hidden)\" x" },
		{ "-o pass=a,b,uid=0", "-o pass=(hidden),uid=0" },
		{ "mount -o user=app%sesame //h/s", "mount -o user=app%(hidden) //h/s" },
		{ "amqp://app:a/b@c@h:1/v x", "amqp://app:(hidden)@h:1/v x" },
		{ "password: sesame\nDB_TOKEN = sesame",
		  "password: (hidden)\nDB_TOKEN = (hidden)" },
		{ "{\"secret\": \"open sesame\"}", "{\"secret\": \"(hidden)\"}" },
		{ "+ mysql -u app -psesame -e x", "+ mysql -u app -p(hidden) -e x" },
		{ "+ tool --password sesame x", "+ tool --password (hidden) x" },
		{ "Authorization: Bearer ab12cd34ef", "Authorization: Bearer (hidden)" },
		{ "ALTER ROLE a PASSWORD 'sesame';", "ALTER ROLE a PASSWORD '(hidden)';" },
		{ "CREATE USER a IDENTIFIED BY 'x y'", "CREATE USER a IDENTIFIED BY '(hidden)'" },
		{ "Access denied for user 'a'@'h' (using password: YES)" },
		{ "password authentication failed for user \"app\"" },
		{ "cat: /etc/passwd: Denied" }, { "passwd: user 'x' does not exist" },
		{ "line 3: unexpected token: foo" }, { "syntax error near unexpected token 'fi'" },
		{ "tokens: visible" }, { "--password is required" }, { "+ mkdir -p data" },
		{ "key=0x12ab34cd PWD=/srv/shop password_file=pw" }, { "http://h:80/a@b" },
		{ "mysql\n+ cp -pr a b" },
	};

	configure("");
	for (size_t i = 0; i < COUNT(rows); i++)
		expect(rows[i][0], rows[i][1]);
}

static void test_a_trace_teaches(void **unused)
{
	static const char trace[] = "+ password=sesame42\n+ login sesame42\n";

	configure("");
	secrets_learn(&secrets, trace, strlen(trace));
	expect("+ login sesame42", "+ login (hidden)");
}

static void test_a_cut_shows_no_part(void **unused)
{
	char text[8];

	configure("pev_password Sesame31");
	secrets_hide_into(&secrets, "ab Sesame31", text, sizeof(text));
	assert_string_equal(text, "ab (hid");
	secrets_hide_into(&secrets, "abcdef\xc3\xbc", text, sizeof(text));
	assert_string_equal(text, "abcdef");
}

static void test_json_keeps_names_and_states(void **unused)
{
	json_auto_t *given = json_pack("{s:s,s:[{s:s},{s:s}],s:[s]}", "state", "starting", "events",
				       "text", "starting", "why", "not starting", "other", "a b");
	json_auto_t *wanted = json_pack("{s:s,s:[{s:s},{s:s}],s:[s]}", "state", "starting",
					"events", "text", "(hidden)", "why", "not (hidden)",
					"other", "a b");
	json_auto_t *before = json_deep_copy(given), *shown = NULL;

	configure("pev_password starting");
	shown = secrets_hide_json(&secrets, given);
	assert_true(json_equal(shown, wanted));
	assert_true(json_equal(given, before));
	assert_ptr_equal(json_object_get(shown, "other"), json_object_get(given, "other"));
}

static void test_a_mark_must_name_a_value(void **unused)
{
	assert_int_equal(configure_all("", "pev_word sesame\nsecret pev_wrod"), 1);
	assert_int_equal(configure_all("", "service_probe /bin/x y\nsecret service_probe"), 0);
	assert_null(strstr(file_shown(), "/bin/x"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_known_values_are_hidden_anywhere),
		cmocka_unit_test(test_altered_values_are_hidden),
		cmocka_unit_test(test_common_values_spare_the_text),
		cmocka_unit_test(test_harmless_files_are_shown),
		cmocka_unit_test(test_forms_are_guessed),
		cmocka_unit_test(test_a_trace_teaches),
		cmocka_unit_test(test_a_cut_shows_no_part),
		cmocka_unit_test(test_json_keeps_names_and_states),
		cmocka_unit_test(test_a_mark_must_name_a_value),
	};
	int failed;

	run = case_new();
	failed = cmocka_run_group_tests_name("secrets", tests, NULL, NULL);
	secrets_free(&secrets);
	case_free(run);
	return failed;
}
