// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_vote.h"
#include "cmclconfd_detached.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <base/base_record.h>
#include <member/member_disk.h>
#include <unistd.h>

#define HEX_MAX	(2 * MEMBER_DISK_BYTES_MAX + 1)

/* As for cmcld, a file without a good slot is an empty disk. */
static int read_hex(const struct clconfd *daemon, struct base_record *record, char hex[HEX_MAX])
{
	char *bytes;
	ssize_t size = base_record_open(record, daemon->options.disk, MEMBER_DISK_BYTES_MAX,
					&bytes);

	hex[0] = '\0';
	if (size < 0)
		return size == -ENOENT || size == -EBADMSG ? 0 : (int)size;
	base_hex_write(hex, bytes, (size_t)size);
	free(bytes);
	return 0;
}

void clconfd_vote_get(struct ipc_request *request, json_t *args, void *arg)
{
	const struct clconfd *daemon = arg;
	bool runs = clconfd_cmcld_runs(daemon);
	struct base_record record;
	char hex[HEX_MAX];
	int err = read_hex(daemon, &record, hex);
	struct conf_binary_head head = { 0 };
	bool staged = !access(clconfd_etc(daemon, "cmclconfig.staged"), F_OK);
	const char *reason;

	clconfd_store_current(daemon, NULL, &head, &reason);
	if (err)
		ipc_reply_error(request, -err, "%s: %s", daemon->options.disk, strerror(-err));
	else
		ipc_reply_result(request, utf8_pack("{s:b,s:s,s:I,s:b,s:o*}", "cmcld", runs, "data",
						    hex, "generation", (json_int_t)head.generation,
						    "staged", staged,
						    "detached", clconfd_detached_here(daemon)));
}

static int replace(const struct clconfd *daemon, const char *was, const char *data)
{
	size_t size = strlen(data) / 2;
	u8 bytes[MEMBER_DISK_BYTES_MAX];
	struct base_record record;
	char hex[HEX_MAX];
	int err;

	if (!size || size > sizeof(bytes) || base_hex_read(data, bytes, size))
		return -EINVAL;
	if (clconfd_cmcld_runs(daemon))
		return -EBUSY;
	err = read_hex(daemon, &record, hex);
	if (err)
		return err;
	return strcmp(hex, was) ? -ESTALE : base_record_write(&record, bytes, size);
}

/* A cmcld opens its socket, then takes the lock to read: it is seen here, or reads the result. */
void clconfd_vote_put(struct ipc_request *request, json_t *args, void *arg)
{
	const struct clconfd *daemon = arg;
	const char *was, *data;
	int lock, err;

	if (!clconfd_args(request, args, "{s:s,s:s}", "was", &was, "data", &data))
		return;
	lock = base_record_lock(daemon->options.disk);
	/* An override may create the file. At worst a cmcld that starts then finds it empty. */
	err = lock < 0 && lock != -ENOENT ? lock : replace(daemon, was, data);
	if (lock >= 0)
		close(lock);
	if (err == -EBUSY || err == -ESTALE)
		ipc_reply_error(request, -err, "its cmcld was started meanwhile, or another "
				"command is running");
	else if (err)
		ipc_reply_error(request, -err, "%s: %s", daemon->options.disk, strerror(-err));
	else
		ipc_reply_result(request, json_object());
}

u64 clconfd_vote_era(const struct clconfd *daemon, const struct conf *conf)
{
	const struct conf_node *self = conf_node_by_name(conf, daemon->options.node);
	struct base_record record;
	struct member_disk disk;
	char *bytes;
	ssize_t size = base_record_open(&record, daemon->options.disk, MEMBER_DISK_BYTES_MAX,
					&bytes);
	bool held;

	if (size < 0)
		return 0;
	held = self && !member_disk_decode(&disk, (const u8 *)bytes, (size_t)size, conf->cluster.id,
					   self->id);
	free(bytes);
	return held ? disk.committed.epoch - disk.committed.epoch % MEMBER_ERA_EPOCHS : 0;
}

void clconfd_vote_era_get(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(arg);
	u64 epoch = conf ? clconfd_vote_era(arg, conf) : 0;

	ipc_reply_result(request, utf8_pack("{s:I}", "epoch", (json_int_t)epoch));
}
