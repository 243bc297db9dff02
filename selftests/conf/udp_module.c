// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Stands in for tocsin.ko, so that whole cmclds run in namespaces: the real kmod/core, in memory
 * that cmcld shares with a child process. The child carries the heartbeats over UDP and, like a
 * kernel, goes on while cmcld is stopped or dead. The authenticator is a piece of the key.
 * A TOC halts a container of the lab (tools/lab/container.py); elsewhere it kills cmcld.
 * It sends last words only if the file LAST_WORDS exists.
 */
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>

static void *shared_alloc(size_t size);
static void shared_lock(void);
static void shared_unlock(void);

#define calloc(count, size)		shared_alloc((count) * (size))
#define aligned_alloc(alignment, size)	shared_alloc(size)
#define free(memory)			((void)(memory))
#define pthread_mutex_lock(lock)	((void)(lock), shared_lock())
#define pthread_mutex_unlock(lock)	shared_unlock()
#define nl_attach	fake_attach
#define nl_close	fake_close
#define nl_events_read	fake_events_read
#define nl_key_set	fake_key_set
#define nl_peer_get	fake_peer_get
#define nl_peer_set	fake_peer_set
#define nl_stats_get	fake_stats_get
#define nl_toc_request	fake_toc_request
#include "../unit/cmcld/cmcld_fake_nl.h"
#undef nl_attach
#undef nl_close
#undef nl_events_read
#undef nl_key_set
#undef nl_peer_get
#undef nl_peer_set
#undef nl_stats_get
#undef nl_toc_request
#undef pthread_mutex_lock
#undef pthread_mutex_unlock

#include "core_gasp.h"
#include "core_state.h"
#include "names.h"

__typeof__(fake_attach) nl_attach;
__typeof__(fake_close) nl_close;
__typeof__(fake_events_read) nl_events_read;
__typeof__(fake_key_set) nl_key_set;
__typeof__(fake_peer_get) nl_peer_get;
__typeof__(fake_peer_set) nl_peer_set;
__typeof__(fake_stats_get) nl_stats_get;
__typeof__(fake_toc_request) nl_toc_request;

#define LAB_TOC		"/dev/lab-toc"
#define LAST_WORDS	"/run/last-words"

static _Atomic bool gate_is_closed;

/* This file is also built in the trees of earlier releases. */
#ifdef CORE_CLOSING_DIVISOR
#include "udp_gates.h"
#else
#define gates_start(nl)	((void)(nl))
#endif

static struct {
	pthread_mutex_t lock;
	struct sockaddr_in remote[CORE_NODE_ID_MAX + 1][CORE_PATHS_MAX];
	struct sockaddr_in local[CORE_PATHS_MAX];
	const struct core *core;
	u8 keys[TOCSIN_KEY_SLOTS][CORE_MAC_SIZE];
	int signs;
	u64 refused;
	char reason[TOCSIN_REASON_MAX + 1];
} *module;
static int fd, owner_fd;
static struct nl *owner;

static void *shared_alloc(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (memory == MAP_FAILED)
		abort();
	return memory;
}

static void __attribute__((constructor)) module_load(void)
{
	pthread_mutexattr_t attributes;

	module = shared_alloc(sizeof(*module));
	module->signs = -1;
	pthread_mutexattr_init(&attributes);
	pthread_mutexattr_setpshared(&attributes, PTHREAD_PROCESS_SHARED);
	pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
	pthread_mutexattr_setprotocol(&attributes, PTHREAD_PRIO_INHERIT);
	pthread_mutex_init(&module->lock, &attributes);
}

static void shared_lock(void)
{
	if (pthread_mutex_lock(&module->lock) == EOWNERDEAD)
		pthread_mutex_consistent(&module->lock);
}

static void shared_unlock(void)
{
	pthread_mutex_unlock(&module->lock);
}

static void write_file(const char *path, const char *text)
{
	int file = open(path, O_WRONLY);

	if (file >= 0) {
		dprintf(file, "%s\n", text);
		close(file);
	}
}

static void send_all(struct nl *nl, u64 now, bool last)
{
	size_t size = last ? CORE_GASP_SIZE : CORE_HB_SIZE;
	u8 buf[CORE_GASP_SIZE];

	for (u16 id = 1; id <= CORE_NODE_ID_MAX; id++) {
		for (u8 path = 0; (last ? core_gasp_write(nl->core, id, path, now, buf) :
				   core_transmit(nl->core, id, path, now, buf)) > 0; path++) {
			memcpy(buf + size - CORE_MAC_SIZE, module->keys[module->signs],
			       CORE_MAC_SIZE);
			sendto(fd, buf, size, 0,
			       (struct sockaddr *)&module->remote[id][path],
			       sizeof(module->remote[id][path]));
		}
	}
}

