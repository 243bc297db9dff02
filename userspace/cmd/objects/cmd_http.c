// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_http.h"
#include "cmd.h"

#include <ipc/ipc.h>

#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define SILENCE_S	60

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

/* Sends the request and closes @fd. Return: the whole response, which the caller frees, or NULL. */
static char *exchange(int fd, const struct http_url *url)
{
	const struct timeval silence = { .tv_sec = SILENCE_S };
	char request[sizeof(url->text) + 64], *text = NULL;
	FILE *stream = fdopen(fd, "r");
	size_t size = 0;

	if (!stream) {
		close(fd);
		return NULL;
	}
	/* HTTP/1.0: the answer comes in one piece, and ends with the connection. */
	snprintf(request, sizeof(request), "GET %s HTTP/1.0\r\nHost: localhost\r\n\r\n", url->text);
	if (send(fd, request, strlen(request), MSG_NOSIGNAL) < 0 || fcntl(fd, F_SETFL, 0) ||
	    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &silence, sizeof(silence)) ||
	    getdelim(&text, &size, '\0', stream) < 0 || ferror(stream)) {
		free(text);
		text = NULL;
	}
	fclose(stream);
	return text;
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
	char *text;
	int fd, code;

	*answer = NULL;
	if (url->used >= sizeof(url->text))
		return cmd_error("the question is too long: some 8000 characters are the limit");
	fd = ipc_connect(cmd_path(CMD_RUN, "cmomd.sock"));
	if (fd < 0)
		return cmd_error("cmomd does not answer on this node (%s); run systemctl enable "
				 "--now tocsin-cmomd.socket", strerror(-fd));
	text = exchange(fd, url);
	if (!text)
		return cmd_error("cmomd did not answer; see /var/log/tocsin/cmomd.log");
	code = answer_read(text, answer);
	free(text);
	return code;
}
