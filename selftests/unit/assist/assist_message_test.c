// SPDX-License-Identifier: GPL-2.0-or-later
/* Words between cmcld and cmsrvassistd: back and forth, and damaged. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <cmocka.h>

#include <assist/assist.h>
#include <conf/conf_address.h>

#include "../conf_by_hand.h"

static u8 buffer[ASSIST_MESSAGE_MAX];
static struct assist_message in, out;

static void package_full(struct assist_message *m)
{
	struct assist_package *p = &m->package;

	memset(m, 0, sizeof(*m));
	m->head.type = ASSIST_START;
	m->head.slot = 299;
	m->head.run = 77;
	p->name = "web";
	p->node = "n1";
	p->cluster = "demo";
	p->log_file = "/var/log/tocsin/web.log";
	p->run_timeout_ns = 600000000000ULL;
	p->fail_fast = true;
	p->word[p->word_count++] = ".fs_umount_retry_count=3";
	p->word[p->word_count++] = "pre=/bin/pre";
	p->word[p->word_count++] = "external=/bin/a";
	p->word[p->word_count++] = "external=/bin/b";
	p->word[p->word_count++] = "fs_name=/dev/vg01/data";
	p->word[p->word_count++] = ".fs_directory=/data";
	p->word[p->word_count++] = ".fs_mount_opt=";
	p->word[p->word_count++] = "address=fd00::5/64";
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
		p->word[p->word_count++] = "service=svc";
		p->word[p->word_count++] = "cmd=/bin/x --a=b \"c d\"";
		p->word[p->word_count++] = "service_halt=29";
	}
	p->variable[p->variable_count++] = "PEV_A=x=y";
}

static void round_trip(void **state)
{
	const char *why;
	int length;

	package_full(&in);
	length = assist_encode(&in, buffer, sizeof(buffer));
	assert_true(length > 0);
	assert_int_equal(assist_decode(&out, buffer, (size_t)length, &why), 0);
	assert_int_equal(out.head.slot, 299);
	assert_int_equal(out.head.run, 77);
	assert_string_equal(out.package.log_file, in.package.log_file);
	assert_true(out.package.fail_fast);
	assert_int_equal(out.package.word_count, in.package.word_count);
	for (u16 i = 0; i < out.package.word_count; i++)
		assert_string_equal(out.package.word[i], in.package.word[i]);
	assert_string_equal(out.package.variable[0], "PEV_A=x=y");
	assert_int_equal(assist_encode(&in, buffer, 100), -EMSGSIZE);
}

static void empty_text_is_left_out(void **state)
{
	const char *why;
	int length;

	in = (struct assist_message){
		.head = { .type = ASSIST_OUTPUT, .number = ASSIST_OUTPUT_ERROR },
		.package.name = "web", .text = "",
	};
	length = assist_encode(&in, buffer, sizeof(buffer));
	assert_true(length > 0);
	assert_int_equal(assist_decode(&out, buffer, (size_t)length, &why), 0);
	assert_null(out.text);
}

/* Each step with what belongs to it, and no other's. */
static void steps_apart(void **state)
{
	struct assist_package *p = &in.package;
	u16 at, steps = 0;

	package_full(&in);
	assert_string_equal(assist_setting(p, "fs_umount_retry_count"), "3");
	assert_null(assist_setting(p, "fs_directory"));
	at = assist_step_next(p, -1);
	assert_string_equal(assist_step_value(p, at, "pre"), "/bin/pre");
	assert_null(assist_step_value(p, at, "pr"));
	assert_null(assist_step_detail(p, at, "fs_directory"));
	for (; at < p->word_count; at = assist_step_next(p, at)) {
		if (assist_step_value(p, at, "fs_name")) {
			assert_string_equal(assist_step_detail(p, at, "fs_directory"), "/data");
			assert_string_equal(assist_step_detail(p, at, "fs_mount_opt"), "");
		}
		if (assist_step_value(p, at, "service"))
			assert_string_equal(assist_step_detail(p, at, "service_halt"), "29");
		steps++;
	}
	assert_int_equal(steps, 5 + CONF_SERVICES_MAX);
}

