// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_halt.h"
#include "problem_error.h"

void problem_find_reset(const struct problem_search *search, const json_t *package,
			const char *node)
{
	if (base_json_flag(package, "reset_pending"))
		problem_add(search, "reset_pending", base_json_text(package, "name"), NULL, node,
			    base_json_text(package, "why"),
			    .command = json_object_get(package, "instances") ?
				       "tocsin stop {object} {node}" : NULL);
}

void problem_add_halt_failed(const struct problem_search *search, const json_t *package,
			     const char *node)
{
	bool repeats = base_json_is(package, "recovery", "wait") &&
		       json_object_get(package, "recovery_policy");
	const struct problem_error error = problem_error_of(package, NULL);
	const char *remedy = NULL, *command = NULL;

	if (repeats && base_json_flag(package, "untried")) {
		remedy = "Read " PROBLEM_OUTPUT " and correct the package file, or a file that it "
			 "names. Or take the change back with tocsin undo, or delete the package. "
			 "Each ends this state once {node} sees nothing left.";
		command = "tocsin why {object}";
	} else if (repeats) {
		remedy = "Read " PROBLEM_OUTPUT " and fix the cause. The cluster repeats the stop "
			 "by itself.";
		command = "tocsin status -v {object}";
	} else if (json_object_get(package, "instances")) {
		remedy = "Parts of it may still run on {node}. Read " PROBLEM_OUTPUT " and fix the "
			 "cause. Then halt it again. After that it stays down there until you "
			 "enable it with tocsin start --enable {object} {node}.";
		command = "tocsin stop {object} {node}";
	}
	problem_add(search, "package_halt_failed", base_json_text(package, "name"), NULL, node,
		    base_json_text(package, "why"), .remedy = remedy, .command = command,
		    .error = error.text);
}
