// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_catalog.h"
#include "cmservice_change.h"
#include "cmservice_changes.h"
#include "cmservice_drill.h"
#include "cmservice_crm.h"
#include "cmservice_exit.h"
#include "cmservice_family.h"
#include "cmservice_guest.h"
#include "cmservice_image.h"
#include "cmservice_migrate.h"
#include "cmservice_promote.h"
#include "cmservice_reboot.h"
#include "cmservice_replica.h"
#include "cmservice_sessions.h"
#include "cmservice_transfer.h"
#include "cmservice_watcher.h"

#include <base/base_option.h>
#include <fence/fence.h>
#include <ipc/descriptor.h>
#include <ipc/keeper.h>

#include <dirent.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>
#include <base/base_pause.h>
#include <base/base_phrase.h>
#include <base/base_pidfd.h>

/* Twice the time for which a node with packages may be without cmsrvassistd. */
#define KEEPER_ALONE_MS	60000
/* A unit's definition that was read ahead of its start is used for so long. */
#define AHEAD_NS	BASE_NS_PER_S

static const char usage[] =
	"usage: cmservice --run NOTE | --stop NOTE | --sweep DIR | --find NOTE | --validate\n"
	"       cmservice --generate DIR | --guard | --promote FILE | --demote FILE | --look NOTE\n"
	"Runs a systemd unit, OCF agent, probe or module for cmsrvassistd.\n"
	"It reads the definition from its environment. Use it by hand only if a message says so.\n"
	"  --run NOTE    save the definition in NOTE, start it, watch it until it fails\n"
	"  --ahead       with --run: read the unit, and wait for a descriptor on descriptor 3\n"
	"  --stop NOTE   stop what NOTE describes, then remove NOTE\n"
	"  --sweep DIR   the same for all notes in DIR\n"
	"  --find NOTE   if it is active on this node, save NOTE and exit with 3\n"
	"  --look NOTE   exit with 3 if what NOTE describes is still active\n"
	"  --watch       follow the units of all services (tocsin-cmwatcher.service)\n"
	"  --deny-sessions  keep packages out of login sessions (tocsin-cmsessions.service)\n"
	"  --keep        hold the barriers of addresses while cmsrvassistd restarts\n"
	"  --fence       run a fence agent for cmcld or cmclconfd (tocsin-fence.socket)\n"
	"  --after-boot  stop what the agents of interrupted runs have left active\n"
	"  --lasts NOTE  exit with 3 if it has a container that would start again at boot\n"
	"  --validate    print what is wrong with the definition on this node\n"
	"  --unique AGENT  print the parameters that identify an instance of AGENT\n"
	"  --agents      list the installed agents\n"
	"  --describe AGENT  explain the parameters of AGENT\n"
	"  --members UNITS  print the units that belong to each of UNITS\n"
	"  --generate DIR  write the drop-ins that keep the packages' units from starting\n"
	"  --guard       update these drop-ins, and have systemd load them; guard the guests;\n"
	"                stop the enabled units that ran before they got such a drop-in;\n"
	"                disable the units that have left the configuration\n"
	"  --promote FILE  promote the replica whose role FILE has\n"
	"  --await-promote FILE  the same when descriptor 3 gets a byte\n"
	"  --demote FILE   demote it, or else stop it\n"
	"  --image REQUEST...  examine the disk images of a guest\n"
	"  --migrate ACTION NOTE  let the agent receive, send or discard a guest\n"
	"  --migrates PACKAGE  exit with 0 if PACKAGE has live_migration\n"
	"  --await-exit PID [LOG]  print a line when the process has exited\n"
	"  --peers PACKAGE  print the other nodes of PACKAGE\n"
	"  --await-change STAMP MS MS PATH...  wait until one of a guest's files changes\n"
	"  --guest-ask DOMAIN REQUEST SECONDS NODE...  ask nodes about the state of a guest\n"
	"  --guest-get DOMAIN BUNDLE NODE  print the state of a guest that NODE has\n"
	"  --client PROBE  repeat PROBE and print each result, for cmdrill\n"
	"  --changes CGROUP...  print the files that these processes change, for cmdrill\n"
	"  --answers PORTS  print the senders of UDP packets from these ports, for cmdrill\n"
	"  --destinations PID...  print which UDP servers ask for destinations, for cmdrill\n"
	"Example: pgrep -a cmservice   # shows the services that are watched\n";

