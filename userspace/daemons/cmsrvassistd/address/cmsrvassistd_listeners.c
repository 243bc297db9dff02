// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_listeners.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_senders.h"

#include <base/base_json.h>
#include <conf/conf_address.h>
#include <ip/tcp_sockets.h>

#define NAMED_MAX	3

/*
 * @cgroups: the ids of the package's cgroups
 * @named: one listener for each of the first ports
 * @probed: the package's listener on @probed_port, which the probe does not reach
 */
struct listeners {
	json_t *cgroups;
	u16 probed_port;
	struct tcp_socket named[NAMED_MAX], probed;
	unsigned int count;
	bool more;
};

static void cgroup_add(void *cgroups, u64 id)
{
	json_array_append_new(cgroups, json_integer((json_int_t)id));
}

static bool tree_add(const char *cgroup, void *cgroups)
{
	assist_cgroup_ids(cgroup, cgroup_add, cgroups);
	return true;
}

static bool is_of_package(const struct listeners *listeners, const struct tcp_socket *socket)
{
	const json_t *id;
	size_t at;

	json_array_foreach(listeners->cgroups, at, id)
		if ((u64)json_integer_value(id) == socket->cgroup)
			return true;
	return false;
}

static void listener_add(void *arg, const struct tcp_socket *socket)
{
	struct listeners *listeners = arg;

	if (!is_of_package(listeners, socket))
		return;
	if (socket->local_port == listeners->probed_port)
		listeners->probed = *socket;
	for (unsigned int i = 0; i < listeners->count; i++)
		if (listeners->named[i].local_port == socket->local_port)
			return;
	if (listeners->count < NAMED_MAX)
		listeners->named[listeners->count++] = *socket;
	else
		listeners->more = true;
}

static void endpoint_append(const struct tcp_socket *socket, const char *before, char *text,
			    size_t size)
{
	char address[CONF_ADDRESS_TEXT_MAX];
	bool six = socket->local.family == 6;
	size_t used = strlen(text);

	conf_address_print(&socket->local, address);
	base_str_print(text + used, size - used, "%s%s%s%s:%u", before, six ? "[" : "", address,
		       six ? "]" : "", socket->local_port);
}

void assistd_listeners_describe(const struct assistd_package *package, u16 probed_port, char *text,
				size_t size)
{
	json_auto_t *cgroups = json_array();
	struct listeners listeners = { .cgroups = cgroups, .probed_port = probed_port };
	size_t used;

	*text = 0;
	assistd_senders_visit(package, tree_add, cgroups);
	if (tcp_sockets_visit(true, listener_add, &listeners))
		return;
	if (listeners.probed.local_port) {
		endpoint_append(&listeners.probed, "the package has that port open on ", text,
				size);
		return;
	}
	if (!listeners.count) {
		base_str_print(text, size, "no process of the package listens on a TCP port of "
			       "this node");
		return;
	}
	for (unsigned int i = 0; i < listeners.count; i++)
		endpoint_append(&listeners.named[i], i ? ", " : "the package listens on ", text,
				size);
	used = strlen(text);
	base_str_print(text + used, size - used, "%s, but not on port %u",
		       listeners.more ? " and others" : "", probed_port);
}
