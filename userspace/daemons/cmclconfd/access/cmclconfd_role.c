// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_events.h"
#include "cmclconfd_role.h"
#include "cmclconfd_store.h"

#include <pwd.h>
#include <stdlib.h>
#include <status/redact.h>

#define PASSWD_BYTES	(64 * 1024)

static_assert(CLCONFD_TEXT_MAX >= ROLE_WHY_MAX, "a refusal fits");

/* What is asked for in the end: "preview" {"op", "args"} needs what its operation needs. */
static const char *op_of(const char *op, const json_t **args)
{
	const char *inner = op;

	for (int i = 0; i < 2 && inner && (!strcmp(inner, "cmcld") || !strcmp(inner, "preview"));
	     i++) {
		inner = json_string_value(json_object_get(*args, "op"));
		*args = json_object_get(*args, "args");
	}
	/* Beside events the log has lines that are root's. */
	if (inner && !strcmp(inner, "events") && clconfd_events_all_lines(*args))
		return "";
	return inner ? inner : "";
}

bool clconfd_role_given(const char *op, const char *inner)
{
	if (!strcmp(op, "cmcld"))
		return inner && (!strcmp(inner, "preview") || role_needed(inner) < ROLE_ROOT);
	return !strcmp(op, "start-cmcld") || !strcmp(op, "ping") ||
	       !strcmp(op, "verify-package") || !strcmp(op, "restart-service") ||
	       !strcmp(op, "service-state") || !strcmp(op, "guest-job");
}

static void name_of(uid_t uid, char *name, size_t size)
{
	char *bytes = malloc(PASSWD_BYTES);
	struct passwd entry, *found = NULL;

	/* Another one of that name must not be taken for root elsewhere. */
	if (bytes && !getpwuid_r(uid, &entry, bytes, PASSWD_BYTES, &found) && found &&
	    strcmp(found->pw_name, "root"))
		base_str_print(name, size, "%s", found->pw_name);
	else
		base_str_print(name, size, "#%u", (unsigned int)uid);
	free(bytes);
}

/* {"user", "host"} of who asks; NULL: root does, for himself. */
static json_t *who_asks(const struct ipc_request *request, const char *self)
{
	uid_t uid = ipc_request_peer(request)->uid;
	json_t *as = ipc_request_as(request);
	char name[64];

	if (!uid && !as)
		return NULL;
	if (!uid && json_string_value(json_object_get(as, "user")) &&
	    json_string_value(json_object_get(as, "host")))
		return json_incref(as);
	/* Nobody: what is no "as", or comes from another than root, gives nothing. */
	if (!uid || as)
		return utf8_pack("{s:s, s:s}", "user", "", "host", "");
	name_of(uid, name, sizeof(name));
	return utf8_pack("{s:s, s:s}", "user", name, "host", self);
}

static struct role_user user_of(const struct conf *conf, const json_t *as)
{
	struct role_user user = { base_json_text(as, "user"), base_json_text(as, "host"), false };

	user.root = conf && role_is_root(conf, user.name, user.host);
	return user;
}

static bool allows(const struct conf *conf, const json_t *as, const char *op, const json_t *args,
		   char why[CLCONFD_TEXT_MAX])
{
	const struct role_user user = user_of(conf, as);
	const char *asked = op_of(op, &args);

	return role_allows(conf, &user, asked,
			   json_string_value(json_object_get(args, "package")), why);
}

json_t *clconfd_role_args(const struct ipc_request *request, const struct conf *conf,
			  const char *self, const char *op, json_t *args,
			  char why[CLCONFD_TEXT_MAX])
{
	json_t *as = who_asks(request, self), *own;

	if (as && !allows(conf, as, op, args, why)) {
		json_decref(as);
		return NULL;
	}
	own = args ? json_copy(args) : json_object();
	if (as && !strcmp(op, "cmcld"))
		json_object_set(own, "as", as);
	json_decref(as);
	return own;
}

bool clconfd_role_is_root(const struct ipc_request *request)
{
	return ipc_request_peer(request)->role >= IPC_ROLE_FULL_ADMIN && !ipc_request_as(request);
}

void clconfd_role_redact(struct ipc_job *job, const struct conf *conf)
{
	json_auto_t *as = NULL;

	if (clconfd_role_is_root(job->request))
		return;
	as = who_asks(job->request, clconfd_of(job)->options.node);
	redact_replace(&(struct redact_reader){ conf, user_of(conf, as) }, &job->result);
}

json_t *clconfd_role_outgoing(void *daemon, const char *op, const json_t *args, json_t *reply)
{
	json_t *result = json_object_get(reply, "result");

	if (!result || base_json_flag(args, "quotes") ||
	    !json_object_set_new(reply, "result", redact(NULL, result)))
		return reply;
	json_decref(reply);
	return NULL;
}

bool clconfd_role_person(const struct ipc_request *request, char *name, size_t size)
{
	const struct ipc_peer *peer = ipc_request_peer(request);
	uid_t uid = peer->uid;

	if (uid || ipc_peer_login(peer, &uid))
		name_of(uid, name, size);
	else
		base_str_copy(name, size, "root");
	return uid;
}

void clconfd_role_log(const struct ipc_request *request, const char *what, int error)
{
	const struct ipc_peer *peer = ipc_request_peer(request);
	char name[64] = "root", login_name[64] = "";
	uid_t login;

	if (strcmp(what, "install") && strcmp(what, "start-cmcld") && strcmp(what, "change-key") &&
	    strcmp(what, "retire") && strcmp(what, "restart-service"))
		return;
	if (peer->uid)
		name_of(peer->uid, name, sizeof(name));
	else if (ipc_peer_login(peer, &login))
		name_of(login, login_name, sizeof(login_name));
	base_log(error ? BASE_LOG_WARNING : BASE_LOG_NOTICE,
		 "Asked for by %s%s%s%s, process %d: %s: %s%s%s", name,
		 *login_name ? " (logged in as " : "", login_name, *login_name ? ")" : "",
		 (int)peer->pid, what, error ? "not done" : "done", error ? ": " : "",
		 error ? strerror(abs(error)) : "");
}

void clconfd_role_nodes(struct ipc_request *request, json_t *args, void *arg)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(arg);
	json_t *names = json_array();
	u16 i;

	if (!conf) {
		json_decref(names);
		ipc_reply_error(request, ENOENT, "no cluster is configured on this node");
		return;
	}
	for (i = 0; i < conf->cluster.node_count; i++)
		json_array_append_new(names, utf8_string(conf->cluster.node[i].name));
	ipc_reply_result(request, utf8_pack("{s:o}", "nodes", names));
}
