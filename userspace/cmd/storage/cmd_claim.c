// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_claim.h"

#include <stdlib.h>
#include <base/base.h>
#include <unistd.h>

#include "cmd.h"
#include "cmd_cluster.h"
#include "cmd_view.h"

void cmd_claim_purpose(const char *command, char purpose[HOLD_PURPOSE_MAX + 1])
{
	const char *package = getenv("SG_PACKAGE");
	char user[33];

	if (package && *package)
		base_str_print(purpose, HOLD_PURPOSE_MAX + 1, "%s in package %s", command, package);
	else
		base_str_print(purpose, HOLD_PURPOSE_MAX + 1, "%s (%s)",
			       getlogin_r(user, sizeof(user)) ? "root" : user, command);
}

static bool uses(const json_t *package, const char *kind, const char *name)
{
	const json_t *item;
	size_t at;

	json_array_foreach(json_object_get(package, "storage"), at, item)
		if (view_is(item, "kind", kind) && view_is(item, "name", name) &&
		    view_is(item, "status", "up"))
			return true;
	return false;
}

int cmd_claim_may_release(const char *kind, const char *name)
{
	const char *caller = getenv("SG_PACKAGE") ?: "";
	const json_t *package;
	json_t *status = NULL;
	int code = CMD_OK;
	size_t at;

	cluster_status(&status);
	json_array_foreach(json_object_get(status, "packages"), at, package) {
		const char *user = view_text(package, "name");

		if (!view_is(package, "node", view_text(status, "self")) || !strcmp(user, caller) ||
		    !uses(package, kind, name))
			continue;
		if (json_is_true(json_object_get(package, "maintenance")))
			fprintf(stderr, "Warning: package %s uses %s, and still shows it as up; "
				"take it again before maintenance mode ends\n", user, name);
		else
			code = cmd_error("package %s runs on this node and uses %s; run tocsin "
					 "stop %s, which releases it", user, name, user);
	}
	json_decref(status);
	return code;
}
