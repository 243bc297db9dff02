// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_amend.h"

#include <stdlib.h>

#include <pkg/pkg_amend.h>
#include <pkg/pkg_run.h>

#include "cmcld_log.h"
#include "cmcld_member.h"
#include "cmcld_pkg.h"
#include "cmcld_publish.h"
#include "cmcld_runs.h"

#define LOOK_NS		(50 * BASE_NS_PER_MS)

enum stage {
	OVER,
	WAITING,
	SENT,
};

/**
 * struct cmcld_amend - the amendment under way, or the last one
 * @cancel: cmsrvassistd is to undo it, or to repeat its answer
 * @stuck: it has left a part that cannot be stopped
 * @text: the step that is being taken; at the end, why it has failed
 */
struct cmcld_amend {
	int timer;
	enum stage stage;
	bool cancel, stuck;
	u16 serial;
	u32 run;
	char package[CONF_NAME_MAX + 1];
	char text[CMCLD_REPLY_TEXT_MAX];
};

static u16 index_of(const struct cmcld *cmcld, const char *name)
{
	const struct conf_package *package = conf_package_by_name(cmcld->conf, name);

	return package ? (u16)(package - cmcld->conf->package) : PKG_NOBODY;
}

static bool run_lasts(const struct cmcld *cmcld, u16 package)
{
	return package != PKG_NOBODY &&
	       pkg_run_here(cmcld_pkg_library(cmcld), package) == cmcld->amend->run;
}

static void finish(struct cmcld *cmcld, enum pkg_amended how, const char *why)
{
	struct cmcld_amend *amend = cmcld->amend;
	u16 package = index_of(cmcld, amend->package);

	amend->stage = OVER;
	amend->stuck = how >= PKG_AMENDED_STUCK;
	base_str_print(amend->text, sizeof(amend->text), "%s", why);
	if (how == PKG_AMENDED_DONE)
		cmcld_log(LOG_NOTICE, "Package %s runs with its new definition", amend->package);
	else
		cmcld_log(LOG_WARNING, "The online change of package %s has failed",
			  amend->package);
	if (run_lasts(cmcld, package) && pkg_amend_end(cmcld_pkg_library(cmcld), package, how))
		cmcld_runs_retract(cmcld, package);
	cmcld_publish_mark(cmcld);
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
}

static const char *order_send(struct cmcld *cmcld, u16 package, bool cancel)
{
	const struct pkg_action action = {
		.package = package, .run = cmcld->amend->run,
		.service = pkg_amend_services(cmcld_pkg_library(cmcld), package),
	};

	return cmcld_assist_amend(cmcld->assist, &action, cmcld->amend->serial, cancel);
}

static const char *obstacle_of(enum pkg_amend_turn turn)
{
	if (turn == PKG_AMEND_NOT_UP)
		return "the package is not running";
	if (turn == PKG_AMEND_UNWATCHED)
		return "the package is in maintenance mode, or is being detached";
	return NULL;
}

/* A lost node may have the added parts until its takeover wait ends. */
static void waiting_look(struct cmcld *cmcld, u16 package, u64 now_ns)
{
	struct pkg_obstacle active;
	enum pkg_amend_turn turn = pkg_amend_turn(cmcld_pkg_library(cmcld), package, &active);
	const char *why = obstacle_of(turn);
	char text[CMCLD_REPLY_TEXT_MAX];

	if (turn == PKG_AMEND_ACTIVE) {
		const struct conf_package *own = &cmcld->conf->package[package];

		base_str_print(text, sizeof(text), "service %s is active on %s outside the "
			       "cluster; stop it there",
			       active.other < own->service_count ? own->service[active.other].name :
			       "?",
			       cmcld_node_name(cmcld, active.node));
		why = text;
	} else if (!why && turn == PKG_AMEND_GO && !cmcld_member_any_waiting(cmcld, now_ns)) {
		cmcld->amend->stage = SENT;
		why = order_send(cmcld, package, false);
	}
	if (why)
		finish(cmcld, PKG_AMENDED_NOT, why);
}

static void on_timer(void *arg, u64 now_ns)
{
	struct cmcld *cmcld = arg;
	struct cmcld_amend *amend = cmcld->amend;
	u16 package = index_of(cmcld, amend->package);

	if (amend->stage == OVER)
		return;
	cmcld_loop_timer_set(cmcld->loop, amend->timer, now_ns + LOOK_NS);
	if (!run_lasts(cmcld, package)) {
		finish(cmcld, PKG_AMENDED_NOT, "the package was halted");
	} else if (amend->stage == WAITING && amend->cancel) {
		finish(cmcld, PKG_AMENDED_NOT, "the change was cancelled");
	} else if (amend->stage == WAITING) {
		waiting_look(cmcld, package, now_ns);
	} else if (amend->cancel && cmcld_assist_connected(cmcld->assist)) {
		amend->cancel = false;
		order_send(cmcld, package, true);
	}
}

