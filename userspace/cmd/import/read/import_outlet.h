/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The FENCE_PARAM lines of a device of Tocsin's, which may consist of several outlets. */
#ifndef TOCSIN_IMPORT_OUTLET_H
#define TOCSIN_IMPORT_OUTLET_H

#include "import_device.h"

/**
 * import_outlets_join - the lines with which @devices together switch the node with @index off
 * @devices: @count of them, each with an agent
 *
 * Each of Pacemaker's devices is one outlet, or several if its plug is a list.
 * Return: NULL, or why they cannot be one device.
 */
const char *import_outlets_join(struct import *im, struct device *const *devices,
				unsigned int count, unsigned int index, struct setting **lines);

#endif
