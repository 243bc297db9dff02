/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The parts of cmquerycl. Each adds to one JSON report, which -f prints and from which the
 * cluster file is written.
 */
#ifndef TOCSIN_CMD_SURVEY_H
#define TOCSIN_CMD_SURVEY_H

#include "cmd.h"
#include "cmd_host.h"
#include "cmd_times.h"
#include "cmd_view.h"

#include <base/base_json.h>

enum survey_probing {
	SURVEY_NONE,
	SURVEY_LOCAL,
	SURVEY_FULL,
};

/* A usable address of a node; the JSON objects belong to the report. */
struct survey_address {
	struct conf_address address;
	json_t *node;
	json_t *interface;
	json_t *item;
	json_t *subnet;
};

/* @installed: NULL without a configuration; @address: allocated by survey_subnets_find() */
struct survey {
	struct cmd_hosts hosts;
	enum survey_probing probing;
	bool skip_lvm;
	int heartbeat_family;		/* 4 or 6; 0: both */
	struct conf *installed;
	json_t *report;
	size_t count;
	struct survey_address *address;
};

#define survey_each(object, list, index, item) \
	json_array_foreach(json_object_get(object, list), index, item)

#define each_address(survey, at) \
	for (const struct survey_address *at = (survey)->address; \
	     at < (survey)->address + (survey)->count; at++)

/* The steps, in this order. Return: 0, or CMD_FAILED after a message. */
int survey_facts_gather(struct survey *survey);
int survey_subnets_find(struct survey *survey);
int survey_probe(struct survey *survey);
void survey_subnets_choose(struct survey *survey);
/* Would it be fit for heartbeats, if only all nodes were on it? */
bool survey_subnet_is_partial(const struct survey *survey, const json_t *subnet);
int survey_routes_choose(const struct survey *survey);

/* One node's probes. The same walk makes the request (@targets) and reads the @answers. */
struct survey_walk {
	const struct survey *survey;
	void *arg;
	json_t *targets;
	const json_t *answers;
	size_t next;
};

typedef void survey_walker(struct survey_walk *walk, const char *node);

/* Lets all nodes probe, unless probing is off. Return: as the steps. */
int survey_walk_all(const struct survey *survey, survey_walker *walker, void *arg);

/* {name, addresses} of node number @index, for the request "survey". */
json_t *survey_node(const struct survey *survey, size_t index);

/**
 * struct survey_times
 * @asked: with --pause; otherwise @chosen are the defaults
 * @why: lines for the administrator, in a cloud or after --pause; else empty
 */
struct survey_times {
	struct cmd_times chosen;
	bool asked;
	char why[640];
};

/* The argument of --pause. Return: 0, or CMD_USAGE after a message. */
int survey_pause_read(const char *text, int *pause_s);

/* @pause_s: the pause to outlast; negative: that of the nodes' cloud, if they run in one */
void survey_times_choose(const json_t *report, int pause_s, struct survey_times *times);

/* The fence devices are not in the report, because their parameters may be passwords. */
void survey_file_print(FILE *out, const struct survey *survey, const struct survey_times *times);
/* Prints the block of one node of the report. */
void survey_node_print(FILE *out, const json_t *node, const struct cmd_host *host);
void survey_lines_print(FILE *out, const char *prefix, json_t *object);

#endif
