// SPDX-License-Identifier: GPL-2.0-or-later
/* What a node knows of its packages' processes, mounts, addresses, disks and tapes. */
#include "stored.h"

#include <conf/conf_address.h>
#include <ip/relocatable.h>
#include <ipc/replica_report.h>
#include <storage/scsi_guard.h>

#include "cmlvmd_journal.h"
#include "cmservice_family.h"
#include "cmservice_replica.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_table.h"
#include "cmsrvassistd_trace.h"
#include "cmtaped_table.h"

#define PACKAGES	RUN "/packages"

static struct assistd assistd = { .state_dir = PACKAGES, .cgroup = "no-cgroup" };
static const struct lvmd lvmd = { .options = { .etc = ETC, .state = STATE, .node = NODE_NAME } };

/* The linker puts these two in the place of those that act on the processes and the network. */
__typeof__(assistd_service_adopt) __wrap_assistd_service_adopt;
__typeof__(assistd_barrier_review) __wrap_assistd_barrier_review;

void __wrap_assistd_service_adopt(struct assistd_package *package, u16 service, pid_t pid, u64 born)
{
	package->service[service].pid = pid;
}

void __wrap_assistd_barrier_review(struct assistd_package *package)
{
}

/* Return: the package of the file PACKAGE.SUFFIX, as a restarted cmsrvassistd finds it. */
static const struct assistd_package *package_load(const char *path)
{
	const char *name = strrchr(path, '/') + 1;
	const struct assistd_package *package;

	assistd_state_load(&assistd);
	package = assistd_package_find(&assistd, strndup(name, strcspn(name, ".")));
	MUST(package && package->phase == ASSISTD_UP && !package->fault[0]);
	return package;
}

static void state_print(const char *path)
{
	const struct assistd_package *package = package_load(path);
	const struct assist_package *def = &package->def;

	printf("run %u, incarnation %" PRIx64 ", log %s, timeouts %" PRIu64 " and %" PRIu64 " ns\n",
	       package->run, package->incarnation, def->log_file, def->run_timeout_ns,
	       def->halt_timeout_ns);
	for (u16 i = 0; i < def->variable_count; i++)
		puts(def->variable[i]);
	for (u16 i = 0; i < def->word_count; i++)
		printf("%s%c", def->word[i], assist_step_next(def, i) == i + 1 ? '\n' : ' ');
	for (u16 i = 0; i < package->service_count; i++)
		printf("service %s: process %d, restarts %u\n", package->service_def[i].name,
		       package->service[i].pid, package->restarts[i]);
}

static void trace_print(const char *path)
{
	const struct assistd_package *package = package_load(path);

	for (u16 word = 0; word < package->def.word_count; word++) {
		struct assistd_volume volume;
		struct assistd_trace trace;

		if (!assist_step_value(&package->def, word, "fs_name"))
			continue;
		volume = assistd_volume_in(package, word);
		MUST(assistd_trace_load(&volume, &trace));
		printf("%s: mount %u, device %u:%u, shared %d\n", volume.directory, trace.id,
		       trace.major, trace.minor, trace.shared);
	}
}

static void address_visit(void *arg, const struct relocatable_note *note)
{
	char text[CONF_ADDRESS_TEXT_MAX];

	conf_address_print(&note->address, text);
	printf("%s/%u of package \"%s\"\n", text, note->address.prefix_len, note->package);
}

static void addresses_print(const char *path)
{
	MUST(!relocatable_notes(PACKAGES, address_visit, NULL));
}

static void note_print(const char *path)
{
	static struct service service;

	MUST(!service_load(&service, path));
	printf("%s of %s: %s, promotable %d, storage %d, stop failed %d\n", service.name,
	       service_package(), service.unit ?: service.agent ?: service.cmd, service.promotable,
	       service.has_storage, service.stop_failed);
	printf("start %" PRIu64 ", halt %" PRIu64 ", monitor each %" PRIu64 " ns\n",
	       service.start_ns, service.halt_ns, service.monitor_interval_ns);
	printf("cgroup %s\n", service.cgroup);
	for (char **variable = environ; *variable; variable++)
		if (!strncmp(*variable, "OCF_RESKEY_", 11) || !strncmp(*variable, "PEV_", 4))
			puts(*variable);
}

static void role_print(const char *path)
{
	char note[BASE_PATH_MAX];

	replica_lock_file(path, note);
	printf("%s, failed %d, note %s\n", conf_replica_role_name(replica_role.role),
	       replica_role.failed, note);
}

static void report_print(const char *path)
{
	struct replica_report report;

	replica_report_parse(&report, stored_bytes(path, NULL));
	printf("state \"%s\", timeline %" PRId64 ", problem \"%s\"\n", report.state,
	       report.number[REPORT_TIMELINE], report.problem);
}

static void members_print(const char *path)
{
	json_t *members = json_object();

	service_members_load(path, members);
	each_unit(members, unit)
		puts(unit);
}

static void mirrors_print(const char *path)
{
	MEMBERS_PRINT(lvmd_journal_get(&lvmd), "stamp", "entries");
}

static struct lvmd_node lvmd_node(void)
{
	char text[LVMD_TEXT_MAX];
	struct lvmd_node node;

	MUST(!lvmd_node_read(&lvmd, &node, text));
	return node;
}

static void tags_print(const char *path)
{
	static struct lvm_vg vg;
	struct lvmd_node node = lvmd_node();
	char *text = stored_bytes(path, NULL);

	base_str_print(vg.tags, sizeof(vg.tags), "%s", strsep(&text, "\n"));
	printf("%s: of this cluster %d\n", vg.tags, lvm_vg_has_tag(&vg, node.tag));
}

static void keys_print(const char *path)
{
	u64 own = lvmd_node().key, key;
	char *text = stored_bytes(path, NULL);

	while ((key = strtoull(text, &text, 16)))
		printf("%016" PRIx64 ": of this cluster %d, of this node %d\n", key,
		       scsi_guard_key_is_ours(own, key), key == own);
}

static void claims_print(const char *path)
{
	struct taped_entry entry[8];
	unsigned int count = taped_table_all(taped_table_new(RUN), entry, 8);

	for (unsigned int i = 0; i < count; i++)
		printf("%s, serial number %s, for \"%s\", guarded %d\n", entry[i].name,
		       entry[i].serial, entry[i].what_for, entry[i].guarded);
}

const struct stored_reader stored_packages[] = {
	{ "disk/reservation-keys", keys_print },
	{ "disk/vg-tags", tags_print },
	{ ETC "/guarded/*", members_print },
	{ PACKAGES "/*.active/?-??", note_print },
	{ PACKAGES "/*.mount", trace_print },
	{ PACKAGES "/*.replica", role_print },
	{ PACKAGES "/*.report", report_print },
	{ PACKAGES "/*.state", state_print },
	{ PACKAGES "/addresses/*", addresses_print },
	{ RUN "/cmtaped.claims", claims_print },
	{ "run/systemd/system/*.d/members", members_print },
	{ STATE "/mirrors", mirrors_print },
	{ STATE "/started/*", note_print },
	{ NULL },
};
