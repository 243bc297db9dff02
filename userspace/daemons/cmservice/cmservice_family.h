/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A timer, socket, path or target has no processes. It is the head of a family, whose members are
 * the units that it starts.
 */
#ifndef CMSERVICE_FAMILY_H
#define CMSERVICE_FAMILY_H

#include "cmservice_unit.h"

/* Beside the head's drop-in: the members at the start of this run. */
#define FAMILY_OF_RUN	UNIT_RUN_DIR "/%s.d/members"

/**
 * struct family - sets of units
 * @members: true for one that a target pulls in, false for one that is triggered. A template
 *	stands for the connections of a socket with Accept=yes.
 * @named: the units that the package names. Each is a service of its own, and no member.
 * @others: what a target or a job pulls in and is no member, with the reason
 * @starts_named: the family starts one of @named
 */
struct family {
	json_t *members, *named, *others;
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
/* Is it one that no package may have, such as network-online.target? */
bool service_unit_is_basic(const char *unit);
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
/* Print "HEAD MEMBER" for the members of each of @units. Return: an exit code. */
int service_members_print(const char *units);

/* cmservice_guard.c */
/* Save the members of @head for the generator, which cannot ask systemd. */
void service_guard_members_save(const char *head);
/* Is @unit guarded for another package than this one? */
bool service_guard_is_foreign(const char *unit);

/* cmservice_family_end.c; as in struct service_type */
bool service_family_end(struct service *service);
bool service_family_stop(struct service *service);
void service_family_kill(struct service *service);
bool service_family_remains(struct service *service);

/* cmservice_family_check.c */
void service_family_validate(struct service *service);

#endif
