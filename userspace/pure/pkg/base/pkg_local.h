/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the node half keeps of a package on this very node. */
#ifndef PKG_LOCAL_H
#define PKG_LOCAL_H

#include <pkg/migrate/pkg_receive.h>
#include <pkg/migrate/pkg_send.h>
#include <pkg/node/pkg_probe.h>
#include <pkg/node/pkg_storage.h>

/* What the node half has going for a package. */
enum pkg_phase {
	PKG_IDLE,
	PKG_BUSY_STARTING,
	PKG_UP,
	PKG_BUSY_HALTING,
};

/* What may be active of a package on this node. */
enum pkg_left {
	PKG_LEFT_NOTHING,
	PKG_LEFT_MAYBE,		/* a start has begun, and no halt has ended since */
	PKG_LEFT_STUCK,		/* a halt, or the undoing of a start, has failed */
};

/* A start that is prepared during a silence, a takeover wait or a halt; 0 means none. */
struct pkg_heir {
	u16 chosen, told;		/* coordinator: the node, if it is another one */
	u32 run;			/* that this node was asked to prepare */
	u32 guessed;			/* that this node expects from a silent owner */
	u32 prepared;			/* the run that cmsrvassistd was given */
};

/* See pkg_ready.h; it outlasts a run. @lacks: the last check has found an error */
struct pkg_readiness {
	bool lacks;
	bool agreed;
	u32 agreed_run;
	u64 agreed_until_ns;
	u64 refused_until_ns;
};

/*
 * How a run is judged. @definition: conf_outline_definition(), 0 if it is not known.
 * @unprobed: a bit for each service with a service_cmd and no service_probe
 * @name: a digest of each service's
 */
struct pkg_rules {
	u32 definition;
	u32 unprobed;
	bool node_fail_fast;
	u16 service_count;
	u32 name[CONF_SERVICES_MAX];
	u32 restart[CONF_SERVICES_MAX];
	u32 restart_ms[CONF_SERVICES_MAX];	/* service_restart_timeout; 0: none */
	bool fail_fast[CONF_SERVICES_MAX];
};

/**
 * struct pkg_solo - what this node has done with its own package in a blocked tie; see pkg_solo.h
 * @active: the package is halting, down or starting, for @why and @fact
 * @halts: its halt is due or under way
 * @held, @enabled, @restart: by the last command; @untold: the coordinator has yet to be asked
 * @failed: it has failed since its last start began, and is not tried before @retry_ns
 */
struct pkg_solo {
	bool active, halts, held, enabled, restart, untold, failed;
	u8 retries;
	enum pkg_state shown;		/* with the last PKG_CHANGED */
	enum pkg_reason why;
	struct pkg_fact fact;
	u64 retry_ns;
};

/**
 * struct pkg_local - the node half of one package
 * @run: run that @phase, @failure and the outcomes speak of
 * @told_ns: when the report now due was last sent; 0: not yet
 * @reset: wants to reset this node for @failure, since @reset_ns, and asks whether it may
 * @started_ns: of each service, 0: not known; @due_ns: when its last restart is or was due
 * @streak: restarts since it last ran well
 * @relapses: runs in a row that were shorter than PKG_STEADY_NS; @lasted_s: the last of them
 * @fact: of the service that ended last
 * @left: only a full halt, a full undo or the administrator's word clears it
 * @on_remains: the start began while something was left, so undoing it proves nothing
 * @rules: as configured when the run began; @outdated: the configuration has changed since
 */
struct pkg_local {
	enum pkg_phase phase;
	u32 run;
	enum pkg_left left;
	bool on_remains;
	bool outdated;
	bool amending;			/* see pkg_amend.h */
	bool demoted;			/* a primary whose replica has been started anew */
	struct pkg_rules rules;
	bool start_over;		/* the start of @run ended with start_outcome */
	bool start_clean;
	bool halt_over;
	enum pkg_outcome start_outcome;
	enum pkg_outcome halt_outcome;
	enum pkg_sight sight;		/* after a failed halt or undo */
	u64 commanded_ns;		/* until then pkg_report.commanded holds for this run */
	u32 tried;			/* the last definition that has run, on any node */
	u8 repeats;			/* pkg_record.repeats when the halt began */
	u64 sync_ns;			/* when the sync before a reset began; 0: it has not */
	enum pkg_reason failure;
	u32 services_due;		/* bit: to be started again */
	u16 restarts[CONF_SERVICES_MAX];
	u64 started_ns[CONF_SERVICES_MAX];
	u64 due_ns[CONF_SERVICES_MAX];
	u8 streak[CONF_SERVICES_MAX];
	u8 relapses[CONF_SERVICES_MAX];
	u16 lasted_s[CONF_SERVICES_MAX];
	u32 coming;			/* bit: restarted, and not up yet */
	u32 waiting;			/* bit: has ended, and waits for the storage */
	u32 excused;			/* bit: has ended since @returned_ns */
	u64 returned_ns;		/* the end of the last outage of its storage; 0: none */
	u32 failing;			/* bit: ends again and again */
	struct pkg_fact fact;
	bool reset;
	u64 reset_ns;
	bool silent;			/* its storage does not answer */
	bool stalled;			/* and has not for too long */
	bool was_silent;		/* at some time in this phase */
	bool hangs;			/* it goes down meanwhile, and @loss is about that */
	u64 successors_ns;		/* the halt has waited for them since then; 0: not */
	bool deferred;			/* something failed while it was not watched */
	u32 ended;			/* bit: this service did */
	u32 flip;			/* as in struct pkg_report */
	u8 unmet;			/* bit: enum pkg_need */
	enum pkg_report_kind told;
	u64 told_ns;
	struct pkg_probe probe;
	enum pkg_writes writes;		/* by its definition */
	bool escapes;			/* likewise */
	bool reserved;			/* the storage monitor says so */
	bool broken;			/* PKG_STORAGE_BROKEN */
	bool broken_unwatched;		/* and it was so while the package was not watched */
	u64 broken_due_ns;		/* such a fault counts from then on */
	u64 inquiry_ns;			/* its halt failed then; are lost disks the cause? */
	u64 start_failed_ns;		/* the same for its start */
	struct pkg_loss loss;
	struct pkg_standby standby;
	struct pkg_readiness readiness;
	struct pkg_solo solo;
	struct pkg_sending sending;
	struct pkg_reception reception;
	u16 resumed;			/* the attempt whose guest the start has resumed */
};

#endif
