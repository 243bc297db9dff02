// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the views of two sides that have both gone on (membership.rst, rule 34). */
#include "incident_fold.h"

static bool are_twins(const json_t *one, const json_t *other)
{
	return base_json_flag(one, "continued") && base_json_flag(other, "continued") &&
	       incident_int(one, "epoch") == incident_int(other, "epoch") &&
	       base_json_is(one, "before", base_json_text(other, "before"));
}

/* Adds the hashes of the view at @first and its successors to @line. Return: the last epoch. */
static s64 line_follow(const json_t *views, size_t first, json_t *line)
{
	s64 epoch = 0;

	for (size_t i = first; i < json_array_size(views); i++) {
		const json_t *view = json_array_get(views, i);

		if (i != first && !(base_json_flag(view, "continued") &&
				    json_object_get(line, base_json_text(view, "before"))))
			continue;
		utf8_object_set_new(line, base_json_text(view, "hash"), json_true());
		epoch = incident_int(view, "epoch");
	}
	return epoch;
}

json_t *incident_splits(const json_t *views)
{
	json_t *splits = json_object();

	for (size_t i = 1; i < json_array_size(views); i++) {
		json_auto_t *earlier = NULL, *later = NULL;
		bool later_stays;

		if (!are_twins(json_array_get(views, i - 1), json_array_get(views, i)))
			continue;
		earlier = json_object();
		later = json_object();
		later_stays = line_follow(views, i, later) > line_follow(views, i - 1, earlier);
		json_object_update(splits, later_stays ? earlier : later);
		utf8_object_set_new(splits,
				    base_json_text(json_array_get(views, i - !later_stays), "hash"),
				    json_false());
	}
	return splits;
}

bool incident_is_given_up(const json_t *splits, const json_t *view)
{
	return view && json_is_true(json_object_get(splits, base_json_text(view, "hash")));
}
