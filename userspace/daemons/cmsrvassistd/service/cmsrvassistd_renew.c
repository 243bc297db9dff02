// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_renew.h"
#include "cmsrvassistd_again.h"
#include "cmsrvassistd_amend.h"
#include "cmsrvassistd_barrier.h"
#include "cmsrvassistd_blocked.h"
#include "cmsrvassistd_cgroup.h"
#include "cmsrvassistd_leftover.h"
#include "cmsrvassistd_process.h"
#include "cmsrvassistd_record.h"
#include "cmsrvassistd_service.h"
#include "cmsrvassistd_stray.h"
#include "cmsrvassistd_table.h"

#include <base/base_json.h>
#include <base/base_pause.h>

#include <signal.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define LOOK_US		20000
#define KILLED_NS	(10 * BASE_NS_PER_S)

/**
 * struct renewal
 * @stopper: cmservice --stop of a unit or an agent, in @cgroup; the first member
 * @kill_ns: when the processes that are left are killed, on the packages' clock
 */
struct renewal {
	struct assistd_process stopper;
	struct assistd_process *service;
	struct renewal *next;
	sd_event_source *timer;
	u64 kill_ns;
	bool failed;
	char cgroup[ASSISTD_PATH_MAX];
};

static struct renewal *renewals;

static struct renewal **place_of(const struct assistd_process *service)
{
	struct renewal **at = &renewals;

	while (*at && (*at)->service != service)
		at = &(*at)->next;
	return at;
}

bool assistd_renew_stops(const struct assistd_process *service)
{
	return *place_of(service);
}

void assistd_renew_cancel(const struct assistd_process *service)
{
	struct renewal **at = place_of(service), *renewal = *at;

	if (!renewal)
		return;
	*at = renewal->next;
	if (*renewal->cgroup)
		assistd_cgroup_kill(renewal->cgroup);
	assistd_process_forget(&renewal->stopper);
	sd_event_source_disable_unref(renewal->timer);
	free(renewal);
}

/* A stop that fails is a failure of the service. */
static void conclude(struct assistd_process *service, bool stopped)
{
	struct assistd_package *package = service->package;

	assistd_renew_cancel(service);
	if (package->phase != ASSISTD_UP)
		return;
	if (!stopped) {
		package->down.commanded |= 1U << service->service;
		assistd_process_forget(service);
		assistd_service_exit_send(package, service->service, -1);
		return;
	}
	assistd_record(package, "service-stopped", "service=%s",
		       package->service_def[service->service].name);
	assistd_again_begin(service, package->restarts[service->service]);
}

static int look(sd_event_source *source, u64 usec, void *data)
{
	struct renewal *renewal = data;
	struct assistd_process *service = renewal->service;
	u64 now_ns = base_pause_clock_ns();
	char path[ASSISTD_PATH_MAX];

	sd_event_source_set_time_relative(source, LOOK_US);
	sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
	if (renewal->stopper.pid || base_pause_holds())
		return 0;
	assistd_service_path(service->package, service->service, path, sizeof(path));
	if (!service->pid && assistd_cgroup_empty(path))
		conclude(service, !renewal->failed);
	else if (now_ns > renewal->kill_ns + KILLED_NS)
		conclude(service, false);
	else if (now_ns >= renewal->kill_ns)
		assistd_cgroup_kill(path);
	return 0;
}

static void stopper_ended(struct assistd_process *process, int status)
{
	struct renewal *renewal = (struct renewal *)process;

	renewal->failed = status != 0;
	renewal->kill_ns = base_pause_clock_ns();
}

static int stopper_spawn(struct renewal *renewal)
{
	const struct assistd_process *service = renewal->service;
	char helper[BASE_PATH_MAX], note[ASSISTD_PATH_MAX], part[16];
	char *argv[] = { helper, (char *)"--stop", note, NULL };
	char **envp = assistd_environment_make(service->package, PKG_NOBODY);
	int err = -ENOMEM;

	assist_helper_path(helper, sizeof(helper));
	assistd_note_path(service->package, ASSISTD_STAGE_SERVICE, service->service, "", note);
	base_str_print(part, sizeof(part), "stop-%u", service->service);
	assistd_cgroup_path(service->package, part, renewal->cgroup, sizeof(renewal->cgroup));
	assist_environment_add(&envp, "SG_HALT_REASON=%s", pkg_halt_reason_name(PKG_HALT_USER));
	if (envp)
		err = assistd_process_spawn_with(&renewal->stopper, renewal->cgroup, argv, envp,
						 service->pidfd);
	assist_environment_free(envp);
	return err;
}

