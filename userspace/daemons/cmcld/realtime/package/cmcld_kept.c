// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_kept.h"

#include <endian.h>
#include <stdlib.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_saver.h"
#include "cmcld_tables.h"

/* After a write has failed. */
#define RETRY_NS	BASE_NS_PER_S

enum { COPY, KEPT, DETACHED, FILES };

/**
 * struct cmcld_kept
 * @written_ns: when the last write began; 0: there was none
 * @changes: pkg_kept_changes() at that time
 * @confirmed: by node id: pkg_kept_digest() of what it has saved; 0: not known
 */
struct cmcld_kept {
	struct cmcld_saver *saver;
	struct cmcld_saver_file file[FILES];
	bool failing;
	u64 written_ns;
	u64 changes;
	u64 digest;
	u64 confirmed[CORE_NODE_ID_MAX + 1];
	struct pkg_kept records;
	u16 detached_count;
	struct pkg_saved detached[PKG_SLOTS];
};

/* ---- writing ---- */

static void detached_derive(struct cmcld_kept *kept)
{
	kept->detached_count = pkg_kept_detached(&kept->records, kept->detached);
	kept->file[DETACHED].size = kept->detached_count * sizeof(kept->detached[0]);
}

bool cmcld_kept_save(struct cmcld *cmcld)
{
	const struct pkg *pkg = cmcld_pkg_library(cmcld);
	struct cmcld_kept *kept = cmcld->kept;
	int err = cmcld_saver_result(kept->saver);
	size_t size;

	if (err == -EINPROGRESS)
		return false;
	if (err && !kept->failing)
		cmcld_log(LOG_ERR, "Cannot write %s or %s: %s", kept->file[KEPT].path,
			  kept->file[DETACHED].path, strerror(-err));
	kept->failing = err;
	if (!err && kept->written_ns && kept->changes == pkg_kept_changes(pkg))
		return true;
	if (err && base_clock_ns() < kept->written_ns + RETRY_NS)
		return false;
	size = pkg_kept_save(pkg, cmcld->conf->cluster.id, &kept->records);
	if (!size)
		return false;
	kept->file[COPY].size = size;
	kept->file[KEPT].size = size;
	detached_derive(kept);
	kept->digest = pkg_kept_digest(&kept->records);
	kept->written_ns = base_clock_ns();
	kept->changes = pkg_kept_changes(pkg);
	cmcld_saver_write(kept->saver, kept->file, FILES);
	return false;
}

u64 cmcld_kept_digest(const struct cmcld *cmcld, u64 incarnation)
{
	return pkg_saved_digest(cmcld->kept->detached, cmcld->kept->detached_count, incarnation);
}

/* ---- what the other members have saved: a digest of 0 asks, any other answers ---- */

static void send_digest(struct cmcld *cmcld, u16 node, u64 digest)
{
	u64 digest_le = htole64(digest);

	cmcld_session_send(cmcld->session, node, NET_SESSION_KEPT, &digest_le, sizeof(digest_le));
}

void cmcld_kept_message(struct cmcld *cmcld, u16 from, const void *data, size_t size)
{
	u64 digest_le;

	if (!cmcld->kept || size < sizeof(digest_le))
		return;
	memcpy(&digest_le, data, sizeof(digest_le));
	if (digest_le)
		cmcld->kept->confirmed[from] = le64toh(digest_le);
	else if (cmcld_kept_save(cmcld))
		send_digest(cmcld, from, cmcld->kept->digest);
}

void cmcld_kept_ask_anew(struct cmcld *cmcld)
{
	if (cmcld->kept)
		memset(cmcld->kept->confirmed, 0, sizeof(cmcld->kept->confirmed));
}

u16 cmcld_kept_lacking(struct cmcld *cmcld)
{
	const struct core_view *view = cmcld_member_view(cmcld);
	u16 lacking = 0;

	if (!cmcld->kept)
		return 0;
	if (!cmcld_kept_save(cmcld))
		return cmcld->self;
	for (u16 i = 0; view && i < view->count; i++) {
		u16 node = view->member[i].id;

		/* The silent partner of a tie cannot answer. */
		if (node == cmcld->self || cmcld->kept->confirmed[node] == cmcld->kept->digest ||
		    node == member_power_awaits(cmcld_member_library(cmcld)))
			continue;
		send_digest(cmcld, node, 0);
		lacking = node;
	}
	return lacking;
}

