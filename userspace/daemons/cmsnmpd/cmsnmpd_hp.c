// SPDX-License-Identifier: GPL-2.0-or-later
/* HP's cluster MIB: Documentation/mibs/TOCSIN-HPMC-MIB. */
#include "cmsnmpd_image.h"

#include <base/version.h>

#define THE_CLUSTER	1	/* its index */

/* Enumerations of the MIB, from 1. */
static s64 number_of(const char *word)
{
	return !strcmp(word, "up") ? 1 : !strcmp(word, "down") ? 2 : 3;
}

static s64 role_of(const json_t *state, const json_t *node)
{
	if (strcmp(base_json_text(node, "status"), "up"))
		return 3;
	return strcmp(base_json_text(node, "name"),
		      base_json_text(snmpd_cluster(state), "coordinator")) ? 1 : 2;
}

static void cluster_rows(struct snmpd_image *image)
{
	const json_t *state = image->state, *last = json_object_get(state, "last");
	const json_t *cluster = snmpd_cluster(state);
	const json_t *self = base_json_named(json_object_get(state, "nodes"),
					     base_json_text(state, "self"));
	const char *word = snmpd_cluster_word(state);
	const struct snmpd_value column[] = {
		{ .type = SNMPD_INTEGER, .number = THE_CLUSTER },
		{ .type = SNMPD_TEXT, .text = base_json_text(cluster, "name") },
		{ .type = SNMPD_OID, .text = "1.3.6.1.4.1.11.2.3.1.6.2.1" },
		{ .type = SNMPD_TEXT, .text = "Tocsin, high availability for Linux" },
		{ .type = SNMPD_TEXT, .text = TOCSIN_VERSION },
		{ .type = SNMPD_INTEGER, .number = number_of(word) },
		{ .type = SNMPD_SINCE, .number = base_json_int(last, "cluster_ns") },
		{ .type = SNMPD_SINCE, .number = base_json_int(cluster, "installed_ns") },
		{ .type = SNMPD_TEXT, .text = base_json_text(cluster, "coordinator") },
		{ .type = SNMPD_INTEGER, .number = number_of(base_json_text(self, "status")) },
		{ .type = SNMPD_TEXT, .text = base_json_text(last, "event") },
		{ .type = SNMPD_SINCE, .number = base_json_int(last, "event_ns") },
		{ .type = SNMPD_SINCE,
		  .number = !strcmp(word, "up") ? base_json_int(last, "cluster_ns") : 0 },
	};

	for (u32 i = 0; i < sizeof(column) / sizeof(column[0]); i++) {
		struct snmpd_oid oid = snmpd_hp;
		const u32 below[] = { 1, 1, 2, 1, i + 1, THE_CLUSTER };

		for (int k = 0; k < 6; k++)
			snmpd_oid_add(&oid, below[k]);
		snmpd_image_add(image, &oid, &column[i]);
	}
}

static void node_row(struct snmpd_image *image, const json_t *node, u32 id)
{
	const struct snmpd_value column[] = {
		{ .type = SNMPD_INTEGER, .number = id },
		{ .type = SNMPD_TEXT, .text = base_json_text(node, "name") },
		{ .type = SNMPD_INTEGER, .number = role_of(image->state, node) },
	};

	for (u32 i = 0; i < 3; i++) {
		struct snmpd_oid oid = snmpd_hp;
		const u32 below[] = { 1, 2, 1, 1, i + 1, id };

		for (int k = 0; k < 6; k++)
			snmpd_oid_add(&oid, below[k]);
		snmpd_image_add(image, &oid, &column[i]);
	}
}

void snmpd_hp_rows(struct snmpd_image *image)
{
	const json_t *details = json_object_get(json_object_get(image->state, "status"), "nodes");
	bool there = *base_json_text(snmpd_cluster(image->state), "name");
	struct snmpd_oid count = snmpd_hp;
	const json_t *node;
	size_t i;

	for (int k = 0; k < 3; k++)
		snmpd_oid_add(&count, 1);
	snmpd_oid_add(&count, 0);
	snmpd_image_add(image, &count, &(struct snmpd_value){
				.type = SNMPD_INTEGER, .number = there });
	if (!there)
		return;
	cluster_rows(image);
	json_array_foreach(json_object_get(image->state, "nodes"), i, node) {
		const json_t *detail = base_json_named(details, base_json_text(node, "name"));
		s64 id = base_json_int(detail, "id");

		if (id > 0)
			node_row(image, node, (u32)id);
	}
}
