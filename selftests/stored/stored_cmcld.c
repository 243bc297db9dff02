// SPDX-License-Identifier: GPL-2.0-or-later
/* Votes, records of packages, attributes, and what one cmcld leaves to the next. */
#include "stored.h"

#include <attr/attr_private.h>
#include <fence/fence.h>
#include <installed/installed_conf.h>
#include <member/lun.h>
#include <member/member_disk.h>
#include <pkg/base/pkg_private.h>

#include "cmcld_disk.h"
#include "cmcld_resets.h"
#include "cmcld_runs.h"
#include "qs_generation.h"
#include "qs_log.h"

/* Its reader is private. */
#include "cmcld_inherit.c"

static void view_print(const char *what, const struct core_view *view)
{
	printf("%s: epoch %" PRIu64 ", hash %" PRIx64 ", arbiter %" PRIx64 ", state %" PRIu64
	       ", coordinator %u\n", what, view->epoch, view->hash, view->arbiter, view->state,
	       view->coordinator);
	for (u16 i = 0; i < view->count; i++)
		printf("  node %u, incarnation %" PRIx64 "\n", view->member[i].id,
		       view->member[i].incarnation);
}

static void value_print(const struct member_value *value)
{
	printf("ballot %" PRIu64 ".%u, ", value->ballot.counter, value->ballot.node);
	view_print(value->formed ? "formed" : "accepted", &value->view);
}

static void member_print(const char *path)
{
	static struct member_disk disk;
	char *bytes;
	ssize_t size = cmcld_disk_read(path, &bytes);

	MUST(size > 0 && !member_disk_decode(&disk, (u8 *)bytes, (size_t)size,
					     stored_conf()->cluster.id, NODE_ID));
	printf("promised %" PRIu64 ".%u\n", disk.promised.counter, disk.promised.node);
	view_print("committed", &disk.committed);
	for (u16 i = 0; i < disk.value_count; i++)
		value_print(&disk.value[i]);
}

static void arbiter_print(const struct arbiter_state *state)
{
	printf("identity %" PRIx64 ", newest epoch %" PRIu64 ", promised %" PRIu64 ".%u\n",
	       state->identity, state->newest_epoch, state->promised.counter, state->promised.node);
	if (state->has_accepted)
		value_print(&state->accepted);
}

/* It replaces that of qs, which prints the time. */
void qs_log(enum qs_log_weight weight, const char *about, const char *format, ...)
{
	MUST(weight == QS_LOG_INFO);
}

static const struct qs_state *server_open(void)
{
	static struct qs_states states = { .directory = STATE "/qs" };
	const struct conf_cluster *cluster = &stored_conf()->cluster;
	const struct qs_state *state = qs_state_open(&states, cluster->name, cluster->id);

	MUST(state && !state->problem[0]);
	return state;
}

static void server_print(const char *path)
{
	arbiter_print(&server_open()->arbiter);
}

static void generation_print(const char *path)
{
	printf("generation %" PRIu64 "\n", qs_generation_get(server_open()));
}

static void lun_print(const char *path)
{
	static struct lun_survey survey;
	size_t size;
	const u8 *disk = (u8 *)stored_bytes(path, &size);

	MUST(size >= LUN_BYTES && !lun_survey(&survey, disk, stored_conf()->cluster.id, NODE_ID));
	printf("writes %" PRIu64 " and %" PRIu64 ", torn %x\n", survey.sequence[0],
	       survey.sequence[1], survey.torn);
	arbiter_print(&survey.state);
}

static void proof_print(const char *path)
{
	struct base_record record;
	struct lun_claim claim;
	char *bytes;
	ssize_t size = base_record_open(&record, path, 256, &bytes);

	MUST(size > 0 && !lun_claim_decode(&claim, (u8 *)bytes, (size_t)size));
	MUST(claim.cluster == stored_conf()->cluster.id);
	printf("identity %" PRIx64 ", write %" PRIu64 ", proven %d\n", claim.identity,
	       claim.sequence, claim.proven);
}

static void record_print(const struct pkg_record *r)
{
	printf("%s: %s, owner %u, home %u, run %u, auto_run %d, disabled %x, held %u%s%s%s\n",
	       r->name, pkg_state_name(r->state), r->owner, r->home, r->run, r->auto_run,
	       r->disabled[0], r->held, r->instance ? ", instance" : "",
	       r->detached ? ", detached" : "", r->maintenance ? ", maintenance" : "");
}

static void detached_print(const char *path)
{
	static struct pkg pkg;
	struct pkg_record record;
	size_t size;
	const struct pkg_saved *saved = (struct pkg_saved *)stored_bytes(path, &size);
	u16 count = (u16)(size / sizeof(*saved));

	MUST(pkg_detach_recall(&pkg, saved, count));
	for (u16 i = 0; i < count; i++) {
		MUST(pkg_kept_read(&saved[i], &record));
		record_print(&record);
	}
}

