// SPDX-License-Identifier: GPL-2.0-or-later
/* The node's addresses, and the devices that lead around the gates. */
#include "gates_private.h"

#include <netinet/in.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <conf/conf_address.h>
#include <ip/nl_route.h>
#include <net/net.h>
#include <nl/nl.h>

#include "names.h"

#define FILE_MAX	(64 * 1024)
#define RDMA_REMEDY	"unload and blacklist its RDMA driver"

glob_t gates_glob(const char *format, ...)
{
	char pattern[BASE_PATH_MAX];
	glob_t found = { 0 };
	va_list args;

	va_start(args, format);
	vsnprintf(pattern, sizeof(pattern), format, args);
	va_end(args);
	glob(pattern, GLOB_NOESCAPE, NULL, &found);
	return found;
}

char *gates_read(const char *directory, const char *name)
{
	char path[BASE_PATH_MAX], *text;

	base_str_print(path, sizeof(path), "%s/%s", directory, name);
	return base_file_read(path, FILE_MAX, &text) < 0 ? NULL : text;
}

u64 gates_number(const char *directory, const char *name)
{
	char *text = gates_read(directory, name);
	u64 number = text ? strtoull(text, NULL, 10) : 0;

	free(text);
	return number;
}

/* ---- addresses ---- */

/* Connecting a datagram socket chooses a route, and sends nothing. */
static struct conf_address source_towards(const struct conf_address *server)
{
	struct sockaddr_in6 six = { .sin6_family = AF_INET6, .sin6_port = htons(NET_PORT_QS) };
	struct sockaddr_in four = { .sin_family = AF_INET, .sin_port = htons(NET_PORT_QS) };
	bool is_six = server->family == 6;
	struct sockaddr *address = is_six ? (void *)&six : (void *)&four;
	void *bytes = is_six ? (void *)&six.sin6_addr : (void *)&four.sin_addr;
	socklen_t size = is_six ? sizeof(six) : sizeof(four);
	struct conf_address source = { 0 };
	int fd = server->family ? socket(address->sa_family, SOCK_DGRAM | SOCK_CLOEXEC, 0) : -1;

	if (fd < 0)
		return source;
	memcpy(bytes, server->byte, is_six ? 16 : 4);
	if (!connect(fd, address, size) && !getsockname(fd, address, &size)) {
		source.family = server->family;
		memcpy(source.byte, bytes, is_six ? 16 : 4);
	}
	close(fd);
	return source;
}

/* A relocatable address has the longest prefix, and never comes from DHCP. */
static bool is_needed(const struct nl_route_address *own, const struct gates_plan *plan,
		      const struct conf_address source[2])
{
	const struct conf_address *address = &own->address;
	struct core_gate_rules rules = plan->rules;

	if (gates_address_add(&rules, address) && rules.address_count == plan->rules.address_count)
		return true;
	return (address->prefix_len != (address->family == 6 ? 128 : 32) || !own->assigned) &&
	       (conf_address_same(address, &source[0]) || conf_address_same(address, &source[1]));
}

static bool is_link_local(const struct conf_address *address)
{
	return address->family == 6 && address->byte[0] == 0xfe && address->byte[1] == 0x80;
}

static void addresses_survey(struct gates_survey *survey, const struct gates_plan *plan,
			     const struct conf_address source[2])
{
	struct nl_route_address *all = NULL;
	int count = nl_route_addresses(&all);
	bool fits = true;

	memcpy(&survey->rules, &plan->rules, sizeof(plan->rules));
	for (int i = 0; i < count; i++) {
		if (!is_needed(&all[i], plan, source))
			continue;
		fits &= gates_address_add(&survey->rules, &all[i].address);
		for (int k = 0; k < count && all[i].address.family == 6; k++)
			if (all[k].link == all[i].link && is_link_local(&all[k].address))
				fits &= gates_address_add(&survey->rules, &all[k].address);
	}
	free(all);
	if (!fits)
		gates_object(survey, "it has too many stationary addresses");
}

/* ---- devices ---- */

static void switches_seek(struct gates_survey *survey, const char *root)
{
	glob_t ports = gates_glob("%s/sys/class/net/*/brport", root);

	for (size_t i = 0; i < ports.gl_pathc; i++) {
		char *id = gates_read(ports.gl_pathv[i], "../phys_switch_id");

		*strrchr(ports.gl_pathv[i], '/') = '\0';
		if (id)
			gates_object(survey, "%s: the adapter may forward frames by itself; take "
				     "it out of the bridge", basename(ports.gl_pathv[i]));
		free(id);
	}
	globfree(&ports);
}

static void class_seek(struct gates_survey *survey, const char *root, const char *class,
		       const char *what)
{
	glob_t found = gates_glob("%s/sys/class/%s/*", root, class);

	if (found.gl_pathc)
		gates_object(survey, "%s/%s: %s can bypass the gates; unload and blacklist its "
			     "driver", class, basename(found.gl_pathv[0]), what);
	globfree(&found);
}

