/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Short stories in the world of pkg_world.h, for tests that look at what the library says and
 * sends, and not only at where packages end up.  The packages are called a, b, c and d.
 */
#ifndef PKG_STORY_H
#define PKG_STORY_H

#include <ctype.h>

#include <conf/base/conf_tag.h>
#include <pkg/pkg_detach.h>

#include "pkg_world_setup.h"

#define STORY_TYPES	32
/* Longer than any wait for a lost node. */
#define TAKEOVER_MS	2500

enum { A, B, C, D };

/* What all nodes have done since the last story_forget(). */
static struct story {
	u32 actions[STORY_TYPES], messages[STORY_TYPES];
	struct pkg_action last[STORY_TYPES];
	char progress[512];		/* such as "a1 " for package a, starting on node 1 */
	u32 lose[STORY_TYPES];		/* so many messages of each type are still to be lost */
	u64 id;				/* of the last request */
} story;

#define answer			(story.last[PKG_RESULT])
#define assert_places(text)	assert_string_equal(places(), text)

#define assert_answer(about, where) do {		\
	assert_int_equal(answer.package, about);	\
	assert_int_equal(answer.node, where);		\
} while (0)

/* The arguments after @what are designated initializers of pkg_event.admin. */
#define request(at, what, ...) \
	story_request(at, (struct pkg_event){ PKG_ADMIN, \
					      .admin = { .op = PKG_OP_##what, __VA_ARGS__ } })
#define assert_command(result, at, what, ...) \
	assert_int_equal((request(at, what, __VA_ARGS__), result_awaited()), PKG_##result)

WORLD void story_forget(void)
{
	memset(story.actions, 0, sizeof(story.actions));
	memset(story.messages, 0, sizeof(story.messages));
	story.progress[0] = '\0';
}

WORLD void story_watch(u16 node, const struct pkg_action *action)
{
	size_t used = strlen(story.progress);
	struct pkg_message message;

	story.actions[action->type]++;
	if (action->type != PKG_RESULT || action->id == story.id)
		story.last[action->type] = *action;
	if (action->type == PKG_PROGRESS && action->state == PKG_STARTING)
		snprintf(story.progress + used, sizeof(story.progress) - used, "%c%u ",
			 'a' + action->package, action->node);
	if (action->type != PKG_SEND)
		return;
	assert_in_range(action->node, 1, w.nodes);
	assert_true(pkg_message_decode(&message, action->data, action->length));
	story.messages[message.type]++;
	w.lose_percent = story.lose[message.type] ? 100 : 0;
	story.lose[message.type] -= !!story.lose[message.type];
}

/* @packages: such as "Ab", where a capital letter is a multi-node package. */
WORLD void story_begin(u16 nodes, const char *packages)
{
	world_begin(nodes, 1);
	memset(&story, 0, sizeof(story));
	w.watch = story_watch;
	nodes_configure();
	for (; *packages; packages++)
		package_add((char[]){ tolower(*packages), 0 })->type =
			isupper(*packages) ? CONF_MULTI_NODE : CONF_FAILOVER;
}

WORLD void story_form(u16 nodes, const char *packages)
{
	story_begin(nodes, packages);
	world_form();
}

WORLD void wait_ms(u64 ms)
{
	world_run(ms * MS);
}

/* The packages are no longer new: they have been up for some seconds. */
WORLD void story_age(void)
{
	world_skip(4000 * MS);
	wait_ms(50);
}

WORLD void nodes_set(u16 package, const char *nodes)
{
	struct conf_package *own = &conf->package[package];

	for (own->node_count = 0; *nodes; nodes++)
		own->node[own->node_count++].id = *nodes - '0';
}

WORLD void edge_add(u16 from, u16 to, enum conf_location location, bool down)
{
	struct conf_package_placement *own = &conf->package[from].placement;

	own->dependency[own->dependency_count++] = (struct conf_dependency){
		.package = to, .location = (u8)location, .down = down };
}

WORLD void needs(u16 from, u16 to, enum conf_location location)
{
	edge_add(from, to, location, false);
}

WORLD void excludes(u16 a, u16 b, enum conf_location location)
{
	edge_add(a, b, location, true);
	edge_add(b, a, location, true);
}

WORLD void avoids(u16 package, u16 other)
{
	struct conf_package_placement *own = &conf->package[package].placement;

	own->preference[own->preference_count++] = (struct conf_preference){
		.package = other, .away = true };
}

/* Each node has this much of the second capacity, and the first one has no weights. */
WORLD void capacity_set(u32 amount, const char *weights)
{
	conf->cluster.placement.capacities.count = 2;
	for (u16 i = 0; i < w.nodes; i++)
		conf->cluster.node[i].placement.capacity[1] = amount;
	for (u16 p = 0; weights[p]; p++)
		conf->package[p].placement.weight[1] = weights[p] - '0';
}

/* A package has one item at most. */
WORLD void item_set(u16 package, struct conf_item item)
{
	conf->item[package] = item;
	conf->package[package].item_first = package;
	conf->package[package].item_count = 1;
}

WORLD void wake(u16 node)
{
	feed(node, &(struct pkg_event){ .type = PKG_TIMER });
}

WORLD void story_configure(void)
{
	for (u16 n = 1; n <= w.nodes; n++)
		pkg_configure(w.node[n].pkg, conf);
}

/* The nodes that really run each package after a while, such as "123 1 -". */
WORLD const char *places(void)
{
	static char text[PACKAGES * (NODES + 1) + 1];
	char *at = text;

	wait_ms(300);
	for (u16 p = 0; p < conf->package_count; p++) {
		const char *first = at;

		for (u16 n = 1; n <= w.nodes; n++)
			if (w.node[n].truth[p].is == UP)
				*at++ = '0' + n;
		if (at == first)
			*at++ = '-';
		*at++ = ' ';
	}
	at[-1] = '\0';
	return text;
}

WORLD u64 story_request(u16 at, struct pkg_event event)
{
	event.admin.id = ++story.id;
	feed(at, &event);
	return event.admin.id;
}

WORLD void cancel(u16 at, u64 id)
{
	feed(at, &(struct pkg_event){ PKG_ADMIN_CANCEL, .admin.id = id });
}

WORLD enum pkg_result result_awaited(void)
{
	for (u32 ms = 0; ms < 20000 && answer.id != story.id; ms++)
		wait_ms(1);
	assert_int_equal(answer.id, story.id);
	return answer.result;
}

WORLD void node_lose(u16 node)
{
	node_die(node);
	world_notice();
}

WORLD void node_join(u16 node)
{
	node_boot(node);
	world_view(members_now() | 1U << node);
}

/* The halt of the package fails on its node, and nothing recovers from that. */
WORLD void halt_fail(u16 package, u16 node)
{
	struct pkg_event event = { PKG_ADMIN, .admin = {
		.op = PKG_OP_HALT, .package = { 'a' + package }, .node = node } };

	w.halt_outcome[package] = PKG_NO_RESTART;
	story_request(1, event);
	assert_int_equal(result_awaited(), PKG_E_HALT_FAILED);
	wait_ms(20);
}

WORLD void detach_node(u16 node)
{
	pkg_detach_set(w.node[node].pkg, PKG_DETACH_WANTED);
	wake(node);
	wait_ms(100);
}

#endif
