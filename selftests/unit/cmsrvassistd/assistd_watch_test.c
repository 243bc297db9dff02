// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What becomes of a package's addresses after its start: others take them away, and
 * hosts outside the cluster use them.  Such a host is a network namespace of its own at
 * the other end of the wire.
 */
#include "assistd_netns.h"
#include "cmsrvassistd_address.h"

#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/syscall.h>
#include <ip/neighbour.h>
#include <ip/relocatable.h>

static int stranger = -1;		/* its network namespace */

/* Run @words of ip there, then announce @claim, if given. */
static int at_stranger(const char *words, const char *claim)
{
	int status = -1;
	pid_t pid = fork();

	if (!pid) {
		if (setns(stranger, CLONE_NEWNET) || ip(words))
			_exit(1);
		if (claim) {
			struct conf_address a = address(claim);

			_exit(neighbour_announce(if_nametoindex("p0"), &a) != 0);
		}
		_exit(0);
	}
	waitpid(pid, &status, 0);
	return status;
}

static int stranger_up(void)
{
	char path[64], words[64];
	int ready[2], status;
	pid_t pid;
	char c;

	if (pipe(ready))
		return -1;
	pid = fork();
	if (!pid) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (!unshare(CLONE_NEWNET) && write(ready[1], "", 1) == 1)
			pause();
		_exit(1);
	}
	close(ready[1]);
	if (read(ready[0], &c, 1) == 1) {
		snprintf(path, sizeof(path), "/proc/%d/ns/net", pid);
		stranger = open(path, O_RDONLY | O_CLOEXEC);
		snprintf(words, sizeof(words), "link set p0 netns %d", pid);
	}
	close(ready[0]);
	status = stranger < 0 ? -1 : ip(words);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	return status || at_stranger("link set p0 up", NULL) ||
	       at_stranger("addr add 10.7.0.50/24 dev p0", NULL) ||
	       at_stranger("addr add fd77::50/64 dev p0 nodad", NULL);
}

static void mac_of_stranger(char text[NEIGHBOUR_MAC_TEXT])
{
	assert_int_equal(at_stranger("link set p0 address 02:00:00:aa:bb:cc", NULL), 0);
	snprintf(text, NEIGHBOUR_MAC_TEXT, "02:00:00:aa:bb:cc");
}

static void begin(struct assist_message *m, enum assist_type news, const char *first,
		  const char *second)
{
	world_need();
	hello_watch(5, news);
	expect(ASSIST_READY, 0);
	package_init(m, ASSIST_START, 1);
	word_add(m, "address=%s", first);
	word_add(m, "address=%s", second);
	put(m);
	expect(ASSIST_STARTED, PKG_OK);
}

static void expect_address(enum assist_address_state state, const char *which)
{
	struct conf_address a = address(which);

	expect(ASSIST_ADDRESS, state);
	assert_string_equal(got.package.name, "web");
	assert_true(conf_address_same(&got.address[0].address, &a));
}

static void wait_links(const char *which, int count)
{
	struct conf_address a = address(which);
	u32 link[4];

	for (int i = 0; assistd_address_links(&a, link, 4) != count; i++) {
		if (i >= WAIT_MS / 10)
			fail_msg("%s was never on %d interfaces", which, count);
		poll(NULL, 0, 10);
	}
}

/* cmsrvassistd has looked at all that was there before this. */
static void round_trip(void)
{
	struct assist_message m;

	for (u32 i = 0; i < 2; i++) {
		package_init(&m, ASSIST_HALT, 90 + i);
		m.package.name = "other";
		put(&m);
		expect(ASSIST_HALTED, PKG_OK);
	}
}

static void taken_away(void **state)
{
	struct assist_message m;

	begin(&m, ASSIST_ADDRESS, "10.7.0.102/24", "fd77::102/64");
	assert_int_equal(ip("addr del 10.7.0.102/32 dev n0"), 0);
	wait_links("10.7.0.102/24", 1);
	wait_file("web.log", "what=address-restored address=10.7.0.102 interface=n0");
	assert_int_equal(ip("addr del fd77::102/128 dev n0"), 0);
	wait_links("fd77::102/64", 1);
	/* Not once the package goes down. */
	m.head.type = ASSIST_HALT;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
	assert_int_equal(ip("addr add 10.7.0.60/32 dev n0"), 0);
	assert_int_equal(ip("addr del 10.7.0.60/32 dev n0"), 0);
	round_trip();
	wait_links("10.7.0.102/24", 0);
	wait_links("fd77::102/64", 0);
}

