// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One health probe. What may block runs in a child, so that the timeout covers it: a command, name
 * resolution and TLS. Other probes need no child, whose start would cost more than the probe.
 */
#include "cmservice.h"
#include "cmservice_tls.h"

#include <base/base_phrase.h>
#include <base/child_start.h>
#include <conf/conf_address.h>

#include <fcntl.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/*
 * @connect_ns: a limit for each connection, or 0; @end_ns: of the whole probe
 * @why: the reason of a failure; a child also writes it to @why_fd
 */
struct attempt {
	struct conf_probe probe;
	const char *command;
	u64 connect_ns, end_ns;
	char *why;
	size_t why_size;
	int why_fd;
};

/* Return: 0, or an errno. */
static int connect_await(const struct attempt *attempt, int fd, const struct addrinfo *to)
{
	u64 until_ns = attempt->connect_ns ? base_clock_ns() + attempt->connect_ns : SERVICE_NEVER;
	socklen_t size = sizeof(int);
	int err;

	if (connect(fd, to->ai_addr, to->ai_addrlen) && errno != EINPROGRESS)
		return errno;
	if (!service_wait_writable(fd, until_ns < attempt->end_ns ? until_ns : attempt->end_ns))
		return ETIMEDOUT;
	return getsockopt(fd, SOL_SOCKET, SO_ERROR, &err, &size) ? errno : err;
}

