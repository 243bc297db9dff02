// SPDX-License-Identifier: GPL-2.0-or-later
#include "scsi_attribute.h"
#include "scsi_parse.h"

#include <stdlib.h>

#define FILE_MAX	4096

void scsi_attribute_read(const char *directory, const char *name, char *out, size_t size)
{
	char path[BASE_PATH_MAX];
	char *text;

	out[0] = '\0';
	base_str_print(path, sizeof(path), "%s/%s", directory, name);
	if (base_file_read(path, FILE_MAX, &text) < 0)
		return;
	base_str_print(out, size, "%s", base_str_trim(text));
	free(text);
}

void scsi_attribute_serial(const char *directory, char out[SCSI_ID_MAX])
{
	char path[BASE_PATH_MAX];
	char *page;
	ssize_t size;

	out[0] = '\0';
	base_str_print(path, sizeof(path), "%s/vpd_pg80", directory);
	size = base_file_read(path, FILE_MAX, &page);
	if (size < 0)
		return;
	if (scsi_parse_serial((const u8 *)page, (size_t)size, out))
		out[0] = '\0';
	free(page);
}
