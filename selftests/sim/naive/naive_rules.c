// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules, as literally as possible: try it on a copy, count everything again each time. */
#include "naive.h"

static bool is_up(enum tie tie)
{
	return tie == UP_SAME || tie == UP_ANY || tie == UP_DIFFERENT;
}

bool naive_needs(const struct setup *c, int p, int q)
{
	each_package(between, c)
		if (is_up(c->tie[p][between]) && (between == q || naive_needs(c, between, q)))
			return true;
	return false;
}

bool naive_outranks(const struct setup *c, int p, int q)
{
	return c->priority[p] && (!c->priority[q] || c->priority[p] < c->priority[q]);
}

bool naive_tie_holds(enum tie tie, int node, int other)
{
	switch (tie) {
	case UP_SAME:
		return other == node;
	case UP_ANY:
		return other;
	case UP_DIFFERENT:
		return other && other != node;
	case DOWN_SAME:
		return other != node;
	case DOWN_ALL:
		return !other;
	default:
		return true;
	}
}

static int depth(const struct setup *c, int p)
{
	int most = 0;

	each_package(q, c) {
		int own = is_up(c->tie[p][q]) ? 1 + depth(c, q) : 0;

		most = own > most ? own : most;
	}
	return most;
}

static bool has_wishes(const struct setup *c, int p)
{
	each_package(q, c)
		if (c->wish[p][q])
			return true;
	return false;
}

/* One round of turns. */
struct round {
	const struct setup *c;
	const struct state *s;
	int order[PACKAGES];
	struct places plan, first;
};

static void sort_turns(struct round *r)
{
	int key[PACKAGES] = { 0 };

	each_package(p, r->c)
		key[p] = (r->c->priority[p] ? r->c->priority[p] : 9999) * 1000 +
			 depth(r->c, p) * 100 + has_wishes(r->c, p) * 10 + p;
	each_package(p, r->c) {
		int before = 0;

		each_package(q, r->c)
			before += key[q] < key[p];
		r->order[before] = p;
	}
}

static bool listed(const struct setup *c, int p, int node)
{
	return c->list[p][0] == node || c->list[p][1] == node || c->list[p][2] == node;
}

static bool able(const struct setup *c, const struct state *s, int p, int node)
{
	return listed(c, p, node) && s->up[node] && !s->disabled[p][node] && !s->unfit[p][node];
}

static bool in_site(const struct round *r, int p, int node)
{
	return r->c->site[node] == r->c->site[r->s->last[p] ? r->s->last[p] : r->c->list[p][0]];
}

static bool may_start(const struct round *r, int p, int node)
{
	return r->s->auto_run[p] && able(r->c, r->s, p, node) &&
	       (r->c->policy[p] != SITE_MANUAL || in_site(r, p, node));
}

/* @actor halts @victim and all that need it, if it outranks every one of them. */
static bool evict(const struct setup *c, struct places *t, int actor, int victim)
{
	struct places after = *t;

	each_package(q, c) {
		if (!t->at[q] || (q != victim && !naive_needs(c, q, victim)))
			continue;
		if (!naive_outranks(c, actor, q) && !(q == actor && q == victim))
			return false;
		after.at[q] = 0;
	}
	*t = after;
	return true;
}

static bool overfull(const struct round *r, const struct places *t, int node)
{
	int sum = 0;

	each_package(q, r->c)
		if (t->at[q] == node || r->s->stuck[q] == node)
			sum += r->c->weight[q];
	return r->c->capacity[node] && sum > r->c->capacity[node];
}

static void take_along(const struct setup *c, int actor, int p, bool *group)
{
	group[p] = true;
	each_package(q, c)
		if (c->tie[p][q] == UP_SAME && naive_outranks(c, actor, q))
			take_along(c, actor, q, group);
}

static bool ties_hold(const struct round *r, struct places *t, int actor, int p, bool force)
{
	each_package(q, r->c) {
		enum tie tie = r->c->tie[p][q];

		if (!is_up(tie) && !naive_tie_holds(tie, t->at[p], r->s->stuck[q]))
			return false;
		if (naive_tie_holds(tie, t->at[p], t->at[q]))
			continue;
		if (is_up(tie) || !force || q == actor || !evict(r->c, t, actor, q))
			return false;
	}
	return true;
}

