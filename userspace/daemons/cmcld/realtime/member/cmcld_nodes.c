// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_nodes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include <member/member_event.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pet.h"
#include "cmcld_publish.h"
#include "cmcld_subnet.h"
#include "wire.h"

enum gone {
	NEVER_SEEN,
	LEFT_CLEAN,
	FAILED,
};

struct node {
	enum gone gone;		/* how it left the last view that held it */
	bool connected;
	bool heard;		/* heartbeats arrive */
	bool in_cluster;	/* they say that it is a member */
	bool too_old;		/* its release gets no session */
	u16 notes;		/* of its last heartbeat before a silence */
	u8 path[CORE_PATHS_MAX]; /* what was passed on: enum core_path_state + 1; 0: nothing */
	u32 features;		/* from its newest hello */
	char version[TOCSIN_VERSION_MAX];
	u64 gone_incarnation;	/* the life that left so */
	u64 silent_ns;		/* its last heartbeat before a silence; 0: not known */
	u64 leaver;		/* the life that has asked to leave */
	u64 incarnation;	/* newest life heard or in a view */
};

/* @node: same index as conf_cluster.node. @by_power: power breaks the tie of the last view. */
struct cmcld_nodes {
	struct node node[CONF_NODES_MAX];
	bool by_power;
};

const char *cmcld_node_name(const struct cmcld *cmcld, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(cmcld->conf, id) : NULL;

	return node ? node->name : "?";
}

void cmcld_send(struct cmcld *cmcld, u16 peer, u32 type, const void *data, size_t size)
{
	const struct conf_cluster *cluster = &cmcld->conf->cluster;

	if (peer != CMCLD_EVERY_PEER)
		cmcld_session_send(cmcld->session, peer, type, data, size);
	for (u16 i = 0; peer == CMCLD_EVERY_PEER && i < cluster->node_count; i++)
		if (cluster->node[i].id != cmcld->self)
			cmcld_session_send(cmcld->session, cluster->node[i].id, type, data, size);
}

static struct node *node_of(struct cmcld *cmcld, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(cmcld->conf, id) : NULL;

	return node ? &cmcld->nodes->node[node - cmcld->conf->cluster.node] : NULL;
}

int cmcld_nodes_create(struct cmcld *cmcld)
{
	cmcld->nodes = calloc(1, sizeof(*cmcld->nodes));
	return cmcld->nodes ? 0 : -ENOMEM;
}

void cmcld_nodes_configure(struct cmcld *cmcld, const struct conf *old)
{
	const struct cmcld_nodes before = *cmcld->nodes;

	memset(cmcld->nodes->node, 0, sizeof(cmcld->nodes->node));
	for (u16 i = 0; i < old->cluster.node_count; i++) {
		struct node *node = node_of(cmcld, old->cluster.node[i].id);

		if (node)
			*node = before.node[i];
	}
}

u8 cmcld_nodes_paths_up(struct cmcld *cmcld, u16 id)
{
	const struct node *node = node_of(cmcld, id);
	u8 up = 0;

	for (u8 path = 0; node && path < CORE_PATHS_MAX; path++)
		up |= (u8)((node->path[path] == CORE_PATH_UP + 1) << path);
	return up;
}

void cmcld_nodes_destroy(struct cmcld *cmcld)
{
	free(cmcld->nodes);
	cmcld->nodes = NULL;
}

u32 cmcld_nodes_flags(const struct core_event *event)
{
	return (event->flags & CORE_HB_STALLED ? MEMBER_PEER_STALLED : 0) |
	       (event->flags & CORE_HB_LEAVING ? MEMBER_PEER_LEAVING : 0);
}

/* ---- views ---- */

/* "n1(id=1), n2(id=2)", cut where it does not fit a message. */
static void membership_text(const struct cmcld *cmcld, const struct core_view *view,
			    char *text, size_t size)
{
	size_t used = 0;
	u16 i;

	text[0] = '\0';
	for (i = 0; i < view->count && used < size; i++)
		used += (size_t)snprintf(text + used, size - used, "%s%s(id=%u)",
					 i ? ", " : "",
					 cmcld_node_name(cmcld, view->member[i].id),
					 view->member[i].id);
}

