// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The names in these tables and the values of enum incident_cause are a stored format. A member
 * that is zero is left out. Incidents and outages are referred to by their numbers, and facts by
 * their positions in the list "facts", from 1.
 */
#include "incident_drill.h"
#include "incident_state.h"

#include <stddef.h>

/* Later views repeat an exclusion only while its wait lasts. A cluster has at most 64 nodes. */
#define EXCLUSIONS_KEPT	128
#define NUMBER_MAX	24

enum type { FLAG, NUMBER, TEXT, MOMENT, FACT, STEPS, INCIDENT, OUTAGE };

struct field {
	const char *name;
	size_t offset;
	enum type type;
};

#define FIELD(of, name, type)	{ #name, offsetof(struct of, name), type }

static const struct field incident_fields[] = {
	FIELD(incident, number, NUMBER), FIELD(incident, begin, MOMENT),
	FIELD(incident, away, MOMENT), FIELD(incident, end, MOMENT),
	FIELD(incident, exclusion, FACT), FIELD(incident, elsewhere, FLAG),
	FIELD(incident, vague, FLAG), FIELD(incident, drill, FLAG),
	FIELD(incident, repeats, FLAG), FIELD(incident, settled, FLAG),
	FIELD(incident, split, FLAG), FIELD(incident, purged, FLAG),
	FIELD(incident, isolated, FACT), { }
};

static const struct field outage_fields[] = {
	FIELD(outage, number, NUMBER), FIELD(outage, earlier, OUTAGE),
	FIELD(outage, before, FACT), FIELD(outage, steps, STEPS),
	FIELD(outage, from, TEXT), FIELD(outage, to, TEXT),
	FIELD(outage, lost, TEXT), FIELD(outage, lost_target, TEXT),
	FIELD(outage, down, MOMENT), FIELD(outage, up, MOMENT), FIELD(outage, removed, MOMENT),
	FIELD(outage, counts, MOMENT), FIELD(outage, counted, MOMENT),
	FIELD(outage, halt_us, NUMBER), FIELD(outage, start_us, NUMBER),
	FIELD(outage, rests, FLAG), FIELD(outage, spoiled, FLAG), FIELD(outage, vague, FLAG), { }
};

static const struct field unit_fields[] = {
	FIELD(unit, name, TEXT), FIELD(unit, instance, TEXT),
	FIELD(unit, last, FACT), FIELD(unit, since, MOMENT), FIELD(unit, start, STEPS),
	FIELD(unit, open, OUTAGE), FIELD(unit, counting, OUTAGE), FIELD(unit, thawed, OUTAGE),
	FIELD(unit, detached, FLAG), FIELD(unit, unsure, FLAG), { }
};

static const struct field witness_fields[] = {
	FIELD(witness, name, TEXT), FIELD(witness, gone, FACT),
	FIELD(witness, died, MOMENT), FIELD(witness, frozen, MOMENT),
	FIELD(witness, isolation, INCIDENT), FIELD(witness, loss, INCIDENT),
	FIELD(witness, halt, INCIDENT), FIELD(witness, lost, INCIDENT),
	FIELD(witness, purged, FLAG), FIELD(witness, isolated, FACT), { }
};

static const struct field mark_fields[] = {
	FIELD(drill_mark, fact, FACT), FIELD(drill_mark, begin, MOMENT),
	{ "until", offsetof(struct drill_mark, end_us), NUMBER }, { }
};

static const struct field fold_fields[] = {
	FIELD(fold, now, MOMENT), FIELD(fold, begin_us, NUMBER), FIELD(fold, numbers, NUMBER),
	FIELD(fold, tallied, NUMBER), FIELD(fold, complete_us, NUMBER),
	FIELD(fold, gap_begin_us, NUMBER), FIELD(fold, gap_end_us, NUMBER),
	FIELD(fold, cluster_halt, INCIDENT), FIELD(fold, isolation, INCIDENT), { }
};

/* @index: maps addresses to numbers while saving, and numbers to addresses while loading */
struct references {
	json_t *facts, *index;
};

static const char *key_of(enum type type, s64 number, char key[NUMBER_MAX])
{
	base_str_print(key, NUMBER_MAX, "%d %llx", type, (unsigned long long)number);
	return key;
}

static s64 index_get(const struct references *refs, enum type type, s64 from)
{
	char key[NUMBER_MAX];

	return base_json_int(refs->index, key_of(type, from, key));
}

static void index_set(const struct references *refs, enum type type, s64 from, s64 to)
{
	char key[NUMBER_MAX];

	incident_int_set(refs->index, key_of(type, from, key), to);
}

/* ---- saving ---- */

/* Each fact is stored once, because the reading compares their addresses. */
static json_t *fact_save(const struct references *refs, const json_t *fact)
{
	if (!fact)
		return NULL;
	if (!index_get(refs, FACT, (intptr_t)fact)) {
		json_array_append_new(refs->facts, json_copy((json_t *)fact));
		index_set(refs, FACT, (intptr_t)fact, (s64)json_array_size(refs->facts));
	}
	return json_integer(index_get(refs, FACT, (intptr_t)fact));
}

