// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: pure/conf kmod/core daemons/cmcld/shared/cmcld_book.c
/* Any bytes as a book of runs, as another node sends it or a file has it, and as an outline. */
#include <string.h>

#include "cmcld_book.h"
#include "must.h"

static struct conf conf = { .cluster.subnet_count = 1 };
static struct conf_unpacked room;

static void outline_read(struct conf_outline outline)
{
	const struct conf_package *package = conf_outline_unpack(outline, &room);
	struct conf_resource resource;

	must(strlen(package->name) <= CONF_NAME_MAX && package->service_count <= CONF_SERVICES_MAX);
	must(strlen(conf_outline_name(outline)) <= outline.size);
	must(conf_outline_monitored(outline, &conf) <= 1);
	for (u32 at = 0; conf_outline_resource(outline, &at, &resource); )
		must(conf_resource_status(&resource, 1) <= CONF_RESOURCE_UP);
}

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	const struct cmcld_book book = { .byte = (u8 *)data, .used = (u32)size };
	static u8 bytes[1024];
	struct cmcld_book copy = { .byte = bytes, .room = sizeof(bytes) };
	struct cmcld_entry *entry = NULL;

	outline_read((struct conf_outline){ data, (u32)size });
	while ((entry = cmcld_book_next(&book, entry))) {
		outline_read(cmcld_entry_outline(entry));
		cmcld_book_add(&copy, 1, 1, cmcld_entry_outline(entry));
	}
	entry = cmcld_book_next(&copy, NULL);
	while (entry)
		entry = cmcld_book_remove(&copy, entry);
	must(!copy.used);
	return 0;
}
