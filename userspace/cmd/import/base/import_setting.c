// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * References by id, and Pacemaker's sets of names and values. Among several sets the highest score
 * wins, and among equal scores the last set. For an operation's own meta-attributes the first wins,
 * and before Pacemaker 2.1.8 the lowest score.
 */
#include "import_setting.h"
#include "import_fail.h"
#include "import_pass.h"

#include <stdlib.h>

bool import_is_before(const struct import *im, const char *feature_set)
{
	const char *own = element_get(im->input->cib->root, "crm_feature_set");
	int order;

	return value_version_compare(own, feature_set, &order) && order < 0;
}

static int id_compare(const void *one, const void *other)
{
	const struct element *a = *(struct element *const *)one;
	const struct element *b = *(struct element *const *)other;

	return strcmp(element_text(a, "id"), element_text(b, "id")) ?: strcmp(a->name, b->name);
}

void import_ids_index(struct import *im)
{
	im->by_id = arena_take(im->arena, im->input->cib->count * sizeof(*im->by_id));
	for (struct element *at = im->input->cib->root; at; at = element_after(at))
		if (element_get(at, "id"))
			im->by_id[im->id_count++] = at;
	qsort(im->by_id, im->id_count, sizeof(*im->by_id), id_compare);
}

struct element *import_find(const struct import *im, const char *name, const char *id)
{
	const char *attribute[] = { "id", id, NULL };
	const struct element wanted = { .name = name, .attribute = attribute }, *key = &wanted;
	struct element **found = bsearch(&key, im->by_id, im->id_count, sizeof(*found), id_compare);

	return found ? *found : NULL;
}

struct element *import_resolve(struct import *im, struct element *element)
{
	const char *id = element_get(element, "id-ref");
	struct element *found = id ? import_find(im, element->name, id) : element;

	if (id && !found)
		import_fail(im, element, "there is no %s with the id %s", element->name, id);
	return import_spend(im, 1) ? found : NULL;
}

/* @replaces: it wins over an earlier pair. The value "#default" removes that one in any case. */
static void pair_add(struct import *im, struct setting **list, struct element *pair, bool ruled,
		     bool replaces)
{
	struct element *source = import_resolve(im, pair);
	const char *name = element_get(pair, "name") ?: element_text(source, "name");
	const char *value = element_get(source, "value");
	bool removes = value_is(value, "#default");
	unsigned int count = 0;

	if (!value)
		return;
	while (*list) {
		bool same = !(*list)->ruled && !strcmp((*list)->name, name);

		if (same && !replaces && !removes)
			break;
		if (same && !ruled) {
			*list = (*list)->next;
		} else {
			list = &(*list)->next;
			count++;
		}
	}
	import_spend(im, count / 16);
	if (count == IMPORT_SETTINGS_MAX)
		import_fail(im, pair, "more than %d settings of one kind", IMPORT_SETTINGS_MAX);
	if (*list || (removes && !ruled))
		return;
	*list = arena_take(im->arena, sizeof(**list));
	**list = (struct setting){ name, value, pair, ruled, NULL };
}

void import_setting_add(struct import *im, struct setting **list, const struct setting *setting)
{
	pair_add(im, list, setting->element, setting->ruled, false);
}

struct set {
	struct element *element;
	int score;
	unsigned int number;
};

/* Of equal scores Pacemaker reads the last set first. */
static int set_compare(const void *one, const void *other)
{
	const struct set *a = one, *b = other;

	return b->score - a->score ?: (int)b->number - (int)a->number;
}

/* The highest score goes first, and before it the set that Pacemaker's tools write into. */
static int set_score(const struct import *im, const struct element *set, bool replaces)
{
	int score = 0;

	if (value_is(element_get(set, "id"), "cib-bootstrap-options"))
		return SCORE_INFINITY + 1;
	value_score(element_get(set, "score"), &score);
	return replaces && !import_is_before(im, IMPORT_PACEMAKER_2_1_8) ? -score : score;
}

/* A template's sets count as the first ones of its primitive. Return: their number. */
static unsigned int sets_collect(struct import *im, const struct element *parent, const char *kind,
				 struct set **sets)
{
	const char *id = element_get(parent, "template");
	const struct element *owner[] = { id ? import_find(im, "template", id) : NULL, parent };
	unsigned int count = 0, children = 0;

	for (size_t i = 0; i < 2; i++)
		each_child(owner[i], at)
			children++;
	if (!children || !import_spend(im, children))
		return 0;
	*sets = arena_take(im->arena, children * sizeof(**sets));
	for (size_t i = 0; i < 2; i++) {
		each_child(owner[i], at) {
			struct element *set = element_is(at, kind) ? import_resolve(im, at) : NULL;

			(*sets)[count] = (struct set){ .element = set, .number = count };
			count += !!set;
		}
	}
	return count;
}

void import_settings_add(struct import *im, struct setting **list, const struct element *parent,
			 const char *kind)
{
	bool replaces = element_is(parent, "op") && !strcmp(kind, "meta_attributes");
	struct set *set = NULL;
	unsigned int count = sets_collect(im, parent, kind, &set);

	if (!count)
		return;
	for (unsigned int i = 0; i < count; i++)
		set[i].score = set_score(im, set[i].element, replaces);
	qsort(set, count, sizeof(*set), set_compare);
	for (unsigned int i = 0; i < count && import_spend(im, 1); i++) {
		/* Pacemaker 0.6 had the pairs one level deeper. */
		struct element *pairs = element_child(set[i].element, "attributes");
		bool ruled = element_child(set[i].element, "rule");

		each_child(pairs ?: set[i].element, at)
			if (import_spend(im, 1) && element_is(at, "nvpair"))
				pair_add(im, list, at, ruled, replaces);
	}
}

const char *import_setting(const struct setting *list, const char *name)
{
	each_setting(list, at)
		if (!at->ruled && !strcmp(at->name, name))
			return at->value;
	return NULL;
}

const char *import_meta(const struct import *im, const struct resource *resource, const char *name)
{
	for (; resource; resource = resource->parent) {
		const char *value = import_setting(resource->meta, name);

		if (value)
			return value;
	}
	return import_setting(im->resource_default, name);
}
