// SPDX-License-Identifier: GPL-2.0-or-later
#include "status_drift.h"
#include "status_account.h"

#include <base/base.h>
#include <base/base_json.h>
#include <base/base_shell.h>

#define TEXT_MAX	1024
/* Leaves room for the rest of a remedy. */
#define PATHS_MAX	600

/*
 * @scripts: digests by path; @details: by path; @trees: the same two, by their top. All are NULL if
 * the node has no findings.
 */
struct side {
	const char *node;
	json_t *scripts, *details, *trees;
	struct status_accounts accounts;
};

/* In the order in which they are reported. */
enum drift {
	DRIFT_NONE,
	DRIFT_BEHIND,	/* the model's file is the newer one, or the only one */
	DRIFT_UNCLEAR,	/* the other node's file is newer, or the times do not tell */
	DRIFT_SURPLUS,	/* the model lacks the file */
	DRIFTS
};

/* @words: as many paths of one kind of drift as fit, each after a blank and quoted for a shell */
struct paths {
	const char *first;
	bool first_exists;
	json_int_t count;
	char words[PATHS_MAX];
};

/* @seen: the paths that are sorted already, or are not to be reported */
struct sorting {
	struct paths paths[DRIFTS];
	json_t *seen;
};

static struct side side_of(const char *package, const struct status_drift_node *node)
{
	const json_t *findings = json_object_get(json_object_get(node->report, "packages"),
						 package);

	return (struct side){
		node->name, json_object_get(findings, "scripts"),
		json_object_get(findings, "details"), json_object_get(findings, "trees"),
		{ node->name, json_object_get(findings, "accounts"),
		  json_object_get(node->report, "local_accounts") },
	};
}

static json_t *drift_pack(const char *why, json_int_t count, const char *remedy,
			  const char *command)
{
	char more[40] = "", text[TEXT_MAX];

	if (count > 1)
		base_str_print(more, sizeof(more), " (and %lld more)", count - 1);
	base_str_print(text, sizeof(text), "%s%s", why, more);
	return utf8_pack("{s:s, s:s, s:s}", "why", text, "remedy", remedy, "command", command);
}

static json_t *accounts_compare(const struct side *own, const struct side *model)
{
	json_auto_t *differences = status_accounts_compare(&own->accounts, &model->accounts);
	const json_t *first = json_array_get(differences, 0);

	return !first ? NULL : drift_pack(base_json_text(first, "why"),
					  (json_int_t)json_array_size(differences),
					  base_json_text(first, "remedy"), "");
}

/* Both times must say so: a restored backup has an old mtime, and chmod gives a new ctime. */
static bool is_newer(const json_t *detail, const json_t *other)
{
	return detail && other &&
	       base_json_int(detail, "mtime_ms") > base_json_int(other, "mtime_ms") &&
	       base_json_int(detail, "ctime_ms") > base_json_int(other, "ctime_ms");
}

/* A script that is missing on either node is an error there, and no difference. */
static enum drift drift_of(const char *path, const struct side *own, const struct side *model)
{
	const json_t *digest = json_object_get(own->scripts, path);
	const json_t *right = json_object_get(model->scripts, path);
	const json_t *own_detail = json_object_get(own->details, path);
	const json_t *model_detail = json_object_get(model->details, path);

	if (!digest)
		return own->details && base_json_flag(model_detail, "optional") ? DRIFT_BEHIND :
		       DRIFT_NONE;
	if (!right)
		return model->details && base_json_flag(own_detail, "optional") ? DRIFT_SURPLUS :
		       DRIFT_NONE;
	if (json_equal(digest, right))
		return DRIFT_NONE;
	return is_newer(model_detail, own_detail) ? DRIFT_BEHIND : DRIFT_UNCLEAR;
}

static void word_add(struct paths *paths, const char *path)
{
	size_t used = strlen(paths->words);
	char word[TEXT_MAX];

	base_shell_word(path, word, sizeof(word));
	if (*path && used + 1 + strlen(word) < PATHS_MAX)
		base_str_print(paths->words + used, PATHS_MAX - used, " %s", word);
}

/* cmsync copies a symbolic link as a link, so the file behind it has to be named, too. */
static void path_add(struct sorting *sorting, enum drift drift, const char *path, bool exists,
		     const json_t *details)
{
	struct paths *paths = &sorting->paths[drift];

	if (drift == DRIFT_NONE || json_object_get(sorting->seen, path))
		return;
	utf8_object_set_new(sorting->seen, path, json_true());
	if (!paths->count++) {
		paths->first = path;
		paths->first_exists = exists;
	}
	word_add(paths, path);
	word_add(paths, base_json_text(json_object_get(details, path), "target"));
}

static void files_sort(struct sorting *sorting, const struct side *own, const struct side *model)
{
	const char *path;
	json_t *digest;

	json_object_foreach(model->scripts, path, digest)
		path_add(sorting, drift_of(path, own, model), path,
			 json_object_get(own->scripts, path), model->details);
	json_object_foreach(own->scripts, path, digest)
		if (!json_object_get(model->scripts, path))
			path_add(sorting, drift_of(path, own, model), path, true, NULL);
}

static struct side tree_side(const json_t *tree)
{
	return (struct side){
		.scripts = json_object_get(tree, "scripts"),
		.details = json_object_get(tree, "details"),
	};
}

