// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmcld says about heartbeat events. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cmcld_demo_conf.h"
#include "cmcld_nodes.h"
#include "cmcld_publish.h"
#include "wire.h"

static struct cmcld cmcld;
static struct conf *conf;
static char text[4096];

/* What is logged of it; without a ring that goes to standard error. */
static void hear(void (*what)(const void *arg), const void *arg)
{
	FILE *file = tmpfile();
	int before = dup(STDERR_FILENO);

	assert_non_null(file);
	fflush(stderr);
	dup2(fileno(file), STDERR_FILENO);
	what(arg);
	fflush(stderr);
	dup2(before, STDERR_FILENO);
	close(before);
	rewind(file);
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	fclose(file);
}

static void tell_event(const void *event)
{
	cmcld_nodes_kernel_event(&cmcld, event);
}

static void said(const struct core_event *event)
{
	hear(tell_event, event);
}

/* A view without the node of @left. */
static void tell_exclusion(const void *left)
{
	static const struct core_view view = { .epoch = 2, .count = 1, .member = { { .id = 1 } } };

	cmcld_nodes_installed(&cmcld, &view, left, 1);
}

static void says(const char *what, bool expected)
{
	if (!strstr(text, what) == expected)
		fail_msg("%s: %s", expected ? "missing" : "unexpected", what);
}

static void a_quorum_lease_points_to_the_networks(void **state)
{
	struct core_event event = {
		.type = CORE_EVENT_LEASE_HALF, .path = CORE_LEASE_QUORUM,
		.value_ns = 1234 * BASE_NS_PER_MS,
	};

	said(&event);
	says("at risk of being evicted", true);
	says("one half", true);
	says("1234 ms", true);
	says("heartbeat networks", true);
	says("SAFETY_TIMEOUT", false);
	event.type = CORE_EVENT_LEASE_THREE_QUARTERS;
	said(&event);
	says("three quarters", true);
}

static void a_safety_lease_points_to_what_kept_cmcld_from_running(void **state)
{
	struct core_event event = {
		.type = CORE_EVENT_LEASE_HALF, .path = CORE_LEASE_SAFETY,
		.value_ns = 2345 * BASE_NS_PER_MS,
	};

	said(&event);
	says("SAFETY_TIMEOUT", true);
	says("one half", true);
	says("2345 ms", true);
	says("real-time process", true);
	says("evicted", false);
	says("heartbeat networks", false);
	event.type = CORE_EVENT_LEASE_THREE_QUARTERS;
	said(&event);
	says("three quarters", true);
	says("real-time process", true);
}

/* As all states are read again after events were lost. */
static void a_path_is_told_when_it_changes(void **state)
{
	struct core_event event = { .type = CORE_EVENT_PATH_STATE, .peer = 2, .path = 1 };

	event.value_ns = CORE_PATH_DOWN;
	said(&event);
	says("path 1 to node n2 is down", true);
	said(&event);
	says("Heartbeat path", false);
	event.value_ns = CORE_PATH_UP;
	said(&event);
	says("path 1 to node n2 is up", true);
	said(&event);
	says("Heartbeat path", false);
	event.path = 0;
	said(&event);
	says("path 0 to node n2 is up", true);
	event.peer = 3;
	said(&event);
	says("path 0 to node n3 is up", true);
	event.peer = 2;
	said(&event);
	says("Heartbeat path", false);
	event.path = 1;
	event.value_ns = CORE_PATH_INIT;
	said(&event);
	says("path 1 to node n2 is one way", true);
	event.value_ns = CORE_PATH_DOWN;
	said(&event);
	says("path 1 to node n2 is down", true);
}

static void silent(u16 id, u64 incarnation, u16 flags)
{
	struct core_event event = { .type = CORE_EVENT_PEER_HEARD, .peer = id,
				    .incarnation = incarnation };

	said(&event);
	event.type = CORE_EVENT_PEER_SILENT;
	event.flags = flags;
	said(&event);
}

/* On a busy host the others go on before it says that it is disarmed. */
static void who_asked_to_leave_has_not_failed(void **state)
{
	const struct core_event heard = { .type = CORE_EVENT_PEER_HEARD, .peer = 2,
					  .incarnation = 70 };
	struct member_wait left = { .id = 2, .incarnation = 70, .remaining_ns = BASE_NS_PER_S };

	said(&heard);
	hear(tell_exclusion, &left);
	says("Node n2 is excluded", true);
	silent(2, 70, 0);
	says("Timed out node n2", true);
	said(&heard);
	cmcld_nodes_leaver(&cmcld, 2);
	hear(tell_exclusion, &left);
	says("Node n2 has left the cluster", true);
	silent(2, 70, 0);
	says("Heartbeats from node n2 have stopped, as expected after it left", true);
	/* Its next life has not asked. */
	left.incarnation = 71;
	hear(tell_exclusion, &left);
	says("Node n2 is excluded", true);
}

/* Another node was asked; the last heartbeat has told it to all. */
static void who_was_disarmed_at_last_has_not_failed(void **state)
{
	const struct member_wait left = { .id = 3, .incarnation = 80,
					  .remaining_ns = BASE_NS_PER_S };

	hear(tell_exclusion, &left);
	says("Node n3 is excluded", true);
	silent(3, 80, CORE_HB_LEAVING);
	says("Heartbeats from node n3 have stopped, as expected after it left", true);
}

static void a_node_that_disarms_for_a_fault_has_failed(void **state)
{
	static const u16 notes[] = { CORE_HB_RESIGNS, CORE_HB_GOING };

	for (u16 i = 0; i < 2; i++) {
		const struct member_wait left = { .id = 3, .incarnation = 90u + i,
						  .remaining_ns = BASE_NS_PER_S };

		hear(tell_exclusion, &left);
		silent(3, left.incarnation, CORE_HB_LEAVING | notes[i]);
		assert_false(cmcld_nodes_has_left(&cmcld, 3));
	}
}

static int session_start(void)
{
	struct base_key key;
	const struct cmcld_session_config config = {
		.conf = conf, .self = conf_node_by_id(conf, 1), .key = &key, .incarnation = 1,
	};

	base_key_generate(1, &key);
	return cmcld_session_start(&config, &cmcld.session);
}

static int setup(void **state)
{
	conf = demo_conf("", 148, (const char *const[]){ NULL });
	if (!conf || session_start())
		return -1;
	cmcld.conf = conf;
	cmcld.loop = cmcld_loop_create();
	cmcld.publisher = cmcld_publisher_create();
	return cmcld_nodes_create(&cmcld) || cmcld_publish_create(&cmcld);
}

static int teardown(void **state)
{
	cmcld_session_stop(cmcld.session);
	cmcld_publish_destroy(&cmcld);
	cmcld_publisher_destroy(cmcld.publisher);
	cmcld_nodes_destroy(&cmcld);
	cmcld_loop_destroy(cmcld.loop);
	free(conf);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_quorum_lease_points_to_the_networks),
		cmocka_unit_test(a_safety_lease_points_to_what_kept_cmcld_from_running),
		cmocka_unit_test(a_path_is_told_when_it_changes),
		cmocka_unit_test(who_asked_to_leave_has_not_failed),
		cmocka_unit_test(who_was_disarmed_at_last_has_not_failed),
		cmocka_unit_test(a_node_that_disarms_for_a_fault_has_failed),
	};

	return cmocka_run_group_tests(tests, setup, teardown);
}
