// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The listener: does a package's storage answer? An error is an answer.
 *
 *	disk	silent while a direct read of it is pending and it completes no other request
 *	volume	while it is suspended
 *	server	while it accepts no connection, or a connection of the kernel's is stuck
 *
 * Silence is counted in rounds, not by the clock, so a node that gets no CPU finds none.
 */
#include "cmsrvassistd_silence.h"
#include "cmsrvassistd_mount.h"
#include "cmsrvassistd_stall.h"
#include "cmsrvassistd_trace.h"
#include "cmsrvassistd_work.h"

#include <base/base_libc.h>
#include <base/base.h>
#include <storage/lvm.h>
#include <storage/scsi_disk.h>

#include <arpa/inet.h>
#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/wait.h>
#include <unistd.h>

#define SUBJECTS_MAX	1024
#define BLOCK_BYTES	4096
#define STUCK_TIMEOUTS	3	/* of a TCP connection; fewer happen on a lossy network */
#define CONNECT_ROUNDS	3	/* then a connection is tried anew */
#define SYNC_ROUND	4	/* the package's log has the silence by then */
#define LIST_NS		(10 * BASE_NS_PER_S)

struct subject {
	bool (*silent)(struct subject *subject);
	char name[SCSI_NAME_MAX];	/* in /sys/class/block */
	struct assistd_trace trace;
	struct assistd_silence silence;
	u64 completed;
	pid_t reader;
	int socket;
	unsigned int waited;
};

struct listener {
	const struct assistd_package *package;
	unsigned int count;
	struct subject subject[SUBJECTS_MAX];
	struct scsi_disks disks;
};

/* ---- one round ---- */

static pid_t helper_fork(void)
{
	pid_t pid = fork();

	if (!pid)
		close_range(0, ~0U, 0);
	return pid;
}

static pid_t reader_start(const char *name)
{
	static alignas(BLOCK_BYTES) char block[BLOCK_BYTES];
	pid_t pid = helper_fork();
	char path[64];

	if (pid)
		return pid < 0 ? 0 : pid;
	base_str_print(path, sizeof(path), "/dev/%s", name);
	_exit(read(open(path, O_RDONLY | O_DIRECT), block, sizeof(block)) < 0);
}

static bool disk_silent(struct subject *disk)
{
	u64 before = disk->completed;
	bool pending = disk->reader && !waitpid(disk->reader, NULL, WNOHANG);
	char path[64];

	base_str_print(path, sizeof(path), "/sys/class/block/%s", disk->name);
	disk->completed = assistd_work_requests(path).completed;
	if (!pending)
		disk->reader = reader_start(disk->name);
	return pending && disk->completed == before;
}

static bool attribute_read(const char *device, const char *name, char *out, size_t size)
{
	char path[ASSISTD_PATH_MAX], *text;

	base_str_print(path, sizeof(path), "/sys/class/block/%s/%s", device, name);
	if (base_file_read(path, ASSISTD_PATH_MAX, &text) < 0)
		return false;
	base_str_print(out, size, "%s", base_str_trim(text));
	free(text);
	return true;
}

static bool volume_silent(struct subject *volume)
{
	char suspended[4];

	return attribute_read(volume->name, "dm/suspended", suspended, sizeof(suspended)) &&
	       suspended[0] == '1';
}

/* Return: a socket that is connecting; -1: it has failed; -2: this node cannot try. */
static int connect_start(const struct mounts_server *server)
{
	struct sockaddr_in6 six = { .sin6_family = AF_INET6, .sin6_port = htons(server->port) };
	struct sockaddr_in four = { .sin_family = AF_INET, .sin_port = htons(server->port) };
	int fd = socket(server->family, SOCK_STREAM | SOCK_NONBLOCK, 0), err;

	if (fd < 0)
		return -2;
	memcpy(&four.sin_addr, server->address, sizeof(four.sin_addr));
	memcpy(&six.sin6_addr, server->address, sizeof(six.sin6_addr));
	if (server->family == AF_INET)
		err = connect(fd, (struct sockaddr *)&four, sizeof(four)) ? errno : 0;
	else
		err = connect(fd, (struct sockaddr *)&six, sizeof(six)) ? errno : 0;
	if (!err || err == EINPROGRESS)
		return fd;
	close(fd);
	return err == ENETUNREACH || err == EHOSTUNREACH || err == ECONNREFUSED ? -1 : -2;
}

static bool server_silent(struct subject *server)
{
	struct pollfd state = { .fd = server->socket, .events = POLLOUT };
	bool ended = server->socket < 0 || poll(&state, 1, 0) == 1;
	bool accepts = server->socket == -2 || state.revents == POLLOUT;

	if (ended || ++server->waited == CONNECT_ROUNDS) {
		if (server->socket >= 0)
			close(server->socket);
		server->socket = connect_start(&server->trace.server);
		server->waited = 0;
	}
	return !accepts || assistd_trace_backlog(&server->trace).timeouts >= STUCK_TIMEOUTS;
}

/* ---- what there is to listen to ---- */

__attribute__((format(printf, 3, 4)))
static struct subject *subject_add(struct listener *listener, bool (*silent)(struct subject *),
				   const char *format, ...)
{
	struct subject *subject = &listener->subject[listener->count];
	va_list args;

	if (listener->count < SUBJECTS_MAX - 1)
		listener->count++;
	*subject = (struct subject){ .silent = silent, .socket = -2 };
	va_start(args, format);
	vsnprintf(subject->silence.what, sizeof(subject->silence.what), format, args);
	va_end(args);
	return subject;
}

