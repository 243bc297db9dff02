/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The objects and fields of the status document: the one place that names them all.
 *
 * cmomd's classes and OpenAPI description, the prefixes of cmviewcl -f line and status.rst
 * are made from this table. A test compares it with what cmcld emits. hacking.rst describes
 * how to add a field.
 */
#ifndef TOCSIN_STATUS_TABLE_H
#define TOCSIN_STATUS_TABLE_H

#include <base/jsontext.h>

/* The types that a value may have, and how it occurs; or-ed. */
enum status_type {
	STATUS_INTEGER	= 0x001,
	STATUS_NUMBER	= 0x002,	/* integer or real */
	STATUS_STRING	= 0x004,
	STATUS_BOOLEAN	= 0x008,
	STATUS_OBJECT	= 0x010,
	STATUS_NULL	= 0x020,

	STATUS_LIST	= 0x100,	/* the field is a list of such values */
	STATUS_OPTIONAL	= 0x200,	/* cmcld omits it where it does not apply */
	STATUS_OWN	= 0x400,	/* at the top level: it describes the answering node */
	STATUS_DERIVED	= 0x800,	/* cmcld never emits it; cmviewcl computes it */
};

/**
 * struct status_field
 * @type: enum status_type
 * @meaning: reStructuredText that is also Markdown: no markup but `literals`
 * @object: with STATUS_OBJECT, its fields; NULL if its members are not fixed
 */
struct status_field {
	const char *name;
	unsigned int type;
	const char *meaning;
	const struct status_object *object;
};

/**
 * struct status_object
 * @word: its name in a prefix of cmviewcl -f line, as in "service:httpd|"
 * @fields: ended by one without a name
 */
struct status_object {
	const char *word;
	const struct status_field *fields;
};

/* The top level. All other objects are reached from it. */
extern const struct status_object status_document;
/* Those that cmomd serves as classes. */
extern const struct status_object status_cluster, status_quorum_server, status_node;
extern const struct status_object status_interface, status_path, status_package, status_service;
extern const struct status_object status_problem, status_drill;

/* Return: the field of this name, or NULL. */
const struct status_field *status_field_find(const struct status_object *object, const char *name);

/* Return: the word for an item of the list of objects @list; @list itself if there is none. */
const char *status_item_word(const char *list);

/* Return: a new list of JSON Schema's names for the types in @type, without "array". */
json_t *status_type_names(unsigned int type);

/**
 * status_schema_add - add the JSON Schema of each field to @properties
 * @only: only fields that have these bits of enum status_type; 0: all
 * Every field may be null there, because cmomd answers null for one that is asked for and absent.
 */
void status_schema_add(json_t *properties, const struct status_object *object, unsigned int only);

#endif
