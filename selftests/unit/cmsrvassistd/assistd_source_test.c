// SPDX-License-Identifier: GPL-2.0-or-later
/* Source addresses: those that ip_source gives to a package, and those that routes name. */
#include "assistd_netns.h"

#include <arpa/inet.h>
#include <netdb.h>

#include <base/child.h>

#define PORT		"7000"
#define SOURCE_MAX	64

static void cgroup_join(const char *package)
{
	char path[ASSISTD_PATH_MAX];
	FILE *file;

	base_str_print(path, sizeof(path), "%s/pkg-%s/test", group, package);
	mkdir(path, 0755);
	base_str_print(path, sizeof(path), "%s/pkg-%s/test/cgroup.procs", group, package);
	file = fopen(path, "w");
	if (!file || fputs("0", file) < 0 || fclose(file))
		_exit(1);
}

static struct addrinfo *endpoint(const char *host, const char *port)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV };
	struct addrinfo *found;

	if (getaddrinfo(host, port, &hints, &found))
		_exit(1);
	return found;
}

/**
 * struct client - a process that connects a socket; all but @to may be NULL
 * @package: whose process it is; @name: of the process; @from: it binds the socket to this address
 * @contained: it has a network namespace of its own, with 10.7.0.5 on a link of n0's index
 */
struct client {
	const char *package, *to, *port, *from, *name;
	bool contained;
};

static void container_enter(void)
{
	char words[128];

	snprintf(words, sizeof(words), "link add c0 index %u up type veth peer name c1 index 99",
		 if_nametoindex("n0"));
	if (unshare(CLONE_NEWNET) || ip(words) || ip("addr add 10.7.0.5/24 dev c0"))
		_exit(1);
}

static void client_run(const struct client *client, int out)
{
	const struct addrinfo *to = endpoint(client->to, client->port ?: PORT), *from;
	struct sockaddr_storage local;
	socklen_t size = sizeof(local);
	char text[SOURCE_MAX];
	int fd;

	if (client->package)
		cgroup_join(client->package);
	if (client->contained)
		container_enter();
	if (client->name)
		prctl(PR_SET_NAME, client->name);
	fd = socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK, 0);
	from = client->from ? endpoint(client->from, "0") : NULL;
	setsockopt(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &(int){ 1 }, sizeof(int));
	if ((from && bind(fd, from->ai_addr, from->ai_addrlen)) ||
	    (connect(fd, to->ai_addr, to->ai_addrlen) && errno != EINPROGRESS) ||
	    getsockname(fd, (struct sockaddr *)&local, &size) ||
	    getnameinfo((struct sockaddr *)&local, size, text, sizeof(text), NULL, 0,
			NI_NUMERICHOST))
		dprintf(out, "%s", strerror(errno));
	else
		dprintf(out, "%s", text);
	_exit(0);
}

static const char *source_of(const struct client *client)
{
	static char text[SOURCE_MAX];
	int ends[2];
	pid_t pid;

	memset(text, 0, sizeof(text));
	assert_int_equal(pipe(ends), 0);
	pid = fork();
	if (!pid)
		client_run(client, ends[1]);
	close(ends[1]);
	assert_true(read(ends[0], text, sizeof(text) - 1) > 0);
	close(ends[0]);
	waitpid(pid, NULL, 0);
	return text;
}

#define SOURCE(...)	source_of(&(struct client){ __VA_ARGS__ })

static void source_wait(const char *package, const char *to, const char *wanted)
{
	for (int i = 0; i < WAIT_MS / 10 && strcmp(SOURCE(package, .to = to), wanted); i++)
		poll(NULL, 0, 10);
	assert_string_equal(SOURCE(package, .to = to), wanted);
}

static void start(struct assist_message *m, const char *name, const char *source, int host)
{
	package_init(m, ASSIST_START, (u32)host);
	m->package.name = name;
	word_add(m, ".ip_source=%s", source);
	word_add(m, "address=10.7.0.%d/24", host);
	word_add(m, "address=10.7.0.%d/24", host + 100);
	word_add(m, "address=fd77::%d/64", host);
	put(m);
	expect(ASSIST_STARTED, PKG_OK);
}

static void halt(struct assist_message *m)
{
	m->head.type = ASSIST_HALT;
	put(m);
	expect(ASSIST_HALTED, PKG_OK);
}

static void each_package_has_its_own(void **state)
{
	static struct assist_message web, mail, plain;

	world_need();
	ready(5);
	start(&web, "web", "yes", 80);
	start(&mail, "mail", "yes", 81);
	start(&plain, "plain", "no", 82);
	assert_string_equal(SOURCE("web", .to = "10.7.0.50"), "10.7.0.80");
	assert_string_equal(SOURCE("web", .to = "::ffff:10.7.0.50"), "::ffff:10.7.0.80");
	assert_string_equal(SOURCE("web", .to = "fd77::50"), "fd77::80");
	assert_string_equal(SOURCE("web", .to = "192.0.2.1"), "10.7.0.80");
	assert_string_equal(SOURCE("mail", .to = "10.7.0.50"), "10.7.0.81");
	assert_string_equal(SOURCE(.to = "10.7.0.50"), "10.7.0.1");
	assert_string_equal(SOURCE(.to = "fd77::50"), "fd77::1");
	halt(&web);
	assert_string_equal(SOURCE("mail", .to = "10.7.0.50"), "10.7.0.81");
	halt(&mail);
	halt(&plain);
}

