/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is known of the cluster, as one JSON object that never changes once it is made: each
 * piece of news makes a new one.  No I/O, no clock; texts are those of status.rst.
 *
 *	self	  this node's name
 *	cmcld	  it answers
 *	status	  its last "status"; before the first one what the configuration says
 *	nodes, packages, holds	as "watch" tells them; unknown while cmcld is away
 *	subnets	  from the configuration: name ("10.0.0.0/24"), heartbeat
 *	interfaces  of all nodes, see snmpd_interfaces()
 *	reports	  what the nodes say of themselves (status/reports.h); may be missing
 *	last	  what was last known for certain, which is what traps compare:
 *		  nodes {name: state}, packages {name: package},
 *		  interfaces {address: interface}, epoch, generation, quorum,
 *		  coordinator;
 *		  cluster (up, down, unknown) and cluster_ns, when it became so;
 *		  event and event_ns, the same for this node
 */
#ifndef CMSNMPD_STATE_H
#define CMSNMPD_STATE_H

#include <base/base.h>
#include <base/base_json.h>

/* ---- reading; NULL or odd input is as good as nothing ---- */

/* Of the status: name, epoch, coordinator ... */
const json_t *snmpd_cluster(const json_t *state);
/* Is the cluster up, down or unknown? */
const char *snmpd_cluster_word(const json_t *state);

/* The last status with the news since, as a new status document. */
json_t *snmpd_document(const json_t *state);

/* Return of all: a new state, which the caller drops; the old one stays as it was. */

json_t *snmpd_state_new(const char *self);

/* The configuration in the form of a status, with "subnets". */
json_t *snmpd_state_configured(const json_t *old, const json_t *configuration);

json_t *snmpd_state_status(const json_t *old, const json_t *status, u64 now_ns);
json_t *snmpd_state_news(const json_t *old, const json_t *news, u64 now_ns);

/* @reports: taken over; may be NULL */
json_t *snmpd_state_reports(const json_t *old, json_t *reports);

/* cmcld does not answer: nothing is known of the nodes, but that this one is no member if
 * it has @ended. */
json_t *snmpd_state_gone(const json_t *old, bool ended, u64 now_ns);

/**
 * snmpd_interfaces - all interfaces, one entry an address: as in the status, and node, subnet
 * A status is known only of members that are heard, and, if it comes of heartbeats alone, in
 * subnets with two of them: that a node is silent, or alone, says nothing of its wires.
 */
json_t *snmpd_interfaces(const json_t *state);

/* Is this node the one that tells the cluster's events, so that they are told once? */
bool snmpd_state_speaks(const json_t *state);

#endif
