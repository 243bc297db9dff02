// SPDX-License-Identifier: GPL-2.0-or-later
/* The project's own MIB: Documentation/mibs/TOCSIN-MIB. */
#include "cmsnmpd_image.h"

#include <status/problem.h>
#include <status/redact.h>

/* Where the objects are below the root, and the tables below them. */
#define OBJECTS		1
enum {
	CLUSTER = 1, NODES, PACKAGES, SERVICES, ADDRESSES, INTERFACES, SUBNETS, QUORUM, HOLDS,
	PROBLEMS = 11,
};

/* Enumerations of the MIB, from 1; "unknown" stands for all others. */
typedef const char *const words_t[];

static words_t up_down = { "up", "down", "unknown", NULL };
static words_t node_state = { "running", "halted", "failed", "reforming", "joining", "unknown",
			      NULL };
static words_t package_status = { "up", "down", "restarting", "starting", "halting", "failing",
				  "start_wait", "relocate_wait", "unknown", "halt_wait",
				  "fail_wait", "partially_down", "detached", NULL };
static words_t package_state = { "running", "halted", "failed", "starting", "halting",
				 "halt_aborted", "unknown", "maintenance", "detached", NULL };
static words_t service_status = { "up", "down", "restarting", "unknown", NULL };
static words_t address_status = { "up", "down", "missing", "conflict", "unknown", "closed", NULL };
static words_t subnet_status = { "up", "down", "partial", "unknown", NULL };
static words_t hold_state = { "held", "waiting", "dead", "unknown", NULL };

/* @field: of the JSON object of a row; the last one has none. */
struct column {
	u32 number;
	enum snmpd_type type;
	const char *field;
	const char *const *words;
};

#define TEXT(number, field)		{ number, SNMPD_TEXT, field, NULL }
#define GAUGE(number, field)		{ number, SNMPD_GAUGE, field, NULL }
#define NUMBER(number, field)		{ number, SNMPD_INTEGER, field, NULL }
#define WORD(number, field, words)	{ number, SNMPD_INTEGER, field, words }

static const struct column cluster_columns[] = {
	TEXT(1, "name"), WORD(2, "status", up_down),
	TEXT(3, "phase"), TEXT(4, "waits"), GAUGE(5, "generation"),
	TEXT(6, "coordinator"), TEXT(7, "self"),
	NUMBER(8, "cmcld"), GAUGE(9, "nodes_down"),
	GAUGE(10, "packages_down"), NUMBER(11, "severity"), { }
};
static const struct column node_columns[] = {
	WORD(2, "status", up_down), WORD(3, "state", node_state), { }
};
static const struct column package_columns[] = {
	TEXT(2, "description"), WORD(3, "status", package_status),
	WORD(4, "state", package_state), TEXT(5, "node"),
	NUMBER(6, "auto_run"), TEXT(7, "reason"), TEXT(8, "why"),
	GAUGE(9, "run"), TEXT(10, "last_halt_failed"), { }
};
static const struct column service_columns[] = {
	WORD(2, "status", service_status), GAUGE(3, "restarts"),
	NUMBER(4, "max_restarts"), { }
};
static const struct column address_columns[] = {
	TEXT(2, "subnet"), WORD(3, "status", address_status),
	TEXT(4, "why"), { }
};
static const struct column interface_columns[] = {
	TEXT(2, "name"), TEXT(3, "subnet"),
	WORD(4, "status", up_down), NUMBER(5, "heartbeat"), { }
};
static const struct column subnet_columns[] = {
	WORD(2, "status", subnet_status), NUMBER(3, "heartbeat"), { }
};
static const struct column quorum_columns[] = {
	TEXT(2, "name"), WORD(3, "status", up_down),
	TEXT(4, "state"), TEXT(5, "address"), TEXT(6, "why"),
	NUMBER(7, "arbiter"), { }
};
static const struct column hold_columns[] = {
	TEXT(3, "name"), TEXT(4, "node"), TEXT(5, "for"),
	WORD(6, "state", hold_state), { }
};
static const struct column problem_columns[] = {
	TEXT(2, "id"), NUMBER(3, "severity"), TEXT(4, "kind"), TEXT(5, "object"), TEXT(6, "part"),
	TEXT(7, "text"), TEXT(8, "remedy"), TEXT(9, "command"), { }
};

