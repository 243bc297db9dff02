// SPDX-License-Identifier: GPL-2.0-or-later
/* What cmclconfd sends and answers with the largest configuration that the check accepts. */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "../conf/conf_largest.h"

#include "cmclconfd_verify.h"

#include <ipc/ipc.h>

static size_t size_of(const json_t *value)
{
	return json_dumpb(value, NULL, 0, JSON_COMPACT);
}

/* Nothing that is configured exists on any node. */
static void faults_are_an_answer(void **state)
{
	struct conf *conf = largest_make();
	struct clconfd daemon = { .options.node = conf->cluster.node[0].name };
	json_t *faults = clconfd_verify(&daemon, conf, NULL, CLCONFD_PROGRAMS), *last;
	size_t found = json_array_size(faults);

	assert_in_range(found, 2 * CONF_PACKAGES_MAX * LARGEST_SCRIPTS, SIZE_MAX);
	faults = clconfd_verify_told(faults);
	print_message("# %zu faults: %zu bytes\n", found, size_of(faults));
	assert_in_range(size_of(faults), 1, IPC_ANSWER_MAX / CONF_NODES_MAX - 200);
	last = json_array_get(faults, json_array_size(faults) - 1);
	assert_non_null(strstr(json_string_value(json_object_get(last, "text")), " more of this"));
	json_decref(faults);
	free(conf);
}

static void pieces_are_requests(void **state)
{
	char *hex = malloc(2 * CLCONFD_CHUNK + 1), id[CLCONFD_ID_MAX];
	json_t *request;

	memset(hex, 'f', 2 * CLCONFD_CHUNK);
	hex[2 * CLCONFD_CHUNK] = '\0';
	memset(id, 'f', sizeof(id) - 1);
	id[sizeof(id) - 1] = '\0';
	request = json_pack("{s:s,s:b,s:{s:s,s:i,s:i,s:s}}", "op", "stage", "pieces", 1, "args",
			    "id", id, "size", CONF_BINARY_MAX, "offset", CONF_BINARY_MAX,
			    "data", hex);
	assert_in_range(size_of(request), 2 * CLCONFD_CHUNK, IPC_FRAME_MAX);
	json_decref(request);
	free(hex);
}

/* A text that is cut within a letter is no JSON: the fault must be told all the same. */
static void letters_lose_no_fault(void **state)
{
	static struct conf_report report;
	struct conf *conf = calloc(1, sizeof(*conf));
	struct clconfd daemon = { .options.node = "n1" };
	char text[3000] = "";

	conf_init(conf);
	base_str_print(text, sizeof(text), "CLUSTER_NAME c\nNODE_NAME n1\n"
		       "NETWORK_INTERFACE eth0\nHEARTBEAT_IP 10.1.0.1/24\n");
	conf_parse_cluster(conf, text, strlen(text), 0, &report);
	for (u16 p = 1; p <= 2; p++) {
		int length = snprintf(text, sizeof(text), "package_name p%u\nservice_name s%u\n"
				      "service_cmd /%s", p, p, p == 1 ? "" : "a");

		for (int i = 0; i < 500; i++)
			length += snprintf(text + length, sizeof(text) - (size_t)length, "é");
		text[length++] = '\n';
		conf_parse_package(conf, text, (size_t)length, p, &report);
	}
	conf_check(conf, &report);
	largest_good(&report);
	for (u16 count = 0; count <= 2; count++) {
		json_t *faults;

		conf->package_count = count;
		faults = clconfd_verify(&daemon, conf, NULL, CLCONFD_PROGRAMS);
		/* The interface is not there, either. */
		assert_int_equal(json_array_size(faults), 1 + count);
		json_decref(faults);
	}
	free(conf);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(faults_are_an_answer),
		cmocka_unit_test(pieces_are_requests),
		cmocka_unit_test(letters_lose_no_fault),
	};

	return cmocka_run_group_tests_name("largest configuration", tests, NULL, NULL);
}
