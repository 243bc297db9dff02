// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Relocatable addresses in a network namespace made here: one end of a veth pair
 * is the node's interface, the other end listens to what is announced.
 */
#include "assistd_netns.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_announce.h"

#include <arpa/inet.h>
#include <linux/if_packet.h>
#include <net/ethernet.h>
#include <netinet/icmp6.h>
#include <netinet/if_ether.h>
#include <netinet/ip6.h>
#include <ip/host_prefix.h>

static int listen_peer(u16 protocol)
{
	struct sockaddr_ll at = { .sll_family = AF_PACKET, .sll_protocol = htons(protocol),
				  .sll_ifindex = (int)if_nametoindex("p0") };
	int fd = socket(AF_PACKET, SOCK_RAW, htons(protocol));

	assert_true(fd >= 0);
	assert_int_equal(bind(fd, (struct sockaddr *)&at, sizeof(at)), 0);
	return fd;
}

static ssize_t frame_take(int fd, u8 *frame, size_t size, int wait_ms)
{
	struct pollfd ready = { .fd = fd, .events = POLLIN };

	return poll(&ready, 1, wait_ms) == 1 ? recv(fd, frame, size, 0) : -1;
}

static void added_once_and_removed(void **state)
{
	struct conf_address a = address("10.7.0.100/24");
	char ifname[16];
	u32 link[4];

	assert_int_equal(assistd_address_add(&a, ifname), 0);
	assert_string_equal(ifname, "n0");
	assert_int_equal(assistd_address_links(&a, link, 4), 1);
	assert_int_equal(link[0], if_nametoindex("n0"));
	/* Again: no error, no second one. */
	assert_int_equal(assistd_address_add(&a, ifname), 0);
	assert_int_equal(assistd_address_links(&a, link, 4), 1);
	assert_int_equal(assistd_address_remove(&a), 1);
	assert_int_equal(assistd_address_remove(&a), 0);
	/* The node's own address is still there. */
	a = address("10.7.0.1/24");
	assert_int_equal(assistd_address_links(&a, link, 4), 1);
}

static void no_interface_in_subnet(void **state)
{
	struct conf_address a = address("10.8.0.100/24");
	char ifname[16];

	assert_int_equal(assistd_address_add(&a, ifname), -ENONET);
}

static void __attribute__((format(printf, 1, 0))) ip_of(const char *format, const char *word)
{
	char words[100];

	snprintf(words, sizeof(words), format, word);
	assert_int_equal(ip(words), 0);
}