static void device_add(struct listener *listener, dev_t device, const char *of)
{
	char path[64], real[PATH_MAX];
	unsigned int known = listener->disks.count;

	base_str_print(path, sizeof(path), "/sys/dev/block/%u:%u", major(device), minor(device));
	if (!realpath(path, real))
		return;
	base_str_copy(subject_add(listener, volume_silent, "a suspended volume of %s", of)->name,
		      SCSI_NAME_MAX, strrchr(real, '/') + 1);
	scsi_disks_add("/sys", major(device), minor(device), &listener->disks);
	for (; known < listener->disks.count; known++) {
		const struct scsi_disk *disk = &listener->disks.disk[known];

		base_str_copy(subject_add(listener, disk_silent, "disk %s of %s",
					  disk->map[0] ? disk->map : disk->name, of)->name,
			      SCSI_NAME_MAX, disk->name);
	}
}

static void group_add(struct listener *listener, const char *group)
{
	DIR *directory = opendir("/sys/block");
	char name[ASSISTD_PATH_MAX], number[32], of[200];
	const struct dirent *entry;
	unsigned int major, minor;

	base_str_print(of, sizeof(of), "volume group %s", group);
	while (directory && (entry = readdir(directory)))
		if (attribute_read(entry->d_name, "dm/name", name, sizeof(name)) &&
		    lvm_dm_name_is_of(name, group) &&
		    attribute_read(entry->d_name, "dev", number, sizeof(number)) &&
		    sscanf(number, "%u:%u", &major, &minor) == 2)
			device_add(listener, makedev(major, minor), of);
	if (directory)
		closedir(directory);
}

static void path_add(struct listener *listener, const char *path, const char *of)
{
	struct stat st;

	if (!strncmp(path, "/dev/", 5) && !stat(path, &st) && S_ISBLK(st.st_mode))
		device_add(listener, st.st_rdev, of);
}

static void file_system_add(struct listener *listener, const struct assistd_volume *volume)
{
	char address[INET6_ADDRSTRLEN];
	struct assistd_trace trace;

	if (!assistd_volume_trace(volume, &trace))
		path_add(listener, volume->name, volume->directory);
	else if (trace.device)
		device_add(listener, trace.device, volume->directory);
	else if (trace.tcp && inet_ntop(trace.server.family, trace.server.address, address,
					sizeof(address)))
		subject_add(listener, server_silent, "NFS server %s of %s", address,
			    volume->directory)->trace = trace;
}

static void listed_add(struct listener *listener, const struct conf_storage_kind *kind,
		       const char *name)
{
	const char *const argv[] = { kind->list[0], kind->list[1], name, NULL };
	struct lvm lvm = { .timeout_ns = LIST_NS };
	char of[200], *paths = NULL;

	base_str_print(of, sizeof(of), "%s %s", kind->noun, name);
	setenv("PATH", ASSIST_PATH, 1);
	lvm_exec(&lvm, name, argv, &paths);
	for (char *rest = paths; rest; )
		path_add(listener, strsep(&rest, "\n"), of);
	free(paths);
}

/* @listed: the kinds whose devices a command has to list, or the others */
static void subjects_find(struct listener *listener, bool listed)
{
	const struct assist_package *def = &listener->package->def;

	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at)) {
		const struct conf_storage_kind *k = assist_step_storage(def, at, CONF_STORAGE_DATA);
		const char *name = k ? assist_step_value(def, at, k->keyword) : NULL;
		struct assistd_volume volume = assistd_volume_in(listener->package, at);

		if (!k || !!k->prefix != listed)
			continue;
		if (listed)
			listed_add(listener, k, name);
		else if (k->flags & CONF_STORAGE_GROUP)
			group_add(listener, name);
		else if (k->flags & CONF_STORAGE_BLOCK)
			path_add(listener, name, name);
		else if (volume.directory)
			file_system_add(listener, &volume);
	}
}

/* The log is to survive a reset. It may be on the silent storage itself. */
static void log_sync(const struct assistd_package *package)
{
	if (!helper_fork())
		_exit(fdatasync(open(package->def.log_file, O_RDONLY)) < 0);
}

int assistd_silence_listen(void *arg, int fd)
{
	static struct listener listener;
	struct pollfd reader_gone = { .fd = fd };

	/* The log may be on a file system that is to be unmounted. */
	close(STDOUT_FILENO);
	close(STDERR_FILENO);
	listener.package = arg;
	/* Mounts and groups go first: the halt is removing them meanwhile. */
	subjects_find(&listener, false);
	subjects_find(&listener, true);
	while (poll(&reader_gone, 1, 1000) <= 0) {
		struct assistd_silence longest = { 0 };

		for (unsigned int i = 0; i < listener.count; i++) {
			struct subject *subject = &listener.subject[i];

			subject->silence.seconds = subject->silent(subject) ?
						   subject->silence.seconds + 1 : 0;
			if (subject->silence.seconds > longest.seconds)
				longest = subject->silence;
		}
		if (write(fd, &longest, sizeof(longest)) != sizeof(longest))
			break;
		if (longest.seconds == SYNC_ROUND)
			log_sync(listener.package);
	}
	return ASSISTD_EXIT_DONE;
}