/* The last step for @p and its @group, which have left their other nodes in @t. */
static bool arrive(struct round *r, struct places t, int p, const bool *group, int node, bool force)
{
	const struct setup *c = r->c;

	each_package(q, c)
		if (group[q])
			t.at[q] = node;
	each_package(q, c)
		if (group[q] && !ties_hold(r, &t, p, q, force))
			return false;
	for (int i = c->packages - 1; force && i >= 0; i--) {
		int q = r->order[i];

		if (q != p && t.at[q] == node && c->weight[q] && overfull(r, &t, node))
			evict(c, &t, p, q);
	}
	if (overfull(r, &t, node))
		return false;
	r->plan = t;
	return true;
}

static bool put(struct round *r, int p, int node, bool force)
{
	bool group[PACKAGES] = { false };
	const struct setup *c = r->c;
	struct places t = r->plan;

	take_along(c, p, p, group);
	if (t.at[p] && !evict(c, &t, p, p))
		return false;
	each_package(q, c) {
		if (!group[q] || q == p || t.at[q] == node)
			continue;
		if (!may_start(r, q, node) || (t.at[q] && !(force && evict(c, &t, p, q))))
			return false;
	}
	return arrive(r, t, p, group, node, force);
}

static bool is_on(const struct round *r, int q, int node)
{
	return r->plan.at[q] == node || r->s->stuck[q] == node;
}

static int clashes(const struct round *r, int p, int node)
{
	int count = 0;

	each_package(q, r->c)
		if (is_on(r, q, node))
			count += (r->c->wish[p][q] == AWAY) + (r->c->wish[q][p] == AWAY);
	return count;
}

static bool unready(const struct round *r, int p, int node)
{
	return r->c->unready[p][node] && r->s->runs.at[p] != node;
}

/* For @p, or for one that needs it there; with @needed also for one that it needs there. */
static bool party_unready(const struct round *r, int p, int node, bool needed)
{
	if (r->s->runs.at[p] == node)
		return false;
	each_package(q, r->c)
		if ((r->c->tie[q][p] == UP_SAME && r->s->auto_run[q] &&
		     party_unready(r, q, node, false)) ||
		    (r->c->tie[p][q] == UP_SAME && needed && party_unready(r, q, node, true)))
			return true;
	return unready(r, p, node);
}

/* A digit each: not ready, another site, packages that it misses, clashes, packages. */
static int cost(const struct round *r, int p, int node)
{
	int sum = has_wishes(r->c, p) ? 10 * clashes(r, p, node) : 0;

	if (r->c->policy[p] == SITE || r->c->policy[p] == SITE_MANUAL)
		sum += 1000 * !in_site(r, p, node);
	each_package(q, r->c) {
		sum += 100 * (r->c->wish[p][q] == WITH && !is_on(r, q, node));
		sum += r->c->policy[p] == FEWEST && is_on(r, q, node);
	}
	return sum + 10000 * (unready(r, p, node) + party_unready(r, p, node, true));
}

static void peers_collect(const struct round *r, int actor, int p, bool *group)
{
	const struct setup *c = r->c;

	group[p] = true;
	each_package(q, c)
		if (!group[q] && !naive_outranks(c, q, actor) &&
		    (c->tie[p][q] == UP_SAME ||
		     (c->tie[q][p] == UP_SAME && r->plan.at[q] && !naive_outranks(c, actor, q))))
			peers_collect(r, actor, q, group);
}

static bool is_trapped(const struct round *r, const bool *group)
{
	each_package(p, r->c) {
		each_package(q, r->c) {
			int node = r->plan.at[q];

			if (group[p] && group[q] && !r->plan.at[p] && node &&
			    !may_start(r, p, node) &&
			    (!listed(r->c, p, node) || r->s->unfit[p][node] || unready(r, p, node)))
				return true;
		}
	}
	return false;
}

