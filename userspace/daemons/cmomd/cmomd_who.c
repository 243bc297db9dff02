// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmomd_who.h"
#include "cmomd_role.h"
#include "cmomd_tls.h"

#include <base/base_key.h>
#include <ipc/token.h>

#include <arpa/inet.h>
#include <pwd.h>
#include <stdlib.h>
#include <unistd.h>

#define SESSION_SIZE	(2 * BASE_KEY_SIZE + 1)

static const char *header(const struct omd_call *call, const char *name)
{
	return MHD_lookup_connection_value(call->connection, MHD_HEADER_KIND, name);
}

/* ---- tokens ---- */

int omd_who_tokens(const struct omd *omd, struct token_entry **entries)
{
	char path[BASE_PATH_MAX], error[TOKEN_ERROR_MAX];
	int count;

	base_str_print(path, sizeof(path), "%s/" TOKEN_FILE, omd->options.etc);
	count = token_read(path, entries, error);
	if (count >= 0)
		return count;
	omd_log(BASE_LOG_ERROR, "%s", error);
	*entries = NULL;
	return 0;
}

/* @name: the token must be this user's; NULL: anybody's */
static bool token_take(struct omd_call *call, const char *token, const char *name)
{
	struct omd_client *client = call->client;
	struct token_entry *entries;
	int count = omd_who_tokens(call->omd, &entries);
	const char *user = token_user(entries, count, token);
	bool known = user && (!name || !strcmp(name, user));

	if (known) {
		base_str_copy(call->user, sizeof(call->user), user);
		base_str_copy(client->user, sizeof(client->user), user);
		base_str_copy(client->token, sizeof(client->token), token);
	}
	free(entries);
	return known;
}

bool omd_who_authenticate(struct omd_call *call)
{
	static const char bearer[] = "Bearer ";
	const char *authorization = header(call, "Authorization");
	char *password = NULL, *user;
	bool known;

	if (!call->client->tcp)
		return true;
	call->client->token[0] = call->client->user[0] = '\0';
	if (authorization && !strncasecmp(authorization, bearer, sizeof(bearer) - 1))
		return token_take(call, authorization + sizeof(bearer) - 1, NULL);
	user = MHD_basic_auth_get_username_password(call->connection, &password);
	known = user && password && token_take(call, password, user);
	MHD_free(user);
	MHD_free(password);
	return known;
}

/* ---- names of this host ---- */

/* Without port, brackets and last dot. */
static bool host_cut(const char *text, char host[256])
{
	size_t length;

	if (*text == '[') {
		text++;
		length = strcspn(text, "]");
	} else {
		length = strcspn(text, ":");
	}
	if (!length || length >= 256)
		return false;
	memcpy(host, text, length);
	host[length] = '\0';
	if (host[length - 1] == '.')
		host[length - 1] = '\0';
	return true;
}

static bool in_list(const char *list, const char *name)
{
	size_t length = strlen(name);

	while (*list) {
		size_t next = strcspn(list, ",");

		if (next == length && !strncasecmp(list, name, length))
			return true;
		list += next + (list[next] == ',');
	}
	return false;
}

/* An address or a name without a dot is nothing that others can lead here. */
bool omd_who_host(struct omd_call *call)
{
	const char *text = header(call, "Host");
	char host[256], own[256] = "";
	u8 address[16];

	if (!text)
		return true;
	if (!host_cut(text, host))
		return false;
	if (!strchr(host, '.') || inet_pton(AF_INET, host, address) == 1 ||
	    inet_pton(AF_INET6, host, address) == 1)
		return true;
	gethostname(own, sizeof(own) - 1);
	return !strcasecmp(host, own) || in_list(call->omd->options.names, host) ||
	       (call->client->tcp && omd_tls_covers(host));
}

/* ---- pages of others ---- */

/*
 * What the page shows that it is from here: no other site can read it.  It follows from the
 * cluster's key, so that it outlives this process.
 */
