// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_why.h"
#include "cmcld_why_data.h"
#include "cmcld_why_halt.h"
#include "cmcld_why_migration.h"
#include "cmcld_why_orderly.h"
#include "cmcld_why_outlook.h"
#include "cmcld_why_recovery.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <assist/assist_service.h>

#include <assist/assist.h>
#include <assist/assist_path.h>
#include <conf/conf_dirs.h>
#include <pkg/pkg_cause.h>

/* A service that ends so soon, and well, has put itself into the background. */
#define BACKGROUND_MS	10000
#define MINUTE_MS	60000U

struct sentence {
	const struct conf *conf;
	const struct conf_package *package;
	const struct pkg_status *status;
	char *text;
	struct cmcld_why_facts facts;
};

__attribute__((format(printf, 2, 3)))
static void say(const struct sentence *s, const char *format, ...)
{
	size_t used = strlen(s->text);
	va_list args;

	va_start(args, format);
	vsnprintf(s->text + used, CMCLD_WHY_MAX - used, format, args);
	va_end(args);
}

static const char *node_name(const struct sentence *s)
{
	const struct conf_node *node = conf_node_by_id(s->conf, s->status->fact.node);

	return node ? node->name : "a node that was removed";
}

/* Notes that the node was reset on purpose.  Return: its name. */
static const char *reset_note(struct sentence *s)
{
	const struct conf_node *node = conf_node_by_id(s->conf, s->status->fact.node);

	s->facts.reset = node ? node->name : NULL;
	return node_name(s);
}

static void say_age(const struct sentence *s, u32 ms)
{
	if (ms == PKG_RAN_UNKNOWN)
		return;
	if (ms < MINUTE_MS)
		say(s, " after %u.%u s", ms / 1000, ms % 1000 / 100);
	else if (ms < 60 * MINUTE_MS)
		say(s, " after %u min", ms / MINUTE_MS);
	else if (ms < PKG_RAN_HOURS)
		say(s, " after %u h", ms / MINUTE_MS / 60);
	else if (ms < PKG_RAN_LONG)
		say(s, " after %u h", ms - PKG_RAN_HOURS);
	else
		say(s, " after more than %u h", ms / MINUTE_MS / 60);
}

/* "web-srv ended with status 0 after 0.4 s; it must stay in the foreground" */
static void say_service(struct sentence *s)
{
	const struct pkg_fact *fact = &s->status->fact;
	int status = fact->status;

	s->facts.service = s->package->service[fact->service - 1].name;
	say(s, "%s %s", s->facts.service, assist_cause_words(status) ?: "ended");
	if (status != PKG_EXIT_UNKNOWN && WIFEXITED(status))
		say(s, " with status %d", WEXITSTATUS(status));
	else if (status != PKG_EXIT_UNKNOWN && WIFSIGNALED(status))
		say(s, " by signal %d", WTERMSIG(status));
	say_age(s, fact->ran_ms);
	if (!status && fact->ran_ms < BACKGROUND_MS)
		say(s, "; it must stay in the foreground");
}

static bool knows_service(const struct sentence *s)
{
	return s->status->fact.service && s->status->fact.service <= s->package->service_count;
}

const char *cmcld_why_cause(const struct conf *conf, const struct pkg_status *status)
{
	if (!status->fact.by || status->fact.by > conf->package_count ||
	    (status->why != PKG_WHY_DEPENDENCY && status->why != PKG_WHY_EXCLUDED &&
	     status->why != PKG_WHY_CAPACITY && status->why != PKG_WHY_DRAGGED &&
	     status->why != PKG_WHY_PREFERENCE && status->why != PKG_WHY_EVACUATION))
		return NULL;
	return conf->package[status->fact.by - 1].name;
}

