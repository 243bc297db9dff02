// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a restarted cmsrvassistd must know: one small file per package below /run
 * (it goes with the boot, as the processes do).  The processes themselves are
 * found again by their cgroup; what was half done is ended and done anew.
 */
#include "cmsrvassistd_state.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_table.h"

#include <base/base.h>
#include <base/base_log.h>

#include <dirent.h>
#include <stdlib.h>
#include <unistd.h>

#define STATE_MAGIC	0x54534131U	/* "TSA1" */

struct state {
	u32 magic;
	u32 phase;
	u64 incarnation;
	u32 run;
	u32 slot;
	s32 pid[CONF_SERVICES_MAX];
	u32 restarts[CONF_SERVICES_MAX];
};

/*
 * Behind the message stands one word more, "text=<born>,<born>,...": of each service,
 * when its process began.  Readers that do not know of it take the word and ignore it.
 * During an amendment it ends with ";" and a struct assist_extra in hex.
 */
#define BORN_MAX	(sizeof("text=;") + CONF_SERVICES_MAX * 21 + \
			 2 * sizeof(struct assist_extra))

static size_t born_write(const struct assistd_package *package, char out[BORN_MAX])
{
	const struct assist_extra *extra = assistd_amend_extra(package);
	size_t length = strlen("text=");

	if (!package->service_count && !extra)
		return 0;	/* no reader takes an empty word */
	memcpy(out, "text=", length);
	for (u16 i = 0; i < package->service_count; i++)
		length += (size_t)snprintf(out + length, BORN_MAX - length, "%llu,",
			(unsigned long long)assistd_stray_born(package->service[i].pid));
	if (extra) {
		out[length++] = ';';
		base_hex_write(out + length, extra->bit, sizeof(extra->bit));
	}
	return strlen(out) + 1;
}

static void born_read(const char *text, u64 born[CONF_SERVICES_MAX])
{
	memset(born, 0, CONF_SERVICES_MAX * sizeof(*born));
	for (u16 i = 0; text && *text && i < CONF_SERVICES_MAX; i++) {
		born[i] = strtoull(text, NULL, 10);
		text = strchr(text, ',');
		text = text ? text + 1 : NULL;
	}
}

static void state_path(const struct assistd_package *package, char *out, size_t size)
{
	base_str_print(out, size, "%s/%s.state", package->assistd->state_dir,
		       package->def.name);
}

int assistd_state_save(const struct assistd_package *package)
{
	size_t length = sizeof(struct state) + package->message_length;
	struct state *state = calloc(1, length + BORN_MAX);
	char path[ASSISTD_PATH_MAX];
	int err = -ENOMEM;

	state_path(package, path, sizeof(path));
	if (state) {
		state->magic = STATE_MAGIC;
		state->phase = package->phase;
		state->incarnation = package->incarnation;
		state->run = package->run;
		state->slot = package->slot;
		for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
			state->pid[i] = package->service[i].pid;
			state->restarts[i] = package->restarts[i];
		}
		memcpy(state + 1, package->message, package->message_length);
		length += born_write(package, (char *)state + length);
		err = base_file_write(path, state, length, 0600);
	}
	free(state);
	if (err)
		base_log(BASE_LOG_ERROR, "%s: %s: after a restart of cmsrvassistd the package "
			 "would be treated as lost", path, strerror(-err));
	return err;
}

void assistd_state_remove(const struct assistd_package *package)
{
	char path[ASSISTD_PATH_MAX];

	state_path(package, path, sizeof(path));
	if (unlink(path) && errno != ENOENT)
		base_log(BASE_LOG_WARNING, "%s: %s", path, strerror(errno));
}

static void resume_up(struct assistd_package *package, const struct state *state,
		      const u64 *born, const char *text)
{
	const char *hex = strchr(text ?: "", ';');
	struct assist_extra extra;

	package->phase = ASSISTD_UP;
	assistd_steps_begun(package, ASSISTD_BEGUN_ALL);
	if (hex && !base_hex_read(hex + 1, extra.bit, sizeof(extra.bit)))
		assistd_amend_resume(package, &extra);
	for (u16 i = 0; i < package->service_count; i++) {
		package->restarts[i] = state->restarts[i];
		assistd_service_adopt(package, i, state->pid[i], born[i]);
	}
	assistd_barrier_review(package);
}

