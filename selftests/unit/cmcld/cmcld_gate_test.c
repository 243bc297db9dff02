// SPDX-License-Identifier: GPL-2.0-or-later
/* Who asks: root, for whom, or a user whose name takes its time; nobody waits for another. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include <ipc/ipc_dispatch.h>

#include "cmcld_gate.h"

#define CLIENTS		3
#define PATIENCE_NS	(60 * BASE_NS_PER_S)

static const char texts[] = "\0john\0CLUSTER_MEMBER_NODE";

static struct conf *conf;
static struct cmcld_config config;
static struct cmcld_gate *gate;
static sd_event *event;
static pthread_mutex_t service = PTHREAD_MUTEX_INITIALIZER;	/* held: the name service hangs */

/* What came through the gate, or back from it, for each client. */
static struct client {
	struct ipc_conn conn;
	struct cmcld_who who;
	int passed;
	char said[300];
} client[CLIENTS];

static void lookup(uid_t uid, char name[CMCLD_USER_MAX])
{
	pthread_mutex_lock(&service);
	if (uid == 1000)
		snprintf(name, CMCLD_USER_MAX, "john");
	pthread_mutex_unlock(&service);
}

static void pass(void *arg, struct ipc_request *request, json_t *args,
		 const struct cmcld_who *who)
{
	int i = (int)json_integer_value(json_object_get(args, "client"));

	client[i].who = *who;
	client[i].passed++;
	ipc_reply_result(request, json_true());
}

static void on_send(struct ipc_conn *conn, const char *data, size_t size)
{
	snprintf(((struct client *)conn)->said, sizeof(client->said), "%.*s", (int)size, data);
}

static void on_ended(struct ipc_conn *conn)
{
}

static void on_request(struct ipc_request *request, json_t *args, void *arg)
{
	cmcld_gate_ask(gate, request, args);
}

static const struct ipc_op ops[] = {
	{ "status", IPC_ROLE_MONITOR, on_request },
	{ "haltpkg", IPC_ROLE_MONITOR, on_request },
	{ }
};
static struct ipc_dispatch dispatch = { .ops = ops };

static void open_gate(u64 patience_ns)
{
	const struct cmcld_gate_config gate_config = {
		.event = event, .config = &config, .lookup = lookup, .patience_ns = patience_ns,
		.pass = pass,
	};

	assert_int_equal(cmcld_gate_create(&gate_config, &gate), 0);
}

static int setup(void **state)
{
	conf = calloc(1, sizeof(*conf));
	conf_init(conf);
	conf->cluster.node_count = 1;
	conf->cluster.node[0].id = 1;
	memcpy(conf->cluster.node[0].name, "n1", 3);
	memcpy(conf->pool, texts, sizeof(texts));
	conf->pool_used = sizeof(texts);
	config = (struct cmcld_config){ .conf = conf, .self = &conf->cluster.node[0] };
	memset(client, 0, sizeof(client));
	for (int i = 0; i < CLIENTS; i++)
		client[i].conn = (struct ipc_conn){
			.dispatch = &dispatch, .send = on_send, .ended = on_ended,
			.peer = { .role = IPC_ROLE_MONITOR },
		};
	return sd_event_new(&event) < 0;
}

static int teardown(void **state)
{
	cmcld_gate_destroy(gate);
	sd_event_unref(event);
	free(conf);
	return 0;
}

static void john_administers(void)
{
	conf->cluster.policy[conf->cluster.policy_count++] = (struct conf_policy){
		.users = 1, .host = 6, .role = CONF_ROLE_PACKAGE_ADMIN,
	};
}

static void ask(int i, uid_t uid, const char *op, const char *as)
{
	char frame[300];

	client[i].conn.peer.uid = uid;
	snprintf(frame, sizeof(frame), "{\"op\":\"%s\",\"args\":{\"client\":%d}%s%s}", op, i,
		 as ? ",\"as\":" : "", as ? as : "");
	assert_int_equal(ipc_dispatch_frame(&client[i].conn, frame, strlen(frame)), 0);
}

static void wait_passed(int i)
{
	while (!client[i].passed)
		assert_true(sd_event_run(event, PATIENCE_NS / BASE_NS_PER_US) >= 0);
}

static void without_lines_no_name_is_needed(void **state)
{
	open_gate(PATIENCE_NS);
	ask(0, 1000, "haltpkg", NULL);
	assert_int_equal(client[0].passed, 1);
	assert_string_equal(client[0].who.name, "#1000");
	assert_string_equal(client[0].who.host, "n1");
	assert_false(client[0].who.root);
}

static void a_slow_name_delays_its_user_alone(void **state)
{
	john_administers();
	open_gate(PATIENCE_NS);
	pthread_mutex_lock(&service);
	ask(0, 1000, "haltpkg", NULL);
	assert_int_equal(client[0].passed, 0);
	ask(1, 0, "haltpkg", NULL);
	assert_int_equal(client[1].passed, 1);
	assert_true(client[1].who.root);
	/* Everybody may look, also if his name does not come. */
	ask(2, 1001, "status", NULL);
	wait_passed(2);
	assert_int_equal(client[0].passed, 0);
	pthread_mutex_unlock(&service);
	wait_passed(0);
	assert_string_equal(client[0].who.name, "john");
	ask(0, 1000, "haltpkg", NULL);
	assert_int_equal(client[0].passed, 2);
}

static void a_name_that_never_comes_is_given_up(void **state)
{
	john_administers();
	open_gate(0);
	pthread_mutex_lock(&service);
	ask(0, 1000, "haltpkg", NULL);
	wait_passed(0);
	assert_string_equal(client[0].who.name, "#1000");
	pthread_mutex_unlock(&service);
}

static void root_asks_for_others(void **state)
{
	open_gate(PATIENCE_NS);
	ask(0, 0, "haltpkg", "{\"user\":\"john\",\"host\":\"lab9\"}");
	assert_string_equal(client[0].who.name, "john");
	assert_string_equal(client[0].who.host, "lab9");
	assert_false(client[0].who.root);
	ask(1, 0, "haltpkg", "{\"user\":\"root\",\"host\":\"n1\"}");
	assert_true(client[1].who.root);
	ask(2, 0, "haltpkg", "{\"user\":\"root\",\"host\":\"lab9\"}");
	assert_false(client[2].who.root);
}

static void others_do_not(void **state)
{
	static const char *const bad[] = {
		"{\"user\":\"john\"}", "{\"user\":\"a b\",\"host\":\"n1\"}",
		"{\"user\":\"a\\nb\",\"host\":\"n1\"}",
		"{\"user\":\"\",\"host\":\"n1\"}", "\"root\"",
	};

	open_gate(PATIENCE_NS);
	ask(0, 1000, "status", "{\"user\":\"root\",\"host\":\"n1\"}");
	assert_int_equal(client[0].passed, 0);
	assert_non_null(strstr(client[0].said, "\"code\":13"));
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		ask(1, 0, "status", bad[i]);
		assert_int_equal(client[1].passed, 0);
		assert_non_null(strstr(client[1].said, "\"code\":22"));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
#define T(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
		T(without_lines_no_name_is_needed),
		T(a_slow_name_delays_its_user_alone),
		T(a_name_that_never_comes_is_given_up),
		T(root_asks_for_others),
		T(others_do_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
