/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_SETTING_H
#define TOCSIN_IMPORT_SETTING_H

#include "import_pass.h"

/* Does the CIB name an earlier crm_feature_set? */
bool import_is_before(const struct import *im, const char *feature_set);
void import_ids_index(struct import *im);
/* Return: NULL if there is no such element. */
struct element *import_find(const struct import *im, const char *name, const char *id);
/* What the id-ref of @element names, or else itself. NULL after import_fail(). */
struct element *import_resolve(struct import *im, struct element *element);
/* Add the pairs of the sets called @kind in @parent or its template, behind those of @list. */
void import_settings_add(struct import *im, struct setting **list, const struct element *parent,
			 const char *kind);
void import_setting_add(struct import *im, struct setting **list, const struct setting *setting);
/* Return: NULL if it is not set, or only by a rule. */
const char *import_setting(const struct setting *list, const char *name);
/* A meta-attribute of its own, of what it is in, or else the default. */
const char *import_meta(const struct import *im, const struct resource *resource, const char *name);

#endif
