// SPDX-License-Identifier: GPL-2.0-or-later
#include "status_account.h"

#include <base/base.h>
#include <base/base_shell.h>

#define MISSING		(-1)
#define UNKNOWN		(-2)
#define WORD_MAX	300

static json_int_t id_of(const struct status_accounts *accounts, const char *account)
{
	const json_t *id = json_object_get(accounts->used, account);

	if (!json_is_integer(id))
		id = json_object_get(accounts->local, account);
	return json_is_integer(id) ? json_integer_value(id) : UNKNOWN;
}

/* The account of the same kind that has @id, or NULL. */
static const char *holder_of(json_t *local, const char *account, json_int_t id)
{
	const char *other;
	json_t *number;

	json_object_foreach(local, other, number)
		if (*other == *account && json_integer_value(number) == id)
			return other;
	return NULL;
}

static json_t *remedy_of(const struct status_accounts *own, const char *account, json_int_t right,
			 bool missing)
{
	const char *holder = holder_of(own->local, account, right);
	char first[WORD_MAX] = "", word[WORD_MAX];
	int kind = (int)strcspn(account, " ");

	if (holder)
		base_str_print(first, sizeof(first), "first give %s another number. Then ", holder);
	return utf8_sprintf("On %s %srun %.*s%s -%c %lld %s%s.",
			    own->node, first, kind, account, missing ? "add" : "mod", *account,
			    right, base_shell_word(account + kind + 1, word, sizeof(word)),
			    missing ? "" :
			    ", and renumber its local files; see tocsin help standby_differs");
}

static json_t *difference_of(const struct status_accounts *own,
			     const struct status_accounts *model, const char *account)
{
	json_int_t id = id_of(own, account), right = id_of(model, account);
	json_t *why;

	if (id == UNKNOWN && own->local && json_object_get(model->local, account))
		id = MISSING;
	if (right < 0 || id == UNKNOWN || id == right || !strchr(account, ' '))
		return NULL;
	why = id == MISSING ?
	      utf8_sprintf("%s of %s does not exist on %s", account, model->node, own->node) :
	      utf8_sprintf("%s has %cid %lld on %s and %lld on %s, so the package's files have "
			   "another owner after a move", account, *account, id, own->node, right,
			   model->node);
	return utf8_pack("{s:o, s:o}", "why", why,
			 "remedy", remedy_of(own, account, right, id == MISSING));
}

json_t *status_accounts_compare(const struct status_accounts *own,
				const struct status_accounts *model)
{
	json_auto_t *used = own->used ? json_copy(model->used) : NULL;
	json_t *differences = json_array(), *id;
	const char *account;

	json_object_update(used, own->used);
	json_object_foreach(used, account, id)
		json_array_append_new(differences, difference_of(own, model, account));
	return differences;
}
