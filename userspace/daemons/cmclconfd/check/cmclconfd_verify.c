// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_verify.h"
#include "cmclconfd_account.h"
#include "cmclconfd_advice.h"
#include "cmclconfd_facts.h"
#include "cmclconfd_hazard.h"
#include "cmclconfd_tape.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <assist/assist.h>
#include <assist/assist_path.h>
#include <base/base_json.h>
#include <base/base_space.h>
#include <conf/conf_address.h>
#include <conf/conf_item.h>
#include <conf/conf_redact.h>
#include <gates/gates.h>
#include <installed/module.h>
#include <unistd.h>

#define SUBJECT_SIZE	(CONF_NAME_MAX + 64)

struct verify {
	const struct conf *conf;
	const struct conf_node *self;
	const struct conf_package *package;	/* whose programs are checked, or NULL */
	const struct clconfd *member;		/* if one installed package is checked */
	json_t *interfaces;
	json_t *faults;
	json_t *programs;	/* if not NULL, it gets the paths, and they are not checked */
};

void clconfd_fault_add(json_t *faults, const char *severity, const char *format, va_list args)
{
	char text[CLCONFD_TEXT_MAX];

	vsnprintf(text, sizeof(text), format, args);
	/* Cut within a letter, or what a script printed: no fault may be lost by that. */
	json_array_append_new(faults, utf8_pack("{s:s,s:o}", "severity", severity, "text",
						utf8_string(text)));
}

