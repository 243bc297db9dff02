// SPDX-License-Identifier: GPL-2.0-or-later
/* One check of one package on this node. */
#include "cmclconfd_account.h"
#include "cmclconfd_digest.h"
#include "cmclconfd_standby.h"
#include "cmclconfd_store.h"
#include "cmclconfd_verify.h"

#include <assist/assist_path.h>
#include <base/base_json.h>
#include <base/child.h>
#include <conf/conf_item.h>
#include <conf/conf_redact.h>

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

/* Most warnings are advice, which the administrator has seen at cmapplyconf. */
static json_t *summary_of(const struct conf_package *package, const json_t *faults)
{
	char prefix[CONF_NAME_MAX + 16];
	const char *first = NULL;
	const json_t *fault;
	int count = 0;
	size_t at;

	base_str_print(prefix, sizeof(prefix), CONF_LINE_PACKAGE "%s: ", package->name);
	json_array_foreach(faults, at, fault)
		if ((base_json_is(fault, "severity", "error") ||
		     base_json_flag(fault, "no_takeover")) && !count++)
			first = base_json_text(fault, "text");
	if (first && !strncmp(first, prefix, strlen(prefix)))
		first += strlen(prefix);
	return utf8_pack("{s:i, s:s*}", "errors", count, "error", first);
}

json_t *clconfd_standby_check(const struct clconfd *daemon, const struct conf *conf,
			      const struct conf_package *package, bool here, unsigned int parts)
{
	json_auto_t *faults = json_array(), *accounts = NULL;
	struct clconfd_check check = {
		daemon, conf, package, NULL, parts & ~CLCONFD_DISK_ADVICE, faults, NULL,
	};
	json_t *findings;

	if (here && has_program_on_storage(conf, package))
		check.parts &= ~CLCONFD_PROGRAMS;
	/* More processes would only hang beside those that wait for a dead disk. */
	if (here || child_left())
		check.parts &= ~(CLCONFD_DISKS | CLCONFD_SCRIPTS);
	clconfd_check_packages(&check);
	findings = summary_of(package, faults);
	clconfd_digest_add(findings, daemon, conf, package);
	accounts = clconfd_accounts_used(&check, here && parts & CLCONFD_DISKS);
	json_object_set(findings, "accounts", json_object_get(accounts, package->name));
	return findings;
}

bool clconfd_standby_tell(const struct clconfd *daemon, const char *package, bool ready)
{
	json_auto_t *args = utf8_pack("{s:s, s:b}", "package", package, "ready", ready);
	const struct ipc_call call = { .op = "setready", .args = args, .timeout_ns = TELL_NS };
	json_auto_t *reply = NULL;

	return !ipc_call_path(clconfd_run(daemon, "cmcld.sock"), &call, &reply);
}
