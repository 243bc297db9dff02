// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_host.h"
#include "cmd.h"
#include "cmd_host_fence.h"

#include <ctype.h>
#include <netdb.h>
#include <base/base.h>
#include <base/base_option.h>
#include <conf/conf_lun.h>
#include <unistd.h>

#define KNOCK_S	5

/* The first character is never '-', which ssh would take for an option. */
static bool is_name(const char *text, size_t length, size_t max, const char *more)
{
	for (size_t i = 0; i < length; i++)
		if (!isalnum((unsigned char)text[i]) && (!i || !strchr(more, text[i])))
			return false;
	return length && length <= max;
}

static int read_host(struct cmd_host *host, const char *text, size_t length)
{
	const char *number = text + length + 1;
	struct conf_address address;

	base_str_print(host->name, sizeof(host->name), "%.*s", (int)length, text);
	host->given = text[length] != '\0';
	if (!host->given)
		return 0;
	if (conf_address_parse(number, strlen(number), &address) || address.prefix_len)
		return cmd_usage_error("%s: '%.60s' is not an IP address", host->name, number);
	conf_address_print(&address, host->address);
	return 0;
}

static int add_node(struct cmd_hosts *hosts, const char *text, size_t length)
{
	if (!is_name(text, length, CONF_NAME_MAX, "-_"))
		return cmd_usage_error("-n '%.60s': a node's name is its host name without domain: "
				       "up to %d letters, digits, - and _", text, CONF_NAME_MAX);
	if (hosts->count == CONF_NODES_MAX)
		return cmd_usage_error("a cluster has up to %d nodes", CONF_NODES_MAX);
	for (unsigned int i = 0; i < hosts->count; i++)
		if (!strncasecmp(hosts->node[i].name, text, length) && !hosts->node[i].name[length])
			return cmd_usage_error("node %s is named twice", hosts->node[i].name);
	return read_host(&hosts->node[hosts->count++], text, length);
}

static int add_lock_lun(struct cmd_hosts *hosts, const char *text)
{
	const char **own = hosts->count ? &hosts->node[hosts->count - 1].lock_lun :
					  &hosts->lock_lun;

	if (text[0] != '/' || !is_name(text + 1, strlen(text + 1), CONF_LUN_PATH_LONGEST - 1,
				       "/-_.:+@,="))
		return cmd_usage_error("-L '%.60s' is not the path of a device", text);
	if (*own)
		return cmd_usage_error("-L is given twice; a cluster has one lock LUN");
	*own = text;
	hosts->lock_lun = hosts->lock_lun ?: text;
	return 0;
}

const char *cmd_hosts_lock_lun(const struct cmd_hosts *hosts, unsigned int node)
{
	return hosts->node[node].lock_lun ?: hosts->lock_lun;
}

int cmd_hosts_option(struct cmd_hosts *hosts, int option, const char *text)
{
	size_t length = strcspn(text, "=");

	if (option >= CMD_FENCE_AGENT)
		return cmd_fence_option(hosts, option, text);
	if (option == 'n')
		return add_node(hosts, text, length);
	if (option == 'L')
		return add_lock_lun(hosts, text);
	if (option == 'c') {
		hosts->cluster = text;
		if (is_name(text, strlen(text), CONF_NAME_MAX, "-_."))
			return 0;
		return cmd_usage_error("-c '%.60s': up to %d letters, digits, . - and _ are "
				       "allowed", text, CONF_NAME_MAX);
	}
	if (hosts->server.name[0])
		return cmd_usage_error("-q is given twice; a cluster has one quorum server");
	if (!is_name(text, length, CMD_HOST_MAX, "-_.:"))
		return cmd_usage_error("-q '%.60s' is not a host name or address", text);
	return read_host(&hosts->server, text, length);
}

