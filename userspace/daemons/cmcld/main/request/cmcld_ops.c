// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ops.h"


#include "cmcld_guard.h"
#include "cmcld_ops_attr.h"
#include "cmcld_ops_manual.h"
#include "cmcld_ops_resource.h"
#include "cmcld_preview.h"
#include "cmcld_reload.h"
#include "cmcld_waits.h"

#define ATTEND_MAX_S	86400

/* ---- arguments ---- */

static bool refuse(struct cmcld_job *job, int code, const char *what, const char *name)
{
	char text[200];

	base_str_print(text, sizeof(text), "%s: %s", name, what);
	cmcld_job_end(job, code, text);
	return false;
}

/* The node named by argument "node"; 0 when there is none. */
static bool arg_node(struct cmcld_job *job, json_t *args, u16 *id)
{
	const char *name = json_string_value(json_object_get(args, "node"));
	const struct conf_node *node;

	*id = 0;
	if (!name)
		return true;
	node = conf_node_by_name(cmcld_job_conf(job), name);
	if (!node)
		return refuse(job, ENOENT, "no node of the cluster has this name", name);
	*id = node->id;
	return true;
}

static bool arg_package(struct cmcld_job *job, json_t *args, struct cmcld_request *request)
{
	const char *name = json_string_value(json_object_get(args, "package"));

	if (!conf_package_by_name(cmcld_job_conf(job), name))
		return refuse(job, ENOENT, "no package of the cluster has this name", name);
	return !base_str_copy(request->package, sizeof(request->package), name) &&
	       arg_node(job, args, &request->node);
}

static bool arg_nodes(struct cmcld_job *job, json_t *args, struct cmcld_request *request)
{
	json_t *list = json_object_get(args, "nodes");
	size_t i;

	for (i = 0; i < json_array_size(list); i++) {
		const char *name = json_string_value(json_array_get(list, i));
		const struct conf_node *node = NULL;

		if (name)
			node = conf_node_by_name(cmcld_job_conf(job), name);
		if (!node)
			return refuse(job, ENOENT, "no node of the cluster has this name",
				      name ? name : "nodes");
		if (request->node_count == CONF_NODES_MAX)
			return refuse(job, EINVAL, "too many", "nodes");
		request->nodes[request->node_count++] = node->id;
	}
	return true;
}

/* ---- forming and packages ---- */

static int ids_compare(const void *a, const void *b)
{
	return (int)*(const u16 *)a - (int)*(const u16 *)b;
}

static void op_form(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = {
		.op = CMCLD_OP_FORM,
		.force = json_is_true(json_object_get(args, "background")),
	};

	if (!arg_nodes(job, args, &request))
		return;
	qsort(request.nodes, request.node_count, sizeof(request.nodes[0]), ids_compare);
	if (cmcld_job_is_preview(job))
		cmcld_preview_start(job, args, &request);
	else
		cmcld_job_ask(job, &request, cmcld_job_end);
}

/* The snapshot of after the change is there: that comes before the answer. */
static void enable_next(struct cmcld_job *job, int code, const char *text)
{
	const struct cmcld_snapshot *snapshot = code ? NULL : cmcld_job_snapshot(job);
	char note[CMCLD_WAITS_TEXT];

	if (snapshot && cmcld_waits_nowhere(note, snapshot, cmcld_job_asked(job)->package))
		cmcld_job_value(job, "note", utf8_string(note));
	if (!code)
		cmcld_job_snapshot_put(job);
	cmcld_job_end(job, code, text);
}

static void tell_halting(struct cmcld_job *job, const struct cmcld_request *request)
{
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	char text[CMCLD_WAITS_TEXT];
	bool halting = snapshot && cmcld_waits_halting(text, snapshot, request);

	cmcld_job_snapshot_put(job);
	if (halting)
		cmcld_job_progress(job, text);
}

static void op_join(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_JOIN };

	if (!cmcld_job_is_preview(job)) {
		cmcld_job_ask(job, &request, cmcld_job_end);
		return;
	}
	/* Asked of a member, about another node. */
	if (!arg_node(job, args, &request.node))
		return;
	if (!request.node)
		request.node = cmcld_job_self(job);
	cmcld_preview_start(job, args, &request);
}

