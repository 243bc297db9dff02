// SPDX-License-Identifier: GPL-2.0-or-later
/* Metrics of networks, packages and volume groups. */
#include "cmomd_metrics.h"

#include <status/reports.h>

#include <stdio.h>
#include <stdlib.h>

/* ---- networks ---- */

static void interfaces(struct expose *out, const struct omd_view *view)
{
	const json_t *node, *interface;
	size_t i, k;

	expose_family(out, EXPOSE_GAUGE, "tocsin_interface_up", NULL,
		      "1 while the interface of a node works; left out when that is not known.");
	json_array_foreach(json_object_get(view->status, "nodes"), i, node) {
		json_array_foreach(json_object_get(node, "interfaces"), k, interface) {
			const char *status = base_json_text(interface, "status");
			const struct expose_label labels[] = {
				{ "node", base_json_text(node, "name") },
				{ "interface", base_json_text(interface, "name") },
				{ "address", base_json_text(interface, "address") }, { }
			};

			if (!strcmp(status, "up") || !strcmp(status, "down"))
				expose_sample(out, labels, !strcmp(status, "up"));
		}
	}
}

static double path_up(const json_t *path)
{
	return !strcmp(base_json_text(path, "state"), "up");
}

static double path_rtt(const json_t *path)
{
	return omd_seconds(path, "rtt_ns");
}

static double path_heard(const json_t *path)
{
	return omd_seconds(path, "last_heard_ns");
}

static double path_lost(const json_t *path)
{
	return json_number_value(json_object_get(path, "lost"));
}

static void paths(struct expose *out, const struct omd_view *view, double (*value)(const json_t *))
{
	const json_t *node, *path;
	size_t i, k;

	json_array_foreach(json_object_get(view->status, "nodes"), i, node) {
		json_array_foreach(json_object_get(node, "paths"), k, path) {
			char number[24];
			const struct expose_label labels[] = {
				{ "peer", base_json_text(node, "name") }, { "path", number }, { }
			};

			snprintf(number, sizeof(number), "%lld", (long long)json_integer_value(
					 json_object_get(path, "path")));
			expose_sample(out, labels, value(path));
		}
	}
}

void omd_metrics_network(struct expose *out, const struct omd_view *view)
{
	const json_t *heartbeat = json_object_get(view->status, "heartbeat"), *count;
	const char *reason;

	interfaces(out, view);
	expose_family(out, EXPOSE_GAUGE, "tocsin_path_up", NULL,
		      "1 while heartbeats of the peer come by that path.");
	paths(out, view, path_up);
	expose_family(out, EXPOSE_GAUGE, "tocsin_path_round_trip_seconds", "seconds",
		      "Time of the last heartbeat to the peer and back.");
	paths(out, view, path_rtt);
	expose_family(out, EXPOSE_GAUGE, "tocsin_path_silence_seconds", "seconds",
		      "Time since the last heartbeat of the peer.");
	paths(out, view, path_heard);
	expose_family(out, EXPOSE_COUNTER, "tocsin_path_heartbeats_lost", NULL,
		      "Heartbeats of the peer that did not come.");
	paths(out, view, path_lost);
	omd_metric(out, heartbeat, "sent", EXPOSE_COUNTER, "tocsin_heartbeats_sent",
		   "Heartbeats sent.");
	omd_metric(out, heartbeat, "received", EXPOSE_COUNTER, "tocsin_heartbeats_received",
		   "Heartbeats received.");
	omd_metric(out, heartbeat, "send_errors", EXPOSE_COUNTER, "tocsin_heartbeat_send_errors",
		   "Heartbeats that the network refused to send.");
	expose_family(out, EXPOSE_COUNTER, "tocsin_heartbeats_refused", NULL,
		      "Datagrams that were no heartbeats of this cluster.");
	json_object_foreach(json_object_get(heartbeat, "refused"), reason, count) {
		const struct expose_label labels[] = { { "reason", reason }, { } };

		expose_sample(out, labels, json_number_value(count));
	}
}

/* ---- packages ---- */

static const char *const package_states[] = {
	"up", "down", "restarting", "starting", "halting", "failing", "start_wait",
	"relocate_wait", "halt_wait", "fail_wait", "partially_down", "detached", "unknown", NULL
};
static const char *const service_states[] = { "up", "down", "restarting", "unknown", NULL };

