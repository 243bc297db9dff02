// SPDX-License-Identifier: GPL-2.0-or-later
#include "replica_report.h"

#include <bytes/bytes_sum.h>

#include <inttypes.h>

#include <base/base_utf8.h>
#include <base/jsontext.h>

static_assert((REPORT_PARTS - 1) * (REPORT_PART_SIZE - 4) >= REPORT_PROBLEM_SIZE, "it fits");

static const struct {
	const char *key;
	u64 most;
} numbers[REPORT_NUMBERS] = {
	[REPORT_TIMELINE] = { "timeline", UINT32_MAX },
	[REPORT_LAG] = { "lag", INT64_MAX },
	[REPORT_PROGRESS] = { "progress", 100 },
};

static const struct replica_report empty = { .number = { -1, -1, -1 } };

void replica_report_text(char *out, size_t size, const char *text)
{
	base_str_print(out, size, "%s", text ?: "");
	base_utf8_line(out);
}

static s64 number_read(const char *text, u64 most)
{
	u64 number;

	return text && !base_str_u64(text, 0, most, &number) ? (s64)number : -1;
}

static void pair_take(struct replica_report *report, const char *key, const char *value)
{
	for (int i = 0; i < REPORT_NUMBERS; i++)
		if (!strcmp(key, numbers[i].key))
			report->number[i] = number_read(value, numbers[i].most);
	if (!strcmp(key, "detail"))
		replica_report_text(report->detail, sizeof(report->detail), value);
	if (!strcmp(key, "problem"))
		replica_report_text(report->problem, sizeof(report->problem), value);
	if (!strcmp(key, "severity"))
		report->critical = !strcmp(value, "critical");
	if (!strcmp(key, "state") && strcmp(value, "-")) {
		replica_report_text(report->state, sizeof(report->state), value);
		report->state[strcspn(report->state, " ")] = '\0';
	}
}

void replica_report_parse(struct replica_report *report, char *text)
{
	*report = empty;
	while (text) {
		char *value = strsep(&text, "\n");
		char *key = strsep(&value, "=");

		if (value)
			pair_take(report, base_str_trim(key), base_str_trim(value));
	}
}

/* FNV-1a; 0 only for an empty text. */
static u32 digest(const char *text)
{
	return *text ? bytes_fnv32(BYTES_FNV32_BASIS, text, strlen(text)) ?: 1 : 0;
}

void replica_report_encode(const struct replica_report *report, u32 run, u8 role,
			   char parts[REPORT_PARTS][REPORT_PART_SIZE])
{
	char head[2 * REPORT_PART_SIZE], words[REPORT_NUMBERS][24] = { "-", "-", "-" };
	const char *rest = report->problem;
	bool any = *report->state || *report->detail || *rest;

	for (int i = 0; i < REPORT_NUMBERS; i++) {
		if (report->number[i] < 0)
			continue;
		base_str_print(words[i], sizeof(words[i]), "%" PRId64, report->number[i]);
		any = true;
	}
	base_str_print(head, sizeof(head), "%u %u %s%u %s %s %s %s %s", run, role,
		       report->critical && *rest ? "0" : "", digest(rest),
		       words[REPORT_TIMELINE], words[REPORT_LAG], words[REPORT_PROGRESS],
		       *report->state ? report->state : "-", report->detail);
	replica_report_text(parts[0], REPORT_PART_SIZE, any ? head : "");
	for (int i = 1; i < REPORT_PARTS; i++) {
		replica_report_text(parts[i], REPORT_PART_SIZE, rest);
		rest += strlen(parts[i]);
	}
}

/* The pieces do not match while they are being replaced, or if the table had no room for one. */
static void problem_join(char problem[REPORT_PROBLEM_SIZE], u32 wanted, const char *const *parts)
{
	for (int i = 1; i < REPORT_PARTS && digest(problem) != wanted; i++)
		base_str_print(problem + strlen(problem), REPORT_PROBLEM_SIZE - strlen(problem),
			       "%s", parts[i] ?: "");
	if (digest(problem) != wanted)
		base_str_print(problem, REPORT_PROBLEM_SIZE, "the package's log has the reason");
}

bool replica_report_decode(struct replica_report *report, u32 run, u8 role,
			   const char *const parts[REPORT_PARTS])
{
	char head[REPORT_PART_SIZE], *rest = head;
	const char *sum;

	*report = empty;
	base_str_print(head, sizeof(head), "%s", parts[0] ?: "");
	if (number_read(strsep(&rest, " "), UINT32_MAX) != run ||
	    number_read(strsep(&rest, " "), UINT8_MAX) != role)
		return false;
	sum = strsep(&rest, " ") ?: "";
	problem_join(report->problem, (u32)number_read(sum, UINT32_MAX), parts);
	report->critical = *report->problem && *sum == '0';
	for (int i = 0; i < REPORT_NUMBERS; i++)
		report->number[i] = number_read(strsep(&rest, " "), numbers[i].most);
	pair_take(report, "state", strsep(&rest, " ") ?: "");
	pair_take(report, "detail", rest ?: "");
	return true;
}
