/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Promotable services (package-manager.rst, Replicas).  The service's own cmservice starts, watches
 * and stops the replica; a step of the primary package promotes and demotes it.  A lock keeps
 * their calls of the agent apart.
 */
#ifndef CMSERVICE_REPLICA_H
#define CMSERVICE_REPLICA_H

#include "cmservice.h"

#include <assist/assist_role.h>
#include <base/base_json.h>
#include <conf/conf_replica.h>

/* Attributes of cmservice itself, all transient.  Those of the cluster first. */
#define REPLICA_OWN		CONF_ATTR_OWN
#define REPLICA_TURN		REPLICA_OWN "turn"	/* the node that may act */
#define REPLICA_NOTICE		REPLICA_OWN "notice"
#define REPLICA_FORMER		REPLICA_OWN "former"	/* it was demoted, and is well */
#define REPLICA_NOTICED		REPLICA_OWN "noticed"	/* serial of the last notice */
#define REPLICA_BANNED		REPLICA_OWN "banned"	/* crm_resource --ban */
#define REPLICA_REPORT_SUFFIX	ASSIST_REPORT_SUFFIX
/* When the primary is gone, what could delay a promote pauses for so long. */
#define REPLICA_ROOM_NS		(5 * BASE_NS_PER_S)

/**
 * struct replica_view - the last answer of cmcld; sets are of positions in the package's list
 * @table: NULL: there has been none
 * @fresh: the last question was answered
 * @running: members whose agent has started their replica; @promoted, @primary: parts of it
 * @acting: members whose instance has an owner that may work on it
 * @lost: replicas whose run has ended without a stop; @lost_promoted: a part of it
 */
struct replica_view {
	json_t *table;
	bool fresh;
	u16 count;
	u64 self, members, acting, running, promoted, primary, lost, lost_promoted;
};

/* cmservice_view.c: the cluster as the attributes show it */
extern struct replica_view replica_view;
/* Asks cmcld; with @until_ns it first waits until then for a change.  Return: @fresh. */
bool replica_view_read(const char *socket, u64 until_ns);
bool replica_refresh(const struct service *service, u64 until_ns);
const json_t *replica_instance(u16 position);
/* The name of the first node of @set; NULL: it is empty. */
const char *replica_node(u64 set);
/* The set that has this node alone, in any letter case and with any domain; or none. */
u64 replica_named(const char *node);
/* A transient attribute of the first node of @set, or with 0 of the cluster; "": not set. */
const char *replica_get(u64 set, const char *name);
/* Of the first node of @set; CONF_NO_SCORE: it has none. */
s32 replica_score(const struct service *service, u64 set);
#define REPLICA_SCORE_NAME_SIZE	(CONF_NAME_MAX + sizeof(CONF_ATTR_SCORE))
void replica_score_name(const struct service *service, char name[REPLICA_SCORE_NAME_SIZE]);
int replica_set(const struct service *service, u64 set, const char *name, const char *value,
		const char *expected);
int replica_set_durable(const struct service *service, u64 set, const char *name,
			const char *value);

/* cmservice_env.c */
#define REPLICA_ATTRIBUTES	"TOCSIN_ATTRIBUTES"
int replica_environment(const struct service *service);
/* Sets that variable to the lines of "cmattr -p", unless they are outdated or too long. */
void replica_attributes_export(void);
/* Sets @variable to the nodes of @set, or with @resource to that word once for each. */
int replica_list_export(const char *variable, u64 set, const char *resource, const char *none);

/* cmservice_notify.c; these do nothing for an agent without the action notify */
enum replica_action {
	REPLICA_START, REPLICA_STOP, REPLICA_PROMOTE, REPLICA_DEMOTE, REPLICA_ACTIONS
};

/* Pacemaker's lists: the roles before the plan, and the nodes of each of its actions. */
struct replica_plan {
	u64 master, slave;
	u64 nodes[REPLICA_ACTIONS];
};

/* Waits until no other node acts, and announces lost replicas.  Return: false at @until_ns. */
bool replica_turn_take(struct service *service, u64 until_ns);
void replica_turn_end(const struct service *service);
/* The plan that has only the present roles. */
struct replica_plan replica_plan_begin(void);
/* Calls notify on the nodes of @targets, and leaves @plan in the environment until the turn ends.
 * Return: false if one of them did not answer. */
bool replica_notify(struct service *service, const struct replica_plan *plan, bool post,
		    enum replica_action action, u64 targets);
/* Calls notify if another node waits for that. */
void replica_notice_serve(struct service *service);

/* cmservice_role.c: the role on this node, which may be read only under the lock */
struct replica_role {
	enum conf_replica_role role;
	bool failed;
};

extern struct replica_role replica_role;
/* The package's file with this suffix, beside the directory of the note. */
void replica_path(const struct service *service, const char *suffix, char path[BASE_PATH_MAX]);
/* Waits for the lock, and reads the role.  Calls nest.  Return: false after service_fail(). */
bool replica_lock(struct service *service);
void replica_unlock(void);
/* Takes the lock by the name of its file, and sets @note.  Return: false if there is no note. */
bool replica_lock_file(const char *path, char note[BASE_PATH_MAX]);
bool replica_role_save(const struct service *service, enum conf_replica_role role, bool failed);
/* Ahead of that call: opens the file without the lock.  Return: does the replica seem well? */
bool replica_lock_peek(const char *path, char note[BASE_PATH_MAX]);
/* Until it unlocks, this process gets SIGWINCH at another's replica_lock_claim(). */
void replica_lock_offer(void);
/* After a peek: takes the lock if it is free, or else asks its holder for it. */
void replica_lock_claim(void);
/* After a peek: waits for the lock, and keeps it if @fd becomes readable within @limit_ns. */
void replica_lock_hold(int fd, u64 limit_ns);
/* Saves and publishes the role.  Return: is it published? */
bool replica_role_set(const struct service *service, enum conf_replica_role role, bool failed);
bool replica_role_publish(const struct service *service);

/* cmservice_report.c */
/* Writes an event into the journal if the service is promotable.  It never waits. */
void replica_event(const struct service *service, const char *what, const char *why);
/* The events of a run that has failed. */
void replica_end_tell(const struct service *service);
void replica_report_remove(const struct service *service);
/* Writes what has changed; not under the lock.  Return: when to call it again at the latest. */
u64 replica_report_publish(const struct service *service);

/* cmservice_replica.c: as service_agent_call() and service_type.watch */
int replica_start(struct service *service, bool again);
int replica_stop(struct service *service);
bool replica_watch(struct service *service, u64 until_ns);
/* Before a restart: lets a promote elsewhere take the turn first, as a recovery can be long. */
void replica_give_way(const struct service *service);
/* --promote and --demote.  Return: the exit code. */
int replica_change(struct service *service, const char *path, bool promote);

#endif
