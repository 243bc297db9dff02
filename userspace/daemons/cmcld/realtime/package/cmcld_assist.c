// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_assist.h"

#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <assist/assist.h>
#include <assist/assist_monitor.h>
#include <assist/assist_partial.h>
#include <base/base.h>
#include <base/version.h>
#include <bytes/previous_release.h>

#include <conf/conf_binary.h>

#include "cmcld_answer.h"
#include "cmcld_log.h"
#include "cmcld_tables.h"

#define RETRY_NS	(100 * BASE_NS_PER_MS)
/* All starts and preparations, when cmsrvassistd does not get to read; not all is text. */
#define BUFFER_BYTES	(4 * CONF_BINARY_MAX + CONF_PACKAGES_MAX * 4096)
/* Variables, put together: less than the message they go into. */
#define SCRATCH_BYTES	ASSIST_MESSAGE_MAX

enum state {
	AWAY,
	HELLO_SENT,
	REFUSED,	/* its release is too old; the connection is kept until it ends */
	READY,
};

struct cmcld_assist {
	struct cmcld_assist_config config;
	int fd;			/* -1: not connected */
	int timer;
	enum state state;
	bool complained;
	u32 named;		/* relocatable addresses, by HELLOs of this connection */
	int refused_timer;
	u16 refused_count;
	struct pkg_event refused[CONF_PACKAGES_MAX];	/* to be told soon */
	bool barred[CONF_PACKAGES_MAX];	/* about to be deleted, or to lose something */
	u16 found_count;
	struct pkg_found found[CONF_PACKAGES_MAX];
	struct assist_message out;
	struct assist_message in;
	u8 buffer[ASSIST_MESSAGE_MAX];
	char scratch[SCRATCH_BYTES];
	struct assist_monitor_texts monitor;
};

static void disconnect(struct cmcld_assist *assist, const char *why)
{
	const struct pkg_event event = { .type = PKG_ASSIST_LOST };
	bool was_ready = assist->state == READY;

	if (assist->fd >= 0) {
		cmcld_loop_unwatch(assist->config.loop, assist->fd);
		close(assist->fd);
	}
	assist->fd = -1;
	assist->state = AWAY;
	cmcld_loop_timer_set(assist->config.loop, assist->timer, base_clock_ns() + RETRY_NS);
	if (!assist->complained)
		cmcld_log(LOG_WARNING, "No connection to cmsrvassistd: %s. Packages "
			  "cannot be started or halted on this node until it is back; "
			  "see systemctl status tocsin-cmsrvassistd.", why);
	assist->complained = true;
	if (was_ready)
		assist->config.event(assist->config.arg, &event);
}

/* Return: false, with errno set, if the connection has failed. */
static bool send_try(struct cmcld_assist *assist)
{
	int size;

	if (assist->fd < 0 || assist->state == REFUSED)
		return true;
	assist->out.head.version = ASSIST_VERSION;
	assist->out.head.incarnation = assist->config.incarnation;
	assist->out.head.node = assist->config.self->id;
	size = assist_encode(&assist->out, assist->buffer, sizeof(assist->buffer));
	if (size < 0) {
		cmcld_log(LOG_ERR, "A request to cmsrvassistd cannot be encoded: %s",
			  strerror(-size));
		return true;
	}
	return send(assist->fd, assist->buffer, (size_t)size, MSG_DONTWAIT | MSG_NOSIGNAL) >= 0;
}

static void send_out(struct cmcld_assist *assist)
{
	if (!send_try(assist))
		disconnect(assist, strerror(errno));
}

static void out_begin(struct cmcld_assist *assist, enum assist_type type,
		      const struct pkg_action *action)
{
	memset(&assist->out, 0, sizeof(assist->out));
	assist->out.head.type = type;
	assist->out.head.slot = action->package;
	assist->out.head.run = action->run;
}

/* Why the package in @out cannot be handed over; NULL: it can. */
static const char *out_fill(struct cmcld_assist *assist, const struct pkg_action *action)
{
	if (assist_package_fill(&assist->out.package, assist->config.conf, action->package,
				assist->config.self->name, assist->scratch,
				sizeof(assist->scratch)))
		return "it is too large";
	assist->out.head.recovers = assist->config.conf->package[action->package].recovery_policy ==
				    CONF_RECOVERY_AUTOMATIC;
	assist_steps_omit(&assist->out.package, action->omit);
	return NULL;
}

static void on_refused(void *arg, u64 now_ns)
{
	struct cmcld_assist *assist = arg;

	while (assist->refused_count) {
		struct pkg_event event = assist->refused[--assist->refused_count];

		assist->config.event(assist->config.arg, &event);
	}
}

