// SPDX-License-Identifier: GPL-2.0-or-later
/* GET /metrics: the whole, and what the node and its cluster say of themselves. */
#include "cmomd_metrics.h"
#include "cmomd_page.h"
#include "cmomd_query.h"

#include <math.h>
#include <stdlib.h>
#include <status/reports.h>

double omd_seconds(const json_t *object, const char *name)
{
	return json_number_value(json_object_get(object, name)) / 1e9;
}

void omd_metric(struct expose *out, const json_t *object, const char *field,
		enum expose_type type, const char *name, const char *help)
{
	const json_t *value = json_object_get(object, field);
	size_t length = strlen(name);
	bool seconds = length > 8 && !strcmp(name + length - 8, "_seconds");
	double number = json_is_boolean(value) ? json_is_true(value) : json_number_value(value);

	if (!value || json_is_null(value))
		return;
	expose_family(out, type, name, seconds ? "seconds" : NULL, help);
	expose_sample(out, NULL, seconds && strstr(field, "_ns") ? number / 1e9 : number);
}

static const char *const node_states[] = {
	"running", "halted", "failed", "reforming", "joining", "unknown", NULL
};

static void nodes(struct expose *out, const struct omd_view *view)
{
	const json_t *node, *list = json_object_get(view->status, "nodes");
	size_t i;

	expose_family(out, EXPOSE_STATES, "tocsin_node_state", NULL,
		      "State of each configured node.");
	json_array_foreach(list, i, node) {
		const struct expose_label labels[] = {
			{ "node", base_json_text(node, "name") }, { }
		};

		expose_state(out, labels, node_states, base_json_text(node, "state"));
	}
	expose_family(out, EXPOSE_GAUGE, "tocsin_node_standby", NULL,
		      "1 while the node is in standby, and takes no package.");
	json_array_foreach(list, i, node) {
		const struct expose_label labels[] = {
			{ "node", base_json_text(node, "name") }, { }
		};

		expose_sample(out, labels, base_json_flag(node, "standby"));
	}
	expose_family(out, EXPOSE_INFO, "tocsin_node_version", NULL,
		      "The release that each node runs; for this node also another installed one.");
	json_array_foreach(list, i, node) {
		json_auto_t *versions = reports_versions(view->reports, node);
		const struct expose_label labels[] = {
			{ "node", base_json_text(node, "name") },
			{ "version", base_json_text(versions, "version") },
			{ "installed_version", base_json_text(versions, "installed_version") }, { }
		};

		if (json_object_size(versions))
			expose_sample(out, labels, 1);
	}
}

static void quorum_server(struct expose *out, const json_t *cluster)
{
	const json_t *server = json_object_get(cluster, "quorum_server");

	if (!server)
		return;
	expose_family(out, EXPOSE_GAUGE, "tocsin_quorum_server_up", NULL,
		      "1 while this node reaches the quorum server.");
	expose_sample(out, NULL, !strcmp(base_json_text(server, "status"), "up"));
}

static void lock_lun(struct expose *out, const json_t *cluster)
{
	const json_t *lun = json_object_get(cluster, "lock_lun");

	if (!lun)
		return;
	expose_family(out, EXPOSE_GAUGE, "tocsin_lock_lun_up", NULL,
		      "1 while this node can read and write the lock LUN.");
	expose_sample(out, NULL, base_json_is(lun, "status", "up"));
	expose_family(out, EXPOSE_GAUGE, "tocsin_lock_lun_latency_seconds", "seconds",
		      "Time of a read and a write: the third longest of the last minute.");
	expose_sample(out, NULL, (double)base_json_int(lun, "latency_ns") / BASE_NS_PER_S);
}

/* Every answer has all buckets: a new one would have no past. */
static void lateness(struct expose *out, const json_t *heartbeat)
{
	enum { CLASSES = 16 };
	const json_t *late = json_object_get(heartbeat, "late");
	double below = 64e-6, count = 0;

	if (!late)
		return;
	expose_family(out, EXPOSE_HISTOGRAM, "tocsin_heartbeat_lateness_seconds", "seconds",
		      "How late the kernel's heartbeat timer ran.");
	for (size_t i = 0; i < CLASSES; i++) {
		const json_t *class = json_array_get(late, i);

		count += json_number_value(json_object_get(class, "count"));
		expose_bucket(out, i + 1 < CLASSES ? below : (double)INFINITY, count);
		below *= 2;
	}
}

/* What is left of the margin between the end of a lease and the first takeover. */
static void lease(struct expose *out, const json_t *heartbeat)
{
	if (!heartbeat)
		return;
	expose_family(out, EXPOSE_GAUGE, "tocsin_lease_margin_seconds", "seconds",
		      "Smallest part of TOC_MARGIN that the safety timer's lateness has left.");
	expose_sample(out, NULL, omd_seconds(heartbeat, "toc_margin_ns") -
		      omd_seconds(heartbeat, "check_late_max_ns"));
}