static void say_fault(struct sentence *s)
{
	const struct pkg_fact *fact = &s->status->fact;
	const char *cause = cmcld_why_cause(s->conf, s->status);
	const char *orderly = cmcld_why_orderly(s->status);
	char words[CMCLD_WHY_MAX];

	say(s, "%s", orderly ?: cmcld_why_reason(s->conf, s->package, s->status->why, fact, words));
	if (cause)
		say(s, ": %s%s", cause,
		    s->status->why == PKG_WHY_DEPENDENCY && !orderly ? " went down" : "");
	if (s->status->why == PKG_WHY_SERVICE && knows_service(s)) {
		say(s, ": ");
		say_service(s);
	}
	if (s->status->why != PKG_WHY_NODE_LOST || !fact->node)
		return;
	if (fact->by && fact->by <= s->conf->package_count)
		say(s, ": package %s had %s reset", s->conf->package[fact->by - 1].name,
		    reset_note(s));
	else
		say(s, ": %s", node_name(s));
}

/* A fault that may reset a node: only then do the facts speak of one. */
static bool may_reset(enum pkg_reason why)
{
	return why == PKG_WHY_SERVICE || why == PKG_WHY_RUN_RESTART ||
	       why == PKG_WHY_RUN_TIMEOUT || why == PKG_WHY_HALT_TIMEOUT ||
	       why == PKG_WHY_SUBNET || why == PKG_WHY_RESOURCE || why == PKG_WHY_LOST_TRACK ||
	       why == PKG_WHY_DISKS || why == PKG_WHY_HALT_SCRIPT;
}

static void say_disabled(struct sentence *s)
{
	u32 period_s = (u32)(s->package->fail_fast_period_ns / CORE_NS_PER_S);
	u16 resets = s->status->resets;

	s->facts.limit = true;
	/* They are forgotten one day, and the package stays disabled. */
	if (!resets)
		say(s, "; disabled by its fail_fast_limit");
	else
		say(s, "; disabled after %u reset%s within %u %s", resets,
		    resets == 1 ? "" : "s", period_s / (period_s % 3600 ? 60 : 3600),
		    period_s % 3600 ? "min" : "h");
	say(s, ": fix the cause, then run tocsin start %s", s->package->name);
}

static void say_reset(struct sentence *s)
{
	const struct pkg_status *status = s->status;

	if (!may_reset(status->why))
		return;
	if (status->fact.node && status->fact.by)
		say(s, "; %s was reset for it", reset_note(s));
	if (status->reset == PKG_RESET_LAST && !status->auto_run)
		say_disabled(s);
	if (status->reset == PKG_RESET_DENIED && status->untried &&
	    s->package->recovery_policy == CONF_RECOVERY_AUTOMATIC)
		say(s, "; its node was not reset: it has never run with this definition");
	else if (status->reset == PKG_RESET_DENIED)
		say(s, "; its node was not reset: the quorum or other packages need it%s",
		    status->instance ? ", or fail_fast_limit was reached" : "");
}

static void say_stall(struct sentence *s)
{
	char words[CMCLD_WHY_MAX];

	if (s->status->stall)
		say(s, "; %s", cmcld_why_stall(s->conf, s->package, s->status, words));
	s->facts.stalled = s->status->stall == PKG_STALL_RESET;
	if (s->facts.stalled)
		reset_note(s);
}

static struct sentence begin(const struct conf *conf, u16 package,
			     const struct pkg_status *status, char *text)
{
	text[0] = '\0';
	return (struct sentence){ conf, &conf->package[package], status, text, { } };
}

void cmcld_why_fault(const struct conf *conf, u16 package, const struct pkg_status *status,
		     char text[CMCLD_WHY_MAX])
{
	struct sentence s = begin(conf, package, status, text);

	say_fault(&s);
	say_stall(&s);
}

static void say_removed(const struct sentence *s)
{
	say(s, "its node was removed: run tocsin stop --abandon %s, then tocsin start --enable %s",
	    s->package->name, s->package->name);
}

/* The command also helps if an interrupted detach has left the node in the cluster. */
static void say_detached(const struct sentence *s)
{
	const struct conf_node *node = conf_node_by_id(s->conf, s->status->node);

	if (s->status->node && !node) {
		say_removed(s);
		return;
	}
	say(s, "it is detached: nothing watches or moves it until its node joins again");
	if (node)
		say(s, " (tocsin start %s)", node->name);
}

