// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_guest.h"
#include "cmclconfd_reach.h"
#include "cmclconfd_store.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>
#include <assist/assist_service.h>
#include <base/base_json.h>
#include <base/base_space.h>
#include <base/child.h>
#include <ipc/ipc_bytes.h>

#define AGENT		"/usr/lib/ocf/resource.d/tocsin/guest"
#define NAME_LETTERS	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.+:@-"
/* TCP repeats a lost SYN after a second, but a failover does not wait for the lost node. */
#define CONNECT_NS	(2500 * BASE_NS_PER_MS)
#define ABSENT_NS	(100 * BASE_NS_PER_MS)
/* The agent may finish its work after the asking node has stopped waiting. */
#define AGENT_MIN_S	15
#define TIMEOUT_MAX_S	120
#define ANSWER_MAX	65536
/* An agent that answers may fetch a bundle, so jobs must be left for that, and for commands. */
#define ASK_JOBS_MAX	(IPC_JOBS_MAX * 3 / 8)
#define GET_JOBS_MAX	(IPC_JOBS_MAX * 3 / 4)

static u64 timeout_of(const json_t *args, json_int_t least_s)
{
	json_int_t seconds = base_json_int(args, "timeout_s");

	if (seconds < least_s)
		seconds = least_s;
	return (u64)(seconds < TIMEOUT_MAX_S ? seconds : TIMEOUT_MAX_S) * BASE_NS_PER_S;
}

static bool is_name(const char *text)
{
	return text[strspn(text, ".")] && !text[strspn(text, NAME_LETTERS)] &&
	       strlen(text) <= NAME_MAX;
}

static bool is_get(const json_t *args)
{
	return json_object_get(args, "bundle");
}

static void start(struct ipc_job *job)
{
	unsigned int most = is_get(job->args) ? GET_JOBS_MAX : ASK_JOBS_MAX;

	if (ipc_request_as(job->request))
		ipc_reply_error(job->request, EACCES, "this is not done on a user's behalf");
	else if (!is_name(base_json_text(job->args, "domain")))
		ipc_reply_error(job->request, EINVAL, "the name of a domain is expected");
	else if (ipc_jobs_running(clconfd_of(job)->jobs) >= most)
		ipc_reply_error(job->request, EBUSY, "too many requests at once; try again");
	else
		clconfd_job_start(job);
}

static void run_get(struct ipc_job *job)
{
	const char *domain = base_json_text(job->args, "domain");
	char path[BASE_PATH_MAX], *piece = malloc(IPC_BYTES_PIECE);
	ssize_t size;
	int fd;

	if (base_json_is(job->args, "bundle", "offer"))
		base_str_print(path, sizeof(path), "%s/guests/%s.offer",
			       clconfd_of(job)->options.run, domain);
	else
		base_str_print(path, sizeof(path), BASE_SPACE_STATE "/guest-states/%s/state",
			       domain);
	fd = piece ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	size = fd < 0 ? -1 : pread(fd, piece, IPC_BYTES_PIECE, base_json_int(job->args, "offset"));
	if (size < 0)
		ipc_job_fail(job, errno, "%s: %s", path, strerror(errno));
	else
		job->result = utf8_pack("{s:o}", "data", ipc_bytes(piece, (size_t)size));
	if (fd >= 0)
		close(fd);
	free(piece);
}

void clconfd_guest_get(struct ipc_request *request, json_t *args, void *arg)
{
	start(&(struct ipc_job){ .arg = arg, .request = request, .args = args, .run = run_get });
}

static void run_ask(struct ipc_job *job)
{
	struct child_run child = {
		.timeout_ns = timeout_of(job->args, AGENT_MIN_S), .output_max = ANSWER_MAX,
	};
	char action[64], domain[NAME_MAX + 32], node[CONF_NAME_MAX + 32], asker[CONF_NAME_MAX + 32];
	char helper[BASE_PATH_MAX] = "TOCSIN_HELPER=", path[BASE_PATH_MAX];
	const char *const argv[] = { AGENT, action, NULL };
	const char *const env[] = { domain, node, asker, helper, path, NULL };
	int code;

	base_str_print(action, sizeof(action), "answer-%s", base_json_text(job->args, "request"));
	base_str_print(domain, sizeof(domain), "OCF_RESKEY_domain=%s",
		       base_json_text(job->args, "domain"));
	base_str_print(node, sizeof(node), "SG_NODE=%s", clconfd_of(job)->options.node);
	base_str_print(asker, sizeof(asker), "TOCSIN_ASKER=%s", base_json_text(job->args, "from"));
	base_str_print(path, sizeof(path), "PATH=%s", getenv("PATH") ?: "/usr/sbin:/usr/bin");
	assist_helper_path(helper + strlen(helper), sizeof(helper) - strlen(helper));
	code = child_exec(&child, argv, env);
	if (code)
		ipc_job_fail(job, EIO, "its agent has failed: %s",
			     code < 0 ? strerror(-code) : child.said);
	else
		job->result = utf8_pack("{s:o}", "answer",
					utf8_string(base_str_trim(child.output)));
	free(child.output);
}

void clconfd_guest_ask(struct ipc_request *request, json_t *args, void *arg)
{
	start(&(struct ipc_job){ .arg = arg, .request = request, .args = args, .run = run_ask });
}

static void call_prepare(const struct ipc_job *job, struct clconfd_call *call)
{
	const struct clconfd *daemon = clconfd_of(job);
	bool absent = !is_get(job->args) &&
		      clconfd_reach_presence(daemon, call->node) == CLCONFD_ABSENT;

	call->op = is_get(job->args) ? "guest-get" : "guest-ask";
	call->args = json_deep_copy(job->args);
	json_object_set_new(call->args, "from", utf8_string(daemon->options.node));
	call->connect_ns = absent ? ABSENT_NS : CONNECT_NS;
	call->timeout_ns = timeout_of(job->args, 1);
	call->open_timeout_ns = absent ? CONNECT_NS : call->timeout_ns;
}

static void run_call(struct ipc_job *job)
{
	struct clconfd_call *calls = calloc(CONF_NODES_MAX, sizeof(*calls));
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	unsigned int count = 0;

	for (u16 i = 0; calls && conf && i < conf->cluster.node_count; i++) {
		if (!base_json_has(json_object_get(job->args, "nodes"), conf->cluster.node[i].name))
			continue;
		clconfd_call_init(&calls[count], conf, &conf->cluster.node[i]);
		call_prepare(job, &calls[count++]);
	}
	clconfd_call_run_all(clconfd_of(job), calls, count);
	job->result = json_object();
	for (unsigned int i = 0; i < count; i++) {
		struct clconfd_call *call = &calls[i];

		utf8_object_set_new(job->result, call->node,
				    !call->error ? json_incref(call->result) :
				    utf8_pack("{s:i, s:o}", "code", -call->error, "error",
					      utf8_string(call->text)));
		clconfd_call_clear(call);
	}
	free(calls);
}

void clconfd_guest_call(struct ipc_request *request, json_t *args, void *arg)
{
	start(&(struct ipc_job){ .arg = arg, .request = request, .args = args, .run = run_call });
}
