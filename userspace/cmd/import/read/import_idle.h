/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings that have no effect in Pacemaker either. */
#ifndef TOCSIN_IMPORT_IDLE_H
#define TOCSIN_IMPORT_IDLE_H

#include "import_pass.h"

/* @resource: NULL for a default. Return: why the meta-attribute has no effect, or NULL. */
const char *import_option_idle(const struct import *im, const struct resource *resource,
			       const struct setting *option);
bool import_operation_option_is_idle(const struct import *im, const char *name, const char *value);
bool import_operation_parameter_is_idle(const struct resource *resource,
					const struct setting *parameter);
/* Of a property that import_properties_read() has no verdict for. */
bool import_property_is_unknown(const struct import *im, const char *name);
/* Add the parameters of @owner, without the options among them. */
void import_parameters_add(struct import *im, struct setting **list, const struct resource *owner);
/* Report those options, or add them to the meta-attributes if the CIB's release read them. */
void import_misplaced_options_read(struct import *im, struct resource *resource);

#endif
