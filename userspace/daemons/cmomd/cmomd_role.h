/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What callers may do, by the roles of the configuration. cmcld checks too. In the loop only. */
#ifndef CMOMD_ROLE_H
#define CMOMD_ROLE_H

#include "cmomd_http.h"

#include <status/redact.h>

/* Does it matter what he is called? */
bool omd_role_by_name(const struct omd *omd);

/**
 * omd_role_allows
 * @op: of cmcld; "status" is looking at something
 * @package: that it is about, or NULL
 * @why: when not: who lacks which role, and where it is given
 */
bool omd_role_allows(const struct omd_call *call, const char *op, const char *package,
		     char why[OMD_TEXT_MAX]);

/* The caller as a reader; valid until the loop goes on. */
struct redact_reader omd_role_reader(const struct omd_call *call);

/* "user", "host", "role" and "may" of /v1/me. */
json_t *omd_role_json(const struct omd_call *call);

/* Where a caller asks from: a node's name, or an address. */
const char *omd_role_host(const struct omd_call *call);

/* On whose behalf cmomd asks cmcld, for ipc_call.as; NULL: root's. */
json_t *omd_role_as(const struct omd_call *call);
void omd_role_sign(struct ipc_call *request, json_t *as);

#endif
