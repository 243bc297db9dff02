// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What was accepted is accepted again: configurations made at random, up to the
 * limits, are installed, written as text and applied onto the installed one, as
 * cmgetconf and cmapplyconf do.  Nothing changes.
 */
#include "conf_case.h"

#define FILE_MAX (1 << 20)

static char text[FILE_MAX];
static size_t used;
static u64 state;
static size_t room;		/* bytes of texts that may still be given */
static u8 first[CONF_BINARY_MAX], second[CONF_BINARY_MAX];

static unsigned int below(size_t limit)
{
	state ^= state << 13;
	state ^= state >> 7;
	state ^= state << 17;
	return (unsigned int)(state % limit);
}

static void __attribute__((format(printf, 1, 2))) say(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	used += (size_t)vsnprintf(text + used, sizeof(text) - used, format, args);
	va_end(args);
	assert_true(used < sizeof(text));
}

/* A quoted text of at most so many letters and bytes; counts against the room. */
static void say_text(const char *before, size_t letters, size_t bytes)
{
	static const char *const letter[] = {
		"x", " ", "#", "\\\"", "\\\\", "'", "$", "\xc3\xa4", "\xe2\x82\xac",
		"\xf0\x9f\x90\xa7",
	};
	size_t length = strlen(before);

	say("\"%s", before);
	while (letters--) {
		const char *next = letter[below(10)];
		size_t size = next[0] == '\\' ? 1 : strlen(next);

		if (length + size > bytes || length + size >= room)
			break;
		say("%s", next);
		length += size;
	}
	say("\"\n");
	room -= length + 1;
	assert_true(room < CONF_TEXTS_MAX);
}

/* Often one of the ends of a range. */
static size_t amount(size_t most)
{
	switch (below(4)) {
	case 0:
		return most;
	case 1:
		return 0;
	default:
		return below(most + 1);
	}
}

static void make_cluster(unsigned int nodes)
{
	used = 0;
	say("CLUSTER_NAME any\nQS_HOST 10.0.255.9\nMEMBER_TIMEOUT %u\n",
	    40000 + below(1000000));
	for (unsigned int i = 1; i <= nodes; i++) {
		say("NODE_NAME n%u\nNETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.0.0.%u/8\n"
		    "NETWORK_INTERFACE eth1\nSTATIONARY_IP 192.168.%u.7/16\n", i, i, i);
	}
	say("SUBNET 10.0.0.0\nIP_MONITOR ON\nPOLLING_TARGET 10.0.0.254\n");
	room = CONF_TEXTS_MAX - sizeof("10.0.255.9");
}

static void make_package(unsigned int number, unsigned int services, size_t longest)
{
	used = 0;
	say("package_name p%u\n", number);
	if (room > 5000) {
		say("package_description ");
		say_text("", amount(80), 320);
		room -= 4;	/* installed in up to five parts */
	}
	if (below(2))
		say("node_name n2\nnode_name n1\n");
	say("run_script_timeout %u\nip_subnet 10.0.0.0\n", below(4294));
	for (size_t i = amount(CONF_PKG_ADDRESSES_MAX); i; i--)
		say("ip_address 10.%u.%u.%zu\n", 1 + number / 200, number % 200, i);
	for (unsigned int i = 0; i < services && room > 5000; i++) {
		say("service_name s%u-%u\nservice_halt_timeout %ums\nservice_cmd ", number, i,
		    below(5000));
		say_text("/bin/s", amount(longest), CONF_TEXT_MAX - 1);
	}
	for (size_t i = amount(CONF_PEVS_MAX); i && room > 5000; i--) {
		say("pev_%zu ", i);
		say_text("", amount(longest), CONF_TEXT_MAX - 1);
	}
}

static void no_errors(const struct conf_report *report)
{
	char line[CONF_ERROR_TEXT_MAX];

	if (!report->errors)
		return;
	conf_print_error(report, &report->error[0], line, sizeof(line));
	fail_msg("%u errors: %s", report->errors, line);
}

/* As cmapplyconf does with all that cmgetconf wrote. */
static void apply_again(const struct conf *installed, struct conf_case *run)
{
	int length = conf_print_cluster(installed, text, sizeof(text));

	conf_copy(run->conf, installed);
	memset(run->report, 0, sizeof(*run->report));
	assert_true(length > 0);
	conf_parse_cluster(run->conf, text, (size_t)length, 0, run->report);
	for (u16 i = 0; i < installed->package_count; i++) {
		length = conf_print_package(installed, &installed->package[i], text,
					    sizeof(text));
		assert_true(length > 0);
		conf_parse_package(run->conf, text, (size_t)length, 1, run->report);
	}
	conf_ids_keep(run->conf, installed);
	conf_check(run->conf, run->report);
	no_errors(run->report);
}

