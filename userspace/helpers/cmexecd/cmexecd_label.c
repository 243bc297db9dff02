// SPDX-License-Identifier: GPL-2.0-or-later
/* The SELinux label of a copy. Without this file's help it would get that of its directory. */
#include "cmexecd.h"

#include <base/base_label.h>

static void path_print(const struct execd_place *place, const char *name, char *out, size_t size)
{
	base_str_print(out, size, "/proc/self/fd/%d/%s", place->directory, name);
}

int execd_label_set(const struct ipc_job *job, const struct execd_place *place, const char *name)
{
	char copy[NAME_MAX + 40], former[NAME_MAX + 40], label[BASE_LABEL_MAX];

	path_print(place, name, copy, sizeof(copy));
	path_print(place, place->leaf, former, sizeof(former));
	if (strcmp(copy, former) && base_label_read(former, label))
		return base_label_write(copy, label);
	/* This node's policy need not know the label of the source. */
	if (base_json_flag(job->args, "same_path") && *base_json_text(job->args, "label"))
		base_label_write(copy, base_json_text(job->args, "label"));
	return 0;
}
