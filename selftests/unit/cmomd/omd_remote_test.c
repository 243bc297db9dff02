// SPDX-License-Identifier: GPL-2.0-or-later
/* From other hosts: TLS and tokens. Each connection is served as inetd has it done. */
#include "omd_tls.h"

#include <ipc/token.h>

static void tokens(void **state)
{
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX], header[300];
	struct http http;

	assert_int_equal(token_add(in_top(TOKEN_FILE), "ann", token, error), 0);
	assert_int_equal(tls_ask("GET", "/v1/package/p1", "", &http), 0);
	assert_int_equal(http.status, 401);
	assert_non_null(strstr(http.text, "WWW-Authenticate: Basic realm=\"tocsin\""));
	http_end(&http);
	snprintf(header, sizeof(header), "Authorization: Bearer %s\r\n", token);
	assert_int_equal(tls_ask("GET", "/v1/me", header, &http), 0);
	assert_int_equal(http.status, 200);
	assert_string_equal(http_text(&http, "user"), "ann");
	assert_string_equal(http_text(&http, "host"), "127.0.0.1");
	assert_string_equal(http_text(&http, "role"), "monitor");
	http_end(&http);
	/* A token is no root. */
	assert_int_equal(tls_ask("POST", "/v1/package/p1/halt", header, &http), 0);
	assert_int_equal(http.status, 403);
	http_end(&http);
	header[strlen(header) - 3] ^= 1;
	assert_int_equal(tls_ask("GET", "/v1/me", header, &http), 0);
	assert_int_equal(http.status, 401);
	http_end(&http);
	assert_int_equal(fakes->changes, 0);
}

/* As browsers send it: ann and her token, bob and hers. */
static void browsers(void **state)
{
	static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
				     "0123456789+/";
	static const char *const users[] = { "ann", "bob" };
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX];
	struct http http;

	assert_int_equal(token_add(in_top(TOKEN_FILE), "ann", token, error), 0);
	for (int i = 0; i < 2; i++) {
		char plain[200] = "", header[400] = "Authorization: Basic ";
		size_t used = strlen(header), length;

		snprintf(plain, sizeof(plain), "%s:%s", users[i], token);
		/* Both are of 68 characters; one = is missing to the whole. */
		length = strlen(plain);
		for (size_t k = 0; k < length; k += 3) {
			unsigned int bits = (unsigned int)plain[k] << 16 |
					    (unsigned int)plain[k + 1] << 8 |
					    (unsigned int)plain[k + 2];

			for (int shift = 18; shift >= 0; shift -= 6)
				header[used++] = digits[bits >> shift & 63];
		}
		if (length % 3)
			memset(header + used - (3 - length % 3), '=', 3 - length % 3);
		snprintf(header + used, sizeof(header) - used, "\r\n");
		assert_int_equal(tls_ask("GET", "/v1/package/p1", header, &http), 0);
		assert_int_equal(http.status, i ? 401 : 200);
		http_end(&http);
	}
}

/* A browser's window gets a page. It is asked for a password only at first, or on request. */
static void signing_in_and_out(void **state)
{
	static const struct {
		const char *path, *purpose, *scheme;
		enum { NONE, WRONG, RIGHT } token;
	} cases[] = {
		{ "/", "document", "Basic", NONE }, { "/", "document", "Bearer", WRONG },
		{ "/?ask", "document", "Basic", WRONG }, { "/v1/me", "empty", "Bearer", NONE },
		{ "/sign-out", "empty", "Bearer", RIGHT },
		{ "/sign-out", "document", "Bearer", NONE },
		{ "/sign-out?ask", "document", "Basic", RIGHT },
	};
	char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX], header[300], challenge[40];

	assert_int_equal(token_add(in_top(TOKEN_FILE), "ann", token, error), 0);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http;

		snprintf(header, sizeof(header), "Sec-Fetch-Dest: %s\r\n%s: Bearer %s\r\n",
			 cases[i].purpose, cases[i].token == NONE ? "X-Other" : "Authorization",
			 cases[i].token == RIGHT ? token : "wrong");
		snprintf(challenge, sizeof(challenge), "WWW-Authenticate: %s ", cases[i].scheme);
		assert_int_equal(tls_ask("GET", cases[i].path, header, &http), 0);
		assert_int_equal(http.status, 401);
		assert_non_null(strstr(http.text, challenge));
		assert_int_equal(!strstr(http.text, "text/html"),
				 !strcmp(cases[i].purpose, "empty"));
		http_end(&http);
	}
}

/* Without a token each is refused, and how tells whether the name is known. */
static void names_of_the_certificate(void **state)
{
	static const struct {
		const char *host;
		int status;
	} cases[] = {
		{ "n1.example.org:5303", 401 }, { "cluster.example.com", 401 },
		{ "n2.example.org", 421 }, { "evil.example", 421 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct http http;

		tls_host = cases[i].host;
		assert_int_equal(tls_ask("GET", "/v1/me", "", &http), 0);
		assert_int_equal(http.status, cases[i].status);
		http_end(&http);
	}
	tls_host = "n1";
}

static void files_that_others_may_read(void **state)
{
	struct http http;

	assert_int_equal(chmod(in_top("cmomd.key"), 0640), 0);
	assert_int_equal(tls_ask("GET", "/v1/me", "", &http), 1);
	assert_int_equal(http.status, 0);
	http_end(&http);
	assert_int_equal(chmod(in_top("cmomd.key"), 0600), 0);
	assert_int_equal(chmod(in_top(TOKEN_FILE), 0644), 0);
	assert_int_equal(tls_ask("GET", "/v1/me", "", &http), 0);
	assert_int_equal(http.status, 401);
	http_end(&http);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(tokens, setup),
		cmocka_unit_test_setup(browsers, setup),
		cmocka_unit_test_setup(signing_in_and_out, setup),
		cmocka_unit_test_setup(names_of_the_certificate, setup),
		cmocka_unit_test_setup(files_that_others_may_read, setup),
	};

	return cmocka_run_group_tests(tests, tls_world_make, world_remove);
}