int cmd_hosts_check(const struct cmd_hosts *hosts)
{
	if (hosts->server.name[0] && hosts->lock_lun)
		return cmd_usage_error("-q and -L exclude each other");
	if (hosts->lock_lun && hosts->count > CONF_LUN_NODE_ID_MAX)
		return cmd_usage_error("a lock LUN serves up to %d nodes; use -q HOST",
				       CONF_LUN_NODE_ID_MAX);
	for (unsigned int i = 0; i < hosts->count; i++)
		if (!strcasecmp(hosts->node[i].name, hosts->server.name))
			return cmd_usage_error("node %s cannot be the quorum server of its own "
					       "cluster", hosts->server.name);
	return 0;
}

bool cmd_host_is_local(const struct cmd_host *host)
{
	return !strcmp(host->name, base_host_name());
}

/* Return: a connected socket, or -errno. */
static int connect_to(const struct cmd_host *host, int type, u16 port)
{
	struct addrinfo hints = { .ai_flags = AI_NUMERICHOST, .ai_socktype = type }, *found;
	struct timeval wait = { .tv_sec = KNOCK_S };
	char service[8];
	int fd, err = 0;

	base_str_print(service, sizeof(service), "%u", port);
	if (getaddrinfo(host->address, service, &hints, &found))
		return -EINVAL;
	fd = socket(found->ai_family, type | SOCK_CLOEXEC, 0);
	if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof(wait)) ||
	    connect(fd, found->ai_addr, found->ai_addrlen))
		err = errno == EINPROGRESS ? -ETIMEDOUT : -errno;
	freeaddrinfo(found);
	if (err && fd >= 0)
		close(fd);
	return err ? err : fd;
}

int cmd_host_knock(const struct cmd_host *host, u16 port)
{
	int fd = connect_to(host, SOCK_STREAM, port);

	if (fd < 0)
		return fd;
	close(fd);
	return 0;
}

/* Connecting a datagram socket chooses a route and sends nothing. */
static void find_source(struct cmd_host *local, const struct cmd_host *other)
{
	int fd = connect_to(other, SOCK_DGRAM, CONF_CLCONFD_PORT);
	struct sockaddr_storage source;
	socklen_t size = sizeof(source);

	if (fd < 0)
		return;
	if (!getsockname(fd, (struct sockaddr *)&source, &size))
		getnameinfo((struct sockaddr *)&source, size, local->address,
			    sizeof(local->address), NULL, 0, NI_NUMERICHOST);
	close(fd);
}

static int resolve(struct cmd_host *host)
{
	struct addrinfo hints = { .ai_socktype = SOCK_STREAM }, *found;
	const struct addrinfo *best;
	int err;

	if (host->address[0])
		return 0;
	err = getaddrinfo(host->name, NULL, &hints, &found);
	if (err)
		return cmd_error("%s: %s; enter it in /etc/hosts, or write %s=ADDRESS", host->name,
				 gai_strerror(err), host->name);
	best = found;
	for (const struct addrinfo *at = found; at; at = at->ai_next)
		if (at->ai_family == AF_INET && best->ai_family != AF_INET)
			best = at;
	getnameinfo(best->ai_addr, best->ai_addrlen, host->address, sizeof(host->address), NULL, 0,
		    NI_NUMERICHOST);
	freeaddrinfo(found);
	return 0;
}

int cmd_hosts_resolve(struct cmd_hosts *hosts)
{
	int code = hosts->server.name[0] ? resolve(&hosts->server) : 0;
	struct cmd_host *local = NULL;

	for (unsigned int i = 0; i < hosts->count; i++) {
		if (cmd_host_is_local(&hosts->node[i]))
			local = &hosts->node[i];
		else if (resolve(&hosts->node[i]))
			code = CMD_FAILED;
	}
	for (unsigned int i = 0; local && !local->address[0] && i < hosts->count; i++)
		if (&hosts->node[i] != local)
			find_source(local, &hosts->node[i]);
	return code;
}
