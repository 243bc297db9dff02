// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * cmcld emits exactly the fields of the table in lib/status, with its types. Two documents are
 * compared with it: one of a plain cluster, and one in which every optional field applies.
 * The list of problems is added as cmviewcl does it.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <conf/conf_storage_kind.h>
#include <poll.h>
#include <sched.h>

#include <assist/assist_frozen.h>
#include <base/base_json.h>
#include <base/base_space.h>
#include <ip/path_mtu.h>
#include <incident/incident.h>
#include <status/problem.h>
#include <status/reports.h>
#include <status/status_conf.h>
#include <status/status_table.h>

#include "cmcld_demo_conf.h"
#include "cmcld_frozen.h"
#include "cmcld_json.h"
#include "cmcld_mtu.h"
#include "cmcld_space.h"

#define TABLE	"userspace/lib/status/status_table.c"

enum { WEB, DB, BASE };

static const char cluster_file[] =
	"CLUSTER_NAME demo\nQS_HOST 192.0.2.9\nSITE_NAME east\n"
	"NODE_NAME n1\n SITE east\n NETWORK_INTERFACE eth0\n HEARTBEAT_IP 192.0.2.1/24\n"
	" NETWORK_INTERFACE eth1\n CAPACITY_NAME memory\n CAPACITY_VALUE 1.5\n"
	"NODE_NAME n2\n SITE east\n NETWORK_INTERFACE eth0\n HEARTBEAT_IP 192.0.2.2/24\n"
	" NETWORK_INTERFACE eth1\n FENCE_AGENT fence_ipmilan\n"
	"GENERIC_RESOURCE_NAME san\n GENERIC_RESOURCE_CMD /opt/san\n";

static const char *const package_files[] = {
	[WEB] = "package_name web\nnode_name *\npriority 10\nweight_name memory\nweight_value 1\n"
		"service_name httpd\nservice_cmd /bin/true\nservice_restart unlimited\n"
		"ip_subnet 192.0.2.0\nip_address 192.0.2.77\nip_address 192.0.2.78\n"
		"ip_address 192.0.2.79\n"
		"monitored_subnet 192.0.2.0\n"
		"vg data\nfs_name /dev/data/web\nfs_directory /srv/web\nfs_type ext4\n"
		"generic_resource_name san\n"
		"generic_resource_name free_gb\ngeneric_resource_up_criteria \">= 10\"\n"
		"dependency_name base\ndependency_condition base = UP\nprefer_away_from db\n"
		"start_after base\n",
	[DB] = "package_name db\nnode_name *\nservice_name sql\nservice_cmd /bin/true\n"
	       "primary_of base\nrecovery_policy automatic\n",
	[BASE] = "package_name base\npackage_type multi_node\nnode_name *\n"
		 "service_name pg\nocf_agent ocf:a:b\nocf_promotable yes\n",
};

/* ---- the documents ---- */

static struct conf *full_conf(void)
{
	struct conf_report *report = calloc(1, sizeof(*report));
	struct conf *conf = calloc(1, sizeof(*conf));

	conf_init(conf);
	conf_parse_cluster(conf, cluster_file, strlen(cluster_file), 0, report);
	for (int i = WEB; i <= BASE; i++)
		conf_parse_package(conf, package_files[i], strlen(package_files[i]), i + 1, report);
	for (int i = 0; i < conf->cluster.node_count; i++)
		conf->cluster.node[i].id = (u16)(i + 1);
	if (report->errors || conf_check(conf, report))
		fail_msg("%s: %s", report->error[0].what, report->error[0].found);
	free(report);
	conf->cluster.isolation_timeout_ns = 300 * BASE_NS_PER_S;
	return conf;
}