static void members_text(const struct cmcld *cmcld, const struct core_view *view,
			 char *text, size_t size)
{
	size_t used = 0;
	u16 i;

	text[0] = '\0';
	for (i = 0; i < view->count && used < size; i++)
		used += (size_t)snprintf(text + used, size - used, "%s%s", i ? "," : "",
					 cmcld_node_name(cmcld, view->member[i].id));
}

void cmcld_nodes_leaver(struct cmcld *cmcld, u16 id)
{
	struct node *node = node_of(cmcld, id);

	if (node)
		node->leaver = node->incarnation;
}

static void log_left(struct cmcld *cmcld, const struct core_view *view,
		     const struct member_wait *left)
{
	const char *name = cmcld_node_name(cmcld, left->id);
	struct node *node = node_of(cmcld, left->id);
	/* On a busy host the others may go on before a leaver says that it is out (rule 11). */
	bool asked = node && left->incarnation && node->leaver == left->incarnation;
	bool back = core_view_find(view, left->id) >= 0;

	cmcld_event("excluded", "epoch=%" PRIu64 " peer=%s incarnation=%016" PRIx64
		    " clean=%d wait_ns=%" PRIu64 " asked=%d%s%s", view->epoch, name,
		    left->incarnation, left->clean, left->remaining_ns, asked,
		    back ? " back=1" : "", cmcld->nodes->by_power && !left->clean ? " tie=1" : "");
	/* A former life of a member is news to nobody. */
	if (back)
		return;
	if (node) {
		node->gone = left->clean || asked ? LEFT_CLEAN : FAILED;
		node->gone_incarnation = left->incarnation;
	}
	if (left->clean)
		cmcld_log(LOG_NOTICE, "Node %s has left the cluster cleanly", name);
	else if (asked)
		cmcld_log(LOG_NOTICE, "Node %s has left the cluster, but has not confirmed that it "
			  "is done. The takeover wait ends in %" PRIu64 " ms at the latest.",
			  name, (u64)(left->remaining_ns / BASE_NS_PER_MS));
	else if (node && node->notes & CORE_HB_GOING)
		cmcld_log(LOG_WARNING, "Node %s has withdrawn because it %s. Its packages start "
			  "elsewhere in %" PRIu64 " ms.", name, node->notes & CORE_HB_NO_DISK ?
			  "cannot write to its disk" : "has no sessions with other members",
			  (u64)(left->remaining_ns / BASE_NS_PER_MS));
	else if (left->fencing)
		cmcld_log(LOG_WARNING, "Node %s is excluded. Its packages start elsewhere in "
			  "%" PRIu64 " ms at the earliest, after the request to switch it off.",
			  name, (u64)(left->remaining_ns / BASE_NS_PER_MS));
	else
		cmcld_log(LOG_WARNING, "Node %s is excluded. Its packages start elsewhere "
			  "in %" PRIu64 " ms: by then it is off, isolated or reset.",
			  name, (u64)(left->remaining_ns / BASE_NS_PER_MS));
}

void cmcld_nodes_installed(struct cmcld *cmcld, const struct core_view *view,
			   const struct member_wait *left, u16 left_count)
{
	char text[320];
	u16 i;

	for (i = 0; i < left_count; i++)
		if (!left[i].clean)
			cmcld_log_pause(left[i].remaining_ns);
	cmcld_log(LOG_NOTICE, "%u nodes have formed a new cluster, sequence #%" PRIu64,
		  view->count, view->epoch);
	membership_text(cmcld, view, text, sizeof(text));
	cmcld_log(LOG_NOTICE, "The new active cluster membership is: %s", text);
	members_text(cmcld, view, text, sizeof(text));
	cmcld_event("view-installed", "epoch=%" PRIu64 " hash=%016" PRIx64
		    " coordinator=%s members=%s", view->epoch, view->hash,
		    cmcld_node_name(cmcld, view->coordinator), text);
	cmcld_event("view-origin", "cluster=%016" PRIx64 " empty=%d timeout_ns=%" PRIu64,
		    cmcld->conf->cluster.id, !view->state, cmcld->conf->cluster.member_timeout_ns);
	for (i = 0; i < left_count; i++)
		if (left[i].incarnation != MEMBER_INCARNATION_ABSENT)
			log_left(cmcld, view, &left[i]);
	cmcld->nodes->by_power = core_view_by_power(view);
	for (i = 0; i < view->count; i++) {
		struct node *node = node_of(cmcld, view->member[i].id);

		if (node)
			node->incarnation = view->member[i].incarnation;
	}
	cmcld_subnet_view(cmcld);
	cmcld_publish_mark(cmcld);
}

