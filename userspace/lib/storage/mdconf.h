/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mdadm.conf(5): does udev, or the initramfs, assemble an array of metadata version 1? */
#ifndef TOCSIN_MDCONF_H
#define TOCSIN_MDCONF_H

#include <base/base.h>

/**
 * struct mdconf_verdict - of the files so far; all zero before the first
 * @listed, @ignored: an ARRAY line has the array, with a device or with <ignore>
 * @decided, @refused: an AUTO line covers arrays without such a line, and refuses them
 */
struct mdconf_verdict {
	bool listed;
	bool ignored;
	bool decided;
	bool refused;
};

/* @text: one file; @uuid: 32 digits */
void mdconf_scan(const char *text, const char *uuid, struct mdconf_verdict *verdict);

bool mdconf_assembles(const struct mdconf_verdict *verdict);

#endif
