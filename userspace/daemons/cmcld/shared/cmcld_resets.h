/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How often this node went down without having left in order, remembered over its boots:
 * whoever goes down again and again joins by itself later each time.  The file is text, a
 * name and a value a line, below the line that names the format:
 *
 *	tocsin-resets 1
 *	boot 3a1c07de-5b0f-4a7e-9d55-0c8f6f0e2b11
 *	left 0
 *	down 1760000000
 */
#ifndef CMCLD_RESETS_H
#define CMCLD_RESETS_H

#include <base/base.h>

#define CMCLD_RESETS_FILE	"/var/lib/tocsin/resets"
#define CMCLD_RESETS_MAX	16
#define CMCLD_BOOT_MAX		36	/* /proc/sys/kernel/random/boot_id */

/**
 * struct cmcld_resets - what the file holds
 * @boot: the boot in which cmcld ran last; "": never
 * @left: and left the cluster in order
 * @at_s: when cmcld first ran after each unclean end, seconds since 1970, oldest first
 */
struct cmcld_resets {
	char boot[CMCLD_BOOT_MAX + 1];
	bool left;
	u8 count;
	u64 at_s[CMCLD_RESETS_MAX];
};

/* From the file's text, which is changed. Return: 0 or -EINVAL. */
int cmcld_resets_parse(struct cmcld_resets *resets, char *text);

/**
 * cmcld_resets_begin - cmcld runs in this boot: take note of how the one before ended
 * Return: how often this node went down within the last hour; 0 also when cmcld had run in
 * this boot before.
 */
unsigned int cmcld_resets_begin(struct cmcld_resets *resets, const char *boot, u64 now_s);

/* How long a node that went down so often waits before it joins by itself. */
u64 cmcld_resets_wait_ns(unsigned int count);

/* The file. Loading: a damaged or missing one is an empty one. Saving: 0 or -errno. */
void cmcld_resets_load(struct cmcld_resets *resets, const char *path);
int cmcld_resets_save(const struct cmcld_resets *resets, const char *path);

#endif
