// SPDX-License-Identifier: GPL-2.0-or-later
#include "pkg_obstacle.h"
#include <pkg/base/pkg_lookup.h>
#include <pkg/base/pkg_table.h>
#include <pkg/place/pkg_after.h>
#include <pkg/place/pkg_answers.h>
#include <pkg/place/pkg_depend.h>
#include <pkg/place/pkg_place.h>

/* closeness() leaves room between the results for the exceptions. */
#define RANK(result)	(8 * (int)(result))

static bool is_free(const struct pkg_obstacle *found)
{
	return found->result == PKG_E_NODE_UNABLE &&
	       (found->other == PKG_LACK_NOTHING || found->other == PKG_LACK_PROBES);
}

/* For each obstacle on a node: how close the package is to running there. */
static int closeness(const struct pkg *pkg, u16 package, const struct pkg_status *status,
		     const struct pkg_obstacle *found)
{
	if (found->result == PKG_E_NODE_UNABLE)
		return RANK(PKG_RESULTS) + 2 * is_free(found);
	if (found->result == PKG_E_STANDBY)
		return RANK(PKG_E_DEPENDENCY) + 2;
	/* Any member with the data is closer; after that, one that could go on without them. */
	if (found->result == PKG_E_DATA)
		return RANK(PKG_E_NODE_DOWN) + 1 + (PKG_DATA_LACK(found->other) >= PKG_DATA_DOUBT);
	if (found->result != PKG_E_SWITCHING)
		return RANK(found->result);
	if (pkg_depend_missing(pkg, package, found->node) != PKG_NOBODY)
		return RANK(PKG_E_SWITCHING) + found->other;
	/* It is disabled on the very node that has what it needs. */
	if (found->other == PKG_UNTIL_RETRY)
		return RANK(PKG_RESULTS) + 1;
	return RANK(PKG_E_DEPENDENCY) + 2 + found->other -
	       pkg_bit_get(status->barred, (u16)(found->node - 1));
}

static struct pkg_obstacle obstacle_on(const struct pkg *pkg, const struct pkg_slot *slot,
				       const struct pkg_status *status, u16 node)
{
	const struct pkg_settings *settings = &pkg->settings[slot->index];
	struct pkg_obstacle own = pkg_place_seen(pkg, (u16)(slot - pkg->slot), settings,
						 &slot->record, node), found;

	if (own.result == PKG_E_SWITCHING)
		own.other = pkg_outlook_until(status, node);
	if (own.result == PKG_E_NODE_DOWN || own.result == PKG_E_SWITCHING ||
	    own.result == PKG_E_STANDBY || own.result == PKG_E_DATA)
		return own;
	/* A repair of the node would not help while one of these is in the way. */
	found = pkg_depend_check(pkg, slot->index, node);
	if (found.result == PKG_DONE)
		found.result = pkg_primary_check(pkg, settings, node);
	if (found.result == PKG_DONE && pkg_place_off_site(pkg, settings, &slot->record, node))
		found.result = PKG_E_SITE;
	if (found.result != PKG_DONE)
		return found;
	if (own.result != PKG_DONE)
		return own;
	return (struct pkg_obstacle){ PKG_E_NODE_UNABLE, node,
		pkg_answers_missing(pkg, slot->index) ? PKG_LACK_PROBES : PKG_LACK_NOTHING };
}

bool pkg_obstacle_everywhere(const struct pkg *pkg, const struct pkg_edge *edge)
{
	struct pkg_edge anywhere = *edge;

	anywhere.location = CONF_ANY_NODE;
	return !edge->down && !pkg_depend_met(pkg, &anywhere, 0);
}

/* start_after matters only when nothing else is in the way. */
static struct pkg_obstacle with_order(const struct pkg *pkg, const struct pkg_slot *slot,
				      struct pkg_obstacle found)
{
	u16 awaited = !is_free(&found) ? PKG_NOBODY :
		      pkg_after_awaited(pkg, slot->index, slot->record.target ?: found.node);

	return awaited == PKG_NOBODY ? found : (struct pkg_obstacle){ PKG_E_AFTER, 0, awaited };
}

struct pkg_obstacle pkg_obstacle_find(const struct pkg *pkg, const struct pkg_slot *slot,
				      const struct pkg_status *status)
{
	const struct pkg_settings *settings = &pkg->settings[slot->index];
	struct pkg_obstacle best = { 0 };

	if (pkg->attributes_closed && (settings->attributes || settings->replicas))
		return (struct pkg_obstacle){ PKG_E_ATTRIBUTES, pkg->attributes_awaited,
					      PKG_NOBODY };
	if (slot->record.instance)
		return with_order(pkg, slot, obstacle_on(pkg, slot, status, slot->record.home));
	pkg_for_each_edge(edge, settings)
		if (pkg_obstacle_everywhere(pkg, edge))
			return (struct pkg_obstacle){ PKG_E_DEPENDENCY, 0, edge->to };
	for (u16 i = 0; i < settings->node_count && !is_free(&best); i++) {
		struct pkg_obstacle found = obstacle_on(pkg, slot, status, settings->node[i]);

		if (closeness(pkg, slot->index, status, &found) >
		    closeness(pkg, slot->index, status, &best))
			best = found;
	}
	return with_order(pkg, slot, best);
}

enum pkg_until pkg_outlook_until(const struct pkg_status *status, u16 node)
{
	u16 bit = (u16)(node - 1);

	if (pkg_bit_get(status->retried, bit))
		return PKG_UNTIL_RETRY;
	if (status->may_retry && !pkg_bit_get(status->barred, bit))
		return PKG_UNTIL_OPEN;
	return pkg_bit_get(status->expiring, bit) ? PKG_UNTIL_TIMEOUT : PKG_UNTIL_COMMAND;
}

enum pkg_next pkg_outlook_next(const struct pkg_status *status)
{
	const struct pkg_obstacle *waits = &status->waits;

	if (status->node || waits->result == PKG_DONE)
		return PKG_NEXT_NOTHING;
	if (is_free(waits))
		return PKG_NEXT_START;
	if (waits->result == PKG_E_SWITCHING)
		return waits->other == PKG_UNTIL_RETRY ? PKG_NEXT_RETRY :
		       waits->other == PKG_UNTIL_TIMEOUT ? PKG_NEXT_TIMEOUT : PKG_NEXT_COMMAND;
	if (waits->result == PKG_E_STANDBY || waits->result == PKG_E_SITE ||
	    waits->result == PKG_E_HALTING)
		return PKG_NEXT_COMMAND;
	return PKG_NEXT_WAIT;
}