void cmcld_nodes_safe(struct cmcld *cmcld, const struct core_member *peer)
{
	cmcld_log_pause(0);
	cmcld_log(LOG_INFO, "The takeover wait for node %s is over: its packages may start "
		  "elsewhere",
		  cmcld_node_name(cmcld, peer->id));
	cmcld_event("node-safe", "peer=%s incarnation=%016" PRIx64,
		    cmcld_node_name(cmcld, peer->id), peer->incarnation);
	cmcld_publish_mark(cmcld);
}

bool cmcld_nodes_has_left(struct cmcld *cmcld, u16 id)
{
	const struct node *node = node_of(cmcld, id);

	return node && node->gone == LEFT_CLEAN && node->gone_incarnation == node->incarnation;
}

/* ---- heartbeat ---- */

static void log_silent(struct cmcld *cmcld, const struct core_event *event)
{
	const struct node *node = node_of(cmcld, event->peer);

	if (node && node->gone == LEFT_CLEAN && node->gone_incarnation == event->incarnation) {
		cmcld_log(LOG_INFO, "Heartbeats from node %s have stopped, as expected after it "
			  "left",
			  cmcld_node_name(cmcld, event->peer));
		return;
	}
	if (node && memchr(node->path, CORE_PATH_INIT + 1, sizeof(node->path)))
		cmcld_log(LOG_WARNING, "Timed out node %s. Its heartbeats arrive, but it does not "
			  "receive those of this node.", cmcld_node_name(cmcld, event->peer));
	else if (event->value_ns)
		cmcld_log(LOG_WARNING, "Timed out node %s. It may have failed. Nothing was heard "
			  "from it for %" PRIu64 " ms.", cmcld_node_name(cmcld, event->peer),
			  (u64)(event->value_ns / BASE_NS_PER_MS));
	else
		cmcld_log(LOG_WARNING, "Timed out node %s. It may have failed. The time of its "
			  "last heartbeat is unknown.", cmcld_node_name(cmcld, event->peer));
	cmcld_event("peer-silent", "peer=%s incarnation=%016" PRIx64 " age_ns=%" PRIu64,
		    cmcld_node_name(cmcld, event->peer), event->incarnation,
		    event->value_ns);
}

static void log_return(struct cmcld *cmcld, const struct node *node, const struct core_event *event)
{
	if (node->silent_ns && node->incarnation == event->incarnation)
		cmcld_log(LOG_WARNING, "Node %s is back after a silence of %" PRIu64 " ms",
			  cmcld_node_name(cmcld, event->peer),
			  (u64)((base_clock_ns() - node->silent_ns) / BASE_NS_PER_MS));
}

/* The safety lease: by the time that it is told, this thread runs and has renewed it. */
static void log_lease(struct cmcld *cmcld, const struct core_event *event)
{
	const char *used = event->type == CORE_EVENT_LEASE_HALF ? "one half" : "three quarters";
	u64 left_ms = event->value_ns / BASE_NS_PER_MS;

	/* Critical: what the journal has is on disk before the node goes down. */
	if (event->type == CORE_EVENT_LEASE_THREE_QUARTERS)
		cmcld_event("lease-at-risk", "lease=%s left_ns=%" PRIu64,
			    event->path == CORE_LEASE_SAFETY ? "safety" : "quorum",
			    event->value_ns);
	if (event->path == CORE_LEASE_SAFETY)
		cmcld_log(LOG_WARNING, "cmcld did not renew its own lease for %s of "
			  "SAFETY_TIMEOUT; %" PRIu64 " ms were left until the kernel resets this "
			  "node. Look for a real-time process or an overloaded host.", used,
			  left_ms);
	else
		cmcld_log(LOG_WARNING, "This node is at risk of being evicted from the running "
			  "cluster: %s of its lease is used up, %" PRIu64 " ms are left. Check "
			  "the heartbeat networks, or increase MEMBER_TIMEOUT.", used, left_ms);
}

