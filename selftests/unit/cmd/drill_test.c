// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmdrill concludes from the facts of two nodes: warnings, causes, and parts of an outage. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <stdlib.h>
#include <cmocka.h>

#include "cmd_drill_cause.h"
#include "cmd_drill_labels.h"
#include "cmd_drill_phases.h"
#include "cmd_drill_sockets.h"

#define NEEDS	"address|10.0.0.9|;steady|53/udp|;steady|80/tcp|;"
#define UNLABELLED	"unlabelled|/srv/f1|/srv/f1/a;"

/* ";" ends a fact, "|" separates its parts, and "#" stands for the node's number. */
static json_t *facts_of(const char *text, char number)
{
	char *copy = strdup(text);
	json_t *facts;

	for (char *at = copy; *at; at++)
		*at = *at == ';' ? '\n' : *at == '|' ? '\t' : *at == '#' ? number : *at;
	facts = drill_facts_parse(copy);
	free(copy);
	return facts;
}

/*
 * @second: NULL if it is like @first
 * @warned: the kind and the object of each warning; @remedy: a part of its remedy
 */
static const struct sample {
	const char *warned, *first, *second, *accepted, *remedy;
	bool command;
} samples[] = {
	{ .warned = "unlabelled /srv/f1;", "unlabelled|/srv/f1|/srv/f1/a" },
	{ .warned = "", "unlabelled|/srv/f1|/srv/f1/a", .accepted = "/srv/f1" },
	{ .warned = "socket 80/tcp;", "socket|80/tcp|*", "" },
	{ .warned = "socket 80/tcp;", "socket|80/tcp|*", "socket|80/tcp|127.0.0.1" },
	{ .warned = "socket 53/udp;", "socket|53/udp|10.0.0.9", "foreign|53/udp|dnsmasq" },
	{ .warned = "socket 80/tcp;", "socket|80/tcp|127.0.0.1 ::1;steady|80/tcp|" },
	{ .warned = "udp_source 53/udp;", "socket|53/udp|*;steady|53/udp|",
	  .remedy = "--accept 53/udp, or add \"ip_source no\"" },
	{ .warned = "", "socket|53/udp|*;steady|53/udp|", .accepted = "53/udp" },
	{ .warned = "", "socket|53/udp|*;steady|53/udp|;learns|53/udp|" },
	{ .warned = "udp_source 53/udp;", "socket|53/udp|*;steady|53/udp|;learns|88/udp|" },
	{ .warned = "udp_source 53/udp;", "socket|53/udp|*;steady|53/udp|;learns|53/udp|",
	  "socket|53/udp|*;steady|53/udp|" },
	{ .warned = "", "socket|53/udp|*;steady|53/udp|", .command = true },
	{ .warned = "", "socket|53/udp|*;steady|53/udp|;source|10.0.0.9|" },
	{ .warned = "", "socket|53/udp|10.0.0.# 10.0.0.9;steady|53/udp|" },
};

static void sample_judge(const struct sample *sample, char *out, size_t size)
{
	json_auto_t *running = json_object(), *needs = facts_of(NEEDS, 0);
	json_auto_t *warnings = json_array(), *remarks = json_array();
	json_auto_t *accepted = json_pack("[s*]", sample->accepted);
	const struct drill_usage usage = {
		"p", running, needs, accepted, sample->command, sample->command, warnings, remarks,
	};
	char text[DRILL_TEXT_MAX];
	const json_t *warning;
	size_t at;

	for (char number = '1'; number <= '2'; number++) {
		const char node[] = { 'n', number, '\0' };

		base_str_print(text, sizeof(text), "%s",
			       number == '2' && sample->second ? sample->second : sample->first);
		json_object_set_new(running, node, facts_of(text, number));
	}
	drill_labels_judge(&usage, "n1");
	drill_sockets_judge(&usage);
	json_array_foreach(warnings, at, warning) {
		assert_true(*base_json_text(warning, "remedy"));
		assert_non_null(strstr(base_json_text(warning, "remedy"), sample->remedy ?: ""));
		base_str_print(out + strlen(out), size - strlen(out), "%s %s;",
			       base_json_text(warning, "kind"), base_json_text(warning, "object"));
	}
}

static void warnings_of_each_sample(void **state)
{
	for (size_t i = 0; i < sizeof(samples) / sizeof(samples[0]); i++) {
		char warned[DRILL_TEXT_MAX] = "";

		sample_judge(&samples[i], warned, sizeof(warned));
		if (strcmp(warned, samples[i].warned))
			fail_msg("sample %zu (%s) gives \"%s\"", i, samples[i].first, warned);
	}
}