/* The words of the first release, in its order: its notes in /run. */
static void first_release(void **state)
{
	static const char body[] =
		"package=web\0node=n1\0cluster=demo\0log=/var/log/tocsin/web.log\0"
		"run_script=/etc/a\0halt_script=/etc/b\0run_timeout=5\0halt_timeout=6\0"
		"fail_fast=1\0pre=/bin/pre\0external=/bin/ext\0address=10.0.0.5/24\0"
		"service=svc\0cmd=/bin/x\0service_halt=7\0variable=PEV_A=1";
	const struct assist_head head = { .version = 1, .type = ASSIST_START };
	const char *types[] = { "run_script", "halt_script", "pre", "external", "address",
				"service" };
	const char *why;
	u16 at;

	memcpy(buffer, &head, sizeof(head));
	memcpy(buffer + sizeof(head), body, sizeof(body));
	assert_int_equal(assist_decode(&out, buffer, sizeof(head) + sizeof(body), &why), 0);
	at = assist_step_next(&out.package, -1);
	for (u16 i = 0; i < 6; i++, at = assist_step_next(&out.package, at))
		assert_non_null(assist_step_value(&out.package, at, types[i]));
	assert_int_equal(at, out.package.word_count);
	assert_int_equal(out.package.halt_timeout_ns, 6);
}

static void refused(void (*spoil)(struct assist_message *m))
{
	const char *why = NULL;
	int length;

	package_full(&in);
	spoil(&in);
	length = assist_encode(&in, buffer, sizeof(buffer));
	assert_true(length > 0);
	assert_int_equal(assist_decode(&out, buffer, (size_t)length, &why), -EPROTO);
	assert_non_null(why);
}

static void name_climbs(struct assist_message *m)
{
	m->package.name = "../../etc/passwd";
}

static void name_hidden(struct assist_message *m)
{
	m->package.name = ".web";
}

static void reason_unknown(struct assist_message *m)
{
	m->head.type = ASSIST_HALT;
	m->head.number = 9;
}

static void type_unknown(struct assist_message *m)
{
	m->head.type = 40;
}

static void no_log(struct assist_message *m)
{
	m->package.log_file = NULL;
}

static void what_cannot_be(void **state)
{
	refused(name_climbs);
	refused(name_hidden);
	refused(reason_unknown);
	refused(type_unknown);
	refused(no_log);
}

/* Cut anywhere, bytes changed anywhere: an answer, never a crash. */
static void damage(void **state)
{
	const char *why;
	u32 refusals = 0;
	int length;

	srand(1);
	package_full(&in);
	length = assist_encode(&in, buffer, sizeof(buffer));
	for (int i = 0; i < length; i++) {
		u8 *copy = malloc((size_t)i + 1);

		memcpy(copy, buffer, (size_t)i);
		refusals += assist_decode(&out, copy, (size_t)i, &why) != 0;
		free(copy);
	}
	assert_true(refusals > (u32)length / 2);
	for (u32 i = 0; i < 20000; i++) {
		u8 *copy = malloc((size_t)length);

		memcpy(copy, buffer, (size_t)length);
		for (u32 n = 0; n < 4; n++)
			copy[rand() % length] = (u8)rand();
		assist_decode(&out, copy, (size_t)length, &why);
		free(copy);
	}
}

/* From the configuration, with what is derived there. */
static void from_configuration(void **state)
{
	struct conf *conf = calloc(1, sizeof(*conf));
	struct conf_package *p;
	struct assist_package package;
	char scratch[256];

	conf_init(conf);
	p = package_by_hand(conf, 0);
	conf->package_count = 1;
	conf->cluster.node_count = 1;
	conf->cluster.node[0].id = 4;
	memcpy(conf->cluster.node[0].name, "n4", 3);
	memcpy(conf->cluster.name, "demo", 5);
	memcpy(p->name, "web", 4);
	p->address_count = 1;
	conf_address_parse("10.0.0.5", 8, &p->address[0].address);
	conf_address_parse("10.0.0.0/20", 11, &p->address[0].subnet);
	p->pev_count = 1;
	memcpy(p->pev[0].name, "pev_color", 10);
	assert_int_equal(assist_package_fill(&package, conf, 0, "n4", scratch,
					     sizeof(scratch)), 0);
	assert_string_equal(package.log_file, "/var/log/tocsin/web.log");
	assert_string_equal(package.variable[0], "PEV_COLOR=");
	assert_string_equal(package.word[0], "address=10.0.0.5/20");
	assert_int_equal(assist_package_fill(&package, conf, 0, "n4", scratch, 30), -E2BIG);
	assert_int_equal(assist_hello_fill(&in, conf, 4, 9, 0), 1);
	assert_int_equal(in.address_count, 1);
	assert_string_equal(in.package.node, "n4");
	assert_int_equal(assist_hello_fill(&in, conf, 5, 9, 0), -ENOENT);
	free(conf);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(round_trip),
		cmocka_unit_test(empty_text_is_left_out),
		cmocka_unit_test(steps_apart),
		cmocka_unit_test(first_release),
		cmocka_unit_test(what_cannot_be),
		cmocka_unit_test(damage),
		cmocka_unit_test(from_configuration),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