static void nodes_fill(struct cmcld_snapshot *snapshot)
{
	base_str_copy(snapshot->qs.address_down, sizeof(snapshot->qs.address_down),
		      "192.0.2.9:1238: no route");
	base_str_copy(snapshot->qs.space, sizeof(snapshot->qs.space),
		      "/var/lib/tocsin/qs: 0 MiB free");
	snapshot->wait = (struct cmcld_wait){ .until_ns = 1, .what = "node n2" };
	snapshot->phase = CMCLD_MEMBER;
	snapshot->node[0].state = snapshot->node[1].state = CMCLD_NODE_RUNNING;
	base_str_print(snapshot->node[0].version, TOCSIN_VERSION_MAX, "0.6");
	snapshot->view = (struct core_view){ .epoch = 7, .coordinator = 1, .count = 2 };
	for (u16 i = 0; i < 2; i++)
		snapshot->view.member[i].id = i + 1;
	/* n1's standby has taken over from eth0; n2's standby has no link. */
	snapshot->node[0].lan = (struct lan_state){
		.layout = 1, .status = { LAN_NO_LINK, LAN_UP }, .at = { 1, 1 }, .lan = { 1, 1 },
	};
	snapshot->node[1].lan = (struct lan_state){
		.layout = 1, .status = { LAN_UP, LAN_NO_LINK }, .at = { 0, 1 },
		.unrouted = 1, .dead_port = { "eno1", "eno2" },
	};
	snapshot->node[0].no_session = 2;
	snapshot->node[1].connected = true;
	snapshot->stuck = true;
	snapshot->isolated = (struct cmcld_isolated){
		.obstacle = "why", .purge_obstacle = "why", .doubtful_adapter = "e",
	};
	base_str_print(snapshot->node[1].disk_fault, sizeof(snapshot->node[1].disk_fault), "why");
	base_str_print(snapshot->node[1].duplicate, NEIGHBOUR_MAC_TEXT, "02:00:00:00:00:01");
	snapshot->node[1].standby = true;
	snapshot->node[1].fenced = (struct cmcld_fenced){
		CMCLD_FENCING_LEFT_OFF, "why",
		{ { CMCLD_DEVICE_WRONG, .stop_ns = 1, .why = "why" } },
	};
	snapshot->node[1].too_old = snapshot->wait.needs_upgrade = true;
	snapshot->node[1].conflict = (struct member_conflict){ MEMBER_CONFLICT_ERA, .with = 1 };
	snapshot->resources = (struct cmcld_values){
		.count = 2, .name = { "san", "free_gb" }, .extended = { false, true },
		.value = { { -1, 5 }, { -1, 5 } },
	};
	base_str_print(snapshot->attributes_unsaved, sizeof(snapshot->attributes_unsaved), "why");
	snapshot->hold_count = 1;
	snapshot->hold[0] = (struct hold_status){
		.thing = { HOLD_TAPE, "S1", "tape0", "backup" }, .state = HOLD_HELD, .node = 2,
	};
}

static u16 index_of(const struct conf *conf, const char *name)
{
	return (u16)(conf_package_by_name(conf, name) - conf->package);
}