/* A module that has gates for RDMA devices reports their users itself. */
static void rdma_seek(struct gates_survey *survey, const char *root)
{
	glob_t found = gates_glob("%s/sys/class/infiniband/*", root);

	if (found.gl_pathc && !gates_number(root, "sys/module/tocsin/parameters/rdma_gate"))
		gates_object(survey, "infiniband/%s: RDMA can bypass the gates; boot with the "
			     "current tocsin.ko and the kernel's own ib_core, or " RDMA_REMEDY,
			     basename(found.gl_pathv[0]));
	globfree(&found);
}

void gates_survey_run(struct gates_survey *survey, const struct gates_plan *plan, const char *root)
{
	const struct conf_address source[2] = {
		source_towards(&plan->server[0]), source_towards(&plan->server[1]),
	};

	memset(survey, 0, sizeof(*survey));
	gates_object(survey, "%s", plan->obstacle);
	addresses_survey(survey, plan, source);
	gates_disks_survey(survey, plan, root);
	switches_seek(survey, root);
	rdma_seek(survey, root);
	class_seek(survey, root, "vfio", "a device that is passed through");
	class_seek(survey, root, "vfio-dev", "a device that is passed through");
	class_seek(survey, root, "uio", "a driver in user space");
	survey->unsafe = *survey->obstacle;
	gates_tunnels_survey(survey, plan, source, root);
}

/* ---- the module's obstacles ---- */

static const char *remedy_of(enum core_obstacle obstacle)
{
	static const char *const remedies[] = {
		[CORE_OBSTACLE_KERNEL] = "; boot a newer kernel",
		[CORE_OBSTACLE_MEMORY] = "; reboot the node",
		[CORE_OBSTACLE_LINK_TYPE] = "; set the interface down",
		[CORE_OBSTACLE_XDP] = "; remove the XDP program or socket",
		[CORE_OBSTACLE_TC] = "; delete the filter",
		[CORE_OBSTACLE_NETWORK_DISK] = "; use a local disk",
		[CORE_OBSTACLE_DEAD_LINK] = "; connect it, or set it down",
		[CORE_OBSTACLE_UNTRIED] = "; set the interface up",
		[CORE_OBSTACLE_RDMA_USED] = "; stop the users that \"rdma resource show ctx\" and "
					    "\"rdma resource show qp\" list",
		[CORE_OBSTACLE_RDMA_DRIVER] = "; " RDMA_REMEDY,
	};

	return obstacle < sizeof(remedies) / sizeof(*remedies) ? remedies[obstacle] ?: "" : "";
}

void gates_module_explain(const struct nl_status *status, char why[GATES_WHY_MAX])
{
	/* In the place of a device, the module then names a process as NAME[PID]. */
	if (status->obstacle == CORE_OBSTACLE_KERNEL && strchr(status->obstacle_device, '['))
		base_str_print(why, GATES_WHY_MAX, "%s: a packet socket with PACKET_QDISC_BYPASS "
			       "can bypass the gate on this kernel; stop that program",
			       status->obstacle_device);
	else if (status->obstacle && (status->obstacle < CORE_OBSTACLE_CPUS ||
				      status->obstacle > CORE_OBSTACLE_REQUESTS))
		base_str_print(why, GATES_WHY_MAX, "%s%s%s%s", status->obstacle_device,
			       *status->obstacle_device ? ": " : "",
			       core_obstacle_reason(status->obstacle), remedy_of(status->obstacle));
}

/* Its finding about disks is for the configuration that ran last, not for the one in question. */
static void module_ask(char why[GATES_WHY_MAX])
{
	struct nl_status status;
	struct nl *nl;
	int err;

	if (nl_open(&nl))
		return;
	err = nl_status_get(nl, &status);
	nl_close(nl);
	if (!err && status.obstacle != CORE_OBSTACLE_NETWORK_DISK)
		gates_module_explain(&status, why);
}

bool gates_obstacle_find(const struct conf *conf, const struct conf_node *self,
			 char why[GATES_WHY_MAX])
{
	struct gates_survey survey = { .obstacle = "there is no memory for the check" };
	struct gates_plan *plan = calloc(1, sizeof(*plan));

	/* The request loads the module, whose parameter the survey reads. */
	*why = '\0';
	module_ask(why);
	if (plan && conf)
		gates_plan_fill(plan, conf, self);
	if (plan)
		gates_survey_run(&survey, plan, "");
	free(plan);
	if (*survey.obstacle)
		memcpy(why, survey.obstacle, GATES_WHY_MAX);
	return *why;
}

bool gates_hung_task_panics(u64 timeout_ns)
{
	u64 limit_s = gates_number("/proc/sys/kernel", "hung_task_timeout_secs");

	return gates_number("/proc/sys/kernel", "hung_task_panic") && limit_s &&
	       limit_s <= timeout_ns / BASE_NS_PER_S;
}
