/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_IMPORT_REACH_H
#define TOCSIN_IMPORT_REACH_H

#include "import_pass.h"

void import_reach_find(struct import *im);
/* The sum over an outermost resource, without the bans. */
int import_finite_score(const struct resource *top, unsigned int node);
/* @beside: it is needed on the same node. Return: @own has changed. */
bool import_reach_narrow(const struct import *im, struct reach *own, struct reach needed,
			 bool beside);
/* The outermost resource that stands for all with which it shares a package so far. */
struct resource *import_leader(struct resource *resource);
/* Of their leaders, also through others. */
bool import_needs(struct import *im, struct resource *one, struct resource *other, bool beside);

#endif