static void unexpected(void *arg, const struct conf_change *change)
{
	fail_msg("%s: %s: %s -> %s", change->where, change->keyword, change->old, change->new);
}

static void stays_the_same(struct conf_case *run)
{
	struct conf *installed = malloc(sizeof(*installed));
	const char *reason = "";
	int length = conf_encode(run->conf, first, sizeof(first));

	assert_non_null(installed);
	assert_true(length > 0);
	if (conf_decode(installed, first, (size_t)length, &reason))
		fail_msg("%s", reason);
	apply_again(installed, run);
	if (installed->package_count < 20)
		conf_diff(installed, run->conf, unexpected, NULL);
	assert_int_equal(conf_encode(run->conf, second, sizeof(second)), length);
	assert_memory_equal(first, second, (size_t)length);
	free(installed);
}

static void check_seed(u64 seed, unsigned int packages, size_t longest)
{
	struct conf_case *run = case_new();

	state = seed * 0x9e3779b97f4a7c15ULL + 1;
	make_cluster(2 + below(60));
	conf_parse_cluster(run->conf, text, used, 0, run->report);
	for (unsigned int i = 0; i < packages; i++) {
		make_package(i, packages > 30 ? 3 : 30, longest);
		conf_parse_package(run->conf, text, used, 1, run->report);
	}
	conf_check(run->conf, run->report);
	no_errors(run->report);
	stays_the_same(run);
	case_free(run);
}

static void test_any(void **unused)
{
	for (u64 seed = 1; seed <= 12; seed++)
		check_seed(seed, 1 + (unsigned int)seed, 300);
}

/* Long texts, until there is no room for more. */
static void test_full_of_texts(void **unused)
{
	for (u64 seed = 1; seed <= 4; seed++)
		check_seed(seed, 30, CONF_TEXT_MAX);
}

static void test_many_packages(void **unused)
{
	check_seed(1, CONF_PACKAGES_USUAL, 40);
}

/* ---- the total of all texts ---- */

/* Packages with so many values of 4000 bytes each. */
static void parse_long(struct conf_case *run, const char *name, int values)
{
	used = 0;
	say("package_name %s\nexternal_script /bin/a\n", name);
	for (int i = 0; i < values; i++)
		say("pev_%d %04000d\n", i, i);
	conf_parse_package(run->conf, text, used, 1, run->report);
}

static struct conf_case *two_nodes(void)
{
	struct conf_case *run = case_new();

	make_cluster(2);
	conf_parse_cluster(run->conf, text, used, 0, run->report);
	return run;
}

static void test_total_is_one_error(void **unused)
{
	struct conf_case *run = two_nodes();
	char line[CONF_ERROR_TEXT_MAX];

	for (char name[] = "a"; *name < 'a' + 20; (*name)++)
		parse_long(run, name, CONF_PEVS_MAX);
	assert_int_equal(run->report->errors, 0);
	assert_int_equal(conf_check(run->conf, run->report), -EINVAL);
	assert_int_equal(run->report->errors, 1);
	conf_print_error(run->report, &run->report->error[0], line, sizeof(line));
	assert_non_null(strstr(line, "up to 2097151 bytes of paths, commands and pev_ values"));
	case_free(run);
}

/* What one package gives up, another one may take, whichever file comes first. */
static void test_texts_change_places(void **unused)
{
	struct conf_case *run = two_nodes();

	for (int round = 0; round < 4; round++) {
		for (char name[] = "a"; *name < 'a' + 16; (*name)++)
			parse_long(run, name, (*name - 'a') / 8 == round % 2 ? CONF_PEVS_MAX : 0);
		conf_check(run->conf, run->report);
		no_errors(run->report);
		stays_the_same(run);
		assert_int_equal(conf_decode(run->conf, first,
					     (size_t)conf_encode(run->conf, first, sizeof(first)),
					     NULL), 0);
	}
	case_free(run);
}

/* The index of names is from the last check; cmdeleteconf removes packages before the next. */
static void test_names_after_a_removal(void **unused)
{
	struct conf_case *run = two_nodes();
	struct conf *conf = run->conf;

	for (char name[] = "a"; *name <= 'c'; (*name)++)
		parse_long(run, name, 0);
	conf_check(conf, run->report);
	assert_ptr_equal(conf_package_by_name(conf, "b"), &conf->package[1]);
	conf->package[1] = conf->package[--conf->package_count];
	assert_null(conf_package_by_name(conf, "b"));
	assert_ptr_equal(conf_package_by_name(conf, "c"), &conf->package[1]);
	case_free(run);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_any),
		cmocka_unit_test(test_full_of_texts),
		cmocka_unit_test(test_many_packages),
		cmocka_unit_test(test_total_is_one_error),
		cmocka_unit_test(test_texts_change_places),
		cmocka_unit_test(test_names_after_a_removal),
	};

	return cmocka_run_group_tests_name("applied again", tests, NULL, NULL);
}
