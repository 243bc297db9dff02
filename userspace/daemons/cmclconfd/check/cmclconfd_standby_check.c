// SPDX-License-Identifier: GPL-2.0-or-later
/* One check of one package on this node. */
#include "cmclconfd_account.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <assist/assist_path.h>
#include <base/base_json.h>
#include <base/child.h>
#include <conf/conf_item.h>

/* What is larger is no script. */
#define SCRIPT_MAX	(1024 * 1024)
#define DIGEST_HEX	16
#define TELL_NS		(5 * BASE_NS_PER_S)

static bool is_on_own_storage(const struct conf *conf, const struct conf_package *package,
			      const char *path)
{
	char program[CONF_TEXT_MAX];

	base_str_print(program, sizeof(program), "%.*s", (int)strcspn(path, " \t"), path);
	return assist_path_provided(conf, package, path) ||
	       assist_path_provided(conf, package, program);
}

/* An open file on the package's storage would keep it from being unmounted. */
static bool has_program_on_storage(const struct conf *conf, const struct conf_package *package)
{
	const struct conf_item *item = NULL;

	for (u8 i = 0; i < package->service_count; i++)
		if (is_on_own_storage(conf, package, conf_text(conf, package->service[i].cmd)))
			return true;
	while ((item = conf_item_next(conf, package, item, NULL)))
		if ((conf_item_is_script(item) ||
		     !strcmp(conf_item_keyword(item), "service_probe")) &&
		    is_on_own_storage(conf, package, conf_text(conf, item->value)))
			return true;
	return false;
}

json_t *clconfd_standby_programs(const struct clconfd *daemon, const struct conf *conf,
				 const struct conf_package *package)
{
	json_auto_t *ignored = json_array();
	struct clconfd_check check = {
		daemon, conf, package, NULL, CLCONFD_PROGRAMS, ignored, json_array(),
	};

	if (!has_program_on_storage(conf, package))
		clconfd_check_packages(&check);
	return check.programs;
}

/* Compiled programs are left out: they differ during every rolling upgrade. */
static void digest_add(json_t *scripts, const char *path)
{
	char digest[CLCONFD_SHA256_HEX + 1], *text;
	struct stat st;
	ssize_t size;

	if (stat(path, &st) || !S_ISREG(st.st_mode) || st.st_size > SCRIPT_MAX)
		return;
	size = base_file_read(path, SCRIPT_MAX, &text);
	if (size < 0)
		return;
	if (!memchr(text, '\0', (size_t)size)) {
		clconfd_sha256(text, (size_t)size, digest);
		json_object_set_new(scripts, path, json_stringn(digest, DIGEST_HEX));
	}
	free(text);
}

static json_t *digests_of(const json_t *programs)
{
	json_t *scripts = json_object();
	const json_t *path;
	size_t at;

	/* The toolkits belong to the release, like compiled programs. */
	json_array_foreach(programs, at, path) {
		char *real = realpath(json_string_value(path), NULL);

		if (real && strncmp(real, CONF_DIR_LIB "/", strlen(CONF_DIR_LIB "/")))
			digest_add(scripts, json_string_value(path));
		free(real);
	}
	return scripts;
}

/* Most warnings are advice, which the administrator has seen at cmapplyconf. */
static json_t *summary_of(const struct conf_package *package, const json_t *faults)
{
	char prefix[CONF_NAME_MAX + 16];
	const char *first = NULL;
	const json_t *fault;
	int count = 0;
	size_t at;

	base_str_print(prefix, sizeof(prefix), "package %s: ", package->name);
	json_array_foreach(faults, at, fault)
		if ((base_json_is(fault, "severity", "error") ||
		     base_json_flag(fault, "no_takeover")) && !count++)
			first = base_json_text(fault, "text");
	if (first && !strncmp(first, prefix, strlen(prefix)))
		first += strlen(prefix);
	return json_pack("{s:i, s:s*}", "errors", count, "error", first);
}

json_t *clconfd_standby_check(const struct clconfd *daemon, const struct conf *conf,
			      const struct conf_package *package, bool here)
{
	json_auto_t *faults = json_array(), *programs = json_array(), *accounts = NULL;
	struct clconfd_check check = {
		daemon, conf, package, NULL, CLCONFD_ALL & ~CLCONFD_DISK_ADVICE, faults, programs,
	};
	json_t *findings;

	if (here && has_program_on_storage(conf, package))
		check.parts &= ~CLCONFD_PROGRAMS;
	/* More processes would only hang beside those that wait for a dead disk. */
	if (here || child_left())
		check.parts &= ~(CLCONFD_DISKS | CLCONFD_SCRIPTS);
	clconfd_check_packages(&check);
	findings = summary_of(package, faults);
	json_object_set_new(findings, "scripts", digests_of(programs));
	accounts = clconfd_accounts_used(&check, here);
	json_object_set(findings, "accounts", json_object_get(accounts, package->name));
	return findings;
}

bool clconfd_standby_tell(const struct clconfd *daemon, const char *package, bool ready)
{
	json_auto_t *args = json_pack("{s:s, s:b}", "package", package, "ready", ready);
	const struct ipc_call call = { .op = "setready", .args = args, .timeout_ns = TELL_NS };
	json_auto_t *reply = NULL;
	int err = ipc_call_path(clconfd_run(daemon, "cmcld.sock"), &call, &reply);

	return !err || err == -EOPNOTSUPP;
}
