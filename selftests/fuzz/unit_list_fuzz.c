// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: helpers/cmservice/systemd/cmservice_members.c lib/base/base*.c lib/base/jsontext*.c
// libs: -lsystemd -lgnutls -ljansson -Wl,--unresolved-symbols=ignore-all,--export-dynamic
/* Any bytes as the saved members of a timer or target. The requests to systemd are not linked. */
#include "cmservice_family.h"
#include "must.h"

#include <stdlib.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

static char directory[] = "/dev/shm/tocsin-fuzz-XXXXXX";
static char path[BASE_PATH_MAX];

static void directory_remove(void)
{
	rmdir(directory);
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	json_t *members = json_object(), *again = json_object();

	if (!*path) {
		must(mkdtemp(directory) && !atexit(directory_remove));
		base_str_print(path, sizeof(path), "%s/members", directory);
	}
	must(!base_file_write(path, data, size, 0644));
	service_members_load(path, members);
	/* A name becomes one component of a drop-in's path. */
	each_unit(members, name)
		must(*name && strlen(name) < UNIT_NAME_SIZE && !strpbrk(name, "/ \n"));
	json_object_set_new(members, "added.service", json_false());
	must(!service_members_save(path, members));
	service_members_load(path, again);
	must(json_equal(members, again));
	unlink(path);
	json_decref(members);
	json_decref(again);
	return 0;
}
