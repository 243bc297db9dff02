/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The incidents that follow from a record. All texts and facts are borrowed from it. A new member
 * of these structures needs a row in incident_state.c, or it is lost when the record is trimmed.
 */
#ifndef INCIDENT_FOLD_H
#define INCIDENT_FOLD_H

#include "incident_fact.h"

#include <pkg/pkg_types.h>

#define INCIDENT_STEPS_MAX	16

/* The planned ones are last. The archive stores these values. */
enum incident_cause {
	CAUSE_UNKNOWN, CAUSE_NODE_LOST, CAUSE_CLUSTER_DOWN, CAUSE_ISOLATION, CAUSE_SERVICE,
	CAUSE_START, CAUSE_HALT, CAUSE_RESOURCE,
	CAUSE_COMMAND, CAUSE_NODE_HALT, CAUSE_CLUSTER_HALT, CAUSE_POLICY,
};

/* @us: on a steady clock, which holds within one @era. Era 0 means that there is no such moment. */
struct moment {
	s64 us, wall_us;
	unsigned int era;
};

/**
 * struct incident
 * @away: until @end its nodes did not serve; @begin is earlier if an outage is
 * @exclusion: the fact about its lost node
 * @isolated: that of the isolation from which that node has not returned
 * @elsewhere: an outage of another incident was on that node
 * @split: that node had gone on as a cluster of its own
 * @purged: that node has ended its packages without a reset
 * @vague: @begin is only when it was noticed
 * @number: grows with each incident and outage
 * @repeats, @settled, @dropped: set by incident_choose()
 */
struct incident {
	struct incident *next;
	u64 id;
	s64 number;
	enum incident_cause cause;
	json_t *nodes;
	struct moment begin, away, end;
	struct outage *outages;
	const json_t *exclusion, *isolated;
	bool elsewhere, split, purged, vague, drill;
	bool repeats, settled, dropped;
};

/* The records of a package. Of too many, those in the middle are left out. */
struct steps {
	const json_t *fact[INCIDENT_STEPS_MAX];
	unsigned int count;
};

/**
 * struct outage - the time in which one unit did not run
 * @earlier: its outage that had not ended when this one began
 * @lost: its node, if that was lost; @lost_target: a node that was lost while it went there
 * @counts, @counted: from when, if at all, and until when it counts as downtime
 * @halt_us, @start_us: for so long after @down and before @up it may have served
 * @rests: it stayed down, and its next start is no part of this
 * @spoiled: it began as planned
 * @vague: its length is not known
 */
struct outage {
	struct outage *next, *earlier;
	s64 number;
	struct incident *incident;
	struct unit *unit;
	const json_t *before;
	struct steps steps;
	const char *from, *to, *lost, *lost_target;
	struct moment down, up, removed, counts, counted;
	s64 halt_us, start_us;
	bool rests, spoiled, vague;
};

/**
 * struct unit - a failover package, or one instance of a multi-node package
 * @last, @since: its record; NULL after a formation
 * @start: its last start that no outage has
 * @first: of its package; it has @counting, the outage that was last counted as downtime
 * @unsure: records may be missing since @last
 */
struct unit {
	struct unit *next, *first, *sibling;
	const char *name, *instance;
	const json_t *last;
	struct moment since;
	struct steps start;
	struct outage *open, *counting, *thawed;
	bool detached, unsure;
};

/**
 * struct witness - a node
 * @gone: what the last view has of its end
 * @purged: that end was a purge
 * @isolated: the fact, until the isolation is over or the node leaves
 * @loss, @halt: the incidents of its leaving, until it is excluded; @lost: in the view after that
 */
struct witness {
	struct witness *next;
	const char *name;
	const json_t *gone, *isolated;
	struct moment died, frozen;
	struct incident *isolation, *loss, *halt, *lost;
	bool purged;
};

/**
 * struct fold
 * @fact, @now: what is being read
 * @begin_us: of the record
 * @incidents: the newest first
 * @numbers: the last number that an incident or outage has got
 * @tallies: of the archive; they count @tallied incidents
 * @complete_us: the time of the last fact that was not old
 * @gap_begin_us, @gap_end_us: incidents may be missing between these times
 * @splits: see incident_splits()
 */
