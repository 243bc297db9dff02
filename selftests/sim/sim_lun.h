/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A lock LUN in the quorum server's place, and each node's use of it.  A read sees each slot at its
 * begin or at its end.  A write may be seen torn; one that fails, or whose node restarts, is lost,
 * stays torn, or lands later.  A node may be given a copy of the LUN.
 */
#ifndef TOCSIN_SIM_LUN_H
#define TOCSIN_SIM_LUN_H

#include <member/lun.h>

#include "sim_params.h"

/* No record of seven nodes is longer. */
#define SIM_LUN_RECORD	320
#define SIM_LUN_GRANTS	32

struct sim_lun_write {
	u32 offset;		/* 0: none */
	u64 number, sequence;
	u8 bytes[SIM_LUN_RECORD];
};

/**
 * struct sim_lun_node
 * @number: of the step under way; events of other steps are void
 * @late: slots that the read under way sees at its end
 * @before: what the write under way replaces; @orphan: a write that is still on its way
 * @waiting: the newest request that came meanwhile; type 0: none
 * @looks: nobody awaits the answer
 * @copy: it uses the copy; @next_copy: from its next request on; @renamed: see sim_lun_migrate()
 * @kept: its file; @claim: what it has told the others last; @pause_ns: before its next probe
 */
struct sim_lun_node {
	struct lun lun;
	enum lun_step step;
	bool busy, up, tore, looks, copy, next_copy, renamed;
	u64 pause_ns;
	struct lun_peers peers;
	struct lun_claim kept, claim;
	u64 number, since_ns, probe_ns, late;
	struct sim_lun_write before, orphan;
	struct member_message waiting;
	u8 seen[LUN_BYTES];
};

/* A ballot of an epoch that was granted, and the one whose value the answer had. */
struct sim_lun_grant {
	u64 asked, accepted;
};

/*
 * @error_ppm: of a write that fails; @stall_ppm: of an I/O that takes ten times as long
 * @slow_ns: each I/O takes between half of this time and all of it; 0: the LUN is fast
 */
struct sim_lun {
	u32 error_ppm, stall_ppm;
	u64 slow_ns, grant_count;
	struct sim_lun_grant grant[SIM_LUN_GRANTS];
	struct sim_lun_node node[SIM_NODES_MAX];
	u8 disk[LUN_BYTES], copy[LUN_BYTES];
};

void sim_lun_init(struct sim_world *world);
void sim_lun_request(struct sim_world *world, u32 node, const struct member_message *request);
/* Once an interval. Return: the node's last request has succeeded. */
bool sim_lun_poll(struct sim_world *world, u32 node);
void sim_lun_view(struct sim_world *world, u32 node, const struct core_view *view);
/* Makes the copy anew. */
void sim_lun_copy(struct sim_world *world);
/* The node uses the copy until the faults end. @renamed: that has another WWID. */
void sim_lun_migrate(struct sim_world *world, u32 node, bool renamed);
/* The node's process or machine is gone. */
void sim_lun_restart(struct sim_world *world, u32 node);

#endif
