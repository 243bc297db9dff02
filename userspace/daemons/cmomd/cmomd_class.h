/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Classes of objects: a file for each source.  A class says whom it asks, and makes its
 * objects of the answers; cmomd_table.c lists all.
 */
#ifndef CMOMD_CLASS_H
#define CMOMD_CLASS_H

#include "cmomd_ask.h"

#include <base/base_json.h>
#include <status/status_table.h>

/* Whom a class asks. */
enum omd_source {
	OMD_CMCLD	= 0x01,		/* the status; of another node if need be */
	OMD_CMCLD_OWN	= 0x40,		/* of this node or none */
	OMD_CMLVMD	= 0x02,		/* this node's */
	OMD_CMLVMDS	= 0x04,		/* those of all nodes */
	OMD_CMTAPEDS	= 0x20,		/* the same */
	OMD_CMTAPED	= 0x80,		/* this node's */
	OMD_REPORTS	= 0x100,	/* status/reports.h, of all members */
	OMD_OUTSIDE	= 0x200,	/* the same, only while this node is no member */
	OMD_STANDBY	= 0x400,	/* the findings of this node's cmclconfd */
	OMD_GATHER	= 0x08,		/* cmclconfd of all nodes */
	OMD_EVENTS	= 0x10,		/* the journals of all nodes */
	OMD_OUTPUT	= 0x4000,	/* what a package has printed on all nodes */
	OMD_INCIDENTS	= 0x800,	/* this node's record */
	OMD_HISTORY	= 0x1000,	/* this node's history of the configuration */
	OMD_DRILLS	= 0x2000,	/* the packages' last drills, from this node's record */
};

/* One field of a class. @type: string, integer, boolean, array or object */
struct omd_field {
	const char *name;
	const char *type;
	const char *text;
};

/**
 * struct omd_view - what the objects are made of
 * @status: of cmcld, or what is left of it without: omd_conf_status()
 * @subnets: the configuration's
 * @reports: what the daemons that were asked say of their nodes (status/reports.h)
 * @answers: of the other sources, too
 */
struct omd_view {
	const char *self;
	const json_t *status;
	const json_t *subnets;
	const json_t *reports;
	const struct omd_answer *answers;
	unsigned int count;
};

/**
 * struct omd_class
 * @sources: enum omd_source, or-ed
 * @key: fields that together name one object: /v1/CLASS/KEY/KEY
 * @fields: those that are not in the table of the status document; may be NULL
 * @object: the class has the fields of this object of the status document; may be NULL
 * @own: it also has the top-level fields that describe the answering node
 * @list: appends the objects to @items
 */
struct omd_class {
	const char *name;
	const char *text;
	unsigned int sources;
	const char *key[4];
	const struct omd_field *fields;		/* ended by one without a name */
	const struct status_object *object;
	bool own;
	void (*list)(const struct omd_view *view, json_t *items);
};

/* cmomd_table.c: ended by NULL. */
extern const struct omd_class *const omd_classes[];
const struct omd_class *omd_class_find(const char *name);

/* Return: a new object with the JSON Schema of each field of @class. */
json_t *omd_class_properties(const struct omd_class *class);

/* ---- for the classes ---- */

/* A new object with @name: @value before the fields of @object. */
json_t *omd_object_with(const char *name, const json_t *value, const json_t *object);

/* The same for a whole list of the status. */
void omd_list_copy(const json_t *list, json_t *items);

/* ---- the sources ---- */

extern const struct omd_class omd_class_cluster, omd_class_node, omd_class_package;
extern const struct omd_class omd_class_service, omd_class_interface, omd_class_path;
extern const struct omd_class omd_class_subnet, omd_class_quorum_server, omd_class_version;
extern const struct omd_class omd_class_volume_group, omd_class_disk, omd_class_tape_drive;
extern const struct omd_class omd_class_configuration, omd_class_event, omd_class_problem;
extern const struct omd_class omd_class_drill;

#endif
