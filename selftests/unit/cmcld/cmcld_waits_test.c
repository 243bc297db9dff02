// SPDX-License-Identifier: GPL-2.0-or-later
/* Whoever waits for a request is told what for, also by another node that does the work. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmcld_readers.h"
#include "cmcld_two_mains.h"

#include <ipc/ipc_dispatch.h>

#define STEP	"/opt/web.sh stop"

/* What the client of node 1 got last. */
static char said[1000];
static struct world *world;

static void on_send(struct ipc_conn *conn, const char *data, size_t size)
{
	/* A length goes before the text. */
	while (size && *data != '{') {
		data++;
		size--;
	}
	snprintf(said, sizeof(said), "%.*s", (int)size, data);
}

static void on_ended(struct ipc_conn *conn)
{
}

static void on_request(struct ipc_request *request, json_t *args, void *arg)
{
	const char *op = json_string_value(json_object_get(args, "op"));

	cmcld_jobs_start(world->side[0].jobs, op, json_object_get(args, "args"), request);
}

static struct cmcld_readers readers;

static void on_read(struct ipc_request *request, json_t *args, void *arg)
{
	struct cmcld_publisher *publisher = world->side[0].publisher;
	const struct cmcld_reader reader = { request, args, cmcld_snapshot_due(publisher) };

	cmcld_readers_ask(&readers, &reader, cmcld_snapshot_get(publisher));
	cmcld_snapshot_put(publisher);
}

static const struct ipc_op ops[] = {
	{ "job", IPC_ROLE_MONITOR, on_request }, { "attributes", IPC_ROLE_MONITOR, on_read }, { },
};
static struct ipc_dispatch dispatch = { .ops = ops };
static struct ipc_conn conn = {
	.dispatch = &dispatch, .send = on_send, .ended = on_ended,
	.peer = { .role = IPC_ROLE_FULL_ADMIN },
};

/* A local client of node 1 asks. */
static void client_asks(const char *op, const char *args)
{
	char frame[300];

	said[0] = '\0';
	snprintf(frame, sizeof(frame), "{\"op\":\"job\",\"args\":{\"op\":\"%s\",\"args\":%s}}", op,
		 args);
	assert_int_equal(ipc_dispatch_frame(&conn, frame, strlen(frame)), 0);
	carry(world);
}

/* What both nodes know of the package; only @owner knows the step. */
static void publish_package(enum pkg_state state, u16 owner, u64 now_ns, bool disabled)
{
	for (u16 i = 0; i < 2; i++) {
		struct cmcld_snapshot *snapshot =
			cmcld_snapshot_begin(world->side[i].publisher);

		snapshot->conf = world->conf;
		snapshot->self = (u16)(i + 1);
		snapshot->view.count = 2;
		snapshot->view.member[0].id = 1;
		snapshot->view.member[1].id = 2;
		snapshot->package[0].state = state;
		snapshot->package[0].node = owner;
		snapshot->package[0].disabled[0] = disabled ? 3 : 0;
		if (disabled)
			snapshot->package[0].waits = (struct pkg_obstacle){
				PKG_E_SWITCHING, 1, PKG_UNTIL_COMMAND };
		if (owner == i + 1) {
			snapshot->step[0].since_ns = now_ns;
			snprintf(snapshot->step[0].text,
				 sizeof(snapshot->step[0].text), "%s", STEP);
		}
		cmcld_snapshot_publish(world->side[i].publisher, snapshot);
	}
}

static void tick(int i, u64 now_ns)
{
	cmcld_jobs_tick(world->side[i].jobs, now_ns);
	carry(world);
}

static void expect(const char *text)
{
	if (!strstr(said, text))
		fail_msg("no '%s' in '%s'", text, said);
}

static void names_the_script_of_this_node(void **state)
{
	u64 now = base_clock_ns();

	publish_package(PKG_HALTING, 1, now, false);
	client_asks("haltpkg", "{\"package\":\"web\"}");
	tick(0, now);
	assert_string_equal(said, "");
	tick(0, now + 12 * BASE_NS_PER_S);
	expect("web: waiting for " STEP " on n1, 12 s");
	reply(world, 0, 0);
	expect("result");
}

static void names_the_script_of_another_node(void **state)
{
	u64 now = base_clock_ns();

	publish_package(PKG_HALTING, 2, now - 30 * BASE_NS_PER_S, false);
	client_asks("haltpkg", "{\"package\":\"web\"}");
	tick(0, now + 2 * BASE_NS_PER_S);
	expect("web: waiting for " STEP " on n2, 3");
	reply(world, 0, 0);
	expect("result");
}