static int resume(struct assistd *assistd, const struct state *state, size_t length)
{
	struct assistd_package *package;
	struct assist_message message;
	char path[ASSISTD_PATH_MAX];
	u64 born[CONF_SERVICES_MAX];
	const char *why;
	int err;

	if (length < sizeof(*state) || state->magic != STATE_MAGIC)
		return -EPROTO;
	err = assist_decode(&message, state + 1, length - sizeof(*state), &why);
	if (err)
		return err;
	if (!message.package.name)
		return -EPROTO;
	born_read(message.text, born);
	if (message.text)	/* the last word: not a part of the message */
		length = (size_t)(message.text - strlen("text=") - (const char *)state);
	package = assistd_package_take(assistd, &message, state + 1, length - sizeof(*state));
	if (!package)
		return -ENOMEM;
	package->incarnation = state->incarnation;
	package->run = state->run;
	package->slot = (u16)state->slot;
	if (state->phase == ASSISTD_UP) {
		resume_up(package, state, born, message.text);
		return 0;
	}
	/* Half started or half halted: cmcld asks for it again. */
	assistd_cgroup_path(package, NULL, path, sizeof(path));
	assistd_cgroup_kill(path);
	assistd_batch_path(package, path, sizeof(path));
	assistd_cgroup_kill(path);
	assistd_record(package, "interrupted", "phase=%u", state->phase);
	return 0;
}

static void load(struct assistd *assistd, const char *path)
{
	char *bytes;
	ssize_t length = base_file_read(path, ASSIST_MESSAGE_MAX + sizeof(struct state) + BORN_MAX,
					&bytes);
	int err = length < 0 ? (int)length : resume(assistd, (struct state *)bytes,
						    (size_t)length);

	if (length >= 0)
		free(bytes);
	if (!err)
		return;
	base_log(BASE_LOG_ERROR, "%s: %s: not a state file of this version, ignored; its package "
		 "is halted", path, strerror(-err));
	unlink(path);
}

/*
 * Its notes are lost, and nobody knows which incarnation it was started for: it is
 * taken for one of another, which HELLO ends.
 */
static void unknown_take(struct assistd *assistd, const char *name)
{
	struct assist_message message = { .head.type = ASSIST_HALT, .package = {
		.name = name, .node = "-", .cluster = "-" } };
	char log[ASSISTD_PATH_MAX];
	u8 bytes[2 * ASSISTD_PATH_MAX];
	int length;

	if (assistd_package_find(assistd, name))
		return;
	base_log(BASE_LOG_ERROR, "package %s runs here, but its state file is lost: halting it",
		 name);
	base_str_print(log, sizeof(log), ASSIST_LOG_DIR "/%s.log", name);
	message.package.log_file = log;
	length = assist_encode(&message, bytes, sizeof(bytes));
	if (length > 0)
		assistd_package_take(assistd, &message, bytes, (size_t)length);
}

static void unknown_load(struct assistd *assistd, const char *cgroup)
{
	DIR *directory = opendir(cgroup);
	char path[2 * ASSISTD_PATH_MAX];
	struct dirent *entry;

	while (directory && (entry = readdir(directory))) {
		base_str_print(path, sizeof(path), "%s/%s", cgroup, entry->d_name);
		if (strncmp(entry->d_name, "pkg-", 4))
			continue;
		if (!assistd_cgroup_empty(path))
			unknown_take(assistd, entry->d_name + 4);
		else if (!assistd_package_find(assistd, entry->d_name + 4))
			assist_cgroup_remove(path);	/* of a prepared start */
	}
	if (directory)
		closedir(directory);
}

void assistd_state_load(struct assistd *assistd)
{
	DIR *directory = opendir(assistd->state_dir);
	char path[ASSISTD_PATH_MAX];
	struct dirent *entry;

	while (directory && (entry = readdir(directory))) {
		const char *dot = strrchr(entry->d_name, '.');

		if (!dot || strcmp(dot, ".state"))
			continue;
		base_str_print(path, sizeof(path), "%s/%s", assistd->state_dir, entry->d_name);
		load(assistd, path);
	}
	if (directory)
		closedir(directory);
	unknown_load(assistd, assistd->cgroup);
	unknown_load(assistd, assistd->limited_cgroup);
}