static bool is_multi_node(const struct cmcld_job *job, const char *name)
{
	const struct conf_package *package = conf_package_by_name(cmcld_job_conf(job), name);

	return package && package->type != CONF_FAILOVER;
}

static void package_op(struct cmcld_job *job, json_t *args, enum cmcld_op op)
{
	struct cmcld_request request = { .op = op };

	request.force = json_is_true(json_object_get(args, "force"));
	if (!arg_package(job, args, &request) || !cmcld_manual_read(job, args, &request.manual))
		return;
	if (json_is_true(json_object_get(args, "all")) && is_multi_node(job, request.package))
		request.node = 0;
	if (cmcld_job_is_preview(job)) {
		cmcld_preview_start(job, args, &request);
		return;
	}
	tell_halting(job, &request);
	cmcld_guard_ask(job, args, &request, op == CMCLD_OP_ENABLE_PACKAGE &&
			!request.manual.maintenance ? enable_next : cmcld_job_end);
}

static void op_runpkg(struct cmcld_job *job, json_t *args)
{
	package_op(job, args, CMCLD_OP_RUN_PACKAGE);
}

/* "haltpkg" {package, node?, abandon?, discard?}, "recoverpkg" {package, force?} */
static void op_haltpkg(struct cmcld_job *job, json_t *args)
{
	package_op(job, args, CMCLD_OP_HALT_PACKAGE);
}

static void op_movepkg(struct cmcld_job *job, json_t *args)
{
	package_op(job, args, CMCLD_OP_MOVE_PACKAGE);
}

static bool arg_move(struct cmcld_job *job, json_t *move, struct cmcld_request *request)
{
	const struct conf *conf = cmcld_job_conf(job);
	struct cmcld_request own = { 0 };
	u16 index;

	if (!json_is_string(json_object_get(move, "package")))
		return refuse(job, EINVAL, "each one needs a package", "moves");
	if (!arg_package(job, move, &own))
		return false;
	index = (u16)(conf_package_by_name(conf, own.package) - conf->package);
	for (u8 i = 0; i < request->moves.count; i++)
		if (request->moves.item[i].id == index)
			return refuse(job, EINVAL, "the package is named twice", own.package);
	if (!request->moves.count)
		memcpy(request->package, own.package, sizeof(own.package));
	request->moves.item[request->moves.count++] =
		(struct pkg_move_item){ .id = index, .node = own.node };
	return true;
}

static void op_movepkgs(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = {
		.op = CMCLD_OP_MOVE_PACKAGE, .generation = cmcld_job_conf(job)->cluster.generation,
	};
	json_t *move, *moves = json_object_get(args, "moves");
	size_t at;

	if (!json_array_size(moves) || json_array_size(moves) > PKG_MOVES_MAX) {
		refuse(job, EINVAL, "a list of 1 to 64 moves is expected", "moves");
		return;
	}
	json_array_foreach(moves, at, move)
		if (!arg_move(job, move, &request))
			return;
	if (cmcld_job_is_preview(job)) {
		cmcld_preview_start(job, args, &request);
		return;
	}
	tell_halting(job, &request);
	cmcld_guard_ask(job, args, &request, cmcld_job_end);
}

static void op_modpkg(struct cmcld_job *job, json_t *args)
{
	bool enable = json_is_true(json_object_get(args, "enable"));

	package_op(job, args, enable ? CMCLD_OP_ENABLE_PACKAGE : CMCLD_OP_DISABLE_PACKAGE);
}

static void op_resetcount(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_RESET_COUNT };

	base_str_print(request.service, sizeof(request.service), "%s",
		       json_string_value(json_object_get(args, "service")));
	if (arg_package(job, args, &request))
		cmcld_job_ask(job, &request, cmcld_job_end);
}

/* {package, ready}: the result of this node's standby check. */
static void op_setready(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = {
		.op = CMCLD_OP_SET_READY, .value = json_is_true(json_object_get(args, "ready")),
	};

	if (arg_package(job, args, &request))
		cmcld_job_ask(job, &request, cmcld_job_end);
}

