/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lines of the configuration's history, which everybody may read. */
#ifndef TOCSIN_HISTORY_H
#define TOCSIN_HISTORY_H

#include <base/base_json.h>

/* Cuts the values off the "changes" of an @origin. STORED: releases up to 0.6 have kept them. */
void history_redact(json_t *origin);

#endif