static u8 *path_told(struct node *node, const struct core_event *event)
{
	return node && event->path < CORE_PATHS_MAX ? &node->path[event->path] : NULL;
}

/* What the sessions had no room for counts as not told: it comes again with the next states. */
static void path_event(struct cmcld *cmcld, const struct core_event *event)
{
	u8 *told = path_told(node_of(cmcld, event->peer), event);
	bool up = event->value_ns == CORE_PATH_UP;

	cmcld_log(up ? LOG_INFO : LOG_WARNING, "Heartbeat path %u to node %s is %s",
		  event->path, cmcld_node_name(cmcld, event->peer),
		  up ? "up" : event->value_ns == CORE_PATH_INIT ? "one way" : "down");
	if (!cmcld_session_path(cmcld->session, event->peer, event->path, up) && told)
		*told = (u8)(event->value_ns + 1);
}

/* States that are read again after lost events tell much that is known. */
static bool is_news(struct node *node, const struct core_event *event)
{
	const u8 *told = path_told(node, event);

	if (!node)
		return true;
	switch (event->type) {
	case CORE_EVENT_PEER_HEARD:
		return !node->heard || node->incarnation != event->incarnation;
	case CORE_EVENT_PEER_SILENT:
		return node->heard;
	case CORE_EVENT_PATH_STATE:
		return !told || *told != event->value_ns + 1;
	default:
		return true;
	}
}

void cmcld_nodes_kernel_event(struct cmcld *cmcld, const struct core_event *event)
{
	struct node *node = node_of(cmcld, event->peer);

	if (node && (event->type == CORE_EVENT_PEER_HEARD || event->type == CORE_EVENT_FRONTIER))
		node->in_cluster = event->installed_epoch;
	if (!is_news(node, event))
		return;
	switch (event->type) {
	case CORE_EVENT_PEER_HEARD:
		if (node) {
			log_return(cmcld, node, event);
			node->heard = true;
			node->notes = 0;
			node->incarnation = event->incarnation;
		}
		cmcld_log(LOG_INFO, "Receiving heartbeats from node %s",
			  cmcld_node_name(cmcld, event->peer));
		cmcld_event("peer-heard", "peer=%s incarnation=%016" PRIx64,
			    cmcld_node_name(cmcld, event->peer), event->incarnation);
		break;
	case CORE_EVENT_PEER_SILENT:
		if (node) {
			node->heard = false;
			node->silent_ns = event->value_ns ? base_clock_ns() - event->value_ns : 0;
			node->notes = event->flags & CORE_HB_NOTES;
			/* Its last heartbeat said so, when only others were asked. */
			if (event->flags & CORE_HB_LEAVING &&
			    !(event->flags & (CORE_HB_GOING | CORE_HB_RESIGNS)) &&
			    node->gone_incarnation == event->incarnation)
				node->gone = LEFT_CLEAN;
		}
		log_silent(cmcld, event);
		break;
	case CORE_EVENT_PEER_GASP:
		if (node)
			node->heard = false;
		cmcld_log(LOG_WARNING, "Node %s reported that it is going down",
			  cmcld_node_name(cmcld, event->peer));
		cmcld_event("peer-gasp", "peer=%s incarnation=%016" PRIx64,
			    cmcld_node_name(cmcld, event->peer), event->incarnation);
		break;
	case CORE_EVENT_PATH_STATE:
		path_event(cmcld, event);
		break;
	case CORE_EVENT_LEASE_HALF:
	case CORE_EVENT_LEASE_THREE_QUARTERS:
		log_lease(cmcld, event);
		break;
	default:
		return;
	}
	cmcld_publish_mark(cmcld);
}

void cmcld_nodes_connected(struct cmcld *cmcld, u16 id, bool connected)
{
	struct node *node = node_of(cmcld, id);

	if (node)
		node->connected = connected;
	cmcld_publish_mark(cmcld);
}

bool cmcld_nodes_has_session(struct cmcld *cmcld, u16 id)
{
	const struct node *node = node_of(cmcld, id);

	return node && node->connected;
}

void cmcld_nodes_features(struct cmcld *cmcld, u16 id, u32 features, const char *version)
{
	struct node *node = node_of(cmcld, id);

	if (!node)
		return;
	node->too_old = false;
	node->features = features;
	base_str_print(node->version, sizeof(node->version), "%s", version);
}

