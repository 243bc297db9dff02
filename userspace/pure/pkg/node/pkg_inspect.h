/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Before cmmodpkg -e ends the state halt_aborted, the coordinator has the owner look for remains
 * of the package. Each request gets an inspection that began after it. Nothing is replicated:
 * the request is repeated until it is answered, and a new coordinator asks again.
 */
#ifndef PKG_INSPECT_H
#define PKG_INSPECT_H

#include <pkg/base/pkg_message.h>

/**
 * struct pkg_inspection - the coordinator's question about a slot
 * @request, @from, @version: the request that it serves, its node, and the record at that time
 * @since_ns: when it was first asked, and the question's stamp; 0: there is none
 * @used_ns: when the request was last repeated
 */
struct pkg_inspection {
	u64 request;
	u16 from;
	u32 version;
	u64 since_ns, sent_ns, used_ns;
	bool send, answered;
	struct pkg_fact found;
};

/* The owner's side. @asker 0: no question; @serial: of its PKG_INSPECT, 0: not yet given */
struct pkg_inspected {
	u16 asker;
	u64 stamp;
	u32 serial;
	bool known, send;
	struct pkg_fact found;
};

/* Return: true if the request may release the record; else @reply says "retry", or refuses. */
bool pkg_inspect_passes(struct pkg *pkg, u16 from, const struct pkg_request *request,
			struct pkg_reply *reply);
void pkg_inspect_message(struct pkg *pkg, u16 from, const struct pkg_message *message);
void pkg_inspect_done(struct pkg *pkg, const struct pkg_event *event);
/* A new cmsrvassistd knows nothing of the inspections under way. */
void pkg_inspect_assist_lost(struct pkg *pkg);
bool pkg_inspect_next(struct pkg *pkg, u16 slot, struct pkg_action *action);

#endif
