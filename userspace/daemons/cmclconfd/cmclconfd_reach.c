// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_reach.h"

#include <poll.h>
#include <pthread.h>
#include <unistd.h>

#include <base/base_json.h>

/* The head start of each address, so that a sound network sees one connection only. */
#define STAGGER_NS	(20 * BASE_NS_PER_MS)
#define UNKNOWN_NS	(2200 * BASE_NS_PER_MS)
/* A command asks in several rounds. After a wait in vain, the next ones only look briefly. */
#define BRIEF_NS	(150 * BASE_NS_PER_MS)
#define SILENT_NS	(3 * BASE_NS_PER_S)
/* How long cmcld is waited for, and how long its answer is used. */
#define PRESENCE_NS	(300 * BASE_NS_PER_MS)

static_assert(CLCONFD_ADDRESSES_MAX <= 32, "a set of addresses is a u32");

/* @next: the address to start next, at @next_ns; @error, @which: of the last one that has ended */
struct race {
	const struct clconfd_call *call;
	struct pollfd socket[CLCONFD_ADDRESSES_MAX];
	unsigned int next, open, which;
	u64 next_ns;
	u32 left_out;
	u16 port;
	int error;
};

/* By address: until when it counts as silent. */
static json_t *silent;
static pthread_mutex_t silent_lock = PTHREAD_MUTEX_INITIALIZER;

enum clconfd_presence clconfd_reach_presence(const struct clconfd *daemon, const char *node)
{
	static const struct ipc_call call = { .op = "ping", .timeout_ns = PRESENCE_NS };
	static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
	static json_t *reply;
	static u64 until_ns;
	enum clconfd_presence presence;
	const json_t *present;

	pthread_mutex_lock(&lock);
	if (base_clock_ns() >= until_ns) {
		json_decref(reply);
		reply = NULL;
		ipc_call_path(clconfd_run(daemon, "cmcld.sock"), &call, &reply);
		until_ns = base_clock_ns() + PRESENCE_NS;
	}
	present = json_object_get(json_object_get(reply, "present"), node);
	presence = !present ? CLCONFD_UNKNOWN :
		   json_is_true(present) ? CLCONFD_PRESENT : CLCONFD_ABSENT;
	pthread_mutex_unlock(&lock);
	return presence;
}

static bool was_silent(const struct clconfd_call *call)
{
	u64 now_ns = base_clock_ns();
	bool all = true;

	pthread_mutex_lock(&silent_lock);
	for (unsigned int i = 0; i < call->address_count; i++)
		all &= (u64)base_json_int(silent, call->address[i]) > now_ns;
	pthread_mutex_unlock(&silent_lock);
	return all;
}

static void silent_set(const struct clconfd_call *call, bool is)
{
	json_int_t until_ns = (json_int_t)(base_clock_ns() + SILENT_NS);

	pthread_mutex_lock(&silent_lock);
	silent = silent ?: json_object();
	for (unsigned int i = 0; i < call->address_count; i++) {
		if (is)
			utf8_object_set_new(silent, call->address[i], json_integer(until_ns));
		else
			json_object_del(silent, call->address[i]);
	}
	pthread_mutex_unlock(&silent_lock);
}

/* A refusal says most: the node is there. */
static void attempt_fail(struct race *race, unsigned int at, int error)
{
	if (race->error != -ECONNREFUSED) {
		race->error = error;
		race->which = at;
	}
	race->next_ns = 0;
	if (race->socket[at].fd < 0)
		return;
	close(race->socket[at].fd);
	race->socket[at].fd = -1;
	race->open--;
}

