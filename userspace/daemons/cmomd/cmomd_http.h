/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * HTTP: connections, requests and answers.  A request is a call: its handler (omd_route())
 * answers at once with one of the omd_reply functions, or keeps the call and answers later;
 * it lives until then.
 */
#ifndef CMOMD_HTTP_H
#define CMOMD_HTTP_H

#include "cmomd.h"

#include <microhttpd.h>
#include <ipc/token.h>

#define OMD_BODY_MAX		(64 * 1024)
#define OMD_CONNECTIONS_MAX	1000
#define OMD_USER_CONNECTIONS	500	/* of one user but root, or of one address */
#define OMD_ROOT_CONNECTIONS	100	/* root gets these even if holders of tokens fill it */
#define OMD_USER_MAX		128

/**
 * struct omd_client - who is at the other end of a connection
 * @tcp: by TLS, with a token; else the kernel says who it is
 * @uid: of a local one
 * @host: address of a remote one, as text; "": local
 * @token, @user: of its latest request, if that token was valid; else ""
 * @call: the request under way, or NULL
 * @siblings: number of other connections of the same user or address
 * @dropped: its socket is shut down
 */
struct omd_client {
	struct omd_client *next;
	bool tcp;
	uid_t uid;
	char host[64];
	int fd;
	char token[TOKEN_TEXT_SIZE];
	char user[TOKEN_USER_MAX];
	struct omd_call *call;
	unsigned int siblings;
	bool dropped;
};

/**
 * struct omd_call - one request
 * @method: GET, HEAD is one, too, or POST
 * @path: without parameters
 * @uri: as it came
 * @user: name that belongs to its token; of local clients "", until somebody asks
 * @json: of a POST, an object
 * @looks: its answer needs the right to look at the cluster, for as long as it is sent
 */
struct omd_call {
	struct omd *omd;
	struct MHD_Connection *connection;
	struct omd_client *client;
	u64 start_ns;
	char method[8];
	char *path;
	char *uri;
	char user[OMD_USER_MAX];
	json_t *json;
	bool looks;
	/* Its own. */
	void (*named)(struct omd_call *call);
	bool seen;
	bool waits;
	char *body;
	size_t body_size;
	int status;
	struct MHD_Response *response;
	bool kept;
};

int omd_http_create(struct omd *omd);

/* Serve a listening socket; @tls: by TLS, with tokens. Return: 0 or -errno, logged. */
int omd_http_listen(struct omd *omd, int fd, bool tls);

/* Serve one connected socket, which is taken over. */
int omd_http_serve(struct omd *omd, int fd);

unsigned int omd_http_clients(const struct omd *omd);

/* Something was resumed, or a stream has news: look at all connections soon. */
void omd_http_wake(struct omd *omd);

/* ---- answers; each ends the call's handling ---- */

/* The response's reference is taken over. */
void omd_reply(struct omd_call *call, int status, struct MHD_Response *response);

/* The same with one that its owner keeps for ever. */
void omd_reply_kept(struct omd_call *call, int status, struct MHD_Response *response);

/* Text that several answers share; each keeps a reference, and so does who made it. */
struct omd_shared {
	unsigned int references;
	size_t size;
	char *text;
};

/* @json is taken over. Return: NULL: out of memory. */
struct omd_shared *omd_shared_json(json_t *json);
void omd_shared_drop(struct omd_shared *shared);

/* A JSON answer with that text. */
void omd_reply_shared(struct omd_call *call, int status, struct omd_shared *shared);


void omd_reply_json(struct omd_call *call, int status, json_t *json);

/**
 * omd_reply_error - {"error", "code", "remedy"}
 * @code: an errno as in scripting.rst, Errors; @remedy: what to do, or NULL
 */
void omd_reply_error(struct omd_call *call, int status, int code, const char *remedy,
		     const char *format, ...) __attribute__((format(printf, 5, 6)));

/* The status of HTTP that says about the same as an errno. */
int omd_status_of(int code);

/* Headers that every answer has. */
void omd_headers_add(struct MHD_Response *response);

/* ---- cmomd_route.c ---- */

/* A whole request has come. */
void omd_route(struct omd_call *call);

/* May it come at all? Before its body; false: it has been answered. */
bool omd_admit(struct omd_call *call);

#endif
