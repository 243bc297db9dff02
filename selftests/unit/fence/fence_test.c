// SPDX-License-Identifier: GPL-2.0-or-later
/* Orders travel over a real socket to real agents, which are small shell scripts. */
#include "../conf/conf_case.h"

#include <fence/fence_order.h>

#include <fcntl.h>
#include <ftw.h>
#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#define PATIENCE_NS	(60 * BASE_NS_PER_S)
#define PROXY		"http://proxy.invalid:3128"
#define METADATA	"grep -qx action=metadata && echo '<parameter name=\"ip\"/>" \
			"<parameter name=\"password\"/><parameter name=\"power_wait\"/>'; exit 0"

static char directory[] = "/tmp/tocsin-fence-test-XXXXXX";
static struct sockaddr_un address = { .sun_family = AF_UNIX };
static struct conf_case *run;
static const struct conf_fence_device *device;
static pid_t server;

static const char *path_of(const char *name)
{
	static char path[BASE_PATH_MAX];

	base_str_print(path, sizeof(path), "%s/%s", directory, name);
	return path;
}

/* @script: NULL if the agent does not exist. It runs in the test's directory. */
static void agent_set(const char *script, const char *more_lines)
{
	char text[2000];

	base_str_print(text, sizeof(text), "#!/bin/sh\ncd %s\n%s\n", directory, script ?: "");
	assert_int_equal(base_file_write(path_of("agent"), text, strlen(text), 0700), 0);
	if (!script)
		unlink(path_of("agent"));
	base_str_print(text, sizeof(text), "CLUSTER_NAME c\nNODE_NAME n1\nFENCE_AGENT %s\n"
		       "FENCE_PARAM ip=192.0.2.1\nFENCE_PARAM password=\"open sesame\"\n%s",
		       path_of("agent"), more_lines);
	conf_init(run->conf);
	assert_int_equal(conf_parse_cluster(run->conf, text, strlen(text), 0, run->report), 0);
	device = run->conf->cluster.node[0].fence;
}

static struct fence_answer ask(enum fence_action action, u64 timeout_ns)
{
	struct fence_call call = { .device = device };

	fence_call_all(address.sun_path, run->conf, action, timeout_ns, &call, 1);
	return call.answer;
}

static void expect(enum fence_action action, const char *script, enum fence_state state,
		   const char *text)
{
	struct fence_answer answer;

	agent_set(script, "");
	answer = ask(action, PATIENCE_NS);
	assert_string_equal(answer.text, text);
	assert_int_equal(answer.state, state);
}

static void parameters_arrive_only_on_the_input(void **state)
{
	char *seen;

	expect(FENCE_OFF, "{ echo $#; env | grep sesame; cat; } >seen", FENCE_IS_OFF, "");
	assert_true(base_file_read(path_of("seen"), 1000, &seen) > 0);
	assert_string_equal(seen, "0\naction=off\ndisable_timeout=true\nip=192.0.2.1\n"
			    "password=open sesame\n");
	free(seen);
}

static void an_agent_inherits_the_environment(void **state)
{
	expect(FENCE_STATUS, "echo $https_proxy; exit 1", FENCE_FAILED, PROXY);
}

static void a_check_refuses_an_agent_that_lacks_an_action(void **state)
{
	expect(FENCE_CHECK, "echo '<action name=\"on\"/><action name=\"off\"/>'", FENCE_INVALID,
	       "the agent has no action status; choose one that has status, off and on");
	expect(FENCE_CHECK, "printf '<action name=\"%s\" />' on off status", FENCE_IS_ON, "");
}

static void exit_codes_have_the_meaning_of_fence_agents(void **state)
{
	expect(FENCE_STATUS, "echo 'Status: ON'", FENCE_IS_ON, "");
	expect(FENCE_STATUS, "echo 'Status: OFF'; exit 2", FENCE_IS_OFF, "");
	expect(FENCE_STATUS, "echo '2027 ERROR: Failed: You have to enter plug number' >&2\n"
	       "echo '2027 ERROR: Please use -h' >&2; exit 2",
	       FENCE_FAILED, "Failed: You have to enter plug number");
	expect(FENCE_OFF, "echo 'Success: Already OFF'", FENCE_WAS_OFF, "");
	expect(FENCE_OFF, "echo 'Status: OFF'; exit 2", FENCE_FAILED, "Status: OFF");
	expect(FENCE_OFF, "exit 1", FENCE_FAILED, "the agent ended with status 1");
	expect(FENCE_ON, "echo 'Success: Powered ON'", FENCE_IS_ON, "");
}

