// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_proof_private.h"
#include "cmlvmd_table.h"
#include "cmlvmd_witness.h"

#include <base/base_json.h>
#include <base/base_pool.h>
#include <storage/disk_gate.h>

#include <stdlib.h>

#define RECORDS_FILE	"%s/reservations"

static const char *key_of(const struct scsi_disk *disk)
{
	return disk->id[0] ? disk->id : disk->name;
}

static const char *device_of(const struct lvmd_proof *proof)
{
	return proof->disk.map[0] ? proof->disk.map : proof->disk.name;
}

static struct lvmd_proof **link_of(struct lvmd_proofs *proofs, const struct scsi_disk *disk)
{
	struct lvmd_proof **link = &proofs->first;

	while (*link && strcmp(key_of(&(*link)->disk), key_of(disk)))
		link = &(*link)->next;
	return link;
}

static enum lvmd_guarded state_of(const struct lvmd_proof *proof)
{
	if (base_json_is(proof->record, "state", LVMD_UNSHARED))
		return LVMD_GUARD_UNSHARED;
	return base_json_is(proof->record, "state", LVMD_SEEN) ? LVMD_GUARD_HELD :
								 LVMD_GUARD_UNCONFIRMED;
}

/* With FORCED_PR_DISABLE the successor does not take a reservation that this node still has. */
static void gate_tell(const struct lvmd *daemon, const struct lvmd_proof *proof)
{
	disk_gate_tell(daemon->options.sys, &proof->disk,
		       proof->stood_ns && proof->reserves && state_of(proof) == LVMD_GUARD_HELD);
}

/* ---- the decision ---- */

static const json_t *view_of(const struct lvmd_proof *proof, const char *node)
{
	return json_object_get(json_object_get(proof->record, "nodes"), node);
}

static bool is_refuted(const struct lvmd *daemon, const struct lvmd_proof *proof,
		       const struct lvmd_witnesses *witnesses, char note[LVMD_TEXT_MAX])
{
	const json_t *node;
	size_t at;

	json_array_foreach(witnesses->nodes, at, node) {
		if (!base_json_is(view_of(proof, json_string_value(node)), "sight", LVMD_UNSHARED))
			continue;
		base_str_print(note, LVMD_TEXT_MAX, "%s does not see the reservation of disk %s",
			       json_string_value(node), device_of(proof));
		return true;
	}
	base_str_print(note, LVMD_TEXT_MAX, "only some of the paths from %s to disk %s show the "
		       "reservation", daemon->options.node, device_of(proof));
	return base_json_is(view_of(proof, daemon->options.node), "sight", LVMD_UNSHARED);
}

/*
 * Each member that could take the package over must have seen the reservation, and at least one
 * node.  Where none could, one witness is enough, or that no other node has the disk.
 */
static bool is_confirmed(const struct lvmd_proof *proof, const struct lvmd_witnesses *witnesses,
			 char note[LVMD_TEXT_MAX])
{
	size_t at, seen = 0, absent = 0, awaited = 0;
	const json_t *node;

	base_str_print(note, LVMD_TEXT_MAX, "no other node has seen the reservation of disk %s "
		       "yet%s", device_of(proof), proof->disk.id[0] ? "" : ": it has no WWID");
	json_array_foreach(witnesses->nodes, at, node) {
		const char *name = json_string_value(node);
		const json_t *view = view_of(proof, name);
		const char *why = base_json_text(view, "why");

		absent += base_json_is(view, "sight", LVMD_ABSENT);
		if (base_json_is(view, "sight", LVMD_SEEN))
			seen++;
		else if ((!witnesses->members || base_json_has(witnesses->members, name)) &&
			 !awaited++ && proof->disk.id[0])
			base_str_print(note, LVMD_TEXT_MAX, "%s has not seen the reservation of "
				       "disk %s yet%s%s", name, device_of(proof), *why ? ": " : "",
				       why);
	}
	if (witnesses->successors)
		return seen && !awaited;
	return seen || absent == json_array_size(witnesses->nodes);
}

