/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files about systemd units share. */
#ifndef CMSERVICE_UNIT_H
#define CMSERVICE_UNIT_H

#include "cmservice_kind.h"

/* Beside the drop-in of a run: the unit may start. It is removed when the stop begins. */
#define UNIT_PERMIT	"package-runs-here"
/* There, for a member of a family: its ExecStop may be skipped; it has failed. */
#define UNIT_STOP_DUE	"stop-due"
#define UNIT_STOP_FAILED "stop-failed"
/* There: the unit was up when its stop began. */
#define UNIT_STOP_ASKED	"stop-asked"
/* There: a failed ExecStop has left something, so the next halt runs it again. */
#define UNIT_STOP_AGAIN	"stop-again"
/* There: the unit outlasts its processes, but its work is a daemon. STORED: the name is 0.6's. */
#define UNIT_HAS_DAEMON	"daemon-ended"
/* With the name of a package's unit: the start of that unit has found this one down. */
#define UNIT_PULLED_BY	"pulled-by-"
#define UNIT_UNGUARDED	ASSIST_STATE_DIR ASSIST_UNGUARDED
#define UNIT_CMCLD	"tocsin-cmcld.service"
/* Its stop lasts until cmcld has halted the packages, and has ended. */
#define UNIT_LEAVE	"tocsin-leave.service"
/* dpkg has this file while it installs or removes packages. */
#define DPKG_JOURNAL	"/var/lib/dpkg/updates/tmp.i"
/* Signals end a wait at once; this only bounds it. */
#define UNIT_POLL_NS	(250 * BASE_NS_PER_MS)

/* cmservice_unit.c; as service_fail(), with the unit's state and result */
bool service_unit_failed(struct service *service, enum assist_cause cause,
			 const struct unit_state *state);
/* The same with the error of the last request to systemd. */
bool service_bus_failed(struct service *service);
/* Is cmcld being stopped? Then systemd orders our jobs behind one that waits for us. */
bool service_cmcld_stops(void);
/* False, after service_fail(): the unit is down, and this node lacks what its start needs. */
bool service_unit_may_start(struct service *service);
/* After a failed start: make the unit inactive if its ExecStart has not run. */
void service_unit_refusal_reset(const char *unit);
/* Has systemd loaded its guard or the drop-in of a run? True also if that is not known. */
bool service_unit_is_guarded(const char *unit);
void service_unit_timeout_validate(const struct service *service, bool start);
/*
 * Queue a job and wait for its end. @state is set as by service_bus_activity().
 * Return: false if the job was refused or took too long.
 */
bool service_unit_job(struct service *service, const char *method, u64 timeout_ns,
		      struct unit_state *state);

/* cmservice_guard.c */
/* As a generator of systemd: guard each unit of this node's packages. Return: an exit code. */
int service_guards_generate(const char *directory);
/* Wait for other updates of the guards. Return: a descriptor to close, or -1. */
int service_guards_lock(void);
/*
 * Have systemd load the guards that the configuration needs. Return: an exit code.
 * @conf: as in installed_conf_renew()
 * @units: NULL, or a set of units whose files may have changed without a reload
 */
int service_guards_update(struct conf **conf, int lock, json_t *units);

/* cmservice_freeze.c. @members: of a family, or NULL */
void service_freeze_note(const struct service *service, json_t *members);
/* Would its work survive the end of all its processes? */
bool service_unit_works_outside(const char *unit);
/* A stop begins: the units are no longer frozen, because systemd's timeouts would run on. */
void service_freeze_end(const struct service *service);
/* Counts the isolations since then, and one that had only just ended then. */
unsigned int service_isolations(void);

/* cmservice_needs.c */
/* Does this node lack the unit's user or program? Then @service->why says which. */
bool service_unit_lacks(struct service *service);
/* Print findings about that, and about the dependencies of a loaded unit. @strict: as errors */
void service_unit_needs_validate(struct service *service, bool strict);
/*
 * Print "source PATH" for each file whose change may change the findings. PATH is empty for what
 * no file stands for, such as a user from LDAP. @head: a package names the unit
 */
void service_unit_sources_print(const char *unit, bool head);
/* Prints one such file. */
void service_source_print(const char *path);

/* cmservice_drop_in.c */
/* An empty file beside the drop-in. */
int service_unit_mark(const char *unit, const char *mark, bool set);
bool service_unit_marked(const char *unit, const char *mark);
int service_unit_permit(const struct service *service, bool permitted);
/* Write the drop-in, and have systemd load it. @stop_only: a start of the unit does nothing. */
bool service_drop_in_load(struct service *service, bool stop_only);
/* Its two halves. Both return a negative errno on failure. */
int service_drop_in_write(const struct service *service, bool stop_only);
int service_drop_in_refresh(const char *unit, bool stop_only);
/* Has systemd loaded the drop-in of a run? False also if that is not known. */
bool service_drop_in_is_loaded(const char *unit);
/* The service of this package whose tag is in the drop-in, until the next call; NULL: none. */
const char *service_drop_in_owner(const char *unit);
/* Only the second reloads systemd if that still has the drop-in. */
void service_drop_in_unlink(const char *unit);
void service_drop_in_remove(const char *unit);

/* cmservice_unit_end.c */
/* Once before the units of a service are stopped. */
void service_stop_begin(const struct service *service);
/* Stop the unit in whatever state it is. Return: nothing of it is left. */
bool service_unit_end(struct service *service);
/* The same for a member of a family, which may never have started. */
bool service_member_end(struct service *service);
void service_unit_kill(struct service *service);

/* cmservice_container.c: service_engine_look() for the containers that the unit names */
enum service_sight service_container_look(struct service *service);
/* Has one of them a restart policy? */
bool service_container_restarts(const char *unit);
/* Does its ExecStart call docker or podman? */
bool service_container_started(const char *unit);

/* cmservice_watch.c */
/* The unit was started, and is in @state. */
void service_unit_watch_begin(const struct unit_state *state);
/* Is the start under way, or so recent that a failure belongs to it? */
bool service_unit_is_new(void);
/* The unit has stopped. Return: an upgrade did that, and the unit is up again. */
bool service_unit_upgrade_await(struct service *service, struct unit_state *state);
bool service_unit_watch(struct service *service, u64 until_ns);

#endif