#define TWO_STRIPS	"FENCE_PARAM plug=3\nFENCE_PARAM ip=192.0.2.2\nFENCE_PARAM plug=4\n"

/* @third, @fourth: what the agent does for these outlets */
static enum fence_state outlets_ask(enum fence_action action, const char *third, const char *fourth)
{
	char script[200];

	base_str_print(script, sizeof(script), "if grep -qx plug=3; then %s; else %s; fi", third,
		       fourth);
	agent_set(script, TWO_STRIPS);
	return ask(action, PATIENCE_NS).state;
}

static void each_outlet_has_its_own_call_and_all_must_confirm(void **state)
{
	static const char already[] = "echo Already OFF";
	char *seen;

	agent_set("grep -e ^ip -e ^p | xargs >>calls", TWO_STRIPS);
	assert_int_equal(ask(FENCE_OFF, PATIENCE_NS).state, FENCE_IS_OFF);
	assert_true(base_file_read(path_of("calls"), 1000, &seen) > 0);
	assert_string_equal(seen, "ip=192.0.2.1 password=open sesame plug=3\n"
			    "password=open sesame ip=192.0.2.2 plug=4\n");
	free(seen);
	assert_int_equal(outlets_ask(FENCE_OFF, "true", "false"), FENCE_FAILED);
	assert_int_equal(outlets_ask(FENCE_OFF, "false", "true"), FENCE_FAILED);
	assert_int_equal(outlets_ask(FENCE_OFF, already, "true"), FENCE_IS_OFF);
	assert_int_equal(outlets_ask(FENCE_OFF, already, already), FENCE_WAS_OFF);
	assert_int_equal(outlets_ask(FENCE_STATUS, "exit 2", "true"), FENCE_IS_ON);
	assert_int_equal(outlets_ask(FENCE_STATUS, "true", "exit 2"), FENCE_IS_ON);
	assert_int_equal(outlets_ask(FENCE_STATUS, "exit 2", "false"), FENCE_FAILED);
	assert_int_equal(outlets_ask(FENCE_STATUS, "exit 2", "exit 2"), FENCE_IS_OFF);
	assert_int_equal(outlets_ask(FENCE_ON, "false", "touch fourth"), FENCE_FAILED);
	assert_int_equal(access(path_of("fourth"), F_OK), 0);
}

static void a_failure_is_one_line(void **state)
{
	expect(FENCE_OFF, "echo trace; echo 'login \"cluster\" with open sesame refused'; echo\n"
	       "exit 1", FENCE_FAILED, "login 'cluster' with open sesame refused");
}

static void a_check_names_an_unknown_parameter_but_not_its_value(void **state)
{
	struct fence_answer answer;

	agent_set(METADATA, "FENCE_PARAM power-wait=0\n");
	assert_int_equal(ask(FENCE_CHECK, PATIENCE_NS).state, FENCE_IS_ON);
	agent_set(METADATA, "FENCE_PARAM pass=sesame\n");
	answer = ask(FENCE_CHECK, PATIENCE_NS);
	assert_int_equal(answer.state, FENCE_INVALID);
	assert_non_null(strstr(answer.text, "the agent has no parameter pass; "));
	assert_null(strstr(answer.text, "sesame"));
	agent_set("! grep -qx action=metadata", "FENCE_PARAM pass=sesame\n");
	assert_int_equal(ask(FENCE_CHECK, PATIENCE_NS).state, FENCE_IS_ON);
	agent_set(NULL, "");
	assert_int_equal(ask(FENCE_CHECK, PATIENCE_NS).state, FENCE_INVALID);
}

/* Return: the server's answer, however late it is. */
static struct fence_answer answer_await(u64 deadline_ns)
{
	struct fence_answer answer;
	int fd = fence_ask(address.sun_path, run->conf, device, FENCE_OFF, deadline_ns, &answer);

	assert_int_equal(poll(&(struct pollfd){ fd, POLLIN, 0 }, 1, 60000), 1);
	fence_answer_read(fd, &answer);
	close(fd);
	return answer;
}

static void an_agent_is_killed_at_the_deadline_and_not_started_after_it(void **state)
{
	agent_set("exec sleep 600", "");
	assert_string_equal(answer_await(base_clock_ns() + BASE_NS_PER_S / 5).text,
			    "the agent has not ended in time");
	agent_set("touch started", "");
	assert_int_equal(answer_await(base_clock_ns()).state, FENCE_FAILED);
	assert_int_not_equal(access(path_of("started"), F_OK), 0);
}

