// SPDX-License-Identifier: GPL-2.0-or-later
/* What differs between two generations, and whether they can run together. */
#include <string.h>

#include <conf/conf_address.h>
#include <conf/conf_step.h>

static bool same_address(const struct conf_address *a, const struct conf_address *b)
{
	return a && b ? conf_address_same(a, b) : a == b;
}

static bool path_kept(const struct conf *old, const struct conf *new, u8 path)
{
	for (u16 i = 0; i < old->cluster.node_count; i++) {
		const struct conf_node *before = &old->cluster.node[i];
		const struct conf_node *after = conf_node_by_name(new, before->name);

		if (after && !same_address(conf_node_path_address(old, before, path),
					   conf_node_path_address(new, after, path)))
			return false;
	}
	return true;
}

u8 conf_step_paths_kept(const struct conf *old, const struct conf *new)
{
	u8 kept = 0;

	for (u8 path = 0; path < conf_path_count(old); path++)
		kept |= (u8)(path_kept(old, new, path) << path);
	return kept;
}

static bool same_interface(const struct conf_interface *a, const struct conf_interface *b)
{
	if (strcmp(a->name, b->name) || a->address_count != b->address_count)
		return false;
	for (u8 i = 0; i < a->address_count; i++)
		if (!conf_address_same(&a->address[i].address, &b->address[i].address) ||
		    a->address[i].address.prefix_len != b->address[i].address.prefix_len)
			return false;
	return true;
}

static bool same_interfaces(const struct conf_node *a, const struct conf_node *b)
{
	u8 found = 0;

	for (u8 i = 0; i < a->interface_count; i++)
		for (u8 j = 0; j < b->interface_count; j++)
			found += same_interface(&a->interface[i], &b->interface[j]);
	return found == a->interface_count && found == b->interface_count;
}

/* Not the addresses of its names: cmcld looks those up itself. */
static bool same_qs(const struct conf *old, const struct conf *new)
{
	const struct conf_qs *a = &old->cluster.qs, *b = &new->cluster.qs;

	return !strcmp(conf_text(old, a->host), conf_text(new, b->host)) &&
	       !strcmp(conf_text(old, a->addr), conf_text(new, b->addr)) && a->port == b->port &&
	       a->polling_interval_ns == b->polling_interval_ns &&
	       a->timeout_extension_ns == b->timeout_extension_ns &&
	       old->cluster.family == new->cluster.family;
}

u32 conf_step_kinds(const struct conf *old, const struct conf *new)
{
	u8 paths = conf_path_count(new);
	u32 kinds = 0;

	if (!conf_timing_same(conf_timing_get(old), conf_timing_get(new)))
		kinds |= CONF_STEP_TIMING;
	if (old->cluster.safety_timeout_ns != new->cluster.safety_timeout_ns ||
	    old->cluster.toc_margin_ns != new->cluster.toc_margin_ns ||
	    old->cluster.wait_margin_ns != new->cluster.wait_margin_ns)
		kinds |= CONF_STEP_TIMING | CONF_STEP_SAFETY;
	if (old->cluster.node_count != new->cluster.node_count)
		kinds |= CONF_STEP_NODES;
	for (u16 i = 0; i < old->cluster.node_count; i++) {
		const struct conf_node *after = conf_node_by_name(new, old->cluster.node[i].name);

		if (!after)
			kinds |= CONF_STEP_NODES;
		else if (!same_interfaces(&old->cluster.node[i], after))
			kinds |= CONF_STEP_INTERFACES;
		if (after && strcmp(conf_text(old, old->cluster.node[i].lock_lun),
				    conf_text(new, after->lock_lun)))
			kinds |= CONF_STEP_QS;
	}
	if (paths != conf_path_count(old) || conf_step_paths_kept(old, new) != (1 << paths) - 1)
		kinds |= CONF_STEP_PATHS;
	if (!same_qs(old, new))
		kinds |= CONF_STEP_QS;
	for (u16 i = 0; i < old->package_count; i++)
		if (!conf_package_by_name(new, old->package[i].name))
			kinds |= CONF_STEP_DELETION;
	return kinds;
}

bool conf_step_retypes(const struct conf_package *package, const struct conf *new)
{
	const struct conf_package *after = conf_package_by_name(new, package->name);

	return after && after->type != package->type;
}

const char *conf_step_name(u32 kinds)
{
	if (kinds & CONF_STEP_SAFETY)
		return "a change of SAFETY_TIMEOUT or TOC_MARGIN";
	if (kinds & CONF_STEP_TIMING)
		return "a change of MEMBER_TIMEOUT or HEARTBEAT_INTERVAL";
	if (kinds & CONF_STEP_NODES)
		return "a change of the nodes";
	if (kinds & (CONF_STEP_PATHS | CONF_STEP_INTERFACES))
		return "a change of the networks";
	if (kinds & CONF_STEP_QS)
		return "a change of the quorum server or lock LUN";
	return "the deletion of a package";
}

static const char *node_refusal(const struct conf *old, const struct conf *new,
				const struct conf_node *node)
{
	if (conf_node_by_name(old, node->name) != conf_node_by_id(old, node->id))
		return "a node would get another node's number";
	for (u8 path = 0; path < conf_path_count(new); path++)
		if (!conf_node_path_address(new, node, path))
			return "every node needs a HEARTBEAT_IP on each heartbeat network";
	return NULL;
}

const char *conf_step_refusal(const struct conf *old, const struct conf *new)
{
	const struct conf_cluster *a = &old->cluster, *b = &new->cluster;
	const char *why = NULL;

	if (a->id != b->id || strcmp(a->name, b->name))
		return "it belongs to another cluster";
	if (a->io_extension_ns != b->io_extension_ns || a->heartbeat_port != b->heartbeat_port)
		return "CONFIGURED_IO_TIMEOUT_EXTENSION and HEARTBEAT_PORT need the cluster down";
	if (!conf_timing_compatible(conf_timing_get(old), conf_timing_get(new)))
		return "its timing is more than one step away; run tocsin apply again";
	for (u16 i = 0; i < b->node_count && !why; i++)
		why = node_refusal(old, new, &b->node[i]);
	if (!why && conf_path_count(old) && !conf_step_paths_kept(old, new))
		why = "one heartbeat network must keep its addresses and its place; change one at "
		      "a time, and replace the first of two instead of removing it";
	return why;
}

u64 conf_takeover_wait_ns(const struct conf *conf)
{
	return conf_timing_get(conf).wait_ns * CORE_DRIFT_NUMERATOR / CORE_DRIFT_DENOMINATOR +
	       conf_takeover_margin_ns(conf);
}
