/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where bytes become the text of JSON.
 *
 * Values, file names and the output of programs are bytes, and a buffer may cut a character.
 * jansson refuses such a string, and with it the whole object.  Each function here is jansson's
 * function with "json" for "utf8", but first replaces invalid bytes and NUL by U+FFFD.
 * Bytes that must arrive unchanged travel in hex, as with ipc_bytes().
 */
#ifndef TOCSIN_JSONTEXT_H
#define TOCSIN_JSONTEXT_H

#include <jansson.h>

json_t *utf8_string(const char *bytes);
json_t *utf8_stringn(const char *bytes, size_t length);
json_t *utf8_sprintf(const char *format, ...) __attribute__((format(printf, 1, 2)));
json_t *utf8_vsprintf(const char *format, va_list args) __attribute__((format(printf, 1, 0)));

/* Takes up to 64 arguments, and no lengths: for "s#" or "s%", give utf8_stringn() as "o". */
json_t *utf8_pack(const char *format, ...);

int utf8_object_set(json_t *object, const char *key, json_t *value);
int utf8_object_set_new(json_t *object, const char *key, json_t *value);

json_t *utf8_loadb(const char *bytes, size_t length, size_t flags);

#endif
