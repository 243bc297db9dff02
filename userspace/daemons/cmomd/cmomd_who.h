/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who asks, and whether his browser was led astray by a page of somebody else. */
#ifndef CMOMD_WHO_H
#define CMOMD_WHO_H

#include "cmomd_http.h"

/* The valid tokens, for free(). Return: their number; 0 if the file is refused (logged). */
int omd_who_tokens(const struct omd *omd, struct token_entry **entries);

/* Takes the user from the token of a remote client. Return: true, or false: 401. */
bool omd_who_authenticate(struct omd_call *call);

/* Is the host one of the names of this one? Else a name server of others led here. */
bool omd_who_host(struct omd_call *call);

/* Does a request that changes something come from this server's own page, or from no
 * browser? Return: false: it has been answered. */
bool omd_who_same_origin(struct omd_call *call);

/* Go on with @next when call->user is known; or the call is answered. */
void omd_who_named(struct omd_call *call, void (*next)(struct omd_call *call));

/* root of this node, by the kernel's word */
bool omd_who_is_root(const struct omd_call *call);

/* GET /v1/me */
void omd_who_me(struct omd_call *call);

#endif