static struct service service;
static bool cleaned;

static int script_call(const char *verb, u64 timeout_ns)
{
	const char *const argv[] = { service.script, verb, NULL };
	int code = service_child_exec(argv, timeout_ns);

	if (code < 0)
		service_log(&service, "%s: %s", verb, strerror(-code));
	return code < 0 ? 1 : code;
}

static void timeouts_read(void)
{
	if (service.type && service.type->timeouts)
		service.type->timeouts(&service);
}

/* No package timeout covers a sweep, so there a module's script gets one of its own. */
static int stop(const char *note, bool sweeping)
{
	bool unlogged = !strcmp(getenv("SG_SCRIPT_LOG_FILE") ?: "", "/dev/null");
	char reason[32];
	int err;

	base_str_print(reason, sizeof(reason), "%s", getenv("SG_HALT_REASON") ?: "failure");
	if (access(note, F_OK) && errno == ENOENT)
		return 0;
	err = service_load(&service, note);
	service.note = note;
	service.cleaned = cleaned;
	setenv("SG_HALT_REASON", reason, 1);
	if (unlogged)
		setenv("SG_SCRIPT_LOG_FILE", "/dev/null", 1);
	if (!err)
		timeouts_read();
	if (!err && (service.script ? !script_call("stop", sweeping ? service.halt_ns : 0) :
		     service.type->stop(&service)))
		return unlink(note) ? 1 : 0;
	fprintf(stderr, "cmservice: %s" PHRASE_NOT_STOPPED ". The next halt or "
		"start here tries again; if you have stopped it by hand, remove %s\n",
		err ? strerror(-err) : service.name, note);
	return 1;
}

/* The names of notes have no dot, and sort in the order of a start. */
static int sweep(const char *directory)
{
	struct dirent **entry;
	int count = scandir(directory, &entry, NULL, alphasort), code = 0;
	char note[BASE_PATH_MAX];

	if (count < 0)
		return errno != ENOENT;
	while (count--) {
		base_str_print(note, sizeof(note), "%s/%s", directory, entry[count]->d_name);
		if (!strchr(entry[count]->d_name, '.'))
			code |= stop(note, true);
		free(entry[count]);
	}
	free(entry);
	return code;
}

/* It may be in the middle of a start, which must not overtake the stop. */
static bool watcher_end(int pidfd)
{
	pidfd_send_signal(pidfd, SIGTERM, NULL, 0);
	pidfd_send_signal(pidfd, SIGCONT, NULL, 0);
	if (service_wait(pidfd, base_clock_ns() + SERVICE_KILL_NS))
		return true;
	pidfd_send_signal(pidfd, SIGKILL, NULL, 0);
	return service_wait(pidfd, base_clock_ns() + SERVICE_KILL_NS);
}

/* The note lets a start on this node, or the administrator, stop what was found. */
static int find(const char *note)
{
	/* The next cmsrvassistd would not know of this process, and could not end it. */
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	/* A stop may hang, so the first finding is reported without one. */
	if (service.agent && !access(note, F_OK)) {
		service_reboot_retry(service_package());
		if (service_load(&service, "/proc/self/environ"))
			return ASSIST_FIND_ACTIVE;
		service.note = note;
		timeouts_read();
	}
	if (!service.type || !service.type->is_active || !service.type->is_active(&service)) {
		unlink(note);
		return 0;
	}
	service_note_save(&service);
	return ASSIST_FIND_ACTIVE;
}