static void receive_all(struct nl *nl)
{
	struct sockaddr_in from;
	socklen_t size = sizeof(from);
	u8 buf[CORE_GASP_SIZE];
	struct core_hb hb;
	ssize_t got;

	while ((got = recvfrom(fd, buf, sizeof(buf), 0, (struct sockaddr *)&from, &size)) >=
	       CORE_HB_SIZE) {
		if (memcmp(buf + got - CORE_MAC_SIZE, module->keys[0], CORE_MAC_SIZE) &&
		    memcmp(buf + got - CORE_MAC_SIZE, module->keys[1], CORE_MAC_SIZE))
			module->refused++;
		else if (core_header_decode(buf, &hb) == CORE_DROP_NONE &&
			 from.sin_addr.s_addr == module->remote[hb.src][hb.path].sin_addr.s_addr)
			(got == CORE_GASP_SIZE ? core_gasp_receive : core_receive)(
				nl->core, 0, hb.path, base_clock_ns(), buf);
	}
}

static void toc(enum core_verdict verdict, pid_t cmcld)
{
	char text[TOCSIN_REASON_MAX + 100];

	if (!access(LAB_TOC, F_OK)) {
		snprintf(text, sizeof(text), "%s%s%s", core_verdict_name(verdict),
			 module->reason[0] ? ": " : "", module->reason);
		write_file(LAB_TOC, text);
		write_file("/sys/fs/cgroup/cgroup.freeze", "1");
	} else if (getppid() == cmcld) {
		kill(cmcld, SIGKILL);
	}
	_exit(0);
}

static void beat(struct nl *nl, pid_t cmcld, bool detached)
{
	static u64 sent_ns;
	u64 now = base_clock_ns();
	enum core_verdict verdict;

	if (detached)
		core_detached(nl->core, now);
	core_tick(nl->core, now);
	verdict = nl->dead ? nl->verdict : core_check(nl->core, now);
	if (verdict != CORE_VERDICT_NONE && module->signs >= 0 && !access(LAST_WORDS, F_OK))
		send_all(nl, now, true);
	if (verdict != CORE_VERDICT_NONE)
		toc(verdict, cmcld);
	if (detached && !nl->core->armed && !gate_is_closed)
		_exit(0);
	if (module->signs >= 0 && now - sent_ns >= nl->core->config.interval_ns) {
		sent_ns = now;
		send_all(nl, now, false);
	}
	receive_all(nl);
	gates_start(nl);
	fake_events(nl);
}

/* @alive: a pipe that nl_close() or cmcld's end closes. */
static void __attribute__((noreturn)) carry(struct nl *nl, pid_t cmcld, int alive)
{
	struct pollfd wait[2] = { { .fd = alive }, { .fd = fd, .events = POLLIN } };

	for (int other = 0; other < 1024; other++)
		if (other != alive && other != fd && other != nl->events->fd)
			close(other);
	prctl(PR_SET_NAME, "tocsin.ko");
	/* What systemd does to cmcld's unit must not reach the kernel. */
	if (!access(LAB_TOC, F_OK))
		write_file("/sys/fs/cgroup/init.scope/cgroup.procs", "0");
	sched_setscheduler(0, SCHED_FIFO, &(struct sched_param){ .sched_priority = 90 });
	for (;;) {
		poll(wait, 2, FAKE_TICK_MS);
		shared_lock();
		beat(nl, cmcld, wait[0].revents);
		shared_unlock();
	}
}

static int list_peers(struct nl_peer *peer, size_t max, size_t *count)
{
	*count = 0;
	shared_lock();
	for (u16 id = 1; id <= CORE_NODE_ID_MAX && *count < max; id++) {
		*peer = (struct nl_peer){ 0 };
		if (core_peer_read(module->core, id, &peer->info))
			continue;
		for (u8 i = 0; i < peer->info.paths; i++) {
			struct nl_path_address *address = &peer->path[i].address;

			core_path_read(module->core, id, i, &peer->path[i].info);
			memcpy(&address->local, &module->local[i], sizeof(module->local[i]));
			memcpy(&address->remote, &module->remote[id][i], sizeof(module->local[i]));
		}
		peer++;
		++*count;
	}
	shared_unlock();
	return 0;
}

