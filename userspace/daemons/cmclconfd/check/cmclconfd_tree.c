// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_tree.h"

#include <ctype.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <grp.h>
#include <limits.h>
#include <pthread.h>
#include <pwd.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>
#include <assist/assist_path.h>
#include <base/base_json.h>
#include <base/base_key.h>
#include <base/base_space.h>
#include <conf/conf_item.h>
#include <installed/installed_tree.h>

/* A tree with more files is only reported as a whole, and only its top is watched. */
#define LISTED_MAX	500
#define REMEMBERED_MAX	50000
#define SUM_SIZE	32
#define DIGEST_SIZE	8
#define NAMES_SIZE	(64 * 1024)
/* A file that has changed more recently may change again without a new ctime. */
#define SETTLED_S	2

/* By path, {stamp, sum} of the content that was last read. */
static struct {
	pthread_mutex_t lock;
	json_t *sums;
} remembered = { .lock = PTHREAD_MUTEX_INITIALIZER };

/**
 * struct walk
 * @secret: keys the digests, so that no reader of a report can test a guess at a password
 * @whole: the sum of the tree so far
 * @unnamed: the name of a file cannot be shown, or given to a command
 */
struct walk {
	const struct conf *conf;
	u8 secret[BASE_KEY_SIZE], whole[SUM_SIZE];
	json_t *files, *details;
	size_t count;
	bool unnamed;
};

/* ---- one file ---- */

static json_t *content_read(const char *path, size_t size)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY);
	char *content = malloc(size + 1), hex[2 * SUM_SIZE + 1];
	bool whole = fd >= 0 && content && (!size || read(fd, content, size) == (ssize_t)size);
	u8 sum[SUM_SIZE];

	whole = whole && !gnutls_hash_fast(GNUTLS_DIG_SHA256, content, size, sum);
	if (content)
		base_key_wipe(content, size);
	free(content);
	if (fd >= 0)
		close(fd);
	if (!whole)
		return NULL;
	base_hex_write(hex, sum, sizeof(sum));
	return utf8_string(hex);
}

/* Return: a new string, or NULL if the file cannot be read. */
static json_t *content_sum(const char *path, const struct stat *st)
{
	json_auto_t *stamp = utf8_sprintf("%ju %jd.%ld", (uintmax_t)st->st_ino,
					  (intmax_t)st->st_ctim.tv_sec, st->st_ctim.tv_nsec);
	json_t *known, *sum = NULL;

	if (st->st_size > INSTALLED_FILE_MAX)
		return utf8_sprintf("%jd", (intmax_t)st->st_size);
	pthread_mutex_lock(&remembered.lock);
	known = json_object_get(remembered.sums, path);
	if (json_equal(json_object_get(known, "stamp"), stamp))
		sum = json_copy(json_object_get(known, "sum"));
	pthread_mutex_unlock(&remembered.lock);
	if (sum)
		return sum;
	sum = content_read(path, (size_t)st->st_size);
	if (!sum || llabs(time(NULL) - st->st_ctim.tv_sec) <= SETTLED_S)
		return sum;
	pthread_mutex_lock(&remembered.lock);
	remembered.sums = remembered.sums ?: json_object();
	if (json_object_size(remembered.sums) >= REMEMBERED_MAX)
		json_object_clear(remembered.sums);
	json_object_set_new_nocheck(remembered.sums, path, utf8_pack(
		"{s:o, s:o}", "stamp", json_copy(stamp), "sum", json_copy(sum)));
	pthread_mutex_unlock(&remembered.lock);
	return sum;
}

/* Names count, as for cmsync. Root's files need no look-up. */
static void owner_print(const struct stat *st, char *text, size_t size)
{
	struct passwd user, *user_found = NULL;
	struct group group, *group_found = NULL;
	char room[NAMES_SIZE];
	size_t used;

	base_str_print(text, size, "%u", (unsigned int)st->st_uid);
	if (st->st_uid && !getpwuid_r(st->st_uid, &user, room, sizeof(room), &user_found) &&
	    user_found)
		base_str_print(text, size / 2, "%s", user.pw_name);
	used = strlen(text);
	base_str_print(text + used, size - used, ":%u", (unsigned int)st->st_gid);
	if (st->st_gid && !getgrgid_r(st->st_gid, &group, room, sizeof(room), &group_found) &&
	    group_found)
		base_str_print(text + used, size - used, ":%s", group.gr_name);
}

