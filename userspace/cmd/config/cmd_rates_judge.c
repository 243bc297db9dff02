// SPDX-License-Identifier: GPL-2.0-or-later
/* From readings of the nodes' clocks to bounds of their rates. */
#include "cmd_rates.h"

#include <math.h>
#include <base/base_json.h>

/* For the resolution of the clocks. */
#define SLACK_NS	5e3

/* How much faster a clock runs than this node's, in ppm. The bounds may be infinite. */
struct rate {
	double low, high;
};

static double between(const json_t *from, const char *begin, const json_t *to, const char *end)
{
	return (double)base_json_int(to, end) - (double)base_json_int(from, begin);
}

/* A node has read its clock at some moment of each round trip. So no delay can falsify this. */
static struct rate span_rate(const json_t *from, const json_t *to)
{
	double there = between(from, "clock_ns", to, "clock_ns");
	double least = between(from, "after_ns", to, "before_ns") - SLACK_NS;
	double most = between(from, "before_ns", to, "after_ns") + SLACK_NS;

	if (least <= 0 || most <= 0 ||
	    !json_equal(json_object_get(from, "boot"), json_object_get(to, "boot")))
		return (struct rate){ -INFINITY, INFINITY };
	return (struct rate){ (there / most - 1) * 1e6, (there / least - 1) * 1e6 };
}

/* Goes back from the round @last to @first, but not beyond a jump or a change of the rate. */
static struct rate node_rate(const json_t *rounds, size_t first, size_t last, const char *node)
{
	const json_t *to = json_object_get(json_array_get(rounds, last), node);
	struct rate rate = { -INFINITY, INFINITY };

	for (size_t i = last; i-- > first; ) {
		struct rate span = span_rate(json_object_get(json_array_get(rounds, i), node), to);

		if (span.low > rate.high || span.high < rate.low)
			break;
		rate = (struct rate){ fmax(rate.low, span.low), fmin(rate.high, span.high) };
	}
	return rate;
}

static void rates_find(const struct conf_cluster *cluster, const json_t *rounds, size_t first,
		       size_t last, struct rate rate[CONF_NODES_MAX])
{
	for (u16 i = 0; i < cluster->node_count; i++)
		rate[i] = node_rate(rounds, first, last, cluster->node[i].name);
}

static bool is_faster(const struct rate *rate, u16 one, u16 other)
{
	return rate[one].low - rate[other].high > RATES_LIMIT_PPM;
}

/*
 * A clock that has stood still in a pause looks slow in one span only. So a difference counts if it
 * shows before and after some round. @opponents: for each node, a bit for each that differs
 */
static void opponents_find(const struct conf_cluster *cluster, const json_t *rounds,
			   const struct rate *whole, u64 opponents[CONF_NODES_MAX])
{
	size_t last = json_array_size(rounds) - 1;
	struct rate early[CONF_NODES_MAX], late[CONF_NODES_MAX];

	static_assert(CONF_NODES_MAX <= 64, "a bit for each node");
	for (size_t middle = 1; middle < last; middle++) {
		rates_find(cluster, rounds, 0, middle, early);
		rates_find(cluster, rounds, middle, last, late);
		for (u16 a = 0; a < cluster->node_count; a++) {
			for (u16 b = 0; b < cluster->node_count; b++) {
				if (!is_faster(whole, a, b) || !is_faster(early, a, b) ||
				    !is_faster(late, a, b))
					continue;
				opponents[a] |= 1ULL << b;
				opponents[b] |= 1ULL << a;
			}
		}
	}
}

/* Return: the most by which two of the measured clocks can differ; @suspect: and surely too much */
static double spread_of(const struct rate *rate, u16 count, bool *suspect)
{
	double spread = 0;

	for (u16 a = 0; a < count; a++) {
		for (u16 b = 0; b < count; b++) {
			if (a != b && isfinite(rate[a].high - rate[b].low))
				spread = fmax(spread, rate[a].high - rate[b].low);
			*suspect |= is_faster(rate, a, b);
		}
	}
	return spread;
}

static json_int_t whole_ppm(double ppm)
{
	return (json_int_t)ceil(fmax(-1e12, fmin(ppm, 1e12)));
}

enum rates_verdict rates_judge(const struct examination *exam, const json_t *rounds,
			       const char *self)
{
	const struct conf_cluster *cluster = &exam->conf->cluster;
	u64 opponents[CONF_NODES_MAX] = { 0 };
	struct rate rate[CONF_NODES_MAX];
	bool suspect = false;
	double spread;
	int most = 0;

	rates_find(cluster, rounds, 0, json_array_size(rounds) - 1, rate);
	spread = spread_of(rate, cluster->node_count, &suspect);
	opponents_find(cluster, rounds, rate, opponents);
	for (u16 i = 0; i < cluster->node_count; i++)
		if (__builtin_popcountll(opponents[i]) > most)
			most = __builtin_popcountll(opponents[i]);
	for (u16 i = 0; i < cluster->node_count; i++) {
		json_t *facts = json_object_get(exam->nodes, cluster->node[i].name);
		/* One wrong clock differs from all others, and only that one is named. */
		bool named = most && __builtin_popcountll(opponents[i]) == most;

		json_object_del(facts, "rate");
		if (!isfinite(rate[i].high))
			continue;
		json_object_set_new(facts, "rate", utf8_pack("{s:s,s:s,s:I,s:I,s:I}", "verdict",
			named ? "differs" : spread > RATES_LIMIT_PPM ? "unsure" : "agrees",
			"against", self, "ppm", whole_ppm((rate[i].high + rate[i].low - 1) / 2),
			"error_ppm", whole_ppm((rate[i].high - rate[i].low + 1) / 2),
			"spread_ppm", whole_ppm(spread)));
	}
	return most ? RATES_DIFFER : suspect ? RATES_SUSPECT :
	       spread > RATES_LIMIT_PPM ? RATES_UNSURE : RATES_AGREE;
}