struct fold {
	const json_t *view, *fact, *tallies;
	struct moment now;
	s64 view_us, begin_us, numbers, tallied;
	s64 complete_us, gap_begin_us, gap_end_us;
	struct incident *incidents, *cluster_halt, *isolation;
	struct unit *units;
	struct witness *witnesses;
	struct drill_mark *marks;
	json_t *index, *excluded, *splits;
	void *memory;
};

void incident_fold(struct fold *fold, const json_t *record);
/* Stops at @end, in a state from which the reading can go on. */
void incident_fold_until(struct fold *fold, const json_t *record, struct position end);
void incident_fold_free(struct fold *fold);

/* Zeroed memory that lasts as long as @fold. */
void *incident_alloc(struct fold *fold, size_t size);
struct witness *incident_witness(struct fold *fold, const char *name);
/* Return: the first unit of the package, or NULL. */
struct unit *incident_units(const struct fold *fold, const char *package);
/* Return: the unit, which is made if it is new. */
struct unit *incident_unit(struct fold *fold, const char *name, const char *instance);
/* Its identity comes from the view and the fact that are being read. */
struct incident *incident_open(struct fold *fold, enum incident_cause cause, struct moment begin);
void incident_node_add(struct incident *incident, const char *node);
void incident_gap_add(struct fold *fold, s64 begin_us, s64 end_us);

/* ---- incident_list.c ---- */

const char *incident_cause_name(enum incident_cause cause);
/* False if all its outages and nodes have gone to other incidents. */
bool incident_is_told(const struct incident *incident);
/* Adds the part of the outage within the query's period to an item of "downtime". */
void incident_downtime_add(json_t *sum, const struct outage *outage,
			   const struct incident_query *query);

/* ---- incident_outage.c ---- */

struct outage *incident_outage_open(struct fold *fold, struct unit *unit,
				    struct incident *incident, struct moment down);
void incident_outage_close(struct fold *fold, struct unit *unit, const char *node);
void incident_outage_move(struct outage *outage, struct incident *incident);
/* Reads a record of the unit. */
void incident_unit_step(struct fold *fold, struct unit *unit);

/* ---- incident_node.c ---- */

void incident_node_excluded(struct fold *fold);
void incident_node_isolated(struct fold *fold);
/* Gives the packages of an isolated node their outages, which end now if @over. */
void incident_node_frozen(struct fold *fold, struct witness *node, bool over);
/* Tells what the end of the record leaves open of a node: an isolation, or a purge. */
void incident_node_last(struct fold *fold, struct witness *node);
/*
 * The cluster forms now. @gap: views are missing since fold.view.
 * @trimmed: the facts that would tell how it had ended are gone
 */
void incident_cluster_formed(struct fold *fold, bool gap, bool trimmed);

/* ---- incident_split.c ---- */

/*
 * Return: a new object with hashes of views: true for each view of a side that was given up, and
 * false for the first view of the side that has stayed.
 */
json_t *incident_splits(const json_t *views);
bool incident_is_given_up(const json_t *splits, const json_t *view);

/* ---- incident_words.c ---- */

const char *incident_kind(const struct outage *outage);
/* The record that says why the package went down, or NULL. */
const json_t *incident_deciding(const struct outage *outage);
json_t *incident_outage_reason(const struct outage *outage);
json_t *incident_headline(const struct incident *incident);

static inline bool incident_planned(const struct incident *incident)
{
	return incident->cause >= CAUSE_COMMAND;
}

static inline struct moment moment_before(struct moment moment, s64 us)
{
	return (struct moment){ moment.us - us, moment.wall_us - us, moment.era };
}

static inline struct moment moment_first(struct moment one, struct moment other)
{
	return !other.era || (one.era && one.us <= other.us) ? one : other;
}

static inline struct moment moment_last(struct moment one, struct moment other)
{
	return !other.era || (one.era && one.us >= other.us) ? one : other;
}

static inline const json_t *steps_last(const struct steps *steps)
{
	return steps->count ? steps->fact[steps->count - 1] : NULL;
}

/* Return: the node in that field, or NULL. */
static inline const char *fact_node(const json_t *fact, const char *name)
{
	/* "?" is a node that was removed from the configuration. */
	if (!*fact_text(fact, name) || fact_has(fact, name, "-") || fact_has(fact, name, "?"))
		return NULL;
	return fact_text(fact, name);
}

static inline bool unit_runs(const struct unit *unit)
{
	return !unit->open && fact_has(unit->last, "state", "running");
}

enum incident_cause incident_cause_of(const json_t *fact);

#endif
