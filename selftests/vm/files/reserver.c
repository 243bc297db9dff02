// SPDX-License-Identifier: GPL-2.0-or-later
/* usage: guard able|take|look|mend|drop|register NODE DEVICE; prints the result of scsi_guard.h. */
#include <storage/scsi_guard.h>

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

/* What a node leaves behind that dies at the beginning of a takeover. */
static int enter(const struct scsi_guard *guard, const struct scsi_disk *disk,
		 struct scsi_guard_state *state)
{
	char path[64];

	snprintf(path, sizeof(path), "/dev/%s", disk->path[0].name);
	return scsi_pr_register_ignore(&(struct scsi_device){ guard->transport, path }, guard->key);
}

static const struct {
	const char *name;
	int (*run)(const struct scsi_guard *guard, const struct scsi_disk *disk,
		   struct scsi_guard_state *state);
} verbs[] = {
	{ "able", scsi_guard_able }, { "take", scsi_guard_take }, { "look", scsi_guard_look },
	{ "mend", scsi_guard_mend }, { "drop", scsi_guard_drop }, { "register", enter },
};

int main(int argc, char **argv)
{
	struct scsi_guard guard = { .transport = &scsi_sg_transport, .dev = "/dev" };
	struct scsi_guard_state state = { 0 };
	static struct scsi_disks disks;
	struct stat st;

	if (argc != 4 || stat(argv[3], &st) ||
	    scsi_disks_add("/sys", major(st.st_rdev), minor(st.st_rdev), &disks))
		return 2;
	guard.key = scsi_guard_key(0x12340000, (u16)strtoul(argv[2], NULL, 10));
	for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++) {
		int err = strcmp(argv[1], verbs[i].name) ? 1 :
			  verbs[i].run(&guard, disks.disk, &state);

		if (err <= 0)
			printf("%s %s\n", err ? strerrorname_np(-err) : "ok", state.text);
	}
	return 0;
}
