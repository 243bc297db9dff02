/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Questions to this node's cmomd. */
#ifndef TOCSIN_CMD_HTTP_H
#define TOCSIN_CMD_HTTP_H

#include <base/jsontext.h>
#include <stddef.h>

/* A URL that grows; what does not fit is cut, and http_get() refuses it. */
struct http_url {
	char text[8192];
	size_t used;
};

/* Add text as it is. */
void http_url_add(struct http_url *url, const char *text);

/* Add a value, with whatever would mean something in a URL written as %XX; '/' stays. */
void http_url_quote(struct http_url *url, const char *value);

/**
 * http_get - one question
 * @answer: set to the JSON of the answer (caller drops it)
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int http_get(const struct http_url *url, json_t **answer);

#endif
