// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_resolver.h"

#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "cmcld_aside.h"
#include "cmcld_log.h"

#define PAUSE_NS	(10 * BASE_NS_PER_S)
#define NAME_MAX_BYTES	256

struct cmcld_resolver {
	struct cmcld_aside aside;
	struct cmcld_resolver_config config;
	char name[CMCLD_RESOLVER_NAMES][NAME_MAX_BYTES];
	int fd;				/* eventfd: @address is news */
	/* With the lock. */
	bool up;
	unsigned int count;		/* 0: taken */
	struct net_address address[NET_QS_ADDRESSES_MAX];
	/* The thread's. */
	bool answered;
	bool failing;
};

/* With ipv6.disable the file is missing, and with the sysctl disable_ipv6 it is empty. */
static bool has_ipv6(void)
{
	FILE *file = fopen("/proc/net/if_inet6", "re");
	bool has = file && fgetc(file) != EOF;

	if (file)
		fclose(file);
	return has;
}

static int system_lookup(const char *name, u16 port, struct net_address *out, unsigned int max,
			 const char **why)
{
	const struct addrinfo hints = { .ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM };
	struct addrinfo *list, *info;
	unsigned int count = 0;
	char service[8];
	int err;

	snprintf(service, sizeof(service), "%u", port);
	err = getaddrinfo(name, service, &hints, &list);
	if (err) {
		*why = gai_strerror(err);
		return -EHOSTUNREACH;
	}
	for (info = list; info && count < max; info = info->ai_next) {
		/* It would be listed as down for good. Usable addresses come first. */
		if (count && info->ai_family == AF_INET6 && !has_ipv6())
			continue;
		memset(&out[count], 0, sizeof(out[count]));
		memcpy(&out[count].storage, info->ai_addr, info->ai_addrlen);
		out[count++].size = info->ai_addrlen;
	}
	freeaddrinfo(list);
	return (int)count;
}

/* All names: half an answer would take away what the other name stands for. */
static unsigned int lookup_all(struct cmcld_resolver *resolver, struct net_address *out,
			       const char **name, const char **why)
{
	unsigned int i, count = 0;
	int got;

	for (i = 0; i < CMCLD_RESOLVER_NAMES; i++) {
		*name = resolver->name[i];
		if (!**name)
			continue;
		got = resolver->config.lookup(*name, resolver->config.port, out + count,
					      NET_QS_ADDRESSES_MAX - count, why);
		if (got < 0)
			return 0;
		count += (unsigned int)got;
	}
	return count;
}

/* With the lock; after the end there is no log. */
static void report(struct cmcld_resolver *resolver, bool found, const char *name,
		   const char *why)
{
	if (resolver->aside.ended || resolver->failing == !found)
		return;
	resolver->failing = !found;
	if (found)
		cmcld_log(LOG_NOTICE, "The address of the quorum server can be looked up again");
	else
		cmcld_log(LOG_WARNING, "The address of quorum server %s cannot be looked up: %s. "
			  "The one that tocsin apply found is used meanwhile; enter it in "
			  "/etc/hosts.", name, why);
}

static u64 look_up(struct cmcld_aside *aside)
{
	struct cmcld_resolver *resolver = (struct cmcld_resolver *)aside;
	struct net_address address[NET_QS_ADDRESSES_MAX];
	const char *name = "", *why = "no address";
	unsigned int count;
	bool needed;

	pthread_mutex_lock(&aside->lock);
	needed = !resolver->answered || !resolver->up;
	pthread_mutex_unlock(&aside->lock);
	if (!needed)
		return resolver->config.pause_ns;
	count = lookup_all(resolver, address, &name, &why);
	pthread_mutex_lock(&aside->lock);
	report(resolver, count > 0, name, why);
	if (count) {
		resolver->answered = true;
		resolver->count = count;
		memcpy(resolver->address, address, count * sizeof(address[0]));
		eventfd_write(resolver->fd, 1);
	}
	pthread_mutex_unlock(&aside->lock);
	return resolver->config.pause_ns;
}

static void release(struct cmcld_aside *aside)
{
	struct cmcld_resolver *resolver = (struct cmcld_resolver *)aside;

	if (resolver->fd >= 0)
		close(resolver->fd);
	free(resolver);
}

int cmcld_resolver_create(const struct cmcld_resolver_config *config,
			  struct cmcld_resolver **out)
{
	struct cmcld_resolver *resolver = calloc(1, sizeof(*resolver));
	int i, err;

	if (!resolver)
		return -ENOMEM;
	resolver->config = *config;
	for (i = 0; i < CMCLD_RESOLVER_NAMES; i++)
		base_str_print(resolver->name[i], NAME_MAX_BYTES, "%s",
			       config->name[i] ? config->name[i] : "");
	if (!config->lookup)
		resolver->config.lookup = system_lookup;
	if (!config->pause_ns)
		resolver->config.pause_ns = PAUSE_NS;
	resolver->aside.work = look_up;
	resolver->aside.release = release;
	resolver->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	err = resolver->fd < 0 ? -errno : cmcld_aside_start(&resolver->aside, "cmcld-resolver");
	if (err)
		release(&resolver->aside);
	else
		*out = resolver;
	return err;
}

void cmcld_resolver_destroy(struct cmcld_resolver *resolver)
{
	cmcld_aside_end(resolver ? &resolver->aside : NULL);
}

int cmcld_resolver_fd(const struct cmcld_resolver *resolver)
{
	return resolver->fd;
}

unsigned int cmcld_resolver_take(struct cmcld_resolver *resolver,
				 struct net_address out[NET_QS_ADDRESSES_MAX])
{
	unsigned int count;
	eventfd_t times;

	eventfd_read(resolver->fd, &times);
	pthread_mutex_lock(&resolver->aside.lock);
	count = resolver->count;
	memcpy(out, resolver->address, count * sizeof(out[0]));
	resolver->count = 0;
	pthread_mutex_unlock(&resolver->aside.lock);
	return count;
}

void cmcld_resolver_up(struct cmcld_resolver *resolver, bool up)
{
	pthread_mutex_lock(&resolver->aside.lock);
	resolver->up = up;
	pthread_mutex_unlock(&resolver->aside.lock);
}
