/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A book lists the runs whose packages were changed after their start, each with the outline
 * that it was started with. An entry is a head and that outline; the same bytes are a message
 * of a session, and a part of CMCLD_RUNS_FILE.
 */
#ifndef CMCLD_BOOK_H
#define CMCLD_BOOK_H

#include <conf/conf_outline.h>

/* Numbers are little-endian. @package, @up: only this cmcld's own notes. */
struct cmcld_entry {
	u32 size_le;		/* of the outline */
	u32 run_le;
	u16 node_le;
	u16 package;
	u8 up;
	u8 outline[];
} __attribute__((packed));

/* The first @used of @room bytes are entries. */
struct cmcld_book {
	u8 *byte;
	u32 room;
	u32 used;
};

/* The entry after @entry, or with NULL the first. NULL: the end, or the rest is damaged. */
struct cmcld_entry *cmcld_book_next(const struct cmcld_book *book, const struct cmcld_entry *entry);
/* Return: NULL if there is no room. */
struct cmcld_entry *cmcld_book_add(struct cmcld_book *book, u16 node, u32 run,
				   struct conf_outline outline);
/* Return: the entry that followed it, or NULL. */
struct cmcld_entry *cmcld_book_remove(struct cmcld_book *book, struct cmcld_entry *entry);
struct cmcld_entry *cmcld_book_find(const struct cmcld_book *book, const char *name, u16 node);
/* The outline of this very run; size 0 if the book does not have it. */
struct conf_outline cmcld_book_outline(const struct cmcld_book *book, const char *name, u16 node,
				       u32 run);

struct conf_outline cmcld_entry_outline(const struct cmcld_entry *entry);

#endif
