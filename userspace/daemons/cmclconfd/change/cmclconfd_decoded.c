// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_decoded.h"

#include <pthread.h>
#include <stdlib.h>
#include <base/base.h>
#include <conf/conf_binary.h>

/* A change needs the installed configuration and the new one. */
#define IDLE_MAX	2
#define IDLE_NS		(5 * BASE_NS_PER_S)

struct decoded {
	struct conf conf;	/* first: its address is that of the whole */
	struct decoded *next;
	unsigned int users;
	u64 used_ns;
	size_t size;
	u8 data[];
};

/* The list begins with the one that was asked for last. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct decoded *list;

static void sweep(void)
{
	unsigned int idle = 0;

	for (struct decoded **at = &list, *each; (each = *at); ) {
		if (each->users ||
		    (++idle <= IDLE_MAX && base_clock_ns() - each->used_ns < IDLE_NS)) {
			at = &each->next;
		} else {
			*at = each->next;
			free(each);
		}
	}
}

/* Take the configuration with these bytes out of the list, or decode them. */
static struct decoded *take(const void *data, size_t size, const char **reason)
{
	struct decoded *found;

	for (struct decoded **at = &list; (found = *at); at = &found->next) {
		if (found->size == size && !memcmp(found->data, data, size)) {
			*at = found->next;
			return found;
		}
	}
	*reason = "out of memory";
	found = malloc(sizeof(*found) + size);
	if (!found || conf_decode(&found->conf, data, size, reason)) {
		free(found);
		return NULL;
	}
	found->users = 0;
	found->size = size;
	memcpy(found->data, data, size);
	return found;
}

const struct conf *clconfd_conf_decode(const void *data, size_t size, const char **reason)
{
	struct decoded *found;

	pthread_mutex_lock(&lock);
	found = take(data, size, reason);
	if (found) {
		found->users++;
		found->next = list;
		list = found;
	}
	pthread_mutex_unlock(&lock);
	return found ? &found->conf : NULL;
}

void clconfd_conf_put(const struct conf *const *conf)
{
	struct decoded *decoded = (struct decoded *)*conf;

	if (!decoded)
		return;
	pthread_mutex_lock(&lock);
	decoded->users--;
	decoded->used_ns = base_clock_ns();
	sweep();
	pthread_mutex_unlock(&lock);
}

void clconfd_conf_sweep(void)
{
	pthread_mutex_lock(&lock);
	sweep();
	pthread_mutex_unlock(&lock);
}
