/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the world in pkg_world.h carries out the actions of a node. */
#ifndef PKG_WORLD_ACT_H
#define PKG_WORLD_ACT_H

#include <pkg/base/pkg_private.h>
#include "pkg_world.h"
#include <pkg/base/pkg_flags.h>
#include <pkg/base/pkg_lookup.h>

WORLD void do_start(u16 n, const struct pkg_action *a)
{
	struct truth *truth = &w.node[n].truth[a->package];
	const struct pkg *pkg = w.node[n].pkg;
	const struct pkg_settings *settings = &pkg->settings[a->package];
	struct mail *mail;

	truth->instance = pkg->slot[pkg_slot_here(pkg, settings)].record.instance;
	for (u16 i = 1; i <= w.nodes; i++)
		if (i != n && w.node[i].alive && w.node[i].truth[a->package].is != NOTHING &&
		    !(truth->instance && w.node[i].truth[a->package].instance))
			fail_msg("seed %u: package %u starts on %u while on %u",
				 w.seed, a->package, n, i);
	w.outside[n] &= (u32)~(1ULL << a->package);
	w.node[n].starts[a->package]++;
	w.node[n].prepared_starts += w.node[n].prepared[a->package] == a->run;
	w.node[n].prepared[a->package] = 0;
	truth->remains = truth->is != NOTHING;
	truth->is = COMING;
	truth->run = a->run;
	truth->all = (1U << settings->rules.service_count) - 1;
	truth->services = truth->all;
	truth->fail_fast = 0;
	for (u16 s = 0; s < settings->rules.service_count; s++)
		truth->fail_fast |= (u32)settings->rules.fail_fast[s] << s;
	mail = mail_new(MAIL_STARTED, n);
	mail->due_ns += w.start_ns;
	mail->package = a->package;
	mail->run = a->run;
	mail->clean = true;
	mail->outcome = w.start_outcome[a->package] ?: w.starts_end[n][a->package];
	if (w.start_dirty[a->package])
		mail->clean = false;
	w.start_outcome[a->package] = PKG_OK;
	w.start_dirty[a->package] = false;
	if (w.storm && dice(8) == 0)
		mail->outcome = dice(PKG_UNABLE + 1);
	if (w.storm && dice(60) == 0)
		mail->clean = false;
}

WORLD void do_halt(u16 n, const struct pkg_action *a)
{
	struct mail *mail = mail_new(MAIL_HALTED, n);

	w.node[n].halts[a->package]++;
	w.node[n].halt_reason[a->package] = a->halt_reason;
	/* A halt of nothing excludes no instance. */
	w.node[n].truth[a->package].instance |= w.node[n].truth[a->package].is == NOTHING;
	w.node[n].truth[a->package].is = GOING;
	w.node[n].truth[a->package].run = a->run;
	mail->package = a->package;
	mail->run = a->run;
	mail->due_ns += w.halt_ns;
	mail->outcome = w.halt_outcome[a->package] ?: w.halts_end[n][a->package];
	w.halt_outcome[a->package] = PKG_OK;
	if (w.storm && dice(12) == 0)
		mail->outcome = dice(2) ? PKG_NO_RESTART : PKG_TIMEOUT;
}

WORLD void do_probe(u16 n, const struct pkg_action *a)
{
	struct mail *mail;

	w.node[n].unguarded[a->package] = a->type == PKG_UNGUARD;
	if (a->type != PKG_PROBE || w.probes_hang >> n & 1)
		return;
	w.node[n].probes++;
	mail = mail_new(MAIL_PROBED, n);
	mail->package = a->package;
	mail->run = a->run;
	mail->service = w.outside[n] >> a->package & 1 ? 1 : PKG_NOBODY;
	mail->due_ns += 20 * MS;
}

WORLD void do_send(u16 n, const struct pkg_action *a)
{
	struct mail *mail;

	if (dice(100) < w.lose_percent)
		return;
	mail = mail_new(MAIL_MESSAGE, a->node);
	mail->from = n;
	mail->length = a->length;
	memcpy(mail->data, a->data, a->length);
}

WORLD void carry_out(u16 n, const struct pkg_action *a)
{
	struct mail *mail;

	if (w.watch)
		w.watch(n, a);
	switch (a->type) {
	case PKG_PROPOSE:
		assert_string_equal(pkg_flags_proposal_fault(a) ?: "", "");
		if (w.view.coordinator != n || !w.node[n].member)
			return;
		if (w.open_count == OPEN_MAX || (w.storm && dice(10) == 0)) {
			mail = mail_new(MAIL_FAILED, n);
			mail->run = a->key;
			mail->due_ns = w.now_ns;
			return;
		}
		w.open[w.open_count].key = a->key;
		w.open[w.open_count].length = w.record_cut && a->length > w.record_cut ?
					      w.record_cut : a->length;
		memcpy(w.open[w.open_count++].data, a->data, PKG_RECORD_MAX);
		if (w.open_count == 1)
			w.commit_ns = later();
		return;
	case PKG_SEND:
		do_send(n, a);
		return;
	case PKG_PREPARE:
	case PKG_UNPREPARE:
		if (a->package != PKG_NOBODY)
			w.node[n].prepared[a->package] = a->run;
		return;
	case PKG_PROBE:
	case PKG_GUARD:
	case PKG_UNGUARD:
		do_probe(n, a);
		return;
	case PKG_START:
		do_start(n, a);
		return;
	case PKG_HALT:
		do_halt(n, a);
		return;
	case PKG_SERVICE_START:
		w.node[n].truth[a->package].services |= 1U << a->service;
		w.node[n].restarts[a->package]++;
		return;
	case PKG_MIGRATE:	/* the test that watches plays the agent */
		assert_non_null(w.watch);
		return;
	case PKG_SYNC:
		w.node[n].syncs++;
		mail_new(MAIL_SYNCED, n)->used = !w.syncs_hang;
		return;
	case PKG_TOC:
		w.node[n].toc = true;
		w.node[n].toc_why = a->why;
		node_die(n);
		return;
	case PKG_RESULT:
		w.results++;
		w.result = a->result;
		w.result_id = a->id;
		w.result_node = a->node;
		return;
	case PKG_PROGRESS:
		w.progress++;
		return;
	case PKG_CHANGED:
	case PKG_STORAGE_CHECK:
		return;
	}
}

WORLD void feed(u16 n, const struct pkg_event *event)
{
	struct pkg_action action;

	if (!w.node[n].alive)
		return;
	pkg_step(w.node[n].pkg, w.now_ns, event);
	while (w.node[n].alive && pkg_next(w.node[n].pkg, w.now_ns, &action))
		carry_out(n, &action);
}

WORLD void deliver_entry(u16 n)
{
	const struct entry *e = &w.log[w.node[n].applied++];
	struct pkg_event event = { .type = PKG_COMMITTED };

	event.committed.key = e->key;
	event.committed.data = e->data;
	event.committed.length = e->length;
	feed(n, &event);
}

WORLD void commit_first(void)
{
	assert_true(w.log_count < LOG_MAX);
	w.log[w.log_count++] = w.open[0];
	memmove(w.open, w.open + 1, --w.open_count * sizeof(w.open[0]));
	w.commit_ns = later();
}

#endif
