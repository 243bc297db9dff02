/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Bytes that must arrive unchanged, such as file names and contents: hexadecimal JSON strings. */
#ifndef TOCSIN_IPC_BYTES_H
#define TOCSIN_IPC_BYTES_H

#include <base/jsontext.h>

/* The most that one request or answer carries. */
#define IPC_BYTES_PIECE	(256 * 1024)

/* Return: NULL without memory. */
json_t *ipc_bytes(const void *data, size_t size);
json_t *ipc_bytes_of_text(const char *text);

/**
 * ipc_bytes_read - the reverse
 * @size: NULL: it is a text, and must not hold a NUL
 * Return: the bytes and a NUL, which the caller frees; NULL: @value is no such string.
 */
char *ipc_bytes_read(const json_t *value, size_t *size);

/* Read a text into @out. Return: false: it is none, or too long; @out is empty then. */
bool ipc_bytes_text(const json_t *value, char *out, size_t size);

#endif
