// SPDX-License-Identifier: GPL-2.0-or-later
/* The door to cmcld: one client, one message a packet. */
#include "cmsrvassistd_socket.h"
#include "cmsrvassistd_address.h"
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_control.h"
#include "cmsrvassistd_forget.h"
#include "cmsrvassistd_guard.h"
#include "cmsrvassistd_migrate.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_package.h"
#include "cmsrvassistd_prepare.h"
#include "cmsrvassistd_probe.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_remains.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_sync.h"
#include "cmsrvassistd_table.h"
#include "cmsrvassistd_tell.h"

#include <base/base.h>
#include <base/base_log.h>
#include <base/base_pause.h>
#include <base/base_utf8.h>
#include <base/version.h>
#include <bytes/previous_release.h>
#include <pkg/pkg_detach.h>

#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

static u8 buffer[ASSIST_MESSAGE_MAX];

static void start(struct assistd *assistd, const struct assist_message *message,
		  const void *bytes, size_t length)
{
	const struct assistd_package *package;
	bool takeover;

	package = assistd_package_find(assistd, message->package.name);
	takeover = package && package->prepared;
	assistd_journal_hold();
	assistd_package_start(assistd, message, bytes, length);
	package = assistd_package_find(assistd, message->package.name);
	if (takeover && package && package->phase == ASSISTD_UP)
		assistd_journal_linger(assistd->event);
	else
		assistd_journal_flush();
}

/* @name NULL: all packages. A start that has begun keeps its processes. */
static void unprepare(struct assistd *assistd, const char *name)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (p->phase == ASSISTD_IDLE && (!name || !strcmp(p->def.name, name)))
			assistd_prepare_end(p);
}

static void unprepare_take(struct assistd *assistd, const struct assist_message *message)
{
	const char *name = message->package.name;
	bool deleted = message->head.number;

	unprepare(assistd, name);
	if (name && deleted)
		assistd_package_forget(assistd_package_find(assistd, name));
}

static void client_drop(struct assistd *assistd)
{
	if (assistd->client_fd < 0)
		return;
	assistd->client_source = sd_event_source_disable_unref(assistd->client_source);
	close(assistd->client_fd);
	assistd->client_fd = -1;
	assistd->hello = false;
	assistd->refused = false;
	assistd->ready_due = false;
	unprepare(assistd, NULL);
	assistd_migrate_cut(NULL);
	assistd_guard_restore(assistd, NULL);
}

void assistd_socket_disown(struct assistd *assistd)
{
	assistd->hello = assistd->ready_due = false;
	assistd->refused = true;
	unprepare(assistd, NULL);
}

void assistd_send(struct assistd *assistd, struct assist_message *message)
{
	static u8 out[ASSIST_MESSAGE_MAX];
	int length;

	if (!assistd->hello)
		return;
	message->head.t_ns = base_clock_ns();
	message->head.incarnation = assistd->incarnation;
	length = assist_encode(message, out, sizeof(out));
	core_assert(length > 0);
	if (send(assistd->client_fd, out, (size_t)length, MSG_DONTWAIT | MSG_NOSIGNAL) == length)
		return;
	base_log(BASE_LOG_WARNING, "cmcld does not accept messages (%s): it gets the full state "
		 "when it reconnects", strerror(errno));
	client_drop(assistd);
}

void assistd_step_send(struct assistd_package *package, const char *format, ...)
{
	char text[ASSISTD_PATH_MAX];
	struct assist_message message = { .head = {
		.type = ASSIST_STEP, .slot = package->slot, .run = package->run } };
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	base_utf8_line(text);
	base_str_print(package->down.doing, sizeof(package->down.doing), "%s", text);
	message.package.name = package->def.name;
	message.text = text;
	assistd_send(package->assistd, &message);
}

/* None of its processes is left, only what it stood on. */
static bool hangs_in_storage(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	assistd_cgroup_path(package, NULL, path, sizeof(path));
	return package->slow && package->batch && assistd_cgroup_empty(path);
}

