// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_book.h"

#include <endian.h>
#include <string.h>

struct conf_outline cmcld_entry_outline(const struct cmcld_entry *entry)
{
	return (struct conf_outline){ entry->outline, le32toh(entry->size_le) };
}

static u32 end_of(const struct cmcld_book *book, const struct cmcld_entry *entry)
{
	return (u32)(entry->outline - book->byte) + le32toh(entry->size_le);
}

static struct cmcld_entry *entry_at(const struct cmcld_book *book, u32 at)
{
	struct cmcld_entry *entry;

	if (book->used - at < sizeof(*entry))
		return NULL;
	entry = (struct cmcld_entry *)(book->byte + at);
	return le32toh(entry->size_le) <= book->used - at - sizeof(*entry) ? entry : NULL;
}

struct cmcld_entry *cmcld_book_next(const struct cmcld_book *book, const struct cmcld_entry *entry)
{
	return entry_at(book, entry ? end_of(book, entry) : 0);
}

struct cmcld_entry *cmcld_book_add(struct cmcld_book *book, u16 node, u32 run,
				   struct conf_outline outline)
{
	struct cmcld_entry *entry = (struct cmcld_entry *)(book->byte + book->used);

	if (sizeof(*entry) + outline.size > book->room - book->used)
		return NULL;
	*entry = (struct cmcld_entry){
		.size_le = htole32(outline.size), .run_le = htole32(run),
		.node_le = htole16(node) };
	memcpy(entry->outline, outline.byte, outline.size);
	book->used = end_of(book, entry);
	return entry;
}

struct cmcld_entry *cmcld_book_remove(struct cmcld_book *book, struct cmcld_entry *entry)
{
	u32 at = (u32)((u8 *)entry - book->byte), end = end_of(book, entry);

	memmove(entry, book->byte + end, book->used - end);
	book->used -= end - at;
	return entry_at(book, at);
}

struct cmcld_entry *cmcld_book_find(const struct cmcld_book *book, const char *name, u16 node)
{
	struct cmcld_entry *entry = NULL;

	while ((entry = cmcld_book_next(book, entry)))
		if (le16toh(entry->node_le) == node &&
		    !strcmp(conf_outline_name(cmcld_entry_outline(entry)), name))
			break;
	return entry;
}

struct conf_outline cmcld_book_outline(const struct cmcld_book *book, const char *name, u16 node,
				       u32 run)
{
	const struct cmcld_entry *entry = cmcld_book_find(book, name, node);

	if (!entry || le32toh(entry->run_le) != run)
		return (struct conf_outline){ 0 };
	return cmcld_entry_outline(entry);
}
