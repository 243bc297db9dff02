// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * usage: tocsin-naive SEED PART PARTS
 *
 * Goes through every way to tie up to four packages to each other (up to renaming), or
 * through one of PARTS shares of them.  Each such cluster is formed and meets EVENTS events;
 * after each, pure/pkg must have done what the naive rules say.  Then the two must make the same
 * plan with every combination of policies.  SEED draws the rest: events, priorities, node lists,
 * weights, sites, preferences, failback and fail-fast.
 */
#include <stdio.h>
#include <stdlib.h>

#include "naive_cluster.h"

#define EVENTS	5

static struct setup c;
static struct state s;
static u64 rng;
static char story[800];
static long graph, clusters, events, plans, rows[FAULTS][2];

int dice(int below)
{
	rng = rng * 6364136223846793005ULL + 1442695040888963407ULL;
	return (int)((rng >> 33) % (u64)below);
}

void mismatch(const char *what)
{
	printf("FAILED %s: graph %ld of %d packages, after: formation%s\n", what, graph, c.packages,
	       story);
	each_node(n)
		printf("node %d: up %d, site %d, capacity %d\n", n, s.up[n], c.site[n],
		       c.capacity[n]);
	each_package(p, &c)
		printf("package %d: ties %d%d%d%d, wishes %d%d%d%d, nodes %d%d%d, policy %d, "
		       "priority %d, weight %d, failback %d, fail-fast %d%d; expected on %d after "
		       "%d starts\n", p, c.tie[p][0], c.tie[p][1], c.tie[p][2], c.tie[p][3],
		       c.wish[p][0], c.wish[p][1], c.wish[p][2], c.wish[p][3], c.list[p][0],
		       c.list[p][1], c.list[p][2], c.policy[p], c.priority[p], c.weight[p],
		       c.failback[p], c.node_fail_fast[p], c.service_fail_fast[p], s.runs.at[p],
		       s.starts[p]);
	exit(1);
}

void core_assert_failed(const char *file, int line, const char *what)
{
	printf("%s:%d\n", file, line);
	mismatch(what);
}

static void note(const char *what, int p, int node)
{
	size_t used = strlen(story);

	snprintf(story + used, sizeof(story) - used, ", %s (p%d, n%d)", what, p, node);
	events++;
}

static void shuffle(int *list, int count, int first)
{
	for (int i = 0; i < count; i++) {
		int k = dice(i + 1);

		list[i] = list[k];
		list[k] = first + i;
	}
}

/* As cmcheckconf demands it. */
static bool priorities_allowed(void)
{
	each_package(p, &c)
		each_package(q, &c)
			each_package(top, &c)
				if ((c.tie[p][q] == UP_ANY || c.tie[p][q] == UP_DIFFERENT) &&
				    naive_outranks(&c, top, q) &&
				    (top == p || naive_needs(&c, top, p)))
					return false;
	return true;
}

static bool is_loose(enum tie tie)
{
	return tie == NO_TIE || tie == UP_ANY;
}

static void draw_wishes(void)
{
	each_package(p, &c)
		each_package(q, &c)
			if (p != q && !c.failback[p] && is_loose(c.tie[p][q]) &&
			    is_loose(c.tie[q][p]))
				c.wish[p][q] = dice(2) ? AWAY : (enum wish)dice(2);
}

static void draw_verdicts(void)
{
	each_node(n) {
		if (!s.up[n])
			continue;
		each_package(p, &c) {
			c.unready[p][n] = !dice(4);
			if (c.unready[p][n])
				note("not ready", p, n);
		}
		cluster_verdicts(n);
		naive_settle(&c, &s);
	}
}

static void draw(int packages)
{
	int name[PACKAGES] = { 0 };
	bool limited = dice(2);
	long digits = graph;

	c = (struct setup){ .packages = packages };
	shuffle(name, packages, 0);
	each_package(p, &c) {
		for (int q = 0; q < p; q++, digits /= TIES) {
			c.tie[name[p]][name[q]] = digits % TIES;
			if (digits % TIES >= DOWN_SAME)
				c.tie[name[q]][name[p]] = digits % TIES;
		}
		shuffle(c.list[p], NODES, 1);
		if (!dice(4))
			c.list[p][NODES - 1] = 0;
		c.policy[p] = dice(POLICIES);
		c.weight[p] = dice(3);
		c.failback[p] = !dice(3);
		c.node_fail_fast[p] = !dice(3);
		c.service_fail_fast[p] = !dice(4);
	}
	each_node(n) {
		c.site[n] = 1 + dice(2);
		c.capacity[n] = limited ? dice(5) : 0;
	}
	if (dice(2))
		draw_wishes();
	c.quorum_server = dice(4);
	do {
		shuffle(c.priority, packages, 1);
		each_package(p, &c)
			c.priority[p] *= dice(3) != 0;
	} while (!priorities_allowed());
}

/* The plan, as far as it gets while a script of @p has not ended. */
static struct places plan_without_successors(const struct state *t, int p)
{
	struct places plan = naive_plan(&c, t);

	each_package(q, &c)
		if (naive_needs(&c, q, p))
			plan.at[q] = 0;
	return plan;
}

/*
 * @p halts, and so do its successors.  Return: false if other packages would move meanwhile;
 * then the result of a second event depends on timing, which the naive rules do not have.
 */
static bool halts_alone(struct state *t, int p)
{
	struct places plan;

	t->runs.at[p] = 0;
	plan = plan_without_successors(t, p);
	plan.at[p] = 0;
	each_package(q, &c)
		if (naive_needs(&c, q, p))
			t->runs.at[q] = 0;
	return !memcmp(&plan, &t->runs, sizeof(plan));
}