static void an_agent_is_killed_when_its_order_is_withdrawn(void **state)
{
	struct pollfd alive = { .events = POLLIN };
	struct fence_answer answer;
	char byte;
	int fd;

	agent_set("exec >alive; echo; exec sleep 600", "");
	assert_int_equal(mkfifo(path_of("alive"), 0600), 0);
	fd = fence_ask(address.sun_path, run->conf, device, FENCE_OFF,
		       base_clock_ns() + 10 * PATIENCE_NS, &answer);
	alive.fd = open(path_of("alive"), O_RDONLY);
	assert_int_equal(read(alive.fd, &byte, 1), 1);
	close(fd);
	assert_int_equal(poll(&alive, 1, 60000), 1);
	assert_int_equal(alive.revents, POLLHUP);
	close(alive.fd);
}

static void a_missing_socket_is_a_failure_with_a_remedy(void **state)
{
	struct fence_call call;

	agent_set("true", "");
	call.device = device;
	fence_call_all(path_of("none"), run->conf, FENCE_OFF, PATIENCE_NS, &call, 1);
	assert_int_equal(call.answer.state, FENCE_FAILED);
	assert_non_null(strstr(call.answer.text, "systemctl restart tocsin-fence.socket"));
}

static void a_proof_lasts_until_more_than_a_password_changes(void **state)
{
	struct conf_fence_params params;

	agent_set("true", "FENCE_PARAM plug=1\n");
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 0);
	conf_fence_params_get(run->conf, device, &params);
	assert_int_equal(fence_measured_save(directory, fence_measured_digest(run->conf, device),
					     &params, 740), 0);
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 740);
	agent_set("exit 2", "FENCE_PARAM plug=1\nFENCE_PARAM snmp_priv_passwd=new\n");
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 740);
	run->conf->cluster.node[0].id++;
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 0);
	agent_set("true", "FENCE_PARAM plug=2\n");
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 0);
	agent_set("true", "FENCE_PARAM plug=1\nFENCE_PARAM plug=2\n");
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 0);
}

static void a_proof_of_0_6_counts_and_outlasts_a_new_password(void **state)
{
	char name[32];

	agent_set("true", "FENCE_PARAM plug=6\nFENCE_PARAM secret_key=old\n");
	base_str_print(name, sizeof(name), "%016llx",
		       (unsigned long long)fence_measured_digest(run->conf, device));
	assert_int_equal(base_file_write(path_of(name), "49\n", 3, 0600), 0);
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 49);
	agent_set("true", "FENCE_PARAM plug=6\nFENCE_PARAM secret_key=new\n");
	assert_int_equal(ask(FENCE_STATUS, PATIENCE_NS).stop_ms, 49);
}

static int group_setup(void **state)
{
	int listener = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);

	run = case_new();
	if (!mkdtemp(directory))
		return -1;
	base_str_copy(address.sun_path, sizeof(address.sun_path), path_of(FENCE_SOCKET_NAME));
	if (bind(listener, (void *)&address, sizeof(address)) || listen(listener, 8))
		return -1;
	setenv("https_proxy", PROXY, 1);
	server = fork();
	while (!server) {
		int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);

		if (fd < 0)
			_exit(1);
		if (!fork())
			_exit(fence_serve(fd, directory));
		close(fd);
	}
	close(listener);
	return server < 0;
}

static int entry_remove(const char *path, const struct stat *info, int type, struct FTW *walk)
{
	return remove(path);
}

static int group_teardown(void **state)
{
	kill(server, SIGKILL);
	waitpid(server, NULL, 0);
	case_free(run);
	return nftw(directory, entry_remove, 4, FTW_DEPTH | FTW_PHYS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(parameters_arrive_only_on_the_input),
		cmocka_unit_test(an_agent_inherits_the_environment),
		cmocka_unit_test(a_check_refuses_an_agent_that_lacks_an_action),
		cmocka_unit_test(exit_codes_have_the_meaning_of_fence_agents),
		cmocka_unit_test(each_outlet_has_its_own_call_and_all_must_confirm),
		cmocka_unit_test(a_failure_is_one_line),
		cmocka_unit_test(a_check_names_an_unknown_parameter_but_not_its_value),
		cmocka_unit_test(an_agent_is_killed_at_the_deadline_and_not_started_after_it),
		cmocka_unit_test(an_agent_is_killed_when_its_order_is_withdrawn),
		cmocka_unit_test(a_missing_socket_is_a_failure_with_a_remedy),
		cmocka_unit_test(a_proof_lasts_until_more_than_a_password_changes),
		cmocka_unit_test(a_proof_of_0_6_counts_and_outlasts_a_new_password),
	};

	return cmocka_run_group_tests(tests, group_setup, group_teardown);
}