/* A unit that was restarted through systemd has no failure to show. */
static void say_restarting(struct sentence *s)
{
	say(s, "a service is being restarted");
	if (!knows_service(s) || !(s->status->failing >> (s->status->fact.service - 1) & 1))
		return;
	say(s, ": ");
	say_service(s);
}

struct cmcld_why_facts cmcld_why_print(const struct conf *conf, u16 package,
				       const struct pkg_status *status, char text[CMCLD_WHY_MAX])
{
	struct sentence s = begin(conf, package, status, text);

	if (status->status == PKG_STATUS_DETACHED) {
		say_detached(&s);
		return s.facts;
	}
	if (status->maintenance)
		say(&s, "in maintenance mode (tocsin maintain --end ends it); last change: ");
	if (status->failing && !status->maintenance) {
		say_restarting(&s);
		return s.facts;
	}
	if (status->state == PKG_RUNNING && status->why >= PKG_WHY_RUN_NO_RESTART &&
	    status->why <= PKG_WHY_RUN_TIMEOUT)
		say(&s, "an earlier ");
	say_fault(&s);
	say(&s, "%s", cmcld_why_migration(conf, package, status, (char[CMCLD_WHY_MAX]){ 0 }));
	say_stall(&s);
	if (status->recovery)
		say(&s, "; %s", cmcld_why_recovery(conf, status, (char[CMCLD_WHY_MAX]){ 0 }));
	else if (!status->stall)
		say_reset(&s);
	if (status->retry_s) {
		s.facts.cause_bytes = strlen(text);
		say(&s, "; the cluster tries again after a pause of %u s", status->retry_s);
	}
	return s.facts;
}

static const char *location_words(const struct sentence *s, u16 other)
{
	const struct conf_package_placement *own = &s->package->placement;

	for (u8 i = 0; i < own->dependency_count; i++) {
		if (own->dependency[i].package != other)
			continue;
		if (own->dependency[i].location == CONF_SAME_NODE)
			return " on the same node";
		if (own->dependency[i].location == CONF_DIFFERENT_NODE)
			return " on another node";
	}
	return "";
}

static bool starts_after_it(const struct sentence *s, u16 other)
{
	const struct conf_package *all = s->conf->package;

	for (u8 i = 0; other < s->conf->package_count && i < all[other].placement.after_count; i++)
		if (&all[all[other].placement.after[i].package] == s->package)
			return true;
	return false;
}

/* Not "systemctl stop", which leaves the container of a unit that is inactive. */
static void say_stop(const struct sentence *s)
{
	say(s, CONF_DIR_LIBEXEC "/cmservice --sweep " ASSIST_STATE_DIR "/%s" ASSIST_FOUND_SUFFIX,
	    s->package->name);
}

void cmcld_why_stop_command(const struct conf *conf, u16 package, char text[CMCLD_WHY_MAX])
{
	const struct sentence s = begin(conf, package, NULL, text);

	say_stop(&s);
}

static void say_active(const struct sentence *s, u16 service, const char *node)
{
	say(s, "service %s is active on %s outside the cluster: run ",
	    service < s->package->service_count ? s->package->service[service].name : "?", node);
	say_stop(s);
	say(s, " on %s", node);
}

static void say_replica(const struct sentence *s, enum pkg_result result, const char *node)
{
	const struct conf_package *replicas = conf_replicas_of(s->conf, s->package) ?: s->package;

	if (result == PKG_E_REPLICA)
		say(s, "the replica of %s on %s is being restarted", replicas->name, node);
	else if (result == PKG_E_SCORE)
		say(s, "the replica of %s on %s may lack data, so its agent does not allow its "
		    "promotion; tocsin status -v %s shows the scores", replicas->name, node,
		    replicas->name);
	else
		say(s, "the replica of %s on %s has not been demoted: run tocsin stop %s %s",
		    replicas->name, node, replicas->name, node);
}

