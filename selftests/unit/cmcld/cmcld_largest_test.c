// SPDX-License-Identifier: GPL-2.0-or-later
/* All that cmcld says works with the largest configuration that the check accepts. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "../conf/conf_largest.h"

#include <conf/conf_binary.h>
#include <ipc/ipc.h>

#include "cmcld_assist.h"
#include "cmcld_fake_assist.h"
#include "cmcld_json.h"

static struct conf *conf;

static int setup(void **state)
{
	conf = largest_make();
	return 0;
}

static int teardown(void **state)
{
	free(conf);
	return 0;
}

static void binary_holds_it(void **state)
{
	u8 *bytes = malloc(CONF_BINARY_MAX);
	struct conf *back = malloc(sizeof(*back));
	const char *reason = "";
	int size = conf_encode(conf, bytes, CONF_BINARY_MAX);

	print_message("# binary form: %d bytes\n", size);
	assert_true(size > 0);
	assert_int_equal(conf_decode(back, bytes, (size_t)size, &reason), 0);
	assert_int_equal(back->package_count, CONF_PACKAGES_MAX);
	free(back);
	free(bytes);
}

/* Every field at its longest. */
static void status_is_an_answer(void **state)
{
	struct cmcld_snapshot *snapshot = calloc(1, sizeof(*snapshot));
	struct cmcld_paths *paths = calloc(1, sizeof(*paths));
	json_t *status;
	size_t size;

	snapshot->conf = conf;
	snapshot->self = conf->cluster.node[0].id;
	for (int i = 0; i < conf->package_count; i++) {
		snapshot->package[i].state = PKG_HALT_FAILED;
		snapshot->package[i].node = conf->cluster.node[i % CONF_NODES_MAX].id;
		snapshot->package[i].last_halt_failed_node = snapshot->package[i].node;
		snapshot->package[i].run = UINT32_MAX;
		snapshot->package[i].waits = (struct pkg_obstacle){ PKG_E_SWITCHING, 1, 0 };
		memset(snapshot->package[i].restarts, 0xff, sizeof(snapshot->package[i].restarts));
	}
	for (int i = 0; i < CONF_NODES_MAX; i++)
		snapshot->instance[i] = snapshot->package[i];
	paths->count = CMCLD_PATHS_MAX;
	for (int i = 0; i < paths->count; i++) {
		struct cmcld_path *path = &paths->path[i];

		path->peer = conf->cluster.node[i % CONF_NODES_MAX].id;
		path->state = "init";
		memset(path->local, 'f', sizeof(path->local) - 1);
		memset(path->remote, 'f', sizeof(path->remote) - 1);
		path->rtt_ns = path->last_heard_ns = path->lost = INT64_MAX;
	}
	status = cmcld_json_status(snapshot, paths, NULL);
	size = json_dumpb(status, NULL, 0, JSON_COMPACT);
	print_message("# status: %zu bytes\n", size);
	assert_in_range(size, 1, IPC_ANSWER_MAX - 20);
	json_decref(status);
	free(paths);
	free(snapshot);
}

/* ---- cmsrvassistd ---- */

static struct cmcld_assist *assist;
static struct cmcld_loop *loop;
static unsigned int readies, started;

/* All packages of a node that failed are started at once, as fast as cmcld can. */
static void on_event(void *arg, const struct pkg_event *event)
{
	struct assistant *assistant = arg;

	if (event->type == PKG_START_DONE && ++started < conf->package_count)
		return;
	if (event->type != PKG_ASSIST_READY) {
		cmcld_loop_stop(loop);
		return;
	}
	readies++;
	atomic_store(&assistant->deaf, true);
	for (u16 i = 0; i < conf->package_count; i++)
		cmcld_assist_start(assist, &(struct pkg_action){ .package = i, .run = 1 });
	atomic_store(&assistant->deaf, false);
}

static void on_step(void *arg, u16 package, const char *text)
{
}

static void too_late(void *arg, u64 now_ns)
{
	cmcld_loop_stop(loop);
}

static void assistant_is_told_all(void **state)
{
	char dir[] = "/tmp/cmcld-largest-XXXXXX";
	struct assistant *assistant = malloc(sizeof(*assistant));
	struct cmcld_assist_config config = {
		.conf = conf, .self = &conf->cluster.node[0], .incarnation = 1,
		.event = on_event, .step = on_step, .arg = assistant,
	};

	assert_non_null(mkdtemp(dir));
	assist_start(assistant, dir, 0);
	atomic_store(&assistant->ends, conf->package[0].name);
	loop = cmcld_loop_create();
	config.loop = loop;
	config.path = assistant->path;
	cmcld_loop_timer_set(loop, cmcld_loop_timer_add(loop, too_late, NULL),
			     base_clock_ns() + 60 * BASE_NS_PER_S);
	assist = cmcld_assist_create(&config);
	cmcld_loop_run(loop);
	assert_int_equal(readies, 1);
	assert_int_equal(started, conf->package_count);
	assert_int_equal(atomic_load(&assistant->addresses), CONF_ALL_ADDRESSES_MAX);
	cmcld_assist_destroy(assist);
	cmcld_loop_destroy(loop);
	assist_stop(assistant);
	free(assistant);
	rmdir(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(binary_holds_it),
		cmocka_unit_test(status_is_an_answer),
		cmocka_unit_test(assistant_is_told_all),
	};

	return cmocka_run_group_tests_name("largest configuration", tests, setup, teardown);
}