static json_t *steps_save(const struct references *refs, const struct steps *steps)
{
	json_t *list = steps->count ? json_array() : NULL;

	for (unsigned int i = 0; i < steps->count; i++)
		json_array_append_new(list, fact_save(refs, steps->fact[i]));
	return list;
}

static json_t *moment_save(const struct moment *moment)
{
	return !moment->era ? NULL :
	       utf8_pack("{s:I,s:I,s:I}", "us", (json_int_t)moment->us,
			 "time_us", (json_int_t)moment->wall_us, "era", (json_int_t)moment->era);
}

/* A chain of outages stays connected when one in its middle is dropped. */
static json_t *outage_refer(const struct outage *outage)
{
	while (outage && outage->incident->dropped)
		outage = outage->earlier;
	return outage ? json_integer(outage->number) : NULL;
}

static json_t *incident_refer(const struct incident *incident)
{
	return incident && !incident->dropped ? json_integer(incident->number) : NULL;
}

static json_t *value_save(const struct references *refs, enum type type, const void *member)
{
	switch (type) {
	case FLAG:
		return *(const bool *)member ? json_true() : NULL;
	case NUMBER:
		return *(const s64 *)member ? json_integer(*(const s64 *)member) : NULL;
	case TEXT:
		return utf8_string(*(const char *const *)member);
	case MOMENT:
		return moment_save(member);
	case FACT:
		return fact_save(refs, *(const json_t *const *)member);
	case STEPS:
		return steps_save(refs, member);
	case INCIDENT:
		return incident_refer(*(struct incident *const *)member);
	default:
		return outage_refer(*(struct outage *const *)member);
	}
}

static json_t *fields_save(const struct references *refs, const struct field *field,
			   const void *from)
{
	json_t *object = json_object();

	for (; field->name; field++)
		utf8_object_set_new(object, field->name, value_save(
			refs, field->type, (const char *)from + field->offset));
	return object;
}

static json_t *incident_save(const struct references *refs, const struct incident *incident)
{
	json_t *object = fields_save(refs, incident_fields, incident), *outages = json_array();

	for (const struct outage *outage = incident->outages; outage; outage = outage->next) {
		json_t *item = fields_save(refs, outage_fields, outage);

		json_object_set_new(item, "name", utf8_string(outage->unit->name));
		json_object_set_new(item, "instance", utf8_string(outage->unit->instance));
		json_array_append_new(outages, item);
	}
	json_object_update_new(object, utf8_pack(
		"{s:I,s:i,s:O,s:o}", "id", (json_int_t)incident->id, "cause", incident->cause,
		"nodes", incident->nodes, "outages", outages));
	return object;
}

static json_t *exclusions_save(const struct fold *fold)
{
	json_t *kept = json_copy(fold->excluded);

	while (json_object_size(kept) > EXCLUSIONS_KEPT)
		json_object_del(kept, json_object_iter_key(json_object_iter(kept)));
	return kept;
}

/* The first unit of a package also holds the state that its instances share. */
static bool has_state(const struct unit *unit)
{
	return unit->last || unit->open || unit->detached ||
	       (unit->counting && !unit->counting->counted.era);
}

json_t *incident_state_save(const struct fold *fold)
{
	json_auto_t *index = json_object();
	const struct references refs = { json_array(), index };
	json_t *incidents = json_array(), *units = json_array(), *witnesses = json_array();
	json_t *state = fields_save(&refs, fold_fields, fold);
	json_t *mark = fold->marks ? fields_save(&refs, mark_fields, fold->marks) : NULL;

	for (const struct incident *one = fold->incidents; one; one = one->next)
		if (!one->dropped)
			json_array_insert_new(incidents, 0, incident_save(&refs, one));
	for (const struct unit *unit = fold->units; unit; unit = unit->next)
		if (has_state(unit))
			json_array_insert_new(units, 0, fields_save(&refs, unit_fields, unit));
	for (const struct witness *node = fold->witnesses; node; node = node->next)
		if (node->gone || node->isolation || node->loss || node->halt || node->lost ||
		    node->purged)
			json_array_append_new(witnesses, fields_save(&refs, witness_fields, node));
	json_object_update_new(state, utf8_pack(
		"{s:o,s:o,s:o,s:o*,s:o,s:o}", "incidents", incidents, "units", units,
		"witnesses", witnesses, "mark", mark, "excluded", exclusions_save(fold),
		"facts", refs.facts));
	return state;
}

/* ---- loading ---- */

static const json_t *fact_load(const struct references *refs, const json_t *value)
{
	return json_array_get(refs->facts, (size_t)json_integer_value(value) - 1);
}

static void steps_load(const struct references *refs, const json_t *list, struct steps *steps)
{
	const json_t *value;
	size_t at;

	json_array_foreach(list, at, value)
		if (steps->count < INCIDENT_STEPS_MAX)
			steps->fact[steps->count++] = fact_load(refs, value);
}