static const char *refusal_print(const struct cmcld *cmcld, u16 id, const struct node *node,
				 char text[BASE_VERSION_REFUSAL_MAX])
{
	char who[CONF_NAME_MAX + 8];

	base_str_print(who, sizeof(who), "node %s", cmcld_node_name(cmcld, id));
	return base_version_refusal(who, node->version, text) ?: "";
}

void cmcld_nodes_refuse(struct cmcld *cmcld, u16 id, const char *version)
{
	struct node *node = node_of(cmcld, id);
	char text[BASE_VERSION_REFUSAL_MAX];

	if (!node)
		return;
	node->too_old = true;
	base_str_print(node->version, sizeof(node->version), "%s", version);
	cmcld_log(LOG_ERR, "Refusing a session: %s", refusal_print(cmcld, id, node, text));
	cmcld_publish_mark(cmcld);
}

bool cmcld_nodes_is_too_old(struct cmcld *cmcld, u16 id)
{
	const struct node *node = node_of(cmcld, id);

	return node && node->too_old && node->heard;
}

bool cmcld_nodes_waits(struct cmcld *cmcld, struct cmcld_wait *wait)
{
	char text[BASE_VERSION_REFUSAL_MAX];

	for (u16 i = 0; i < cmcld->conf->cluster.node_count; i++) {
		const struct node *node = &cmcld->nodes->node[i];
		u16 id = cmcld->conf->cluster.node[i].id;

		if (!cmcld_nodes_is_too_old(cmcld, id) || !node->in_cluster)
			continue;
		base_str_print(wait->what, sizeof(wait->what), "an upgrade of the members");
		base_str_print(wait->remedy, sizeof(wait->remedy), "%s",
			       refusal_print(cmcld, id, node, text));
		wait->needs_upgrade = true;
		return true;
	}
	return false;
}

bool cmcld_nodes_has(struct cmcld *cmcld, u16 id, u32 features)
{
	const struct node *node = node_of(cmcld, id);

	return id == cmcld->self || !node || !(features & ~node->features);
}

/* ---- snapshot ---- */

static enum cmcld_node_state state_of(const struct cmcld_snapshot *snapshot,
				      const struct node *node, u16 id)
{
	bool self = id == snapshot->self;
	/* The heartbeats of a node that has restarted are not those of the member. */
	bool heard = node->heard && core_view_holds(&snapshot->view, id, node->incarnation);

	if (core_view_find(&snapshot->view, id) >= 0)
		return self || heard ? CMCLD_NODE_RUNNING : CMCLD_NODE_REFORMING;
	if (snapshot->isolated.purging)
		return self ? CMCLD_NODE_FAILED : CMCLD_NODE_UNKNOWN;
	if (self)
		return snapshot->phase == CMCLD_LEFT ? CMCLD_NODE_HALTED :
						       CMCLD_NODE_JOINING;
	if ((node->connected || node->heard) && node->incarnation != node->gone_incarnation)
		return CMCLD_NODE_JOINING;
	if (node->gone == LEFT_CLEAN)
		return CMCLD_NODE_HALTED;
	return node->gone == FAILED ? CMCLD_NODE_FAILED : CMCLD_NODE_UNKNOWN;
}

void cmcld_nodes_snapshot(const struct cmcld *cmcld, struct cmcld_snapshot *snapshot)
{
	u64 now = base_clock_ns();
	int i;

	for (i = 0; i < cmcld->conf->cluster.node_count; i++) {
		u16 id = cmcld->conf->cluster.node[i].id;
		const struct node *node = &cmcld->nodes->node[i];
		struct cmcld_snapshot_node *out = &snapshot->node[i];
		bool self = id == cmcld->self;

		out->state = state_of(snapshot, node, id);
		out->connected = self || node->connected;
		out->incarnation = self ? cmcld->incarnation : node->incarnation;
		out->too_old = node->too_old && node->heard;
		base_str_print(out->version, sizeof(out->version), "%s", self ? TOCSIN_VERSION :
			       node->connected || out->too_old ? node->version : "");
		out->safe_waiting = cmcld_member_waiting(cmcld, id, now);
	}
}
