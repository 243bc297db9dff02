// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * tocsin-sim: the real libraries and the real kernel core in a simulated world.
 * A seed decides everything; the same seed and build do the same again.
 */
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "scenario.h"

#define TAIL_LINES 120

struct options {
	u64 seed;
	u64 count;
	bool verbose;
	bool keep_going;
	bool twice;
	bool safety;
	bool packages;
	bool placement;
	bool holds;
	bool replicas;
	bool recovery;
	bool guests;
	bool isolation;
	bool returns;
	bool power;
	bool pairs;
	const char *scenario;
};

struct sums {
	u64 worlds, failed, views, events, steps, takeovers, safes, commits, grants, openings;
	u64 purges, overrides, random_returns, kept_out, requests, ties;
	u64 kills[CORE_VERDICTS];
	u32 struck[SIM_FAULTS];
};

static struct sim_world world;
static bool world_runs;

/* An assertion of the code under test is a violated property, too. */
void core_assert_failed(const char *file, int line, const char *what)
{
	if (world_runs)
		check_fail(&world, "assertion", "%s:%d: %s", file, line, what);
	fprintf(stderr, "%s:%d: assertion failed: %s\n", file, line, what);
	abort();
}

static int run_world(const struct sim_params *params, const struct scenario *scenario, bool trace)
{
	int failed;

	world_runs = true;
	failed = sim_world_run(&world, params, scenario, trace);
	world_runs = false;
	return failed;
}

static void add(struct sums *sums)
{
	u32 i;

	sums->worlds++;
	sums->views += world.check.views;
	sums->events += world.events;
	sums->steps += world.steps;
	sums->takeovers += world.check.takeovers;
	sums->safes += world.check.safes;
	sums->commits += world.check.commits;
	sums->grants += world.check.grants;
	sums->overrides += world.check.overrides;
	sums->random_returns += world.check.random_returns;
	sums->kept_out += world.check.kept_out;
	sums->requests += world.power.requests;
	sums->ties += world.power.ties;
	sums->purges += world.check.purges;
	sums->openings += world.check.openings;
	for (i = 0; i < CORE_VERDICTS; i++)
		sums->kills[i] += world.check.kills[i];
	for (i = 0; i < SIM_FAULTS; i++)
		sums->struck[i] += world.nemesis.struck[i];
}

/* Run it once more, with the log on: what was violated must be the same. */
static void explain(const struct sim_params *params, const struct scenario *scenario,
		    const struct options *options)
{
	char why[sizeof(world.check.why)];
	u64 digest = world.tracer.digest;

	memcpy(why, world.check.why, sizeof(why));
	sim_params_print(params, stdout);
	sim_world_free(&world);
	run_world(params, scenario, true);
	sim_trace_print(&world.tracer, options->verbose ? SIM_TRACE_LINES : TAIL_LINES, stdout);
	printf("FAILED seed %" PRIu64 "%s%s at %" PRIu64 " ms: %s: %s\n", params->seed,
	       scenario ? " scenario " : "", scenario ? scenario->name : "",
	       world.now_ns / SIM_NS_PER_MS, world.check.property, why);
	if (digest != world.tracer.digest)
		printf("NOT REPRODUCED: the second run went another way\n");
}

static int run_one(const struct options *options, u64 seed, const struct scenario *scenario,
		   struct sums *sums)
{
	struct sim_params params;
	u64 digest;
	int failed;