static void session_token(const struct omd_call *call, char token[SESSION_SIZE])
{
	static u8 random[BASE_KEY_SIZE];
	static bool drawn;
	char path[BASE_PATH_MAX], purpose[OMD_USER_MAX + 40], error[OMD_TEXT_MAX];
	struct base_key key = { 0 };
	u8 derived[BASE_KEY_SIZE];

	base_str_print(path, sizeof(path), "%s/key", call->omd->options.etc);
	if (base_key_read(path, &key, error, sizeof(error))) {
		if (!drawn)
			base_random(random, sizeof(random));
		drawn = true;
		memcpy(key.secret, random, sizeof(random));
	}
	if (call->client->tcp)
		base_str_print(purpose, sizeof(purpose), "page user %s", call->user);
	else
		base_str_print(purpose, sizeof(purpose), "page uid %u", call->client->uid);
	base_key_derive(&key, purpose, derived);
	base_hex_write(token, derived, sizeof(derived));
	base_key_wipe(&key, sizeof(key));
}

/* "https://n1:5303" names the same host and port as "n1:5303". */
static bool is_same_origin(const char *origin, const char *host)
{
	const char *authority = strstr(origin, "://");

	return authority && host && !strcasecmp(authority + 3, host);
}

bool omd_who_same_origin(struct omd_call *call)
{
	const char *origin = header(call, "Origin"), *site = header(call, "Sec-Fetch-Site");
	const char *shown = header(call, "X-Tocsin-Token");
	char token[SESSION_SIZE];

	if (!origin && !site && !shown)
		return true;
	if ((origin && !is_same_origin(origin, header(call, "Host"))) ||
	    (site && strcmp(site, "same-origin"))) {
		omd_reply_error(call, 403, EACCES, NULL, "this request comes from a page of "
				"another server (%.100s), which may not change anything here",
				origin ? origin : site);
		return false;
	}
	session_token(call, token);
	if (shown && !strcmp(shown, token))
		return true;
	omd_reply_error(call, 403, EACCES, "load the page again", "a browser has to send the "
			"header X-Tocsin-Token with \"token\" of /v1/me");
	return false;
}

/* ---- what callers may do ---- */

bool omd_who_is_root(const struct omd_call *call)
{
	return !call->client->tcp && !call->client->uid;
}

/* A name service may take its time: in a thread. */
static void name_run(struct ipc_job *job)
{
	const struct omd_call *call = job->arg;
	struct passwd entry, *found = NULL;
	char space[4096];

	if (!getpwuid_r(call->client->uid, &entry, space, sizeof(space), &found) && found)
		job->result = utf8_string(entry.pw_name);
}

static void name_done(struct ipc_job *job)
{
	struct omd_call *call = job->arg;
	const char *name = json_string_value(job->result);

	/* Who has no name is called by his number, which no line of a configuration does. */
	if (!name || base_str_copy(call->user, sizeof(call->user), name))
		base_str_print(call->user, sizeof(call->user), "#%u", call->client->uid);
	call->named(call);
}

void omd_who_named(struct omd_call *call, void (*next)(struct omd_call *call))
{
	struct ipc_job job = { .run = name_run, .done = name_done, .arg = call };

	call->named = next;
	if (*call->user)
		next(call);
	else if (ipc_job_start(call->omd->jobs, &job))
		omd_reply_error(call, 503, EBUSY, NULL, "too many requests at a time; try again");
}

static void me_answer(struct omd_call *call)
{
	char token[SESSION_SIZE];
	json_t *me = omd_role_json(call);

	session_token(call, token);
	json_object_set_new(me, "token", utf8_string(token));
	json_object_set_new(me, "signed_in", json_boolean(call->client->tcp));
	omd_reply_json(call, 200, me);
}

void omd_who_me(struct omd_call *call)
{
	omd_who_named(call, me_answer);
}
