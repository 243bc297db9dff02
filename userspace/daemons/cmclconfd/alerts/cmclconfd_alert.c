// SPDX-License-Identifier: GPL-2.0-or-later
/* What every node does for the sender: it says what it is doing, and stores the book. */
#include "cmclconfd_alert.h"
#include "cmclconfd_facts.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <base/base_json.h>

#define EXPIRY_NS	(120 * BASE_NS_PER_S)

static struct {
	_Atomic enum clconfd_duty duty;
	atomic_bool member;
	_Atomic u64 until_ns;
} announced;

void clconfd_alert_announce(enum clconfd_duty duty, bool member)
{
	announced.duty = duty;
	announced.member = member;
	announced.until_ns = base_clock_ns() + EXPIRY_NS;
}

static json_t *state_of(const struct clconfd *daemon)
{
	enum clconfd_duty duty = base_clock_ns() < announced.until_ns ? announced.duty :
				 CLCONFD_DUTY_NONE;

	return utf8_pack("{s:b, s:b, s:b, s:b}", "ready", duty != CLCONFD_DUTY_NONE,
			 "sender", duty == CLCONFD_DUTY_SENDER, "member", (bool)announced.member,
			 "cmcld", clconfd_cmcld_runs(daemon));
}

/* It lies beside the member disk. */
static void path_of(const struct clconfd *daemon, char path[BASE_PATH_MAX])
{
	const char *disk = daemon->options.disk, *slash = strrchr(disk, '/');

	base_str_print(path, BASE_PATH_MAX, "%.*salerts", slash ? (int)(slash + 1 - disk) : 0,
		       disk);
}

static void run_get(struct ipc_job *job)
{
	char path[BASE_PATH_MAX];

	path_of(clconfd_of(job), path);
	job->result = state_of(clconfd_of(job));
	json_object_set_new(job->result, "book", json_load_file(path, 0, NULL) ?: json_null());
}

/* A node whose disk is full must still say whether it is a sender. */
static void run_put(struct ipc_job *job)
{
	static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
	char path[BASE_PATH_MAX];
	char *text = json_dumps(json_object_get(job->args, "book"), JSON_COMPACT);
	int err = text ? -EBUSY : -EINVAL;
	struct timespec until;

	path_of(clconfd_of(job), path);
	/* Requests must not pile up behind a disk that hangs. */
	clock_gettime(CLOCK_REALTIME, &until);
	until.tv_sec += 2;
	if (text && !pthread_mutex_timedlock(&lock, &until)) {
		err = base_file_write(path, text, strlen(text), 0600);
		pthread_mutex_unlock(&lock);
	}
	if (err)
		base_log(BASE_LOG_WARNING, "Cannot write %s: %s; an alert may be sent twice", path,
			 strerror(-err));
	free(text);
	job->result = state_of(clconfd_of(job));
}

void clconfd_alert_state(struct ipc_request *request, json_t *args, void *arg)
{
	ipc_reply_result(request, state_of(arg));
}

void clconfd_alert_get(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){ .arg = arg, .request = request, .run = run_get });
}

void clconfd_alert_put(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_job_start(&(struct ipc_job){
		.arg = arg, .request = request, .args = args, .run = run_put });
}
