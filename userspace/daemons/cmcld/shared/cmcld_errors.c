// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_errors.h"

#include <assist/assist_error.h>
#include <base/base.h>

static int index_of(const struct cmcld_errors *errors, const char *package, u16 node, bool awaited)
{
	for (int i = 0; i < errors->count; i++)
		if (errors->entry[i].node == node && errors->entry[i].awaited == awaited &&
		    !strcmp(errors->entry[i].package, package))
			return i;
	return -1;
}

static void entry_remove(struct cmcld_errors *errors, int at)
{
	errors->count--;
	memmove(&errors->entry[at], &errors->entry[at + 1],
		(size_t)(errors->count - at) * sizeof(errors->entry[0]));
}

static void entry_set(struct cmcld_errors *errors, const char *package, u16 node, u32 run,
		      bool awaited, const char *text)
{
	int at = index_of(errors, package, node, awaited);
	struct cmcld_error *error;

	if (at >= 0)
		entry_remove(errors, at);
	if (!*text || (awaited && errors->count == CMCLD_ERRORS_MAX))
		return;
	if (errors->count == CMCLD_ERRORS_MAX)
		entry_remove(errors, 0);
	error = &errors->entry[errors->count++];
	*error = (struct cmcld_error){ .node = node, .run = run, .awaited = awaited };
	base_str_print(error->package, sizeof(error->package), "%s", package);
	base_str_print(error->text, sizeof(error->text), "%s", text);
}

void cmcld_errors_set(struct cmcld_errors *errors, const char *package, u16 node, u32 run,
		      const char *text)
{
	entry_set(errors, package, node, run, true, "");
	entry_set(errors, package, node, run, false, text);
}

void cmcld_errors_await(struct cmcld_errors *errors, const char *package, u16 node, u32 run,
			const char *text)
{
	entry_set(errors, package, node, run, true, text);
}

void cmcld_errors_follow(struct cmcld_errors *errors, const char *package,
			 const struct pkg_status *status)
{
	int at = index_of(errors, package, status->node, false);

	if (at >= 0 && status->run > errors->entry[at].run && !errors->entry[at].next_run)
		errors->entry[at].next_run = status->run;
	if (status->state != PKG_STARTING)
		cmcld_errors_await(errors, package, status->node, status->run, "");
}

void cmcld_errors_prune(struct cmcld_errors *errors, const struct conf *conf)
{
	for (int at = errors->count; at--;)
		if (!conf_package_by_name(conf, errors->entry[at].package))
			entry_remove(errors, at);
}

static bool has_failed(const struct pkg_status *status)
{
	if (status->state == PKG_RUNNING)
		return status->failing;
	return status->why == PKG_WHY_SERVICE ||
	       (status->why >= PKG_WHY_RUN_NO_RESTART && status->why <= PKG_WHY_HALT_TIMEOUT);
}

const struct cmcld_error *cmcld_errors_current(const struct cmcld_errors *errors,
					       const char *package,
					       const struct pkg_status *status)
{
	/* A start has the reason for which the run before it has ended. */
	u32 run = status->run - (status->state == PKG_STARTING);

	for (int at = has_failed(status) ? errors->count : 0; at--;) {
		const struct cmcld_error *error = &errors->entry[at];

		if (error->run == run && !error->awaited && !strcmp(error->package, package) &&
		    (!status->instance || error->node == status->instance))
			return error;
	}
	return NULL;
}

const char *cmcld_errors_awaited(const struct cmcld_errors *errors, const char *package,
				 const struct pkg_status *status)
{
	int at = status->state == PKG_STARTING ? index_of(errors, package, status->node, true) : -1;

	return at >= 0 && errors->entry[at].run == status->run ? errors->entry[at].text : NULL;
}

static bool has_node(const u8 *nodes, u16 node)
{
	return nodes[(node - 1) / 8] >> (node - 1) % 8 & 1;
}

/* A run that fails replaces the entry of its node, so an entry with a next run was overcome. */
static bool is_overcome(const struct cmcld_errors *errors, const struct cmcld_error *error)
{
	for (int at = 0; at < errors->count; at++) {
		const struct cmcld_error *other = &errors->entry[at];

		if (other->next_run > error->run && !strcmp(other->package, error->package) &&
		    assist_error_same(other->text, error->text))
			return true;
	}
	return false;
}

const struct cmcld_error *cmcld_errors_on(const struct cmcld_errors *errors, const char *package,
					  const struct pkg_status *status, u16 node)
{
	int at = node && has_node(status->disabled, node) && !has_node(status->barred, node) ?
		 index_of(errors, package, node, false) : -1;

	if (at < 0 || errors->entry[at].next_run)
		return NULL;
	if (status->state == PKG_RUNNING && !status->failing &&
	    is_overcome(errors, &errors->entry[at]))
		return NULL;
	return &errors->entry[at];
}
