/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which packages a status lists when its request names some. */
#ifndef CMCLD_JSON_TIED_H
#define CMCLD_JSON_TIED_H

#include <base/jsontext.h>
#include <conf/conf.h>

/* Sets @tied, by index, for the packages in @names and for all that their placement involves. */
void cmcld_json_tied(const struct conf *conf, const json_t *names, bool tied[CONF_PACKAGES_MAX]);

#endif
