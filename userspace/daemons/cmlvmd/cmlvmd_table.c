// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_table.h"

#include <pthread.h>
#include <stdlib.h>

#define WAITING_MAX	4	/* for one name; the others find out at once */

struct claim {
	struct claim *next;
	char name[LVM_NAME_MAX];
	unsigned int waiting;
	bool taken;
	bool settled;
	char what_for[LVMD_HOLD_MAX];
	enum lvmd_guarded guarded;
	char note[LVMD_TEXT_MAX];
};

/* @lock guards all of it; @free: a name has become free */
struct lvmd_table {
	pthread_mutex_t lock;
	pthread_cond_t free;
	struct claim *first;
	struct lvm_vgs vgs;
};

struct lvmd_table *lvmd_table_new(void)
{
	struct lvmd_table *table = calloc(1, sizeof(*table));

	if (!table)
		return NULL;
	pthread_mutex_init(&table->lock, NULL);
	pthread_cond_init(&table->free, NULL);
	return table;
}

/* ---- names; an entry stays, there are as many as groups ---- */

static struct claim *claim_of(struct lvmd_table *table, const char *name)
{
	struct claim *claim;

	for (claim = table->first; claim; claim = claim->next)
		if (!strcmp(claim->name, name))
			return claim;
	claim = calloc(1, sizeof(*claim));
	if (!claim)
		return NULL;
	base_str_print(claim->name, sizeof(claim->name), "%s", name);
	claim->next = table->first;
	table->first = claim;
	return claim;
}

int lvmd_claim(struct lvmd_table *table, const char *name, bool wait)
{
	struct claim *claim;
	int err = 0;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	if (!claim || (claim->taken && (!wait || claim->waiting >= WAITING_MAX))) {
		err = -EBUSY;
	} else {
		claim->waiting++;
		while (claim->taken)
			pthread_cond_wait(&table->free, &table->lock);
		claim->waiting--;
		claim->taken = true;
	}
	pthread_mutex_unlock(&table->lock);
	return err;
}

void lvmd_unclaim(struct lvmd_table *table, const char *name)
{
	struct claim *claim;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	if (claim)
		claim->taken = false;
	pthread_cond_broadcast(&table->free);
	pthread_mutex_unlock(&table->lock);
}

static void settled_to(struct lvmd_table *table, const char *name, bool settled)
{
	struct claim *claim;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	if (claim)
		claim->settled = settled;
	pthread_mutex_unlock(&table->lock);
}

void lvmd_table_settled_set(struct lvmd_table *table, const char *name)
{
	settled_to(table, name, true);
}

void lvmd_table_settled_clear(struct lvmd_table *table, const char *name)
{
	settled_to(table, name, false);
}

bool lvmd_table_settled(struct lvmd_table *table, const char *name)
{
	struct claim *claim;
	bool settled;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	settled = claim && claim->settled;
	pthread_mutex_unlock(&table->lock);
	return settled;
}

void lvmd_table_for_set(struct lvmd_table *table, const char *name, const char *what_for)
{
	struct claim *claim;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	if (claim)
		base_str_print(claim->what_for, LVMD_HOLD_MAX, "%s", what_for);
	pthread_mutex_unlock(&table->lock);
}

void lvmd_table_for_get(struct lvmd_table *table, const char *name,
			char what_for[LVMD_HOLD_MAX])
{
	struct claim *claim;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	base_str_print(what_for, LVMD_HOLD_MAX, "%s", claim ? claim->what_for : "");
	pthread_mutex_unlock(&table->lock);
}

bool lvmd_table_guard_set(struct lvmd_table *table, const char *name,
			  enum lvmd_guarded guarded, const char *note)
{
	struct claim *claim;
	bool changed = false;

	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	if (claim) {
		changed = claim->guarded != guarded || strcmp(claim->note, note);
		claim->guarded = guarded;
		base_str_print(claim->note, sizeof(claim->note), "%s", note);
	}
	pthread_mutex_unlock(&table->lock);
	return changed;
}