static json_t *digest_pack(const u8 sum[SUM_SIZE])
{
	char hex[2 * DIGEST_SIZE + 1];

	base_hex_write(hex, sum, DIGEST_SIZE);
	return utf8_string(hex);
}

static json_int_t ms_of(const struct timespec *time)
{
	return (json_int_t)time->tv_sec * 1000 + time->tv_nsec / 1000000;
}

static bool is_printable(const char *path)
{
	json_auto_t *text = utf8_string(path);

	for (const char *c = path; *c; c++)
		if (iscntrl((unsigned char)*c))
			return false;
	return text && !strcmp(json_string_value(text), path);
}

static void file_add(struct walk *walk, const char *path, const struct stat *st)
{
	json_auto_t *content = S_ISREG(st->st_mode) ? content_sum(path, st) : NULL;
	char target[BASE_PATH_MAX] = "", owner[256], text[3 * BASE_PATH_MAX];
	u8 sum[SUM_SIZE] = { 0 };

	if (S_ISLNK(st->st_mode) && readlink(path, target, sizeof(target) - 1) < 0)
		return;
	owner_print(st, owner, sizeof(owner));
	base_str_print(text, sizeof(text), "%o %s %s\n%s", (unsigned int)st->st_mode, owner,
		       json_string_value(content) ?: target, path);
	gnutls_hmac_fast(GNUTLS_MAC_SHA256, walk->secret, sizeof(walk->secret), text, strlen(text),
			 sum);
	/* With an exclusive or, a file that two links lead to would cancel out. */
	for (size_t i = 0; i < sizeof(sum); i++)
		walk->whole[i] += sum[i];
	if (++walk->count > LISTED_MAX)
		return;
	walk->unnamed |= !is_printable(path);
	utf8_object_set_new(walk->files, path, digest_pack(sum));
	utf8_object_set_new(walk->details, path, utf8_pack(
		"{s:I, s:I, s:b}", "mtime_ms", ms_of(&st->st_mtim), "ctime_ms", ms_of(&st->st_ctim),
		"optional", true));
}

/* ---- which paths ---- */

/* An open file on a package's storage would keep it from being unmounted. */
static bool is_on_storage(const struct conf *conf, const char *path,
			  const char *(*find)(const struct conf *conf,
					      const struct conf_package *package, const char *path))
{
	for (u16 i = 0; i < conf->package_count; i++)
		if (find(conf, &conf->package[i], path))
			return true;
	return false;
}

static void top_add(json_t *tops, const struct conf *conf, const char *path)
{
	if (*path == '/' && is_printable(path) && !is_on_storage(conf, path, assist_path_provided))
		utf8_object_set_new(tops, path, json_true());
}

/* A symbolic link is of no use without the file behind it. */
static void named_add(json_t *tops, const struct conf *conf, const char *named)
{
	char path[BASE_PATH_MAX], real[PATH_MAX];
	struct stat st;

	base_str_copy(path, sizeof(path), named);
	for (size_t length = strlen(path); length > 1 && path[length - 1] == '/'; )
		path[--length] = '\0';
	top_add(tops, conf, path);
	if (json_object_get(tops, path) && !lstat(path, &st) && S_ISLNK(st.st_mode) &&
	    realpath(path, real))
		top_add(tops, conf, real);
}

/* Return: a new object with the paths as its keys. */
static json_t *tops_list(const struct clconfd *daemon, const struct conf *conf,
			 const struct conf_package *package)
{
	const struct conf_item *item = NULL;
	json_t *tops = json_object();
	char *text, *rest, *line;

	while (package && (item = conf_item_next(conf, package, item, "sync_path")))
		named_add(tops, conf, conf_text(conf, item->value));
	if (package ||
	    base_file_read(clconfd_etc(daemon, INSTALLED_SYNCED), INSTALLED_SYNCED_MAX, &text) < 0)
		return tops;
	for (rest = text; (line = strsep(&rest, "\n")); )
		top_add(tops, conf, line);
	free(text);
	return tops;
}