static int look(const char *note)
{
	if (service_load(&service, note) || !service.type || !service.type->remains)
		return 0;
	service.note = note;
	timeouts_read();
	return service.type->remains(&service) ? ASSIST_FIND_ACTIVE : 0;
}

static int lasts(const char *note)
{
	return !service_load(&service, note) && service_engine_restarts(&service) ?
	       ASSIST_FIND_ACTIVE : 0;
}

static int definition_validate(void)
{
	if (service.type && service.type->validate)
		service.type->validate(&service);
	service_engine_validate(&service);
	return 0;
}

static int guards_update(void)
{
	struct conf *conf = NULL;
	int code, lock;

	unlink("/run/tocsin/" UNIT_GUARDS_DUE);
	code = service_guest_guards_update(&conf);
	lock = service_guards_lock();
	code |= service_guards_update(&conf, lock, NULL);
	if (lock >= 0)
		close(lock);
	service_guards_enforce(&conf);
	free(conf);
	return code;
}

/*
 * Reads the unit while its package may still run elsewhere, and then waits for the start. The
 * answer is kept only if systemd has unloaded the unit, which shows that it is idle.
 * Return: the descriptor for the report that the unit is up; negative if no start follows.
 */
static int start_await(int gate)
{
	u64 read_ns = base_clock_ns();
	struct unit_state state = { };
	int fd;

	/* The next cmsrvassistd would take this process for a package that runs. */
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	service_bus_remember(true);
	service_bus_state(service.unit, &state);
	fd = descriptor_receive(gate);
	prctl(PR_SET_PDEATHSIG, 0);
	close(gate);
	if (fd >= 0 && (base_clock_ns() > read_ns + AHEAD_NS || !unit_is_loaded(&state) ||
			strcmp(state.active, "inactive") || state.job ||
			!service_bus_has_unloaded(service.unit)))
		service_bus_remember(false);
	return fd;
}

static int run(void)
{
	if (service.script)
		return service_note_save(&service) ? script_call("start", 0) : 2;
	service_run(&service);
	return 1;
}

static int promote_await(const char *path)
{
	if (fcntl(ASSIST_HELPER_FD, F_SETFD, FD_CLOEXEC)) {
		fputs(usage, stderr);
		return 2;
	}
	base_pause_follow();
	service_child_init();
	return replica_promote_await(&service, path, ASSIST_HELPER_FD) ?
	       replica_change(&service, path, true) : ASSIST_PROMOTE_LATER;
}

static int options_run(int argc, char **argv)
{
	const char *to_run = NULL, *to_stop = NULL, *to_sweep = NULL, *to_find = NULL;
	const char *generate = NULL, *to_promote = NULL, *to_demote = NULL, *to_look = NULL;
	const char *unique = NULL, *members = NULL, *lasting = NULL, *describe = NULL;
	bool validate = false, guard = false, after_boot = false, agents = false, ahead = false;
	const struct base_option known[] = {
		{ "run", &to_run, NULL },
		{ "ahead", NULL, &ahead },
		{ "stop", &to_stop, NULL },
		{ "sweep", &to_sweep, NULL },
		{ "find", &to_find, NULL },
		{ "look", &to_look, NULL },
		{ "lasts", &lasting, NULL },
		{ "promote", &to_promote, NULL },
		{ "demote", &to_demote, NULL },
		{ "validate", NULL, &validate },
		{ "generate", &generate, NULL },
		{ "unique", &unique, NULL },
		{ "members", &members, NULL },
		{ "agents", NULL, &agents },
		{ "describe", &describe, NULL },
		{ "guard", NULL, &guard },
		{ "after-boot", NULL, &after_boot },
		{ }
	};
	int fd = fcntl(ASSIST_HELPER_FD, F_SETFD, FD_CLOEXEC) ? -1 : ASSIST_HELPER_FD;
	int code = base_options_read(argc, argv, known, usage);

	if (code >= 0)
		return code;
	if (after_boot)
		return service_reboot_clean();
	if (!generate && !guard && !validate && !unique && !members && !agents && !describe)
		base_pause_follow();
	service_child_init();
	cleaned = getenv(ASSIST_DETAIL "cleaned");
	if (to_stop)
		return fd < 0 || watcher_end(fd) ? stop(to_stop, false) : 1;
	if (to_promote || to_demote)
		return replica_change(&service, to_promote ?: to_demote, to_promote);
	if (to_look || lasting)
		return to_look ? look(to_look) : lasts(lasting);
	if (to_sweep)
		return sweep(to_sweep);
	if (agents || describe)
		return agents ? service_catalog_list() : service_catalog_describe(describe);
	if (unique)
		return service_agent_unique_print(unique);
	if (members)
		return service_members_print(members);
	if (generate)
		return service_guards_generate(generate);
	if (guard)
		return guards_update();
	if ((!to_run && !to_find && !validate) || service_load(&service, "/proc/self/environ")) {
		fputs(usage, stderr);
		return 2;
	}
	if (validate)
		return definition_validate();
	service.note = to_run ?: to_find;
	if (ahead && (!service.unit || (fd = start_await(fd)) < 0))
		return 1;
	service.ready_fd = fd;
	timeouts_read();
	return to_run ? run() : find(to_find);
}

