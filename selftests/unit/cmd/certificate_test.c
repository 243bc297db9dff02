// SPDX-License-Identifier: GPL-2.0-or-later
/* The certificates of cmom setup. selftests/cluster/plays/administration/page has curl use them. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmd.h"
#include "cmd_certificate.h"

#include <base/base.h>
#include <conf/conf_address.h>
#include <stdlib.h>
#include <unistd.h>

static char top[] = "/tmp/tocsin-certificate-XXXXXX";
static struct conf_node n1 = { .name = "n1", .interface_count = 1 }, n2 = { .name = "n2" };
static struct certificate_pair one, two;

static void put(const char *name, const char *first, const char *second)
{
	FILE *out = fopen(name, "w");

	fputs(first, out);
	for (; *second; second++)
		fprintf(out, "%s%c", *second == '\n' ? "\r" : "", *second);
	assert_int_equal(fclose(out), 0);
}

static int begin(void **state)
{
	cmd_name = "cmom";
	n1.interface[0].address_count = 1;
	return !mkdtemp(top) || chdir(top) ||
	       conf_address_parse("fd00::1", 7, &n1.interface[0].address[0].address) ||
	       certificate_make(&n1, "n1 n1.example.com bad,name", &one) ||
	       certificate_make(&n2, "", &two);
}

static int end(void **state)
{
	certificate_free(&one);
	certificate_free(&two);
	return rmdir(top);
}

static void names(void **state)
{
	struct conf_node other = n1;
	struct certificate_facts facts;

	assert_true(certificate_examine(one.chain, &n1, "", &facts));
	assert_true(facts.made && facts.covered);
	assert_true(facts.from < time(NULL) && facts.until > time(NULL) + 9 * 365 * 86400);
	assert_string_equal(facts.host, "n1");
	assert_true(certificate_examine(one.chain, &n2, "bad,name n1.example.com", &facts));
	assert_string_equal(facts.host, "n1.example.com");
	base_str_copy(other.name, sizeof(other.name), "n3");
	assert_true(certificate_examine(one.chain, &other, "", &facts));
	assert_string_equal(facts.host, "[fd00::1]");
	assert_false(certificate_examine(one.key, &n1, "", &facts));
}

static void found_among_others(void **state)
{
	size_t length;
	char *both;

	assert_true(asprintf(&both, "%s%s", one.chain, two.chain) > 0);
	assert_ptr_equal(certificate_find(both, "n1", &length), both);
	assert_int_equal(length, strlen(one.chain));
	assert_string_equal(certificate_find(both, "n2", &length), two.chain);
	assert_null(certificate_find(both, "n", &length));
	assert_null(certificate_find(NULL, "n1", &length));
	free(both);
}

static int load(const char *node)
{
	struct certificate_pair pair = { 0 };
	struct certificate_facts facts;
	int code = certificate_load(top, node, &pair);

	if (!code) {
		assert_string_equal(pair.chain, strchr(one.chain, '\n') + 1);
		assert_true(certificate_examine(pair.chain, &n1, "", &facts) && !facts.made);
	}
	certificate_free(&pair);
	return code;
}

/* A key in the certificate's file must not reach the file that anybody may read. */
static void the_sites_own(void **state)
{
	assert_int_equal(load("n1"), CMD_FAILED);
	put("cmomd.crt", one.key, one.chain);
	assert_int_equal(load("n1"), CMD_FAILED);
	put("cmomd.key", "\xef\xbb\xbf", one.key);
	assert_int_equal(load("n1"), CMD_OK);
	put("n1.crt", "", one.chain);
	put("n1.key", "", two.key);
	assert_int_equal(load("n1"), CMD_FAILED);
	assert_int_equal(load("n2"), CMD_OK);
	put("cmomd.key", "", "no key");
	assert_int_equal(load("n2"), CMD_FAILED);
	put("cmomd.crt", "", "");
	assert_int_equal(load("n2"), CMD_FAILED);
	assert_false(unlink("n1.crt") || unlink("n1.key") || unlink("cmomd.crt") ||
		     unlink("cmomd.key"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names), cmocka_unit_test(found_among_others),
		cmocka_unit_test(the_sites_own),
	};

	return cmocka_run_group_tests(tests, begin, end);
}
