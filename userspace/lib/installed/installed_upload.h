/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A binary configuration as the pieces of cmclconfd's request "stage". */
#ifndef TOCSIN_INSTALLED_UPLOAD_H
#define TOCSIN_INSTALLED_UPLOAD_H

#include <jansson.h>
#include <conf/conf_binary.h>

#define INSTALLED_CHUNK	(256 * 1024)

/* A binary configuration in memory. @checksum: from its head */
struct installed_bytes {
	const void *data;
	size_t size;
	u64 checksum;
};

/**
 * installed_upload_piece - the arguments of the piece at *@offset, which it advances
 * @base: what the receiver has installed, and copies the unchanged parts from; size 0: nothing
 * Return: NULL after the last piece, or without memory.
 */
json_t *installed_upload_piece(const char *id, const struct installed_bytes *conf,
			       const struct installed_bytes *base, size_t *offset);

/* Read the installed configuration at @path; the caller frees the data. Size 0: there is none. */
struct installed_bytes installed_upload_base(const char *path);

#endif