/* Only a tree that both nodes have read, and with the same key of the cluster, can be compared. */
static void trees_sort(struct sorting *sorting, const struct side *own, const struct side *model)
{
	const char *top;
	json_t *right;

	json_object_foreach(model->trees, top, right) {
		const json_t *tree = json_object_get(own->trees, top);
		const struct side own_side = tree_side(tree), model_side = tree_side(right);

		if (!tree || base_json_int(tree, "key") != base_json_int(right, "key") ||
		    base_json_is(tree, "digest", base_json_text(right, "digest")))
			continue;
		if (own_side.scripts && model_side.scripts)
			files_sort(sorting, &own_side, &model_side);
		else
			path_add(sorting, DRIFT_UNCLEAR, top, true, NULL);
	}
}

/* The other node may have release 0.6, which lacks tocsin copy. @package: "" for files of none */
static json_t *behind_pack(const char *package, const struct paths *behind, json_int_t count,
			   const struct side *own, const struct side *model)
{
	char why[TEXT_MAX], sync[TEXT_MAX], remedy[TEXT_MAX], command[TEXT_MAX];
	bool exists = behind->first_exists;
	/* With -p it would also overwrite the files that may be newer on the other node. */
	bool all = behind->count == count && *package;

	base_str_print(why, sizeof(why), exists ? "%s differs from the file on %s" :
		       "%s is missing, and %s has it", behind->first, model->node);
	base_str_print(sync, sizeof(sync), "cmsync%s%s -n %s%s", all ? " -p " : "",
		       all ? package : "", own->node, behind->words);
	base_str_print(remedy, sizeof(remedy), "Run %s on %s%s.", sync, model->node,
		       exists ? ", which has the newer version" : "");
	base_str_print(command, sizeof(command), "cmexec %s %s", model->node, sync);
	return drift_pack(why, count, remedy, command);
}

static json_t *files_compare(const char *package, const struct side *own, const struct side *model,
			     json_t *seen)
{
	struct sorting sorting = { .seen = seen };
	const struct paths *paths = sorting.paths;
	const struct paths *unclear = &paths[DRIFT_UNCLEAR], *surplus = &paths[DRIFT_SURPLUS];
	char why[TEXT_MAX], remedy[TEXT_MAX];
	json_int_t count;

	files_sort(&sorting, own, model);
	trees_sort(&sorting, own, model);
	count = paths[DRIFT_BEHIND].count + unclear->count + surplus->count;
	if (!count)
		return NULL;
	if (paths[DRIFT_BEHIND].count)
		return behind_pack(package, &paths[DRIFT_BEHIND], count, own, model);
	if (unclear->count) {
		base_str_print(why, sizeof(why), "%s differs from the file on %s", unclear->first,
			       model->node);
		/* -p alone leaves out units, and a script below /usr. */
		base_str_print(remedy, sizeof(remedy), "Run tocsin copy%s%s%s on the node that has "
			       "the right version.", *package ? " " : "", package,
			       unclear->words);
	} else {
		base_str_print(why, sizeof(why), "%s does not exist on %s", surplus->first,
			       model->node);
		base_str_print(remedy, sizeof(remedy), "On %s remove the file, or run tocsin "
			       "copy%s if all nodes need it.", own->node, surplus->words);
	}
	return drift_pack(why, count, remedy, "");
}

json_t *status_drift_find(const char *package, const struct status_drift_node *own,
			  const struct status_drift_node *model)
{
	const struct side own_side = side_of(package, own), model_side = side_of(package, model);
	json_auto_t *seen = json_object();

	return accounts_compare(&own_side, &model_side) ?:
	       files_compare(package, &own_side, &model_side, seen);
}

/* Marks the files of the node's packages, whose differences are reported for those. */
static void packages_mark(json_t *seen, const struct status_drift_node *node)
{
	json_t *findings, *tree;
	const char *name, *top;

	json_object_foreach(json_object_get(node->report, "packages"), name, findings) {
		json_object_update(seen, json_object_get(findings, "scripts"));
		json_object_foreach(json_object_get(findings, "trees"), top, tree) {
			utf8_object_set_new(seen, top, json_true());
			json_object_update(seen, json_object_get(tree, "scripts"));
		}
	}
}

static json_t *synced_compare(const struct status_drift_node *own,
			      const struct status_drift_node *model)
{
	const struct side own_side = { own->name, .trees = json_object_get(own->report, "synced") };
	const struct side model_side = {
		model->name, .trees = json_object_get(model->report, "synced"),
	};
	json_auto_t *seen = json_object();
	json_auto_t *any = files_compare("", &own_side, &model_side, seen);

	if (!any)
		return NULL;
	json_object_clear(seen);
	packages_mark(seen, own);
	packages_mark(seen, model);
	return files_compare("", &own_side, &model_side, seen);
}

static bool has_command(const json_t *drift)
{
	return *base_json_text(drift, "command");
}

json_t *status_drift_synced(const struct status_drift_node *nodes, size_t count, size_t own)
{
	json_auto_t *unclear = NULL;

	for (size_t other = 0; other < count; other++) {
		json_auto_t *drift = synced_compare(&nodes[own], &nodes[other]), *reverse = NULL;

		if (has_command(drift))
			return json_incref(drift);
		if (!drift || unclear || other > own)
			continue;
		reverse = synced_compare(&nodes[other], &nodes[own]);
		if (!has_command(reverse))
			unclear = json_incref(drift);
	}
	return json_incref(unclear);
}