static void subnet_of_a_host_prefix(void **state)
{
	static const struct {
		const char *own, *gateway, *route;
		u8 prefix_len;
	} rows[] = {
		{ "10.128.0.2/32", "10.128.0.1", "10.128.0.0/20 via 10.128.0.1", 20 },
		{ "10.128.0.2/32", "10.128.0.1", "10.128.0.0/26 dev g0", 26 },
		{ "10.128.0.2/32", "10.128.0.1", "default via 10.128.0.1", 16 },
		{ "10.129.0.2/32", "10.128.0.1", "default via 10.128.0.1", 15 },
		{ "10.1.16.2/32", "10.1.16.1", "default via 10.1.16.1", 20 },
		{ "10.1.0.66/32", "10.1.0.65", "default via 10.1.0.65", 26 },
		{ "10.1.0.200/32", "10.1.0.254", "default via 10.1.0.254", 24 },
		{ "10.1.0.2/32", "172.31.1.1", "default via 172.31.1.1", 24 },
		{ "10.1.0.2/32", "10.1.0.1", "10.2.0.0/16 via 10.1.0.1", 0 },
		{ "10.1.0.2/32", "10.1.0.1", "default via 10.7.0.254", 0 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct nl_route_address own = { .address = address(rows[i].own) };
		struct conf_address a = own.address;
		char ifname[16];

		assert_int_equal(ip("link add g0 up type veth"), 0);
		ip_of("addr add %s dev g0", rows[i].own);
		ip_of("route add %s dev g0", rows[i].gateway);
		ip_of("route add %s", rows[i].route);
		own.link = if_nametoindex("g0");
		assert_int_equal(host_prefix_subnet(&own, 1, &own).prefix_len, rows[i].prefix_len);
		a.byte[3]++;
		a.prefix_len = 24;
		assert_int_equal(assistd_address_add(&a, ifname), rows[i].prefix_len ? 0 : -ENONET);
		ip_of("route del %s", rows[i].route);
		assert_int_equal(ip("link del g0"), 0);
	}
}

/* The default route outlasts the node's own address. */
static void relocatable_address_carries_no_other(void **state)
{
	struct conf_address a = address("10.8.0.100/24"), b = address("10.8.0.101/24");
	char ifname[16];

	assert_false(ip("link add g0 up type veth") || ip("addr add 10.8.0.2/24 dev g0") ||
		     ip("route add default via 10.8.0.1"));
	assert_int_equal(assistd_address_add(&a, ifname), 0);
	assert_int_equal(ip("addr del 10.8.0.2/24 dev g0"), 0);
	assert_int_equal(assistd_address_add(&b, ifname), -ENONET);
	assert_int_equal(ip("link del g0"), 0);
}

static void stale_address_elsewhere(void **state)
{
	struct conf_address a = address("10.7.0.100/24");
	u32 link[4];

	assert_int_equal(ip("addr add 10.7.0.100/24 dev p0"), 0);
	assert_int_equal(ip("addr add 10.7.0.100/32 dev n0"), 0);
	assert_int_equal(assistd_address_remove(&a), 2);
	assert_int_equal(assistd_address_links(&a, link, 4), 0);
}

static void version_six(void **state)
{
	struct conf_address a = address("fd77::100/64");
	char ifname[16];
	u32 link[4];

	assert_int_equal(assistd_address_add(&a, ifname), 0);
	assert_string_equal(ifname, "n0");
	assert_int_equal(assistd_address_links(&a, link, 4), 1);
	assert_int_equal(assistd_address_remove(&a), 1);
}

/* Addresses come and go all the time: a list of them is interrupted now and then. */
static void changes_meanwhile(void **state)
{
	struct conf_address a = address("10.7.0.100/24"), other = address("10.7.0.77/24");
	char ifname[16], file[] = "/tmp/assistd-many-XXXXXX";
	pid_t parent = getpid(), churn;
	int fd = mkstemp(file);

	assert_true(fd >= 0);
	/* More than one answer of the kernel holds. */
	for (int i = 0; i < 500; i++)
		dprintf(fd, "addr add 10.9.%d.%d/32 dev lo\n", i / 250, i % 250);
	close(fd);
	assert_int_equal(ip_batch(file), 0);
	unlink(file);
	churn = fork();
	if (!churn) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		while (getppid() == parent) {
			assistd_address_add(&other, ifname);
			assistd_address_remove(&other);
		}
		_exit(0);
	}
	for (int i = 0; i < 200; i++) {
		assert_int_equal(assistd_address_add(&a, ifname), 0);
		assert_int_equal(assistd_address_remove(&a), 1);
	}
	kill(churn, SIGKILL);
	waitpid(churn, NULL, 0);
	assert_int_equal(ip("addr flush dev lo"), 0);
	assistd_address_remove(&other);
}

static void gratuitous_arp(void **state)
{
	struct conf_address a = address("10.7.0.101/24");
	int fd = listen_peer(ETH_P_ARP);
	u32 requests = 0, replies = 0;
	char ifname[16];
	u8 frame[128];

	assert_int_equal(assistd_address_add(&a, ifname), 0);
	assert_int_equal(assistd_announce(&a), 0);
	while (frame_take(fd, frame, sizeof(frame), requests + replies < 2 ? 2000 : 0) > 0) {
		const struct ether_arp *arp = (void *)(frame + sizeof(struct ether_header));

		if (memcmp(arp->arp_spa, a.byte, 4))
			continue;
		assert_memory_equal(arp->arp_tpa, a.byte, 4);
		assert_memory_equal(frame, "\xff\xff\xff\xff\xff\xff", 6);
		assert_memory_equal(arp->arp_sha, frame + 6, 6);
		requests += arp->arp_op == htons(ARPOP_REQUEST);
		replies += arp->arp_op == htons(ARPOP_REPLY);
		/* Linux takes no other reply for gratuitous (arp_is_garp). */
		if (arp->arp_op == htons(ARPOP_REPLY))
			assert_memory_equal(arp->arp_tha, arp->arp_sha, 6);
	}
	assert_true(requests >= 1);
	assert_true(replies >= 1);
	assistd_address_remove(&a);
	assert_int_equal(assistd_announce(&a), -EADDRNOTAVAIL);
	close(fd);
}