static void say_obstacle(const struct sentence *s, const struct pkg_obstacle *obstacle)
{
	const struct conf_amounts *capacities = &s->conf->cluster.placement.capacities;
	const struct conf_node *found = conf_node_by_id(s->conf, obstacle->node);
	const char *node = found ? found->name : "NODE";
	u16 at = obstacle->other;
	const char *other = at < s->conf->package_count ? s->conf->package[at].name : "a package";
	char words[CMCLD_WHY_MAX];

	switch (obstacle->result) {
	case PKG_E_NODE_DOWN:
		return say(s, "none of its nodes is in the cluster: run tocsin start %s", node);
	case PKG_E_SWITCHING:
		return say(s, "%s", cmcld_why_disabled(s->package->name, node, at, words));
	case PKG_E_STANDBY:
		return say(s, "%s is in standby: run tocsin start %s", node, node);
	case PKG_E_NODE_UNABLE:
		return say(s, "%s", cmcld_why_lack(s->package->name, node, at, words));
	case PKG_E_DEPENDENCY:
		return say(s, "it needs %s to run%s", other, location_words(s, at));
	case PKG_E_EXCLUDED:
		return say(s, "it needs %s to be down%s", other, location_words(s, at));
	case PKG_E_CAPACITY:
		return say(s, "%s has too little left of its capacity %s", node,
			   at < capacities->count ? capacities->entry[at].name : "");
	case PKG_E_SITE:
		return say(s, "it does not leave its site by itself: run tocsin start %s %s",
			   s->package->name, node);
	case PKG_E_ACTIVE:
		return say_active(s, at, node);
	case PKG_E_DATA:
		return say(s, "%s", cmcld_why_data(s->conf, s->package, node, at, true, words));
	case PKG_E_SUCCESSOR:
		return say(s, "%s %s it, and halts first", other,
			   starts_after_it(s, at) ? "starts after" : "needs");
	case PKG_E_AFTER:
		return say(s, "it starts after %s, which does not run yet", other);
	case PKG_E_ATTRIBUTES:
		return found ? say(s, "%s may know of newer data than the members: run tocsin "
				   "start %s. If it is lost for good, run cmattr --go-on", node,
				   node) :
			       say(s, "the attributes of the cluster are being read");
	case PKG_E_REPLICA:
	case PKG_E_SCORE:
	case PKG_E_PROMOTED:
		return say_replica(s, obstacle->result, node);
	default:
		return say(s, "%s", pkg_result_name(obstacle->result));
	}
}

void cmcld_why_obstacle(const struct conf *conf, u16 package, const struct pkg_obstacle *obstacle,
			char text[CMCLD_WHY_MAX])
{
	const struct sentence s = begin(conf, package, NULL, text);

	say_obstacle(&s, obstacle);
}

/* The package's log, and on which node. */
static void say_log(const struct sentence *s, const struct conf_node *node)
{
	const char *log = conf_text(s->conf, s->package->script_log_file);

	if (s->package->script_log_file && !assist_path_below(s->conf, s->package, log))
		say(s, "read %s", log);
	else
		say(s, "read " ASSIST_LOG_DIR "/%s.log", s->package->name);
	say(s, " on %s", node ? node->name : "its node");
}

