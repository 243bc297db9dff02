// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_detached.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_handover.h"
#include "cmclconfd_store.h"

#include <stdlib.h>
#include <conf/conf_outline.h>
#include <pkg/pkg_detach.h>

/* Return: the number of records; a truncated one counts. The caller frees @saved. */
static size_t saved_read(struct pkg_saved **saved)
{
	char *bytes;
	ssize_t size = base_file_read(PKG_DETACHED_FILE, PKG_DETACHED_BYTES, &bytes);
	size_t count = size > 0 ? ((size_t)size + sizeof(**saved) - 1) / sizeof(**saved) : 0;

	*saved = count ? calloc(count, sizeof(**saved)) : NULL;
	if (*saved)
		memcpy(*saved, bytes, (size_t)size);
	if (size >= 0)
		free(bytes);
	return count;
}

bool clconfd_detached_none(const struct clconfd *daemon, struct ipc_request *request)
{
	char name[CONF_NAME_MAX + 1] = "";
	struct pkg_saved *saved;

	if (!saved_read(&saved))
		return true;
	if (saved)
		pkg_saved_owner(saved, name);
	free(saved);
	/* The file of a node that is no member may be out of date; joining renews it. */
	if (clconfd_cmcld_runs(daemon))
		ipc_reply_error(request, EBUSY, "packages are detached; tocsin status %s names the "
				"node to attach with tocsin start. If that node is powered off for "
				"good, run tocsin stop --abandon %s", name, name);
	else
		ipc_reply_error(request, EBUSY, "packages are detached, as far as %s knows; attach "
				"them first: run tocsin start %s, or tocsin start --cluster if the "
				"cluster is halted", daemon->options.node, daemon->options.node);
	return false;
}

json_t *clconfd_detached_here(const struct clconfd *daemon)
{
	struct pkg_saved *saved;
	size_t count = saved_read(&saved);
	clconfd_conf_auto_t *conf = saved ? clconfd_conf_installed(daemon) : NULL;
	const struct conf_node *self = conf ? conf_node_by_name(conf, daemon->options.node) : NULL;
	char name[CONF_NAME_MAX + 1];
	json_t *found = NULL;

	for (size_t i = 0; self && i < count && !found; i++)
		if (pkg_saved_owner(&saved[i], name) == self->id)
			found = utf8_string(name);
	free(saved);
	return found;
}

/* ---- the removal of nodes that are powered off ---- */

/* Return: a package that is added, deleted, or would run differently on @node; NULL: none. */
static const char *package_changed(const struct conf *old, const struct conf *next,
				   const char *node)
{
	static u8 room[2][CONF_OUTLINE_MAX];

	for (u16 i = 0; i < next->package_count; i++)
		if (!conf_package_by_name(old, next->package[i].name))
			return next->package[i].name;
	for (u16 i = 0; i < old->package_count; i++) {
		const struct conf_package *was = &old->package[i];
		const struct conf_package *is = conf_package_by_name(next, was->name);

		if (!is || is->type != was->type ||
		    !conf_outline_same(conf_outline_make(old, was, node, room[0]),
				       conf_outline_make(next, is, node, room[1])))
			return was->name;
	}
	return NULL;
}

/* A node that is added now would not know of detached packages. */
static const char *node_added(const struct conf *old, const struct conf *next)
{
	for (u16 i = 0; i < next->cluster.node_count; i++)
		if (!conf_node_by_name(old, next->cluster.node[i].name))
			return next->cluster.node[i].name;
	return NULL;
}

static bool lists(const struct conf_package *package, u16 id)
{
	for (u16 i = 0; package && i < package->node_count; i++)
		if (package->node[i].id == id)
			return true;
	return false;
}

/* The package @name runs on @owner, without a cmcld that could follow the change. */
static bool leaves_alone(struct ipc_request *request, const struct conf *old,
			 const struct conf *next, const char *name, const struct conf_node *owner)
{
	const char *package = package_changed(old, next, owner->name);
	const char *node = node_added(old, next);

	if (!conf_node_by_name(next, owner->name))
		ipc_reply_error(request, EBUSY, "package %s is detached on %s, which is not stated "
				"to be powered off; keep %s in the cluster file", name,
				owner->name, owner->name);
	else if (package || node)
		ipc_reply_error(request, EBUSY, "package %s is detached on %s, so this command may "
				"only remove nodes; leave out the change of %s %s, and apply it "
				"when the cluster runs", name, owner->name,
				package ? "package" : "node", package ?: node);
	else if (!lists(conf_package_by_name(next, name), owner->id) &&
		 lists(conf_package_by_name(old, name), owner->id))
		ipc_reply_error(request, EBUSY, "package %s is detached on %s; keep that node in "
				"its file", name, owner->name);
	else
		return true;
	return false;
}

static bool recovery_allow(const struct clconfd *daemon, struct ipc_request *request,
			   const struct conf *old, const struct conf *next,
			   const struct member_ids *off)
{
	struct pkg_saved *saved;
	size_t count = saved_read(&saved);
	bool allowed = true;

	for (size_t i = 0; i < count && allowed; i++) {
		char name[CONF_NAME_MAX + 1];
		u16 id = saved ? pkg_saved_owner(&saved[i], name) : 0;
		const struct conf_node *owner = conf_node_by_id(old, id);

		if (!id)
			allowed = clconfd_detached_none(daemon, request);
		else if (owner && !member_ids_hold(off, id))
			allowed = leaves_alone(request, old, next, name, owner);
	}
	free(saved);
	return allowed;
}

bool clconfd_detached_allow(const struct clconfd *daemon, struct ipc_request *request,
			    const struct conf *next, const json_t *off)
{
	clconfd_conf_auto_t *old = json_array_size(off) ? clconfd_conf_installed(daemon) : NULL;
	struct member_ids ids = old ? clconfd_ids_named(old, off) : (struct member_ids){ 0 };
	bool allowed = ids.count ? recovery_allow(daemon, request, old, next, &ids) :
		       clconfd_detached_none(daemon, request);

	return allowed;
}
