// SPDX-License-Identifier: GPL-2.0-or-later
/* cmcld gives no orders to a cmsrvassistd whose release is too old. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include <base/base.h>

#include "cmcld_assist.h"
#include "cmcld_fake_assist.h"

static struct cmcld_assist *assist;
static struct cmcld_loop *loop;
static int events;

static void on_event(void *arg, const struct pkg_event *event)
{
	events++;
}

static void on_step(void *arg, u16 package, const char *text)
{
}

static void on_timer(void *arg, u64 now_ns)
{
	cmcld_loop_stop(loop);
}

static struct conf *conf_make(void)
{
	static const char cluster[] = "CLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n"
				      "HEARTBEAT_IP 10.1.0.1/24\n";
	static const char plain[] = "package_name plain\nip_subnet 10.1.0.0\nip_address 10.1.0.9\n";
	static struct conf_report report;
	struct conf *conf = calloc(1, sizeof(*conf));

	conf_init(conf);
	conf_parse_cluster(conf, cluster, strlen(cluster), 0, &report);
	conf_parse_package(conf, plain, strlen(plain), 1, &report);
	assert_int_equal(conf_check(conf, &report), 0);
	return conf;
}

static void an_older_one_is_refused(void **state)
{
	char dir[] = "/tmp/cmcld-assist-XXXXXX";
	struct assistant *assistant = malloc(sizeof(*assistant));
	struct conf *conf = conf_make();
	struct cmcld_assist_config config = {
		.conf = conf, .self = &conf->cluster.node[0], .incarnation = 1,
		.event = on_event, .step = on_step,
	};

	assert_non_null(mkdtemp(dir));
	assist_start(assistant, dir, 0);
	atomic_store(&assistant->old, true);
	loop = cmcld_loop_create();
	config.loop = loop;
	config.path = assistant->path;
	cmcld_loop_timer_set(loop, cmcld_loop_timer_add(loop, on_timer, NULL),
			     base_clock_ns() + 2 * BASE_NS_PER_S);
	assist = cmcld_assist_create(&config);
	cmcld_loop_run(loop);
	/* One HELLO has named the address: cmcld has not connected again. */
	assert_int_equal(atomic_load(&assistant->addresses), 1);
	assert_false(cmcld_assist_connected(assist));
	assert_int_equal(events, 0);
	cmcld_assist_destroy(assist);
	cmcld_loop_destroy(loop);
	assist_stop(assistant);
	free(assistant);
	free(conf);
	rmdir(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_older_one_is_refused),
	};

	return cmocka_run_group_tests_name("cmsrvassistd", tests, NULL, NULL);
}
