// SPDX-License-Identifier: GPL-2.0-or-later
/* Connections end with the rights of their user; those without a token lock nobody out. */
#include "omd_tls.h"

#include <sys/resource.h>
#include <ipc/token.h>

#define ROLE(user, role) "QS_HOST 192.0.2.9\nUSER_NAME " user "\n" \
			 "USER_HOST ANY_SERVICEGUARD_NODE\nUSER_ROLE " role "\n"
#define SILENT	1100

struct remote {
	int fd;
	gnutls_session_t session;
	gnutls_certificate_credentials_t trust;
};

static char token[TOKEN_TEXT_SIZE], error[TOKEN_ERROR_MAX];

/* From 127.0.0.@host to this test's cmomd. */
static int tcp_connect(int host)
{
	struct sockaddr_in address = { .sin_family = AF_INET,
				       .sin_addr.s_addr = htonl(INADDR_LOOPBACK - 1 + host) };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	address.sin_port = htons(options.tcp);
	assert_int_equal(connect(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	return fd;
}

static void root_is_answered(void)
{
	struct http http = http_get("/v1/package/p1");

	assert_int_equal(http.status, 200);
	http_end(&http);
}

/* A cmomd with a TCP port, and a token of ann. The bound socket reserves the port meanwhile. */
static int setup_tcp(void **state)
{
	struct sockaddr_in address = { .sin_family = AF_INET };
	int fd = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
	socklen_t size = sizeof(address);

	configuration_make(ROLE("ann", "FULL_ADMIN"));
	assert_int_equal(token_add(in_top(TOKEN_FILE), "ann", token, error), 0);
	setup(state);
	omd_end();
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes));
	assert_int_equal(bind(fd, (struct sockaddr *)&address, size), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&address, &size), 0);
	options.tcp = ntohs(address.sin_port);
	omd_start();
	http_socket = strdup(http_socket);
	root_is_answered();
	close(fd);
	return 0;
}

static int teardown(void **state)
{
	free((void *)http_socket);
	return 0;
}

static struct remote remote_ask(const char *request, const char *headers)
{
	struct remote remote = { .fd = tcp_connect(1) };
	char text[400];
	int code;

	gnutls_certificate_allocate_credentials(&remote.trust);
	gnutls_init(&remote.session, GNUTLS_CLIENT | GNUTLS_NO_SIGNAL);
	gnutls_set_default_priority(remote.session);
	gnutls_credentials_set(remote.session, GNUTLS_CRD_CERTIFICATE, remote.trust);
	gnutls_transport_set_int(remote.session, remote.fd);
	do
		code = gnutls_handshake(remote.session);
	while (code < 0 && !gnutls_error_is_fatal(code));
	assert_int_equal(code, 0);
	gnutls_record_set_timeout(remote.session, 14000);
	snprintf(text, sizeof(text), "%s HTTP/1.1\r\nHost: n1\r\nAuthorization: Bearer %s\r\n"
		 "%s\r\n", request, token, headers);
	assert_true(gnutls_record_send(remote.session, text, strlen(text)) > 0);
	return remote;
}

/* Return: true: @wanted has come; false: the connection has ended before. */
static bool remote_gets(struct remote *remote, const char *wanted)
{
	static char text[100000];
	size_t size = 0;

	do {
		ssize_t got = gnutls_record_recv(remote->session, text + size,
						 sizeof(text) - 1 - size);

		assert_int_not_equal(got, GNUTLS_E_TIMEDOUT);
		if (got <= 0 && got != GNUTLS_E_AGAIN)
			return false;
		size += got > 0 ? (size_t)got : 0;
		text[size] = '\0';
	} while (!strstr(text, wanted));
	return true;
}

static void remote_end(struct remote *remote)
{
	gnutls_deinit(remote->session);
	gnutls_certificate_free_credentials(remote->trust);
	close(remote->fd);
}

static struct remote stream_open(void)
{
	struct remote stream = remote_ask("GET /events", "");

	assert_true(remote_gets(&stream, "\"holds\":[]}\n\n"));
	return stream;
}

static void a_stream_ends_with_its_token(void **state)
{
	struct remote stream = stream_open();

	assert_true(token_remove(in_top(TOKEN_FILE), "ann", error) > 0);
	fakes->down = 2;
	assert_false(remote_gets(&stream, "\"status\":\"down\""));
	remote_end(&stream);
}

static void a_quiet_stream_ends_with_its_role(void **state)
{
	struct remote stream = stream_open();

	configuration_make(ROLE("bob", "MONITOR"));
	assert_false(remote_gets(&stream, "never sent"));
	remote_end(&stream);
	root_is_answered();
}

static void a_slow_change_ends_with_its_token(void **state)
{
	struct remote post = remote_ask("POST /v1/cluster/halt", "Content-Length: 2\r\n"
					"Content-Type: application/json\r\n"
					"Expect: 100-continue\r\nConnection: close\r\n");

	assert_true(remote_gets(&post, "100 Continue"));
	assert_true(token_remove(in_top(TOKEN_FILE), "ann", error) > 0);
	gnutls_record_send(post.session, "{}", 2);
	assert_false(remote_gets(&post, "HTTP/1.1 200"));
	assert_int_equal(fakes->changes, 0);
	remote_end(&post);
}

/* Each half comes from an address or a user of its own; @local: with half a request. */
static void crowd_out(bool local)
{
	struct remote stream = stream_open(), late;
	struct rlimit files;
	int silent[SILENT];

	getrlimit(RLIMIT_NOFILE, &files);
	if (getuid() || files.rlim_cur < 2 * SILENT) {
		print_message("# skipped: needs root, and %d open files\n", 2 * SILENT);
		remote_end(&stream);
		skip();
	}
	for (int i = 0; i < SILENT; i++) {
		assert_int_equal(seteuid(local ? 65533 + i % 2 : 0), 0);
		silent[i] = local ? http_connect() : tcp_connect(1 + i % 2);
		assert_int_equal(seteuid(0), 0);
		if (local)
			send(silent[i], "GET /v1/me HTTP/1.1\r\nHo", 23, MSG_NOSIGNAL);
	}
	late = remote_ask("GET /v1/me", "");
	assert_true(remote_gets(&late, "HTTP/1.1 200"));
	root_is_answered();
	fakes->down = 2;
	assert_true(remote_gets(&stream, "\"status\":\"down\""));
	for (int i = 0; i < SILENT; i++)
		close(silent[i]);
	remote_end(&late);
	remote_end(&stream);
}

static void silent_remote_connections(void **state)
{
	crowd_out(false);
}

static void slow_local_connections(void **state)
{
	crowd_out(true);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup_tcp, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_stream_ends_with_its_token),
		TEST(a_quiet_stream_ends_with_its_role),
		TEST(a_slow_change_ends_with_its_token),
		TEST(silent_remote_connections),
		TEST(slow_local_connections),
	};

	base_files_raise();
	return cmocka_run_group_tests(tests, tls_world_make, world_remove);
}
