/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The unit that a package names is the head of a family, whose members are the units that belong
 * to it. A service without members is left to the type service_unit.
 */
#ifndef CMSERVICE_FAMILY_H
#define CMSERVICE_FAMILY_H

#include "cmservice_unit.h"

/* Beside the head's drop-in: the members at the start of this run. */
#define FAMILY_OF_RUN	UNIT_RUN_DIR "/%s.d/members"
/* A file for each head with members. Generators run before /var is mounted. */
#define MEMBERS_DIR	"/etc/tocsin/guarded"
/* The units that several packages name or pull in. */
#define MEMBERS_SHARED	MEMBERS_DIR "/shared"
/* The heads that have a guard here. One that has left the configuration keeps it while listed. */
#define MEMBERS_HEADS	MEMBERS_DIR "/heads"

/**
 * struct family - sets of units
 * @members: true for one that is pulled in, false for one that is triggered. A template
 *	stands for the connections of a socket with Accept=yes.
 * @named: the units that the package names. Each is a service of its own, and no member.
 * @others: what is pulled in and is no member
 * @parts: the members that a service has brought in. Checks only warn of them, and packages may
 *	share them.
 * @starts_named: the family starts one of @named
 */
struct family {
	json_t *members, *named, *others, *parts;
	bool starts_named;
};

/* cmservice_members.c */
/*
 * @named: with blanks between them, or NULL. False: systemd did not tell. Free @family anyway.
 * It turns service_bus_remember() on.
 */
bool service_family_read(struct family *family, const char *head, const char *named);
void service_family_free(struct family *family);
/* Add the members to @units, and for a template its loaded instances. False: as above. */
bool service_family_units(const struct family *family, json_t *units);
/* Add the family to @reached, and what it pulls in. */
void service_family_survey(const struct family *family, const char *head, json_t *reached);
/* Does a target of the system pull @unit in? */
bool service_family_boots(const struct family *family, const char *unit);
/*
 * A copy of @service that stands for a member, until the next call. If two services start the
 * member, it has the name of the one whose tag its processes carry.
 */
struct service service_member(const struct service *service, const char *unit);
/* A file with a name on each line. An unchanged file is not written. Return: 0 or -errno. */
int service_members_save(const char *path, json_t *members);
void service_members_load(const char *path, json_t *members);
/* Print "HEAD MEMBER [part]" for the members of each of @units. Return: an exit code. */
int service_members_print(const char *units);

/* cmservice_lists.c */
/* As service_members_save(), for a file in MEMBERS_DIR. It reports a failure. */
void service_list_save(const char *path, json_t *units);
/**
 * service_lists_renew - bring UNIT_LISTS and the saved members up to date
 * @heads: those of this node, each with the name of its package
 * @touched: a list that has one of these units is read anew; with @all, each list is
 */
void service_lists_renew(json_t *heads, const json_t *touched, bool all);

/* cmservice_written.c */
/* Return: a new set of the names in @directory that end in @suffix, without it. */
json_t *service_names_in(const char *directory, const char *suffix);
/* Saves what can be found out again. After a failure the file is absent, and not outdated. */
void service_cache_save(const char *path, const json_t *cache);
/**
 * service_written_read - the units that have a guard, as a new object
 * @touched: the guards of these units are read anew; with @all, each guard is
 */
json_t *service_written_read(json_t *touched, bool all);
/* Is @text the guard of @unit, according to that object? */
bool service_written_has(const json_t *written, const char *unit, const char *text);

/* cmservice_guard.c */
/* Add those of the saved members that are masked or missing now. */
void service_guard_masked_add(const char *head, struct family *family);
/* Is @unit guarded for another package than this one? False if this process has no package. */
bool service_guard_is_foreign(const char *unit);
/* Call service_booted_stop() for each unit of this node's failover packages. */
void service_guards_enforce(struct conf **conf);

/* cmservice_former.c. @configured: the units that this node's packages still have */
/* Return: a new set of @head and its saved members, without those of @configured. */
json_t *service_former_units(const char *head, json_t *configured);
/* Disable the families of @heads, and remove from @heads those that no longer start at boot. */
void service_former_disable(json_t *heads, json_t *configured);

/* cmservice_booted.c */
/* Does the system start @head or one of its members by itself? */
bool service_family_is_enabled(const struct family *family, const char *head);
/*
 * Begin to stop an enabled family that has run since before its guard came, which must be loaded.
 * @named: as for service_family_read()
 */
void service_booted_stop(const char *package, const char *head, const char *named);
/* Was that only just done? */
bool service_booted_may_stop_soon(const char *head);
/* A unit that has lost its guard gets another turn with its next one. */
void service_booted_forget(const json_t *written);

/* cmservice_family_end.c; as in struct service_type */
/* Is it a service that has no members, nor had any at its start? */
bool service_is_single(const struct service *service);
bool service_family_end(struct service *service);
bool service_family_stop(struct service *service);
void service_family_kill(struct service *service);
bool service_family_remains(struct service *service);
/* Stop @units in systemd's order, and kill those that take too long. Return: all are down. */
bool service_units_stop(struct service *service, json_t *units);

/* cmservice_pulled.c */
/* Before a start: mark what it is going to pull in. @members: of a family, or NULL */
void service_pulled_mark(const struct service *service, json_t *members);
/* Returns the units that the units @own pull in directly. */
json_t *service_pulled_wanted(json_t *own);
/*
 * After the stop of the units @own: stop what they have pulled in. @wanted is read before that
 * stop, while no client waits. Return: nothing is left.
 */
bool service_pulled_end(struct service *service, json_t *own, json_t *wanted);

/* cmservice_required.c: print a finding for each unit that a start needs and systemd lacks. */
void service_required_validate(const struct family *family, const char *head);

/* cmservice_family_check.c */
void service_family_validate(struct service *service);

#endif