/* Who fights for an address must not keep a processor busy. */
static void taken_away_again_and_again(void **state)
{
	struct conf_address a = address("10.7.0.102/24");
	struct assist_message m;

	begin(&m, ASSIST_ADDRESS, "10.7.0.102/24", "fd77::102/64");
	while (!take(1))
		assistd_address_remove(&a);
	assert_int_equal(got.head.type, ASSIST_ADDRESS);
	assert_int_equal(got.head.number, ASSIST_ADDRESS_MISSING);
	assert_string_equal(got.text, "another program keeps removing it");
	expect_address(ASSIST_ADDRESS_UP, "10.7.0.102");
	wait_links("10.7.0.102/24", 1);
}

/* More changes than the kernel keeps for a reader that is late: the last are lost. */
static void news_is_lost(void **state)
{
	struct assist_message m;
	FILE *batch;

	begin(&m, ASSIST_ADDRESS, "10.7.0.102/24", "fd77::102/64");
	batch = fopen(path_in_top("batch"), "w");
	assert_non_null(batch);
	for (int i = 0; i < 2000; i++)
		fprintf(batch, "addr %s 10.9.0.1/32 dev lo\n", i % 2 ? "del" : "add");
	fprintf(batch, "addr del 10.7.0.102/32 dev n0\n");
	fclose(batch);
	kill(daemon_pid, SIGSTOP);
	assert_int_equal(ip_batch(path_in_top("batch")), 0);
	kill(daemon_pid, SIGCONT);
	wait_links("10.7.0.102/24", 1);
}

/* With the link all IPv6 addresses go, the node's own one too. */
static void cannot_be_put_back(void **state)
{
	struct assist_message m;

	begin(&m, ASSIST_ADDRESS, "10.7.0.102/24", "fd77::102/64");
	assert_int_equal(ip("link set n0 down"), 0);
	expect_address(ASSIST_ADDRESS_MISSING, "fd77::102");
	assert_string_equal(got.text, "no interface has an address in its subnet");
	wait_file("web.log", "what=address-missing address=fd77::102");
	/* Who connects anew is told, too. */
	close(cmcld);
	cmcld_connect();
	hello_watch(5, ASSIST_ADDRESS);
	expect(ASSIST_FOUND, 0);
	expect(ASSIST_READY, 0);
	expect_address(ASSIST_ADDRESS_MISSING, "fd77::102");
	assert_int_equal(ip("link set n0 up"), 0);
	assert_int_equal(ip("addr add fd77::1/64 dev n0 nodad"), 0);
	expect_address(ASSIST_ADDRESS_UP, "fd77::102");
	wait_links("fd77::102/64", 1);
}

static void used_by_another_host(void **state, const char *which, const char *add, const char *del)
{
	char mac[NEIGHBOUR_MAC_TEXT], line[128], text[CONF_ADDRESS_TEXT_MAX];
	struct conf_address a = address(which);
	struct assist_message m;

	mac_of_stranger(mac);
	conf_address_print(&a, text);
	rival_pause_us = 100000;
	assert_int_equal(at_stranger(add, NULL), 0);
	/* It starts all the same, and at once. */
	begin(&m, ASSIST_ADDRESS, "10.7.0.105/24", which);
	expect_address(ASSIST_ADDRESS_CONFLICT, text);
	assert_string_equal(got.text, mac);
	snprintf(line, sizeof(line), "what=address-conflict address=%s mac=%s", text, mac);
	wait_file("web.log", line);
	assert_int_equal(at_stranger(del, NULL), 0);
	expect_address(ASSIST_ADDRESS_UP, text);
	/* One that comes later is noticed by what it says itself. */
	assert_int_equal(at_stranger(add, which), 0);
	expect_address(ASSIST_ADDRESS_CONFLICT, text);
	assert_int_equal(at_stranger(del, NULL), 0);
}

static void used_by_another_host_four(void **state)
{
	used_by_another_host(state, "10.7.0.104/24", "addr add 10.7.0.104/32 dev p0",
			     "addr del 10.7.0.104/32 dev p0");
}

static void used_by_another_host_six(void **state)
{
	used_by_another_host(state, "fd77::104/64", "addr add fd77::104/128 dev p0 nodad",
			     "addr del fd77::104/128 dev p0");
}