struct rows {
	struct snmpd_image *image;
	const struct snmpd_oid *root;
	const json_t *problems;
};

/* ---- one row ---- */

static s64 integer_of(const json_t *value, const char *const *words)
{
	const char *text = json_string_value(value);
	s64 number = 0;

	if (json_is_boolean(value))
		return json_is_true(value) ? 1 : 2;	/* TruthValue */
	if (!words)
		return text ? -1 : json_integer_value(value);	/* "unlimited" */
	for (int i = 0; words[i]; i++) {
		if (text && !strcmp(words[i], text))
			return i + 1;
		if (!strcmp(words[i], "unknown"))
			number = i;
	}
	return number + 1;
}

static void row(const struct rows *rows, u32 table, const struct column *column,
		const json_t *object, const struct snmpd_oid *index)
{
	for (; column->field; column++) {
		const json_t *field = json_object_get(object, column->field);
		const char *text = json_string_value(field);
		struct snmpd_value value = { .type = column->type };
		struct snmpd_oid oid = *rows->root;

		snmpd_oid_add(&oid, OBJECTS);
		snmpd_oid_add(&oid, table);
		if (table != CLUSTER)
			snmpd_oid_add(&oid, 1);
		snmpd_oid_add(&oid, column->number);
		for (unsigned int i = 0; i < index->length && i < SNMPD_OID_MAX; i++)
			snmpd_oid_add(&oid, index->id[i]);
		if (column->type == SNMPD_TEXT)
			value.text = text ? text : "";
		else
			value.number = integer_of(field, column->words);
		snmpd_image_add(rows->image, &oid, &value);
	}
}

/* A row of its own making; the image keeps what its texts stand in. */
static void row_made(const struct rows *rows, u32 table, const struct column *column,
		     json_t *object, const struct snmpd_oid *index)
{
	if (!json_array_append_new(rows->image->made, object))
		row(rows, table, column, object, index);
}

static struct snmpd_oid index_of(const char *first, const char *second)
{
	struct snmpd_oid index = { 0 };

	snmpd_oid_add_text(&index, first);
	if (second)
		snmpd_oid_add_text(&index, second);
	return index;
}

/* ---- tables ---- */

static void cluster_row(const struct rows *rows)
{
	const json_t *state = rows->image->state, *cluster = snmpd_cluster(state), *entry;
	json_t *object = json_copy((json_t *)cluster);
	const struct snmpd_oid scalar = { 1, { 0 } };
	int nodes = 0, packages = 0;
	size_t i;

	if (!object)
		object = json_object();
	json_array_foreach(json_object_get(state, "nodes"), i, entry)
		nodes += base_json_is(entry, "status", "down");
	json_array_foreach(rows->problems, i, entry)
		packages += problem_has(entry, PROBLEM_OUTAGE);
	json_object_set_new(object, "status", utf8_string(snmpd_cluster_word(state)));
	json_object_set_new(object, "waits", utf8_string(base_json_text(
				    json_object_get(cluster, "waiting"), "for")));
	json_object_set(object, "self", json_object_get(state, "self"));
	json_object_set(object, "cmcld", json_object_get(state, "cmcld"));
	json_object_set_new(object, "nodes_down", json_integer(nodes));
	json_object_set_new(object, "packages_down", json_integer(packages));
	json_object_set_new(object, "severity",
			    json_integer(problem_worst(rows->problems, NULL, NULL)));
	row_made(rows, CLUSTER, cluster_columns, object, &scalar);
}