static void value_load(const struct references *refs, enum type type, const json_t *value,
		       void *member)
{
	s64 number = incident_sane(json_integer_value(value));

	switch (type) {
	case FLAG:
		*(bool *)member = json_is_true(value);
		break;
	case NUMBER:
		*(s64 *)member = number;
		break;
	case TEXT:
		*(const char **)member = json_string_value(value) ?: "";
		break;
	case MOMENT:
		*(struct moment *)member = (struct moment){
			incident_int(value, "us"), incident_int(value, "time_us"),
			(unsigned int)incident_int(value, "era"),
		};
		break;
	case FACT:
		*(const json_t **)member = fact_load(refs, value);
		break;
	case STEPS:
		steps_load(refs, value, member);
		break;
	case INCIDENT:
		*(struct incident **)member = (void *)(intptr_t)index_get(refs, type, number);
		break;
	case OUTAGE:
		*(struct outage **)member = (void *)(intptr_t)index_get(refs, type, number);
		break;
	}
}

static void fields_load(const struct references *refs, const struct field *field,
			const json_t *object, void *to)
{
	for (; field->name; field++)
		if (json_object_get(object, field->name))
			value_load(refs, field->type, json_object_get(object, field->name),
				   (char *)to + field->offset);
}

static struct unit *unit_named(struct fold *fold, const json_t *item)
{
	return incident_unit(fold, base_json_text(item, "name"), base_json_text(item, "instance"));
}

static void incident_load(const struct references *refs, struct fold *fold, const json_t *object)
{
	struct incident *incident = incident_alloc(fold, sizeof(*incident));
	u64 cause = (u64)base_json_int(object, "cause");
	struct outage **end = &incident->outages;
	const json_t *item;
	size_t at;

	*incident = (struct incident){
		.next = fold->incidents, .id = (u64)base_json_int(object, "id"),
		.cause = cause <= CAUSE_POLICY ? (enum incident_cause)cause : CAUSE_UNKNOWN,
		.nodes = json_array(),
	};
	fold->incidents = incident;
	fields_load(refs, incident_fields, object, incident);
	index_set(refs, INCIDENT, incident->number, (intptr_t)incident);
	json_array_foreach(json_object_get(object, "nodes"), at, item)
		incident_node_add(incident, json_string_value(item) ?: "");
	json_array_foreach(json_object_get(object, "outages"), at, item) {
		*end = incident_alloc(fold, sizeof(**end));
		**end = (struct outage){
			.incident = incident, .unit = unit_named(fold, item),
			.number = incident_int(item, "number"),
		};
		index_set(refs, OUTAGE, (*end)->number, (intptr_t)*end);
		end = &(*end)->next;
	}
}

/* An outage may refer to one of a later incident, so all of them exist before they are filled. */
static void outages_fill(const struct references *refs, struct fold *fold, const json_t *incidents)
{
	size_t i = json_array_size(incidents);

	for (struct incident *one = fold->incidents; one; one = one->next) {
		const json_t *items = json_object_get(json_array_get(incidents, --i), "outages");
		size_t k = 0;

		for (struct outage *outage = one->outages; outage; outage = outage->next) {
			fields_load(refs, outage_fields, json_array_get(items, k++), outage);
			/* A damaged file must not make a cycle. */
			if (outage->earlier && outage->earlier->number >= outage->number)
				outage->earlier = NULL;
		}
	}
}

static void unit_load(const struct references *refs, struct unit *unit, const json_t *item)
{
	fields_load(refs, unit_fields, item, unit);
	if (unit->open && unit->open->unit != unit)
		unit->open = NULL;
	if (unit->thawed && unit->thawed->unit != unit)
		unit->thawed = NULL;
}

void incident_state_load(struct fold *fold, const json_t *state)
{
	json_auto_t *index = json_object();
	const struct references refs = { json_object_get(state, "facts"), index };
	const json_t *item, *mark = json_object_get(state, "mark");
	size_t at;

	/* The units keep their order, which is that of the packages in a later incident. */
	json_array_foreach(json_object_get(state, "units"), at, item)
		unit_named(fold, item);
	json_array_foreach(json_object_get(state, "incidents"), at, item)
		incident_load(&refs, fold, item);
	outages_fill(&refs, fold, json_object_get(state, "incidents"));
	json_array_foreach(json_object_get(state, "units"), at, item)
		unit_load(&refs, unit_named(fold, item), item);
	json_array_foreach(json_object_get(state, "witnesses"), at, item)
		fields_load(&refs, witness_fields, item,
			    incident_witness(fold, base_json_text(item, "name")));
	if (mark) {
		fold->marks = incident_alloc(fold, sizeof(*fold->marks));
		fields_load(&refs, mark_fields, mark, fold->marks);
	}
	fields_load(&refs, fold_fields, state, fold);
	json_object_update(fold->excluded, json_object_get(state, "excluded"));
}
