// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_wait.h"

#include <conf/conf_lun.h>

#include <stdio.h>
#include <stdlib.h>

#include "cmcld_admin.h"
#include "cmcld_catchup.h"
#include "cmcld_conflict.h"
#include "cmcld_health.h"
#include "cmcld_join.h"
#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_nodes.h"
#include "cmcld_outage.h"

#define PROGRESS_NS	BASE_NS_PER_S
/*
 * What is soon over needs no line, unless it is always something else; what lasts has one
 * again, ever more rarely.
 */
#define LASTS_NS	(3 * BASE_NS_PER_S)
#define SILENCE_NS	(10 * BASE_NS_PER_S)
#define AGAIN_NS	(60 * BASE_NS_PER_S)
#define AGAIN_NS_MAX	(60 * AGAIN_NS)

struct cmcld_waiting {
	char what[sizeof(((struct cmcld_wait *)NULL)->what)];	/* as it was */
	u64 told_ns;			/* the last line, or the first word to wait for */
	u64 tell_ns;			/* the next line */
	u64 progress_ns;		/* the next word to who waits for a cluster */
	u64 again_ns;
};

/* ---- whom a formation waits for ---- */

/* "n1, n2": the IDs' names. Return: false when they do not fit. */
static bool names_print(const struct cmcld *cmcld, const u16 *id, u16 count, const char *between,
			char *text, size_t size)
{
	size_t used = 0;
	u16 i;

	for (i = 0; i < count && used < size; i++)
		used += (size_t)snprintf(text + used, size - used, "%s%s", i ? between : "",
					 cmcld_node_name(cmcld, id[i]));
	return used < size;
}

static void minority_print(const struct cmcld *cmcld, const struct member_awaited *awaited,
			   char *text, size_t size)
{
	const char *arbiter = "";
	char up[96] = "", off[160] = "";
	bool fit = names_print(cmcld, awaited->present, awaited->present_count, " -n ", up,
			       sizeof(up)) &&
		   names_print(cmcld, awaited->node, awaited->count, " --powered-off ", off,
			       sizeof(off));

	if (cmcld->conf->cluster.qs.host && cmcld->qs.state != NET_QS_UP)
		arbiter = ", or the quorum server";
	else if (conf_has_lock_lun(cmcld->conf) && cmcld->qs.state == NET_QS_DOWN)
		arbiter = ", or bring the lock LUN back";
	base_str_print(text, size, "start more nodes%s: the nodes that are up are not a majority "
		       "of the last members, and might form a second cluster. If the others are "
		       "up, check the network and the routes to them. Only if they are powered "
		       "off: tocsin start --cluster -n %s --powered-off %s", arbiter,
		       fit ? up : "NODE...", fit ? off : "NODE...");
}

/* An awaited node that is certainly not powered off, or NULL. */
static const char *connected_node(struct cmcld *cmcld, const struct member_awaited *awaited)
{
	for (u16 i = 0; i < awaited->count; i++)
		if (cmcld_nodes_has_session(cmcld, awaited->node[i]))
			return cmcld_node_name(cmcld, awaited->node[i]);
	return NULL;
}

static void remedy_print(struct cmcld *cmcld, const struct member_awaited *awaited,
			 char *text, size_t size)
{
	char names[sizeof(((struct cmcld_wait *)NULL)->remedy) - 64] = "";
	const char *connected = connected_node(cmcld, awaited);

	if (awaited->first)
		base_str_print(text, size, "the first start of a cluster needs all its nodes");
	else if (!awaited->enough && connected)
		base_str_print(text, size, "%s answers by TCP, but does not take part. Check that "
			       "the firewalls pass the heartbeats (UDP), and what tocsin status "
			       "says on that node", connected);
	else if (!awaited->enough)
		minority_print(cmcld, awaited, text, size);
	else if (names_print(cmcld, awaited->present, awaited->present_count, " -n ", names,
			     sizeof(names)))
		base_str_print(text, size, "to start without the missing nodes: tocsin start "
			       "--cluster -n %s", names);
	else
		base_str_print(text, size, "to start without the missing nodes: tocsin start "
			       "--cluster, with -n for each node that is up");
}

