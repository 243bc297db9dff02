// SPDX-License-Identifier: GPL-2.0-or-later
/* Collects the facts of an examination, and prints its findings. */
#include "cmd.h"
#include "cmd_checklist.h"
#include "cmd_cloud.h"
#include "cmd_cluster.h"
#include "cmd_examine.h"
#include "cmd_rates.h"
#include "cmd_view.h"

#include <stdarg.h>
#include <stdlib.h>
#include <time.h>
#include <base/base_json.h>
#include <ipc/ipc.h>

#include "core_limits.h"

#define ANSWER_NS	(30 * BASE_NS_PER_S)

void examine_found(const struct examination *exam, const char *node, const char *format, ...)
{
	char text[2048];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	if (!json_object_get(exam->findings, text))
		json_object_set_new_nocheck(exam->findings, text, json_object());
	utf8_object_set_new(json_object_get(exam->findings, text), node, json_true());
}

/* Takes over @args.  Return: the answer of that node's cmclconfd, or NULL. */
static json_t *ask(const char *node, const char *op, json_t *args)
{
	return cluster_answer(cluster_other(node), "cmclconfd", op, args, ANSWER_NS);
}

static void collect(const struct examination *exam, const char *node)
{
	bool silent = exam->conf && cluster_silent(node);
	time_t before = time(NULL);
	json_t *facts = silent ? NULL : ask(node, "host", json_object());
	time_t after = time(NULL), there = base_json_int(facts, "time");

	if (!facts) {
		examine_found(exam, node, "its settings were not examined\n"
			      "a harmful one goes unnoticed\n%s", silent ?
			      "make sure that it runs, is reachable, and has "
			      "tocsin-cmclconfd.socket started" :
			      "start tocsin-cmclconfd.socket there");
		return;
	}
	json_object_set_new(facts, "ahead_s", json_integer(there > after ? there - after :
							   there < before ? there - before : 0));
	if (base_json_flag(facts, "cmcld"))
		json_object_set_new(facts, "status", ask(node, "cmcld",
				    utf8_pack("{s:s, s:{}}", "op", "status", "args")));
	utf8_object_set_new(exam->nodes, node, facts);
}

static void print_finding(const char *text, json_t *nodes)
{
	static const char *const heads[] = { ": warning: ", "    Risk: ", "    Remedy: " };
	const char *name, *between = "";
	json_t *value;

	json_object_foreach(nodes, name, value) {
		fprintf(stderr, "%s%s", between, name);
		between = ", ";
	}
	for (size_t i = 0; i < 3; i++) {
		int length = (int)strcspn(text, "\n");

		fprintf(stderr, "%s%.*s\n", heads[i], length, text);
		text += length + (text[length] != 0);
	}
}

static unsigned long long takeover_ms(u64 member_timeout_ns, u64 margin_ns)
{
	return (member_timeout_ns / CORE_DRIFT_DENOMINATOR * CORE_DRIFT_NUMERATOR + margin_ns) /
	       BASE_NS_PER_MS;
}

static void print_profile(const struct conf *conf, const struct examine_profile *fit)
{
	printf("The lateness of the nodes since their cmcld started allows:\n"
	       "    MEMBER_TIMEOUT %llums\n    TOC_MARGIN %llums\n",
	       fit->member_timeout_ns / BASE_NS_PER_MS, fit->toc_margin_ns / BASE_NS_PER_MS);
	printf("A package then starts %llu ms after the loss of its node (now: %llu ms). Rely on "
	       "this only after\nthe cluster has seen its busiest day, and allow for pauses of "
	       "the network.\n",
	       takeover_ms(fit->member_timeout_ns,
			   fit->toc_margin_ns + conf->cluster.io_extension_ns),
	       takeover_ms(conf->cluster.member_timeout_ns, conf_takeover_margin_ns(conf)));
}

/* The lateness so far says nothing about a cloud's next maintenance. */
static bool has_known_pauses(const struct examination *exam)
{
	const char *node;
	json_t *facts;

	json_object_foreach(exam->nodes, node, facts) {
		const struct cmd_cloud *cloud = cmd_cloud_find(base_json_text(facts, "cloud"));

		if (cloud && cloud->pause_s)
			return true;
	}
	return false;
}

static void collect_for_checklist(const struct examination *exam, json_t *rounds)
{
	const char *node;
	json_t *facts;

	json_object_foreach(exam->nodes, node, facts)
		json_object_update_new(facts, ask(node, "production", json_object()));
	rates_end(exam, rounds);
}

void examine_run(const struct conf *conf, bool verbose)
{
	const struct examination exam = { conf, json_object(), json_object() };
	json_t *rounds = conf && verbose ? rates_begin(conf) : NULL;
	struct examine_profile profile;
	const char *text;
	json_t *nodes;
	bool measured;

	if (!conf)
		collect(&exam, cluster_self());
	for (u16 i = 0; conf && i < conf->cluster.node_count; i++)
		collect(&exam, conf->cluster.node[i].name);
	examine_judge(&exam);
	measured = conf && examine_timing(&exam, &profile);
	json_object_foreach(exam.findings, text, nodes)
		print_finding(text, nodes);
	if (conf && verbose) {
		collect_for_checklist(&exam, rounds);
		examine_pauses_print(stdout, conf);
		if (measured)
			print_profile(conf, &profile);
		if (measured && has_known_pauses(&exam))
			puts("In this cloud, also allow for the pauses that the checklist names.");
		checklist_print(stdout, &exam);
	}
	json_decref(exam.nodes);
	json_decref(exam.findings);
}
