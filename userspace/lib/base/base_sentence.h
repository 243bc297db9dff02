/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Facts that releases up to 0.6 gave only as a sentence: in their answers, and in their journals
 * and records of incidents (STORED). These functions read the id that programs write now, and else
 * that sentence.
 */
#ifndef TOCSIN_BASE_SENTENCE_H
#define TOCSIN_BASE_SENTENCE_H

#include "base_json.h"

/* base_json_is() for such a fact. A @value that is NULL or empty never matches. */
bool base_sentence_is(const json_t *object, const char *key, const char *value);

/* How many bytes of the text in the @fields of a package-why come before the news of a retry? */
size_t base_sentence_cause_length(const json_t *fields);

#endif