static void unsolicited_advertisement(void **state)
{
	struct conf_address a = address("fd77::101/64");
	int fd = listen_peer(ETH_P_IPV6);
	char ifname[16];
	u8 frame[256];
	bool seen = false;

	assert_int_equal(assistd_address_add(&a, ifname), 0);
	assert_int_equal(assistd_announce(&a), 0);
	while (!seen && frame_take(fd, frame, sizeof(frame), 3000) > 0) {
		struct {
			struct ip6_hdr ip6;
			struct nd_neighbor_advert na;
		} packet;

		memcpy(&packet, frame + sizeof(struct ether_header), sizeof(packet));
		if (packet.ip6.ip6_nxt != IPPROTO_ICMPV6 ||
		    packet.na.nd_na_type != ND_NEIGHBOR_ADVERT ||
		    memcmp(&packet.na.nd_na_target, a.byte, 16))
			continue;
		assert_int_equal(packet.ip6.ip6_hlim, 255);
		assert_memory_equal(&packet.ip6.ip6_src, a.byte, 16);
		assert_int_equal(packet.na.nd_na_flags_reserved, ND_NA_FLAG_OVERRIDE);
		seen = true;
	}
	assert_true(seen);
	assistd_address_remove(&a);
	close(fd);
}

/* The whole way: a package with an address, started, announced often, halted. */
static void package_with_address(void **state)
{
	struct conf_address a = address("10.7.0.102/24"), stale = address("10.7.0.103/24");
	struct assist_message m;
	u32 link[4], seen = 0;
	u8 frame[128];
	int fd;

	world_need();
	fd = listen_peer(ETH_P_ARP);
	/* A stale relocatable address goes with HELLO. */
	assert_int_equal(ip("addr add 10.7.0.103/24 dev n0"), 0);
	memset(&m, 0, sizeof(m));
	m.head.type = ASSIST_HELLO;
	m.head.node = 1;
	m.head.incarnation = 5;
	m.head.takes = PREVIOUS_TAKES_HELLO;
	watched = ASSIST_ADDRESS;
	m.package.node = "n1";
	m.package.cluster = "test";
	m.address_count = 2;
	m.address[0].address = a;
	m.address[1].address = stale;
	put(&m);
	expect(ASSIST_READY, 0);
	assert_int_equal(assistd_address_links(&stale, link, 4), 0);
	package_init(&m, ASSIST_START, 1);
	word_add(&m, "address=10.7.0.102/24");
	put(&m);
	expect(ASSIST_STARTED, PKG_OK);
	assert_int_equal(assistd_address_links(&a, link, 4), 1);
	/* This host answers its own questions from there: no other host, nothing is told. */
	assert_int_equal(ip("addr add 10.7.0.102/32 dev p0"), 0);
	while (seen < 6 && frame_take(fd, frame, sizeof(frame), 5000) > 0) {
		const struct ether_arp *arp = (void *)(frame + sizeof(struct ether_header));

		seen += !memcmp(arp->arp_spa, a.byte, 4);
	}
	assert_int_equal(seen, 6);
	m.head.type = ASSIST_HALT;
	put(&m);
	expect(ASSIST_HALTED, PKG_OK);
	assert_int_equal(assistd_address_links(&a, link, 4), 0);
	assert_true(file_has("web.log", "what=address-up address=10.7.0.102 interface=n0"));
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(added_once_and_removed),
		cmocka_unit_test(no_interface_in_subnet),
		cmocka_unit_test(subnet_of_a_host_prefix),
		cmocka_unit_test(relocatable_address_carries_no_other),
		cmocka_unit_test(stale_address_elsewhere),
		cmocka_unit_test(version_six),
		cmocka_unit_test(changes_meanwhile),
		cmocka_unit_test(gratuitous_arp),
		cmocka_unit_test(unsolicited_advertisement),
		cmocka_unit_test_setup_teardown(package_with_address, world_up, world_down),
	};

	base_log_start("test", BASE_LOG_CRITICAL);
	if (netns_up(NULL)) {
		printf("1..0 # SKIP no network namespace with veth can be made here\n");
		return 0;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