static void packages_status(struct expose *out, const json_t *packages)
{
	const json_t *package;
	size_t i;

	expose_family(out, EXPOSE_STATES, "tocsin_package_status", NULL,
		      "Status of each configured package, running or not.");
	json_array_foreach(packages, i, package) {
		const struct expose_label labels[] = {
			{ "package", base_json_text(package, "name") }, { }
		};

		expose_state(out, labels, package_states, base_json_text(package, "status"));
	}
}

static void packages_flags(struct expose *out, const json_t *packages)
{
	const json_t *package;
	size_t i;

	expose_family(out, EXPOSE_GAUGE, "tocsin_package_auto_run", NULL,
		      "1 while the package starts and moves by itself.");
	json_array_foreach(packages, i, package) {
		const struct expose_label labels[] = {
			{ "package", base_json_text(package, "name") }, { }
		};

		expose_sample(out, labels, json_is_true(json_object_get(package, "auto_run")) &&
			      !json_is_true(json_object_get(package, "maintenance")));
	}
	expose_family(out, EXPOSE_GAUGE, "tocsin_package_failed", NULL,
		      "1 when the package's start or halt has failed.");
	json_array_foreach(packages, i, package) {
		const struct expose_label labels[] = {
			{ "package", base_json_text(package, "name") }, { }
		};
		const char *state = base_json_text(package, "state");

		expose_sample(out, labels, !strcmp(state, "failed") ||
			      !strcmp(state, "halt_aborted"));
	}
	expose_family(out, EXPOSE_GAUGE, "tocsin_package_node", NULL,
		      "1 for the node that has the package.");
	json_array_foreach(packages, i, package) {
		const struct expose_label labels[] = {
			{ "package", base_json_text(package, "name") },
			{ "node", base_json_text(package, "node") }, { }
		};

		if (*labels[1].value)
			expose_sample(out, labels, 1);
	}
}

static void services(struct expose *out, const json_t *packages, bool restarts)
{
	const json_t *package, *service;
	size_t i, k;

	json_array_foreach(packages, i, package) {
		json_array_foreach(json_object_get(package, "services"), k, service) {
			const struct expose_label labels[] = {
				{ "package", base_json_text(package, "name") },
				{ "service", base_json_text(service, "name") }, { }
			};

			if (restarts)
				expose_sample(out, labels, json_number_value(
						      json_object_get(service, "restarts")));
			else
				expose_state(out, labels, service_states,
					     base_json_text(service, "status"));
		}
	}
}

/* No node is asked for another's metrics, so it is Prometheus that compares the scripts. */
static void scripts(struct expose *out, const struct omd_view *view, const json_t *packages)
{
	const json_t *all = json_object_get(reports_get(view->reports, view->self, "cmclconfd"),
					    "packages"), *package;
	size_t i;

	json_array_foreach(packages, i, package) {
		const struct expose_label labels[] = {
			{ "package", base_json_text(package, "name") }, { }
		};
		const json_t *findings = json_object_get(all, labels[0].value);
		const char *path;
		json_t *digest;
		u32 sum = 0;

		json_object_foreach(json_object_get(findings, "scripts"), path, digest)
			sum += (u32)strtoull(json_string_value(digest) ?: "", NULL, 16);
		json_object_foreach(json_object_get(findings, "trees"), path, digest)
			sum += (u32)strtoull(base_json_text(digest, "digest"), NULL, 16);
		if (sum && !base_json_int(findings, "errors") &&
		    !base_json_is(package, "state", "maintenance"))
			expose_sample(out, labels, sum);
	}
}

/* The same for the paths that cmsync has copied. */
static void synced(struct expose *out, const struct omd_view *view)
{
	const json_t *report = reports_get(view->reports, view->self, "cmclconfd");
	const char *path;
	json_t *tree;

	json_object_foreach(json_object_get(report, "synced"), path, tree)
		expose_sample(out, (const struct expose_label[]){ { "file", path }, { } },
			      (u32)strtoull(base_json_text(tree, "digest"), NULL, 16));
}