/* Does @q let @p of the @group move to @node? */
static bool lets_go(const struct round *r, int actor, const bool *group, int p, int q, int node)
{
	const struct setup *c = r->c;
	int at = r->plan.at[q];

	if (group[q] && (c->tie[p][q] >= DOWN_SAME || c->tie[p][q] == UP_DIFFERENT))
		return false;
	if (c->tie[p][q] == UP_ANY && !at)
		return false;
	if (!is_up(c->tie[q][p]) || !at || naive_outranks(c, actor, q))
		return true;
	return !naive_outranks(c, q, actor) &&
	       (c->tie[q][p] == UP_SAME ||
		(may_start(r, q, at) && naive_tie_holds(c->tie[q][p], at, node)));
}

/* @p takes packages of its own priority away from a node that is unfit for it. */
static bool escape(struct round *r, int p, int node, bool force)
{
	bool group[PACKAGES] = { false };
	const struct setup *c = r->c;
	struct places t = r->plan;

	peers_collect(r, p, p, group);
	if (!is_trapped(r, group))
		return false;
	each_package(q, c) {
		if (!group[q])
			continue;
		if ((t.at[q] != node && !may_start(r, q, node)) ||
		    (r->first.at[q] && !r->s->calm ? r->first.at[q] != node : unready(r, q, node)))
			return false;
		each_package(other, c)
			if (!lets_go(r, p, group, q, other, node))
				return false;
		t.at[q] = 0;
	}
	each_package(q, c)
		each_package(other, c)
			if (group[q] && is_up(c->tie[other][q]) && t.at[other] &&
			    naive_outranks(c, p, other) && !evict(c, &t, p, other))
				return false;
	return arrive(r, t, p, group, node, force);
}

/* Tries its nodes, best first, up to @home. */
static void try_best(struct round *r, int p, int home, bool force,
		     bool (*try)(struct round *r, int p, int node, bool force))
{
	bool tried[NODES + 1] = { false };

	for (;;) {
		int best = 0;

		for (const int *node = r->c->list[p]; *node; node++)
			if (!tried[*node] && (!best || cost(r, p, *node) < cost(r, p, best)))
				best = *node;
		if (!best || best == home || (may_start(r, p, best) && try(r, p, best, force)))
			return;
		tried[best] = true;
	}
}

static void put_best(struct round *r, int p, int home, bool force)
{
	try_best(r, p, home, force, put);
}

/* @p leaves one that it avoids, if it alone moves and has fewer clashes where a start takes it. */
static void part(struct round *r, int p, const struct places *first)
{
	const struct setup *c = r->c;
	int here = r->plan.at[p], runs = r->s->runs.at[p];
	struct round t = *r;
	bool avoids = false;

	if (!here || (runs && first->at[p] != here))
		return;
	each_package(q, c) {
		bool related = c->wish[p][q] || c->wish[q][p] == AWAY;

		if ((is_up(c->tie[q][p]) && r->plan.at[q]) ||
		    (runs && related && r->plan.at[q] != r->s->runs.at[q]))
			return;
		avoids |= c->wish[p][q] == AWAY && is_on(r, q, here);
	}
	if (!avoids)
		return;
	t.plan.at[p] = 0;
	put_best(&t, p, here, false);
	if (t.plan.at[p] && clashes(&t, p, t.plan.at[p]) < clashes(&t, p, here))
		*r = t;
}

/* What goes on running if only the packages that are at @goal already may. */
static struct places survivors(const struct setup *c, struct places runs, struct places goal)
{
	struct places left = runs;

	each_package(q, c) {
		if (runs.at[q] && runs.at[q] == goal.at[q])
			continue;
		each_package(p, c)
			if (left.at[p] && (p == q || naive_needs(c, p, q)))
				left.at[p] = 0;
	}
	return left;
}

struct places naive_plan(const struct setup *c, const struct state *s)
{
	const struct places first = survivors(c, s->runs, s->runs);
	struct round r = { .c = c, .s = s, .plan = first, .first = first };

