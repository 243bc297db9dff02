// SPDX-License-Identifier: GPL-2.0-or-later
#include "ipc_stream.h"

#include <arpa/inet.h>
#include <stdlib.h>

static u64 deadline_of(const struct ipc_call *call)
{
	return call->timeout_ns ? base_clock_ns() + call->timeout_ns : UINT64_MAX;
}

static int write_all(const struct ipc_stream *stream, const void *data, size_t size, u64 deadline)
{
	const u8 *at = data;

	while (size) {
		ssize_t put = stream->write(stream->arg, at, size, deadline);

		if (put < 0)
			return put == -EPIPE ? -ECONNRESET : (int)put;
		at += put;
		size -= (size_t)put;
	}
	return 0;
}

static int read_all(const struct ipc_stream *stream, void *data, size_t size, u64 deadline)
{
	u8 *at = data;

	while (size) {
		ssize_t got = stream->read(stream->arg, at, size, deadline);

		if (!got)
			return -ECONNRESET;
		if (got < 0)
			return (int)got;
		at += got;
		size -= (size_t)got;
	}
	return 0;
}

static int send_request(const struct ipc_stream *stream, const struct ipc_call *call)
{
	json_t *request;
	char *text;
	size_t size;
	u32 length;
	int err;

	request = utf8_pack("{s:s,s:b}", "op", call->op, "pieces", 1);
	if (!request)
		return -ENOMEM;
	if ((call->args && json_object_set(request, "args", call->args) < 0) ||
	    (call->as && json_object_set(request, "as", call->as) < 0)) {
		json_decref(request);
		return -ENOMEM;
	}
	text = json_dumps(request, JSON_COMPACT);
	json_decref(request);
	if (!text)
		return -ENOMEM;
	size = strlen(text);
	length = htonl((u32)size);
	if (size > IPC_FRAME_MAX)
		err = -EMSGSIZE;
	else
		err = write_all(stream, &length, sizeof(length), deadline_of(call));
	if (!err)
		err = write_all(stream, text, size, deadline_of(call));
	free(text);
	return err;
}

/* An answer, put together from one frame or more. */
struct text {
	char *at;
	size_t size;
};

/* Append a frame. Returns its first byte as it came, or -errno. */
static int read_frame(const struct ipc_stream *stream, u64 deadline, struct text *text)
{
	u32 length;
	char first, *grown;
	int err = read_all(stream, &length, sizeof(length), deadline);

	if (err)
		return err;
	length = ntohl(length);
	if (!length || length > IPC_FRAME_MAX || text->size + length > IPC_ANSWER_MAX + 1)
		return -EPROTO;
	grown = realloc(text->at, text->size + length);
	if (!grown)
		return -ENOMEM;
	text->at = grown;
	err = read_all(stream, &first, 1, deadline);
	if (err)
		return err;
	if (first != '+' && first != '.')
		text->at[text->size++] = first;
	err = read_all(stream, text->at + text->size, length - 1, deadline);
	text->size += length - 1;
	return err ? err : first;
}

/* Read one answer as a JSON object; NULL with *err set. */
static json_t *read_object(const struct ipc_stream *stream, u64 deadline, int *err)
{
	struct text text = { 0 };
	json_t *object = NULL;
	int first;

	do
		first = read_frame(stream, deadline, &text);
	while (first == '+');
	*err = first < 0 ? first : 0;
	if (!*err)
		object = json_loadb(text.at, text.size, JSON_REJECT_DUPLICATES, NULL);
	free(text.at);
	if (!*err && !json_is_object(object)) {
		json_decref(object);
		*err = -EPROTO;
		return NULL;
	}
	return object;
}

/* Take the final reply apart. Return as ipc_call(). */
static int final_reply(json_t *object, json_t **reply)
{
	json_t *result = json_object_get(object, "result");
	json_t *error = json_object_get(object, "error");
	json_int_t code;

	if (result) {
		*reply = json_incref(result);
		return 0;
	}
	if (!json_is_string(error))
		return -EPROTO;
	code = json_integer_value(json_object_get(object, "code"));
	*reply = json_incref(error);
	return code > 0 && code < 4096 ? -(int)code : -EIO;
}

/* The server closed before it took the request; it may have said why. */
static int refusal(const struct ipc_stream *stream, const struct ipc_call *call,
		   json_t **reply)
{
	int err, ignored;
	json_t *object = read_object(stream, deadline_of(call), &ignored);

	err = object ? final_reply(object, reply) : -ECONNRESET;
	json_decref(object);
	return err;
}

int ipc_stream_call(const struct ipc_stream *stream, const struct ipc_call *call,
		    json_t **reply)
{
	int err = send_request(stream, call);

	*reply = NULL;
	if (err == -ECONNRESET)
		return refusal(stream, call, reply);
	while (!err) {
		json_t *object = read_object(stream, deadline_of(call), &err);
		json_t *progress;

		if (!object)
			break;
		progress = json_object_get(object, "progress");
		if (!progress) {
			err = final_reply(object, reply);
			json_decref(object);
			return err;
		}
		if (call->progress)
			call->progress(call->arg, progress);
		json_decref(object);
	}
	return err;
}
