/* SPDX-License-Identifier: GPL-2.0-or-later */
/* GET /v1/CLASS and /v1/CLASS/KEY: from the URL to the objects. */
#ifndef CMOMD_QUERY_H
#define CMOMD_QUERY_H

#include "cmomd_class.h"
#include "cmomd_http.h"

/* @key: what follows "CLASS/", or NULL: the list. */
void omd_query(struct omd_call *call, const struct omd_class *class, const char *key);

/**
 * omd_look - ask the sources of a class, for others who need its objects
 * @call: the view has only what its user may read; NULL: what everybody may
 * @done: gets what there is; valid until it returns
 * Return: 0 or -ENOMEM; then @done is not called.
 */
int omd_look(struct omd *omd, const struct omd_call *call, unsigned int sources,
	     json_t *event_args, void (*done)(void *arg, const struct omd_view *view), void *arg);

#endif