/* ---- reading ---- */

static bool load(struct cmcld *cmcld, const char *path)
{
	struct pkg_kept *records = &cmcld->kept->records;
	char *bytes = NULL;
	ssize_t size = base_file_read(path, sizeof(records->file), &bytes);
	bool good = size >= 0 &&
		    pkg_kept_load(records, cmcld->conf->cluster.id, bytes, (size_t)size);

	if (!good && size != -ENOENT)
		cmcld_log(LOG_WARNING, "%s is ignored: %s", path, size < 0 ?
			  strerror((int)-size) : "it is damaged, or belongs to another cluster");
	if (size >= 0)
		free(bytes);
	return good;
}

/* cmsrvassistd ends a package that this file lacks, as soon as cmcld connects. */
static void detached_restore(struct cmcld_kept *kept)
{
	const struct cmcld_saver_file *file = &kept->file[DETACHED];
	char *bytes;
	ssize_t size = base_file_read(file->path, sizeof(kept->detached), &bytes);
	bool same = size == (ssize_t)file->size && !memcmp(bytes, file->data, file->size);
	int err = same ? 0 : base_file_write(file->path, file->data, file->size, 0600);

	if (size >= 0)
		free(bytes);
	if (err)
		cmcld_log(LOG_ERR, "Cannot write %s: %s", file->path, strerror(-err));
}

/* STORED: release 0.2 wrote this file only. */
static int recall_detached(struct cmcld *cmcld)
{
	struct cmcld_kept *kept = cmcld->kept;
	char *bytes;
	ssize_t size = base_file_read(kept->file[DETACHED].path, sizeof(kept->detached), &bytes);

	if (size == -ENOENT) {
		size = 0;
	} else if (size < 0) {
		return (int)size;
	} else {
		memcpy(kept->detached, bytes, (size_t)size);
		free(bytes);
	}
	kept->detached_count = (u16)((size_t)size / sizeof(kept->detached[0]));
	if ((size_t)size % sizeof(kept->detached[0]) ||
	    !pkg_detach_recall(cmcld_pkg_library(cmcld), kept->detached, kept->detached_count))
		return -EBADMSG;
	return 0;
}

/* The copy is from this boot, so it is never older than the file. */
static int recall(struct cmcld *cmcld)
{
	struct cmcld_kept *kept = cmcld->kept;
	int err;

	if (load(cmcld, kept->file[COPY].path) || load(cmcld, kept->file[KEPT].path)) {
		detached_derive(kept);
		detached_restore(kept);
		pkg_kept_recall(cmcld_pkg_library(cmcld), &kept->records);
		return 0;
	}
	err = recall_detached(cmcld);
	if (err)
		cmcld_log(LOG_ERR, "Cannot read %s: %s. Copy it from another node, or delete it "
			  "if no package is detached.", kept->file[DETACHED].path, strerror(-err));
	return err;
}

int cmcld_kept_create(struct cmcld *cmcld, const struct cmcld_kept_places *places)
{
	struct cmcld_kept *kept;

	if (!places->file)
		return 0;
	kept = calloc(1, sizeof(*kept));
	if (!kept)
		return -ENOMEM;
	CMCLD_TABLE_ADD(kept->detached, CMCLD_TABLE_RUNS);
	cmcld->kept = kept;
	kept->file[COPY] = (struct cmcld_saver_file){ places->copy, .data = &kept->records.file };
	kept->file[KEPT] = (struct cmcld_saver_file){ places->file, .data = &kept->records.file };
	kept->file[DETACHED] = (struct cmcld_saver_file){ places->detached,
							  .data = kept->detached };
	return recall(cmcld) ?: cmcld_saver_start(&kept->saver);
}

void cmcld_kept_destroy(struct cmcld *cmcld)
{
	if (cmcld->kept)
		cmcld_saver_stop(cmcld->kept->saver);
	free(cmcld->kept);
	cmcld->kept = NULL;
}
