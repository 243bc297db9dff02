/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The CIB and corosync.conf as trees of elements, and Pacemaker's kinds of values. */
#ifndef TOCSIN_IMPORT_TREE_H
#define TOCSIN_IMPORT_TREE_H

#include "import_arena.h"

#include <base/base.h>

#define TREE_FILE_MAX		(32 << 20)
#define TREE_TAG_MAX		(128 << 10)	/* from one tag to the end of the next */
#define TREE_DEPTH_MAX		32
#define TREE_ELEMENTS_MAX	100000		/* without the CIB's status */
#define TREE_NAME_MAX		255		/* of an id or a name, in bytes */

#define SCORE_INFINITY		1000000

/* The crm_feature_set of releases. */
#define IMPORT_PACEMAKER_1_1_12	"3.0.9"
#define IMPORT_PACEMAKER_2_1	"3.10.0"
#define IMPORT_PACEMAKER_2_1_8	"3.19.5"

/**
 * struct element
 * @attribute: name, value, name, value, ..., NULL. A setting of corosync.conf has "value".
 * @number: its place in its file, from 1
 * @refused, @as_agent, @cold: what the passes so far have learned of it, see import_run()
 */
struct element {
	const char *name;
	const char **attribute;
	struct element *parent, *child, *last, *next;
	unsigned int line, number;
	const char *refused, *cold;
	bool as_agent;
};

/* The name of a node's attribute in the CIB's status. */
struct transient {
	const char *name;
	struct transient *next;
};

/**
 * struct tree
 * @name: the text of the root's <name>, which a domain of libvirt has; no other text is kept
 * @fault: why it could not be read, with the line
 */
struct tree {
	struct arena *arena;
	struct element *root, *open;
	struct transient *transient;
	unsigned int count, depth;
	char name[TREE_NAME_MAX + 1];
	const char *fault;
};

#define each_child(parent, at) \
	for (struct element *at = element_first(parent); at; at = at->next)

/* Both: false with @tree->fault set. @tree->arena is the caller's to set. */
bool tree_read_xml(struct tree *tree, const char *text, size_t length);
/* @text: it is changed. */
bool tree_read_corosync(struct tree *tree, char *text);

/* For these readers. Only the first fault is kept. tree_open() returns NULL at a limit. */
void tree_fail(struct tree *tree, unsigned int line, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
struct element *tree_open(struct tree *tree, const char *name, unsigned int line, int attributes);
void tree_close(struct tree *tree);

/* These take NULL for an element that is not there. */
struct element *element_first(const struct element *parent);
struct element *element_child(const struct element *parent, const char *name);
bool element_is(const struct element *element, const char *name);
/* Return: NULL without that attribute; element_text() returns "". */
const char *element_get(const struct element *element, const char *name);
const char *element_text(const struct element *element, const char *name);
/* The next element in the order of the file; NULL at the end. */
struct element *element_after(const struct element *element);

/* These take NULL for a value that is not there. */
bool value_is(const char *text, const char *word);
/* Is it one of @words, which have a blank between them? Case does not matter. */
bool value_among(const char *text, const char *words);
bool value_true(const char *text);
bool value_false(const char *text);
/* Return: false if it is no score. Scores are cut off at SCORE_INFINITY. */
bool value_score(const char *text, int *score);
int value_score_add(int one, int other);
/* "3.16.1". @order: as of strcmp(). Return: false if one is no version. */
bool value_version_compare(const char *one, const char *other, int *order);
/* "20", "1min", "PT1M30S". Return: false if it is no time. */
bool value_time_ms(const char *text, u64 *time_ms);

#endif
