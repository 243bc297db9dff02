/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Units and agents outside the cluster: finding them, and letting units be started by hand. */
#ifndef CMSRVASSISTD_PROBE_H
#define CMSRVASSISTD_PROBE_H

#include "cmsrvassistd_helper.h"

/* Answer a PROBE, which is @bytes. */
void assistd_probe(struct assistd *assistd, const void *bytes, size_t length);
/* End a probe of this package, and forget what was found. */
void assistd_probe_forget(struct assistd *assistd, const char *name);
/* Has the work of this service's agent outlasted a boot, and every stop since? */
bool assistd_probe_survived(const struct assistd_package *package, u16 service);
/* At a start: what was found becomes a leftover of the package. Return: is there any? */
bool assistd_probe_adopt(struct assistd_package *package);

#endif