static void begin(struct cmcld *cmcld, u16 package)
{
	struct cmcld_amend *amend = cmcld->amend;

	*amend = (struct cmcld_amend){
		.timer = amend->timer, .stage = WAITING, .serial = (u16)(amend->serial + 1),
		.run = pkg_run_here(cmcld_pkg_library(cmcld), package),
		.text = "waiting for the other nodes",
	};
	memcpy(amend->package, cmcld->conf->package[package].name, sizeof(amend->package));
	pkg_amend_begin(cmcld_pkg_library(cmcld), package);
	cmcld_pkg_event(cmcld, &(struct pkg_event){ .type = PKG_TIMER });
	cmcld_loop_timer_set(cmcld->loop, amend->timer, base_clock_ns());
}

/* Return: the text of the reply. */
static const char *serve(struct cmcld *cmcld, const struct cmcld_request *request, u16 package,
			 struct cmcld_reply *reply)
{
	u32 configured = cmcld_runs_digest(cmcld, cmcld->conf, request->package);
	struct conf_outline outline = cmcld_runs_outline(cmcld, package);
	struct cmcld_amend *amend = cmcld->amend;
	struct pkg *pkg = cmcld_pkg_library(cmcld);
	bool own = !strcmp(amend->package, request->package);
	struct pkg_obstacle active;
	enum pkg_amend_turn turn = pkg_amend_turn(pkg, package, &active);

	reply->definition = outline.size ? conf_outline_digest(outline) : configured;
	if (own && amend->stage != OVER) {
		amend->cancel |= request->disable;
		reply->state = "busy";
	} else if (own && amend->stuck && run_lasts(cmcld, package)) {
		reply->state = "stuck";
	} else if (turn == PKG_AMEND_NOT_UP) {
		reply->state = "down";
	} else if (obstacle_of(turn)) {
		reply->state = "refused";
		return obstacle_of(turn);
	} else if (request->to && (amend->stage != OVER || cmcld->expected)) {
		/* A staged configuration may drop the added parts. */
		reply->state = "later";
		return "another change is under way";
	} else if (!request->to || !pkg_run_outdated(pkg, package)) {
		reply->state = "up";
	} else if (request->to != configured || request->from != reply->definition) {
		reply->state = "refused";
		return "another command has changed the package meanwhile";
	} else {
		begin(cmcld, package);
		reply->state = "busy";
		return amend->text;
	}
	return own ? amend->text : "";
}

bool cmcld_amend_request(struct cmcld *cmcld, const struct cmcld_request *request)
{
	struct cmcld_reply reply = { .id = request->id, .final = true, .state = "down" };

	if (request->op == CMCLD_OP_DETACH && cmcld->amend->stage != OVER) {
		reply.code = EBUSY;
		base_str_print(reply.text, sizeof(reply.text), "tocsin apply --now is changing "
			       "package %s; try again afterwards", cmcld->amend->package);
	} else if (request->op != CMCLD_OP_AMEND) {
		return false;
	} else if (index_of(cmcld, request->package) != PKG_NOBODY) {
		base_str_print(reply.text, sizeof(reply.text), "%s",
			       serve(cmcld, request, index_of(cmcld, request->package), &reply));
	}
	cmcld_tell(cmcld, CMCLD_TELL_REPLY, 0, &reply, sizeof(reply));
	return true;
}

int cmcld_amend_check(const struct cmcld *cmcld, const struct conf *next,
		      char why[CMCLD_CONFIG_TEXT_MAX])
{
	const struct cmcld_amend *amend = cmcld->amend;

	if (!amend || amend->stage == OVER || cmcld_runs_digest(cmcld, next, amend->package) ==
	    cmcld_runs_digest(cmcld, cmcld->conf, amend->package))
		return 0;
	base_str_print(why, CMCLD_CONFIG_TEXT_MAX, "added parts of package %s are being started or "
		       "stopped; to wait for that, run cmapplyconf --now %s", amend->package,
		       amend->package);
	return -EBUSY;
}

/* The order or its answer may have been lost with the connection. */
void cmcld_amend_assist(struct cmcld *cmcld, const struct pkg_event *event)
{
	cmcld->amend->cancel |= event->type == PKG_ASSIST_READY && cmcld->amend->stage == SENT;
}

void cmcld_amend_step(struct cmcld *cmcld, u16 package, const char *text)
{
	struct cmcld_amend *amend = cmcld->amend;

	if (amend->stage == SENT && text && package == index_of(cmcld, amend->package))
		base_str_print(amend->text, sizeof(amend->text), "%s", text);
}

void cmcld_amend_news(void *arg, const struct assist_message *news)
{
	struct cmcld *cmcld = arg;
	const struct cmcld_amend *amend = cmcld->amend;

	if (amend->stage == SENT && news->head.slot == amend->serial &&
	    !strcmp(news->package.name, amend->package))
		finish(cmcld, (enum pkg_amended)news->head.number, news->text ?: "");
}

int cmcld_amend_create(struct cmcld *cmcld)
{
	cmcld->amend = calloc(1, sizeof(*cmcld->amend));
	if (!cmcld->amend)
		return -ENOMEM;
	cmcld->amend->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return cmcld->amend->timer < 0 ? cmcld->amend->timer : 0;
}

void cmcld_amend_destroy(struct cmcld *cmcld)
{
	free(cmcld->amend);
	cmcld->amend = NULL;
}