static void walk_run(const struct clconfd *daemon, const char *top, installed_visit_t *visit,
		     struct walk *walk)
{
	const struct installed_dirs dirs = {
		daemon->options.etc, daemon->options.run, BASE_SPACE_STATE,
	};

	installed_tree_walk(&dirs, top, visit, walk);
}

/* Is it a directory or a link that leads onto a package's storage? */
static bool leads_to_storage(const struct walk *walk, const char *path, const struct stat *st)
{
	if (S_ISLNK(st->st_mode))
		return is_on_storage(walk->conf, path, assist_path_provided);
	return S_ISDIR(st->st_mode) && is_on_storage(walk->conf, path, assist_path_below);
}

/* ---- digests ---- */

static bool digest_visit(void *arg, const char *path, const struct stat *st)
{
	struct walk *walk = arg;

	if (!S_ISDIR(st->st_mode))
		file_add(walk, path, st);
	return !leads_to_storage(walk, path, st);
}

static json_t *tree_read(const struct clconfd *daemon, const struct conf *conf,
			 const struct base_key *key, const char *top)
{
	json_auto_t *files = json_object(), *details = json_object();
	struct walk walk = { .conf = conf, .files = files, .details = details };
	bool listed;

	base_key_derive(key, BASE_KEY_FILES, walk.secret);
	walk_run(daemon, top, digest_visit, &walk);
	base_key_wipe(walk.secret, sizeof(walk.secret));
	listed = walk.count <= LISTED_MAX && !walk.unnamed;
	return utf8_pack("{s:i, s:o, s:O*, s:O*}", "key", (int)key->id,
			 "digest", digest_pack(walk.whole), "scripts", listed ? files : NULL,
			 "details", listed ? details : NULL);
}

json_t *clconfd_trees(const struct clconfd *daemon, const struct conf *conf,
		      const struct conf_package *package)
{
	json_auto_t *tops = tops_list(daemon, conf, package);
	json_t *trees = json_object(), *value;
	char error[CLCONFD_TEXT_MAX];
	struct base_key key;
	const char *top;

	if (!json_object_size(tops) ||
	    base_key_read(clconfd_etc(daemon, "key"), &key, error, sizeof(error)))
		return trees;
	json_object_foreach(tops, top, value)
		utf8_object_set_new(trees, top, tree_read(daemon, conf, &key, top));
	base_key_wipe(&key, sizeof(key));
	return trees;
}

/* ---- watching ---- */

/* A link needs no watch, because its directory changes when it is replaced. */
static bool watch_visit(void *arg, const char *path, const struct stat *st)
{
	struct walk *walk = arg;

	if (walk->count > LISTED_MAX || leads_to_storage(walk, path, st))
		return false;
	if (walk->count++ && !S_ISLNK(st->st_mode))
		json_array_append_new(walk->files, utf8_string(path));
	return true;
}

void clconfd_trees_watch(const struct clconfd *daemon, const struct conf *conf,
			 const struct conf_package *package, json_t *watched)
{
	json_auto_t *tops = tops_list(daemon, conf, package);
	const char *top;
	json_t *value;

	if (!package)
		json_array_append_new(watched, utf8_string(clconfd_etc(daemon, INSTALLED_SYNCED)));
	if (json_object_size(tops))
		json_array_append_new(watched, utf8_string(clconfd_etc(daemon, "key")));
	json_object_foreach(tops, top, value) {
		json_auto_t *below = json_array();
		struct walk walk = { .conf = conf, .files = below };

		walk_run(daemon, top, watch_visit, &walk);
		json_array_append_new(watched, utf8_string(top));
		if (walk.count <= LISTED_MAX)
			json_array_extend(watched, below);
	}
}