/* A package counts as tried if the saved digest is that of its definition in cmclconfig. */
static void kept_print(const char *path)
{
	static struct pkg_kept kept;
	static struct pkg pkg;
	const struct conf *conf = stored_conf();
	struct pkg_record record;
	size_t size;
	const char *bytes = stored_bytes(path, &size);

	MUST(pkg_kept_load(&kept, conf->cluster.id, bytes, size));
	printf("stamp %" PRIu64 ".%" PRIu64 ", standby %x\n", kept.stamp.epoch, kept.stamp.sequence,
	       pkg_kept_standby(&kept)[0]);
	for (u16 i = 0; i < kept.count; i++)
		if (pkg_kept_read(&kept.file.record[i], &record))
			record_print(&record);
	for (; pkg.settings_count < conf->package_count; pkg.settings_count++)
		memcpy(pkg.settings[pkg.settings_count].name,
		       conf->package[pkg.settings_count].name, CONF_NAME_MAX + 1);
	pkg_kept_definitions_recall(&pkg, &kept);
	for (u16 i = 0; i < conf->package_count; i++)
		if (pkg.settings[i].local.tried == conf_outline_definition(conf, &conf->package[i]))
			printf("%s: tried\n", conf->package[i].name);
}

static void attributes_print(const char *path)
{
	static struct attr attr;
	struct attr_record record;
	size_t size;
	const char *bytes = stored_bytes(path, &size);

	attr_init(&attr, NODE_ID, 1, stored_conf()->cluster.id);
	MUST(attr_recall(&attr, bytes, size));
	printf("stamp %" PRIu64 ".%" PRIu64 "\n", attr.stamp.epoch, attr.stamp.version);
	for (u16 i = 1; i <= attr.file_count; i++) {
		MUST(attr_record_decode(&record, attr.file[i], ATTR_RECORD_MAX));
		printf("%s, node %u: %s=%s\n", attr_scope(&record.entry), record.entry.node,
		       attr_name(&record.entry), attr_value(&record.entry));
	}
}

static void resets_print(const char *path)
{
	struct cmcld_resets resets;

	MUST(!cmcld_resets_parse(&resets, stored_bytes(path, NULL)));
	printf("boot %s, left %d\n", resets.boot, resets.left);
	for (u8 i = 0; i < resets.count; i++)
		printf("down at %" PRIu64 "\n", resets.at_s[i]);
}

/* The file is named after a digest of the device's lines in cmclconfig. */
static void fence_print(const char *path)
{
	const struct conf *conf = stored_conf();

	for (u16 i = 0; i < conf->cluster.node_count; i++) {
		const struct conf_node *node = &conf->cluster.node[i];
		struct conf_fence_params params;

		conf_fence_params_get(conf, &node->fence[0], &params);
		printf("%s stops in %u ms\n", node->name,
		       fence_measured_load(STATE "/fence",
					   fence_measured_digest(conf, &node->fence[0]), &params));
	}
}

static void holds_print(const char *path)
{
	static struct cmcld_inherit inherit;

	inherit.file.path = path;
	MUST(!load(&inherit));
	for (u16 i = 0; i < inherit.count; i++) {
		const struct hold_thing *thing = &inherit.wanted[i].thing;

		printf("%s %s, id %s, for \"%s\"\n", hold_kind_noun(thing->kind), thing->name,
		       thing->id, thing->purpose);
	}
}

/* The run was started with the configuration that is stored as the staged one. */
static bool is_as_started(struct conf_outline outline)
{
	static u8 room[CONF_OUTLINE_MAX];
	static struct conf conf;

	MUST(!installed_conf_read(ETC "/cmclconfig.staged", true, &conf, NULL));
	return conf_outline_same(outline, conf_outline_make(
		&conf, conf_package_by_name(&conf, conf_outline_name(outline)), NODE_NAME, room));
}

static void runs_print(const char *path)
{
	struct cmcld cmcld = {
		.conf = stored_conf(), .self = NODE_ID, .loop = cmcld_loop_create(),
	};
	const struct cmcld_entry *entry = NULL;
	struct conf_part part;

	MUST(!cmcld_runs_create(&cmcld, path));
	while ((entry = cmcld_book_next(cmcld_runs_own(&cmcld), entry))) {
		printf("run %u, has the definition of its start %d\n", le32toh(entry->run_le),
		       is_as_started(cmcld_entry_outline(entry)));
		for (u32 at = 0; conf_outline_next(cmcld_entry_outline(entry), &at, &part); )
			printf("  kind %u, flag %d, number %x, \"%s\", \"%s\"\n", part.kind,
			       part.flag, part.number, part.text, part.more);
	}
}

const struct stored_reader stored_cmcld[] = {
	{ "disk/lun", lun_print },
	{ RUN "/holds", holds_print },
	{ RUN "/runs", runs_print },
	{ STATE "/attributes", attributes_print },
	{ STATE "/detached", detached_print },
	{ STATE "/fence/*", fence_print },
	{ STATE "/kept", kept_print },
	{ STATE "/lock-lun", proof_print },
	{ STATE "/member", member_print },
	{ STATE "/qs/*.generation", generation_print },
	{ STATE "/qs/*.state", server_print },
	{ STATE "/resets", resets_print },
	{ NULL },
};