	if (scenario)
		scenario_params(scenario, &params, seed);
	else
		sim_params_draw(&params, seed);
	if (options->returns && params.override != SIM_OVERRIDE_RANDOM_RETURN)
		return 0;
	if ((options->power && !params.power.exists) ||
	    (options->pairs && !sim_power_breaks_ties(&params)))
		return 0;
	if (options->isolation && !params.isolation_ns)
		params.isolation_ns = SIM_ISOLATION_TIMEOUTS * params.timeout_ns;
	params.guests |= options->guests;
	params.placement |= options->placement;
	params.real_packages |= options->packages || options->holds || params.placement ||
				options->replicas || options->recovery || params.guests;
	/* An override gives up what only the lost nodes know of these packages. */
	if (params.real_packages)
		params.override = SIM_OVERRIDE_NONE;
	params.recovery = options->recovery;
	/* The pauses between attempts have grown while the faults lasted. */
	if (params.recovery)
		params.converge_ns += 2 * params.faults_end_ns;
	if (params.placement)
		params.converge_ns += 3 * SIM_MIX_REST_NS;
	if (params.placement && params.recovery)
		params.packages = SIM_PACKAGES_MAX;
	params.holds |= options->holds;
	params.replicas = options->replicas;
	if (params.replicas) {
		params.packages = 2;
		params.converge_ns += 200 * params.interval_ns;
	}
	failed = run_world(&params, scenario, options->verbose);
	/* Liveness apart: a mutant has to be caught by what it breaks. */
	if (failed && options->safety && check_is_liveness(&world))
		failed = 0;
	digest = world.tracer.digest;
	add(sums);
	if (failed) {
		sums->failed++;
		explain(&params, scenario, options);
	} else if (options->verbose) {
		sim_params_print(&params, stdout);
		sim_trace_print(&world.tracer, SIM_TRACE_LINES, stdout);
	}
	if (options->verbose || options->twice)
		printf("digest seed %" PRIu64 ": %016" PRIx64 "\n", seed, digest);
	sim_world_free(&world);
	fflush(stdout);
	return failed;
}

static void print_sums(const struct sums *sums)
{
	u32 i;

	printf("# %" PRIu64 " worlds, %" PRIu64 " failed; %" PRIu64 " views, %" PRIu64
	       " events, %" PRIu64 " steps, %" PRIu64 " package starts, %" PRIu64
	       " safe, %" PRIu64 " commits, %" PRIu64 " holds, %" PRIu64 " openings, %"
	       PRIu64 " purges\n",
	       sums->worlds, sums->failed, sums->views, sums->events, sums->steps,
	       sums->takeovers, sums->safes, sums->commits,
	       sums->grants, sums->openings, sums->purges);
	if (sums->overrides)
		printf("# overrides: %" PRIu64 ", %" PRIu64 " with a return at a random moment, %"
		       PRIu64 " with a node kept out\n", sums->overrides, sums->random_returns,
		       sums->kept_out);
	if (sums->requests)
		printf("# power: %" PRIu64 " requests, %" PRIu64 " of them in a tie\n",
		       sums->requests, sums->ties);
	printf("# verdicts:");
	for (i = 1; i < CORE_VERDICTS; i++)
		printf(" %s %" PRIu64, sim_verdict_name(i), sums->kills[i]);
	printf("\n# faults:");
	for (i = 0; i < SIM_FAULTS; i++)
		printf(" %s %u", sim_fault_name(i), sums->struck[i]);
	printf("\n");
}

static int usage(FILE *out, int code)
{
	fprintf(out,
		"usage: tocsin-sim [--seed N] [--count N] [--scenario NAME|all|list]\n"
		"                  [--verbose] [--keep-going] [--safety]\n"
		"                  [--packages] [--placement] [--digest]\n"
		"  --seed N       first seed [1]; it decides everything\n"
		"  --count N      how many seeds, one after the other [1]\n"
		"  --scenario S   a written scenario instead of a random world\n"
		"  --verbose      the whole log, also of worlds that pass\n"
		"  --keep-going   do not stop at the first failure\n"
		"  --safety       let pass who only fails to come together\n"
		"  --packages     packages are run by pure/pkg, not by the simulator's own\n"
		"  --placement    the same, with dependencies, capacities, subnets and commands\n"
		"  --holds        the same, and nodes ask pure/hold for things\n"
		"  --replicas     pure/pkg and pure/attr run a replicated database\n"
		"  --recovery     pure/pkg with recovery_policy automatic; halts and starts fail\n"
		"                 with --placement: tiers, exclusions and full nodes\n"
		"  --guests       the packages migrate; also with --placement\n"
		"  --isolation    every world has an ISOLATION_TIMEOUT\n"
		"  --returns      only worlds in which lost nodes return at a random moment\n"
		"  --power        only worlds with fence devices\n"
		"  --pairs        only worlds of two nodes without an arbiter\n"
		"  --digest       print a digest of all that happened in each world\n"
		"example: tocsin-sim --seed 1 --count 1000\n");
	return code;
}

