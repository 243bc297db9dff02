/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lines of the configuration's history, without secrets. */
#ifndef HISTORY_H
#define HISTORY_H

#include <base/jsontext.h>
#include <conf/conf_secret.h>

/* Hides secrets in the "changes" of @origin. @conf: see conf_secret_change_shown() */
void history_secrets_hide(json_t *origin, const struct conf *conf);

#endif
