// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_watch.h"

#include <pthread.h>
#include <sys/stat.h>

#define ANSWER_NS	(10 * BASE_NS_PER_S)
#define PAUSE_FACTOR	50
#define PAUSE_NS_MAX	(30 * BASE_NS_PER_S)
/* More might not fit into a request. */
#define NAMES_MAX	64

int clconfd_watch_thread(void *(*run)(void *arg), void *arg)
{
	pthread_t thread;
	int err = pthread_create(&thread, NULL, run, arg);

	return err ? -err : -pthread_detach(thread);
}

static u64 cpu_ns(void)
{
	struct timespec used;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
	return (u64)used.tv_sec * BASE_NS_PER_S + (u64)used.tv_nsec;
}

/* Reading the document costs about as much as writing it. */
static json_t *status_ask(const struct clconfd *daemon, json_t *args, u64 *pause_ns)
{
	const struct ipc_call call = { .op = "status", .args = args, .timeout_ns = ANSWER_NS };
	u64 begin_ns = cpu_ns(), wanted_ns;
	json_t *reply = NULL;

	if (ipc_call_path(clconfd_run(daemon, "cmcld.sock"), &call, &reply)) {
		json_decref(reply);
		return NULL;
	}
	wanted_ns = (cpu_ns() - begin_ns) * PAUSE_FACTOR;
	if (wanted_ns > *pause_ns)
		*pause_ns = wanted_ns < PAUSE_NS_MAX ? wanted_ns : PAUSE_NS_MAX;
	return reply;
}

json_t *clconfd_watch_status(const struct clconfd *daemon, u64 *pause_ns)
{
	return status_ask(daemon, NULL, pause_ns);
}

json_t *clconfd_watch_places(const struct clconfd *daemon, u64 *pause_ns)
{
	json_auto_t *args = utf8_pack("{s:b}", "places", true);

	return status_ask(daemon, args, pause_ns);
}

json_t *clconfd_watch_packages(const struct clconfd *daemon, json_t *names)
{
	json_auto_t *args = json_array_size(names) > NAMES_MAX ? NULL :
			    utf8_pack("{s:O}", "packages", names);
	u64 pause_ns = 0;

	return status_ask(daemon, args, &pause_ns);
}

u64 clconfd_watch_stamp(const char *path)
{
	struct stat st;

	if (stat(path, &st))
		return 0;
	return ((u64)st.st_ctim.tv_sec * BASE_NS_PER_S + (u64)st.st_ctim.tv_nsec) * 31 + st.st_ino;
}