static void resident_pages_unshare(char *at, const char *end)
{
	unsigned char resident;

	for (; at < end; at += getpagesize())
		if (!mincore(at, 1, &resident) && resident & 1)
			madvise(at, 1, MADV_POPULATE_WRITE);
}

/*
 * After fork() the first write to each page is a page fault, which a real cmcld does not have.
 * They are taken now, so that tests can count the page faults of the real-time thread.
 */
static void locked_pages_unshare(void)
{
	FILE *maps = fopen("/proc/self/smaps", "re");
	void *start = NULL, *end = NULL, *first, *last;
	char line[512];

	if (!maps)
		return;
	while (fgets(line, sizeof(line), maps)) {
		if (sscanf(line, "%p-%p", &first, &last) == 2) {
			start = first;
			end = last;
		} else if (strstr(line, "VmFlags: rd wr ") && strstr(line, " lo ")) {
			resident_pages_unshare(start, end);
		}
	}
	fclose(maps);
}

int nl_attach(struct nl *nl, const struct nl_config *config, u64 *incarnation)
{
	struct sockaddr_in any = { .sin_family = AF_INET, .sin_port = htons(CORE_PORT_DEFAULT) };
	int err = fake_attach(nl, config, incarnation), alive[2];
	pid_t cmcld = getpid(), child;

	if (err)
		return err;
	module->core = nl->core;
	fake_peer_list = list_peers;
	fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
	if (bind(fd, (struct sockaddr *)&any, sizeof(any)) || pipe2(alive, O_CLOEXEC))
		return -errno;
	child = fork();
	if (!child)
		carry(nl, cmcld, alive[0]);
	locked_pages_unshare();
	close(alive[0]);
	close(fd);
	owner = nl;
	owner_fd = alive[1];
	return child < 0 ? -ECHILD : 0;
}

void nl_close(struct nl *nl)
{
	if (nl == owner)
		close(owner_fd);
	fake_close(nl);
}

int nl_events_read(struct nl_events *events, struct nl_event *event)
{
	int err = fake_events_read(events, event);

	if (err || event->core.type != CORE_EVENT_PEER_GASP)
		return err;
	shared_lock();
	event->has_gasp = !core_gasp_read(module->core, event->core.peer, event->core.incarnation,
					  &event->gasp);
	shared_unlock();
	return 0;
}

int nl_key_set(struct nl *nl, u8 slot, u32 key_id, const u8 key[TOCSIN_KEY_SIZE], bool transmit)
{
	shared_lock();
	memcpy(module->keys[slot], key, CORE_MAC_SIZE);
	if (transmit || module->signs == slot)
		module->signs = transmit ? slot : -1;
	shared_unlock();
	return 0;
}

int nl_peer_get(struct nl *nl, u16 id, struct nl_peer *peer)
{
	enum core_words words = access(LAST_WORDS, F_OK) ? CORE_WORDS_OFF : CORE_WORDS_RESET;
	int err = fake_peer_get(nl, id, peer);

	shared_lock();
	for (u8 i = 0; !err && i < peer->info.paths; i++) {
		core_path_read(nl->core, id, i, &peer->path[i].info);
		peer->path[i].words = words;
	}
	shared_unlock();
	return err;
}

int nl_peer_set(struct nl *nl, u16 id, const char *name, const struct nl_path_address *path,
		u8 paths)
{
	shared_lock();
	for (u8 i = 0; i < paths; i++) {
		memcpy(&module->local[i], &path[i].local, sizeof(module->local[i]));
		memcpy(&module->remote[id][i], &path[i].remote, sizeof(module->remote[id][i]));
		module->remote[id][i].sin_port = htons(CORE_PORT_DEFAULT);
	}
	shared_unlock();
	return fake_peer_set(nl, id, name, path, paths);
}

int nl_toc_request(struct nl *nl, const char *reason)
{
	shared_lock();
	snprintf(module->reason, sizeof(module->reason), "%s", reason);
	shared_unlock();
	return fake_toc_request(nl, reason);
}

int nl_stats_get(struct nl *nl, struct nl_stats *stats)
{
	int err = fake_stats_get(nl, stats);

	shared_lock();
	stats->dropped[CORE_DROP_KEY] = module->refused;
	shared_unlock();
	return err;
}