/* {package, seconds}: for so long, a failure here counts as a command's, and resets nothing. */
static void op_attendpkg(struct cmcld_job *job, json_t *args)
{
	json_int_t seconds = json_integer_value(json_object_get(args, "seconds"));
	struct cmcld_request request = { .op = CMCLD_OP_ATTEND, .value = (s32)seconds };

	if (seconds < 0 || seconds > ATTEND_MAX_S)
		refuse(job, EINVAL, "at most a day is expected", "seconds");
	else if (arg_package(job, args, &request))
		cmcld_job_ask(job, &request, cmcld_job_end);
}

/* {package, node, seconds}: for so long, the files here count as equal to @node's; 0: differ. */
static void op_setagreed(struct cmcld_job *job, json_t *args)
{
	json_int_t seconds = json_integer_value(json_object_get(args, "seconds"));
	struct cmcld_request request = { .op = CMCLD_OP_SET_AGREED, .value = (s32)seconds };

	if (seconds < 0 || seconds > 3600)
		refuse(job, EINVAL, "0 to 3600 is expected", "seconds");
	else if (arg_package(job, args, &request))
		cmcld_job_ask(job, &request, cmcld_job_end);
}

static void amend_next(struct cmcld_job *job, int code, const char *text)
{
	const struct cmcld_reply *reply = cmcld_job_replied(job);

	if (!code) {
		cmcld_job_value(job, "state", utf8_string(reply->state));
		cmcld_job_value(job, "definition", json_integer(reply->definition));
	}
	cmcld_job_end(job, code, text);
}

/*
 * {package, from?, to?, cancel?} -> {definition, state, message}, at once. @from, @to and
 * @definition are digests of definitions. @state: up, down, busy, later, refused or stuck.
 */
static void op_amendpkg(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = {
		.op = CMCLD_OP_AMEND, .disable = json_is_true(json_object_get(args, "cancel")),
		.from = (u32)json_integer_value(json_object_get(args, "from")),
		.to = (u32)json_integer_value(json_object_get(args, "to")),
	};

	if (arg_package(job, args, &request))
		cmcld_job_ask(job, &request, amend_next);
}

/* For another node's request: {package} -> "SECONDS STEP" of what this one does now, or "". */
static void op_step(struct cmcld_job *job, json_t *args)
{
	const char *name = json_string_value(json_object_get(args, "package"));
	const struct cmcld_snapshot *snapshot = cmcld_job_snapshot(job);
	const struct conf_package *package = NULL;
	char text[CMCLD_WAITS_TEXT] = "";

	if (snapshot && name)
		package = conf_package_by_name(snapshot->conf, name);
	if (package)
		cmcld_waits_step(text, snapshot, (u16)(package - snapshot->conf->package),
				 base_clock_ns());
	cmcld_job_snapshot_put(job);
	cmcld_job_end(job, 0, text);
}

/* ---- leaving ---- */

static void leave_self(struct cmcld_job *job, bool force)
{
	struct cmcld_request request = {
		.op = CMCLD_OP_LEAVE, .force = force, .patient = cmcld_job_is_own(job),
	};

	cmcld_job_ask(job, &request, cmcld_job_end);
}

static void op_leave(struct cmcld_job *job, json_t *args)
{
	bool force = json_is_true(json_object_get(args, "force"));
	struct cmcld_request wish = { .op = CMCLD_OP_LEAVE, .force = force };
	u16 node;

	if (!arg_node(job, args, &node))
		return;
	wish.node = node ? node : cmcld_job_self(job);
	if (cmcld_job_is_preview(job))
		cmcld_preview_start(job, args, &wish);
	else if (!node || node == cmcld_job_self(job))
		leave_self(job, force);
	else
		cmcld_job_forward(job, node, "leave", utf8_pack("{s:b}", "force", (int)force),
				  cmcld_job_end);
}

/*
 * The other nodes leave one after the other, this one last: each view change
 * is a small one, and the arbiter is not needed.  The step is the id of the
 * node that was asked last.
 */
