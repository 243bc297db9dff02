// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps of a package: each is its module's business. */
#include "cmsrvassistd_module.h"
#include "cmsrvassistd_monitor.h"
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_output.h"
#include "cmsrvassistd_remains.h"

#include <base/base.h>
#include <base/base_log.h>

/* In the order of a start. */
static const struct assistd_module *const modules[] = {
	&assistd_module_remains,
	&assistd_module_left,
	&assistd_module_leftover,
	/* Twice: what a failed start or halt leaves behind is reported, too. */
	&assistd_module_monitor,
	&assistd_module_address_last,
	&assistd_module_primary,
	&assistd_module_pre,
	&assistd_module_below,
	&assistd_module_vg,
	&assistd_module_pv,
	&assistd_module_above,
	&assistd_module_tape,
	&assistd_module_device,
	&assistd_module_fs,
	&assistd_module_early,
	&assistd_module_address,
	&assistd_module_user,
	&assistd_module_external,
	/* The halt script is due as soon as the run script has begun. */
	&assistd_module_halt_script,
	&assistd_module_run_script,
	&assistd_module_service,
	&assistd_module_purged,
	&assistd_module_monitor,
};

#define MODULES		(sizeof(modules) / sizeof(modules[0]))

static void fault_set(struct assistd_package *package, const char *word, const char *why)
{
	/* Everybody reads the fault, so it lacks the value of a detail. */
	size_t length = *word == '.' ? strcspn(word, "=") : strlen(word);

	base_str_print(package->fault, sizeof(package->fault), "%.*s: %s",
		       length < 60 ? (int)length : 60, word, why);
	base_log(BASE_LOG_ERROR, "package %s: %s", package->def.name, package->fault);
}

/* Return: was it taken? */
static bool step_add(struct assistd_package *package, const struct assistd_module *module,
		     u16 index, u16 word, const char *value)
{
	struct assistd_step *step = &package->step[package->step_count];
	const char *why;

	core_assert(package->step_count < ASSISTD_STEPS_MAX);
	*step = (struct assistd_step){
		.module = module, .index = index, .word = word, .value = value };
	why = module->take ? module->take(package, step) : NULL;
	if (why)
		fault_set(package, package->def.word[word], why);
	else if (!module->whole || !index)
		package->step_count++;
	return !why;
}

static void type_add(struct assistd_package *package, const struct assistd_module *module,
		     const char *type)
{
	const struct assist_package *def = &package->def;
	u16 index = 0;

	if (!type[0]) {
		step_add(package, module, 0, 0, "");
		return;
	}
	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at)) {
		const char *value = assist_step_value(def, at, type);

		if (value && step_add(package, module, index, at, value))
			index++;
	}
}

static bool is_known(const struct assist_package *def, u16 at)
{
	for (size_t i = 0; i < MODULES; i++)
		if (modules[i]->storage ? !!assist_step_storage(def, at, modules[i]->storage) :
		    modules[i]->type[0] && assist_step_value(def, at, modules[i]->type))
			return true;
	return false;
}

void assistd_steps_build(struct assistd_package *package)
{
	const struct assist_package *def = &package->def;

	package->step_count = 0;
	package->address_count = 0;
	package->service_count = 0;
	package->fault[0] = 0;
	package->down.failed_name = package->down.start_name = NULL;
	for (size_t i = 0; i < MODULES; i++) {
		if (modules[i]->type)
			type_add(package, modules[i], modules[i]->type);
		conf_storage_for_each(kind)
			if (kind->flags & modules[i]->storage)
				type_add(package, modules[i], kind->keyword);
	}
	for (u16 at = assist_step_next(def, -1); at < def->word_count;
	     at = assist_step_next(def, at))
		if (!is_known(def, at))
			fault_set(package, def->word[at], "this cmsrvassistd is from an older "
				  "release than cmcld; systemctl restart tocsin-cmsrvassistd");
}

void assistd_steps_begun(struct assistd_package *package, enum assistd_begun begun)
{
	for (u16 i = 0; i < package->step_count; i++)
		package->step[i].begun = begun == ASSISTD_BEGUN_ALL ||
			(begun == ASSISTD_BEGUN_LASTING && package->step[i].module->lasting);
}

void assistd_steps_clear(struct assistd_package *package)
{
	for (u16 i = 0; i < package->step_count; i++)
		if (package->step[i].module->clear)
			package->step[i].module->clear(package, &package->step[i]);
}

const char *assistd_step_type(const struct assist_package *def, const struct assistd_step *step)
{
	return step->module->type ?:
	       assist_step_storage(def, step->word, CONF_STORAGE_ANY)->keyword;
}

static enum pkg_step_kind kind_of(const char *type)
{
	conf_storage_for_each(kind)
		if (!strcmp(type, kind->keyword))
			return kind->step;
	return !type[0] ? PKG_STEP_REMAINS :
	       !strcmp(type, "service") ? PKG_STEP_SERVICE :
	       !strcmp(type, "module") ? PKG_STEP_MODULE :
	       !strcmp(type, "address") ? PKG_STEP_ADDRESS : PKG_STEP_SCRIPT;
}

void assistd_step_blame(struct assistd_package *package, const char *name)
{
	const struct assistd_step *step = &package->step[package->at];
	enum pkg_step_kind kind = kind_of(assistd_step_type(&package->def, step));

	package->down.storage_left |= !!conf_storage_find(k, k->step == kind);
	if (package->down.failed_name)
		return;
	assistd_output_tail(package, ASSIST_OUTPUT_HALT);
	/* The stop after a failed start often fails in consequence. */
	if (!package->down.start_name)
		assistd_error_of_step(package, NULL);
	package->down.failed_kind = kind;
	package->down.failed_name = name ?: step->value;
}

void assistd_start_blame(struct assistd_package *package, const char *name)
{
	const struct assistd_step *step = &package->step[package->at];
	struct assistd_down *down = &package->down;

	if (down->start_name)
		return;
	assistd_output_tail(package, ASSIST_OUTPUT_START);
	down->start_kind = kind_of(assistd_step_type(&package->def, step));
	assistd_error_of_step(package, down->start_kind == PKG_STEP_SERVICE ? step->value : NULL);
	down->start_name = name ?: step->module->whole ? "" : step->value;
	/* cmcld's words for a script name these two codes. */
	if (down->start_kind == PKG_STEP_SCRIPT && !package->overdue && down->script_code != 1 &&
	    down->script_code != 2)
		down->start_name = "";
}

/* What this node lacks, another may have. */
enum pkg_outcome assistd_failure(struct assistd_package *package)
{
	if (package->phase != ASSISTD_STARTING)
		return PKG_NO_RESTART;
	package->lacking = true;
	return PKG_RESTART;
}
