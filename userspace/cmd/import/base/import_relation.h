/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What ties resources to each other, and packages. */
#ifndef TOCSIN_IMPORT_RELATION_H
#define TOCSIN_IMPORT_RELATION_H

#include "import_run.h"

/*
 * What @subject of a constraint has to do with @other. RELATION_UNKNOWN is all that Tocsin has no
 * word for.
 */
enum relation_kind {
	RELATION_WITH,
	RELATION_WITH_REPLICA,
	RELATION_AFTER,
	RELATION_APART,
	RELATION_STOPS_AFTER,		/* the other's stop; nothing is said of the starts */
	RELATION_LEAVES_AFTER,		/* it stops after the other's start */
	RELATION_UNKNOWN,
};

/**
 * struct relation - two resources of a colocation or an order
 * @binding: it is no mere preference
 * @needs: @subject does not run without @other
 * @loose: a failure of @subject does not move @other
 * @serial: an order of the kind Serialize
 * @score: of a colocation
 */
struct relation {
	enum relation_kind kind;
	struct resource *subject, *other;
	struct element *element;
	struct entry *entry;
	bool binding, needs, loose, serial;
	int score;
};

#define each_relation(im, at) \
	for (struct relation *at = (im)->relation; at < (im)->relation + (im)->relation_count; at++)

/*
 * @yields: of the two that exclude each other, this package gives way
 * @drags: it takes the other along; @loose: it must not
 */
struct dependency {
	struct package *other;
	struct element *element;
	enum conf_location location;
	bool down, yields, drags, loose;
	struct dependency *next;
};

struct preference {
	struct package *other;
	struct element *element;
	int score;
	struct preference *next;
};

#define REACH_NEVER	(~0ULL)

/* A bit for each node. @nodes: it can be placed there. @fatal: it does not run without these. */
struct reach {
	u64 nodes, fatal;
};

#endif