/* It answers EOPNOTSUPP, or nothing at all. */
static void says_what_it_knows_if_the_owner_refuses(void **state)
{
	static const char refusal[] =
		"{\"answer\":%llu,\"code\":95,\"text\":\"no such operation\"}";
	u64 now = base_clock_ns();
	struct cmcld_block *block;
	json_t *question;
	char text[200];

	publish_package(PKG_HALTING, 2, now, false);
	client_asks("haltpkg", "{\"package\":\"web\"}");
	cmcld_jobs_tick(world->side[0].jobs, now + 2 * BASE_NS_PER_S);
	block = cmcld_queue_receive(world->side[0].wires.asks);
	assert_non_null(block);
	assert_int_equal(block->type, CMCLD_ASK_PEER);
	question = json_loadb((const char *)block->data, block->size, 0, NULL);
	cmcld_queue_return(world->side[0].wires.asks, block);
	snprintf(text, sizeof(text), refusal,
		 (unsigned long long)json_integer_value(json_object_get(question, "ask")));
	json_decref(question);
	cmcld_jobs_peer(world->side[0].jobs, 2, text, strlen(text));
	expect("web: waiting, it is halting on n2, ");
	said[0] = '\0';
	cmcld_jobs_tick(world->side[0].jobs, now + 3 * BASE_NS_PER_S);
	cmcld_jobs_tick(world->side[0].jobs, now + 4 * BASE_NS_PER_S);
	expect("web: waiting, it is halting on n2, ");
	carry(world);
	reply(world, 0, 0);
}

static void a_node_that_leaves_tells_who_asked(void **state)
{
	u64 now = base_clock_ns();

	publish_package(PKG_HALTING, 2, now, false);
	client_asks("leave", "{\"node\":\"n2\",\"force\":true}");
	tick(1, now + 5 * BASE_NS_PER_S);
	expect("web: waiting for " STEP " on n2, 5 s");
	publish_package(PKG_HALTED, 0, now, false);
	tick(1, now + 6 * BASE_NS_PER_S);
	expect("waiting for n2 to leave the cluster, ");
	reply(world, 1, 0);
	expect("result");
}

static void says_at_once_that_it_is_halting(void **state)
{
	publish_package(PKG_HALTING, 2, base_clock_ns(), false);
	client_asks("runpkg", "{\"package\":\"web\",\"node\":\"n1\"}");
	expect("web is halting on n2; it starts when that has ended");
	assert_int_equal(world->side[0].requests, 1);
	reply(world, 0, 0);
}

static void names_who_is_missing_to_form(void **state)
{
	u64 now = base_clock_ns();

	publish_package(PKG_HALTED, 0, now, false);
	client_asks("form", "{\"nodes\":[\"n2\"]}");
	tick(0, now + 4 * BASE_NS_PER_S);
	expect("waiting for n2 to form a cluster, ");
	reply(world, 0, 0);
}

static void enabling_says_when_no_node_may_run_it(void **state)
{
	publish_package(PKG_HALTED, 0, base_clock_ns(), true);
	client_asks("modpkg", "{\"package\":\"web\",\"enable\":true}");
	reply(world, 0, 0);
	expect("\"result\"");
	expect("\"note\"");
	expect("web stays down: switching is disabled on n1");
	expect("tocsin start --enable web n1");

	publish_package(PKG_HALTED, 0, base_clock_ns(), false);
	client_asks("modpkg", "{\"package\":\"web\",\"enable\":true}");
	reply(world, 0, 0);
	expect("\"result\"");
	assert_null(strstr(said, "note"));
}

#define DATA	"{\"kind\":\"vg\",\"id\":\"u1\",\"name\":\"data\",\"for\":\"package db\"}"

