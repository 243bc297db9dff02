// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_gate.h"

#include <stdlib.h>
#include <sys/epoll.h>

#define WAITING_MAX	64
#define LOOK_NS		(500 * BASE_NS_PER_MS)

struct waiting {
	struct ipc_request *request;
	json_t *args;
	u64 since_ns;
};

struct cmcld_gate {
	struct cmcld_gate_config config;
	struct cmcld_users *users;	/* made when the first name is needed */
	sd_event_source *names;
	sd_event_source *timer;
	int count;
	struct waiting waiting[WAITING_MAX];
};

static void self_name(const struct cmcld_gate *gate, struct cmcld_who *who)
{
	base_str_copy(who->host, sizeof(who->host), gate->config.config->self->name);
}

/* root, and for whom he asks. */
static void ask_as_root(struct cmcld_gate *gate, struct ipc_request *request, json_t *args,
			const json_t *as)
{
	const struct ipc_peer *peer = ipc_request_peer(request);
	struct cmcld_who who = { .root = true, .name = "root" };
	uid_t login;

	self_name(gate, &who);
	if (as && !cmcld_who_read(&who, gate->config.config->conf, as)) {
		ipc_reply_error(request, EINVAL, "as: \"user\" and \"host\" are expected, without "
				"blanks");
		return;
	}
	if (as)
		base_str_print(who.through, sizeof(who.through), "through user 0, process %d",
			       (int)peer->pid);
	else if (ipc_peer_login(peer, &login))
		base_str_print(who.through, sizeof(who.through), "logged in as user %u",
			       (unsigned int)login);
	gate->config.pass(gate->config.arg, request, args, &who);
}

/* Whatever he is called, he may do this, or nobody but root may. */
static bool is_plain(const struct cmcld_gate *gate, const struct ipc_request *request,
		     const struct cmcld_who *who)
{
	const struct conf *conf = gate->config.config->conf;
	const struct role_user user = cmcld_who_user(who);

	return !role_by_name(conf) ||
	       role_of(conf, &user, NULL) >= role_needed(ipc_request_op(request));
}

/* The status has more for administrators, but a name service that hangs must not hold it up. */
static u64 patience_ns(const struct cmcld_gate *gate, const struct ipc_request *request,
		       const struct cmcld_who *who)
{
	if (!is_plain(gate, request, who))
		return gate->config.patience_ns;
	return role_by_name(gate->config.config->conf) &&
	       !strcmp(ipc_request_op(request), "status") ? LOOK_NS : 0;
}

/* Return: false: his name is still being looked up. */
static bool ask_as_user(struct cmcld_gate *gate, struct ipc_request *request, json_t *args,
			u64 waited_ns)
{
	uid_t uid = ipc_request_peer(request)->uid;
	struct cmcld_who who = { };
	u64 most_ns;

	self_name(gate, &who);
	most_ns = patience_ns(gate, request, &who);
	if (most_ns && gate->users && !cmcld_users_name(gate->users, uid, who.name) &&
	    waited_ns <= most_ns)
		return false;
	/* Another one of that name must not be taken for root at other nodes. */
	if (!*who.name || !strcmp(who.name, "root"))
		base_str_print(who.name, sizeof(who.name), "#%u", (unsigned int)uid);
	gate->config.pass(gate->config.arg, request, args, &who);
	return true;
}

static void timer_set(struct cmcld_gate *gate)
{
	if (!gate->count)
		return;
	sd_event_source_set_time_relative(gate->timer, LOOK_NS / BASE_NS_PER_US);
	sd_event_source_set_enabled(gate->timer, SD_EVENT_ONESHOT);
}

/* One that waits no more may bring the next: so each is taken out first. */
static void look(struct cmcld_gate *gate)
{
	u64 now_ns = base_clock_ns();
	int i, count = gate->count;
	struct waiting waiting[WAITING_MAX];

	memcpy(waiting, gate->waiting, sizeof(waiting));
	gate->count = 0;
	for (i = 0; i < count; i++)
		if (!ask_as_user(gate, waiting[i].request, waiting[i].args,
				 now_ns - waiting[i].since_ns))
			gate->waiting[gate->count++] = waiting[i];
	timer_set(gate);
}

static int on_names(sd_event_source *source, int fd, uint32_t events, void *arg)
{
	struct cmcld_gate *gate = arg;

	cmcld_users_clear(gate->users);
	look(gate);
	return 0;
}

static int on_timer(sd_event_source *source, uint64_t usec, void *arg)
{
	look(arg);
	return 0;
}

/* Without a thread for them there are no names, and only root may do something. */
static void users_need(struct cmcld_gate *gate)
{
	if (gate->users || !role_by_name(gate->config.config->conf))
		return;
	gate->users = cmcld_users_create(gate->config.lookup);
	if (gate->users)
		sd_event_add_io(gate->config.event, &gate->names, cmcld_users_fd(gate->users),
				EPOLLIN, on_names, gate);
}

void cmcld_gate_ask(struct cmcld_gate *gate, struct ipc_request *request, json_t *args)
{
	const json_t *as = ipc_request_as(request);

	if (!ipc_request_peer(request)->uid) {
		ask_as_root(gate, request, args, as);
		return;
	}
	if (as) {
		ipc_reply_error(request, EACCES, "permission denied: only root may ask on behalf "
				"of others");
		return;
	}
	users_need(gate);
	if (ask_as_user(gate, request, args, gate->count == WAITING_MAX ? UINT64_MAX : 0))
		return;
	gate->waiting[gate->count++] = (struct waiting){ request, args, base_clock_ns() };
	timer_set(gate);
}

int cmcld_gate_create(const struct cmcld_gate_config *config, struct cmcld_gate **out)
{
	struct cmcld_gate *gate = calloc(1, sizeof(*gate));
	int err;

	if (!gate)
		return -ENOMEM;
	gate->config = *config;
	err = sd_event_add_time_relative(config->event, &gate->timer, CLOCK_MONOTONIC, 0, 0,
					 on_timer, gate);
	if (err >= 0)
		err = sd_event_source_set_enabled(gate->timer, SD_EVENT_OFF);
	if (err < 0) {
		free(gate);
		return err;
	}
	*out = gate;
	return 0;
}

void cmcld_gate_destroy(struct cmcld_gate *gate)
{
	if (!gate)
		return;
	sd_event_source_disable_unref(gate->names);
	sd_event_source_disable_unref(gate->timer);
	cmcld_users_end(gate->users);
	free(gate);
}
