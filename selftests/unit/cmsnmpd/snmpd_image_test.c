// SPDX-License-Identifier: GPL-2.0-or-later
/* Which values stand where, for a small state and for the largest one. */
#include "snmpd_world.h"

#include "../cmcld/cmcld_demo_conf.h"

#include <conf/conf_binary.h>

static struct snmpd_oid root;
static struct snmpd_image *image;

static void image_make(void)
{
	snmpd_image_free(image);
	image = snmpd_image_new(state, &root);
	assert_non_null(image);
}

/* The value below the root, and below an index of up to two texts. */
static const struct snmpd_value *own(const char *below, const char *first, const char *second)
{
	struct snmpd_oid oid = root, more;

	assert_int_equal(snmpd_oid_parse(below, &more), 0);
	for (unsigned int i = 0; i < more.length; i++)
		snmpd_oid_add(&oid, more.id[i]);
	if (first)
		snmpd_oid_add_text(&oid, first);
	if (second)
		snmpd_oid_add_text(&oid, second);
	return snmpd_image_get(image, oid.id, oid.length);
}

static void is_number(const struct snmpd_value *value, s64 number)
{
	assert_non_null(value);
	assert_int_equal(value->number, number);
}

static void is_text(const struct snmpd_value *value, const char *text)
{
	assert_non_null(value);
	assert_string_equal(value->text, text);
}

static int start(void **unused)
{
	snmpd_oid_parse("1.3.6.1.4.1.8072.9999.9999.1", &root);
	return setup(NULL);
}

static int end(void **unused)
{
	snmpd_image_free(image);
	image = NULL;
	return teardown(NULL);
}

static void state_becomes_rows(void **unused)
{
	news(N2_IS("down", "failed"));
	web("start_wait", "null", 3, ", 'state': 'failed'");
	status("{'self': 'n1', 'cluster': {'name': 'demo', 'coordinator': 'n1'}}");
	image_make();
	is_text(own("1.1.1.0", NULL, NULL), "demo");
	is_number(own("1.1.2.0", NULL, NULL), 1);
	is_number(own("1.1.9.0", NULL, NULL), 1);		/* nodes down */
	is_number(own("1.1.10.0", NULL, NULL), 1);		/* packages down */
	is_number(own("1.2.1.3", "n2", NULL), 3);		/* failed */
	is_number(own("1.3.1.3", "web", NULL), 7);		/* startWait */
	is_number(own("1.3.1.6", "web", NULL), 1);		/* true */
	is_text(own("1.3.1.8", "web", NULL), "so");
	is_number(own("1.4.1.2", "web", "httpd"), 1);
	is_number(own("1.5.1.3", "web", "10.9.0.5"), 1);
	assert_null(own("1.3.1.8", "we", NULL));
	/* A word of a later release. */
	web("dancing", "null", 3, "");
	image_make();
	is_number(own("1.3.1.3", "web", NULL), 9);
}

static void halted_on_purpose_is_not_missed(void **unused)
{
	web("down", "null", 3, ", 'auto_run': false, 'state': 'halted'");
	image_make();
	is_number(own("1.1.10.0", NULL, NULL), 0);
}

/* What a walk does: each value once, in the order of the numbers. */
static void walk_sees_all(void **unused)
{
	const struct snmpd_value *value = NULL;
	u32 before[SNMPD_OID_MAX] = { 0 };
	unsigned int length = 1, count = 0;

	news(BOTH_UP);
	web("up", "'n1'", 1, "");
	image_make();
	while ((value = snmpd_image_next(image, before, length, false))) {
		assert_ptr_equal(snmpd_image_next(image, value->id, value->length, true), value);
		assert_ptr_equal(snmpd_image_get(image, value->id, value->length), value);
		length = value->length;
		memcpy(before, value->id, length * sizeof(before[0]));
		count++;
	}
	assert_int_equal(count, image->count);
	assert_true(count > 25);
}

static void configuration_is_served_without_cmcld(void **unused)
{
	static const char *const packages[] = {
		"package_name web\nnode_name *\nservice_name httpd\nservice_cmd /bin/true\n"
		"package_description B\xfcro\n"
		"service_restart unlimited\nip_subnet 192.0.2.0\nip_address 192.0.2.77\n", NULL };
	struct conf *conf = demo_conf("QS_HOST 192.0.2.9\n", 0, packages);
	u8 *data = malloc(CONF_BINARY_MAX);
	char etc[64], path[100];
	json_t *read;
	int size;

	snprintf(etc, sizeof(etc), "/tmp/tocsin-snmpd-%d", (int)getpid());
	snprintf(path, sizeof(path), "%s/cmclconfig", etc);
	assert_non_null(conf);
	size = conf_encode(conf, data, CONF_BINARY_MAX);
	assert_true(size > 0);
	assert_null(snmpd_conf_read(etc));
	assert_int_equal(mkdir(etc, 0700), 0);
	assert_int_equal(base_file_write(path, data, (size_t)size, 0600), 0);
	read = snmpd_conf_read(etc);
	assert_non_null(read);
	becomes(snmpd_state_configured(state, read));
	becomes(snmpd_state_gone(state, true, 1));
	image_make();
	is_text(own("1.1.1.0", NULL, NULL), "demo");
	is_number(own("1.2.1.2", "n1", NULL), 2);		/* its cmcld has ended */
	is_number(own("1.2.1.2", "n3", NULL), 3);
	is_text(own("1.3.1.2", "web", NULL), "B\ufffdro");
	is_number(own("1.3.1.3", "web", NULL), 9);
	is_number(own("1.4.1.4", "web", "httpd"), -1);
	is_text(own("1.6.1.3", "n2", "192.0.2.2"), "192.0.2.0/24");
	is_number(own("1.7.1.2", "192.0.2.0/24", NULL), 4);
	unlink(path);
	rmdir(etc);
	json_decref(read);
	free(data);
	free(conf);
}

/* Names as long as they may be, in a tree that hangs as deep as it may. */
static void longest_names_fit(void **unused)
{
	char name[CONF_NAME_MAX + 1] = "", text[600], deep[] = "1.3.6.1.4.1.1.1.1.1.1.1.1.1.1.1"
						       ".1.1.1.1.1.1.1.1.1.1.1.1.1.1.1.1";

	memset(name, 'x', CONF_NAME_MAX);
	snprintf(text, sizeof(text), "{'packages': [{'name': '%s', 'status': 'up', 'services': "
		 "[{'name': '%s', 'status': 'up'}]}]}", name, name);
	news(text);
	assert_int_equal(snmpd_oid_parse(deep, &root), 0);
	image_make();
	is_number(own("1.4.1.2", name, name), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(state_becomes_rows, start, end),
		cmocka_unit_test_setup_teardown(halted_on_purpose_is_not_missed, start, end),
		cmocka_unit_test_setup_teardown(walk_sees_all, start, end),
		cmocka_unit_test_setup_teardown(configuration_is_served_without_cmcld, start, end),
		cmocka_unit_test_setup_teardown(longest_names_fit, start, end),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