static void package_rows(const struct rows *rows, const json_t *package)
{
	const char *name = base_json_text(package, "name");
	struct snmpd_oid index = index_of(name, NULL);
	const json_t *entry;
	size_t i;

	row(rows, PACKAGES, package_columns, package, &index);
	json_array_foreach(json_object_get(package, "services"), i, entry) {
		index = index_of(name, base_json_text(entry, "name"));
		row(rows, SERVICES, service_columns, entry, &index);
	}
	json_array_foreach(json_object_get(package, "addresses"), i, entry) {
		index = index_of(name, base_json_text(entry, "address"));
		row(rows, ADDRESSES, address_columns, entry, &index);
	}
}

static void interface_row(const struct rows *rows, const json_t *interface)
{
	struct snmpd_oid index = index_of(base_json_text(interface, "node"),
					  base_json_text(interface, "address"));

	row(rows, INTERFACES, interface_columns, interface, &index);
}

static const char *subnet_word(const json_t *interfaces, const char *name)
{
	const json_t *entry;
	int up = 0, down = 0;
	size_t i;

	json_array_foreach(interfaces, i, entry) {
		if (!base_json_is(entry, "subnet", name))
			continue;
		up += base_json_is(entry, "status", "up");
		down += base_json_is(entry, "status", "down");
	}
	return up ? down ? "partial" : "up" : down ? "down" : "unknown";
}

static void subnet_row(const struct rows *rows, const json_t *subnet)
{
	const char *name = base_json_text(subnet, "name");
	struct snmpd_oid index = index_of(name, NULL);
	json_t *object = json_copy((json_t *)subnet);

	json_object_set_new(object, "status", utf8_string(subnet_word(
			json_object_get(rows->image->state, "interfaces"), name)));
	row_made(rows, SUBNETS, subnet_columns, object, &index);
}

static void hold_row(const struct rows *rows, const json_t *hold)
{
	struct snmpd_oid index = { 1, { base_json_is(hold, "kind", "vg") ? 1 :
					base_json_is(hold, "kind", "tape") ? 2 : 3 } };

	snmpd_oid_add_text(&index, base_json_text(hold, "id"));
	row(rows, HOLDS, hold_columns, hold, &index);
}

static void problem_row(const struct rows *rows, const json_t *problem, size_t at)
{
	const struct snmpd_oid index = { 1, { (u32)at + 1 } };
	json_t *object = json_copy((json_t *)problem);

	json_object_set_new(object, "severity", json_integer(problem_severity(problem)));
	row_made(rows, PROBLEMS, problem_columns, object, &index);
}

void snmpd_own_rows(struct snmpd_image *image, const struct snmpd_oid *root)
{
	const json_t *state = image->state, *entry;
	json_auto_t *document = snmpd_document(state);
	json_auto_t *status = redact(NULL, document);
	json_auto_t *reports = redact_reports(NULL, json_object_get(state, "reports"));
	json_auto_t *problems = problem_list(status, reports);
	const struct rows rows = { image, root, problems };
	const struct snmpd_oid first = { 1, { 1 } };
	size_t i;

	cluster_row(&rows);
	json_array_foreach(json_object_get(state, "nodes"), i, entry) {
		struct snmpd_oid index = index_of(base_json_text(entry, "name"), NULL);

		row(&rows, NODES, node_columns, entry, &index);
	}
	json_array_foreach(json_object_get(state, "packages"), i, entry)
		package_rows(&rows, entry);
	json_array_foreach(json_object_get(state, "interfaces"), i, entry)
		interface_row(&rows, entry);
	json_array_foreach(json_object_get(state, "subnets"), i, entry)
		subnet_row(&rows, entry);
	entry = json_object_get(snmpd_cluster(state), "quorum_server");
	if (entry)
		row(&rows, QUORUM, quorum_columns, entry, &first);
	json_array_foreach(json_object_get(state, "holds"), i, entry)
		hold_row(&rows, entry);
	json_array_foreach(problems, i, entry)
		problem_row(&rows, entry, i);
}
