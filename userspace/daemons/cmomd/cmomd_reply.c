// SPDX-License-Identifier: GPL-2.0-or-later
/* Answers, and what all of them have in common. */
#include "cmomd_http.h"
#include "cmomd_sign.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#define BLOCK_BYTES	(64 << 10)

void omd_headers_add(struct MHD_Response *response)
{
	static const char *const headers[][2] = {
		/* Only what this server has; no script or style inside of a page's text. */
		{ "Content-Security-Policy", "default-src 'self'; base-uri 'none'; "
		  "form-action 'none'; frame-ancestors 'none'" },
		{ "X-Content-Type-Options", "nosniff" },
		{ "X-Frame-Options", "DENY" },
		{ "Referrer-Policy", "no-referrer" },
		{ "Cross-Origin-Resource-Policy", "same-origin" },
		{ "Cross-Origin-Opener-Policy", "same-origin" },
	};

	for (size_t i = 0; i < sizeof(headers) / sizeof(headers[0]); i++)
		MHD_add_response_header(response, headers[i][0], headers[i][1]);
}

struct omd_shared *omd_shared_json(json_t *json)
{
	struct omd_shared *shared = calloc(1, sizeof(*shared));
	char *text = json && shared ? json_dumps(json, JSON_COMPACT) : NULL;

	json_decref(json);
	if (!text) {
		free(shared);
		return NULL;
	}
	*shared = (struct omd_shared){ .references = 1, .size = strlen(text), .text = text };
	return shared;
}

void omd_shared_drop(struct omd_shared *shared)
{
	if (!shared || --shared->references)
		return;
	free(shared->text);
	free(shared);
}

static void on_sent(void *arg)
{
	omd_shared_drop(arg);
}

static ssize_t on_read(void *arg, uint64_t at, char *buffer, size_t size)
{
	const struct omd_shared *shared = arg;

	if (at >= shared->size)
		return MHD_CONTENT_READER_END_OF_STREAM;
	if (size > shared->size - at)
		size = shared->size - at;
	memcpy(buffer, shared->text + at, size);
	return (ssize_t)size;
}

/*
 * The text is read in blocks: libmicrohttpd 0.9.72 cannot say when it is done with a buffer that
 * belongs to something else.  Return: NULL: out of memory.
 */
static struct MHD_Response *response_of(struct omd_shared *shared)
{
	struct MHD_Response *response = !shared ? NULL :
		MHD_create_response_from_callback(shared->size, BLOCK_BYTES, on_read, shared,
						  on_sent);

	if (!response)
		return NULL;
	shared->references++;
	MHD_add_response_header(response, "Content-Type", "application/json");
	MHD_add_response_header(response, "Cache-Control", "no-store");
	omd_headers_add(response);
	return response;
}

static struct MHD_Response *out_of_memory(void)
{
	static const char text[] = "{\"error\": \"out of memory\", \"code\": 12}";

	return MHD_create_response_from_buffer(sizeof(text) - 1, (void *)text,
					       MHD_RESPMEM_PERSISTENT);
}

void omd_reply_shared(struct omd_call *call, int status, struct omd_shared *shared)
{
	struct MHD_Response *response = response_of(shared);

	omd_reply(call, response ? status : 500, response ? response : out_of_memory());
}

void omd_reply_json(struct omd_call *call, int status, json_t *json)
{
	struct omd_shared *shared = omd_shared_json(json);

	omd_reply_shared(call, status, shared);
	omd_shared_drop(shared);
}

void omd_reply_error(struct omd_call *call, int status, int code, const char *remedy,
		     const char *format, ...)
{
	char text[4 * OMD_TEXT_MAX];
	struct MHD_Response *response;
	struct omd_shared *shared;
	json_t *json;
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	json = utf8_pack("{s:o,s:i}", "error", utf8_string(text), "code", code);
	if (remedy && json)
		json_object_set_new(json, "remedy", utf8_string(remedy));
	shared = omd_shared_json(json);
	response = response_of(shared);
	omd_shared_drop(shared);
	if (!response)
		response = out_of_memory();
	if (status == 401)
		MHD_add_response_header(response, "WWW-Authenticate", omd_sign_challenge(call));
	if (status == 405)
		MHD_add_response_header(response, "Allow", remedy ? remedy : "GET, HEAD");
	omd_reply(call, status, response);
}

int omd_status_of(int code)
{
	static const struct {
		int code, status;
	} table[] = {
		{ EACCES, 403 }, { EPERM, 403 }, { ENOENT, 404 }, { EINVAL, 400 },
		{ E2BIG, 400 }, { EMSGSIZE, 413 }, { EALREADY, 409 }, { EBUSY, 409 },
		{ EHOSTDOWN, 409 }, { ENOTCONN, 503 }, { ECONNREFUSED, 503 }, { ESHUTDOWN, 503 },
		{ ETIMEDOUT, 504 }, { EOPNOTSUPP, 501 },
	};

	for (size_t i = 0; i < sizeof(table) / sizeof(table[0]); i++)
		if (table[i].code == code)
			return table[i].status;
	return 502;
}