int main(int argc, char **argv)
{
	int code = crm_tool_run(argc, argv);

	if (code < 0 && argc == 3 && !strcmp(argv[1], "--await-promote"))
		return promote_await(argv[2]);
	if (code < 0 && argc == 2 && !strcmp(argv[1], "--watch"))
		return service_watcher_run();
	if (code < 0 && argc == 2 && !strcmp(argv[1], "--keep"))
		return keeper_serve(KEEPER_ALONE_MS);
	if (code < 0 && argc == 2 && !strcmp(argv[1], "--fence"))
		return fence_serve(STDIN_FILENO, FENCE_MEASURED_DIR);
	if (code < 0 && argc > 1 && !strcmp(argv[1], "--image"))
		return service_image_query(argc - 2, argv + 2);
	if (code < 0 && argc == 3 && !strcmp(argv[1], "--client"))
		return service_drill_client(argv[2]);
	if (code < 0 && argc > 2 && !strcmp(argv[1], "--changes"))
		return service_changes_watch(argc - 2, argv + 2);
	if (code < 0 && argc == 3 && !strcmp(argv[1], "--answers"))
		return service_drill_answers(argv[2]);
	if (code < 0 && argc > 2 && !strcmp(argv[1], "--destinations"))
		return service_drill_destinations(argc - 2, argv + 2);
	if (code < 0 && argc == 2 && !strcmp(argv[1], "--deny-sessions"))
		return service_sessions_deny();
	if (code < 0 && argc == 3 && !strcmp(argv[1], "--peers"))
		return service_guest_peers_print(argv[2]);
	if (code < 0 && (argc == 3 || argc == 4) && !strcmp(argv[1], "--await-exit"))
		return service_exit_await(argv[2], argv[3]);
	if (code < 0 && argc == 3 && !strcmp(argv[1], "--migrates"))
		return service_migrates(argv[2]);
	if (code < 0 && argc == 4 && !strcmp(argv[1], "--migrate"))
		return service_migrate(&service, argv[2], argv[3]);
	if (code < 0 && argc > 2 && !strcmp(argv[1], "--await-change"))
		return service_change_await(argc - 2, argv + 2);
	if (code < 0 && argc > 5 && !strcmp(argv[1], "--guest-ask"))
		return service_transfer_ask(argv[2], argv[3], argv[4], argv + 5);
	if (code < 0 && argc == 5 && !strcmp(argv[1], "--guest-get"))
		return service_transfer_get(argv[2], argv[3], argv[4]);
	return code < 0 ? options_run(argc, argv) : code;
}
