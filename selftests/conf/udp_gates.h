/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The packet gate of udp_module.c in a container: a tc filter at the egress of each ethN. It passes
 * ARP, heartbeats and the cluster's TCP from the stationary IPv4 addresses. So it also stops the
 * ledger, to which a shut node has ended. There is no disk gate.
 */
#ifndef UDP_GATES_H
#define UDP_GATES_H

#include <net/if.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/pkt_cls.h>
#include <linux/rtnetlink.h>

#include <ip/nl_route.h>

#define GATE_LINKS	8

struct gate_program {
	u16 count;
	struct sock_filter op[200];
};

static void gate_op(struct gate_program *program, u16 code, u32 value, u8 if_so, u8 if_not)
{
	program->op[program->count++] = (struct sock_filter){ code, if_so, if_not, value };
}

static void gate_pass_if(struct gate_program *program, u32 value)
{
	gate_op(program, BPF_JMP | BPF_JEQ, value, 0, 1);
	gate_op(program, BPF_RET, TC_ACT_OK, 0, 0);
}

static void gate_stop_unless(struct gate_program *program, u32 value)
{
	gate_op(program, BPF_JMP | BPF_JEQ, value, 1, 0);
	gate_op(program, BPF_RET, TC_ACT_STOLEN, 0, 0);
}

static void gate_compile(struct gate_program *program, const struct core_gate_rules *rules)
{
	enum { TYPE = 12, PROTOCOL = 23, SOURCE = 26, ARP_SOURCE = 28, PORTS = 34 };

	gate_op(program, BPF_LD | BPF_H | BPF_ABS, TYPE, 0, 0);
	gate_op(program, BPF_JMP | BPF_JEQ, ETH_P_ARP, 0, 2);
	gate_op(program, BPF_LD | BPF_W | BPF_ABS, ARP_SOURCE, 0, 0);
	gate_op(program, BPF_JMP | BPF_JA, 3, 0, 0);
	gate_stop_unless(program, ETH_P_IP);
	gate_op(program, BPF_LD | BPF_W | BPF_ABS, SOURCE, 0, 0);
	for (u16 i = 0; i < rules->address_count; i++) {
		u32 address;

		memcpy(&address, rules->address[i].bytes, sizeof(address));
		gate_op(program, BPF_JMP | BPF_JEQ, ntohl(address), rules->address_count - i, 0);
	}
	gate_op(program, BPF_RET, TC_ACT_STOLEN, 0, 0);
	gate_op(program, BPF_LD | BPF_H | BPF_ABS, TYPE, 0, 0);
	gate_pass_if(program, ETH_P_ARP);
	gate_op(program, BPF_LD | BPF_B | BPF_ABS, PROTOCOL, 0, 0);
	gate_op(program, BPF_JMP | BPF_JEQ, IPPROTO_UDP, 0, 4);
	gate_op(program, BPF_LD | BPF_H | BPF_ABS, PORTS + 2, 0, 0);
	gate_pass_if(program, CORE_PORT_DEFAULT);
	gate_op(program, BPF_RET, TC_ACT_STOLEN, 0, 0);
	gate_stop_unless(program, IPPROTO_TCP);
	for (u32 at = PORTS; at <= PORTS + 2; at += 2) {
		gate_op(program, BPF_LD | BPF_H | BPF_ABS, at, 0, 0);
		for (u16 i = 0; i < rules->port_count; i++)
			gate_pass_if(program, rules->port[i]);
	}
	gate_pass_if(program, rules->server_port);
	gate_op(program, BPF_RET, TC_ACT_STOLEN, 0, 0);
}

static int gate_request(u16 type, u32 link, const struct gate_program *program)
{
	u32 buffer[1024] = { 0 };
	struct nlmsghdr *request = mnl_nlmsg_put_header(buffer);
	struct tcmsg *head = mnl_nlmsg_put_extra_header(request, sizeof(*head));
	bool qdisc = type == RTM_NEWQDISC;
	struct nlattr *options;

	request->nlmsg_type = type;
	request->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK;
	request->nlmsg_flags |= type == RTM_DELTFILTER ? 0 : NLM_F_CREATE | NLM_F_EXCL;
	head->tcm_ifindex = (int)link;
	head->tcm_handle = qdisc ? TC_H_MAKE(TC_H_CLSACT, 0) : 0;
	head->tcm_parent = qdisc ? TC_H_CLSACT : TC_H_MAKE(TC_H_CLSACT, TC_H_MIN_EGRESS);
	head->tcm_info = qdisc ? 0 : TC_H_MAKE(1 << 16, htons(ETH_P_ALL));
	mnl_attr_put_strz(request, TCA_KIND, qdisc ? "clsact" : "bpf");
	if (type == RTM_NEWTFILTER) {
		options = mnl_attr_nest_start(request, TCA_OPTIONS);
		mnl_attr_put_u16(request, TCA_BPF_OPS_LEN, program->count);
		mnl_attr_put(request, TCA_BPF_OPS, program->count * sizeof(*program->op),
			     program->op);
		mnl_attr_put_u32(request, TCA_BPF_FLAGS, TCA_BPF_FLAG_ACT_DIRECT);
		mnl_attr_nest_end(request, options);
	}
	return nl_route_run(request, NULL, NULL);
}

/* Return: true if it has succeeded on all links. */
static bool gates_request(u16 type, const struct core_gate_rules *rules)
{
	struct gate_program program = { 0 };
	bool done = true;

	gate_compile(&program, rules);
	for (char name[] = "eth0"; name[3] < '0' + GATE_LINKS; name[3]++) {
		u32 link = if_nametoindex(name);

		done &= !link || !gate_request(type, link, &program);
	}
	return done;
}

/* A thread, because the RTNL may keep it waiting. Outside of a container no gate ever shuts. */
static void *gates_run(void *arg)
{
	bool in_container = !access(LAB_TOC, F_OK), wanted, done;
	struct nl *nl = arg;

	if (in_container)
		gates_request(RTM_NEWQDISC, &nl->rules);
	for (;; poll(NULL, 0, FAKE_TICK_MS)) {
		shared_lock();
		wanted = core_isolation_advance(nl->core, base_clock_ns());
		shared_unlock();
		if (wanted == gate_is_closed || !in_container)
			continue;
		done = gates_request(wanted ? RTM_NEWTFILTER : RTM_DELTFILTER, &nl->rules);
		gate_is_closed = wanted;
		if (!done || !wanted)
			continue;
		shared_lock();
		core_isolation_confirm(nl->core, base_clock_ns());
		shared_unlock();
	}
	return NULL;
}

static void gates_start(struct nl *nl)
{
	static bool started;
	pthread_t thread;

	if (!started && nl->rules.address_count)
		started = !pthread_create(&thread, NULL, gates_run, nl);
}

#endif
