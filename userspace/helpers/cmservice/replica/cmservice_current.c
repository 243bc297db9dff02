// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A mark is "TERM WAITS POSITION".  TERM is new at each promote, and WAITS is 1 if every commit
 * after POSITION waits for a replica, as far as the server can do that.  The helper's verbs are:
 *
 *	position	print the position of this server
 *	hold		make commits wait for a replica without a limit; then print the position
 *	release		let commits go on without a replica
 *	reached POS	succeed if this server has everything up to POS
 */
#include "cmservice_current.h"

#include "cmservice_ask.h"
#include "cmservice_hooks.h"
#include "cmservice_replica.h"
#include "ocf.h"

#include <stdlib.h>

#include <base/child.h>
#include <ipc/attribute.h>

#define MARK		REPLICA_OWN "mark"
#define MARK_SIZE	80
#define TERM_LENGTH	8
#define WAITS_AT	(TERM_LENGTH + 1)
#define POSITION_AT	(WAITS_AT + 2)

#define PRIMARY_SCORE	101
/* The last primary after a restart.  A current replica may have more, and goes first. */
#define RESTARTED_SCORE	1
#define STALE_SCORE	(-1)

#define ROUND_NS	(2 * BASE_NS_PER_S)
/* A replica has so long to reach a mark. */
#define PATIENCE_NS	(5 * BASE_NS_PER_S)
#define RETRY_NS	BASE_NS_PER_S

static const struct replica_view *const view = &replica_view;

static bool applies(const struct service *service)
{
	return service_hooks_of(service)->helper && view->count > 1;
}

static u64 all_nodes(void)
{
	return ~0ULL >> (64 - view->count);
}

/* ---- scores ---- */

static s32 durable_get(const char *name, u64 node)
{
	const struct attribute wanted = { .node = replica_node(node), .name = name };

	return conf_score_read(attribute_value(view->table, &wanted) ?: "");
}

bool replica_current_keeps(const char *name)
{
	for (u16 i = 0; i < view->count; i++)
		if (durable_get(name, 1ULL << i) != CONF_NO_SCORE)
			return true;
	return false;
}

static s32 own_score(const struct service *service)
{
	char name[REPLICA_SCORE_NAME_SIZE];

	replica_score_name(service, name);
	return durable_get(name, view->self);
}

static bool scores_write(const struct service *service, u64 set, s32 score)
{
	char name[REPLICA_SCORE_NAME_SIZE], value[16] = "";

	replica_score_name(service, name);
	if (score != CONF_NO_SCORE)
		base_str_print(value, sizeof(value), "%d", score);
	for (; set; set &= set - 1) {
		if (durable_get(name, set) == score)
			continue;
		if (replica_set_durable(service, set, name, value))
			return false;
		service_log(service, "the score of %s is now %s", replica_node(set),
			    *value ? value : "left to the agent");
	}
	return true;
}

bool replica_current_set(const struct service *service, u64 set, bool current)
{
	return scores_write(service, set, current ? REPLICA_CURRENT_SCORE : STALE_SCORE);
}

/* A transient score, of the agent or of an administrator, would hide the durable one. */
static void transient_drop(const struct service *service)
{
	char name[REPLICA_SCORE_NAME_SIZE];

	replica_score_name(service, name);
	if (*replica_get(view->self, name))
		replica_set(service, view->self, name, NULL, NULL);
}

static u64 scored_replicas(const struct service *service)
{
	u64 scored = 0;

	for (u64 set = view->running & ~view->self; set; set &= set - 1)
		scored |= replica_score(service, set) >= 0 ? set & -set : 0;
	return scored;
}

/* ---- marks ---- */

/* @position: NULL, or gets what the helper prints. */
static bool helper_call(const struct service *service, const char *verb, const char *operand,
			char position[MARK_SIZE])
{
	struct child_run child = { .timeout_ns = PATIENCE_NS, .output_max = MARK_SIZE };
	char path[BASE_PATH_MAX];
	int code;

	base_str_print(path, sizeof(path), "%s/lib/tocsin/%s", getenv("OCF_ROOT") ?: OCF_ROOT,
		       service_hooks_of(service)->helper);
	code = child_exec(&child, ARGV("/bin/sh", path, verb, operand), NULL);
	if (!code && position)
		base_str_print(position, MARK_SIZE, "%s", base_str_trim(child.output));
	if (code && *child.said)
		service_log(service, "%s %s: %s", path, verb, child.said);
	free(child.output);
	return !code;
}

static const char *mark_of(u64 node)
{
	const char *mark = replica_get(node, MARK);

	return strlen(mark) >= POSITION_AT ? mark : "";
}

static bool mark_set(const struct service *service, const char *mark)
{
	return !strcmp(mark, replica_get(view->self, MARK)) ||
	       (!replica_set(service, view->self, MARK, mark, NULL) && replica_refresh(service, 0));
}

static bool mark_advance(const struct service *service, bool waits, const char *position)
{
	char mark[MARK_SIZE];

	base_str_print(mark, sizeof(mark), "%*.*s %d %s", TERM_LENGTH, TERM_LENGTH,
		       mark_of(view->self), waits, position);
	return mark_set(service, mark);
}

