// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_flags.h"

enum {
	HALTED = 1 << PKG_HALTED,
	STARTING = 1 << PKG_STARTING,
	RUNNING = 1 << PKG_RUNNING,
	HALTING = 1 << PKG_HALTING,
	ABORTED = 1 << PKG_HALT_FAILED,
	ANY = HALTED | STARTING | RUNNING | HALTING | ABORTED,
};

/* A member of the record counts as a flag that is set while the member is not zero. */
enum {
	OWNER = 1 << 0,
	TARGET = 1 << 1,
	HOME = 1 << 2,
	MOVE = 1 << 3,
	RESTART = 1 << 4,
	OWED = 1 << 5,
	LEFT = 1 << 6,
	HELD = 1 << 7,
	STAYED_DOWN = 1 << 8,
	INSTANCE = 1 << 9,
	MAINTENANCE = 1 << 10,
	DETACHED = 1 << 11,
	RECOVERY = 1 << 12,
	EVACUATED = 1 << 13,
	UNDOES = 1 << 14,
	AUTO_RUN = 1 << 15,
	COPY = 1 << 16,
	HANDOVER = 1 << 17,
	COMMANDED = 1 << 18,
	RECHECK = 1 << 19,
	UNTRIED = 1 << 20,
	DEFINITION = 1 << 21,
	UNGUARDED = 1 << 22,
};

#define ROW(flag, states, needs, excludes) { #flag, flag, states, needs, excludes }

/* Each pair of flags that exclude each other stands in one of the two rows. */
static const struct {
	const char *name;
	u32 flag, states, needs, excludes;
} table[] = {
	/*  flag         in these states              only with  never with */
	ROW(OWNER,       ANY & ~HALTED,               0,         0),
	ROW(HOME,        ANY,                         0,         0),
	ROW(AUTO_RUN,    ANY,                         0,         0),
	ROW(TARGET,      HALTING | HALTED,            0,         0),
	ROW(MOVE,        HALTING | HALTED | STARTING, HOME,      RESTART),
	ROW(RESTART,     HALTING | HALTED | STARTING, HOME,      0),
	ROW(OWED,        ANY & ~RUNNING,              0,         MAINTENANCE),
	ROW(EVACUATED,   ANY & ~RUNNING,              OWED,      0),
	ROW(LEFT,        ANY,                         0,         0),
	ROW(HELD,        ANY,                         0,         0),
	ROW(STAYED_DOWN, ANY & ~HALTING,              0,         0),
	ROW(INSTANCE,    ANY,                         HOME,      MOVE | LEFT | STAYED_DOWN),
	ROW(MAINTENANCE, ANY,                         0,         0),
	ROW(UNGUARDED,   HALTED,                      MAINTENANCE, 0),
	ROW(DETACHED,    RUNNING,                     OWNER,     0),
	ROW(RECOVERY,    HALTING | ABORTED,           OWNER,     0),
	ROW(UNDOES,      HALTING | ABORTED,           RECOVERY,  0),
	ROW(RECHECK,     HALTING | ABORTED,           RECOVERY,  0),
	ROW(COMMANDED,   ANY & ~RUNNING,              0,         0),
	ROW(UNTRIED,     ANY,                         DEFINITION, 0),
	ROW(COPY,        RUNNING,                     OWNER,     MAINTENANCE | DETACHED | INSTANCE),
	ROW(HANDOVER,    HALTING | HALTED | STARTING, 0,         MAINTENANCE | RESTART | INSTANCE),
};

static u32 flags_of(const struct pkg_record *r)
{
	return !!r->owner * OWNER | !!r->target * TARGET | !!r->home * HOME | !!r->move * MOVE |
	       r->restart * RESTART | r->owed * OWED | !!r->left * LEFT | !!r->held * HELD |
	       r->stayed_down * STAYED_DOWN | r->instance * INSTANCE |
	       r->maintenance * MAINTENANCE | r->detached * DETACHED | !!r->recovery * RECOVERY |
	       r->evacuated * EVACUATED | r->undoes * UNDOES | r->auto_run * AUTO_RUN |
	       r->commanded * COMMANDED | !!r->recheck * RECHECK | r->untried * UNTRIED |
	       !!r->definition * DEFINITION | !!r->unguarded * UNGUARDED |
	       (r->migration == PKG_MIGRATION_COPY) * COPY |
	       (r->migration == PKG_MIGRATION_HANDOVER) * HANDOVER;
}

const char *pkg_flags_fault(const struct pkg_record *record)
{
	u32 flags = flags_of(record);

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++)
		if (flags & table[i].flag && (!(table[i].states >> record->state & 1) ||
					      ~flags & table[i].needs || flags & table[i].excludes))
			return table[i].name;
	return NULL;
}

const char *pkg_flags_proposal_fault(const struct pkg_action *action)
{
	struct pkg_record record;

	if (action->key == PKG_KEY_CLUSTER || !action->length)
		return NULL;
	return pkg_record_decode(&record, action->data, action->length) ?
	       pkg_flags_fault(&record) : "the encoding";
}
