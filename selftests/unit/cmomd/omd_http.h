/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A client of HTTP that does what the test says, also what no client should do. */
#ifndef OMD_HTTP_H
#define OMD_HTTP_H

#include <base/base.h>

#include <base/jsontext.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define HTTP	static __attribute__((unused))

struct http {
	int fd;
	char *text;		/* all that came */
	size_t size;
	int status;
	const char *body;
	json_t *json;		/* of the body, if it is that */
};

static const char *http_socket;

HTTP int http_connect(void)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	base_str_copy(address.sun_path, sizeof(address.sun_path), http_socket);
	if (connect(fd, (struct sockaddr *)&address, sizeof(address))) {
		close(fd);
		return -1;
	}
	return fd;
}

/* One read. Return: more may come. */
HTTP bool http_read(struct http *http)
{
	char *grown = realloc(http->text, http->size + 65536 + 1);
	ssize_t got;

	assert_non_null(grown);
	http->text = grown;
	got = read(http->fd, grown + http->size, 65536);
	http->size += got > 0 ? (size_t)got : 0;
	http->text[http->size] = '\0';
	return got > 0;
}

HTTP void http_take(struct http *http)
{
	const char *body = strstr(http->text, "\r\n\r\n");

	if (body && sscanf(http->text, "HTTP/1.%*d %d", &http->status) == 1) {
		http->body = body + 4;
		http->json = json_loads(http->body, JSON_DECODE_ANY, NULL);
	}
}

HTTP void http_end(struct http *http)
{
	json_decref(http->json);
	free(http->text);
	if (http->fd >= 0)
		close(http->fd);
	memset(http, 0, sizeof(*http));
	http->fd = -1;
}

HTTP void http_write(int fd, const char *text)
{
	assert_int_equal(send(fd, text, strlen(text), MSG_NOSIGNAL), strlen(text));
}

/* @headers: lines, each with its \r\n; the connection ends with the answer */
HTTP struct http http_ask(const char *method, const char *path, const char *headers,
			  const char *body)
{
	struct http http = { .fd = http_connect() };
	char *text;

	assert_true(http.fd >= 0);
	assert_true(asprintf(&text, "%s %s HTTP/1.1\r\nHost: n1\r\nConnection: close\r\n%s"
			     "Content-Length: %zu\r\n\r\n%s", method, path, headers,
			     strlen(body), body) > 0);
	http_write(http.fd, text);
	free(text);
	while (http_read(&http))
		;
	http_take(&http);
	return http;
}

HTTP struct http http_get(const char *path)
{
	return http_ask("GET", path, "", "");
}

HTTP struct http http_post(const char *path, const char *body)
{
	return http_ask("POST", path, "Content-Type: application/json\r\n", body);
}

/* A text of the answer's JSON, or "". */
HTTP const char *http_text(const struct http *http, const char *name)
{
	const char *text = json_string_value(json_object_get(http->json, name));

	return text ? text : "";
}

#endif
