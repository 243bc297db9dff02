// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_http.h"
#include "cmd.h"

#include <ipc/ipc.h>

#include <ctype.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define SILENCE_MS	60000
#define ANSWER_MAX	(64 * 1024 * 1024)

void http_url_add(struct http_url *url, const char *text)
{
	size_t length = strlen(text);

	if (url->used + length >= sizeof(url->text)) {
		url->used = sizeof(url->text);
		return;
	}
	memcpy(url->text + url->used, text, length + 1);
	url->used += length;
}

void http_url_quote(struct http_url *url, const char *value)
{
	char one[4];

	for (; *value; value++) {
		unsigned char byte = (unsigned char)*value;

		snprintf(one, sizeof(one), isalnum(byte) || strchr("-._~/", byte) ? "%c" : "%%%02X",
			 byte);
		http_url_add(url, one);
	}
}

static bool wait_for(int fd, short events)
{
	struct pollfd ready = { .fd = fd, .events = events };
	int count;

	do
		count = poll(&ready, 1, SILENCE_MS);
	while (count < 0 && errno == EINTR);
	return count == 1;
}

static bool send_all(int fd, const char *text)
{
	size_t size = strlen(text);

	while (size && wait_for(fd, POLLOUT)) {
		ssize_t put = send(fd, text, size, MSG_NOSIGNAL);

		if (put < 0 && errno != EAGAIN)
			return false;
		text += put > 0 ? put : 0;
		size -= put > 0 ? (size_t)put : 0;
	}
	return !size;
}

/* Up to the end of the connection; NULL: there is none, or too much came. */
static char *receive_all(int fd)
{
	size_t size = 0, room = 0;
	char *text = NULL;

	while (wait_for(fd, POLLIN)) {
		ssize_t got;

		if (size + 65536 > room) {
			char *grown = realloc(text, room = 2 * room + 131072);

			if (!grown || room > 2 * ANSWER_MAX)
				break;
			text = grown;
		}
		got = recv(fd, text + size, room - size - 1, 0);
		if (!got) {
			text[size] = '\0';
			return text;
		}
		if (got < 0 && errno != EAGAIN && errno != EINTR)
			break;
		size += got > 0 ? (size_t)got : 0;
	}
	free(text);
	return NULL;
}

static int exchange(int fd, const struct http_url *url, char **answer)
{
	/* HTTP/1.0: the answer comes in one piece, and ends with the connection. */
	bool sent = send_all(fd, "GET ") && send_all(fd, url->text) &&
		    send_all(fd, " HTTP/1.0\r\nHost: localhost\r\n\r\n");

	*answer = sent ? receive_all(fd) : NULL;
	return *answer ? CMD_OK : cmd_error("cmomd did not answer; see /var/log/tocsin/cmomd.log");
}

static int answer_read(const char *text, json_t **answer)
{
	const char *body = strstr(text, "\r\n\r\n"), *error;
	int status = 0, code;

	if (sscanf(text, "HTTP/1.%*d %d", &status) == 1 && body)
		*answer = json_loads(body + 4, JSON_REJECT_DUPLICATES, NULL);
	if (status == 200 && *answer)
		return CMD_OK;
	error = json_string_value(json_object_get(*answer, "error"));
	code = cmd_error("%s", error ? error : "cmomd's answer cannot be read; command and daemon "
			 "may be of different versions");
	json_decref(*answer);
	*answer = NULL;
	return code;
}

int http_get(const struct http_url *url, json_t **answer)
{
	char *text = NULL;
	int fd, code;

	*answer = NULL;
	if (url->used >= sizeof(url->text))
		return cmd_error("the question is too long: some 8000 characters are the limit");
	fd = ipc_connect(cmd_path(CMD_RUN, "cmomd.sock"));
	if (fd < 0)
		return cmd_error("cmomd does not answer on this node (%s); run systemctl enable "
				 "--now tocsin-cmomd.socket", strerror(-fd));
	code = exchange(fd, url, &text);
	close(fd);
	if (!code)
		code = answer_read(text, answer);
	free(text);
	return code;
}
