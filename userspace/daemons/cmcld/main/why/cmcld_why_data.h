/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a node does not have the data of a package on DRBD. */
#ifndef CMCLD_WHY_DATA_H
#define CMCLD_WHY_DATA_H

#include "cmcld_why.h"

/* @code: of pkg_data.h; @advise: the package is down, so say how to go on. Return: @text. */
const char *cmcld_why_data(const struct conf *conf, const struct conf_package *package,
			   const char *node, u16 code, bool advise, char text[CMCLD_WHY_MAX]);

#endif