/* A number is divided by @unit.  The state, which may be any word, becomes a label. */
static void replicas(struct expose *out, const json_t *packages, const char *field, double unit)
{
	static const char *const roles[] = { "primary", "replica", "changing", "stopped", NULL };
	const json_t *package, *one;
	size_t i, k;

	json_array_foreach(packages, i, package) {
		json_array_foreach(json_object_get(package, "instances"), k, one) {
			const char *word = base_json_text_or(one, field, NULL);
			bool is_state = word && strcmp(field, "role");
			const struct expose_label labels[] = {
				{ "package", base_json_text(package, "name") },
				{ "node", base_json_text(one, "name") },
				{ is_state ? "state" : NULL, word }, { }
			};

			if (is_state)
				expose_sample(out, labels, 1);
			else if (word)
				expose_state(out, labels, roles, word);
			else if (json_is_integer(json_object_get(one, field)))
				expose_sample(out, labels, base_json_real(one, field) / unit);
		}
	}
}

void omd_metrics_packages(struct expose *out, const struct omd_view *view)
{
	const json_t *packages = json_object_get(view->status, "packages");

	packages_status(out, packages);
	packages_flags(out, packages);
	expose_family(out, EXPOSE_STATES, "tocsin_service_status", NULL,
		      "Status of each service of the packages.");
	services(out, packages, false);
	expose_family(out, EXPOSE_COUNTER, "tocsin_service_restarts", NULL,
		      "Restarts of the service since its package was started.");
	services(out, packages, true);
	expose_family(out, EXPOSE_GAUGE, "tocsin_package_scripts_checksum", NULL,
		      "Checksum of the package's scripts on this node.");
	scripts(out, view, packages);
	expose_family(out, EXPOSE_GAUGE, "tocsin_synced_checksum", NULL,
		      "Checksum on this node of each path that cmsync has copied.");
	synced(out, view);
	expose_family(out, EXPOSE_STATES, "tocsin_replica_role", NULL, "Role of each replica.");
	replicas(out, packages, "role", 1);
	expose_family(out, EXPOSE_GAUGE, "tocsin_replica_score", NULL,
		      "Score of the replica; a negative one is never promoted.");
	replicas(out, packages, "score", 1);
	expose_family(out, EXPOSE_GAUGE, "tocsin_replica_state", NULL,
		      "1 for the state that the replica's agent reports.");
	replicas(out, packages, "replica_state", 1);
	expose_family(out, EXPOSE_GAUGE, "tocsin_replica_timeline", NULL,
		      "Timeline of the replica's data.");
	replicas(out, packages, "timeline", 1);
	expose_family(out, EXPOSE_GAUGE, "tocsin_replica_lag_bytes", "bytes",
		      "How far the replica is behind the primary.");
	replicas(out, packages, "lag_bytes", 1);
	expose_family(out, EXPOSE_GAUGE, "tocsin_replica_progress_ratio", "ratio",
		      "How much of the replica's copy is done.");
	replicas(out, packages, "progress_percent", 100);
}

/* ---- volume groups ---- */

static const char *const reservations[] = {
	"held", "none", "unsupported", "disabled", "lost", "fault", "unconfirmed", "unshared", NULL
};

static void groups(struct expose *out, const struct omd_view *view, bool missing)
{
	const json_t *group;
	size_t k;

	for (unsigned int i = 0; i < view->count; i++) {
		if (strcmp(view->answers[i].daemon, "cmlvmd"))
			continue;
		json_array_foreach(json_object_get(view->answers[i].value, "vgs"), k, group) {
			const struct expose_label labels[] = {
				{ "volume_group", base_json_text(group, "name") }, { }
			};

			if (missing)
				expose_sample(out, labels, json_number_value(
						      json_object_get(group, "missing")));
			else
				expose_state(out, labels, reservations,
					     base_json_text(group, "reservation"));
		}
	}
}

void omd_metrics_storage(struct expose *out, const struct omd_view *view)
{
	expose_family(out, EXPOSE_GAUGE, "tocsin_volume_group_missing_disks", NULL,
		      "Disks of the volume group that this node does not see.");
	groups(out, view, true);
	expose_family(out, EXPOSE_STATES, "tocsin_volume_group_reservation", NULL,
		      "State of the volume group's reservation, as this node sees it.");
	groups(out, view, false);
}
