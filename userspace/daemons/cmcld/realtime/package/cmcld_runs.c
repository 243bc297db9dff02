// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_runs.h"

#include <endian.h>
#include <stdlib.h>

#include <conf/conf_claim.h>
#include <pkg/pkg_run.h>

#include "cmcld_log.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_resource.h"
#include "cmcld_saver.h"
#include "cmcld_subnet.h"
#include "cmcld_tables.h"

#define OWN_BYTES	(512 * 1024)
#define MAGIC_BYTES	(sizeof(CMCLD_RUNS_MAGIC) - 1)
/* One entry is sent at a time; all are repeated, because a full queue drops messages. */
#define NEXT_NS		(5 * BASE_NS_PER_MS)
#define REPEAT_NS	(10 * BASE_NS_PER_S)
/* No run has this number, so such an entry only replaces the one that other nodes have. */
#define RETRACTED	UINT32_MAX

/**
 * struct cmcld_runs
 * @recalled: @own is from the file, and cmsrvassistd has not said yet what still runs
 * @unsaved: the file is behind; @unjudged: subnets and resources have to be judged again
 * @sent: entries of @own in this round
 */
struct cmcld_runs {
	struct cmcld_saver *saver;
	struct cmcld_saver_file saved;
	int timer;
	bool recalled, unsaved, unjudged;
	u32 sent;
	struct cmcld_book own, others;
	struct conf_unpacked former;
	struct conf_claims claims;
	u8 room[2][CONF_OUTLINE_MAX];
	u8 own_bytes[OWN_BYTES];
	u8 other_bytes[CMCLD_SNAPSHOT_RUNS_BYTES];
	u8 file[MAGIC_BYTES + OWN_BYTES];
};

static bool is_retracted(const struct cmcld_entry *entry)
{
	return le32toh(entry->run_le) == RETRACTED;
}

static void soon(struct cmcld *cmcld)
{
	cmcld_loop_timer_set(cmcld->loop, cmcld->runs->timer, base_clock_ns());
}

static struct conf_outline outline_make(const struct cmcld *cmcld, const struct conf *conf,
					const char *name, int room)
{
	return conf_outline_make(conf, conf_package_by_name(conf, name),
				 cmcld_node_name(cmcld, cmcld->self), cmcld->runs->room[room]);
}

static u16 index_of(const struct conf *conf, const struct cmcld_entry *entry)
{
	const char *name = conf_outline_name(cmcld_entry_outline(entry));
	const struct conf_package *package = conf_package_by_name(conf, name);

	return package ? (u16)(package - conf->package) : PKG_NOBODY;
}

/* ---- a change of the configuration ---- */

/* Return: the node on which the package has a run, or 0. @outline: of that run. */
static u16 run_find(struct cmcld *cmcld, u16 package, struct conf_outline *outline)
{
	const struct pkg *pkg = cmcld_pkg_library(cmcld);
	const char *name = cmcld->conf->package[package].name;
	u32 run = pkg_run_here(pkg, package);
	struct pkg_status status;

	pkg_status_get(pkg, package, &status);
	if (run)
		*outline = cmcld_book_outline(&cmcld->runs->own, name, cmcld->self, run);
	else
		*outline = cmcld_book_outline(&cmcld->runs->others, name, status.node, status.run);
	if (!outline->size && (run || status.node))
		*outline = outline_make(cmcld, cmcld->conf, name, 0);
	return run ? cmcld->self : status.node;
}

/* Each node checks the runs of the others, too: their node may be lost. */
static int claims_check(struct cmcld *cmcld, bool *barred, char *why)
{
	struct conf_claims *claims = &cmcld->runs->claims;

	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const char *name = cmcld->conf->package[i].name;
		struct conf_outline outline;
		u16 node = run_find(cmcld, i, &outline);
		struct conf_move move;

		if (node && conf_claims_moved(claims, outline, &move)) {
			base_str_print(why, CMCLD_CONFIG_TEXT_MAX, "%s %.255s cannot go to package "
				       "%s: package %s still has it on node %s; run tocsin stop %s "
				       "first", move.keyword, move.value, move.to->name, name,
				       cmcld_node_name(cmcld, node), name);
			return -EBUSY;
		}
		if (conf_claims_moved(claims, outline_make(cmcld, cmcld->conf, name, 0), NULL))
			barred[i] = true;
	}
	return 0;
}

