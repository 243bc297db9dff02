// SPDX-License-Identifier: GPL-2.0-or-later
/* One change leaves two long parts as they were: before and after the package that it concerns. */
#include "installed_upload.h"

#include <stdlib.h>
#include <base/base.h>
#include <base/jsontext.h>
#include <ipc/ipc_bytes.h>

/* Bytes at @offset of the new configuration that the base has at @from. */
struct part {
	size_t offset, from, length;
};

/* Return: the first unchanged part that ends after @offset; else an empty one at the end. */
static struct part part_find(const struct installed_bytes *conf, const struct installed_bytes *base,
			     size_t offset)
{
	size_t most = conf->size < base->size ? conf->size : base->size;
	size_t front = CONF_BINARY_HEAD_SIZE, back = 0;
	const u8 *new = conf->data, *old = base->data;

	while (front < most && new[front] == old[front])
		front++;
	if (!offset && front > CONF_BINARY_HEAD_SIZE)
		return (struct part){ CONF_BINARY_HEAD_SIZE, CONF_BINARY_HEAD_SIZE,
				      front - CONF_BINARY_HEAD_SIZE };
	while (front + back < most && new[conf->size - back - 1] == old[base->size - back - 1])
		back++;
	return (struct part){ conf->size - back, base->size - back, back };
}

json_t *installed_upload_piece(const char *id, const struct installed_bytes *conf,
			       const struct installed_bytes *base, size_t *offset)
{
	size_t at = *offset;
	struct part part;

	if (at == conf->size)
		return NULL;
	part = part_find(conf, base, at);
	if (part.offset - at > INSTALLED_CHUNK)
		part = (struct part){ .offset = at + INSTALLED_CHUNK };
	*offset = part.offset + part.length;
	return utf8_pack("{s:s,s:I,s:I,s:o,s:o*}", "id", id, "size", (json_int_t)conf->size,
			 "offset", (json_int_t)at,
			 "data", ipc_bytes((const u8 *)conf->data + at, part.offset - at),
			 "copy", !part.length ? NULL :
			 utf8_pack("[I,I,I]", (json_int_t)base->checksum, (json_int_t)part.from,
				   (json_int_t)part.length));
}

struct installed_bytes installed_upload_base(const char *path)
{
	struct conf_binary_head head;
	char *data;
	ssize_t size = base_file_read(path, CONF_BINARY_MAX, &data);

	if (size < 0)
		return (struct installed_bytes){ };
	if (!conf_binary_head(&head, data, (size_t)size, NULL))
		return (struct installed_bytes){ data, (size_t)size, head.checksum };
	free(data);
	return (struct installed_bytes){ };
}