static void packages_fill(struct cmcld_snapshot *snapshot)
{
	static u8 room[CONF_OUTLINE_MAX];
	const struct conf *conf = snapshot->conf;
	static const u8 address_states[] = {
		ASSIST_ADDRESS_CLOSED_LONG, ASSIST_ADDRESS_SOURCE_FAILED,
	};
	const struct pkg_obstacle obstacle = { .result = PKG_DONE + 1, .node = 2 };
	u16 web = index_of(conf, "web"), db = index_of(conf, "db");

	snapshot->package[web] = (struct pkg_status){
		.status = PKG_STATUS_UP, .state = PKG_RUNNING, .node = 1, .run = 1,
	};
	snapshot->failover_members = (struct pkg_failover_members){ .count = 2, .id = { 1, 2 } };
	snapshot->failover[web] = (struct pkg_failover_facts){
		.on = 1, .failed = 2, .auto_run = true,
	};
	snapshot->addresses.count = sizeof(address_states);
	for (u16 i = 0; i < snapshot->addresses.count; i++)
		snapshot->addresses.entry[i] = (struct cmcld_address){
			.address = conf->package[web].address[i].address, .node = 1, .run = 1,
			.state = address_states[i],
		};
	snapshot->storages.count = 1;
	snapshot->storages.entry[0] = (struct cmcld_storage){
		.package = "web", .node = 1, .run = 1, .report.why = "no disk", .latency_ms = 900,
		.gate_ms = 900,
	};
	snapshot->package[db] = (struct pkg_status){
		.node = 2, .run = 1, .why = PKG_WHY_CAPACITY, .fact.by = web + 1,
		.maintenance = true, .omit = 1, .last_halt_failed_node = 1, .waits = obstacle,
		.active = obstacle, .active_count = 1, .disabled = { 1 }, .expiring = { 1 },
		.left = 1, .barred = { 1 }, .retry_s = 10, .migration.stage = PKG_MIGRATION_DONE,
		.migration.receiver = 2, .reset_pending = true, .untried = true,
		.start_due_ns = UINT64_MAX,
	};
	snapshot->runs = (struct cmcld_book){ snapshot->run_bytes, CMCLD_SNAPSHOT_RUNS_BYTES, 0 };
	cmcld_book_add(&snapshot->runs, 2, 1,
		       conf_outline_make(conf, &conf->package[db], "n2", room));
	cmcld_book_add(&snapshot->runs, 1, 1,
		       conf_outline_make(conf, conf_package_by_name(conf, "base"), "n1", room));
	snapshot->instance[0] = (struct pkg_status){
		.node = 1, .run = 1, .role = CONF_REPLICA_REPLICA, .waits = obstacle,
	};
	snapshot->instance[1] = snapshot->package[index_of(conf, "base")] = (struct pkg_status){
		.run = 1, .why = PKG_WHY_SERVICE, .waits = obstacle, .disabled = { 2 },
		.fact.step = conf_storage_kinds[0].step,
	};
	cmcld_errors_set(&snapshot->errors, "base", 2, 1, "denied");
	snapshot->package[db].state = snapshot->instance[0].state = PKG_STARTING;
	cmcld_errors_await(&snapshot->errors, "db", 2, 1, "refused");
	cmcld_errors_await(&snapshot->errors, "base", 1, 1, "refused");
	snapshot->attribute[snapshot->attribute_count++].node = 1;
	attr_entry_fill(snapshot->attribute, "base", "tocsin.r0", "1 1 09 2 512 27 copying slowly");
}

static void paths_fill(struct cmcld_paths *paths)
{
	paths->count = 1;
	paths->path[0] = (struct cmcld_path){ .peer = 2, .state = "up", .words = CORE_WORDS_OFF };
	paths->stats.late_count = 2;
	paths->stats.late[1].below_ns = ~0ULL;
	paths->stats.late[1].count = 1;
}

/* Replaces the library's: space is always short. */
unsigned int base_space_check(const char *const *places, char text[BASE_SPACE_TEXT_MAX])
{
	base_str_print(text, BASE_SPACE_TEXT_MAX, "/ 1 MiB of 100 MiB free");
	return 1;
}

int base_space_writable(const char *place)
{
	return -EROFS;
}

/* Replaces the library's, and sends nothing. */
int path_mtu_lost(const struct conf_address *to)
{
	return 9000;
}

static void mtu_fill(json_t *status, const struct cmcld_snapshot *snapshot)
{
	const json_t *peer = json_array_get(json_object_get(status, "nodes"), 1);
	u64 end_ns = base_clock_ns() + 60 * BASE_NS_PER_S;
	struct cmcld_mtu *mtu = cmcld_mtu_create();

	cmcld_mtu_look(mtu, snapshot);
	while (!json_object_get(peer, "large_packets_lost") && base_clock_ns() < end_ns) {
		sched_yield();
		cmcld_mtu_report(mtu, status);
	}
	cmcld_mtu_destroy(mtu);
}

static void space_fill(json_t *status)
{
	static const char *const places[] = { "/no/such/place", NULL };
	const json_t *self = json_array_get(json_object_get(status, "nodes"), 0);
	u64 end_ns = base_clock_ns() + 60 * BASE_NS_PER_S;
	struct cmcld_space *space = cmcld_space_create(places);

	while (!json_object_get(self, "unwritable") && base_clock_ns() < end_ns) {
		sched_yield();
		cmcld_space_report(space, status);
	}
	cmcld_space_destroy(space);
}