/* The outline that this node has to keep when @next replaces @old; size 0: none. */
static struct conf_outline to_keep(struct cmcld *cmcld, const struct conf *old, u16 package,
				   const struct conf *next)
{
	const char *name = old->package[package].name;
	const struct cmcld_entry *entry = cmcld_book_find(&cmcld->runs->own, name, cmcld->self);
	struct conf_outline outline = { 0 };

	if (!pkg_run_here(cmcld_pkg_library(cmcld), package) || (entry && !is_retracted(entry)))
		return outline;
	outline = outline_make(cmcld, old, name, 0);
	if (conf_outline_same(outline, outline_make(cmcld, next, name, 1)))
		outline.size = 0;
	return outline;
}

int cmcld_runs_check(struct cmcld *cmcld, const struct conf *next, bool barred[CONF_PACKAGES_MAX],
		     char why[CMCLD_CONFIG_TEXT_MAX])
{
	size_t used = cmcld->runs->own.used;

	for (u16 i = 0; i < cmcld->conf->package_count; i++) {
		const char *name = cmcld->conf->package[i].name;
		u32 size = to_keep(cmcld, cmcld->conf, i, next).size;

		barred[i] = !conf_package_by_name(next, name);
		used += size ? sizeof(struct cmcld_entry) + size : 0;
		if (used <= OWN_BYTES && !(barred[i] && size))
			continue;
		base_str_print(why, CMCLD_CONFIG_TEXT_MAX, "package %s is not halted%s; run tocsin "
			       "stop %s first", name, barred[i] ? "" :
			       ", and too many running packages were changed", name);
		return -EBUSY;
	}
	if (!conf_claims_begin(&cmcld->runs->claims, cmcld->conf, next,
			       cmcld_node_name(cmcld, cmcld->self)))
		return 0;
	return claims_check(cmcld, barred, why);
}

static void renumber(struct cmcld_book *book, const struct conf *conf)
{
	for (struct cmcld_entry *entry = cmcld_book_next(book, NULL); entry; ) {
		entry->package = index_of(conf, entry);
		entry = entry->package == PKG_NOBODY ? cmcld_book_remove(book, entry) :
			cmcld_book_next(book, entry);
	}
}

static void own_remove(struct cmcld *cmcld, const char *name)
{
	struct cmcld_entry *entry = cmcld_book_find(&cmcld->runs->own, name, cmcld->self);

	if (entry)
		cmcld_book_remove(&cmcld->runs->own, entry);
}

void cmcld_runs_configure(struct cmcld *cmcld, const struct conf *old)
{
	struct pkg *pkg = cmcld_pkg_library(cmcld);
	struct cmcld_runs *runs = cmcld->runs;

	for (u16 i = 0; i < old->package_count; i++) {
		struct conf_outline outline = to_keep(cmcld, old, i, cmcld->conf);

		if (!outline.size)
			continue;
		pkg_run_outdate(pkg, i);
		own_remove(cmcld, old->package[i].name);
		if (cmcld_book_add(&runs->own, cmcld->self, pkg_run_here(pkg, i), outline))
			cmcld_log(LOG_NOTICE, "Package %s was changed; its run on this node keeps "
				  "the former definition until it is halted", old->package[i].name);
		else
			cmcld_log(LOG_ERR, "Package %s was changed, and there is no room for its "
				  "former definition; restart it", old->package[i].name);
		runs->unsaved = true;
	}
	renumber(&runs->own, cmcld->conf);
	renumber(&runs->others, cmcld->conf);
	cmcld_runs_greet(cmcld);
}

/* ---- this node's runs ---- */

void cmcld_runs_before(struct cmcld *cmcld, const struct pkg_event *event)
{
	struct cmcld_runs *runs = cmcld->runs;

	if (!runs || !runs->recalled || event->type != PKG_ASSIST_READY)
		return;
	runs->recalled = false;
	for (u16 i = 0; i < event->assist.count; i++) {
		const struct pkg_found *found = &event->assist.found[i];
		struct conf_outline outline = cmcld_book_outline(&runs->own,
			cmcld->conf->package[found->package].name, cmcld->self, found->run);

		if (!outline.size)
			continue;
		pkg_run_recall(cmcld_pkg_library(cmcld), found->package, found->run,
			       conf_outline_unpack(outline, &runs->former));
	}
}

