/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The steps that one definition of a package has beyond another. */
#ifndef TOCSIN_ASSIST_EXTRA_H
#define TOCSIN_ASSIST_EXTRA_H

#include "assist.h"

/* A bit for each word of the larger definition. */
struct assist_extra {
	u8 bit[(ASSIST_STEP_WORDS_MAX + 7) / 8];
};

/**
 * assist_extra_find - compare the steps of two definitions
 * Return: true if @large has all steps of @small in their order, and beyond them only storage,
 * addresses, and services that follow those of @small.
 */
bool assist_extra_find(struct assist_extra *extra, const struct assist_package *small,
		       const struct assist_package *large);
bool assist_extra_has(const struct assist_extra *extra, u16 word);
/* Sets @small to @large without the words of @extra. Both share their texts. */
void assist_extra_omit(const struct assist_extra *extra, struct assist_package *small,
		       const struct assist_package *large);

#endif