/* These two replace the library's: package web stays frozen. */
void assist_frozen_visit(const char *directory,
			 void (*visit)(const char *package, const char *cgroup, void *arg),
			 void *arg)
{
	visit("web", "/no/such/cgroup", arg);
}

bool assist_frozen_by(const char *cgroup, char by[BASE_PATH_MAX])
{
	return !base_str_copy(by, BASE_PATH_MAX, cgroup) && !strcmp(cgroup, "/no/such/cgroup");
}

/* It takes seconds until a package counts, so all documents share the thread. */
static void frozen_fill(json_t *status)
{
	static struct cmcld_frozen *frozen;
	const json_t *self = json_array_get(json_object_get(status, "nodes"), 0);
	u64 end_ns = base_clock_ns() + 60 * BASE_NS_PER_S;

	frozen = frozen ?: cmcld_frozen_create("");
	while (!json_object_get(self, "frozen") && base_clock_ns() < end_ns) {
		poll(NULL, 0, 10);
		cmcld_frozen_report(frozen, status);
	}
}

/* Takes @conf over. @full: all that can apply does. */
static json_t *document(struct conf *conf, bool full)
{
	struct cmcld_snapshot *snapshot = calloc(1, sizeof(*snapshot));
	struct cmcld_paths *paths = calloc(1, sizeof(*paths));
	json_auto_t *drill = json_pack("{s:{s:s,s:[s],s:[s]}}", "passed", "checked", "all",
				       "warnings", "one", "skipped_steps", "kill");
	json_auto_t *reports = json_pack("{s:{s:{s:s}}}", "n1", "cmclconfd", "installed", "0.4");
	json_t *status, *node;
	size_t at;

	assert_non_null(conf);
	snapshot->conf = conf;
	snapshot->self = paths->self = 1;
	/* The cluster with a lock LUN waits for missing nodes. */
	snapshot->stuck = snapshot->isolated.regroups = conf->cluster.node[0].lock_lun;
	snapshot->qs.state = NET_QS_UP;
	snapshot->refusal = MEMBER_REFUSAL_ERA;
	if (full) {
		nodes_fill(snapshot);
		packages_fill(snapshot);
		paths_fill(paths);
	}
	status = cmcld_json_status(snapshot, paths, NULL);
	assert_non_null(status);
	if (full) {
		space_fill(status);
		mtu_fill(status, snapshot);
		frozen_fill(status);
	}
	for (const struct status_field *field = status_document.fields; field->name; field++)
		assert_false(field->type & STATUS_DERIVED && json_object_get(status, field->name));
	json_object_set_new(status, "problems", problem_list(status, NULL));
	json_array_foreach(json_object_get(status, "nodes"), at, node)
		json_object_update_new(node, reports_versions(reports, node));
	json_object_update_new(json_array_get(json_object_get(status, "nodes"), 0),
			       reports_silence(reports, status, "n1"));
	json_array_foreach(json_object_get(status, "packages"), at, node)
		json_object_set_new(node, "drill", incident_drill_summary(drill, ""));
	free(paths);
	free(snapshot);
	free(conf);
	return status;
}

/* ---- the comparison ---- */

/**
 * struct survey
 * @seen: has a member for the path of each field that was found
 * @partial: fields that are not optional may be absent
 */
struct survey {
	json_t *seen;
	bool partial;
	unsigned int faults;
};

static void fault(struct survey *survey, const char *path, const char *text)
{
	print_error("%s: %s\n", path, text);
	survey->faults++;
}

static unsigned int type_of(const json_t *value)
{
	static const unsigned int types[] = {
		[JSON_OBJECT] = STATUS_OBJECT, [JSON_STRING] = STATUS_STRING,
		[JSON_INTEGER] = STATUS_INTEGER | STATUS_NUMBER, [JSON_REAL] = STATUS_NUMBER,
		[JSON_TRUE] = STATUS_BOOLEAN, [JSON_FALSE] = STATUS_BOOLEAN,
		[JSON_NULL] = STATUS_NULL,
	};

	return types[json_typeof(value)];
}

static void object_check(struct survey *survey, const char *path,
			 const struct status_object *object, json_t *json);