/* Answered as if cmsrvassistd had, but not within the call that asks. */
static void answer_soon(struct cmcld_assist *assist, const struct pkg_event *event)
{
	if (assist->refused_count == CONF_PACKAGES_MAX)
		return;
	assist->refused[assist->refused_count++] = *event;
	cmcld_loop_timer_set(assist->config.loop, assist->refused_timer, base_clock_ns());
}

static void refuse(struct cmcld_assist *assist, const struct pkg_action *action,
		   enum pkg_event_type type, const char *why)
{
	struct pkg_event event = { .type = type };

	cmcld_log(LOG_ERR, "Package %s cannot be %s on this node: %s",
		  assist->config.conf->package[action->package].name,
		  type == PKG_START_DONE ? "started" : "halted", why);
	event.done.package = action->package;
	event.done.run = action->run;
	event.done.outcome = type == PKG_START_DONE ? PKG_UNABLE : PKG_NO_RESTART;
	event.done.clean = type == PKG_START_DONE;
	answer_soon(assist, &event);
}

void cmcld_assist_probe(struct cmcld_assist *assist, const struct pkg_action *action)
{
	const struct pkg_event nothing = { .type = PKG_PROBE_DONE, .exited = {
		.package = action->package, .run = action->run, .service = PKG_NOBODY } };

	out_begin(assist, ASSIST_PROBE, action);
	if (!out_fill(assist, action))
		send_out(assist);
	else
		answer_soon(assist, &nothing);
}

void cmcld_assist_migrate(struct cmcld_assist *assist, const struct pkg_action *action,
			  const char *const *variables)
{
	const struct pkg_event failure = { .type = PKG_MIGRATION_NEWS, .migration = {
		action->package, action->attempt, .task = action->task, .ended = true,
		.failed = true } };
	struct assist_package *package = &assist->out.package;

	out_begin(assist, ASSIST_MIGRATE, action);
	assist->out.head.service = action->task;
	assist->out.head.number = action->attempt;
	if (!variables || out_fill(assist, action))
		return answer_soon(assist, &failure);
	while (*variables && package->variable_count < ASSIST_VARIABLES_MAX)
		package->variable[package->variable_count++] = *variables++;
	send_out(assist);
}

void cmcld_assist_sync(struct cmcld_assist *assist, const struct pkg_action *action)
{
	out_begin(assist, ASSIST_SYNC, action);
	assist->out.package.name = assist->config.conf->package[action->package].name;
	send_out(assist);
}

void cmcld_assist_guard(struct cmcld_assist *assist, const struct pkg_action *action)
{
	out_begin(assist, action->type == PKG_GUARD ? ASSIST_GUARD : ASSIST_UNGUARD, action);
	assist->out.package.name = assist->config.conf->package[action->package].name;
	send_out(assist);
}

void cmcld_assist_prepare(struct cmcld_assist *assist, const struct pkg_action *action)
{
	out_begin(assist, ASSIST_PREPARE, action);
	if (!out_fill(assist, action))
		send_out(assist);
}

void cmcld_assist_check(struct cmcld_assist *assist, u16 package)
{
	const struct pkg_action action = { .package = package };

	out_begin(assist, ASSIST_CHECK, &action);
	if (assist->state == READY && !out_fill(assist, &action))
		send_out(assist);
}

void cmcld_assist_unprepare(struct cmcld_assist *assist, const char *name)
{
	memset(&assist->out, 0, sizeof(assist->out));
	assist->out.head.type = ASSIST_UNPREPARE;
	assist->out.package.name = name;
	send_out(assist);
}

void cmcld_assist_start(struct cmcld_assist *assist, const struct pkg_action *action)
{
	const char *why;

	out_begin(assist, ASSIST_START, action);
	assist->out.head.clean = !action->remains;
	assist->out.head.number = action->attempt;
	why = assist->barred[action->package] ? "it is being changed or deleted" :
	      out_fill(assist, action);
	if (!why) {
		send_out(assist);
		return;
	}
	refuse(assist, action, PKG_START_DONE, why);
	cmcld_assist_unprepare(assist, assist->config.conf->package[action->package].name);
}

void cmcld_assist_halt(struct cmcld_assist *assist, const struct pkg_action *action)
{
	const char *why;

	out_begin(assist, ASSIST_HALT, action);
	assist->out.head.number = (s32)action->halt_reason;
	assist->out.head.begun = action->remains;
	why = out_fill(assist, action);
	if (why)
		refuse(assist, action, PKG_HALT_DONE, why);
	else
		send_out(assist);
}