static void cause_check(const char *facts, const char *wanted)
{
	json_auto_t *step = json_pack("{s:s,s:s}", "fault", "client", "seen", "timed out");
	json_auto_t *needs = facts_of("udp|53|", 0), *seen = facts_of(facts, 0);
	const struct drill_case c = { step, "p", "n2", NULL, needs, seen, NULL, NULL };

	drill_cause_find(&c);
	if (!strstr(base_json_text(step, "cause"), wanted))
		fail_msg("%s gives \"%s\"", facts, base_json_text(step, "cause"));
}

static void only_what_was_seen_is_a_cause(void **state)
{
	cause_check("local|served|;local|listens|", "The cause is unknown.");
	cause_check("local|served|;silent|10.0.0.9|", "The cause is unknown.");
	cause_check("local|served|;closed|25672/tcp|drop", "The cause is unknown.");
	cause_check("local|passing|;blocked|53/udp|;rule|drop|nft", "The cause is unknown.");
	cause_check("local|served|;blocked|53/udp|;rule|drop|nft", "firewall blocks UDP port 53 ");
	cause_check("local|served|;stray|10.0.0.2|53", "from 10.0.0.2, the own address of n2");
	cause_check("local|deaf|;asked|53|", "only for UDP");
	cause_check("local|deaf|;asked|80|;listener|127.0.0.1:80|", "listens on 127.0.0.1:80");
	cause_check(UNLABELLED "selinux|enforcing|;line|HTTP status 403|", "f1/a has no SELinux");
	cause_check(UNLABELLED "selinux|enforcing|;line|Permission denied|", "no SELinux label");
	cause_check(UNLABELLED "selinux|enforcing|", "The cause is unknown.");
	cause_check(UNLABELLED "line|Permission denied|", "The cause is unknown.");
}

/* @line: what the service has printed on n2; @good, @bad: the facts of n1 and n2 */
static void difference_check(const char *line, const char *good, const char *bad,
			     const char *wanted)
{
	json_auto_t *step = json_pack("{s:s,s:s}", "fault", "down", "seen", "p is down");
	json_auto_t *needs = json_object(), *seen = json_object();
	json_auto_t *there = facts_of(good, 0), *here = facts_of(bad, 0);
	struct drill_case c = { step, "p", "n2", "n1", needs, seen, here, there };

	drill_fact_add(seen, "line", line, "");
	drill_suspects_add(&c);
	drill_cause_find(&c);
	if (!strstr(base_json_text(step, "cause"), wanted))
		fail_msg("%s gives \"%s\"", line, base_json_text(step, "cause"));
	assert_true(base_json_has(json_object_get(step, "evidence"), line));
}

static void a_cause_needs_a_difference_and_no_error_word(void **state)
{
	difference_check("fatal error: cannot go on", "", "", "The cause is unknown.");
	difference_check("libz.so.1: nanu", "library|libz.so.1|/lib/libz.so.1", "",
			 "The library libz.so.1 is missing on n2.");
	difference_check("libz.so.1: cannot open shared object file", "", "", "is unknown.");
	difference_check("Zeile 3 in /etc/a:3", "content|/etc/a|1", "content|/etc/a|2",
			 "output names /etc/a, which differs");
	difference_check("open \"/etc/a\": No such file or directory", "mode|/etc/a|644 a:a", "",
			 "/etc/a is missing on n2.");
	difference_check("/run/a: No such file or directory", "mode|/run/a|644 a:a", "",
			 "is unknown.");
}

static void phases_add_up_to_the_outage(void **state)
{
	static const struct {
		const char *what;
		int us;
	} recorded[] = {
		{ "start-begin", 150 }, { "service-start", 160 }, { "start-end", 190 },
		{ "halt-begin", 90 },	{ "step", 110 },	  { "halt-end", 145 },
	};
	json_auto_t *step = json_pack("{s:i}", "outage_us", 100), *events = json_array();
	char text[DRILL_TEXT_MAX] = "";
	const json_t *phase;
	size_t at;

	drill_phases_set(step, events, 200);
	assert_null(json_object_get(step, "phases"));
	for (at = 0; at < sizeof(recorded) / sizeof(recorded[0]); at++)
		json_array_append_new(events,
				      json_pack("{s:s,s:i,s:{s:s}}", "what",
						recorded[at].what, "time_us",
						recorded[at].us, "fields",
						"restarts", "0"));
	drill_phases_set(step, events, 200);
	json_array_foreach(json_object_get(step, "phases"), at, phase)
		base_str_print(text + strlen(text), sizeof(text) - strlen(text), "%s %lld;",
			       base_json_text(phase, "name"), base_json_int(phase, "time_us"));
	assert_string_equal(text, "halt 45;wait 5;start 10;services 30;client 10;");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(warnings_of_each_sample),
		cmocka_unit_test(only_what_was_seen_is_a_cause),
		cmocka_unit_test(a_cause_needs_a_difference_and_no_error_word),
		cmocka_unit_test(phases_add_up_to_the_outage),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