void assistd_ready_check(struct assistd *assistd)
{
	struct assist_message message = { .head.type = ASSIST_FOUND };

	if (!assistd->ready_due)
		return;
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (p->phase == ASSISTD_PURGING && !hangs_in_storage(p))
			return;
	for (struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (p->phase != ASSISTD_UP)
			continue;
		message.head.run = p->run;
		message.head.slot = p->slot;
		message.head.number = (s32)assistd_services_alive(p);
		message.package.name = p->def.name;
		assistd_send(assistd, &message);
	}
	memset(&message, 0, sizeof(message));
	message.head.type = ASSIST_READY;
	message.head.takes = PREVIOUS_TAKES_READY;
	assistd->ready_due = false;
	assistd_send(assistd, &message);
	assistd_address_tell_all(assistd);
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (p->phase == ASSISTD_UP)
			assistd_helper_coming_tell(p);
	assistd_control_tell_all(assistd);
	assistd_monitor_tell_all(assistd);
}

static bool address_owned(const struct assistd *assistd, const struct conf_address *address)
{
	for (const struct assistd_package *p = assistd->packages; p; p = p->next) {
		if (p->phase == ASSISTD_IDLE)
			continue;
		for (u16 i = 0; i < p->address_count; i++)
			if (!memcmp(p->relocatable[i].byte, address->byte, 16) &&
			    p->relocatable[i].family == address->family)
				return true;
	}
	return false;
}

/* Addresses of packages that do not run here must not be here. */
static void sweep(struct assistd *assistd, const struct assist_message *message)
{
	for (u16 i = 0; i < message->address_count; i++) {
		const struct conf_address *address = &message->address[i].address;

		if (!address_owned(assistd, address) && assistd_address_remove(address) > 0)
			base_log(BASE_LOG_NOTICE, "a stale relocatable address was removed");
	}
}

static bool is_detached(const struct assistd_package *package, u16 node)
{
	char *saved;
	ssize_t size = base_file_read(PKG_DETACHED_FILE, PKG_DETACHED_BYTES, &saved);
	bool is;

	if (size < 0)
		return false;
	is = pkg_saved_has((struct pkg_saved *)saved, (u16)(size / sizeof(struct pkg_saved)),
			   package->def.name, node, package->run);
	free(saved);
	return is;
}

/* What was started for another incarnation of this node must end, unless it is detached. */
static void hello(struct assistd *assistd, const struct assist_message *message)
{
	struct assistd_package *next;

	base_str_print(assistd->node, sizeof(assistd->node), "%s", message->package.node);
	base_str_print(assistd->cluster, sizeof(assistd->cluster), "%s",
		       message->package.cluster);
	assistd->incarnation = message->head.incarnation;
	assistd->hello = true;
	assistd->ready_due = false;	/* not before all of them were looked at */
	for (struct assistd_package *p = assistd->packages; p; p = next) {
		bool halted = p->phase == ASSISTD_IDLE && p->clean;

		next = p->next;
		if (p->incarnation == assistd->incarnation)
			continue;
		if (p->phase == ASSISTD_UP && is_detached(p, message->head.node)) {
			p->incarnation = assistd->incarnation;
			assistd_state_save(p);
			continue;
		}
		if (p->phase != ASSISTD_PURGING && assistd_package_lives(p))
			assistd_package_purge(p);
		p->incarnation = assistd->incarnation;
		/* It may have been deleted while this node was halted. */
		if (halted)
			assistd_package_forget(p);
	}
	sweep(assistd, message);
	assistd->ready_due = true;
	assistd_ready_check(assistd);
}

