// SPDX-License-Identifier: GPL-2.0-or-later
/* Who watches is told what has changed, and only that; who does not read costs nothing. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include <ipc/ipc_dispatch.h>

#include "cmcld_watch.h"

static struct conf *conf;
static struct cmcld_snapshot *snapshot;
static struct cmcld_watches *watches;
static char said[2000];
static int frames;
static bool reads;

static void on_send(struct ipc_conn *conn, const char *data, size_t size)
{
	snprintf(said, sizeof(said), "%.*s", (int)size, data);
	frames++;
}

static void on_ended(struct ipc_conn *conn)
{
}

static bool is_taken(const struct ipc_conn *conn)
{
	return reads;
}

static void on_request(struct ipc_request *request, json_t *args, void *arg)
{
	cmcld_watches_add(watches, request, true, snapshot);
}

static const struct ipc_op ops[] = { { "watch", IPC_ROLE_MONITOR, on_request }, { } };
static struct ipc_dispatch dispatch = { .ops = ops };
static struct ipc_conn conn = {
	.dispatch = &dispatch, .send = on_send, .ended = on_ended, .taken = is_taken,
	.peer = { .role = IPC_ROLE_MONITOR },
};

static void watch(void)
{
	static const char frame[] = "{\"op\":\"watch\"}";

	frames = 0;
	assert_int_equal(ipc_dispatch_frame(&conn, frame, sizeof(frame) - 1), 0);
}

static void hold_is(enum hold_state state)
{
	snapshot->hold_count = 1;
	snapshot->hold[0].thing.kind = HOLD_VG;
	snapshot->hold[0].state = state;
	snapshot->change++;
	snapshot->t_ns++;
	cmcld_watches_look(watches, snapshot);
}

static void only_changes_are_told(void **state)
{
	watch();
	assert_int_equal(frames, 1);
	assert_string_equal(said, "{\"progress\":{\"nodes\":[{\"name\":\"n1\","
			    "\"status\":\"unknown\",\"state\":\"unknown\"}],"
			    "\"packages\":[],\"holds\":[]}}");
	hold_is(HOLD_HELD);
	assert_int_equal(frames, 2);
	assert_non_null(strstr(said, "{\"progress\":{\"holds\":[{\"kind\":\"vg\""));
	hold_is(HOLD_HELD);
	assert_int_equal(frames, 2);
}

static void who_does_not_read_gets_the_newest(void **state)
{
	watch();
	reads = false;
	hold_is(HOLD_HELD);
	hold_is(HOLD_WAITING);
	hold_is(HOLD_DEAD);
	assert_int_equal(frames, 1);
	reads = true;
	cmcld_watches_look(watches, snapshot);
	assert_int_equal(frames, 2);
	assert_non_null(strstr(said, "\"state\":\"dead\""));
}

static void who_has_gone_makes_room(void **state)
{
	watch();
	ipc_dispatch_gone(&conn);
	assert_null(dispatch.held);
	hold_is(HOLD_HELD);
	assert_int_equal(frames, 1);
	watch();
	assert_int_equal(frames, 1);
	assert_non_null(strstr(said, "\"state\":\"held\""));
}

static int setup(void **state)
{
	conf = calloc(1, sizeof(*conf));
	snapshot = calloc(1, sizeof(*snapshot));
	watches = cmcld_watches_create(1);
	if (!conf || !snapshot || !watches)
		return -1;
	conf_init(conf);
	conf->cluster.node_count = 1;
	conf->cluster.node[0].id = 1;
	memcpy(conf->cluster.node[0].name, "n1", 3);
	snapshot->conf = conf;
	reads = true;
	return 0;
}

static int teardown(void **state)
{
	ipc_dispatch_gone(&conn);
	cmcld_watches_destroy(watches);
	free(snapshot);
	free(conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(only_changes_are_told, setup, teardown),
		cmocka_unit_test_setup_teardown(who_does_not_read_gets_the_newest, setup, teardown),
		cmocka_unit_test_setup_teardown(who_has_gone_makes_room, setup, teardown),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