void cmcld_runs_after(struct cmcld *cmcld)
{
	const struct pkg *pkg = cmcld_pkg_library(cmcld);
	struct cmcld_runs *runs = cmcld->runs;

	if (!runs || runs->recalled)
		return;
	for (struct cmcld_entry *entry = cmcld_book_next(&runs->own, NULL); entry; ) {
		u32 run = pkg_run_here(pkg, entry->package);
		bool lasts = is_retracted(entry) ? run != 0 : pkg_run_outdated(pkg, entry->package);
		bool up = lasts && pkg_run_up(pkg, entry->package);
		u32 run_le = htole32(is_retracted(entry) ? RETRACTED : run);

		if (!lasts || up != entry->up || run_le != entry->run_le) {
			runs->unsaved = true;
			runs->unjudged = true;
			runs->sent = 0;
			soon(cmcld);
		}
		entry->up = up;
		entry->run_le = run_le;
		entry = lasts ? cmcld_book_next(&runs->own, entry) :
			cmcld_book_remove(&runs->own, entry);
	}
}

struct conf_outline cmcld_runs_outline(const struct cmcld *cmcld, u16 package)
{
	const struct pkg *pkg = cmcld_pkg_library(cmcld);

	if (!pkg_run_outdated(pkg, package) || !pkg_run_up(pkg, package))
		return (struct conf_outline){ 0 };
	return cmcld_book_outline(&cmcld->runs->own, cmcld->conf->package[package].name,
				  cmcld->self, pkg_run_here(pkg, package));
}

u32 cmcld_runs_digest(const struct cmcld *cmcld, const struct conf *conf, const char *name)
{
	return conf_outline_digest(outline_make(cmcld, conf, name, 0));
}

void cmcld_runs_retract(struct cmcld *cmcld, u16 package)
{
	const char *name = cmcld->conf->package[package].name;
	struct cmcld_entry *entry = cmcld_book_find(&cmcld->runs->own, name, cmcld->self);

	if (entry)
		entry->run_le = htole32(RETRACTED);
	cmcld->runs->unsaved = cmcld->runs->unjudged = true;
	cmcld_runs_greet(cmcld);
}

const struct cmcld_book *cmcld_runs_own(const struct cmcld *cmcld)
{
	return &cmcld->runs->own;
}

const char *cmcld_runs_service(const struct cmcld *cmcld, u16 package, u16 service)
{
	struct conf_outline outline = cmcld_runs_outline(cmcld, package);
	const struct conf_package *run = &cmcld->conf->package[package];

	if (outline.size)
		run = conf_outline_unpack(outline, &cmcld->runs->former);
	return service < run->service_count ? run->service[service].name : "";
}

/* Return: false while the file is behind, or the result of its write is still to come. */
static bool save(struct cmcld_runs *runs)
{
	int err = runs->saver ? cmcld_saver_result(runs->saver) : 0;

	if (err == -EINPROGRESS)
		return false;
	if (!runs->saver || (!runs->unsaved && (!err || runs->sent)))
		return true;
	if (err)
		cmcld_log(LOG_ERR, "Cannot write " CMCLD_RUNS_FILE ": %s", strerror(-err));
	runs->unsaved = false;
	memcpy(runs->file, CMCLD_RUNS_MAGIC, MAGIC_BYTES);
	memcpy(runs->file + MAGIC_BYTES, runs->own.byte, runs->own.used);
	runs->saved.size = MAGIC_BYTES + runs->own.used;
	cmcld_saver_write(runs->saver, &runs->saved, 1);
	return true;
}

static void recall(struct cmcld *cmcld, const char *path)
{
	struct cmcld_runs *runs = cmcld->runs;
	char *bytes;
	ssize_t size = base_file_read(path, sizeof(runs->file), &bytes);

	if (size < 0)
		return;
	if ((size_t)size >= MAGIC_BYTES && !memcmp(bytes, CMCLD_RUNS_MAGIC, MAGIC_BYTES)) {
		const struct cmcld_book file = {
			.byte = (u8 *)bytes + MAGIC_BYTES, .used = (u32)(size - MAGIC_BYTES) };
		const struct cmcld_entry *entry = NULL;

		while ((entry = cmcld_book_next(&file, entry)))
			cmcld_book_add(&runs->own, cmcld->self, le32toh(entry->run_le),
				       cmcld_entry_outline(entry));
	}
	free(bytes);
	renumber(&runs->own, cmcld->conf);
	runs->recalled = true;
}

/* ---- the other nodes ---- */

