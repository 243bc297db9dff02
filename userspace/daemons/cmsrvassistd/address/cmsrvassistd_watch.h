/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmsrvassistd_watch.c knows of a package's address. */
#ifndef CMSRVASSISTD_WATCH_H
#define CMSRVASSISTD_WATCH_H

#include <assist/assist.h>

/**
 * struct assistd_address - an address of a package that is up here, or starting
 * @link: interface that carries it; 0: none
 * @why: it is missing, errno of the last attempt to put it back
 * @tries: attempts since it last stayed; @next_ns: no other before
 * @rival: hardware address of another host that claims it, last heard at @heard_ns;
 * @sure: more than once, so that it was no late frame of the former owner's
 * @closed_ns: since when its barrier has been seen; 0: it is open
 * @source_error: errno, if it should be the source of the package's traffic and is not
 * @told: state that cmcld and the journal know of; @told_sum: checksum of its text
 */
struct assistd_address {
	u32 link;
	int why;
	u8 tries;
	u64 next_ns;
	u64 heard_ns;
	bool sure, noted;	/* noted: cmmodnet added it */
	u8 rival[6];
	u8 told_rival[6];
	u64 closed_ns;
	int source_error;
	u32 told_sum;
	enum assist_address_state told;
};

struct assistd;
struct assistd_package;

/* The addresses of packages that are up, or starting, stay. */
int assistd_watch_open(struct assistd *assistd);
/* Is this address to be here now? Not once its package goes down. */
bool assistd_address_due(const struct assistd_package *package, u16 index);
/* A start has added it to this interface. */
void assistd_watch_added(struct assistd_package *package, u16 index, const char *ifname);

#endif
