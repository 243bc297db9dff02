/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Metrics, a file for what they are about. */
#ifndef CMOMD_METRICS_H
#define CMOMD_METRICS_H

#include "cmomd_class.h"
#include "cmomd_expose.h"

/* Seconds of a field in ns. */
double omd_seconds(const json_t *object, const char *name);

/* A gauge or counter without labels; left out when there is no such field. */
void omd_metric(struct expose *out, const json_t *object, const char *field,
		enum expose_type type, const char *name, const char *help);

void omd_metrics_cluster(struct expose *out, const struct omd_view *view);
void omd_metrics_network(struct expose *out, const struct omd_view *view);
void omd_metrics_packages(struct expose *out, const struct omd_view *view);
void omd_metrics_problems(struct expose *out, const struct omd_view *view);
void omd_metrics_storage(struct expose *out, const struct omd_view *view);

/* The last takeover, as it was known at the last request; asks for a newer one. */
void omd_metrics_takeover(struct expose *out, struct omd *omd, const struct omd_view *view);

#endif
