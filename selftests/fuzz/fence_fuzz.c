// SPDX-License-Identifier: GPL-2.0-or-later
// rooms: lib/fence/fence_o*.c lib/base/*text*.c lib/base/*8.c pure/conf kmod/core
// libs: -ljansson
/* Any bytes as an order and as an answer, and as what the agent of such an order has printed. */
#include <fence/fence_order.h>

#include "must.h"

int LLVMFuzzerTestOneInput(const u8 *data, size_t size);

int LLVMFuzzerTestOneInput(const u8 *data, size_t size)
{
	char *text = calloc(1, size + 1);
	struct fence_answer answer;
	struct fence_order order;

	memcpy(text, data, size);
	if (fence_answer_parse(text, &answer))
		must(!strpbrk(answer.text, "\"\n"));
	if (fence_order_parse((const char *)data, size, &order)) {
		for (size_t i = 0; i < size; i++)
			text[i] = text[i] ?: '\n';
		fence_unknown_param(&order, text);
		fence_missing_action(text);
		fence_outcome(&order, 1, text, &answer);
		must(answer.state == FENCE_FAILED && !strpbrk(answer.text, "\"\n"));
	}
	free(text);
	return 0;
}