static void haltcl_next(struct cmcld_job *job, int code, const char *text)
{
	u16 ids[CONF_NODES_MAX];
	u16 i, count;

	if (code) {
		cmcld_job_end(job, code, text);
		return;
	}
	cmcld_job_progress(job, text);
	count = cmcld_job_members(job, ids);
	for (i = 0; i < count; i++) {
		if (ids[i] <= *cmcld_job_step(job) || ids[i] == cmcld_job_self(job))
			continue;
		*cmcld_job_step(job) = ids[i];
		cmcld_job_forward(job, ids[i], "leave", utf8_pack("{s:b}", "force", 1),
				  haltcl_next);
		return;
	}
	leave_self(job, true);
}

static void op_haltcl(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_HALT_PACKAGES };

	request.force = json_is_true(json_object_get(args, "force"));
	if (cmcld_job_is_preview(job))
		cmcld_preview_start(job, args, &request);
	else
		cmcld_job_ask(job, &request, haltcl_next);
}

/* cmruncl has looked for signs of life first. */
static void op_powered_off(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_POWERED_OFF };

	if (arg_node(job, args, &request.node))
		cmcld_job_ask(job, &request, cmcld_job_end);
}

/* ---- standby ---- */

static void op_standby(struct cmcld_job *job, json_t *args)
{
	bool begins = !strcmp(cmcld_job_op(job), "standby");
	struct cmcld_request request = {
		.op = begins ? CMCLD_OP_STANDBY : CMCLD_OP_RESUME,
		.force = json_is_true(json_object_get(args, begins ? "force" : "moves_follow")),
	};

	if (!arg_node(job, args, &request.node))
		return;
	if (cmcld_job_is_preview(job))
		cmcld_preview_start(job, args, &request);
	else if (begins && !request.force)
		cmcld_guard_preview(job, args, &request, cmcld_job_end);
	else
		cmcld_job_ask(job, &request, cmcld_job_end);
}

/* ---- interfaces ---- */

static void op_modnet(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_INTERFACE };

	request.disable = !json_is_true(json_object_get(args, "enable"));
	base_str_print(request.interface, sizeof(request.interface), "%s",
		       json_string_value(json_object_get(args, "interface")));
	cmcld_job_ask(job, &request, cmcld_job_end);
}

/* ---- holds ---- */

static bool arg_thing(struct cmcld_job *job, json_t *args, struct hold_thing *thing)
{
	const char *kind = json_string_value(json_object_get(args, "kind"));
	const char *id = json_string_value(json_object_get(args, "id"));

	if (!strcmp(kind, hold_kind_name(HOLD_VG)))
		thing->kind = HOLD_VG;
	else if (!strcmp(kind, hold_kind_name(HOLD_TAPE)))
		thing->kind = HOLD_TAPE;
	else
		return refuse(job, EINVAL, "vg or tape is expected", kind);
	return !base_str_copy(thing->id, sizeof(thing->id), id);
}

static json_t *node_json(const struct cmcld_job *job, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(cmcld_job_conf(job), id) : NULL;

	return node ? utf8_string(node->name) : json_null();
}

static void held_next(struct cmcld_job *job, int code, const char *text)
{
	const struct cmcld_reply *reply = cmcld_job_replied(job);

	cmcld_job_value(job, "node", node_json(job, reply->node));
	cmcld_job_value(job, "former", node_json(job, reply->former));
	cmcld_job_end(job, code, text);
}

/*
 * {kind, id, name, for} -> {node, former}. @former never released it: preempt its reservation. It
 * waits while the holder may be alive. EBUSY: another node has it; ENOSPC: the table is full.
 */
static void op_hold(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_HOLD };
	struct hold_thing *thing = &request.thing;

	if (!arg_thing(job, args, thing))
		return;
	base_str_print(thing->name, sizeof(thing->name), "%s",
		       json_string_value(json_object_get(args, "name")));
	base_str_print(thing->purpose, sizeof(thing->purpose), "%s",
		       json_string_value(json_object_get(args, "for")));
	cmcld_job_ask(job, &request, held_next);
}

/* {kind, id}. EALREADY: nobody has it; EPERM: another node has. */
static void op_release(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_RELEASE };

	if (arg_thing(job, args, &request.thing))
		cmcld_job_ask(job, &request, cmcld_job_end);
}

