/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the node half keeps about the storage of a package; see pkg_storage.c. */
#ifndef PKG_STORAGE_H
#define PKG_STORAGE_H

#include <pkg/base/pkg_message.h>

/**
 * struct pkg_loss - the run on this node has lost its disks
 * @since_ns: 0: it has not
 * @to_ask, @lacked: sets of nodes, by position in the package's list
 * @witness: a node that has read the disks from @witness_ns until @heard_ns; 0: none
 * @proven: it has read them for long enough
 */
struct pkg_loss {
	u64 since_ns;
	u64 asked_ns;
	u64 to_ask;
	u64 lacked;
	u64 witness_ns;
	u64 heard_ns;
	u16 witness;
	bool proven;
};

/**
 * struct pkg_standby - checks whether this node could read the disks; outlasts a run
 * @check_ns: when the last check began; @checking: it has not ended
 * @asker, @stamp: the question that this check answers; @asker 0: none
 * @asked_ns: when the last question came
 * @gave_up: the package has left this node because of its disks
 */
struct pkg_standby {
	u64 check_ns;
	u64 asked_ns;
	u64 stamp;
	u16 asker;
	bool check_due;
	bool checking;
	bool answer_due;
	bool reads;
	bool gave_up;
};

/* Node half. */
void pkg_storage_news(struct pkg *pkg, const struct pkg_event *event);
void pkg_storage_message(struct pkg *pkg, u16 from, const struct pkg_message *message);
void pkg_storage_assist_ready(struct pkg *pkg);
void pkg_storage_settle(struct pkg *pkg);
/* A start that has failed for lack of the disks becomes a refusal. */
void pkg_storage_start_failed(struct pkg *pkg, u16 index);
/* The node is reset if the halt has failed because this node has lost the disks. */
void pkg_storage_halt_failed(struct pkg *pkg, u16 index);
/* While local.loss is set: ask the other nodes to read the disks; has one of them done so? */
struct pkg_settings;
void pkg_storage_ask(struct pkg *pkg, struct pkg_settings *settings);
bool pkg_storage_move_helps(const struct pkg *pkg, const struct pkg_settings *settings);
/* Has an outage that was not this node's alone ended a short time ago? */
bool pkg_storage_just_returned(const struct pkg *pkg, const struct pkg_settings *settings);
/* Return: is a check of this package due? */
bool pkg_storage_next_check(struct pkg *pkg, u16 index);
/* Return: the node that @message is for; 0: there is none. */
u16 pkg_storage_next_message(struct pkg *pkg, u16 index, struct pkg_message *message);

/* Coordinator half: @next is the halt of slot @n for PKG_WHY_STORAGE. */
void pkg_storage_failed(struct pkg *pkg, u16 n, struct pkg_record *next);

#endif
