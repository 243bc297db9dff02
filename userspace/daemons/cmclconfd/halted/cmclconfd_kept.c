// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_kept.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <base/base_record.h>
#include <unistd.h>

#define FILE_MAX	sizeof(((struct pkg_kept *)0)->file)

static_assert(2 * FILE_MAX + 1024 < IPC_FRAME_MAX, "the file fits one message");

static size_t size_of(const struct pkg_kept *kept)
{
	return (kept->count + 1U) * sizeof(struct pkg_saved);
}

static bool load_hex(struct pkg_kept *kept, u64 cluster, const char *hex)
{
	size_t size = hex ? strlen(hex) / 2 : 0;
	u8 *bytes = size && size <= FILE_MAX ? malloc(size) : NULL;
	bool good = bytes && !base_hex_read(hex, bytes, size) &&
		    pkg_kept_load(kept, cluster, bytes, size);

	free(bytes);
	return good;
}

static bool load_file(struct pkg_kept *kept, u64 cluster, const char *path)
{
	char *bytes;
	ssize_t size = base_file_read(path, FILE_MAX, &bytes);
	bool good = size >= 0 && pkg_kept_load(kept, cluster, bytes, (size_t)size);

	if (size >= 0)
		free(bytes);
	return good;
}

static bool load_own(struct pkg_kept *kept, u64 cluster)
{
	return load_file(kept, cluster, PKG_KEPT_COPY) || load_file(kept, cluster, PKG_KEPT_FILE);
}

/* Return: 0 on a node without a configuration. */
static u64 cluster_of(const struct clconfd *daemon)
{
	struct conf_binary_head head;
	const char *reason;

	return clconfd_store_current(daemon, NULL, &head, &reason) < 0 ? 0 : head.cluster_id;
}

void clconfd_kept_get(struct ipc_request *request, json_t *args, void *arg)
{
	struct pkg_kept *kept = malloc(sizeof(*kept));
	char *hex = calloc(1, 2 * FILE_MAX + 1);

	if (kept && hex) {
		if (load_own(kept, cluster_of(arg)))
			base_hex_write(hex, &kept->file, size_of(kept));
		ipc_reply_result(request, utf8_pack("{s:s}", "data", hex));
	} else {
		ipc_reply_error(request, ENOMEM, "out of memory");
	}
	free(hex);
	free(kept);
}

/* ---- taking newer records ---- */

struct put {
	struct pkg_kept own;
	struct pkg_kept given;
	struct pkg_saved detached[PKG_SLOTS];
};

static bool names(const struct pkg_saved *saved, u16 count, const char *name)
{
	char other[CONF_NAME_MAX + 1];

	for (u16 i = 0; i < count; i++)
		if (pkg_saved_owner(&saved[i], other) && !strcmp(other, name))
			return true;
	return false;
}

/* STORED: the unstamped "detached" of 0.2 may be newer, so none of its packages is dropped. */
static bool covers_unstamped(const struct pkg_saved *given, u16 count)
{
	char name[CONF_NAME_MAX + 1], *bytes;
	ssize_t size = base_file_read(PKG_DETACHED_FILE, PKG_DETACHED_BYTES, &bytes);
	bool covers = true;

	if (size < 0)
		return true;
	for (size_t at = 0; at + sizeof(*given) <= (size_t)size; at += sizeof(*given))
		if (pkg_saved_owner((struct pkg_saved *)(bytes + at), name))
			covers &= names(given, count, name);
	free(bytes);
	return covers;
}

/* The copy is read first, so it is written last: an interrupted call is repeated in full. */
static int take(const struct clconfd *daemon, struct put *put, const char *hex)
{
	const struct pkg_kept *given = &put->given;
	u64 cluster = cluster_of(daemon);
	u16 count;

	if (!load_hex(&put->given, cluster, hex))
		return -EINVAL;
	if (clconfd_cmcld_runs(daemon))
		return -EBUSY;
	count = pkg_kept_detached(given, put->detached);
	if (load_own(&put->own, cluster) ? !pkg_stamp_below(&put->own.stamp, &given->stamp) :
	    !covers_unstamped(put->detached, count))
		return 0;
	return base_file_write(PKG_KEPT_FILE, &given->file, size_of(given), 0600) ?:
	       base_file_write(PKG_DETACHED_FILE, put->detached, count * sizeof(put->detached[0]),
			       0600) ?:
	       base_file_write(PKG_KEPT_COPY, &given->file, size_of(given), 0600);
}

/* The lock keeps a cmcld that starts meanwhile from joining, and so from saving its own. */
void clconfd_kept_put(struct ipc_request *request, json_t *args, void *arg)
{
	const struct clconfd *daemon = arg;
	struct put *put;
	const char *hex;
	int lock, err;

	if (!clconfd_args(request, args, "{s:s}", "data", &hex))
		return;
	put = malloc(sizeof(*put));
	lock = base_record_lock(daemon->options.disk);
	err = put ? take(daemon, put, hex) : -ENOMEM;
	if (lock >= 0)
		close(lock);
	free(put);
	if (err == -EBUSY)
		ipc_reply_error(request, EBUSY, "its cmcld was started meanwhile");
	else if (err)
		ipc_reply_error(request, -err, PKG_KEPT_FILE ": %s", strerror(-err));
	else
		ipc_reply_result(request, json_object());
}

/* ---- asking the nodes ---- */

static const char *data_of(const struct clconfd_call *call)
{
	return json_string_value(json_object_get(call->result, "data"));
}

const struct clconfd_call *clconfd_kept_newest(const struct clconfd *daemon, u64 cluster,
					       struct clconfd_call **calls, unsigned int count,
					       struct pkg_kept *kept)
{
	const struct clconfd_call *best = NULL;
	struct pkg_stamp newest = { 0 };

	for (unsigned int i = 0; i < count; i++) {
		clconfd_call_clear(calls[i]);
		calls[i]->op = "kept-get";
		clconfd_call_run(daemon, calls[i]);
		if (load_hex(kept, cluster, data_of(calls[i])) &&
		    pkg_stamp_below(&newest, &kept->stamp)) {
			newest = kept->stamp;
			best = calls[i];
		}
	}
	return best && load_hex(kept, cluster, data_of(best)) ? best : NULL;
}
