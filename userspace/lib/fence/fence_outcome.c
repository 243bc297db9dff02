// SPDX-License-Identifier: GPL-2.0-or-later
/* What the agents of ClusterLabs' fence-agents print and return. */
#include "fence_order.h"

#include <string.h>

/* The library of the agents also returns this for wrong arguments. */
#define STATUS_OFF	2

/* The agents log their reason first, and advice on their usage after it. */
static const char *reason_find(const char *output)
{
	const char *reason = strstr(output, "ERROR: "), *end = output + strlen(output);

	if (reason)
		return reason + strlen("ERROR: ");
	while (end > output && strchr(" \t\r\n", end[-1]))
		end--;
	while (end > output && end[-1] != '\n')
		end--;
	return end;
}

static void failure_set(int code, const char *output, struct fence_answer *answer)
{
	const char *reason = reason_find(output);

	if (reason[strspn(reason, " \t\r\n")])
		fence_answer_set(answer, FENCE_FAILED, "%.*s", (int)strcspn(reason, "\r\n"),
				 reason);
	else
		fence_answer_set(answer, FENCE_FAILED, "the agent ended with status %d", code);
}

void fence_outcome(const struct fence_order *order, int code, const char *output,
		   struct fence_answer *answer)
{
	bool asks = order->action == FENCE_STATUS || order->action == FENCE_CHECK;
	enum fence_state state = FENCE_IS_ON;

	if (order->action == FENCE_OFF)
		state = strstr(output, "Already OFF") ? FENCE_WAS_OFF : FENCE_IS_OFF;
	if (asks && code == STATUS_OFF && (!*output || strstr(output, "Status: OFF")))
		fence_answer_set(answer, FENCE_IS_OFF, "%s", "");
	else if (code)
		failure_set(code, output, answer);
	else
		fence_answer_set(answer, state, "%s", "");
}

/* The agents take - and _ in a name for the same. */
static bool name_matches(const char *listed, const char *param)
{
	for (; *param != '='; param++, listed++)
		if (*listed != *param &&
		    !(*listed && strchr("-_", *listed) && strchr("-_", *param)))
			return false;
	return *listed == '"';
}

const char *fence_unknown_param(const struct fence_order *order, const char *metadata)
{
	static const char tag[] = "<parameter name=\"";

	if (!strstr(metadata, tag))
		return NULL;
	for (size_t i = 0; i < order->params.count; i++) {
		const char *at = strstr(metadata, tag);

		while (at && !name_matches(at + strlen(tag), order->params.text[i]))
			at = strstr(at + 1, tag);
		if (!at)
			return order->params.text[i];
	}
	return NULL;
}

const char *fence_missing_action(const char *metadata)
{
	static const char *const needed[] = { "status", "off", "on" };
	char tag[32];

	if (!strstr(metadata, "<action name=\""))
		return NULL;
	for (size_t i = 0; i < sizeof(needed) / sizeof(needed[0]); i++) {
		base_str_print(tag, sizeof(tag), "<action name=\"%s\"", needed[i]);
		if (!strstr(metadata, tag))
			return needed[i];
	}
	return NULL;
}
