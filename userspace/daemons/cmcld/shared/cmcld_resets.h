/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How often this node went down or purged, remembered over its boots: whoever does so again
 * and again joins by itself later each time.  The file is text, a name and a value a line,
 * below the line that names the format:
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

/* The values of "left". Release 0.6 takes any but 0 for a leave in order. */
enum cmcld_left {
	CMCLD_LEFT_NOT,
	CMCLD_LEFT_IN_ORDER,
	CMCLD_LEFT_PURGED,
};

/**
 * struct cmcld_resets - what the file holds
 * @boot: the boot in which cmcld ran last; "": never
 * @left: how it left the cluster
 * @at_s: when cmcld first ran after each unclean end, seconds since 1970, oldest first
 */
struct cmcld_resets {
	char boot[CMCLD_BOOT_MAX + 1];
	enum cmcld_left left;
	u8 count;
	u64 at_s[CMCLD_RESETS_MAX];
};

/* From the file's text, which is changed. Return: 0 or -EINVAL. */
int cmcld_resets_parse(struct cmcld_resets *resets, char *text);

/**
 * cmcld_resets_begin - cmcld runs in this boot: take note of how the one before ended
 * Return: how often this node went down or purged within the last hour; 0 also when cmcld had
 * run in this boot before, and did not end with a purge.
 */
unsigned int cmcld_resets_begin(struct cmcld_resets *resets, const char *boot, u64 now_s);

/* How long a node that went down so often waits before it joins by itself. */
u64 cmcld_resets_wait_ns(unsigned int count);

/* The file. Loading: a damaged or missing one is an empty one. Saving: 0 or -errno. */
void cmcld_resets_load(struct cmcld_resets *resets, const char *path);
int cmcld_resets_save(const struct cmcld_resets *resets, const char *path);

#endif
