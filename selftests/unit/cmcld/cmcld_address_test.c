// SPDX-License-Identifier: GPL-2.0-or-later
/* What a node learns of addresses from cmsrvassistd and from other nodes. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include "cmcld_address.h"
#include "cmcld_demo_conf.h"
#include "cmcld_publish.h"

static struct cmcld_config config;
static struct cmcld cmcld = { .config = &config, .self = 1 };

static int setup(void **state)
{
	static const char package[] = "package_name web\nnode_name n1\nservice_name s\n"
				      "service_cmd /bin/true\nservice_restart none\n";
	struct conf *conf = demo_conf("QS_HOST 192.0.2.9\n", 0,
				      (const char *const[]){ package, NULL });

	assert_non_null(conf);
	config.self = conf_node_by_id(conf, 1);
	cmcld.conf = conf;
	cmcld.loop = cmcld_loop_create();
	assert_non_null(cmcld.loop);
	cmcld.publisher = cmcld_publisher_create();
	assert_int_equal(cmcld_publish_create(&cmcld), 0);
	assert_int_equal(cmcld_address_create(&cmcld), 0);
	/* Nobody else is there to be told. */
	conf->cluster.node_count = 1;
	return 0;
}

static int teardown(void **state)
{
	cmcld_address_destroy(&cmcld);
	cmcld_publish_destroy(&cmcld);
	cmcld_publisher_destroy(cmcld.publisher);
	cmcld_loop_destroy(cmcld.loop);
	free((void *)cmcld.conf);
	return 0;
}

static void news(enum assist_address_state state, const char *text)
{
	static struct assist_message message;

	message.head.number = (s32)state;
	message.head.run = 3;
	message.text = text;
	message.address[0].address = (struct conf_address){
		.family = 4, .byte = { 192, 0, 2, 80 } };
	cmcld_address_news(&cmcld, 0, &message);
}

static void former_owner_is_no_stranger(void **state)
{
	static const u8 macs[] = { 1, 2, 0, 0, 0, 0, 1, 2, 0, 0, 0, 0, 2 };
	struct cmcld_address_list *list = calloc(1, sizeof(*list));

	cmcld_address_message(&cmcld, 2, macs, sizeof(macs));
	news(ASSIST_ADDRESS_CONFLICT, "02:00:00:00:00:02");
	cmcld_address_snapshot(&cmcld, list);
	assert_int_equal(list->count, 1);
	assert_int_equal(list->entry[0].holder, 2);
	news(ASSIST_ADDRESS_CONFLICT, "02:00:00:00:00:03");
	cmcld_address_snapshot(&cmcld, list);
	assert_int_equal(list->count, 1);
	assert_int_equal(list->entry[0].holder, 0);
	news(ASSIST_ADDRESS_UP, NULL);
	cmcld_address_snapshot(&cmcld, list);
	assert_int_equal(list->count, 0);
	free(list);
}

/* Bytes of any kind and length: at the most they fill the list. */
static void malformed_messages_do_no_harm(void **state)
{
	struct cmcld_address_list *list = calloc(1, sizeof(*list));
	u8 *exact;

	srandom(14);
	for (int i = 0; i < 200000; i++) {
		size_t size = (size_t)random() % 100;

		exact = malloc(size ? size : 1);
		for (size_t k = 0; k < size; k++)
			exact[k] = (u8)random();
		if (size)
			exact[0] = (u8)(random() % 4);
		if (size > 9 && i % 2)
			exact[1] = 1 + i % 4 / 2, exact[8] = 4;
		cmcld_address_message(&cmcld, (u16)(random() % 70), exact, size);
		free(exact);
	}
	cmcld_address_snapshot(&cmcld, list);
	assert_in_range(list->count, 1, CMCLD_ADDRESSES_MAX);
	for (u16 i = 0; i < list->count; i++) {
		assert_in_range(list->entry[i].state, 1, ASSIST_ADDRESS_STATES - 1);
		assert_in_range(strlen(list->entry[i].text), 0, CMCLD_ADDRESS_TEXT - 1);
	}
	free(list);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(former_owner_is_no_stranger),
		cmocka_unit_test(malformed_messages_do_no_harm),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
