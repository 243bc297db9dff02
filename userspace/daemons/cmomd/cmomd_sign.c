// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The browser keeps the token as a password of basic authentication, out of the reach of scripts
 * and of other ports of this host.  It forgets a password that is refused, which signs it out.
 */
#include "cmomd_sign.h"

static const char page[] =
	"<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
	"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
	"<meta name=\"color-scheme\" content=\"light dark\">\n"
	"<title>Tocsin: not signed in</title>\n"
	"<h1>You are not signed in</h1>\n"
	"<p>You have signed out, or your token is wrong or was removed.</p>\n"
	"<p><a href=\"/?ask\">Sign in</a> with your user name, and your token as password.</p>\n"
	"<p>To get a new token, have root run <code>cmom token add USER</code> on a node.</p>\n"
	"</html>\n";

static const char *header(const struct omd_call *call, const char *name)
{
	return MHD_lookup_connection_value(call->connection, MHD_HEADER_KIND, name);
}

bool omd_sign_is_out(const struct omd_call *call)
{
	return call->client->tcp && !strcmp(call->path, "/sign-out");
}

/*
 * "Basic" makes a browser ask for a password instead of showing the answer.  That is wanted only
 * at the first visit, and after "Sign in".
 */
const char *omd_sign_challenge(const struct omd_call *call)
{
	const char *purpose = header(call, "Sec-Fetch-Dest");
	bool is_first = !header(call, "Authorization") && !omd_sign_is_out(call);

	if (!purpose || !strcmp(strchrnul(call->uri, '?'), "?ask") ||
	    (is_first && strcmp(purpose, "empty")))
		return "Basic realm=\"tocsin\", charset=\"UTF-8\"";
	return "Bearer realm=\"tocsin\"";
}

void omd_sign_refuse(struct omd_call *call)
{
	struct MHD_Response *response = NULL;

	if (!strcmp(header(call, "Sec-Fetch-Dest") ?: "", "document"))
		response = MHD_create_response_from_buffer(sizeof(page) - 1, (void *)page,
							   MHD_RESPMEM_PERSISTENT);
	if (!response) {
		omd_reply_error(call, 401, EACCES,
				"cmom token add USER, as root on a node, makes one",
				"a user name and a token are required");
		return;
	}
	MHD_add_response_header(response, "Content-Type", "text/html; charset=utf-8");
	MHD_add_response_header(response, "Cache-Control", "no-store");
	MHD_add_response_header(response, "WWW-Authenticate", omd_sign_challenge(call));
	omd_headers_add(response);
	omd_reply(call, 401, response);
}