static int connect_from(const char *source, const struct net_address *to)
{
	struct net_address from;
	int fd, err = net_address_parse(source, 0, &from);

	if (err)
		return err;
	fd = socket(to->storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -errno;
	if (!bind(fd, (const void *)&from.storage, from.size) &&
	    (!connect(fd, (const void *)&to->storage, to->size) || errno == EINPROGRESS))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

static void attempt_start(struct race *race)
{
	unsigned int at = race->next++;
	struct net_address to;
	int fd;

	race->socket[at] = (struct pollfd){ .fd = -1, .events = POLLOUT };
	if (race->left_out >> at & 1 || net_address_parse(race->call->address[at], race->port, &to))
		return;
	fd = race->call->source ? connect_from(race->call->source, &to) : net_call_connect(&to);
	if (fd < 0) {
		attempt_fail(race, at, fd);
		return;
	}
	race->socket[at].fd = fd;
	race->open++;
	race->next_ns = base_clock_ns() + STAGGER_NS;
}

/* Return: a connected socket, which has left the race; or -1. */
static int winner_take(struct race *race)
{
	for (unsigned int at = 0; at < race->next; at++) {
		int fd = race->socket[at].fd, error = 0;
		socklen_t size = sizeof(error);

		if (!race->socket[at].revents)
			continue;
		if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) < 0)
			error = errno;
		if (!error) {
			race->socket[at].fd = -1;
			race->which = at;
			return fd;
		}
		attempt_fail(race, at, -error);
	}
	return -1;
}

/* Every address is started and looked at, even if this thread gets its turn only after @end_ns. */
static int race_run(struct race *race, u64 end_ns)
{
	for (;;) {
		u64 now_ns = base_clock_ns(), until_ns;
		bool more = race->next < race->call->address_count;
		int fd = -1, wait_ms;

		if (!more && !race->open)
			return -1;
		until_ns = more || race->next_ns > end_ns ? race->next_ns : end_ns;
		wait_ms = until_ns > now_ns ? (int)((until_ns - now_ns) / BASE_NS_PER_MS) + 1 : 0;
		if (poll(race->socket, race->next, wait_ms) > 0)
			fd = winner_take(race);
		if (fd >= 0 || (!more && !wait_ms))
			return fd;
		if (!wait_ms)
			attempt_start(race);
	}
}

static u64 patience_ns(const struct clconfd *daemon, const struct clconfd_call *call, u64 most_ns)
{
	enum clconfd_presence presence = clconfd_reach_presence(daemon, call->node);
	u64 wait_ns = presence == CLCONFD_ABSENT ? CLCONFD_ABSENT_NS : UNKNOWN_NS;

	if (presence == CLCONFD_PRESENT)
		return most_ns;
	return was_silent(call) ? 0 : wait_ns < most_ns ? wait_ns : most_ns;
}

int clconfd_reach(const struct clconfd *daemon, const struct clconfd_call *call, u64 most_ns,
		  u32 *tried, unsigned int *which)
{
	struct race race = {
		.call = call, .left_out = *tried, .port = daemon->options.port, .error = -ENODATA,
	};
	u64 begin_ns = base_clock_ns(), wait_ns = 0;
	int fd = race_run(&race, begin_ns + BRIEF_NS);

	if (fd < 0 && race.open)
		wait_ns = patience_ns(daemon, call, most_ns);
	/* A node that has just died is still present for a moment. */
	for (u64 ns = CLCONFD_ABSENT_NS; fd < 0 && race.open; ns += PRESENCE_NS) {
		fd = race_run(&race, begin_ns + (ns < wait_ns ? ns : wait_ns));
		if (ns >= wait_ns || clconfd_reach_presence(daemon, call->node) == CLCONFD_ABSENT)
			break;
	}
	/* An address that one source does not reach may answer another. */
	if (fd >= 0 || (wait_ns && !*tried && !call->source))
		silent_set(call, fd < 0);
	*which = race.which;
	for (unsigned int at = race.next; at--; )
		if (race.socket[at].fd >= 0)
			attempt_fail(&race, at, -ETIMEDOUT);
	if (fd >= 0)
		*tried |= 1U << *which;
	else
		*which = race.which;
	return fd >= 0 ? fd : race.error;
}
