// SPDX-License-Identifier: GPL-2.0-or-later
/* One health probe. It runs in a child, so that the timeout covers name resolution, too. */
#include "cmservice.h"
#include "cmservice_tls.h"

#include <base/base_phrase.h>
#include <base/child_start.h>

#include <fcntl.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

/* The child writes the reason of a failure to @why_fd. */
struct attempt {
	struct conf_probe probe;
	const char *command;
	struct timeval connect;
	int why_fd;
};

static int connect_to(const struct attempt *attempt)
{
	struct addrinfo hints = { .ai_socktype = SOCK_STREAM }, *all;
	char port[8];
	int fd = -1, err;

	base_str_print(port, sizeof(port), "%u", attempt->probe.port);
	err = getaddrinfo(attempt->probe.host, port, &hints, &all);
	if (err) {
		dprintf(attempt->why_fd, "%s", gai_strerror(err));
		return -1;
	}
	for (const struct addrinfo *at = all; at; at = at->ai_next) {
		fd = socket(at->ai_family, SOCK_STREAM, 0);
		/* A kernel without IPv6 must not hide why the other addresses have failed. */
		if (fd < 0) {
			err = err ?: errno;
			continue;
		}
		setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &attempt->connect,
			   sizeof(attempt->connect));
		if (!connect(fd, at->ai_addr, at->ai_addrlen))
			break;
		err = errno == EINPROGRESS ? ETIMEDOUT : errno;
		close(fd);
		fd = -1;
	}
	freeaddrinfo(all);
	if (fd < 0)
		dprintf(attempt->why_fd, "%s", strerror(err));
	return fd;
}

static bool http_get(const struct attempt *attempt, int fd)
{
	const struct conf_probe *probe = &attempt->probe;
	bool six = strchr(probe->host, ':');
	char head[sizeof("HTTP/1.1 200")] = "";
	char request[sizeof(probe->path) + sizeof(probe->host) + 80];
	const char *fault = NULL;
	u64 status;

	signal(SIGPIPE, SIG_IGN);
	base_str_print(request, sizeof(request),
		       "GET %s HTTP/1.0\r\nHost: %s%s%s:%u\r\nUser-Agent: tocsin-probe\r\n\r\n",
		       probe->path, six ? "[" : "", probe->host, six ? "]" : "", probe->port);
	if (probe->tls) {
		fault = service_tls_ask(fd, probe->host, request, head, sizeof(head) - 1);
	} else {
		dprintf(fd, "%s", request);
		recv(fd, head, sizeof(head) - 1, MSG_WAITALL);
	}
	if (fault) {
		dprintf(attempt->why_fd, "TLS: %s", fault);
		return false;
	}
	if (strncmp(head, "HTTP/1.", 7) ||
	    base_str_u64(head + strlen("HTTP/1.1 "), 100, 999, &status)) {
		dprintf(attempt->why_fd, "no HTTP response");
		return false;
	}
	/* Take a small body, or the server logs a reset connection. */
	for (int i = 0; i < 8 && service_wait(fd, base_clock_ns() + 5 * BASE_NS_PER_MS); i++) {
		char body[16384];

		if (read(fd, body, sizeof(body)) <= 0)
			break;
	}
	dprintf(attempt->why_fd, PHRASE_PROBE_HTTP "%u", (unsigned int)status);
	return status >= 200 && status < 400;
}

static int attempt_run(const void *arg)
{
	const struct attempt *attempt = arg;
	int fd;

	if (attempt->probe.type == CONF_PROBE_COMMAND) {
		const char *const argv[] = { "sh", "-c", attempt->command, NULL };

		if (freopen("/dev/null", "w", stdout))
			child_become("/bin/sh", argv, NULL);
		return CHILD_CANNOT;
	}
	fd = connect_to(attempt);
	return fd < 0 || (attempt->probe.type == CONF_PROBE_HTTP && !http_get(attempt, fd));
}

bool service_probe(const struct service *service, char *why, size_t size)
{
	return service_probe_within(service, 0, why, size);
}

bool service_probe_within(const struct service *service, int connect_us, char *why, size_t size)
{
	struct attempt attempt = { .command = service->probe, .connect.tv_usec = connect_us };
	int ends[2], code;

	memset(why, 0, size);
	code = conf_probe_parse(service->probe, strlen(service->probe), &attempt.probe);
	if (code || pipe2(ends, O_CLOEXEC | O_NONBLOCK)) {
		base_str_print(why, size, "%s", strerror(code ? -code : errno));
		return false;
	}
	attempt.why_fd = ends[1];
	code = service_child_call(attempt_run, &attempt, service->probe_timeout_ns);
	if (code == -ETIMEDOUT)
		base_str_print(why, size, PHRASE_PROBE_SILENT " within %g s",
			       (double)service->probe_timeout_ns / BASE_NS_PER_S);
	else if (code < 0)
		base_str_print(why, size, "%s", strerror(-code));
	else if (read(ends[0], why, size - 1) <= 0)
		base_str_print(why, size, PHRASE_PROBE_EXIT "%d", code);
	close(ends[0]);
	close(ends[1]);
	return !code;
}