static const struct option longs[] = {
	{ "seed", required_argument, NULL, 's' },
	{ "count", required_argument, NULL, 'c' },
	{ "scenario", required_argument, NULL, 'n' },
	{ "verbose", no_argument, NULL, 'v' },
	{ "keep-going", no_argument, NULL, 'k' },
	{ "safety", no_argument, NULL, 'f' },
	{ "placement", no_argument, NULL, 'P' },
	{ "packages", no_argument, NULL, 'p' },
	{ "holds", no_argument, NULL, 'o' },
	{ "replicas", no_argument, NULL, 'r' },
	{ "recovery", no_argument, NULL, 'R' },
	{ "guests", no_argument, NULL, 'g' },
	{ "isolation", no_argument, NULL, 'i' },
	{ "returns", no_argument, NULL, 'O' },
	{ "power", no_argument, NULL, 'w' },
	{ "pairs", no_argument, NULL, '2' },
	{ "digest", no_argument, NULL, 'd' },
	{ "help", no_argument, NULL, 'h' },
	{ NULL, 0, NULL, 0 },
};

static int parse(int argc, char **argv, struct options *options)
{
	int c;

	while ((c = getopt_long(argc, argv, "s:c:n:vkfpodh", longs, NULL)) != -1) {
		switch (c) {
		case 's':
			options->seed = strtoull(optarg, NULL, 0);
			break;
		case 'c':
			options->count = strtoull(optarg, NULL, 0);
			break;
		case 'n':
			options->scenario = optarg;
			break;
		case 'v':
			options->verbose = true;
			break;
		case 'k':
			options->keep_going = true;
			break;
		case 'f':
			options->safety = true;
			break;
		case 'P':
			options->placement = true;
			break;
		case 'p':
			options->packages = true;
			break;
		case 'g':
			options->guests = true;
			break;
		case 'R':
			options->recovery = true;
			break;
		case 'r':
			options->replicas = true;
			break;
		case 'o':
			options->holds = true;
			break;
		case 'i':
			options->isolation = true;
			break;
		case 'O':
			options->returns = true;
			break;
		case 'w':
			options->power = true;
			break;
		case '2':
			options->pairs = true;
			break;
		case 'd':
			options->twice = true;
			break;
		case 'h':
			return usage(stdout, -1);
		default:
			return usage(stderr, -2);
		}
	}
	return optind == argc ? 0 : usage(stderr, -2);
}

static int run_scenarios(const struct options *options, struct sums *sums)
{
	const struct scenario *scenario;
	bool found = false;
	u64 seed;
	u32 i;

	for (i = 0; (scenario = scenario_at(i)); i++) {
		if (!strcmp(options->scenario, "list"))
			printf("%-24s %s\n", scenario->name, scenario->what);
		if (strcmp(options->scenario, "all") && strcmp(options->scenario, scenario->name))
			continue;
		found = true;
		for (seed = 0; seed < options->count; seed++)
			if (run_one(options, options->seed + seed, scenario, sums) &&
			    !options->keep_going)
				return 1;
	}
	if (!found && strcmp(options->scenario, "list")) {
		fprintf(stderr, "tocsin-sim: no scenario '%s'; --scenario list names them\n",
			options->scenario);
		return 2;
	}
	return sums->failed ? 1 : 0;
}

int main(int argc, char **argv)
{
	struct options options = { .seed = 1, .count = 1 };
	struct sums sums = { 0 };
	int code = parse(argc, argv, &options);
	u64 i;

	if (code)
		return code == -1 ? 0 : 2;
	if (options.scenario) {
		code = run_scenarios(&options, &sums);
	} else {
		for (i = 0; i < options.count; i++)
			if (run_one(&options, options.seed + i, NULL, &sums) && !options.keep_going)
				break;
		code = sums.failed ? 1 : 0;
	}
	if (sums.worlds)
		print_sums(&sums);
	return code;
}
