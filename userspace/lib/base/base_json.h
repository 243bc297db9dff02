/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reading members of JSON objects.
 *
 * Every function accepts NULL, or a value of the wrong type, for the object or list, and treats
 * a member of the wrong type as missing. Results are borrowed unless stated otherwise.
 */
#ifndef TOCSIN_BASE_JSON_H
#define TOCSIN_BASE_JSON_H

#include "jsontext.h"

/* Return: the text, or "" if it is missing. */
const char *base_json_text(const json_t *object, const char *member);
const char *base_json_text_or(const json_t *object, const char *member, const char *otherwise);
/* Return: a new reference to a copy of the text, or to JSON's null if it is missing. */
json_t *base_json_text_copy(const json_t *object, const char *member);
/* Is the member this text? A missing member is no text, not even "". */
bool base_json_is(const json_t *object, const char *member, const char *text);

/* Return: the integer, or 0 if it is missing. */
json_int_t base_json_int(const json_t *object, const char *member);
/* Return: the integer or real number, or 0 if it is missing. */
double base_json_real(const json_t *object, const char *member);
/* Is the member JSON's true? */
bool base_json_flag(const json_t *object, const char *member);

/* Return: the first object of @list whose @member is @text, or NULL. */
json_t *base_json_find(const json_t *list, const char *member, const char *text);
/* base_json_find() by the member "name". */
json_t *base_json_named(const json_t *list, const char *name);
/* Does this list of texts contain @text? */
bool base_json_has(const json_t *list, const char *text);

#endif
