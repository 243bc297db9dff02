// SPDX-License-Identifier: GPL-2.0-or-later
/* USER_NAME, USER_HOST and USER_ROLE decide who looks, and who changes something. */
#include "omd_tls.h"

#include <ipc/token.h>


#define NOBODY	65534

/* The status of an answer to nobody, a user of this node. */
static int asked_by_nobody(const char *method, const char *path)
{
	pid_t pid = fork();
	int code;

	if (!pid) {
		struct http http;

		if (setuid(NOBODY))
			_exit(0);
		http = http_ask(method, path, "Content-Type: application/json\r\n", "");
		/* As an exit code: 200 is 20, 403 is 43. */
		_exit(http.status / 100 * 10 + http.status % 100);
	}
	assert_int_equal(waitpid(pid, &code, 0), pid);
	return WEXITSTATUS(code);
}

static void users_of_this_node(void **state)
{
	if (getuid()) {
		print_message("# skipped: only root can be another user\n");
		skip();
	}
	assert_int_equal(asked_by_nobody("GET", "/v1/package"), 20);
	assert_int_equal(asked_by_nobody("POST", "/v1/package/p1/halt"), 43);
	configuration_make("QS_HOST 192.0.2.9\nUSER_NAME nobody\nUSER_HOST CLUSTER_MEMBER_NODE\n"
			   "USER_ROLE PACKAGE_ADMIN\n");
	assert_int_equal(asked_by_nobody("POST", "/v1/package/p1/halt"), 20);
	assert_int_equal(fakes->changes, 1);
	assert_int_equal(asked_by_nobody("POST", "/v1/node/n1/halt"), 43);
	assert_int_equal(asked_by_nobody("POST", "/v1/node/n1/run"), 43);
	/* Only who has a role may look. */
	configuration_make("QS_HOST 192.0.2.9\nUSER_NAME ann\nUSER_HOST CLUSTER_MEMBER_NODE\n"
			   "USER_ROLE MONITOR\n");
	assert_int_equal(asked_by_nobody("GET", "/v1/package"), 43);
	assert_int_equal(asked_by_nobody("GET", "/metrics"), 43);
	assert_int_equal(asked_by_nobody("GET", "/events"), 43);
	assert_int_equal(asked_by_nobody("GET", "/v1/me"), 20);
	assert_int_equal(fakes->changes, 1);
}

static void users_with_tokens(void **state)
{
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX], header[300];
	struct http http;

	configuration_make("QS_HOST 192.0.2.9\nUSER_NAME ann\nUSER_HOST ANY_SERVICEGUARD_NODE\n"
			   "USER_ROLE FULL_ADMIN\n");
	assert_int_equal(token_add(in_top(TOKEN_FILE), "ann", token, error), 0);
	snprintf(header, sizeof(header), "Authorization: Bearer %s\r\n", token);
	assert_int_equal(tls_ask("GET", "/v1/me", header, &http), 0);
	assert_string_equal(http_text(&http, "role"), "full_admin");
	http_end(&http);
	assert_int_equal(tls_ask("POST", "/v1/cluster/halt", header, &http), 0);
	assert_int_equal(http.status, 200);
	assert_string_equal(fakes->op, "haltcl");
	http_end(&http);
	/* A token of that name does not make root. */
	assert_int_equal(token_add(in_top(TOKEN_FILE), "root", token, error), 0);
	snprintf(header, sizeof(header), "Authorization: Bearer %s\r\n", token);
	assert_int_equal(tls_ask("POST", "/v1/cluster/halt", header, &http), 0);
	assert_int_equal(http.status, 403);
	http_end(&http);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(users_of_this_node, setup),
		cmocka_unit_test_setup(users_with_tokens, setup),
	};

	return cmocka_run_group_tests(tests, tls_world_make, world_remove);
}
