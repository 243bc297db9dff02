/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a client without a valid token is told, and how a browser signs in and out. */
#ifndef CMOMD_SIGN_H
#define CMOMD_SIGN_H

#include "cmomd_http.h"

/* Does a remote client ask for /sign-out? That is refused whatever token it shows. */
bool omd_sign_is_out(const struct omd_call *call);

/* Return: the header WWW-Authenticate for the refusal of @call. */
const char *omd_sign_challenge(const struct omd_call *call);

/* Answers with 401: a page for a browser's window, or else JSON. */
void omd_sign_refuse(struct omd_call *call);

#endif
