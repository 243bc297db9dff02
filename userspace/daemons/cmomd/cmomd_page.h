/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is read beside the classes. */
#ifndef CMOMD_PAGE_H
#define CMOMD_PAGE_H

#include "cmomd_http.h"

/* Read the page's files, once; only these are served. Return: 0 or -ENOMEM. */
int omd_pages_create(struct omd *omd);

void omd_page(struct omd_call *call);

/* GET /v1/story: what happened last, to a package or to any. */
void omd_story(struct omd_call *call);

/* GET /v1/incidents */
void omd_incidents(struct omd_call *call);

/* GET /v1/openapi.json: made of the tables by which requests are read. */
void omd_openapi(struct omd_call *call);

/* GET /metrics: OpenMetrics, or the text format before it, by the Accept header. */
void omd_metrics(struct omd_call *call);

/* GET /v1/events/stream: changes of the cluster's state, as server-sent events. */
int omd_streams_create(struct omd *omd);

/* Let the streams of dropped clients end. */
void omd_streams_wake(struct omd *omd);
void omd_stream(struct omd_call *call);

#endif
