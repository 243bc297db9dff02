// SPDX-License-Identifier: GPL-2.0-or-later
/* The packages this node has heard of, by name. */
#include "cmsrvassistd_table.h"
#include "cmsrvassistd_announce.h"
#include "cmsrvassistd_helper.h"
#include "cmsrvassistd_job.h"
#include "cmsrvassistd_limited.h"
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_renew.h"
#include "cmsrvassistd_scribe.h"
#include "cmsrvassistd_script.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_source.h"
#include "cmsrvassistd_stall.h"
#include "cmsrvassistd_wait.h"

#include <assist/assist_path.h>
#include <base/base.h>
#include <base/base_log.h>

#include <conf/conf_address.h>
#include <stddef.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define LOG_SIZE	(sizeof(ASSIST_LOG_DIR "/.log") + CONF_NAME_MAX)

static_assert(offsetof(struct assist_package, word[ASSIST_STEP_WORDS_MAX]) ==
	      sizeof(struct assist_package), "a definition is copied up to its last word");

struct assistd_package *assistd_package_find(struct assistd *assistd, const char *name)
{
	for (struct assistd_package *p = assistd->packages; p; p = p->next)
		if (!strcmp(p->def.name, name))
			return p;
	return NULL;
}

/*
 * Each fork pays for all pages in use, and most of a package is never written. The heap would
 * give it pages that others have used.
 */
static struct assistd_package *package_new(struct assistd *assistd)
{
	struct assistd_package *package = mmap(NULL, sizeof(*package), PROT_READ | PROT_WRITE,
					       MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (package == MAP_FAILED)
		return NULL;
	package->assistd = assistd;
	package->script.package = package;
	package->script.service = PKG_NOBODY;
	package->script.pidfd = -1;
	package->script.ended = assistd_script_ended;
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
		package->service[i].package = package;
		package->service[i].service = i;
		package->service[i].pidfd = -1;
		package->service[i].ended = assistd_service_ended;
	}
	package->next = assistd->packages;
	assistd->packages = package;
	return package;
}

static ssize_t link_read(const struct assistd_scribe_task *task, char *answer)
{
	return readlink(task->text, answer, task->room);
}

/* The way to a log may lead over a server that does not answer. */
static ssize_t link_ask(const char *log, const char *name, char *target, size_t room)
{
	struct assistd_scribe_task task = { .work = link_read, .room = room };

	base_str_print(task.text, sizeof(task.text), "%s", name);
	return assistd_scribe_call(log, &task, target);
}

/*
 * A log on the package's own file system would keep that from being unmounted. The default
 * log is used instead.
 */
static void log_choose(struct assist_package *def, char *usual)
{
	base_str_print(usual, LOG_SIZE, ASSIST_LOG_DIR "/%s.log", def->name);
	if (def->log_file && assist_path_defined(def, def->log_file, link_ask))
		def->log_file = assist_path_defined(def, usual, link_ask) ? "/dev/null" : usual;
}

/* Keep a copy of the bytes and point the definition into it. */
static int definition_take(struct assistd_package *package, const void *bytes, size_t length)
{
	struct assist_message message;
	const char *why;
	void *copy = malloc(length + LOG_SIZE);
	int err;

	if (!copy)
		return -ENOMEM;
	memcpy(copy, bytes, length);
	err = assist_decode(&message, copy, length, &why);
	if (err) {
		free(copy);
		return err;
	}
	free(package->message);
	package->message = copy;
	package->message_length = length;
	memcpy(&package->def, &message.package, offsetof(struct assist_package, word) +
	       message.package.word_count * sizeof(message.package.word[0]));
	log_choose(&package->def, (char *)copy + length);
	package->slot = message.head.slot;
	package->run = message.head.run;
	package->incarnation = package->assistd->incarnation;
	assistd_steps_build(package);
	assistd_limited_choose(package);
	return 0;
}

/* The package of this name, with the definition in @bytes; NULL: no memory. */
struct assistd_package *assistd_package_take(struct assistd *assistd,
					     const struct assist_message *message,
					     const void *bytes, size_t length)
{
	struct assistd_package *package = assistd_package_find(assistd, message->package.name);
	bool fresh = !package;

	if (fresh)
		package = package_new(assistd);
	if (package && !definition_take(package, bytes, length))
		return package;
	base_log(BASE_LOG_ERROR, "package %s: not enough memory", message->package.name);
	if (fresh && package)
		assistd_package_drop(package);
	return NULL;
}

/* The addresses of cmmodnet follow those of the definition. */
static void address_keep(struct assistd_package *package, const struct conf_address *address,
			 struct assistd_address state)
{
	u16 at = 0;

	while (at < package->address_count &&
	       !conf_address_same(&package->relocatable[at], address))
		at++;
	if (at < package->address_count)
		state.noted = false;
	else if (state.noted && at < CONF_PKG_ADDRESSES_MAX)
		package->relocatable[package->address_count++] = *address;
	else
		return;
	package->address[at] = state;
}

int assistd_package_redefine(struct assistd_package *package, const struct assist_package *def)
{
	const struct assist_message message = { .package = *def, .head = {
		.type = ASSIST_START, .slot = package->slot, .run = package->run } };
	struct assistd_package *before = malloc(sizeof(*before));
	void *bytes = malloc(ASSIST_MESSAGE_MAX);
	int err = before && bytes ? assist_encode(&message, bytes, ASSIST_MESSAGE_MAX) : -ENOMEM;

	if (err > 0) {
		memcpy(before, package, offsetof(struct assistd_package, def));
		err = definition_take(package, bytes, (size_t)err);
	}
	if (!err) {
		package->limited = before->limited;
		assistd_steps_begun(package, ASSISTD_BEGUN_ALL);
		memset(package->address, 0, sizeof(package->address));
		for (u16 i = 0; i < before->address_count; i++)
			address_keep(package, &before->relocatable[i], before->address[i]);
		for (u16 i = 0; i < before->service_count; i++)
			package->service_def[i].asked = before->service_def[i].asked;
	}
	free(before);
	free(bytes);
	return err;
}

void assistd_package_drop(struct assistd_package *package)
{
	struct assistd_package **link = &package->assistd->packages;

	while (*link != package)
		link = &(*link)->next;
	*link = package->next;
	assistd_wait_end(package);
	assistd_batch_drop(package);
	assistd_stall_end(package);
	assistd_announce_stop(package);
	assistd_source_forget(package);
	package->timer = sd_event_source_disable_unref(package->timer);
	assistd_process_forget(&package->script);
	for (u16 i = 0; i < CONF_SERVICES_MAX; i++) {
		assistd_renew_cancel(&package->service[i]);
		assistd_process_forget(&package->service[i]);
	}
	free(package->amend);
	free(package->footprint.before);
	free(package->message);
	munmap(package, sizeof(*package));
}