void lvmd_proof_judge(const struct lvmd *daemon, struct lvmd_proof *proof,
		      const struct lvmd_witnesses *witnesses)
{
	char note[LVMD_TEXT_MAX];
	bool refuted = is_refuted(daemon, proof, witnesses, note);
	bool confirmed = !refuted && is_confirmed(proof, witnesses, note);
	enum lvmd_guarded before = state_of(proof);

	json_object_set_new(proof->record, "note", utf8_string(confirmed ? "" : note));
	if (refuted || confirmed)
		json_object_set_new(proof->record, "state",
				    utf8_string(refuted ? LVMD_UNSHARED : LVMD_SEEN));
	else
		json_object_del(proof->record, "state");
	if (state_of(proof) == before)
		return;
	daemon->proofs->changed = true;
	if (refuted)
		base_log(BASE_LOG_WARNING, "%s; " LVMD_ADVICE_SHARE, note);
	else if (confirmed && before == LVMD_GUARD_UNSHARED)
		base_log(BASE_LOG_NOTICE, "The reservation of disk %s is confirmed now",
			 device_of(proof));
	/* The gate believes "reserved" for a minute, so this node's own check must be recent. */
	if (!confirmed || base_clock_ns() - proof->stood_ns < 2 * daemon->options.look_ns)
		gate_tell(daemon, proof);
}

/* ---- the file: a restart of cmlvmd loses no confirmation, not even of a node that is away ---- */

void lvmd_proof_save(const struct lvmd *daemon)
{
	json_auto_t *all = NULL;
	char path[BASE_PATH_MAX], *text;

	if (!daemon->proofs->changed)
		return;
	all = utf8_pack("{s:O}", daemon->options.node, daemon->proofs->records);
	text = json_dumps(all, JSON_COMPACT);
	base_str_print(path, sizeof(path), RECORDS_FILE, daemon->options.run);
	daemon->proofs->changed = !text || base_file_write(path, text, strlen(text), 0600);
	/* An old file might confirm what has been refuted since. */
	if (daemon->proofs->changed)
		remove(path);
	free(text);
}

int lvmd_proof_start(struct lvmd *daemon)
{
	struct lvmd_proofs *proofs = calloc(1, sizeof(*proofs));
	json_auto_t *all = NULL;
	char path[BASE_PATH_MAX];
	json_t *records;

	if (!proofs)
		return -ENOMEM;
	base_str_print(path, sizeof(path), RECORDS_FILE, daemon->options.run);
	all = json_load_file(path, 0, NULL);
	records = json_object_get(all, daemon->options.node);
	proofs->records = json_is_object(records) ? json_incref(records) : json_object();
	pthread_mutex_init(&proofs->lock, NULL);
	sem_init(&proofs->wake, 0, 0);
	daemon->proofs = proofs;
	return base_pool_start(lvmd_proof_ask, daemon);
}

/* ---- this node's own reservations ---- */

static struct lvmd_proof *proof_add(struct lvmd_proofs *proofs, const struct scsi_disk *disk)
{
	json_t *record = json_object_get(proofs->records, key_of(disk));
	struct lvmd_proof *proof = calloc(1, sizeof(*proof));

	if (!proof)
		return NULL;
	proof->record = json_is_object(json_object_get(record, "nodes")) ? json_incref(record) :
			utf8_pack("{s:{}}", "nodes");
	utf8_object_set(proofs->records, key_of(disk), proof->record);
	proof->names = json_object();
	proof->era = ++proofs->eras;
	proof->next = proofs->first;
	proofs->first = proof;
	return proof;
}

static void proof_remove(struct lvmd_proofs *proofs, struct lvmd_proof **link)
{
	struct lvmd_proof *proof = *link;

	proofs->changed |= !json_object_del(proofs->records, key_of(&proof->disk));
	*link = proof->next;
	json_decref(proof->names);
	json_decref(proof->record);
	free(proof);
}

void lvmd_proof_stands(const struct lvmd_work *work, const struct scsi_disk *disk)
{
	struct lvmd_proofs *proofs = work->daemon->proofs;
	struct lvmd_proof *proof;

	pthread_mutex_lock(&proofs->lock);
	proof = *link_of(proofs, disk) ?: proof_add(proofs, disk);
	if (proof) {
		proof->disk = *disk;
		proof->stood_ns = base_clock_ns();
		proof->key = work->node.key;
		proof->reserves = work->node.reserves;
		base_str_print(proof->hold, sizeof(proof->hold), "%s", lvmd_work_id(work));
		utf8_object_set_new(proof->names, work->name, json_true());
		gate_tell(work->daemon, proof);
	}
	pthread_mutex_unlock(&proofs->lock);
}

void lvmd_proof_withdraw(const struct lvmd_work *work, const struct scsi_disk *disk)
{
	struct lvmd_proofs *proofs = work->daemon->proofs;
	struct lvmd_proof *proof;

	pthread_mutex_lock(&proofs->lock);
	proof = *link_of(proofs, disk);
	if (proof) {
		proof->stood_ns = 0;
		proof->era = ++proofs->eras;
	}
	disk_gate_tell(work->daemon->options.sys, disk, false);
	pthread_mutex_unlock(&proofs->lock);
}

