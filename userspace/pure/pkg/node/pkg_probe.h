/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Units and agents that are active outside the cluster (services.rst).  Each node of a
 * failover package probes them, and tells the others.  The answers are not replicated: a node
 * repeats them after each view, and a finding for as long as it lasts.
 */
#ifndef PKG_PROBE_H
#define PKG_PROBE_H

#include <pkg/base/pkg_message.h>

/* So many probes run on a node at a time. */
#define PKG_PROBES_MAX	8

struct pkg_settings;

/**
 * struct pkg_probe - this node's probe of one package
 * @digest: the definition that it is about, as pkg_settings.probed; 0: this node is not listed
 * @known: @active is its answer, as in struct pkg_probed
 * @serial: of the probe under way; 0: none. @ask: its PKG_PROBE is still to be given
 * @changed_ns: when the last probe began or ended
 * @tell: the answer goes to this many further members; to all of them only with @tell_all
 * @guard, @guard_told: PKG_GUARD or PKG_UNGUARD; 0: cmsrvassistd was told neither
 */
struct pkg_probe {
	u32 digest;
	u32 serial;
	bool known;
	bool ask;
	bool tell_all;
	u8 active;
	u8 guard, guard_told;
	u16 tell;
	u64 changed_ns;
	u64 told_ns;
};

/* May a unit or agent of the package be active on this node, outside the cluster? */
static inline bool pkg_probe_doubts(const struct pkg_probe *probe)
{
	return probe->active || (probe->digest && !probe->known);
}

/**
 * struct pkg_answers - what the nodes have said of one package; bit (id - 1)
 * @listed: the nodes of the package
 * @since_ns: answers have been due since then
 * @heard_ns: of the last finding; 0: @active is empty
 * @service: found on the first node of @active
 */
struct pkg_answers {
	u32 digest;
	u8 service;
	u8 listed[PKG_NODE_BYTES];
	u8 answered[PKG_NODE_BYTES];
	u8 active[PKG_NODE_BYTES];
	u64 since_ns;
	u64 heard_ns;
};

/* Whose answers the bits of a node are, and since when that incarnation is known. */
struct pkg_prober {
	u64 incarnation;
	u64 since_ns;
};

/* Of the package's units and agents; 0: it is not probed. */
u32 pkg_probe_digest(const struct conf *conf, const struct conf_package *package);
void pkg_probe_settle(struct pkg *pkg);
void pkg_probe_done(struct pkg *pkg, const struct pkg_event *event);
void pkg_probe_view(struct pkg *pkg);
bool pkg_probe_next(struct pkg *pkg, u16 package, struct pkg_action *action);

#endif
