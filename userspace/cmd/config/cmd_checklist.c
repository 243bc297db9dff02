// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_checklist.h"
#include "cmd_checklist_item.h"

#include <stdarg.h>
#include <base/base.h>
#include <base/base_json.h>
#include <conf/conf_item.h>

#define NAMES_MAX	5
#define NOTES_MAX	8

static enum mark ok_if(bool seen)
{
	return seen ? OK : MISSING;
}

/* @value: a flag or number that must be set; NULL if it was not seen */
static enum mark ok_if_set(const json_t *value)
{
	return value ? ok_if(json_is_true(value) || json_integer_value(value)) : UNKNOWN;
}

/* ---- the cluster and its nodes ---- */

static enum mark tie_breaker(const struct subject *node)
{
	const struct conf_cluster *cluster = &node->conf->cluster;
	const json_t *seen = json_object_get(json_object_get(node->status, "cluster"),
					     cluster->qs.host ? "quorum_server" : "lock_lun");

	if (cluster->node_count < 2)
		return NOT_NEEDED;
	if (!cluster->qs.host && !cluster->node[0].lock_lun)
		return checklist_power_tie(node);
	return seen ? ok_if(base_json_is(seen, "status", "up") && base_json_flag(seen, "arbiter")) :
	       UNKNOWN;
}

/* A node without networks still reaches a lock LUN, and must find out that it is cut off. */
static enum mark gateway(const struct subject *node)
{
	const struct conf_cluster *cluster = &node->conf->cluster;

	if (!cluster->node[0].lock_lun)
		return NOT_NEEDED;
	for (u16 i = 0; i < cluster->subnet_count; i++)
		if (cluster->subnet[i].target_count)
			return OK;
	return ok_if_set(json_object_get(node->facts, "gateway"));
}

static enum mark heartbeats(const struct subject *node)
{
	const json_t *peer, *path;
	size_t i, j, peers = 0;

	if (node->conf->cluster.node_count < 2)
		return NOT_NEEDED;
	if (conf_path_count(node->conf) < 2)
		return MISSING;
	json_array_foreach(json_object_get(node->status, "nodes"), i, peer) {
		unsigned int up = 0;

		if (base_json_is(peer, "name", node->name) || !base_json_is(peer, "status", "up"))
			continue;
		json_array_foreach(json_object_get(peer, "paths"), j, path)
			up += base_json_is(path, "state", "up");
		if (up < 2)
			return MISSING;
		peers++;
	}
	return peers + 1 == node->conf->cluster.node_count ? OK : UNKNOWN;
}

static enum mark isolation(const struct subject *node)
{
	const json_t *seen = json_object_get(node->status, "isolation");

	if (node->conf->cluster.node_count < 2)
		return NOT_NEEDED;
	if (!node->conf->cluster.isolation_timeout_ns)
		return MISSING;
	return seen ? ok_if(!*base_json_text(seen, "obstacle") &&
			    !base_json_is(seen, "mode", "reset")) : UNKNOWN;
}

static enum mark crash_dumps(const struct subject *node)
{
	return ok_if_set(json_object_get(json_object_get(node->facts, "settings"),
					 "kexec_crash_loaded"));
}

static enum mark watchdog(const struct subject *node)
{
	return ok_if_set(json_object_get(node->status, "watchdog_s"));
}

static enum mark autostart(const struct subject *node)
{
	return ok_if_set(json_object_get(node->facts, "autostart"));
}

/* Only the node that has reserved a package's disks knows whether the others see that. */
static bool is_confirmed(const struct subject *node, const char *package)
{
	const json_t *facts;
	const char *name;

	json_object_foreach(node->nodes, name, facts)
		if (base_json_flag(json_object_get(facts, "confirmed"), package))
			return true;
	return false;
}

static enum mark reservations(const struct subject *node)
{
	json_t *packages = json_object_get(node->facts, "reservations"), *answer;
	enum mark mark = !packages ? UNKNOWN : json_object_size(packages) ? OK : NOT_NEEDED;
	const char *name;

	json_object_foreach(packages, name, answer) {
		if (node->conf->cluster.forced_pr_disable || base_json_is(packages, name, "no"))
			return MISSING;
		if (!base_json_is(packages, name, "yes") || !is_confirmed(node, name))
			mark = UNKNOWN;
	}
	return mark;
}

static enum mark alerts(const struct subject *all)
{
	return ok_if(all->conf->cluster.alert_mail || all->conf->cluster.alert_command);
}

/* ---- packages ---- */

static enum mark failover(const struct subject *one)
{
	const json_t *seen = base_json_named(json_object_get(one->status, "packages"), one->name);

	if (one->package->type != CONF_FAILOVER)
		return NOT_NEEDED;
	if (one->package->node_count < 2)
		return MISSING;
	return ok_if_set(json_object_get(seen, "auto_run"));
}

static enum mark probes(const struct subject *one)
{
	if (!one->package->service_count)
		return NOT_NEEDED;
	return ok_if(conf_item_next(one->conf, one->package, NULL, "service_probe") ||
		     conf_item_next(one->conf, one->package, NULL, "ocf_agent"));
}

/* ---- the list ---- */

enum scope { CLUSTER, NODES, PACKAGES };

