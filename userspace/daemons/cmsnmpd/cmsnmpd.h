/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmsnmpd tells snmpd of the cluster: an AgentX subagent (RFC 2741).
 *
 * Two threads.  The watcher is a client of cmcld; it makes states and traps and waits for
 * nobody else.  The main thread belongs to net-snmp's agent library, which waits for snmpd
 * wherever it likes.  Between them is the board.
 */
#ifndef CMSNMPD_H
#define CMSNMPD_H

#include "cmsnmpd_image.h"
#include "cmsnmpd_trap.h"

#define SNMPD_OPTIONS_FILE	"cmsnmpd.conf"
#define SNMPD_ERROR_MAX		512
#define SNMPD_QUEUE_MAX		4096

enum snmpd_traps {
	SNMPD_TRAPS_COORDINATOR,	/* see cmsnmpd_speaker.h */
	SNMPD_TRAPS_ALL,		/* by each node that sees it */
	SNMPD_TRAPS_NONE,
};

/**
 * struct snmpd_options - fixed from start to end
 * @etc, @run: directories instead of /etc/tocsin and /run/tocsin
 * @node: name of this node
 * @root: of the project's own MIB
 * @agentx: snmpd's socket; "": where the library has it
 * @retry_s: between two attempts to reach snmpd, and between two looks whether it is there
 */
struct snmpd_options {
	const char *etc;
	const char *run;
	const char *node;
	struct snmpd_oid root;
	char agentx[256];
	enum snmpd_traps traps;
	u32 retry_s;
};

/* Defaults. */
void snmpd_options_init(struct snmpd_options *options);

/**
 * snmpd_options_parse - take lines NAME=value; "#" begins a comment line
 * @file: its name, for @error; @text is changed
 * Return: 0, or -EINVAL and what is wrong in @error.
 */
int snmpd_options_parse(struct snmpd_options *options, const char *file, char *text,
			char error[SNMPD_ERROR_MAX]);

/* Read the file below @etc; there need not be one. Return as above. */
int snmpd_options_load(struct snmpd_options *options, char error[SNMPD_ERROR_MAX]);

/* ---- cmsnmpd_board.c: any thread ---- */

/* A descriptor that can be read when there is a new trap; -errno. */
int snmpd_board_open(void);

/* Takes over the reference. */
void snmpd_board_state_set(json_t *state);
/* A reference for the caller; @version grows with each state. */
json_t *snmpd_board_state(u64 *version);

/* Put into the queue, with number and time; the oldest goes if it is full. */
void snmpd_board_tell(const struct snmpd_trap *trap);
/* The oldest. Return: false: there is none. */
bool snmpd_board_first(struct snmpd_trap *trap);
/* It was sent. */
void snmpd_board_sent(u32 number);

/* ---- cmsnmpd_conf.c ---- */

/* The installed configuration as snmpd_state_configured() takes it; NULL: none is there. */
json_t *snmpd_conf_read(const char *etc);

/* ---- cmsnmpd_reports.c ---- */

/**
 * snmpd_reports - the last reports (status/reports.h) that fit @status; never blocks
 * If they are old, a short-lived thread fetches new ones for a later call.
 * Return: a reference for the caller, or NULL.
 */
json_t *snmpd_reports(const char *run, json_t *status);

/* ---- cmsnmpd_watch.c ---- */

/* Start the thread. Return: 0 or -errno. */
int snmpd_watch_start(const struct snmpd_options *options);

/* ---- cmsnmpd_agent.c ---- */

/* Serve for ever; ends only if it cannot start, which is logged. */
void snmpd_agent_run(const struct snmpd_options *options, int traps_fd);

#endif