/* This is the first half of cmmodpkg -e after a failed halt. Its end lets other packages start. */
static void halt_repeat(int p)
{
	if (!s.stuck[p])
		return;
	note("halt again", p, 0);
	s.stuck[p] = 0;
	cluster_ask(PKG_OP_HALT, p, 0);
	naive_settle(&c, &s);
}

/* A start follows cmmodpkg -e; a halt follows cmhaltpkg, or the failure of a service. */
static void fault(int p, enum fault kind)
{
	static const char *const names[FAULTS] = {
		"service", "run 1", "run 2", "run timeout", "halt 1", "halt timeout", "subnet",
		"resource",
	};
	bool start = kind >= RUN_1 && kind <= RUN_TIMEOUT, reset;
	bool halt = kind == HALT_1 || kind == HALT_TIMEOUT;
	bool user = c.service_fail_fast[p] || dice(2);
	struct state t;
	int node;

	if (start)
		halt_repeat(p);
	t = s;
	if (start && !t.runs.at[p] && !t.auto_run[p]) {
		t.auto_run[p] = true;
		naive_go(&c, &t, plan_without_successors(&t, p));
	} else if (start) {
		return;
	}
	node = t.runs.at[p];
	if (halt && user)
		t.auto_run[p] = false;
	else if (halt)
		t.disabled[p][node] = true;
	if (!node || (halt && !halts_alone(&t, p)))
		return;
	reset = naive_fault(&c, &t, p, node, kind);
	if (reset && !halts_alone(&t, p))
		return;
	if (reset)
		naive_lose(&c, &t, node);
	s = t;
	rows[kind][reset]++;
	note(names[kind], p, node);
	cluster_fault(p, node, kind);
	if (start || (halt && user))
		cluster_ask(start ? PKG_OP_ENABLE : PKG_OP_HALT, p, 0);
	else if (halt)
		cluster_fault(p, node, SERVICE);
}

static void auto_run_set(int p, bool on)
{
	halt_repeat(p);
	s.auto_run[p] = on;
	cluster_ask(on ? PKG_OP_ENABLE : PKG_OP_DISABLE, p, 0);
}

static void event(void)
{
	int p = dice(c.packages), node = 1 + dice(NODES), kind = dice(12);

	if (!s.up[node] && dice(2)) {
		note("join", p, node);
		s.up[node] = true;
		cluster_join(node);
	} else if (s.unfit[p][node]) {
		note("mend", p, node);
		s.unfit[p][node] = false;
		cluster_mend(p, node);
	} else if (s.disabled[p][node]) {
		note("enable", p, node);
		s.disabled[p][node] = false;
		cluster_ask(PKG_OP_ENABLE, p, node);
	} else if (kind == 0 && s.up[node] && s.up[1] + s.up[2] + s.up[3] > 1) {
		note("lose", p, node);
		naive_lose(&c, &s, node);
		cluster_lose(node);
	} else if (kind == 1 || (kind < 6 && !s.auto_run[p])) {
		note("toggle", p, 0);
		auto_run_set(p, !s.auto_run[p]);
	} else if (kind < 4 && s.runs.at[p]) {
		note("halt", p, 0);
		s.auto_run[p] = false;
		s.runs.at[p] = 0;
		cluster_ask(PKG_OP_HALT, p, 0);
	} else {
		fault(p, dice(FAULTS));
	}
}

static void compare(void)
{
	if (!naive_settle(&c, &s))
		mismatch("the rules move packages for ever");
	cluster_compare(&s);
}

static long power(long base, int exponent)
{
	return exponent ? base * power(base, exponent - 1) : 1;
}

static void compare_policies(void)
{
	each_package(p, &c) {
		if (s.auto_run[p])
			continue;
		note("enable", p, 0);
		auto_run_set(p, true);
		compare();
	}
	if (dice(2))
		draw_verdicts();
	each_package(p, &c)
		s.runs.at[p] *= !dice(3);
	for (long i = power(POLICIES, c.packages); i--; plans++) {
		struct places expected, found;
		long digits = i;

		each_package(p, &c) {
			c.policy[p] = digits % POLICIES;
			digits /= POLICIES;
		}
		expected = naive_plan(&c, &s);
		found = cluster_plan(c.policy, s.runs);
		if (memcmp(&expected, &found, sizeof(found)))
			mismatch("the plans differ");
	}
}

static void one_cluster(int packages)
{
	draw(packages);
	s = (struct state){ .auto_run = { true, true, true, true },
			    .up = { false, true, true, true } };
	story[0] = '\0';
	cluster_form(&c);
	compare();
	for (long end = events + EVENTS; events < end; ) {
		event();
		compare();
	}
	compare_policies();
	clusters++;
}

int main(int argc, char **argv)
{
	/* Small graphs are few: they are drawn several times. */
	static const int draws[PACKAGES + 1] = { 0, 500, 500, 50, 1 };
	long part, parts = argc == 4 ? strtol(argv[3], NULL, 10) : 0, number = 0;

	if (parts < 1) {
		fprintf(stderr, "usage: tocsin-naive SEED PART PARTS\n");
		return 2;
	}
	part = strtol(argv[2], NULL, 10);
	rng = strtoull(argv[1], NULL, 10) << 32 | (u64)part;
	for (int n = 1; n <= PACKAGES; n++)
		for (graph = 0; graph < power(TIES, n * (n - 1) / 2); graph++)
			for (int i = 0; i < draws[n]; i++)
				if (number++ % parts == part)
					one_cluster(n);
	for (int kind = 0; kind < FAULTS; kind++)
		if (!rows[kind][0] || (!rows[kind][1] && kind != RUN_1 && kind != HALT_1))
			mismatch("a row of the result table never came up");
	printf("# %ld clusters, %ld events and %ld plans agree\n", clusters, events, plans);
	return 0;
}