static void a_hold_names_its_former_node(void **state)
{
	struct cmcld_reply done = { .final = true, .node = 1, .former = 2, .text = "held" };
	struct cmcld_reply waits = { .text = "waiting until node n2 is known to be dead" };
	u64 now = base_clock_ns();

	client_asks("hold", DATA);
	assert_int_equal(world->side[0].request.op, CMCLD_OP_HOLD);
	assert_string_equal(world->side[0].request.thing.purpose, "package db");
	tick(0, now + 3 * BASE_NS_PER_S);
	expect("waiting for the cluster to decide, ");
	done.id = waits.id = world->side[0].request.id;
	cmcld_jobs_reply(world->side[0].jobs, &waits);
	expect("{\"progress\":\"waiting until node n2 is known to be dead\"}");
	tick(0, now + 7 * BASE_NS_PER_S);
	expect("waiting until node n2 is known to be dead, ");
	cmcld_jobs_reply(world->side[0].jobs, &done);
	expect("{\"result\":{\"message\":\"held\",\"node\":\"n1\",\"former\":\"n2\"}}");
	client_asks("hold", DATA);
	done.id = world->side[0].request.id;
	done.former = 0;
	cmcld_jobs_reply(world->side[0].jobs, &done);
	expect("\"former\":null");
}

static void a_hold_needs_its_arguments(void **state)
{
	char long_id[200];

	client_asks("hold", "{\"kind\":\"vg\",\"id\":\"u1\",\"name\":\"data\"}");
	expect("for: an argument is missing");
	client_asks("release", "{\"kind\":\"disk\",\"id\":\"u1\"}");
	expect("disk: vg or tape is expected");
	client_asks("release", "{\"kind\":\"vg\",\"id\":\"\"}");
	expect("id: 1 to 63 characters are expected");
	client_asks("release", "{\"kind\":\"vg\",\"id\":\"a\\nb\"}");
	expect("id: 1 to 63 characters are expected");
	snprintf(long_id, sizeof(long_id), "{\"kind\":\"vg\",\"id\":\"%064d\"}", 1);
	client_asks("release", long_id);
	expect("id: 1 to 63 characters are expected");
	assert_int_equal(world->side[0].requests, 0);
	snprintf(long_id, sizeof(long_id), "{\"kind\":\"tape\",\"id\":\"%063d\"}", 1);
	client_asks("release", long_id);
	assert_int_equal(world->side[0].requests, 1);
	reply(world, 0, 0);
}

static int begin_world(void **state)
{
	struct conf_package *package;
	int i, err = setup(state);

	world = *state;
	package = &world->conf->package[0];
	package->node_count = 2;
	for (i = 0; i < 2; i++) {
		package->node[i].id = (u16)(i + 1);
		memcpy(package->node[i].name, world->conf->cluster.node[i].name, 3);
	}
	return err;
}

static int end_world(void **state)
{
	ipc_dispatch_exit(&dispatch);
	conn.request = NULL;
	return teardown(state);
}

/* However often somebody gives up, the next one is served. */
static void who_gives_up_leaves_nothing(void **state)
{
	int i;

	for (i = 0; i < 200; i++) {
		client_asks("haltpkg", "{\"package\":\"web\"}");
		ipc_dispatch_gone(&conn);
		carry(world);
		assert_true(cmcld_jobs_idle(world->side[0].jobs));
	}
	assert_int_equal(world->side[0].cancels, 200);
}

static void readers_look(void)
{
	cmcld_readers_look(&readers, cmcld_snapshot_get(world->side[0].publisher));
	cmcld_snapshot_put(world->side[0].publisher);
}

static void a_read_of_attributes_waits_for_what_is_not_yet_published(void **state)
{
	static const char frame[] = "{\"op\":\"attributes\",\"args\":{}}";

	world = *state;
	said[0] = '\0';
	publish_package(PKG_HALTED, 0, 0, false);
	cmcld_snapshot_outdate(world->side[0].publisher);
	assert_int_equal(ipc_dispatch_frame(&conn, frame, strlen(frame)), 0);
	readers_look();
	assert_string_equal(said, "");
	publish_package(PKG_HALTED, 0, 0, false);
	readers_look();
	assert_non_null(strstr(said, "digest"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			a_read_of_attributes_waits_for_what_is_not_yet_published, begin_world,
			end_world),
		cmocka_unit_test_setup_teardown(names_the_script_of_this_node, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(names_the_script_of_another_node, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(says_what_it_knows_if_the_owner_refuses,
						begin_world, end_world),
		cmocka_unit_test_setup_teardown(a_node_that_leaves_tells_who_asked, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(says_at_once_that_it_is_halting, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(names_who_is_missing_to_form, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(enabling_says_when_no_node_may_run_it, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(a_hold_names_its_former_node, begin_world,
						end_world),
		cmocka_unit_test_setup_teardown(a_hold_needs_its_arguments, begin_world, end_world),
		cmocka_unit_test_setup_teardown(who_gives_up_leaves_nothing, begin_world,
						end_world),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
