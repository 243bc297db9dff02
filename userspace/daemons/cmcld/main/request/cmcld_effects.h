/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a request would do, for people and programs (scripting.rst, Previews). */
#ifndef CMCLD_EFFECTS_H
#define CMCLD_EFFECTS_H

#include <base/jsontext.h>
#include <pkg/pkg_preview.h>

#define CMCLD_EFFECTS_TEXT	500

/* The list "effects". NULL: out of memory. */
json_t *cmcld_effects_json(const struct conf *conf, struct pkg_preview_room *room,
			   const struct pkg_preview *preview);

/**
 * cmcld_effects_print - the list in a sentence
 * @first: what happens before all else ("n2 would leave the cluster"), or ""
 */
void cmcld_effects_print(char text[CMCLD_EFFECTS_TEXT], const char *first, const json_t *effects);

#endif