/* Remedies that can be typed as they stand. Return: false: there is none. */
static bool say_remedy(const struct sentence *s, const struct pkg_action *action,
		       const struct conf_node *node)
{
	const char *name = s->package->name;
	char words[CMCLD_WHY_MAX];
	const char *why = !action->why ? "" :
			  cmcld_why_reason(s->conf, s->package, action->why, &action->fact, words);

	if (action->result == PKG_E_SWITCHING && node) {
		say(s, "%s: switching is disabled for the package on that node: run tocsin start "
		    "--enable %s %s", name, name, node->name);
	} else if (action->result == PKG_E_NODE_DOWN && node) {
		say(s, "%s: the node is not up in the cluster: run tocsin start %s", name,
		    node->name);
	} else if (action->result == PKG_E_NODE_UNABLE && action->other &&
		   action->other < PKG_LACKS) {
		say(s, "%s cannot start now: %s", name,
		    cmcld_why_lack(name, node ? node->name : "a node", action->other, words));
	} else if (action->result == PKG_E_NODE_UNABLE) {
		say(s, "%s: %s cannot take the package now: see tocsin status -v", name,
		    node ? node->name : "its nodes");
	} else if (action->result >= PKG_E_DEPENDENCY && action->result <= PKG_E_SITE && node) {
		say(s, "%s cannot start on %s: ", name, node->name);
		say_obstacle(s, &(struct pkg_obstacle){ action->result, node->id, action->other });
	} else if (action->result >= PKG_E_REPLICA && action->result <= PKG_E_PROMOTED && node) {
		say(s, "%s: ", name);
		say_replica(s, action->result, node->name);
	} else if (action->result == PKG_E_DATA && node) {
		say(s, "%s cannot start on %s: %s", name, node->name,
		    cmcld_why_data(s->conf, s->package, node->name, action->other, false, words));
	} else if (action->result == PKG_E_ACTIVE && node) {
		say(s, "%s could run twice: ", name);
		say_active(s, action->other, node->name);
	} else if (action->result == PKG_E_DETACHED && action->node && !node) {
		say(s, "%s: ", name);
		say_removed(s);
	} else if (action->result == PKG_E_DETACHED && node) {
		say(s, "%s: the package is detached on %s: run tocsin start %s to attach it. If %s "
		    "is powered off for good, run tocsin stop --abandon %s", name, node->name,
		    node->name, node->name, name);
		if (s->package->type != CONF_FAILOVER)
			say(s, " %s", node->name);
	} else if (action->result == PKG_E_PARTIAL) {
		say(s, "%s: the package was started partially: run tocsin stop %s first", name,
		    name);
	} else if (action->result == PKG_E_RUN_FAILED) {
		say(s, "%s: the package did not start: %s%s", name, why, *why ? ": " : "");
		say_log(s, node);
	} else if (action->result == PKG_E_HALT_FAILED || action->result == PKG_E_REMAINS) {
		say(s, "%s: the package could not be halted and may have left parts behind: %s%s",
		    name, why, *why ? ": " : "");
		say_log(s, node);
		say(s, ", then tocsin stop %s to try again; see tocsin help package_halt_failed",
		    name);
	} else {
		return false;
	}
	return true;
}

/* "the move to n2 failed, and the package runs on n1: run script failed (exit 1): read ..." */
static void say_not_moved(const struct sentence *s, const struct pkg_action *action,
			  const struct conf_node *node)
{
	const struct conf_node *now = conf_node_by_id(s->conf, action->other);
	char words[CMCLD_WHY_MAX];

	say(s, "%s: the move to %s failed, and the package %s%s: ", s->package->name,
	    node ? node->name : "its target", now ? "runs on " : "is down", now ? now->name : "");
	if (action->why == PKG_WHY_ADMIN) {
		say(s, "the node could no longer take it, or another command intervened");
		return;
	}
	say(s, "%s", cmcld_why_reason(s->conf, s->package, action->why, &action->fact, words));
	if (action->why == PKG_WHY_NODE_LOST || action->why == PKG_WHY_NODE_LEAVE ||
	    action->why == PKG_WHY_STANDBY)
		return;
	say(s, ": ");
	say_log(s, node);
}