/* The running replicas that have repeated this node's mark. */
static u64 followers(void)
{
	const char *mark = mark_of(view->self);
	u64 found = 0;

	for (u64 set = view->running & ~view->self; *mark && set; set &= set - 1)
		found |= !strcmp(mark_of(set), mark) ? set & -set : 0;
	return found;
}

bool replica_current_is_peer(u64 node)
{
	return !strncmp(mark_of(node), mark_of(view->self), TERM_LENGTH);
}

/* ---- changes of the role ---- */

bool replica_current_start(const struct service *service)
{
	if (!applies(service))
		return true;
	if (own_score(service) == REPLICA_CURRENT_SCORE &&
	    !scores_write(service, view->self, STALE_SCORE))
		return false;
	if (own_score(service) == PRIMARY_SCORE &&
	    !scores_write(service, view->self, RESTARTED_SCORE))
		return false;
	return mark_set(service, "");
}

bool replica_current_promote(const struct service *service)
{
	char mark[MARK_SIZE];

	if (!applies(service))
		return true;
	base_str_print(mark, sizeof(mark), "%0*x 0 -", TERM_LENGTH, (u32)base_random_u64());
	/* Its own score comes first, so that an interruption leaves a node that may take over. */
	if (!replica_refresh(service, 0) || !scores_write(service, view->self, PRIMARY_SCORE) ||
	    !replica_current_set(service, all_nodes() & ~view->self, false))
		return false;
	transient_drop(service);
	helper_call(service, "release", NULL, NULL);
	return mark_set(service, mark);
}

bool replica_current_settle(const struct service *service)
{
	u64 until_ns = base_clock_ns() + PATIENCE_NS, current = 0;
	char position[MARK_SIZE];

	/* After a promote that has failed, this server has had no clients. */
	if (!applies(service) || !replica_refresh(service, 0) ||
	    own_score(service) != PRIMARY_SCORE)
		return true;
	if (helper_call(service, "position", NULL, position) &&
	    mark_advance(service, false, position)) {
		while (scored_replicas(service) & ~followers() && base_clock_ns() < until_ns)
			replica_refresh(service, until_ns);
		current = followers() & scored_replicas(service);
	}
	if (!replica_current_set(service, all_nodes() & ~view->self & ~current, false))
		return false;
	if (!current)
		helper_call(service, "release", NULL, NULL);
	return true;
}

/* ---- periodic work ---- */

/* The server must answer first: the replicas of a crashed primary keep their scores. */
static bool round_run(const struct service *service)
{
	bool waited = *mark_of(view->self) && mark_of(view->self)[WAITS_AT] == '1';
	u64 following = followers();
	char position[MARK_SIZE];

	return helper_call(service, following ? "hold" : "position", NULL, position) &&
	       scores_write(service, view->self, PRIMARY_SCORE) &&
	       replica_current_set(service, all_nodes() & ~view->self & ~following, false) &&
	       replica_current_set(service, waited ? following : 0, true) &&
	       (following || helper_call(service, "release", NULL, NULL)) &&
	       mark_advance(service, following, position);
}

static u64 lead(const struct service *service)
{
	static char term[TERM_LENGTH + 1];
	static u64 marked_ns, retry_ns;
	u64 following = followers(), due_ns = marked_ns;

	transient_drop(service);
	if (strncmp(term, mark_of(view->self), TERM_LENGTH))
		due_ns = 0;
	else if (view->running & ~view->self & ~following)
		due_ns += PATIENCE_NS;
	else if (!(following & ~scored_replicas(service)))
		due_ns += ROUND_NS;
	if (due_ns < retry_ns)
		due_ns = retry_ns;
	if (base_clock_ns() < due_ns)
		return due_ns;
	if (!round_run(service))
		return retry_ns = base_clock_ns() + RETRY_NS;
	base_str_print(term, sizeof(term), "%.*s", TERM_LENGTH, mark_of(view->self));
	marked_ns = base_clock_ns();
	return retry_ns = marked_ns + RETRY_NS / 10;
}

static u64 follow(const struct service *service)
{
	u64 primary = view->promoted & ~view->self;
	char mark[MARK_SIZE];

	if (!primary)
		return SERVICE_NEVER;
	base_str_print(mark, sizeof(mark), "%s", mark_of(primary));
	/* A primary of release 0.6 keeps no scores, so they would grow old. */
	if (!*mark && view->primary)
		scores_write(service, all_nodes(), CONF_NO_SCORE);
	if (!*mark)
		return SERVICE_NEVER;
	if (view->primary)
		transient_drop(service);
	if (!strcmp(mark, mark_of(view->self)) ||
	    (helper_call(service, "reached", mark + POSITION_AT, NULL) && mark_set(service, mark)))
		return SERVICE_NEVER;
	return base_clock_ns() + RETRY_NS;
}

u64 replica_current_attend(const struct service *service)
{
	if (!applies(service) || !view->fresh || replica_role.failed)
		return SERVICE_NEVER;
	if (replica_role.role == CONF_REPLICA_PRIMARY)
		return lead(service);
	return replica_role.role == CONF_REPLICA_REPLICA ? follow(service) : SERVICE_NEVER;
}
