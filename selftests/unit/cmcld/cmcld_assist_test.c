// SPDX-License-Identifier: GPL-2.0-or-later
/* A cmsrvassistd of the first release: it gets what it knows, and the rest is refused. */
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
static enum pkg_outcome started[2], halted[2];
static int answers;
static bool within;		/* the call that asks */

static void on_event(void *arg, const struct pkg_event *event)
{
	assert_false(within);
	if (event->type == PKG_ASSIST_READY) {
		within = true;
		for (u16 i = 0; i < 2; i++) {
			const struct pkg_action action = { .package = i, .run = 1 };

			cmcld_assist_start(assist, &action);
			cmcld_assist_halt(assist, &action);
		}
		within = false;
		return;
	}
	if (event->type == PKG_START_DONE)
		started[event->done.package] = event->done.outcome;
	if (event->type == PKG_HALT_DONE)
		halted[event->done.package] = event->done.outcome;
	if (++answers == 4)
		cmcld_loop_stop(loop);
}

static void on_step(void *arg, u16 package, const char *text)
{
}

static void too_late(void *arg, u64 now_ns)
{
	cmcld_loop_stop(loop);
}

static struct conf *conf_make(void)
{
	static const char cluster[] = "CLUSTER_NAME c\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n"
				      "HEARTBEAT_IP 10.1.0.1/24\n";
	static const char plain[] = "package_name plain\nunconfined yes\nexternal_script /bin/a\n";
	static const char stored[] = "package_name stored\nvg vg01\n";
	static struct conf_report report;
	struct conf *conf = calloc(1, sizeof(*conf));

	conf_init(conf);
	conf_parse_cluster(conf, cluster, strlen(cluster), 0, &report);
	conf_parse_package(conf, plain, strlen(plain), 1, &report);
	conf_parse_package(conf, stored, strlen(stored), 2, &report);
	assert_int_equal(conf_check(conf, &report), 0);
	return conf;
}

static void first_release(void **state)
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
	cmcld_loop_timer_set(loop, cmcld_loop_timer_add(loop, too_late, NULL),
			     base_clock_ns() + 60 * BASE_NS_PER_S);
	assist = cmcld_assist_create(&config);
	cmcld_loop_run(loop);
	assert_int_equal(answers, 4);
	assert_int_equal(started[0], PKG_OK);
	assert_int_equal(halted[0], PKG_OK);
	assert_int_equal(started[1], PKG_UNABLE);
	assert_int_equal(halted[1], PKG_NO_RESTART);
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
		cmocka_unit_test(first_release),
	};

	return cmocka_run_group_tests_name("cmsrvassistd", tests, NULL, NULL);
}
