/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What would a request do?  The package manager's own code decides it, on a copy of
 * its state: committed is what is proposed, every start and every halt succeeds, and
 * time runs as fast as the code, until nothing more happens.  Nothing is changed.
 *
 * To be asked of the coordinator, which alone knows what the nodes say of themselves:
 *	room = pkg_preview_size() bytes
 *	pkg_preview_copy(room, pkg);		the thread of @pkg; one memcpy()
 *	pkg_preview_run(room, &ask, preview);	any thread
 *
 * Where a package's node follows from the load (min_package_node) the order in which
 * others halt decides, and that the preview can only guess.
 */
#ifndef TOCSIN_PKG_PREVIEW_H
#define TOCSIN_PKG_PREVIEW_H

#include "pkg.h"

enum pkg_effect_type {
	PKG_EFFECT_START,	/* on @to */
	PKG_EFFECT_HALT,	/* on @from, as asked for */
	PKG_EFFECT_MOVE,	/* @from, @to */
	PKG_EFFECT_ENABLE,	/* AUTO_RUN; @to: the right of that node to run it */
	PKG_EFFECT_DISABLE,	/* AUTO_RUN; @from: the right of that node */
	PKG_EFFECT_STAYS_DOWN,	/* no node has it: pkg_preview_place(); @from: where it ran */
	PKG_EFFECT_RESTART,	/* on @to, because a package that it needs moves */
	PKG_EFFECT_MAINTENANCE_ON,
	PKG_EFFECT_MAINTENANCE_OFF,
	PKG_EFFECTS
};

/* @package: index in the configuration that @pkg has */
struct pkg_effect {
	enum pkg_effect_type type;
	u16 package;
	u16 instance;		/* of a multi-node package: its node; else 0 */
	u16 from;
	u16 to;
	enum pkg_reason why;
};

/* Each package is halted, moved or started once, and one switch of one of them is set. */
#define PKG_EFFECTS_MAX	(2 * PKG_SLOTS)

/*
 * As PKG_ADMIN has it; @node: of LEAVE the one that is to leave, no 0.
 * @join: instead of @op: @node comes in, and can take packages
 */
struct pkg_preview_ask {
	enum pkg_op op;
	bool join;
	const char *package;
	u16 node;
	bool force;
	struct pkg_manual manual;
	const struct pkg_moves *moves;
};

/**
 * struct pkg_preview
 * @end: the PKG_RESULT that the request would get; only with PKG_DONE are there effects
 * @stranded: a package that would run nowhere because of the request; or PKG_NOBODY
 */
struct pkg_preview {
	struct pkg_action end;
	u16 stranded;
	u16 count;
	struct pkg_effect effect[PKG_EFFECTS_MAX];
};

struct pkg_kept;
struct pkg_preview_room;

size_t pkg_preview_size(void);
void pkg_preview_copy(struct pkg_preview_room *room, const struct pkg *pkg);

/**
 * pkg_preview_form - instead of a copy: a cluster that @nodes form, which has no records
 * Then pkg_preview_run() with PKG_OP_OPEN_CLUSTER says which packages start.
 */
void pkg_preview_form(struct pkg_preview_room *room, const struct conf *conf, const u16 *nodes,
		      u16 count);

/**
 * pkg_preview_assume - after pkg_preview_form(): give a package a state of the caller's choice
 * @status: its status, state, node, auto_run, disabled, maintenance and instance count.  A
 *	package whose node was not among those of pkg_preview_form() has lost it.
 */
void pkg_preview_assume(struct pkg_preview_room *room, u16 package,
			const struct pkg_status *status);
/* After that: a need of the package is not met on @node; with @why, it fails if it runs there. */
void pkg_preview_unfit(struct pkg_preview_room *room, u16 package, u16 node, enum pkg_reason why);
/* After pkg_preview_form(): @node is in standby. */
void pkg_preview_standby(struct pkg_preview_room *room, u16 node);
/* After pkg_preview_form(): the cluster begins with what is saved in @kept. */
void pkg_preview_recall(struct pkg_preview_room *room, const struct pkg_kept *kept);
/* Instead of pkg_preview_run(): what the cluster does by itself in the assumed state. */
void pkg_preview_settle(struct pkg_preview_room *room, struct pkg_preview *preview);

/* Only the coordinator can tell what will be. */
bool pkg_preview_able(const struct pkg_preview_room *room);

void pkg_preview_run(struct pkg_preview_room *room, const struct pkg_preview_ask *ask,
		     struct pkg_preview *preview);

/* After that: as pkg_status_on(), of the package then. */
void pkg_preview_status(const struct pkg_preview_room *room, u16 package, u16 instance,
			struct pkg_status *status);

/* After that: may this node run the package then? PKG_DONE, or why not. */
enum pkg_result pkg_preview_place(struct pkg_preview_room *room, u16 package, u16 node);
/* The same, with what other packages and its site have against it. */
struct pkg_obstacle pkg_preview_obstacle(struct pkg_preview_room *room, u16 package, u16 node);

/* "start", "halt", "move", "enable", "disable", "stays_down", "restart" */
const char *pkg_effect_name(enum pkg_effect_type type);

#endif
