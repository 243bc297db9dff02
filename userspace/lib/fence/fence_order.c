// SPDX-License-Identifier: GPL-2.0-or-later
#include "fence_order.h"

#include <base/base_utf8.h>

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

const char *const fence_action_names[FENCE_ACTIONS] = { "status", "check", "off", "on" };
const char *const fence_state_names[FENCE_STATES] = { "failed", "invalid", "on", "off", "was-off" };

/* Skips a word and a blank at *@text. Return: its index in @names, or -1. */
static int word_take(const char **text, const char *const *names, int count)
{
	size_t length = strcspn(*text, " ");

	for (int i = 0; i < count && (*text)[length]; i++) {
		if (strlen(names[i]) != length || memcmp(*text, names[i], length))
			continue;
		*text += length + 1;
		return i;
	}
	return -1;
}

/* Skips a decimal number at *@text, and a blank after it. */
static bool number_take(const char **text, u64 *number)
{
	size_t length = strspn(*text, "0123456789");

	if (!length || ((*text)[length] && (*text)[length] != ' '))
		return false;
	*number = strtoull(*text, NULL, 10);
	*text += length + !!(*text)[length];
	return true;
}

bool fence_order_parse(const char *packet, size_t size, struct fence_order *order)
{
	const char *end = packet + size, *at = packet;
	int action;

	if (!size || end[-1])
		return false;
	action = word_take(&at, fence_action_names, FENCE_ACTIONS);
	if (action < 0 || !number_take(&at, &order->deadline_ns) ||
	    !number_take(&at, &order->digest))
		return false;
	order->action = (enum fence_action)action;
	order->agent = at + strlen(at) + 1;
	order->params.count = 0;
	if (order->agent == end || !*order->agent)
		return false;
	for (at = order->agent + strlen(order->agent) + 1; at < end; at += strlen(at) + 1) {
		/* A line break would begin another parameter on the agent's input. */
		if (order->params.count == CONF_FENCE_PARAMS_MAX || !strchr(at, '=') ||
		    strpbrk(at, "\r\n"))
			return false;
		order->params.text[order->params.count++] = at;
	}
	return true;
}

bool fence_answer_parse(const char *packet, struct fence_answer *answer)
{
	int state = word_take(&packet, fence_state_names, FENCE_STATES);
	u64 stop_ms;

	if (state < 0 || !number_take(&packet, &stop_ms) || stop_ms > UINT32_MAX)
		return false;
	fence_answer_set(answer, (enum fence_state)state, "%s", packet);
	answer->stop_ms = (u32)stop_ms;
	return true;
}

void fence_answer_set(struct fence_answer *answer, enum fence_state state, const char *format, ...)
{
	va_list args;

	answer->state = state;
	answer->stop_ms = 0;
	va_start(args, format);
	vsnprintf(answer->text, sizeof(answer->text), format, args);
	va_end(args);
	base_utf8_line(answer->text);
	for (char *quote = answer->text; (quote = strchr(quote, '"')); )
		*quote = '\'';
}