void cmcld_assist_service(struct cmcld_assist *assist, const struct pkg_action *action)
{
	out_begin(assist, ASSIST_SERVICE_START, action);
	assist->out.package.name = assist->config.conf->package[action->package].name;
	assist->out.head.service = action->service;
	assist->out.head.number = (s32)action->restarts;
	send_out(assist);
}

const char *cmcld_assist_amend(struct cmcld_assist *assist, const struct pkg_action *action,
			       u16 serial, bool cancel)
{
	const char *why;

	out_begin(assist, ASSIST_AMEND, action);
	assist->out.head.slot = serial;
	assist->out.head.service = action->service;
	assist->out.head.number = cancel;
	why = out_fill(assist, action);
	if (!why)
		send_out(assist);
	return why;
}

void cmcld_assist_monitor(struct cmcld_assist *assist, const char *resource, u32 run,
			  const char *cmd, u64 halt_timeout_ns)
{
	out_begin(assist, cmd ? ASSIST_START : ASSIST_HALT, &(struct pkg_action){ .run = run });
	assist_monitor_fill(&assist->out.package, &assist->monitor, resource, cmd, halt_timeout_ns);
	assist->out.package.node = assist->config.self->name;
	assist->out.package.cluster = assist->config.conf->cluster.name;
	send_out(assist);
}

bool cmcld_assist_connected(const struct cmcld_assist *assist)
{
	return assist->state == READY;
}

/* One for each ASSIST_ADDRESSES_MAX addresses, and one without any. */
static void say_hello(struct cmcld_assist *assist)
{
	int named = assist_hello_fill(&assist->out, assist->config.conf, assist->config.self->id,
				      assist->config.incarnation, assist->named);

	core_assert(named >= 0);
	assist->named = (u32)named;
	assist->found_count = 0;
	send_out(assist);
}

/* ---- what arrives ---- */

/* The name counts, the slot may be of an earlier configuration. */
static u16 package_index(const struct cmcld_assist *assist)
{
	const struct conf *conf = assist->config.conf;
	const char *name = assist->in.package.name;
	const struct conf_package *package = name ? conf_package_by_name(conf, name) : NULL;

	return package ? (u16)(package - conf->package) : PKG_NOBODY;
}

static void pass(struct cmcld_assist *assist, void (*to)(void *, const struct assist_message *))
{
	if (to)
		to(assist->config.arg, &assist->in);
}

static void take_found(struct cmcld_assist *assist, u16 package)
{
	if (assist->found_count == CONF_PACKAGES_MAX)
		return;
	assist->found[assist->found_count++] = (struct pkg_found){
		.package = package,
		.run = assist->in.head.run,
		.services = (u32)assist->in.head.number,
	};
}

static void take_ready(struct cmcld_assist *assist)
{
	struct pkg_event event = { .type = PKG_ASSIST_READY };

	if (PREVIOUS_TAKES_READY & ~assist->in.head.takes) {
		cmcld_log(LOG_ERR, "The running cmsrvassistd has release 0.4 or earlier"
			  BASE_VERSION_TOO_OLD ". No package can start on this node.");
		assist->state = REFUSED;
		return;
	}
	if (assist->state == HELLO_SENT &&
	    assist->named < assist_address_count(assist->config.conf)) {
		say_hello(assist);
		return;
	}
	event.assist.found = assist->found;
	event.assist.count = assist->found_count;
	assist->state = READY;
	assist->complained = false;
	cmcld_log(LOG_INFO, "Connected to cmsrvassistd; it runs %u packages on this node",
		  assist->found_count);
	pass(assist, assist->config.monitor);
	assist->config.event(assist->config.arg, &event);
}

static void take(struct cmcld_assist *assist)
{
	const struct assist_head *head = &assist->in.head;
	u16 package = package_index(assist);
	struct pkg_event event;

	if (assist_monitor_is(assist->in.package.name)) {
		pass(assist, assist->config.monitor);
		return;
	}
	if (head->type == ASSIST_STORAGE && package == PKG_NOBODY)
		return;
	if (head->type != ASSIST_READY && package == PKG_NOBODY) {
		cmcld_log(LOG_WARNING, "cmsrvassistd reports package \"%s\", which is not "
			  "configured; ignored",
			  assist->in.package.name ? assist->in.package.name : "");
		return;
	}
	if (cmcld_answer_read(&assist->in, package, &event)) {
		/* Before READY what was FOUND counts, not twice. */
		if (event.type != PKG_SERVICE_EXIT || assist->state == READY)
			assist->config.event(assist->config.arg, &event);
		return;
	}
	switch ((enum assist_type)head->type) {
	case ASSIST_FOUND:
		take_found(assist, package);
		break;
	case ASSIST_READY:
		take_ready(assist);
		break;
	case ASSIST_OUTPUT:
		pass(assist, assist->config.output);
		break;
	case ASSIST_AMENDED:
		pass(assist, assist->config.amended);
		break;
	case ASSIST_STEP:
		assist->config.step(assist->config.arg, package, assist->in.text);
		break;
	case ASSIST_STORAGE:
		assist->config.storage(assist->config.arg, package, &assist->in);
		break;
	case ASSIST_ADDRESS:
		assist->config.address(assist->config.arg, package, &assist->in);
		break;
	default:
		cmcld_log(LOG_WARNING, "cmsrvassistd sent a message of unknown type %u; "
			  "ignored", head->type);
	}
}