static void awaited_print(struct cmcld *cmcld, const struct member_awaited *awaited,
			  struct cmcld_wait *wait)
{
	char names[sizeof(wait->what) - 32] = "";

	names_print(cmcld, awaited->node, awaited->count, ", ", names, sizeof(names));
	base_str_print(wait->what, sizeof(wait->what), "node%s %s", awaited->count > 1 ? "s" : "",
		       names);
	remedy_print(cmcld, awaited, wait->remedy, sizeof(wait->remedy));
	if (awaited->enough && awaited->until_ns > base_clock_ns())
		wait->until_ns = awaited->until_ns;
}

/* ---- all of it ---- */

static void wait_fill(struct cmcld *cmcld, struct cmcld_wait *wait)
{
	struct member_awaited awaited;

	if (cmcld_member_left(cmcld) || cmcld_member_view(cmcld) ||
	    cmcld_nodes_waits(cmcld, wait) || cmcld_health_waits(cmcld, wait) ||
	    cmcld_catchup_waits(cmcld, wait) || cmcld_join_waits(cmcld, wait) ||
	    cmcld_conflict_waits(cmcld, wait) || cmcld_outage_waits(cmcld, wait))
		return;
	if (cmcld_member_awaits(cmcld, &awaited)) {
		awaited_print(cmcld, &awaited, wait);
	} else if (cmcld_member_phase(cmcld) == MEMBER_PHASE_SEARCHING &&
		   !cmcld->config->options.autostart) {
		base_str_print(wait->what, sizeof(wait->what), "a running cluster to join");
		base_str_print(wait->remedy, sizeof(wait->remedy), "to start one: tocsin start "
			       "--cluster");
	}
}

static void tell(struct cmcld *cmcld, const struct cmcld_wait *wait, u64 now_ns)
{
	char text[sizeof(*wait) + 64], until[48] = "";

	if (wait->until_ns > now_ns)
		base_str_print(until, sizeof(until), ", for at most %llu s",
			       (unsigned long long)((wait->until_ns - now_ns) / BASE_NS_PER_S + 1));
	base_str_print(text, sizeof(text), "Waiting for %s%s%s%s", wait->what, until,
		       *wait->remedy ? "; " : "", wait->remedy);
	if (now_ns >= cmcld->waiting->progress_ns) {
		cmcld_admin_report(cmcld, MEMBER_REASON_FORMING, text);
		cmcld->waiting->progress_ns = now_ns + PROGRESS_NS;
	}
	/* The refusal of the session is in the log already. */
	if (now_ns < cmcld->waiting->tell_ns || wait->needs_upgrade)
		return;
	cmcld_log(LOG_NOTICE, "%s", text);
	cmcld->waiting->told_ns = now_ns;
	cmcld->waiting->tell_ns = now_ns + cmcld->waiting->again_ns;
	if (cmcld->waiting->again_ns < AGAIN_NS_MAX)
		cmcld->waiting->again_ns *= 2;
}

void cmcld_wait_look(struct cmcld *cmcld, struct cmcld_wait *wait)
{
	struct cmcld_waiting *waiting = cmcld->waiting;
	u64 now_ns = base_clock_ns();

	wait_fill(cmcld, wait);
	if (strcmp(waiting->what, wait->what)) {
		if (!*waiting->what)
			waiting->told_ns = now_ns;
		waiting->tell_ns = now_ns + LASTS_NS;
		if (waiting->tell_ns > waiting->told_ns + SILENCE_NS)
			waiting->tell_ns = waiting->told_ns + SILENCE_NS;
		memcpy(waiting->what, wait->what, sizeof(waiting->what));
		waiting->again_ns = AGAIN_NS;
	}
	if (*wait->what)
		tell(cmcld, wait, now_ns);
}

int cmcld_wait_create(struct cmcld *cmcld)
{
	cmcld->waiting = calloc(1, sizeof(*cmcld->waiting));
	return cmcld->waiting ? 0 : -ENOMEM;
}

void cmcld_wait_destroy(struct cmcld *cmcld)
{
	free(cmcld->waiting);
	cmcld->waiting = NULL;
}