static void dispatch(struct assistd *assistd, const struct assist_message *message,
		     size_t length)
{
	if (assistd->refused || base_purge_state())
		return;
	/* The connection stays, or that cmcld would come back ten times a second. */
	if (message->head.type == ASSIST_HELLO && PREVIOUS_TAKES_HELLO & ~message->head.takes) {
		base_log(BASE_LOG_ERROR, "the running cmcld has release 0.5 or earlier"
			 BASE_VERSION_TOO_OLD ". Until then it cannot start or halt packages");
		assistd->refused = true;
		return;
	}
	if (!assistd->hello && message->head.type != ASSIST_HELLO) {
		base_log(BASE_LOG_ERROR, "cmcld did not say HELLO first: message refused");
		return;
	}
	switch ((enum assist_type)message->head.type) {
	case ASSIST_HELLO:
		hello(assistd, message);
		break;
	case ASSIST_PREPARE:
		assistd_prepare(assistd, message, buffer, length);
		break;
	case ASSIST_CHECK:
		assistd_monitor_check(assistd, message, buffer, length);
		break;
	case ASSIST_UNPREPARE:
		unprepare_take(assistd, message);
		break;
	case ASSIST_PROBE:
		assistd_probe(assistd, buffer, length);
		break;
	case ASSIST_SYNC:
		assistd_sync(assistd, message);
		break;
	case ASSIST_GUARD:
		assistd_guard_restore(assistd, message->package.name);
		break;
	case ASSIST_UNGUARD:
		assistd_guard_lift(assistd, message->package.name);
		break;
	case ASSIST_START:
		start(assistd, message, buffer, length);
		break;
	case ASSIST_MIGRATE:
		assistd_migrate(assistd, buffer, length);
		break;
	case ASSIST_HALT:
		assistd_migrate_cut(message->package.name);
		assistd_package_halt(assistd, message, buffer, length);
		break;
	case ASSIST_AMEND:
		assistd_amend(assistd, message);
		break;
	case ASSIST_SERVICE_START:
		assistd_service_again(assistd, message);
		break;
	default:
		base_log(BASE_LOG_ERROR, "message of type %u is not for cmsrvassistd",
			 message->head.type);
		break;
	}
}

static int client_ready(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd *assistd = data;
	static struct assist_message message;
	ssize_t length = recv(fd, buffer, sizeof(buffer), MSG_DONTWAIT | MSG_TRUNC);
	const char *why;

	if (length < 0 && (errno == EAGAIN || errno == EINTR))
		return 0;
	if (length <= 0) {
		base_log(BASE_LOG_NOTICE, "cmcld has closed its connection; packages keep running");
		client_drop(assistd);
		return 0;
	}
	if (length > (ssize_t)sizeof(buffer)) {
		base_log(BASE_LOG_ERROR, "message of %zd bytes is too large", length);
		return 0;
	}
	if (assist_decode(&message, buffer, (size_t)length, &why)) {
		base_log(BASE_LOG_ERROR, "message from cmcld refused: %s", why);
		return 0;
	}
	dispatch(assistd, &message, (size_t)length);
	return 0;
}

static int client_new(sd_event_source *source, int fd, uint32_t events, void *data)
{
	struct assistd *assistd = data;
	int client = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
	int room = (int)(8 * ASSIST_MESSAGE_MAX);
	struct ucred peer;
	socklen_t size = sizeof(peer);

	if (client < 0)
		return 0;
	if (getsockopt(client, SOL_SOCKET, SO_PEERCRED, &peer, &size) || peer.uid != geteuid()) {
		base_log(BASE_LOG_WARNING, "refused a process of uid %u that connected as cmcld",
			 peer.uid);
		close(client);
		return 0;
	}
	client_drop(assistd);
	setsockopt(client, SOL_SOCKET, SO_SNDBUFFORCE, &room, sizeof(room));
	assistd->client_fd = client;
	if (sd_event_add_io(assistd->event, &assistd->client_source, client, EPOLLIN,
			    client_ready, assistd) < 0)
		client_drop(assistd);
	return 0;
}

static int listener_bind(int fd, const char *path)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	mode_t before;
	int err = base_str_copy(address.sun_path, sizeof(address.sun_path), path);

	if (err)
		return err;
	unlink(path);
	before = umask(0177);
	if (bind(fd, (struct sockaddr *)&address, sizeof(address)) || listen(fd, 4))
		err = -errno;
	umask(before);
	return err;
}

int assistd_socket_open(struct assistd *assistd)
{
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), err;

	if (fd < 0)
		return -errno;
	err = listener_bind(fd, assistd->socket_path);
	if (!err)
		err = sd_event_add_io(assistd->event, NULL, fd, EPOLLIN, client_new, assistd);
	if (err < 0) {
		close(fd);
		return err;
	}
	assistd->listen_fd = fd;
	assistd_guard_restore(assistd, NULL);
	return 0;
}

void assistd_socket_close(struct assistd *assistd)
{
	client_drop(assistd);
	close(assistd->listen_fd);
	unlink(assistd->socket_path);
}
