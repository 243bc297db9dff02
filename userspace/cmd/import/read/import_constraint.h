/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_CONSTRAINT_H
#define TOCSIN_IMPORT_CONSTRAINT_H

#include "import_pass.h"

struct targets {
	struct resource **resource;
	unsigned int count, size;
};

void import_constraints_read(struct import *im);
void import_target_add(struct import *im, struct targets *targets, struct resource *resource);
/* Add what a resource, tag or template stands for. Return: false: there is no such id. */
bool import_targets_add(struct import *im, struct targets *targets, const char *id);
bool import_targets_add_set(struct import *im, struct targets *targets, struct element *set);
/* @fault: why it is not possible, or NULL. Its element and entry are those of its constraint. */
void import_relation_add(struct import *im, struct relation relation, const char *fault);

#endif
