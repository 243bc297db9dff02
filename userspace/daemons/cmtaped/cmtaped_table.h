/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What cmtaped remembers of the devices, by serial number.  Claims are also in the file
 * cmtaped.claims beside its socket, until the node's next start:
 *
 *	{"<serial number>": {"name": NAME, "for": TEXT, "guarded": NUMBER}, ...}
 */
#ifndef CMTAPED_TABLE_H
#define CMTAPED_TABLE_H

#include "cmtaped.h"

/* The numbers are in the file. */
enum taped_guarded {
	TAPED_GUARD_NONE,		/* not reserved */
	TAPED_GUARD_HELD,		/* persistent reservation */
	TAPED_GUARD_HELD_6,		/* RESERVE(6) */
	TAPED_GUARD_UNABLE,		/* the device knows no reservations */
	TAPED_GUARD_LOST,		/* somebody else has reserved it */
	TAPED_GUARD_FAULT,		/* see the note */
};

/**
 * struct taped_entry - a device
 * @what_for: this node has claimed it for that; "": it has not
 * @reset: it was reset or away since its reservation was last checked
 * @tidied: nothing of an earlier life of this node is on the device
 */
struct taped_entry {
	char name[CONF_NAME_MAX + 1];
	char serial[CONF_SERIAL_MAX + 1];
	char what_for[TAPED_FOR_MAX];
	enum taped_guarded guarded;
	char note[TAPED_TEXT_MAX];
	bool reset;
	bool tidied;
};

/* Reads the file of claims. Return: NULL: out of memory. */
struct taped_table *taped_table_new(const char *run);

/**
 * taped_turn - have a device for oneself
 * @wait: until it is free, unless many wait for it already; else only if it is free
 * Return: 0 or -EBUSY.
 */
int taped_turn(struct taped_table *table, const struct conf_tape *tape, bool wait);
void taped_turn_end(struct taped_table *table, const char *serial);

/* A copy of what is remembered, by name or serial number. Return: there is something. */
bool taped_table_get(struct taped_table *table, const char *name, struct taped_entry *out);

/* Copies of all. Return: how many. */
unsigned int taped_table_all(struct taped_table *table, struct taped_entry out[],
			     unsigned int max);

/* Note a claim, or with "" its end. Return: 0 or -errno of the file. */
int taped_table_claim(struct taped_table *table, const char *serial, const char *what_for);

/**
 * taped_table_link - let tape/NAME beside the socket lead to the claimed device
 * It goes with the claim.  Return: 0 or -errno.
 */
int taped_table_link(struct taped_table *table, const char *name, const char *device);

/* Return: it was otherwise before. */
bool taped_table_guard(struct taped_table *table, const char *serial,
		       enum taped_guarded guarded, const char *note);

/* Return: the device is claimed. */
bool taped_table_reset(struct taped_table *table, const char *serial, bool reset);

void taped_table_tidied(struct taped_table *table, const char *serial);

#endif