static const struct item {
	const char *name;
	enum scope scope;
	enum mark (*judge)(const struct subject *subject);
	const char *ok, *todo;
} items[] = {
	{ "tie-breaker", NODES, tie_breaker, "works for all nodes",
	  "set up or repair a quorum server or lock LUN" },
	{ "fence devices", NODES, checklist_fence_devices, "they answer all other members",
	  "repair or measure them" },
	{ "gateway for a lock LUN", NODES, gateway, "all nodes have one, or a polling target",
	  "add a default route or a POLLING_TARGET" },
	{ "heartbeat networks", NODES, heartbeats, "two or more work between all nodes",
	  "add or repair a second network with HEARTBEAT_IP" },
	{ "isolation", NODES, isolation, "all nodes can wait for a quorum",
	  "run tocsin edit --unset ISOLATION_TIMEOUT, and remove obstacles that tocsin status -v "
	  "names" },
	{ "crash dumps", NODES, crash_dumps, "all nodes have loaded a crash kernel",
	  "set up kdump, and reboot" },
	{ "hardware watchdog", NODES, watchdog, "runs on all nodes",
	  "set CMCLD_WATCHDOG in /etc/tocsin/tocsin.conf" },
	{ "clock rates", NODES, checklist_clock_rates, "all agree to 1000 ppm",
	  "find the wrong clock, and give that node another clock source" },
	{ "serial console", NODES, checklist_serial_console, "no obstacle to the heartbeat",
	  "print less on it, or it can delay the heartbeat" },
	{ "cloud timeouts", NODES, checklist_cloud_timeouts, "they outlast routine maintenance",
	  "lengthen them, or routine maintenance resets a node" },
	{ "cloud settings", NODES, checklist_cloud_settings, "as the vendor's guide demands",
	  "change them as the vendor's guide demands" },
	{ "start at boot", NODES, autostart, "enabled on all nodes",
	  "remove AUTOSTART_CMCLD=0, and enable tocsin-autostart" },
	{ "alerts", CLUSTER, alerts, "configured; test the delivery with cmalert --test",
	  "set ALERT_MAIL_ID or ALERT_COMMAND" },
	{ "failover", PACKAGES, failover, "all failover packages have a second node and AUTO_RUN",
	  "name a second node, and enable AUTO_RUN with tocsin start --enable" },
	{ "probes", PACKAGES, probes, "all packages with services have a probe or agent",
	  "add a service_probe" },
	{ "reservations", NODES, reservations, "held, and seen by the packages' other nodes",
	  "use disks whose persistent reservations all nodes share, without FORCED_PR_DISABLE" },
};

/* A cmcld that is no member knows too little. */
static const json_t *member_status(const struct examination *exam, const char *node)
{
	const json_t *status = json_object_get(json_object_get(exam->nodes, node), "status");
	const json_t *self = base_json_named(json_object_get(status, "nodes"), node);

	return base_json_is(self, "status", "up") ? status : NULL;
}

/* Return: false if @scope has no subject with this @index. */
static bool subject_get(const struct examination *exam, enum scope scope, u16 index,
			struct subject *out)
{
	const struct conf *conf = exam->conf;

	*out = (struct subject){ .conf = conf, .nodes = exam->nodes };
	if (scope == NODES && index < conf->cluster.node_count) {
		out->name = conf->cluster.node[index].name;
		out->facts = json_object_get(exam->nodes, out->name);
		out->status = member_status(exam, out->name);
	} else if (scope == PACKAGES && index < conf->package_count) {
		out->package = &conf->package[index];
		out->name = out->package->name;
		for (u16 i = 0; !out->status && i < conf->cluster.node_count; i++)
			out->status = member_status(exam, conf->cluster.node[i].name);
	}
	return out->name || (scope == CLUSTER && !index);
}

void checklist_note(const struct subject *subject, const char *format, ...)
{
	char text[512];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	utf8_object_set_new(subject->notes, text, json_true());
}

static void notes_print(FILE *out, const struct examination *exam, const struct item *item,
			enum mark worst)
{
	json_auto_t *all = json_object();
	struct subject subject;
	unsigned int count = 0;
	const char *text;
	json_t *value;

	for (u16 i = 0; subject_get(exam, item->scope, i, &subject); i++) {
		subject.notes = json_object();
		if (item->judge(&subject) == worst)
			json_object_update(all, subject.notes);
		json_decref(subject.notes);
	}
	json_object_foreach(all, text, value)
		if (count++ < NOTES_MAX)
			fprintf(out, "%11s%s\n", "", text);
}

static void item_print(FILE *out, const struct examination *exam, const struct item *item)
{
	static const char *const marks[] = { "n/a", "ok", "unknown", "todo" };
	const char *const texts[] = { "nothing needs it", item->ok, "not seen", item->todo };
	enum mark worst = NOT_NEEDED;
	struct subject subject;
	unsigned int named = 0;

	for (u16 i = 0; subject_get(exam, item->scope, i, &subject); i++) {
		enum mark mark = item->judge(&subject);

		worst = mark > worst ? mark : worst;
	}
	fprintf(out, "  %-8s %s: %s", marks[worst], item->name, texts[worst]);
	for (u16 i = 0; worst > OK && subject_get(exam, item->scope, i, &subject); i++)
		if (subject.name && item->judge(&subject) == worst && named++ < NAMES_MAX)
			fprintf(out, "%s%s", named > 1 ? ", " : " (", subject.name);
	if (named > NAMES_MAX)
		fprintf(out, " and %u more", named - NAMES_MAX);
	fputs(named ? ")\n" : "\n", out);
	notes_print(out, exam, item, worst);
}

void checklist_print(FILE *out, const struct examination *exam)
{
	fputs("Checklist for production:\n", out);
	for (size_t i = 0; i < sizeof(items) / sizeof(items[0]); i++)
		item_print(out, exam, &items[i]);
}