#define ARG_ENABLE	{ "enable", CMCLD_ARG_BOOL, 0 }
#define ARG_NODE	{ "node", CMCLD_ARG_NAME, 0 }
#define ARG_PACKAGE	{ "package", CMCLD_ARG_NAME, 0 }
#define ARG_READY	{ "ready", CMCLD_ARG_BOOL, 0 }
#define ARG_RESOURCE	{ "resource", CMCLD_ARG_TEXT, CONF_NAME_MAX }
#define ARG_SERVICE	{ "service", CMCLD_ARG_TEXT, CONF_NAME_MAX }
#define ARG_INTERFACE	{ "interface", CMCLD_ARG_TEXT, 15 }
#define ARG_KIND	{ "kind", CMCLD_ARG_NAME, 0 }
#define ARG_ID		{ "id", CMCLD_ARG_TEXT, HOLD_ID_MAX }
#define ARG_NAME	{ "name", CMCLD_ARG_TEXT, HOLD_NAME_MAX }
#define ARG_FOR		{ "for", CMCLD_ARG_TEXT, HOLD_PURPOSE_MAX }

const struct cmcld_job_op cmcld_ops[] = {
	{ "form", .preview = true, .start = op_form },
	{ "join", .preview = true, .start = op_join },
	{ "leave", .remote = true, .preview = true, .start = op_leave },
	{ "standby", .preview = true, .arg = { ARG_NODE }, .start = op_standby },
	{ "resume", .preview = true, .arg = { ARG_NODE }, .start = op_standby },
	{ "poweredoff", .arg = { ARG_NODE }, .start = op_powered_off },
	{ "haltcl", .preview = true, .start = op_haltcl },
	{ "runpkg", .preview = true, .arg = { ARG_PACKAGE }, .start = op_runpkg },
	{ "haltpkg", .preview = true, .arg = { ARG_PACKAGE }, .start = op_haltpkg },
	{ "movepkg", .preview = true, .arg = { ARG_PACKAGE }, .start = op_movepkg },
	{ "movepkgs", .preview = true, .start = op_movepkgs },
	{ "restartpkg", .preview = true, .arg = { ARG_PACKAGE }, .start = op_movepkg },
	{ "modpkg", .preview = true, .arg = { ARG_ENABLE, ARG_PACKAGE }, .start = op_modpkg },
	{ "maintenance", .preview = true, .arg = { ARG_ENABLE, ARG_PACKAGE }, .start = op_modpkg },
	{ "runpart", .preview = true, .arg = { ARG_PACKAGE }, .start = op_runpkg },
	{ "recoverpkg", .arg = { ARG_PACKAGE }, .start = op_haltpkg },
	{ "attendpkg", .arg = { ARG_PACKAGE }, .start = op_attendpkg },
	{ "resetcount", .arg = { ARG_PACKAGE, ARG_SERVICE }, .start = op_resetcount },
	{ "setready", .arg = { ARG_PACKAGE, ARG_READY }, .start = op_setready },
	{ "setagreed", .arg = { ARG_PACKAGE }, .start = op_setagreed },
	{ "amendpkg", .arg = { ARG_PACKAGE }, .start = op_amendpkg },
	{ "detach", .start = cmcld_op_detach },
	{ "setresource", .arg = { ARG_RESOURCE }, .start = cmcld_op_setresource },
	{ "runmonitor", .arg = { ARG_RESOURCE }, .start = cmcld_op_runmonitor },
	{ "step", .remote = true, .peers_only = true, .start = op_step },
	{ "modnet", .arg = { ARG_ENABLE, ARG_INTERFACE }, .start = op_modnet },
	{ "reload", .start = cmcld_reload },
	{ "rekey", .start = cmcld_reload_key },
	{ "hold", .arg = { ARG_KIND, ARG_ID, ARG_NAME, ARG_FOR }, .start = op_hold },
	{ "release", .arg = { ARG_KIND, ARG_ID }, .start = op_release },
	{ "setattribute", .start = cmcld_op_setattribute },
	{ "openattributes", .start = cmcld_op_openattributes },
	{ },
};
