/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes metrics as Prometheus reads them: OpenMetrics 1.0, or the text format 0.0.4 before
 * it.  They differ in the names of counters and in types that the older one lacks.
 */
#ifndef CMOMD_EXPOSE_H
#define CMOMD_EXPOSE_H

#include <base/base.h>

#include <base/jsontext.h>

enum expose_type {
	EXPOSE_GAUGE,
	EXPOSE_COUNTER,		/* samples get the suffix _total */
	EXPOSE_INFO,		/* the suffix _info */
	EXPOSE_STATES,		/* one sample a state, one of which is 1 */
	EXPOSE_HISTOGRAM,
};

#define EXPOSE_TYPE_OPEN	"application/openmetrics-text; version=1.0.0; charset=utf-8"
#define EXPOSE_TYPE_TEXT	"text/plain; version=0.0.4; charset=utf-8"
#define EXPOSE_LABELS_MAX	5

struct expose;

/* A label; the list is ended by one without a name. */
struct expose_label {
	const char *name;
	const char *value;
};

struct expose *expose_create(bool open);

/**
 * expose_family - begin the next family; one without samples is left out
 * @name: without suffix; @unit: its last word, or NULL
 */
void expose_family(struct expose *out, enum expose_type type, const char *name, const char *unit,
		   const char *help);

/* A second one with the same labels is left out: it would spoil the whole answer. */
void expose_sample(struct expose *out, const struct expose_label *labels, double value);

/* All of @states, ended by NULL; one that is not among them counts as the last. */
void expose_state(struct expose *out, const struct expose_label *labels,
		  const char *const *states, const char *state);

/* One bucket: @count samples are at most @le; INFINITY comes last. */
void expose_bucket(struct expose *out, double le, double count);

/* Return: the text, for free(), or NULL; @out is gone. */
char *expose_end(struct expose *out, size_t *size);

#endif