static void own(struct expose *out, const json_t *status)
{
	const json_t *heartbeat = json_object_get(status, "heartbeat");
	const json_t *isolation = json_object_get(status, "isolation");

	omd_metric(out, status, "armed", EXPOSE_GAUGE, "tocsin_safety_timer_armed",
		   "1 while the kernel would reset this node in time.");
	omd_metric(out, status, "watchdog_s", EXPOSE_GAUGE, "tocsin_hardware_watchdog_seconds",
		   "Timeout of the hardware watchdog that cmcld feeds; 0: there is none.");
	omd_metric(out, status, "cmsrvassistd", EXPOSE_GAUGE, "tocsin_cmsrvassistd_up",
		   "1 while cmcld can start and halt packages here.");
	omd_metric(out, status, "late_max_ns", EXPOSE_GAUGE, "tocsin_cmcld_late_max_seconds",
		   "Longest time that cmcld's real-time thread could not run.");
	omd_metric(out, status, "dropped", EXPOSE_COUNTER, "tocsin_cmcld_messages_dropped",
		   "Messages dropped because a thread of cmcld did not keep up.");
	omd_metric(out, isolation, "isolated", EXPOSE_GAUGE, "tocsin_isolated",
		   "1 while this node waits for a quorum.");
	omd_metric(out, isolation, "outages", EXPOSE_COUNTER, "tocsin_isolations",
		   "Outages after which this node's quorum has returned.");
	omd_metric(out, isolation, "total_ns", EXPOSE_COUNTER, "tocsin_isolation_seconds",
		   "Length of the outages after which this node's quorum has returned.");
	lateness(out, heartbeat);
	lease(out, heartbeat);
	omd_metric(out, heartbeat, "toc_margin_ns", EXPOSE_GAUGE, "tocsin_toc_margin_seconds",
		   "TOC_MARGIN of the configuration.");
	omd_metric(out, heartbeat, "late_max_ns", EXPOSE_GAUGE,
		   "tocsin_heartbeat_late_max_seconds",
		   "Latest that the kernel's heartbeat timer ever ran.");
}

void omd_metrics_cluster(struct expose *out, const struct omd_view *view)
{
	const json_t *cluster = json_object_get(view->status, "cluster");
	const struct expose_label name[] = { { "cluster", base_json_text(cluster, "name") }, { } };
	static const char *const states[] = { "up", "starting", "down", "unknown", NULL };
	bool up = false;

	for (unsigned int i = 0; i < view->count; i++)
		up |= !strcmp(view->answers[i].daemon, "cmcld") && view->answers[i].value;
	expose_family(out, EXPOSE_GAUGE, "tocsin_cmcld_up", NULL,
		      "1 while cmcld answers on this node.");
	expose_sample(out, NULL, up);
	if (cluster) {
		expose_family(out, EXPOSE_INFO, "tocsin_cluster", NULL, "Name of the cluster.");
		expose_sample(out, name, 1);
		expose_family(out, EXPOSE_STATES, "tocsin_cluster_state", NULL,
			      "State of the cluster, as this node sees it.");
		expose_state(out, NULL, states, base_json_text(cluster, "status"));
	}
	omd_metric(out, cluster, "epoch", EXPOSE_COUNTER, "tocsin_view_changes",
		   "Views that the cluster has had: one more with each change of members.");
	omd_metric(out, cluster, "generation", EXPOSE_GAUGE, "tocsin_configuration_generation",
		   "Generation of the configuration in use.");
	quorum_server(out, cluster);
	lock_lun(out, cluster);
	nodes(out, view);
	own(out, view->status);
}

/* ---- the answer ---- */

static bool wants_open(const struct omd_call *call)
{
	const char *accept = MHD_lookup_connection_value(call->connection, MHD_HEADER_KIND,
							 "Accept");

	return accept && strstr(accept, "application/openmetrics-text");
}

static void on_view(void *arg, const struct omd_view *view)
{
	struct omd_call *call = arg;
	bool open = wants_open(call);
	struct expose *out = expose_create(open);
	struct MHD_Response *response = NULL;
	char *text = NULL;
	size_t size;

	if (out) {
		omd_metrics_cluster(out, view);
		omd_metrics_network(out, view);
		omd_metrics_packages(out, view);
		omd_metrics_storage(out, view);
		omd_metrics_problems(out, view);
		omd_metrics_takeover(out, call->omd, view);
		text = expose_end(out, &size);
	}
	if (text)
		response = MHD_create_response_from_buffer(size, text, MHD_RESPMEM_MUST_FREE);
	if (!response) {
		free(text);
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
		return;
	}
	MHD_add_response_header(response, "Content-Type", open ? EXPOSE_TYPE_OPEN :
				EXPOSE_TYPE_TEXT);
	MHD_add_response_header(response, "Cache-Control", "no-store");
	omd_headers_add(response);
	omd_reply(call, 200, response);
}

void omd_metrics(struct omd_call *call)
{
	if (omd_look(call->omd, NULL, OMD_CMCLD_OWN | OMD_CMLVMD | OMD_CMTAPED | OMD_STANDBY |
		     OMD_OUTSIDE, NULL, on_view, call))
		omd_reply_error(call, 500, ENOMEM, NULL, "out of memory");
}