/* As say_remedy(), for the results that only a move or a standby has. */
static bool say_move(const struct sentence *s, const struct pkg_action *action,
		     const struct conf_node *node)
{
	const char *name = s->package->name;

	if (action->result == PKG_E_NOT_MOVED)
		say_not_moved(s, action, node);
	else if (action->result == PKG_E_STANDBY && node)
		say(s, "%s cannot start on %s: the node is in standby. Name another one with -n, "
		    "or run tocsin start %s", name, node->name, node->name);
	else if (action->result == PKG_E_STAYS_DOWN && node)
		say(s, "%s: %s: see tocsin status -v %s. To end the standby, run tocsin start %s",
		    name, pkg_result_name(action->result), name, node->name);
	else if (action->result == PKG_E_MAINTENANCE)
		say(s, "%s: %s: run tocsin maintain --end %s first", name,
		    pkg_result_name(action->result), name);
	else if (action->result == PKG_E_FAILBACK && node && s->package->placement.preference_count)
		say(s, "%s: prefer_away_from would take it to %s at once: run cmmodpkg -d %s first",
		    name, node->name, name);
	else if (action->result == PKG_E_FAILBACK && node)
		say(s, "%s: failback_policy automatic would take it to %s at once: run "
		    "cmmodpkg -d -n %s %s first", name, node->name, node->name, name);
	else if (action->result == PKG_E_STRANDS && node && action->other < s->conf->package_count)
		say(s, "%s cannot move to %s: %s runs there, needs it on another node, and could "
		    "not fail over", name, node->name, s->conf->package[action->other].name);
	return *s->text;
}

void cmcld_why_result(const struct conf *conf, const struct pkg_action *action,
		      char text[CMCLD_WHY_MAX])
{
	bool known = action->package < conf->package_count;
	const struct conf_package *package = known ? &conf->package[action->package] : NULL;
	const struct conf_node *node = conf_node_by_id(conf, action->node);
	const struct sentence s = { conf, package, NULL, text, { } };

	text[0] = '\0';
	if (known && (say_remedy(&s, action, node) || say_move(&s, action, node)))
		return;
	say(&s, "%s%s%s", known ? package->name : "", known ? ": " : "",
	    pkg_result_name(action->result));
	if (action->why > PKG_WHY_ADMIN)
		say(&s, ": %s", pkg_reason_name(action->why));
	if (node)
		say(&s, ", node %s", node->name);
}

int cmcld_why_code(enum pkg_result result)
{
	switch (result) {
	case PKG_DONE:
		return 0;
	case PKG_E_NO_PACKAGE:
		return ENOENT;
	case PKG_E_NODE:
	case PKG_E_NODE_UNABLE:
	case PKG_E_TYPE:
	case PKG_E_DEPENDENCY:
	case PKG_E_SITE:
	case PKG_E_SWITCHING:
	case PKG_E_FAILBACK:
	case PKG_E_NOWHERE:
		return EINVAL;
	case PKG_E_NODE_DOWN:
		return EHOSTDOWN;
	case PKG_E_RUNNING:
	case PKG_E_NOT_RUNNING:
		return EALREADY;
	case PKG_E_DETACHED:
	case PKG_E_NO_MAINTENANCE:
	case PKG_E_PARTIAL:
	case PKG_E_ACTIVE:
	case PKG_E_HAS_PACKAGES:
	case PKG_E_HALTING:
	case PKG_E_EXCLUDED:
	case PKG_E_CAPACITY:
	case PKG_E_SUCCESSOR:
	case PKG_E_AFTER:
	case PKG_E_MAINTENANCE:
	case PKG_E_STRANDS:
	case PKG_E_ATTRIBUTES:
	case PKG_E_REPLICA:
	case PKG_E_SCORE:
	case PKG_E_PROMOTED:
	case PKG_E_DATA:
	case PKG_E_REMAINS:
	case PKG_E_MIGRATING:
	case PKG_E_STANDBY:
		return EBUSY;
	case PKG_E_CANCELLED:
		return ECANCELED;
	case PKG_E_NOT_MIGRATED:
		return EREMOTEIO;
	case PKG_E_HALT_FAILED:
	case PKG_E_RUN_FAILED:
	case PKG_E_STAYS_DOWN:
	case PKG_E_NOT_MOVED:
	case PKG_E_NOT_RESTARTED:
	case PKG_RESULTS:
		break;
	}
	return EIO;
}
