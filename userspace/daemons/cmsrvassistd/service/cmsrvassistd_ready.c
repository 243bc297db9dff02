// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A server that restarts loses what later agents have set up in it, such as exports and LUNs.
 * So these agents are monitored at once, one after the other. One that fails restarts as usual.
 */
#include "cmsrvassistd_ready.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_renew.h"

#include <unistd.h>

#include <base/base.h>
#include <base/base_pidfd.h>

static bool is_running_agent(const struct assistd_package *package, u16 service)
{
	u16 word = package->service_def[service].word;

	return package->service[service].pid &&
	       assist_step_detail(&package->def, word, "ocf_agent") &&
	       !assist_step_detail(&package->def, word, "ocf_promotable");
}

bool assistd_service_is_rechecked(const struct assistd_package *package, u16 service)
{
	char mark[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_RECHECK_SUFFIX, mark);
	return !access(mark, F_OK);
}

/* Return: the agent's monitor has yet to answer. */
static bool recheck(struct assistd_package *package, u16 service)
{
	bool due = package->unchecked & 1U << service;
	char mark[ASSISTD_PATH_MAX];

	package->unchecked &= ~(1U << service);
	if (!is_running_agent(package, service))
		return false;
	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_RECHECK_SUFFIX, mark);
	if (due && !base_file_write(mark, "", 0, 0600))
		pidfd_send_signal(package->service[service].pidfd, ASSIST_RECHECK_SIGNAL, NULL, 0);
	return !access(mark, F_OK);
}

static bool restarts(const struct assistd_package *package, u16 service)
{
	char mark[ASSISTD_PATH_MAX];

	assistd_note_path(package, ASSISTD_STAGE_SERVICE, service, ASSIST_UNREADY_SUFFIX, mark);
	return assistd_renew_under_way(&package->service[service]) ||
	       (package->service[service].pid && !access(mark, F_OK));
}

static bool is_needed_by_clients(const struct assistd_package *package, u16 service)
{
	return strcmp(assist_step_detail(&package->def, package->service_def[service].word,
					 "service_needed_by_clients") ?: "", "no");
}

bool assistd_services_settle(struct assistd_package *package)
{
	for (u16 i = 0; i < package->service_count && !assistd_amend_has(package, i); i++) {
		if (!is_needed_by_clients(package, i)) {
			recheck(package, i);
			continue;
		}
		package->unready = i;
		if (restarts(package, i)) {
			package->unchecked |= UINT32_MAX << i << 1;
			return false;
		}
		if (recheck(package, i))
			return false;
	}
	package->unchecked = 0;
	package->unready = PKG_NOBODY;
	return true;
}