static void on_readable(void *arg, u32 events)
{
	struct cmcld_assist *assist = arg;
	const char *why = "";
	ssize_t size;

	while (assist->fd >= 0) {
		size = recv(assist->fd, assist->buffer, sizeof(assist->buffer), MSG_DONTWAIT);
		if (size < 0 && (errno == EAGAIN || errno == EINTR))
			return;
		if (size <= 0) {
			disconnect(assist, size ? strerror(errno) : "it closed the connection");
			return;
		}
		if (assist_decode(&assist->in, assist->buffer, (size_t)size, &why)) {
			disconnect(assist, why);
			return;
		}
		if (assist->state != REFUSED)
			take(assist);
	}
}

/* ---- connecting ---- */

static int socket_open(const char *path)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	const int bytes = BUFFER_BYTES;
	int fd, err;

	if (base_str_copy(address.sun_path, sizeof(address.sun_path), path))
		return -ENAMETOOLONG;
	fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -errno;
	setsockopt(fd, SOL_SOCKET, SO_SNDBUFFORCE, &bytes, sizeof(bytes));
	if (!connect(fd, (struct sockaddr *)&address, sizeof(address)))
		return fd;
	err = -errno;
	close(fd);
	return err;
}

static void on_retry(void *arg, u64 now_ns)
{
	struct cmcld_assist *assist = arg;
	int fd = socket_open(assist->config.path);

	if (fd < 0) {
		disconnect(assist, strerror(-fd));
		return;
	}
	assist->fd = fd;
	assist->state = HELLO_SENT;
	assist->named = 0;
	if (cmcld_loop_watch(assist->config.loop, fd, EPOLLIN, on_readable, assist)) {
		disconnect(assist, "no room to watch its socket");
		return;
	}
	say_hello(assist);
}

struct cmcld_assist *cmcld_assist_create(const struct cmcld_assist_config *config)
{
	struct cmcld_assist *assist = calloc(1, sizeof(*assist));

	if (!assist)
		return NULL;
	CMCLD_TABLE_ADD(assist->buffer, CMCLD_TABLE_ASSIST_BYTES);
	CMCLD_TABLE_ADD(assist->scratch, CMCLD_TABLE_ASSIST_BYTES);
	assist->config = *config;
	assist->fd = -1;
	assist->timer = cmcld_loop_timer_add(config->loop, on_retry, assist);
	assist->refused_timer = cmcld_loop_timer_add(config->loop, on_refused, assist);
	if (assist->timer < 0 || assist->refused_timer < 0) {
		free(assist);
		return NULL;
	}
	cmcld_loop_timer_set(config->loop, assist->timer, base_clock_ns());
	return assist;
}

void cmcld_assist_bar(struct cmcld_assist *assist, const bool barred[CONF_PACKAGES_MAX])
{
	for (u16 i = 0; i < CONF_PACKAGES_MAX; i++)
		assist->barred[i] = barred && barred[i];
}

/* A lost connection is left to on_readable(), because no event may interrupt a reconfiguration. */
static void deletions_tell(struct cmcld_assist *assist, const struct conf *next)
{
	const struct conf *conf = assist->config.conf;

	for (u16 i = 0; i < conf->package_count; i++) {
		const char *name = conf->package[i].name;

		if ((i < next->package_count && !strcmp(next->package[i].name, name)) ||
		    conf_package_by_name(next, name))
			continue;
		out_begin(assist, ASSIST_UNPREPARE, &(struct pkg_action){ 0 });
		assist->out.head.number = 1;
		assist->out.package.name = name;
		send_try(assist);
	}
}

void cmcld_assist_configure(struct cmcld_assist *assist, const struct conf *conf)
{
	deletions_tell(assist, conf);
	assist->config.self = conf_node_by_id(conf, assist->config.self->id);
	assist->config.conf = conf;
	assist->named = 0;
}

void cmcld_assist_destroy(struct cmcld_assist *assist)
{
	if (!assist)
		return;
	if (assist->fd >= 0)
		close(assist->fd);
	free(assist);
}
