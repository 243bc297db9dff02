/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A BPF map that tells source_program.h through which interface a destination is reached. Programs
 * at sockets cannot ask the kernel's routing table, so the map is a copy of the table "main".
 */
#ifndef TOCSIN_SOURCE_MAP_H
#define TOCSIN_SOURCE_MAP_H

#include <conf/conf.h>

/* IPv4 addresses are mapped into IPv6 (::ffff:0:0/96). */
struct source_key {
	u32 prefix_len;
	u8 byte[16];
};

/* @link: 0 if the kernel is to choose the source; @round: the update that has written the entry */
struct source_value {
	u32 family, link, round;
};

/* Set @fd to -1, and the rest to zero, before the first update. */
struct source_map {
	int fd;
	u32 round;
	size_t count;
	struct source_key *key;
};

/* Creates the map if need be, and makes it agree with the routes. 0 or -errno. */
int source_map_update(struct source_map *map);
/* The kernel keeps the map as long as a program uses it. */
void source_map_close(struct source_map *map);

#endif