/* The filter for so many addresses is set a second after the start. */
static void one_of_many_is_used_by_another_host(void **state)
{
	const char *add = "addr add 10.7.0.159/32 dev p0", *del = "addr del 10.7.0.159/32 dev p0";
	struct assist_message m;

	rival_pause_us = 100000;
	assert_int_equal(at_stranger(add, NULL), 0);
	world_need();
	hello_watch(5, ASSIST_ADDRESS);
	expect(ASSIST_READY, 0);
	package_init(&m, ASSIST_START, 1);
	for (int i = 120; i < 160; i++)
		word_add(&m, "address=10.7.0.%d/24", i);
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	expect_address(ASSIST_ADDRESS_CONFLICT, "10.7.0.159");
	assert_int_equal(at_stranger(del, NULL), 0);
	expect_address(ASSIST_ADDRESS_UP, "10.7.0.159");
	poll(NULL, 0, 1200);
	assert_int_equal(at_stranger(add, "10.7.0.159/24"), 0);
	expect_address(ASSIST_ADDRESS_CONFLICT, "10.7.0.159");
	assert_int_equal(at_stranger(del, NULL), 0);
}

static void add_as_cmmodnet(const char *which)
{
	struct relocatable_note note = { .address = address(which), .package = "web" };

	assert_int_equal(relocatable_note_write(path_in_top("state"), &note), 0);
	assert_int_equal(relocatable_add(&note.address, if_nametoindex("n0")), 0);
	round_trip();
}

static void added_by_a_script(void **state)
{
	struct conf_address second = address("10.7.0.111");
	struct assist_message m;

	begin(&m, 0, "10.7.0.102/24", "fd77::102/64");
	add_as_cmmodnet("10.7.0.111/24");
	add_as_cmmodnet("10.7.0.110/24");
	assert_int_equal(relocatable_note_remove(path_in_top("state"), &second), 0);
	assert_int_equal(ip("addr del 10.7.0.111/32 dev n0"), 0);
	assert_int_equal(ip("addr del 10.7.0.110/32 dev n0"), 0);
	wait_file("web.log", "what=address-restored address=10.7.0.110 interface=n0");
	wait_links("10.7.0.111", 0);
	m.head.type = ASSIST_HALT;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
	wait_links("10.7.0.110", 0);
}

static void follows_to_a_standby(void **state)
{
	struct assist_message m;

	assert_int_equal(ip("link add s0 up type veth peer name s1"), 0);
	assert_int_equal(ip("addr add 10.8.0.1/24 dev n0"), 0);
	begin(&m, 0, "10.8.0.102/24", "10.7.0.102/24");
	assert_int_equal(ip("addr add 10.8.0.1/24 dev s0"), 0);
	assert_int_equal(ip("addr del 10.8.0.1/24 dev n0"), 0);
	wait_file("web.log", "what=address-up address=10.8.0.102 interface=s0");
	wait_links("10.8.0.102", 1);
	assert_int_equal(ip("addr del 10.7.0.102/32 dev n0"), 0);	/* it has stayed */
	assert_int_equal(ip("link del s0"), 0);
}

/* From here on this process and its children see a kernel without netfilter. */
static int world_without_netfilter(void **state)
{
	struct sock_filter code[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_socket, 0, 3),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[2])),
		BPF_JUMP(BPF_JMP | BPF_JEQ, NETLINK_NETFILTER, 0, 1),
		BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | EPROTONOSUPPORT),
		BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW),
	};
	struct sock_fprog program = { sizeof(code) / sizeof(code[0]), code };

	return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) ?: world_up(state);
}

static void runs_without_a_barrier(void **state)
{
	struct assist_message m;

	world_need();
	hello(5);
	expect(ASSIST_READY, 0);
	package_init(&m, ASSIST_START, 1);
	word_add(&m, ".address_policy=%s", "when_ready");
	word_add(&m, "address=%s", "10.7.0.99/24");
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	wait_links("10.7.0.99", 1);
	wait_file("web.log", "what=barrier-failed address=10.7.0.99");
	m.head.type = ASSIST_HALT;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
	wait_links("10.7.0.99", 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(taken_away, world_up, world_down),
		cmocka_unit_test_setup_teardown(taken_away_again_and_again, world_up, world_down),
		cmocka_unit_test_setup_teardown(news_is_lost, world_up, world_down),
		cmocka_unit_test_setup_teardown(cannot_be_put_back, world_up, world_down),
		cmocka_unit_test_setup_teardown(used_by_another_host_four, world_up, world_down),
		cmocka_unit_test_setup_teardown(used_by_another_host_six, world_up, world_down),
		cmocka_unit_test_setup_teardown(added_by_a_script, world_up, world_down),
		cmocka_unit_test_setup_teardown(follows_to_a_standby, world_up, world_down),
		cmocka_unit_test_setup_teardown(one_of_many_is_used_by_another_host, world_up,
						world_down),
		cmocka_unit_test_setup_teardown(runs_without_a_barrier, world_without_netfilter,
						world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (netns_up(NULL) || stranger_up()) {
		printf("1..0 # SKIP no network namespace with veth can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
