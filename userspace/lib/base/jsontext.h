/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * jansson, with strings made from any bytes.  Include this header instead of <jansson.h>.
 *
 * jansson refuses text that is not UTF-8, and json_pack() then drops the whole object.  Texts
 * of files, scripts, logs and devices can be anything, and a buffer may cut a character.  So
 * the constructors are replaced here, for all callers: they repair the text first.
 */
#ifndef TOCSIN_JSONTEXT_H
#define TOCSIN_JSONTEXT_H

#include <jansson.h>
#include <stdbool.h>

/* Is it UTF-8 without NUL?  Check a text that must arrive unchanged, such as a command. */
bool jsontext_valid(const char *text, size_t length);

/**
 * jsontext_stringn - a JSON string of any bytes
 * A byte that is not part of a UTF-8 character is read as ISO 8859-1.  NUL, which jansson's
 * parser refuses, and the bytes 0x80 to 0x9f become U+FFFD.
 * Return: NULL only for a NULL @text, or without memory.
 */
json_t *jsontext_stringn(const char *text, size_t length);
json_t *jsontext_string(const char *text);
json_t *jsontext_print(const char *format, ...) __attribute__((format(printf, 1, 2)));
int jsontext_set_new(json_t *object, const char *key, json_t *value);

/* json_pack(); of its formats all but s#, +# and +%. */
json_t *jsontext_pack(const char *format, ...);

/* json_loadb() for the output of a program that does not check its texts. */
json_t *jsontext_load(const char *text, size_t length, size_t flags);

#define json_string			jsontext_string
#define json_stringn			jsontext_stringn
#define json_sprintf			jsontext_print
#define json_pack			jsontext_pack
#define json_object_set_new		jsontext_set_new
#define json_object_set(object, key, value) jsontext_set_new(object, key, json_incref(value))

#endif