	sort_turns(&r);
	each_package(i, c) {
		int p = r.order[i];
		bool back = c->failback[p] && c->policy[p] != FEWEST;

		if (r.plan.at[p]) {
			if (back && r.plan.at[p] == s->runs.at[p])
				put_best(&r, p, r.plan.at[p], true);
			continue;
		}
		if (first.at[p])
			put(&r, p, first.at[p], false);
		if (!r.plan.at[p] && !back)
			put_best(&r, p, 0, false);
		if (!r.plan.at[p])
			put_best(&r, p, 0, true);
		for (int force = 0; force <= 1 && !r.plan.at[p]; force++)
			try_best(&r, p, 0, force, escape);
	}
	for (int i = c->packages - 1; i >= 0; i--)
		part(&r, r.order[i], &first);
	return r.plan;
}

bool naive_go(const struct setup *c, struct state *s, struct places goal)
{
	struct places left = survivors(c, s->runs, goal);
	bool changed = false;

	each_package(p, c) {
		changed |= left.at[p] != s->runs.at[p] || left.at[p] != goal.at[p];
		if (goal.at[p] && !left.at[p]) {
			s->starts[p]++;
			s->last[p] = goal.at[p];
		}
	}
	s->runs = goal;
	return changed;
}

bool naive_settle(const struct setup *c, struct state *s)
{
	for (int i = 0; i < 20; i++) {
		bool changed = naive_go(c, s, naive_plan(c, s));

		if (changed)
			continue;
		s->calm = true;
		changed = naive_go(c, s, naive_plan(c, s));
		s->calm = false;
		if (!changed)
			return true;
	}
	return false;
}

void naive_lose(const struct setup *c, struct state *s, int node)
{
	s->up[node] = false;
	each_package(p, c) {
		if (s->runs.at[p] == node)
			s->runs.at[p] = 0;
		if (s->stuck[p] == node)
			s->stuck[p] = 0;
		s->unfit[p][node] = false;
	}
}

/* @p has to leave @node even without a reset: it is @culprit, or needs that package. */
static bool goes_anyway(const struct setup *c, int p, int culprit, bool culprit_placed)
{
	each_package(q, c)
		if (is_up(c->tie[p][q]) && (c->tie[p][q] == UP_SAME || !culprit_placed) &&
		    goes_anyway(c, q, culprit, culprit_placed))
			return true;
	return p == culprit;
}

/* A package that the reset brings back has a higher priority than @p. */
static bool outweighed(const struct setup *c, int p, int culprit, struct places without)
{
	each_package(q, c)
		if ((q == culprit || naive_needs(c, q, culprit)) && without.at[q] &&
		    naive_outranks(c, q, p))
			return true;
	return false;
}

/* The quorum needs it, or a package that runs there would run nowhere without it. */
static bool indispensable(const struct setup *c, const struct state *s, int culprit, int node)
{
	struct places with = naive_plan(c, s), without;
	struct state t = *s;

	if (s->up[1] + s->up[2] + s->up[3] <= (c->quorum_server ? 1 : 2))
		return true;
	each_package(p, c)
		t.auto_run[p] |= t.runs.at[p] == node;
	naive_lose(c, &t, node);
	without = naive_plan(c, &t);
	each_package(p, c)
		if (c->list[p][1] && with.at[p] && (with.at[p] == node || s->runs.at[p] == node) &&
		    !without.at[p] && !goes_anyway(c, p, culprit, without.at[culprit]) &&
		    !outweighed(c, p, culprit, without))
			return true;
	return false;
}

bool naive_fault(const struct setup *c, struct state *s, int p, int node, enum fault fault)
{
	bool fail_fast = fault == SERVICE ? c->service_fail_fast[p] :
			 c->node_fail_fast[p] && fault != RUN_1 && fault != HALT_1;
	bool reset = fail_fast && !indispensable(c, s, p, node);

	s->runs.at[p] = 0;
	if (fault == SUBNET || fault == RESOURCE)
		s->unfit[p][node] = true;
	else if (fault == SERVICE || fault == RUN_2 || reset || (fault == RUN_TIMEOUT && fail_fast))
		s->disabled[p][node] = true;
	else
		s->auto_run[p] = false;
	if ((fault == HALT_1 || fault == HALT_TIMEOUT) && !reset)
		s->stuck[p] = node;
	return reset;
}
