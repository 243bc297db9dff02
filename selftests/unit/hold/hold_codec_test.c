// SPDX-License-Identifier: GPL-2.0-or-later
/* Records and messages of holds as bytes: the longest fits, what is cut off is refused. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <member/member_value.h>

#include "hold_record.h"

static void longest(struct hold_thing *thing)
{
	thing->kind = HOLD_TAPE;
	memset(thing->id, 'i', HOLD_ID_MAX);
	memset(thing->name, 'n', HOLD_NAME_MAX);
	memset(thing->purpose, 'p', HOLD_PURPOSE_MAX);
}

static void records(void **state)
{
	struct hold_record in = {
		.state = HOLD_DEAD, .node = 256, .former = 7, .incarnation = ~0ULL,
		.ask = 1ULL << 63, .number = 0x80000001U,
	}, out;
	u8 data[HOLD_RECORD_MAX + 1] = { 0 };
	u16 length, i;

	longest(&in.thing);
	length = hold_record_encode(&in, data);
	assert_in_range(length, 1, MEMBER_VALUE_BYTES_MAX);
	assert_true(hold_record_decode(&out, data, length));
	assert_memory_equal(&out, &in, sizeof(in));
	/* A later release may say more. */
	assert_true(hold_record_decode(&out, data, (u16)(length + 1)));
	for (i = 0; i < length; i++)
		assert_false(hold_record_decode(&out, data, i));
	data[1] = HOLD_WAITING;
	assert_false(hold_record_decode(&out, data, length));
}

static void messages(void **state)
{
	struct hold_message in = {
		.type = HOLD_MSG_WANT, .incarnation = 1, .ask = 2, .node = 3,
	}, out;
	u8 data[HOLD_MESSAGE_MAX];
	u16 length, i;

	longest(&in.thing);
	length = hold_message_encode(&in, data);
	assert_true(hold_message_decode(&out, data, length));
	assert_memory_equal(&out, &in, sizeof(in));
	for (i = 0; i < length; i++)
		assert_false(hold_message_decode(&out, data, i));
	data[0] = HOLD_MSG_REPLY + 1;
	assert_false(hold_message_decode(&out, data, length));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(records),
		cmocka_unit_test(messages),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
