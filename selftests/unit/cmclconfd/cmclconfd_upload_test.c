// SPDX-License-Identifier: GPL-2.0-or-later
/* The pieces in which a configuration travels, and its decoded form that the threads share. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd.h"
#include "cmclconfd_decoded.h"

#include <stdlib.h>
#include <base/base_json.h>

#define SIZE	(3 * INSTALLED_CHUNK)

static u8 old[SIZE], new[2 * SIZE], got[2 * SIZE];

/* Puts the pieces together. Return: the bytes that were sent, rather than copied. */
static size_t transfer(size_t size, size_t base_size)
{
	const struct installed_bytes conf = { new, size, 1 }, base = { old, base_size, 2 };
	size_t offset = 0, used = 0, sent = 0;
	json_t *piece;

	while ((piece = installed_upload_piece("id", &conf, &base, &offset))) {
		const char *hex = base_json_text(piece, "data");
		size_t bytes = strlen(hex) / 2;
		json_int_t checksum = 2, from = 0, length = 0;

		assert_int_equal(base_json_int(piece, "offset"), used);
		assert_in_range(bytes, 0, INSTALLED_CHUNK);
		assert_int_equal(base_hex_read(hex, got + used, bytes), 0);
		json_unpack(piece, "{s:[I,I,I]}", "copy", &checksum, &from, &length);
		assert_true(checksum == 2 && (size_t)(from + length) <= base_size);
		memcpy(got + used + bytes, old + from, (size_t)length);
		used += bytes + (size_t)length;
		sent += bytes;
		json_decref(piece);
	}
	assert_int_equal(used, size);
	assert_memory_equal(got, new, size);
	return sent;
}

static void only_the_difference_is_sent(void **state)
{
	static const size_t places[] = { CONF_BINARY_HEAD_SIZE, 49, SIZE / 2, SIZE - 100, SIZE };
	static const size_t lengths[] = { 0, 1, 100, INSTALLED_CHUNK, 2 * INSTALLED_CHUNK + 1 };

	for (size_t i = 0; i < SIZE; i++)
		old[i] = (u8)(i % 251);
	for (int i = 0; i < 5 * 5 * 5; i++) {
		size_t at = places[i % 5], added = lengths[i / 5 % 5], removed = lengths[i / 25];

		if (removed > SIZE - at)
			continue;
		memcpy(new, old, at);
		memset(new, 255, CONF_BINARY_HEAD_SIZE);
		memset(new + at, 255, added);
		memcpy(new + at + added, old + at + removed, SIZE - at - removed);
		assert_int_equal(transfer(SIZE + added - removed, SIZE),
				 CONF_BINARY_HEAD_SIZE + added);
	}
	assert_int_equal(transfer(SIZE, 0), SIZE);
}

static size_t encode(u64 generation, u8 *to)
{
	static const char text[] = "CLUSTER_NAME demo\nNODE_NAME n1\nNETWORK_INTERFACE eth0\n"
				   "HEARTBEAT_IP 10.0.0.1/24\n";
	static struct conf_report report;
	static struct conf conf;

	conf_init(&conf);
	assert_int_equal(conf_parse_cluster(&conf, text, strlen(text), 0, &report), 0);
	assert_int_equal(conf_check(&conf, &report), 0);
	conf.cluster.generation = generation;
	return (size_t)conf_encode(&conf, to, SIZE);
}

static void same_bytes_are_decoded_once(void **state)
{
	size_t size = encode(1, old);
	const char *reason = NULL;
	clconfd_conf_auto_t *first = clconfd_conf_decode(old, size, &reason);

	/* Other configurations come and go while the first is in use. */
	for (u64 generation = 1; generation < 6; generation++) {
		size_t length = encode(generation, new);
		clconfd_conf_auto_t *next = clconfd_conf_decode(new, length, &reason);

		assert_int_equal(next->cluster.generation, generation);
		assert_int_equal(next == first, generation == 1);
		clconfd_conf_sweep();
	}
	assert_int_equal(first->cluster.generation, 1);
	old[size - 1]++;
	assert_null(clconfd_conf_decode(old, size, &reason));
	assert_non_null(strstr(reason, "damaged"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_difference_is_sent),
		cmocka_unit_test(same_bytes_are_decoded_once),
	};

	return cmocka_run_group_tests_name("upload", tests, NULL, NULL);
}