void lvmd_proof_end(const struct lvmd_work *work, const struct scsi_disk *disk)
{
	struct lvmd_proofs *proofs = work->daemon->proofs;
	struct lvmd_proof **link;

	pthread_mutex_lock(&proofs->lock);
	link = link_of(proofs, disk);
	if (*link)
		proof_remove(proofs, link);
	else
		proofs->changed |= !json_object_del(proofs->records, key_of(disk));
	lvmd_proof_save(work->daemon);
	disk_gate_tell(work->daemon->options.sys, disk, false);
	pthread_mutex_unlock(&proofs->lock);
}

static bool is_among(const struct scsi_disk *disk, const struct scsi_disks *disks)
{
	for (unsigned int i = 0; disks && i < disks->count; i++)
		if (!strcmp(key_of(disk), key_of(&disks->disk[i])))
			return true;
	return false;
}

void lvmd_proof_narrow(const struct lvmd_work *work, const struct scsi_disks *disks)
{
	struct lvmd_proofs *proofs = work->daemon->proofs;

	pthread_mutex_lock(&proofs->lock);
	for (struct lvmd_proof **link = &proofs->first, *proof; (proof = *link); ) {
		if (json_object_get(proof->names, work->name) && !is_among(&proof->disk, disks))
			json_object_del(proof->names, work->name);
		if (json_object_size(proof->names))
			link = &proof->next;
		else
			proof_remove(proofs, link);
	}
	lvmd_proof_save(work->daemon);
	pthread_mutex_unlock(&proofs->lock);
}

void lvmd_proof_hurry(const struct lvmd *daemon)
{
	sem_post(&daemon->proofs->wake);
}

/* ---- answers ---- */

/* A reservation that is being checked again does not count meanwhile. */
static enum lvmd_guarded answer_of(const struct lvmd_proof *proof, char note[LVMD_TEXT_MAX])
{
	base_str_print(note, LVMD_TEXT_MAX, "%s", base_json_text(proof->record, "note"));
	return state_of(proof) == LVMD_GUARD_HELD && !proof->stood_ns ? LVMD_GUARD_UNCONFIRMED :
									state_of(proof);
}

enum lvmd_guarded lvmd_proof_of_disk(const struct lvmd *daemon, const struct scsi_disk *disk,
				     char note[LVMD_TEXT_MAX])
{
	const struct lvmd_proof *proof;
	enum lvmd_guarded guarded;

	note[0] = '\0';
	pthread_mutex_lock(&daemon->proofs->lock);
	proof = *link_of(daemon->proofs, disk);
	guarded = proof ? answer_of(proof, note) : LVMD_GUARD_NONE;
	pthread_mutex_unlock(&daemon->proofs->lock);
	return guarded;
}

enum lvmd_guarded lvmd_proof_of_name(const struct lvmd *daemon, const char *name,
				     char note[LVMD_TEXT_MAX])
{
	enum lvmd_guarded worst = lvmd_table_guard_get(daemon->table, name, note);
	char text[LVMD_TEXT_MAX], why[LVMD_TEXT_MAX] = "";
	size_t used = strlen(note);

	if (worst != LVMD_GUARD_HELD)
		return worst;
	worst = LVMD_GUARD_NONE;
	pthread_mutex_lock(&daemon->proofs->lock);
	for (const struct lvmd_proof *proof = daemon->proofs->first; proof; proof = proof->next)
		if (json_object_get(proof->names, name) && answer_of(proof, text) > worst)
			worst = answer_of(proof, why);
	pthread_mutex_unlock(&daemon->proofs->lock);
	base_str_print(note + used, LVMD_TEXT_MAX - used, "%s%s", used && *why ? "; " : "", why);
	return worst ?: LVMD_GUARD_UNCONFIRMED;
}

json_t *lvmd_proof_unshared(const struct lvmd *daemon)
{
	json_t *list = json_array(), *value;
	const char *name, *shown;

	pthread_mutex_lock(&daemon->proofs->lock);
	for (const struct lvmd_proof *proof = daemon->proofs->first; proof; proof = proof->next) {
		json_object_foreach(proof->names, name, value) {
			shown = strncmp(name, LVMD_DISK, strlen(LVMD_DISK)) ? name :
									      device_of(proof);
			if (state_of(proof) == LVMD_GUARD_UNSHARED && !base_json_named(list, shown))
				json_array_append_new(list, utf8_pack(
					"{s:s,s:s}", "name", shown, "note",
					base_json_text(proof->record, "note")));
		}
	}
	pthread_mutex_unlock(&daemon->proofs->lock);
	return list;
}