static int connect_to(const struct attempt *attempt)
{
	struct addrinfo hints = { .ai_socktype = SOCK_STREAM }, *all;
	char port[8];
	int fd = -1, err;

	base_str_print(port, sizeof(port), "%u", attempt->probe.port);
	err = getaddrinfo(attempt->probe.host, port, &hints, &all);
	if (err) {
		base_str_print(attempt->why, attempt->why_size, "%s", gai_strerror(err));
		return -1;
	}
	for (const struct addrinfo *at = all; at; at = at->ai_next) {
		fd = socket(at->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
		/* A kernel without IPv6 must not hide why the other addresses have failed. */
		if (fd < 0) {
			err = err ?: errno;
			continue;
		}
		err = connect_await(attempt, fd, at);
		if (!err)
			break;
		close(fd);
		fd = -1;
	}
	freeaddrinfo(all);
	if (fd < 0)
		base_str_print(attempt->why, attempt->why_size, "%s", strerror(err));
	return fd;
}

/* Sends @request, which fits into the socket's buffer, and reads up to @size bytes. */
static void plain_ask(int fd, const char *request, char *head, size_t size, u64 until_ns)
{
	send(fd, request, strlen(request), MSG_NOSIGNAL);
	for (size_t got = 0; got < size && service_wait(fd, until_ns); ) {
		ssize_t more = read(fd, head + got, size - got);

		if (more <= 0)
			break;
		got += (size_t)more;
	}
}

static bool http_get(const struct attempt *attempt, int fd)
{
	const struct conf_probe *probe = &attempt->probe;
	bool six = strchr(probe->host, ':');
	char head[sizeof("HTTP/1.1 200")] = "";
	char request[sizeof(probe->path) + sizeof(probe->host) + 80];
	const char *fault = NULL;
	u64 status;

	base_str_print(request, sizeof(request),
		       "GET %s HTTP/1.0\r\nHost: %s%s%s:%u\r\nUser-Agent: tocsin-probe\r\n\r\n",
		       probe->path, six ? "[" : "", probe->host, six ? "]" : "", probe->port);
	if (probe->tls) {
		signal(SIGPIPE, SIG_IGN);
		fcntl(fd, F_SETFL, 0);
		fault = service_tls_ask(fd, probe->host, request, head, sizeof(head) - 1);
	} else {
		plain_ask(fd, request, head, sizeof(head) - 1, attempt->end_ns);
	}
	if (fault) {
		base_str_print(attempt->why, attempt->why_size, "TLS: %s", fault);
		return false;
	}
	if (strncmp(head, "HTTP/1.", 7) ||
	    base_str_u64(head + strlen("HTTP/1.1 "), 100, 999, &status)) {
		base_str_print(attempt->why, attempt->why_size, "no HTTP response");
		return false;
	}
	/* Take a small body, or the server logs a reset connection. */
	for (int i = 0; i < 8 && service_wait(fd, base_clock_ns() + 5 * BASE_NS_PER_MS); i++) {
		char body[16384];

		if (read(fd, body, sizeof(body)) <= 0)
			break;
	}
	base_str_print(attempt->why, attempt->why_size, PHRASE_PROBE_HTTP "%u",
		       (unsigned int)status);
	return status >= 200 && status < 400;
}

static bool server_ask(const struct attempt *attempt)
{
	int fd = connect_to(attempt);
	bool passed = fd >= 0 && (attempt->probe.type != CONF_PROBE_HTTP || http_get(attempt, fd));

	if (fd >= 0)
		close(fd);
	return passed;
}

static int child_run(const void *arg)
{
	const struct attempt *attempt = arg;
	bool passed;

	if (attempt->probe.type == CONF_PROBE_COMMAND) {
		const char *const argv[] = { "sh", "-c", attempt->command, NULL };

		if (freopen("/dev/null", "w", stdout))
			child_become("/bin/sh", argv, NULL);
		return CHILD_CANNOT;
	}
	passed = server_ask(attempt);
	dprintf(attempt->why_fd, "%s", attempt->why);
	return !passed;
}

/* Return: as service_child_call(). */
static int child_ask(struct attempt *attempt, u64 timeout_ns)
{
	int ends[2], code;

	if (pipe2(ends, O_CLOEXEC | O_NONBLOCK))
		return -errno;
	attempt->why_fd = ends[1];
	attempt->end_ns = SERVICE_NEVER;
	code = service_child_call(child_run, attempt, timeout_ns);
	if (code >= 0 && read(ends[0], attempt->why, attempt->why_size - 1) <= 0)
		base_str_print(attempt->why, attempt->why_size, PHRASE_PROBE_EXIT "%d", code);
	close(ends[0]);
	close(ends[1]);
	return code;
}

/* Return: as child_ask(). */
static int direct_ask(struct attempt *attempt, u64 timeout_ns)
{
	attempt->end_ns = timeout_ns ? base_clock_ns() + timeout_ns : SERVICE_NEVER;
	if (server_ask(attempt))
		return 0;
	return base_clock_ns() >= attempt->end_ns ? -ETIMEDOUT : 1;
}

/* A connection must come from the cgroup of the package, which selects its source address. */
static bool needs_child(const struct conf_probe *probe)
{
	struct conf_address address;

	return probe->type == CONF_PROBE_COMMAND || probe->tls || service_child_has_cgroup() ||
	       conf_address_parse(probe->host, strlen(probe->host), &address);
}

bool service_probe(const struct service *service, char *why, size_t size)
{
	return service_probe_within(service, 0, why, size);
}

bool service_probe_within(const struct service *service, int connect_us, char *why, size_t size)
{
	struct attempt attempt = {
		.command = service->probe, .connect_ns = (u64)connect_us * 1000,
		.why = why, .why_size = size,
	};
	int code = conf_probe_parse(service->probe, strlen(service->probe), &attempt.probe);

	memset(why, 0, size);
	if (!code && needs_child(&attempt.probe))
		code = child_ask(&attempt, service->probe_timeout_ns);
	else if (!code)
		code = direct_ask(&attempt, service->probe_timeout_ns);
	if (code == -ETIMEDOUT)
		base_str_print(why, size, PHRASE_PROBE_SILENT " within %g s",
			       (double)service->probe_timeout_ns / BASE_NS_PER_S);
	else if (code < 0)
		base_str_print(why, size, "%s", strerror(-code));
	return !code;
}