static void value_check(struct survey *survey, const char *path, const struct status_field *field,
			json_t *value)
{
	json_object_set_new(survey->seen, path, json_true());
	if (!(type_of(value) & field->type))
		fault(survey, path, "its type differs from that in " TABLE);
	else if (field->object && json_is_object(value))
		object_check(survey, path, field->object, value);
}

static void object_check(struct survey *survey, const char *path,
			 const struct status_object *object, json_t *json)
{
	const struct status_field *field;
	json_t *value, *item;
	const char *name;
	char below[200];
	size_t i;

	json_object_foreach(json, name, value) {
		base_str_print(below, sizeof(below), "%s.%s", path, name);
		field = status_field_find(object, name);
		if (!field)
			fault(survey, below, "emitted, but missing in " TABLE);
		else if (!(field->type & STATUS_LIST))
			value_check(survey, below, field, value);
		else if (!json_is_array(value))
			fault(survey, below, "not a list, unlike in " TABLE);
		else
			json_array_foreach(value, i, item)
				value_check(survey, below, field, item);
	}
	for (field = object->fields; field->name && !survey->partial; field++) {
		base_str_print(below, sizeof(below), "%s.%s", path, field->name);
		if (!(field->type & STATUS_OPTIONAL) && !json_object_get(json, field->name))
			fault(survey, below, "not emitted, and not OPTIONAL in " TABLE);
	}
}

static void document_check(struct survey *survey, json_t *status)
{
	object_check(survey, "", &status_document, status);
	json_decref(status);
}

static void unseen_check(struct survey *survey, const char *path,
			 const struct status_object *object)
{
	char below[200];

	for (const struct status_field *field = object->fields; field->name; field++) {
		base_str_print(below, sizeof(below), "%s.%s", path, field->name);
		if (!json_object_get(survey->seen, below))
			fault(survey, below, "in " TABLE ", but never emitted; if it needs a "
			      "certain situation, add that to this test");
		else if (field->object)
			unseen_check(survey, below, field->object);
	}
}

static void cmcld_emits_the_table(void **state)
{
	const char *const plain[] = {
		"package_name db\nnode_name *\nservice_name sql\nservice_cmd /bin/true\n", NULL };
	struct survey survey = { .seen = json_object() };
	struct conf *with_lun = full_conf();

	/* Any text serves as the device's name. */
	with_lun->cluster.node[0].lock_lun = with_lun->cluster.qs.host;
	with_lun->cluster.node[1].lock_lun = with_lun->cluster.qs.host;
	with_lun->cluster.qs.host = 0;
	document_check(&survey, document(with_lun, false));
	document_check(&survey, document(demo_conf("", 0, plain), false));
	document_check(&survey, document(full_conf(), false));
	document_check(&survey, document(full_conf(), true));
	unseen_check(&survey, "", &status_document);
	json_decref(survey.seen);
	assert_int_equal(survey.faults, 0);
}

static void configuration_gives_part_of_it(void **state)
{
	struct survey survey = { .seen = json_object(), .partial = true };
	struct conf *conf = full_conf();

	for (unsigned int parts = 0; parts <= (STATUS_CONF_STATES | STATUS_CONF_QUORUM); parts++) {
		json_t *status = status_conf_document(conf, parts, "n2");
		const json_t *nodes = json_object_get(status, "nodes");
		bool states = parts & STATUS_CONF_STATES;

		assert_string_equal(base_json_text(base_json_named(nodes, "n1"), "state"),
				    states ? "unknown" : "");
		assert_string_equal(base_json_text(base_json_named(nodes, "n2"), "state"),
				    states ? "halted" : "");
		assert_int_equal(json_array_size(json_object_get(status, "packages")), 3);
		assert_int_equal(!json_object_get(json_object_get(status, "cluster"),
						  "quorum_server"), !(parts & STATUS_CONF_QUORUM));
		document_check(&survey, status);
	}
	json_decref(survey.seen);
	free(conf);
	assert_int_equal(survey.faults, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cmcld_emits_the_table),
		cmocka_unit_test(configuration_gives_part_of_it),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