static void prepared_start_has_its_source(void **state)
{
	struct assist_message m;

	world_need();
	ready(5);
	package_init(&m, ASSIST_PREPARE, 2);
	word_add(&m, ".ip_source=yes");
	word_add(&m, "address=10.7.0.80/24");
	put(&m);
	wait_file("web.log", "what=prepared");
	m.head.type = ASSIST_START;
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	assert_string_equal(SOURCE("web", .to = "10.7.0.50"), "10.7.0.80");
	assert_string_equal(SOURCE("web", .to = "fd77::50"), "fd77::1");
	halt(&m);
}

static void other_traffic_keeps_its_source(void **state)
{
	struct assist_message m;

	world_need();
	ready(5);
	start(&m, "web", "yes", 80);
	assert_string_equal(SOURCE("web", .to = "10.8.0.50"), "10.8.0.1");
	assert_string_equal(SOURCE("web", .to = "169.254.0.50"), "10.7.0.1");
	assert_string_equal(SOURCE("web", .to = "10.7.0.50", .port = "5302"), "10.7.0.1");
	assert_string_equal(SOURCE("web", .to = "10.7.0.50", .name = "mount.nfs4"), "10.7.0.1");
	assert_string_equal(SOURCE("web", .to = "10.7.0.50", .name = "mountain"), "10.7.0.80");
	assert_string_equal(SOURCE("web", .to = "10.7.0.50", .from = "10.7.0.180"), "10.7.0.180");
	assert_string_equal(SOURCE("web", .to = "10.7.0.50", .contained = true), "10.7.0.5");
	/* A tunnel that the package opens, and closes. */
	assert_int_equal(ip("route add 192.0.2.0/24 dev s0"), 0);
	source_wait("web", "192.0.2.1", "10.8.0.1");
	assert_int_equal(ip("route del 192.0.2.0/24 dev s0"), 0);
	source_wait("web", "192.0.2.1", "10.7.0.80");
	halt(&m);
}

static void outlasts_the_daemon(void **state)
{
	struct assist_message m;

	world_need();
	ready(5);
	start(&m, "web", "yes", 80);
	daemon_kill();
	assert_string_equal(SOURCE("web", .to = "10.7.0.50"), "10.7.0.80");
	/* The first daemon's programs do not know this route, so they must be replaced. */
	assert_int_equal(ip("route add 192.0.2.0/24 dev s0"), 0);
	daemon_start();
	source_wait("web", "192.0.2.1", "10.8.0.1");
	assert_int_equal(ip("route del 192.0.2.0/24 dev s0"), 0);
	assert_string_equal(SOURCE("web", .to = "10.7.0.50"), "10.7.0.80");
	cmcld_connect();
	hello(5);
	expect(ASSIST_FOUND, 0);
	expect(ASSIST_READY, 0);
	halt(&m);
}

/* The caller frees the text. */
static char *routes_list(void)
{
	static const char *const argv[] = {
		"ip", "-4", "route", "show", "table", "all", "type", "unicast", NULL };
	struct child_run run = { .what = "ip", .timeout_ns = WAIT_MS * BASE_NS_PER_MS,
				 .output_max = 1 << 16 };

	assert_int_equal(child_exec(&run, argv, NULL), 0);
	assert_non_null(strstr(run.output, "10.7.0.0/24"));
	return run.output;
}

static void halt_keeps_the_routes(void **state)
{
	char *before, *after;
	struct assist_message m;

	world_need();
	ready(5);
	assert_int_equal(ip("route add 10.1.0.0/16 via 10.7.0.254 table 7 metric 3 mtu 1400"), 0);
	assert_int_equal(ip("route add 10.2.0.0/16 nexthop via 10.7.0.8 nexthop via 10.7.0.9"), 0);
	assert_int_equal(ip("route add 10.3.0.0/16 via 10.8.0.254"), 0);
	assert_int_equal(ip("route append 10.3.0.0/16 via 10.7.0.254"), 0);
	before = routes_list();
	start(&m, "web", "no", 80);
	assert_int_equal(ip("route replace 10.7.0.0/24 dev n0 proto kernel src 10.7.0.80"), 0);
	assert_int_equal(ip("route change default via 10.7.0.254 src 10.7.0.80"), 0);
	assert_int_equal(ip("route change 10.1.0.0/16 via 10.7.0.254 table 7 metric 3 mtu 1400 "
			    "src 10.7.0.180"), 0);
	assert_int_equal(ip("route change 10.2.0.0/16 src 10.7.0.80 nexthop via 10.7.0.8 "
			    "nexthop via 10.7.0.9"), 0);
	assert_int_equal(ip("route del 10.3.0.0/16 via 10.7.0.254"), 0);
	assert_int_equal(ip("route append 10.3.0.0/16 via 10.7.0.254 src 10.7.0.80"), 0);
	halt(&m);
	after = routes_list();
	assert_string_equal(after, before);
	free(before);
	free(after);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(each_package_has_its_own, world_up, world_down),
		cmocka_unit_test_setup_teardown(prepared_start_has_its_source, world_up,
						world_down),
		cmocka_unit_test_setup_teardown(other_traffic_keeps_its_source, world_up,
						world_down),
		cmocka_unit_test_setup_teardown(outlasts_the_daemon, world_up, world_down),
		cmocka_unit_test_setup_teardown(halt_keeps_the_routes, world_up, world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	/* s0 stands for a storage network. No wire leads out of the namespace. */
	if (netns_up(NULL) || ip("route add default via 10.7.0.254") ||
	    ip("link add s0 up type veth peer name s1") || ip("link set s1 up") ||
	    ip("addr add 10.8.0.1/24 dev s0")) {
		printf("1..0 # SKIP no network namespace with veth can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