static void say(struct verify *verify, const char *severity, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void say(struct verify *verify, const char *severity, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(verify->faults, severity, format, args);
	va_end(args);
}

/* ---- interfaces ---- */

static json_t *find_interface(const struct verify *verify, const char *name)
{
	json_t *item;
	size_t i;

	json_array_foreach(verify->interfaces, i, item)
		if (!strcmp(json_string_value(json_object_get(item, "name")), name))
			return item;
	return NULL;
}

/* The prefix length with which the interface has the address, or 0. A routed /32 fits any. */
static int prefix_of(const json_t *interface, const struct conf_address *wanted)
{
	const json_t *item;
	size_t i;

	json_array_foreach(json_object_get(interface, "addresses"), i, item) {
		const char *text = json_string_value(json_object_get(item, "address"));
		struct conf_address address;

		if (conf_address_parse(text, strlen(text), &address) ||
		    !conf_address_same(&address, wanted))
			continue;
		if (json_object_get(item, "subnet_prefix"))
			return wanted->prefix_len;
		return (int)json_integer_value(json_object_get(item, "prefix"));
	}
	return 0;
}

static void check_address(struct verify *verify, const char *name, const json_t *interface,
			  const struct conf_address *address)
{
	char text[CONF_ADDRESS_TEXT_MAX];
	int prefix = prefix_of(interface, address);

	/* After a local LAN failover a standby has it. */
	for (u8 i = 0; i < verify->self->interface_count && !prefix; i++)
		if (!verify->self->interface[i].address_count)
			prefix = prefix_of(find_interface(verify, verify->self->interface[i].name),
					   address);
	conf_address_print(address, text);
	if (!prefix)
		say(verify, "error", "interface %s does not have the address %s; set it, or "
		    "correct the cluster file (see ip address show)", name, text);
	else if (prefix != address->prefix_len)
		say(verify, "error", "%s has the prefix length /%d on %s, the configuration "
		    "has /%d", text, prefix, name, address->prefix_len);
}

static void check_interfaces(struct verify *verify)
{
	for (u8 i = 0; i < verify->self->interface_count; i++) {
		const struct conf_interface *own = &verify->self->interface[i];
		const json_t *found = find_interface(verify, own->name);

		if (!found) {
			say(verify, "error", "there is no interface %s (see ip link)", own->name);
			continue;
		}
		if (!json_is_true(json_object_get(found, "link")))
			say(verify, "warning", "interface %s has no link", own->name);
		for (u8 j = 0; j < own->address_count; j++)
			check_address(verify, own->name, found, &own->address[j].address);
	}
}

/* ---- scripts and commands ---- */

/*
 * A command on the package's storage is there when it is needed. A script is not: it also has to
 * stop the package after that storage was lost. Return: true if there is no file to check.
 */
static bool check_place(struct verify *verify, const char *owner, const char *keyword,
			const char *path)
{
	const char *directory = verify->package ?
				assist_path_configured(verify->conf, verify->package, path) : NULL;
	bool script = strncmp(keyword, "service_", strlen("service_")), own = directory, missing;

	if (!own && !script && verify->package)
		directory = assist_path_provided(verify->conf, verify->package, path);
	missing = directory && access(path, F_OK);
	if (own && script)
		say(verify, missing ? "error" : "warning", "%s: %s %s is on the package's own file "
		    "system %s, and cannot halt the package without that; keep it on each node's "
		    "own disk", owner, keyword, path, directory);
	else if (missing)
		say(verify, "warning", "%s: %s %s cannot be checked while %s is not mounted", owner,
		    keyword, path, directory);
	return missing;
}

static void check_log(struct verify *verify, const struct conf_package *package)
{
	const char *log = conf_text(verify->conf, package->script_log_file);
	const char *directory = assist_path_configured(verify->conf, package, log);

	if (directory)
		say(verify, "warning", "package %s: script_log_file %s is on the package's own "
		    "file system %s, so " ASSIST_LOG_DIR "/%s.log is used instead; remove the line",
		    package->name, log, directory, package->name);
}

/* The owner of a hazard in a program of @keyword. */
static const char *hazard_owner(const struct verify *verify, const char *keyword)
{
	return verify->package ? verify->package->name : keyword;
}

/* @owner: "package web" */
static void check_program(struct verify *verify, const char *owner, const char *keyword,
			  const char *path)
{
	char why[CLCONFD_TEXT_MAX / 2], advice[CLCONFD_TEXT_MAX], subject[SUBJECT_SIZE];
	struct stat st;
	int fault, err;

	if (verify->programs) {
		json_array_append_new(verify->programs, utf8_string(path));
		return;
	}
	if (check_place(verify, owner, keyword, path))
		return;
	err = stat(path, &st) < 0 ? errno : 0;
	if (err)
		say(verify, "error", "%s: %s %s: %s; install it, or %s", owner, keyword, path,
		    strerror(err), clconfd_advice_copy(path, advice));
	else if (!S_ISREG(st.st_mode))
		say(verify, "error", "%s: %s %s is not a file", owner, keyword, path);
	else if (access(path, X_OK) < 0)
		say(verify, "error", "%s: %s %s cannot be executed; run chmod +x %s", owner,
		    keyword, path, path);
	base_str_print(subject, sizeof(subject), "%s: %s", owner, keyword);
	clconfd_hazard_program(verify->faults, hazard_owner(verify, keyword), subject, path);
	fault = base_script_check(path, why, sizeof(why));
	if (fault)
		say(verify, fault < 0 ? "error" : "warning", "%s: %s %s: %s", owner, keyword, path,
		    why);
}

static void check_command(struct verify *verify, const char *owner, const char *keyword,
			  const char *command)
{
	char path[CONF_TEXT_MAX], subject[SUBJECT_SIZE];

	base_str_print(path, sizeof(path), "%s", command);
	path[strcspn(path, " \t;&|<>()$`'\"")] = '\0';
	check_program(verify, owner, keyword, path);
	if (!base_script_argument(command, path, sizeof(path)))
		return;
	base_str_print(subject, sizeof(subject), "%s: %s", owner, keyword);
	if (verify->programs)
		json_array_append_new(verify->programs, utf8_string(path));
	else if (!verify->package || !assist_path_provided(verify->conf, verify->package, path))
		clconfd_hazard_program(verify->faults, hazard_owner(verify, keyword), subject,
				       path);
}

static void check_module(struct verify *verify, const char *owner, const char *name)
{
	char path[BASE_PATH_MAX], own[BASE_PATH_MAX], advice[CLCONFD_TEXT_MAX];

	base_str_print(own, sizeof(own), CONF_MODULE_DIR_OWN "/%s", name);
	if (module_path(name, MODULE_SCRIPT, path, sizeof(path)) == -ENOPKG)
		say(verify, "error", "%s: module %s is not installed in " CONF_MODULE_DIR_OWN
		    "; %s", owner, name, clconfd_advice_copy(own, advice));
	else
		check_program(verify, owner, "module_name", path);
	if (!module_path(name, MODULE_EARLY_SCRIPT, path, sizeof(path)))
		check_program(verify, owner, "module_name", path);
}

static void check_monitors(struct verify *verify, const struct clconfd_scope *scope)
{
	const struct conf_monitors *monitors = &verify->conf->cluster.monitors;
	char owner[CONF_NAME_MAX + 24];

	for (u16 i = 0; i < monitors->count; i++) {
		base_str_print(owner, sizeof(owner), "generic resource %s",
			       monitors->entry[i].name);
		if (monitors->entry[i].cmd && (!scope || scope->monitor[i]))
			check_command(verify, owner, "GENERIC_RESOURCE_CMD",
				      conf_text(verify->conf, monitors->entry[i].cmd));
	}
}

bool clconfd_runs_on(const struct conf_package *package, const struct conf_node *node)
{
	for (u16 i = 0; i < package->node_count; i++)
		if (package->node[i].id == node->id)
			return true;
	return false;
}

/* A misspelt path would be missing on all nodes, which is no difference. */
static void check_sync_path(struct verify *verify, const char *owner, const char *path)
{
	const char *directory = assist_path_provided(verify->conf, verify->package, path);
	char advice[CLCONFD_TEXT_MAX];

	if (directory)
		say(verify, "warning", "%s: sync_path %s is not compared, because it moves with "
		    "the file system %s; remove the line", owner, path, directory);
	else if (access(path, F_OK))
		say(verify, "warning", "%s: sync_path %s: %s; correct the line, or %s", owner, path,
		    strerror(errno), clconfd_advice_copy(path, advice));
}

static void check_package(struct verify *verify, const struct conf_package *package)
{
	const struct conf *conf = verify->conf;
	const struct conf_item *item = NULL;
	char owner[CONF_NAME_MAX + 16];

	base_str_print(owner, sizeof(owner), CONF_LINE_PACKAGE "%s", package->name);
	verify->package = package;
	if (package->script_log_file)
		check_log(verify, package);
	if (package->run_script)
		check_program(verify, owner, "run_script", conf_text(conf, package->run_script));
	if (package->halt_script)
		check_program(verify, owner, "halt_script",
			      conf_text(conf, package->halt_script));
	while ((item = conf_item_next(conf, package, item, NULL)))
		if (conf_item_is_script(item))
			check_program(verify, owner, conf_item_keyword(item),
				      conf_text(conf, item->value));
	for (u8 i = 0; i < package->service_count; i++)
		if (package->service[i].cmd)
			check_command(verify, owner, "service_cmd",
				      conf_text(conf, package->service[i].cmd));
	while ((item = conf_item_next(conf, package, item, "service_probe")))
		if (conf_text(conf, item->value)[0] == '/')
			check_command(verify, owner, "service_probe",
				      conf_text(conf, item->value));
	while ((item = conf_item_next(conf, package, item, "module_name")))
		check_module(verify, owner, conf_text(conf, item->value));
	while (!verify->programs && (item = conf_item_next(conf, package, item, "sync_path")))
		check_sync_path(verify, owner, conf_text(conf, item->value));
}

/* ---- validate ---- */

#define VALIDATE_TIMEOUT_NS	(60 * BASE_NS_PER_S)

static void validate(struct verify *verify, const struct conf_package *package,
		     const char *script, char *const *env)
{
	const char *const argv[] = { script, "validate", NULL };
	char why[CLCONFD_TEXT_MAX], said[CLCONFD_SAID_MAX];
	int code;

	if (access(script, X_OK) < 0 || base_script_check(script, why, sizeof(why)) < 0)
		return;		/* was said already */
	code = clconfd_exec(argv, (const char *const *)env, VALIDATE_TIMEOUT_NS, said);
	if (code == -ETIMEDOUT)
		say(verify, "error", "package %s: %s validate did not finish within a minute",
		    package->name, script);
	else if (code < 0)
		say(verify, "error", "package %s: %s validate: %s", package->name, script,
		    strerror(-code));
	else if (code)
		say(verify, "error", "package %s: %s validate: exit %d: %s", package->name,
		    script, code, *said ? said : "(it printed nothing)");
}

static void validate_module(struct verify *verify, const struct conf_package *package,
			    const struct assist_package *filled, const char *name)
{
	char **env = assist_environment_make(filled, &(struct assist_run){ .module = name });
	char path[BASE_PATH_MAX];

	if (env && !module_path(name, MODULE_SCRIPT, path, sizeof(path)))
		validate(verify, package, path, env);
	assist_environment_free(env);
}

static bool needs_others(const struct conf_package *package)
{
	for (u8 i = 0; i < package->placement.dependency_count; i++)
		if (!package->placement.dependency[i].down)
			return true;
	return false;
}

/* In the environment in which the scripts are run, but for what a run adds. */
static void validate_package(struct verify *verify, const struct conf_package *package,
			     unsigned int parts)
{
	struct assist_package *filled = malloc(sizeof(*filled) + ASSIST_MESSAGE_MAX);
	const struct assist_run none = { 0 };
	const struct conf_item *item = NULL;
	char **env = NULL;
	bool scripts;

	if (filled &&
	    !assist_package_fill(filled, verify->conf, (u16)(package - verify->conf->package),
				 verify->self->name, (char *)(filled + 1), ASSIST_MESSAGE_MAX))
		env = assist_environment_make(filled, &none);
	if (!env)
		say(verify, "error", "package %s: its scripts cannot be validated: not enough "
		    "memory", package->name);
	scripts = parts & CLCONFD_SCRIPTS && env;
	while (scripts && (item = conf_item_next(verify->conf, package, item, NULL)))
		if (conf_item_is_script(item))
			validate(verify, package, conf_text(verify->conf, item->value), env);
	while (scripts && (item = conf_item_next(verify->conf, package, item, "module_name")))
		validate_module(verify, package, filled, conf_text(verify->conf, item->value));
	if (env)
		clconfd_services(filled, parts, needs_others(package),
				 clconfd_accounts_matter(verify->conf, package),
				 package->type == CONF_FAILOVER, verify->faults);
	if (env && verify->member)
		clconfd_member(verify->member, filled, parts, verify->faults);
	assist_environment_free(env);
	free(filled);
}

/* ---- the list of checks ---- */

const struct conf_package *clconfd_check_next(const struct clconfd_check *check,
					      const struct conf_package *package)
{
	const struct conf *conf = check->conf;
	const struct conf_node *self = conf_node_by_name(conf, check->daemon->options.node);

	if (check->only)
		return !package && self && clconfd_runs_on(check->only, self) ? check->only : NULL;
	for (package = package ? package + 1 : conf->package;
	     self && package < conf->package + conf->package_count; package++)
		if (clconfd_runs_on(package, self) &&
		    (!check->scope || check->scope->package[package - conf->package]))
			return package;
	return NULL;
}

void clconfd_check_packages(const struct clconfd_check *check)
{
	const struct conf_package *package = NULL;
	struct verify verify = {
		.conf = check->conf, .faults = check->faults, .programs = check->programs,
		.self = conf_node_by_name(check->conf, check->daemon->options.node),
		.member = check->only && check->parts & CLCONFD_SERVICES &&
			  clconfd_cmcld_runs(check->daemon) ? check->daemon : NULL,
	};

	while (check->parts & CLCONFD_PROGRAMS && (package = clconfd_check_next(check, package)))
		check_package(&verify, package);
	if (check->parts & CLCONFD_DISKS) {
		clconfd_storage(check);
		clconfd_reserve(check);
	}
	while (check->parts & CLCONFD_SERVICES && (package = clconfd_check_next(check, package)))
		validate_package(&verify, package, check->parts);
}

static void check_space(struct verify *verify, const struct clconfd *daemon)
{
	const char *const places[] = {
		BASE_SPACE_STATE, BASE_SPACE_LOGS, daemon->options.etc, daemon->options.run, NULL,
	};
	char text[BASE_SPACE_TEXT_MAX];

	if (base_space_check(places, text))
		say(verify, "warning", "little space is left: %s; make room", text);
}

static void check_gates(struct verify *verify)
{
	u64 timeout_ns = verify->conf->cluster.isolation_timeout_ns;
	char why[GATES_WHY_MAX];

	if (!timeout_ns)
		return;
	if (gates_obstacle_find(verify->conf, verify->self, why))
		say(verify, "warning", "without a quorum this node is reset in spite of "
		    "ISOLATION_TIMEOUT: %s (see tocsin help node_cannot_wait)", why);
	else if (gates_hung_task_panics(timeout_ns))
		say(verify, "warning", "kernel.hung_task_panic may reset this node before "
		    "ISOLATION_TIMEOUT has passed; raise kernel.hung_task_timeout_secs");
}

json_t *clconfd_verify(const struct clconfd *daemon, const struct conf *conf,
		       const struct clconfd_scope *scope, unsigned int parts)
{
	struct verify verify = {
		.conf = conf,
		.self = conf_node_by_name(conf, daemon->options.node),
		.faults = json_array(),
	};

	if (!verify.self) {
		say(&verify, "error", "this host is called %s: the configuration has no node of "
		    "that name; correct the host name, or NODE_NAME", daemon->options.node);
		return verify.faults;
	}
	verify.interfaces = clconfd_interfaces();
	check_interfaces(&verify);
	json_decref(verify.interfaces);
	check_space(&verify, daemon);
	check_gates(&verify);
	clconfd_check_packages(&(struct clconfd_check){
		.daemon = daemon, .conf = conf, .scope = scope, .parts = parts,
		.faults = verify.faults });
	check_monitors(&verify, scope);
	clconfd_tapes_verify(conf, verify.faults);
	return verify.faults;
}

/* ---- what is told of it ---- */

#define FAULTS_TOLD	100

/* Hazards go first, because the command may refuse the change for them. */
static void tell(json_t *told, json_t *faults, const char *severity)
{
	unsigned int count = 0;
	char text[80];
	json_t *fault;
	size_t i;

	for (int hazards = 1; hazards >= 0; hazards--)
		json_array_foreach(faults, i, fault)
			if (base_json_is(fault, "severity", severity) &&
			    !!json_object_get(fault, "hazard") == hazards && count++ < FAULTS_TOLD)
				json_array_append(told, fault);
	if (count <= FAULTS_TOLD)
		return;
	base_str_print(text, sizeof(text), "... and %u more of this kind", count - FAULTS_TOLD);
	json_array_append_new(told, utf8_pack("{s:s,s:s}", "severity", severity, "text", text));
}

json_t *clconfd_verify_told(json_t *faults)
{
	json_t *told = json_array();

	tell(told, faults, "error");
	tell(told, faults, "warning");
	json_decref(faults);
	return told;
}