/* Return: false if the round is over. An outline that is too long loses its end, the storage. */
static bool send_next(struct cmcld *cmcld)
{
	struct cmcld_runs *runs = cmcld->runs;
	struct cmcld_book message = { .byte = runs->room[0], .room = CMCLD_SESSION_DATA_MAX };
	const struct cmcld_entry *entry = cmcld_book_next(&runs->own, NULL);
	struct conf_outline outline;

	for (u32 i = 0; entry && i < runs->sent; i++)
		entry = cmcld_book_next(&runs->own, entry);
	if (!entry || runs->recalled)
		return false;
	runs->sent++;
	outline = cmcld_entry_outline(entry);
	if (outline.size > message.room - sizeof(*entry))
		outline.size = message.room - sizeof(*entry);
	cmcld_book_add(&message, cmcld->self, le32toh(entry->run_le), outline);
	cmcld_send(cmcld, CMCLD_EVERY_PEER, NET_SESSION_RUN, message.byte, message.used);
	return true;
}

void cmcld_runs_greet(struct cmcld *cmcld)
{
	cmcld->runs->sent = 0;
	soon(cmcld);
}

void cmcld_runs_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size)
{
	const struct cmcld_book message = { .byte = (u8 *)data, .used = (u32)size };
	const struct cmcld_entry *news = cmcld_book_next(&message, NULL);
	struct cmcld_book *others = &cmcld->runs->others;
	u16 package = news ? index_of(cmcld->conf, news) : PKG_NOBODY;
	struct cmcld_entry *entry;

	if (package == PKG_NOBODY)
		return;
	entry = cmcld_book_find(others, cmcld->conf->package[package].name, peer);
	if (entry && entry->run_le == news->run_le &&
	    conf_outline_same(cmcld_entry_outline(entry), cmcld_entry_outline(news)))
		return;
	if (entry)
		cmcld_book_remove(others, entry);
	entry = cmcld_book_add(others, peer, le32toh(news->run_le), cmcld_entry_outline(news));
	if (entry)
		entry->package = package;
	cmcld_publish_mark(cmcld);
}

/* Forgets the runs that the records no longer have. */
static void others_prune(struct cmcld *cmcld)
{
	struct cmcld_book *others = &cmcld->runs->others;

	for (struct cmcld_entry *entry = cmcld_book_next(others, NULL); entry; ) {
		u16 node = le16toh(entry->node_le);
		struct pkg_status status;

		if (!pkg_status_on(cmcld_pkg_library(cmcld), entry->package, node, &status) &&
		    (status.status == PKG_STATUS_UNKNOWN ||
		     (status.node == node && status.run == le32toh(entry->run_le))))
			entry = cmcld_book_next(others, entry);
		else
			entry = cmcld_book_remove(others, entry);
	}
}

void cmcld_runs_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	const struct cmcld_book *from[] = { &cmcld->runs->own, &cmcld->runs->others };
	struct cmcld_book *to = &snapshot->runs;
	size_t room = cmcld_table_resident(sizeof(snapshot->run_bytes), CMCLD_TABLE_OUTLINE_BYTES);

	*to = (struct cmcld_book){ snapshot->run_bytes, (u32)room, 0 };
	for (size_t i = 0; i < sizeof(from) / sizeof(from[0]); i++)
		for (const struct cmcld_entry *e = NULL; (e = cmcld_book_next(from[i], e)); )
			cmcld_book_add(to, le16toh(e->node_le), le32toh(e->run_le),
				       cmcld_entry_outline(e));
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_runs *runs = cmcld->runs;
	bool busy = !save(runs);

	if (send_next(cmcld)) {
		busy = true;
	} else if (!busy) {
		runs->sent = 0;
		others_prune(cmcld);
	}
	cmcld_loop_timer_set(cmcld->loop, runs->timer, now_ns + (busy ? NEXT_NS : REPEAT_NS));
	if (!runs->unjudged)
		return;
	runs->unjudged = false;
	cmcld_resource_judge(cmcld);
	cmcld_subnet_view(cmcld);
}

int cmcld_runs_create(struct cmcld *cmcld, const char *path)
{
	struct cmcld_runs *runs = calloc(1, sizeof(*runs));

	if (!runs)
		return -ENOMEM;
	cmcld->runs = runs;
	runs->own = (struct cmcld_book){ runs->own_bytes, sizeof(runs->own_bytes), 0 };
	runs->others = (struct cmcld_book){ runs->other_bytes, sizeof(runs->other_bytes), 0 };
	runs->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	if (runs->timer < 0)
		return runs->timer;
	if (!path)
		return 0;
	recall(cmcld, path);
	runs->saved = (struct cmcld_saver_file){ .path = path, .data = runs->file };
	return cmcld_saver_start(&runs->saver);
}

void cmcld_runs_destroy(struct cmcld *cmcld)
{
	if (cmcld->runs)
		cmcld_saver_stop(cmcld->runs->saver);
	free(cmcld->runs);
	cmcld->runs = NULL;
}