static int begin(struct assistd_process *service)
{
	struct assistd_package *package = service->package;
	const struct assistd_service *def = &package->service_def[service->service];
	struct renewal *renewal = calloc(1, sizeof(*renewal));
	char path[ASSISTD_PATH_MAX];
	int err;

	if (!renewal)
		return -ENOMEM;
	renewal->stopper = (struct assistd_process){
		.package = package, .service = PKG_NOBODY, .pidfd = -1, .ended = stopper_ended };
	renewal->service = service;
	renewal->kill_ns = base_pause_clock_ns() + def->halt_timeout_ns;
	*place_of(service) = renewal;
	assistd_barrier_review(package);
	assistd_stray_recall(service);
	assistd_blocked_reset_later(package, service->service);
	assistd_service_path(package, service->service, path, sizeof(path));
	err = sd_event_add_time_relative(package->assistd->event, &renewal->timer, CLOCK_BOOTTIME,
					 LOOK_US, 1000, look, renewal);
	if (err >= 0 && (def->cmd || def->scripted))
		assist_cgroup_signal(path, SIGTERM);
	else if (err >= 0)
		err = stopper_spawn(renewal);
	if (err < 0) {
		assistd_renew_cancel(service);
		assistd_barrier_review(package);
		return err;
	}
	assistd_record(package, "service-stop", "service=%s", def->name);
	return 0;
}

/* Return: the service that the request names, or NULL after an error reply. */
static struct assistd_process *find(struct assistd *assistd, struct ipc_request *request,
				    const json_t *args)
{
	const char *name = base_json_text(args, "package");
	struct assistd_package *package = assistd_package_find(assistd, name);

	if (!package || package->phase != ASSISTD_UP) {
		ipc_reply_error(request, ESRCH, "%s is not running there; see tocsin why %s", name,
				name);
		return NULL;
	}
	for (u16 i = 0; i < package->service_count; i++) {
		if (!base_json_is(args, "service", package->service_def[i].name) ||
		    assistd_amend_has(package, i))
			continue;
		if (!assist_step_detail(&package->def, package->service_def[i].word,
					"ocf_promotable"))
			return &package->service[i];
		ipc_reply_error(request, EINVAL, "a replica is restarted only with its package: "
				"run tocsin restart %s", name);
		return NULL;
	}
	ipc_reply_error(request, EINVAL, "%s runs no service %s; tocsin status -v %s lists them",
			name, base_json_text(args, "service"), name);
	return NULL;
}

static const char *state_of(const struct assistd_process *service)
{
	char mark[ASSISTD_PATH_MAX];

	if (assistd_renew_stops(service))
		return "stopping";
	if (!service->pid)
		return "down";
	assistd_note_path(service->package, ASSISTD_STAGE_SERVICE, service->service,
			  ASSIST_COMING_SUFFIX, mark);
	return access(mark, F_OK) ? "up" : "starting";
}

bool assistd_renew_under_way(const struct assistd_process *service)
{
	return assistd_renew_stops(service) || service->again ||
	       !strcmp(state_of(service), "starting");
}

static void state_reply(struct ipc_request *request, const struct assistd_process *service)
{
	ipc_reply_result(request, utf8_pack("{s:s,s:I}", "state", state_of(service), "restarts",
			 (json_int_t)service->package->restarts[service->service]));
}

void assistd_renew_state(struct ipc_request *request, json_t *args, void *arg)
{
	const struct assistd_process *service = find(arg, request, args);

	if (service)
		state_reply(request, service);
}

void assistd_renew_request(struct ipc_request *request, json_t *args, void *arg)
{
	struct assistd_process *service = find(arg, request, args);
	int err;

	if (!service)
		return;
	err = service->pid && !assistd_renew_stops(service) ? begin(service) : 0;
	if (err)
		ipc_reply_error(request, -err, "the service cannot be stopped: %s", strerror(-err));
	else
		state_reply(request, service);
}