enum lvmd_guarded lvmd_table_guard_get(struct lvmd_table *table, const char *name,
				       char note[LVMD_TEXT_MAX])
{
	enum lvmd_guarded guarded = LVMD_GUARD_NONE;
	struct claim *claim;

	note[0] = '\0';
	pthread_mutex_lock(&table->lock);
	claim = claim_of(table, name);
	if (claim) {
		guarded = claim->guarded;
		memcpy(note, claim->note, sizeof(claim->note));
	}
	pthread_mutex_unlock(&table->lock);
	return guarded;
}

/* ---- groups ---- */

int lvmd_vg_copy(const struct lvm_vg *vg, struct lvm_vg *out)
{
	*out = *vg;
	out->pv = calloc(vg->pv_count + 1, sizeof(*vg->pv));
	if (!out->pv) {
		*out = (struct lvm_vg){ 0 };
		return -ENOMEM;
	}
	if (vg->pv_count)
		memcpy(out->pv, vg->pv, vg->pv_count * sizeof(*vg->pv));
	return 0;
}

void lvmd_vg_free(struct lvm_vg *vg)
{
	free(vg->pv);
	*vg = (struct lvm_vg){ 0 };
}

static int copy_all(const struct lvm_vgs *vgs, struct lvm_vgs *out)
{
	out->count = 0;
	out->vg = calloc(vgs->count + 1, sizeof(*vgs->vg));
	if (!out->vg)
		return -ENOMEM;
	for (; out->count < vgs->count; out->count++) {
		if (lvmd_vg_copy(&vgs->vg[out->count], &out->vg[out->count])) {
			lvm_vgs_free(out);
			return -ENOMEM;
		}
	}
	return 0;
}

static unsigned int present(const struct lvm_vg *vg)
{
	return vg->pv_count - vg->missing;
}

/* A disk that is new or back needs the reservation, and lets the system ID be changed again. */
static void gain_notice(struct lvmd_table *table, const struct lvm_vg *vg)
{
	for (unsigned int i = 0; i < table->vgs.count; i++) {
		const struct lvm_vg *before = &table->vgs.vg[i];
		struct claim *claim;

		if (strcmp(before->uuid, vg->uuid) || present(vg) <= present(before))
			continue;
		claim = claim_of(table, vg->name);
		if (claim)
			claim->settled = false;
	}
}

int lvmd_table_put_all(struct lvmd_table *table, const struct lvm_vgs *vgs)
{
	struct lvm_vgs copy;
	int err = copy_all(vgs, &copy);

	if (err)
		return err;
	pthread_mutex_lock(&table->lock);
	for (unsigned int i = 0; i < vgs->count; i++)
		gain_notice(table, &vgs->vg[i]);
	lvm_vgs_free(&table->vgs);
	table->vgs = copy;
	pthread_mutex_unlock(&table->lock);
	return 0;
}

int lvmd_table_put(struct lvmd_table *table, const struct lvm_vg *vg)
{
	struct lvm_vg copy;
	int err = lvmd_vg_copy(vg, &copy);

	if (err)
		return err;
	pthread_mutex_lock(&table->lock);
	for (unsigned int i = 0; i < table->vgs.count; i++) {
		if (strcmp(table->vgs.vg[i].uuid, vg->uuid))
			continue;
		lvmd_vg_free(&table->vgs.vg[i]);
		table->vgs.vg[i] = copy;
		copy = (struct lvm_vg){ 0 };
		break;
	}
	pthread_mutex_unlock(&table->lock);
	lvmd_vg_free(&copy);
	return 0;
}

int lvmd_table_get(struct lvmd_table *table, const char *name, const char *tag,
		   struct lvm_vg *out)
{
	const struct lvm_vg *found = NULL;
	int err = -ENOENT;

	*out = (struct lvm_vg){ 0 };
	pthread_mutex_lock(&table->lock);
	for (unsigned int i = 0; i < table->vgs.count; i++) {
		const struct lvm_vg *vg = &table->vgs.vg[i];

		if (!strcmp(vg->name, name) && (!found || lvm_vg_has_tag(vg, tag)))
			found = vg;
	}
	if (found)
		err = lvmd_vg_copy(found, out);
	pthread_mutex_unlock(&table->lock);
	return err;
}

int lvmd_table_get_all(struct lvmd_table *table, struct lvm_vgs *out)
{
	int err;

	pthread_mutex_lock(&table->lock);
	err = copy_all(&table->vgs, out);
	pthread_mutex_unlock(&table->lock);
	return err;
}
