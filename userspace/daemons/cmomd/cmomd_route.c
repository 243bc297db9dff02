// SPDX-License-Identifier: GPL-2.0-or-later
/* Which request is answered by whom, and which is not answered at all. */
#include "cmomd_action.h"
#include "cmomd_files.h"
#include "cmomd_output.h"
#include "cmomd_page.h"
#include "cmomd_query.h"
#include "cmomd_role.h"
#include "cmomd_sign.h"
#include "cmomd_who.h"

#include <stdlib.h>

static bool has_prefix(const char *text, const char *prefix)
{
	return !strncmp(text, prefix, strlen(prefix));
}

static bool is_get(const struct omd_call *call)
{
	return !strcmp(call->method, "GET") || !strcmp(call->method, "HEAD");
}

/* ---- before the body ---- */

static const char *header(const struct omd_call *call, const char *name)
{
	return MHD_lookup_connection_value(call->connection, MHD_HEADER_KIND, name);
}

/* Forms of other sites can send everything but this type. */
static bool is_json(const char *type)
{
	static const char json[] = "application/json";
	size_t length = sizeof(json) - 1;

	return type && !strncasecmp(type, json, length) &&
	       (!type[length] || type[length] == ';' || type[length] == ' ');
}

static bool is_too_long(const char *length)
{
	u64 size;

	return length && base_str_u64(length, 0, OMD_BODY_MAX, &size);
}

bool omd_admit(struct omd_call *call)
{
	if (!is_get(call) && strcmp(call->method, "POST"))
		omd_reply_error(call, 405, EOPNOTSUPP, NULL, "%s: GET, HEAD and POST are known",
				call->method);
	else if (strstr(call->uri, "%00"))
		omd_reply_error(call, 400, EINVAL, NULL, "a NUL (%%00) is not expected");
	else if (!omd_who_host(call))
		omd_reply_error(call, 421, EACCES, "start cmomd with --name NAME",
				"this host is not known by the name %.100s", header(call, "Host"));
	else if (omd_sign_is_out(call) || !omd_who_authenticate(call))
		omd_sign_refuse(call);
	else if (is_get(call))
		return true;
	else if (!is_json(header(call, "Content-Type")))
		omd_reply_error(call, 415, EINVAL, NULL, "Content-Type: application/json is "
				"expected");
	else if (is_too_long(header(call, "Content-Length")))
		omd_reply_error(call, 413, EMSGSIZE, NULL, "the request is larger than %d bytes, "
				"the limit", OMD_BODY_MAX);
	else
		return omd_who_same_origin(call);
	return false;
}

/* ---- with it ---- */

static void no_class(struct omd_call *call, const char *name)
{
	char names[400] = "";
	size_t used = 0;

	for (const struct omd_class *const *class = omd_classes; *class && used < sizeof(names);
	     class++)
		used += (size_t)snprintf(names + used, sizeof(names) - used, "%s%s",
					 used ? ", " : "", (*class)->name);
	omd_reply_error(call, 404, ENOENT, NULL, "there is no class '%s'; the classes are %s", name,
			names);
}

static void get_class(struct omd_call *call, const char *path)
{
	size_t length = strcspn(path, "/");
	const struct omd_class *class;
	char name[40];

	base_str_print(name, sizeof(name), "%.*s", (int)length, path);
	class = omd_class_find(name);
	if (class)
		omd_query(call, class, path[length] ? path + length + 1 : NULL);
	else
		no_class(call, name);
}

static void post(struct omd_call *call)
{
	json_error_t error;

	call->json = call->body_size ? json_loadb(call->body, call->body_size,
						  JSON_REJECT_DUPLICATES, &error) : json_object();
	if (!json_is_object(call->json))
		omd_reply_error(call, 400, EINVAL, NULL, "the body is not a JSON object: %s",
				call->json ? "it is something else" : error.text);
	else if (!has_prefix(call->path, "/v1/"))
		omd_reply_error(call, 405, EOPNOTSUPP, NULL, "%.200s can only be read", call->path);
	else
		omd_action(call, call->path + 4);
}

/* @open: for everybody; the others are for who may look at the cluster */
static const struct {
	const char *path;
	void (*handle)(struct omd_call *call);
	bool open;
} fixed[] = {
	{ "/v1/me", omd_who_me, true },
	{ "/v1/openapi.json", omd_openapi, true },
	{ "/v1/story", omd_story, false },
	{ "/v1/incidents", omd_incidents, false },
	{ "/v1/package-file", omd_files_package, false },
	{ "/v1/package-log", omd_output, false },
	{ "/v1/history", omd_files_history, false },
	{ "/v1/events/stream", omd_stream, false },
	{ "/events", omd_stream, false },
	{ "/metrics", omd_metrics, false },
};

static bool may_look(struct omd_call *call)
{
	char why[OMD_TEXT_MAX];

	call->looks = omd_role_allows(call, "status", NULL, why);
	if (call->looks)
		return true;
	omd_reply_error(call, 403, EACCES, NULL, "%s", why);
	return false;
}

static void get(struct omd_call *call)
{
	for (size_t i = 0; i < sizeof(fixed) / sizeof(fixed[0]); i++) {
		if (strcmp(call->path, fixed[i].path))
			continue;
		if (fixed[i].open || may_look(call))
			fixed[i].handle(call);
		return;
	}
	if (!has_prefix(call->path, "/v1/"))
		omd_page(call);
	else if (may_look(call))
		get_class(call, call->path + 4);
}

void omd_route(struct omd_call *call)
{
	void (*handle)(struct omd_call *call) = is_get(call) ? get : post;

	/* The token may have been removed while the body was on its way. */
	if (!is_get(call) && !omd_who_authenticate(call))
		omd_sign_refuse(call);
	else if (omd_who_is_root(call) || !omd_role_by_name(call->omd))
		handle(call);
	else
		omd_who_named(call, handle);
}
