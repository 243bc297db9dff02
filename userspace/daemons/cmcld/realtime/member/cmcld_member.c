// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_member.h"

#include <inttypes.h>
#include <stdlib.h>

#include <linux/tocsin.h>

#include "cmcld_admin.h"
#include "cmcld_catchup.h"
#include "cmcld_disarm.h"
#include "cmcld_join.h"
#include "cmcld_log.h"
#include "cmcld_mode.h"
#include "cmcld_nodes.h"
#include "cmcld_outage.h"
#include "cmcld_pet.h"
#include "cmcld_pkg.h"
#include "cmcld_power.h"
#include "cmcld_publish.h"
#include "cmcld_purge.h"
#include "cmcld_records.h"
#include "cmcld_report.h"
#include "cmcld_tie.h"

#define ANSWERS_MAX	8	/* kernel answers of one step */
#define WAITING_MAX	64	/* events given from within an action */
#define ACCEPTED_TEXT	128

/* An event that waits its turn, with room for what it points to. */
struct waiting {
	struct member_event event;
	struct core_ages ages;
};

struct ring {
	u16 first, count;
};

struct cmcld_driver {
	struct member *member;
	int timer;
	bool stepping;
	bool left;
	u64 epoch, told;	/* of the view, and the last record, that consumers know */
	u64 installed_ns;
	u64 overflow;
	char accepted[ACCEPTED_TEXT];	/* the fields of the last event "accepted" */
	struct ring answers;
	struct ring waiting;
	struct waiting answer[ANSWERS_MAX];
	struct waiting wait[WAITING_MAX];
	struct member_actions actions;
};

static struct waiting *ring_push(struct ring *ring, struct waiting *slot, u16 max)
{
	if (ring->count == max)
		return NULL;
	return &slot[(ring->first + ring->count++) % max];
}

static struct waiting *ring_pop(struct ring *ring, struct waiting *slot, u16 max)
{
	struct waiting *oldest = &slot[ring->first];

	if (!ring->count)
		return NULL;
	ring->first = (u16)((ring->first + 1) % max);
	ring->count--;
	return oldest;
}

static struct waiting *answer_push(struct cmcld_driver *driver, enum member_event_type type)
{
	struct waiting *answer = ring_push(&driver->answers, driver->answer, ANSWERS_MAX);

	core_assert(answer);
	answer->event = (struct member_event){ .type = type, .now_ns = base_clock_ns() };
	return answer;
}

/* ---- actions ---- */

static void do_accept(struct cmcld *cmcld, const struct member_action *action)
{
	struct waiting *answer = answer_push(cmcld->member, MEMBER_EVENT_KERNEL_ACCEPTED);
	char fields[ACCEPTED_TEXT];

	answer->event.accepted.result = cmcld_kernel_accept(
		cmcld->kernel, action->accept.view, action->accept.ballot, &answer->ages);
	answer->event.accepted.ages = answer->event.accepted.result ? NULL : &answer->ages;
	answer->event.now_ns = base_clock_ns();
	base_str_print(fields, sizeof(fields), "epoch=%" PRIu64 " hash=%016" PRIx64 " ballot=%"
		       PRIu64 ".%u result=%d", action->accept.view->epoch,
		       action->accept.view->hash, action->accept.ballot.counter,
		       action->accept.ballot.node, answer->event.accepted.result);
	/* While this node cannot write its vote, the proposer repeats the same request. */
	if (strcmp(fields, cmcld->member->accepted))
		cmcld_event("accepted", "%s", fields);
	base_str_copy(cmcld->member->accepted, ACCEPTED_TEXT, fields);
}

static void answer_result(struct cmcld *cmcld, enum member_event_type type, int result)
{
	answer_push(cmcld->member, type)->event.result = result;
}

static void do_arm(struct cmcld *cmcld)
{
	int err = cmcld_pet_arm(cmcld);

	if (err)
		cmcld_log(LOG_ERR, "Cannot arm the safety timer: %s; see the kernel log",
			  strerror(-err));
	answer_result(cmcld, MEMBER_EVENT_KERNEL_ARMED, err);
}

static void do_disk(struct cmcld *cmcld, const struct member_action *action)
{
	int err = cmcld_disk_write(cmcld->disk, action->disk.token, action->disk.bytes,
				   (u32)action->disk.length);

	if (err)
		cmcld_member_disk_done(cmcld, action->disk.token, err);
}

static void do_installed(struct cmcld *cmcld, const struct member_action *action)
{
	cmcld->member->installed_ns = base_clock_ns();
	cmcld->member->epoch = action->installed.view->epoch;
	cmcld_nodes_installed(cmcld, action->installed.view, action->installed.left,
			      action->installed.left_count);
	cmcld_records_view(cmcld, action->installed.view, action->installed.left,
			   action->installed.left_count);
	cmcld_admin_view(cmcld, action->installed.view);
	cmcld_session_view(cmcld->session, action->installed.view);
}

static void do_state_loaded(struct cmcld *cmcld)
{
	const struct member_record *record;
	unsigned int i;

	for (i = 0; (record = member_record_at(cmcld->member->member, i)); i++)
		cmcld_records_committed(cmcld, record);
}

static void do_toc(struct cmcld *cmcld, enum member_reason reason)
{
	char why[TOCSIN_REASON_MAX + 1];

	cmcld_tie_toc_reason(cmcld, reason, why, sizeof(why));
	cmcld_log(LOG_EMERG, "Resetting this node now: %s", why);
	cmcld_event("toc-request", "why=%s", member_reason_name(reason));
	cmcld_pet_toc(cmcld, why);
}

static void do_left(struct cmcld *cmcld, bool asked)
{
	cmcld->member->left = true;
	cmcld_event("left", "incarnation=%016" PRIx64 " asked=%d purged=%d", cmcld->incarnation,
		    asked, cmcld_purge_begun(cmcld));
	cmcld_admin_left(cmcld, asked);
	cmcld_tell(cmcld, CMCLD_TELL_LEFT, asked, "", 0);
}

/*
 * Who proposed it does so again if it still matters, and soon: many times where a view
 * change takes long, which is worth no line each.
 */
static void do_failed(struct cmcld *cmcld, const struct member_action *action)
{
	if (action->failed.error != -EAGAIN)
		cmcld_log(LOG_DEBUG, "An update of record %08x was not ordered: %s",
			  action->failed.key, strerror(-action->failed.error));
	cmcld_records_failed(cmcld, action->failed.key);
}

static void carry_out_kernel(struct cmcld *cmcld, const struct member_action *action)
{
	switch (action->type) {
	case MEMBER_ACTION_KERNEL_ACKNOWLEDGE:
		cmcld_kernel_acknowledge(cmcld->kernel, &action->peer);
		break;
	case MEMBER_ACTION_KERNEL_PROMISE:
		answer_result(cmcld, MEMBER_EVENT_KERNEL_PROMISED,
			      cmcld_kernel_promise(cmcld->kernel, action->promise.epoch,
						   action->promise.ballot));
		break;
	case MEMBER_ACTION_KERNEL_ACCEPT:
		do_accept(cmcld, action);
		break;
	case MEMBER_ACTION_KERNEL_ARM:
		do_arm(cmcld);
		break;
	case MEMBER_ACTION_KERNEL_INSTALL:
		answer_result(cmcld, MEMBER_EVENT_KERNEL_INSTALLED,
			      cmcld_kernel_install(cmcld->kernel, action->view));
		break;
	case MEMBER_ACTION_KERNEL_NOTES:
		cmcld_kernel_notes(cmcld->kernel, action->notes.id, action->notes.flags);
		break;
	case MEMBER_ACTION_KERNEL_LEAVE:
		cmcld_mode_leave(cmcld);
		cmcld_kernel_leave(cmcld->kernel);
		break;
	case MEMBER_ACTION_KERNEL_DISARM:
		answer_result(cmcld, MEMBER_EVENT_KERNEL_DISARMED,
			      cmcld_disarm(cmcld, action->force));
		break;
	case MEMBER_ACTION_KERNEL_RESIGN:
		answer_result(cmcld, MEMBER_EVENT_KERNEL_DISARMED, cmcld_resign(cmcld));
		break;
	default:
		core_assert(!"a kernel action");
	}
}

static void carry_out(struct cmcld *cmcld, const struct member_action *action)
{
	switch (action->type) {
	case MEMBER_ACTION_SEND:
		cmcld_session_send_member(cmcld->session, action->send.to,
					  action->send.message);
		break;
	case MEMBER_ACTION_SEND_ARBITER:
		cmcld_session_send_qs(cmcld->session, action->send.message);
		break;
	case MEMBER_ACTION_SET_TIMER:
		cmcld_loop_timer_set(cmcld->loop, cmcld->member->timer, action->at_ns);
		break;
	case MEMBER_ACTION_DISK_WRITE:
		do_disk(cmcld, action);
		break;
	case MEMBER_ACTION_VIEW_INSTALLED:
		do_installed(cmcld, action);
		break;
	case MEMBER_ACTION_NODE_SAFE:
		cmcld_nodes_safe(cmcld, &action->peer);
		cmcld_records_safe(cmcld, &action->peer);
		break;
	case MEMBER_ACTION_COMMITTED:
		cmcld->member->told = action->record.sequence;
		cmcld_records_committed(cmcld, &action->record);
		cmcld_pkg_told(cmcld, action->record.sequence);
		break;
	case MEMBER_ACTION_STATE_LOADED:
		do_state_loaded(cmcld);
		cmcld->member->told = action->number;
		cmcld_pkg_told(cmcld, action->number);
		break;
	case MEMBER_ACTION_UPDATE_FAILED:
		do_failed(cmcld, action);
		break;
	case MEMBER_ACTION_LEFT:
		do_left(cmcld, action->asked);
		break;
	case MEMBER_ACTION_TOC:
		do_toc(cmcld, action->reason);
		break;
	case MEMBER_ACTION_PURGE:
		cmcld_purge_begin(cmcld, action->reason);
		break;
	case MEMBER_ACTION_ASK_GENERATION:
		cmcld_catchup_ask(cmcld);
		break;
	case MEMBER_ACTION_OUTAGE:
		cmcld_outage_begin(cmcld);
		break;
	case MEMBER_ACTION_WITHDRAW:
		cmcld_outage_withdraw(cmcld, action->withdraw);
		break;
	case MEMBER_ACTION_POWER_OFF:
		cmcld_power_off(cmcld, &action->power);
		break;
	case MEMBER_ACTION_REPORT:
		cmcld_report(cmcld, action);
		break;
	default:
		carry_out_kernel(cmcld, action);
	}
}

/* ---- events ---- */

static void step(struct cmcld *cmcld, const struct member_event *event)
{
	struct cmcld_driver *driver = cmcld->member;
	enum member_phase before = member_phase(driver->member);
	u16 i;

	member_step(driver->member, event, &driver->actions);
	for (i = 0; i < driver->actions.count; i++)
		carry_out(cmcld, &driver->actions.action[i]);
	if (member_phase(driver->member) != before)
		cmcld_publish_mark(cmcld);
	cmcld_outage_tie_follow(cmcld);
}

/*
 * Answers of the kernel come next, before any other event (member.h); an event
 * given from within an action waits until they are done.
 */
static void settle(struct cmcld *cmcld)
{
	struct cmcld_driver *driver = cmcld->member;
	struct waiting *next, current;

	for (;;) {
		next = ring_pop(&driver->answers, driver->answer, ANSWERS_MAX);
		if (!next)
			next = ring_pop(&driver->waiting, driver->wait, WAITING_MAX);
		if (!next)
			return;
		current = *next;
		if (current.event.type == MEMBER_EVENT_KERNEL_ACCEPTED &&
		    current.event.accepted.ages)
			current.event.accepted.ages = &current.ages;
		step(cmcld, &current.event);
	}
}

static void give(struct cmcld *cmcld, struct member_event *event)
{
	struct cmcld_driver *driver = cmcld->member;
	struct waiting *slot;

	event->now_ns = base_clock_ns();
	if (driver->stepping) {
		slot = ring_push(&driver->waiting, driver->wait, WAITING_MAX);
		if (slot)
			slot->event = *event;
		else
			driver->overflow++;
		return;
	}
	driver->stepping = true;
	step(cmcld, event);
	settle(cmcld);
	driver->stepping = false;
}

static void on_timer(void *arg, u64 now_ns)
{
	struct member_event event = { .type = MEMBER_EVENT_TIMER };

	/* A request to leave may have come or gone since the partner fell silent. */
	if (member_power_awaits(cmcld_member_library(arg)))
		cmcld_member_weigh(arg);
	give(arg, &event);
}

void cmcld_member_start(struct cmcld *cmcld)
{
	struct member_event event = { .type = MEMBER_EVENT_START };

	event.start.mode = cmcld->config->options.autostart ? MEMBER_START_AUTO :
							      MEMBER_START_JOIN;
	give(cmcld, &event);
}

void cmcld_member_form(struct cmcld *cmcld, const u16 *nodes, u16 count)
{
	struct member_event event = { .type = MEMBER_EVENT_FORM };

	/* Not from within an action: @nodes lives during this call only. */
	core_assert(!cmcld->member->stepping);
	cmcld_join_now(cmcld);
	event.start.node = nodes;
	event.start.node_count = count;
	give(cmcld, &event);
}

void cmcld_member_leave(struct cmcld *cmcld)
{
	struct member_event event = { .type = MEMBER_EVENT_LEAVE };

	if (cmcld->member->left)
		do_left(cmcld, true);
	else
		give(cmcld, &event);
}

void cmcld_member_purged(struct cmcld *cmcld)
{
	do_left(cmcld, false);
}

void cmcld_member_weigh(struct cmcld *cmcld)
{
	cmcld_tie_weigh(cmcld, cmcld->member->member);
}

void cmcld_member_message(struct cmcld *cmcld, const struct member_message *message)
{
	struct member_event event = { .type = MEMBER_EVENT_MESSAGE };

	core_assert(!cmcld->member->stepping);
	if (message->type == MEMBER_MESSAGE_HEARD)
		cmcld_member_weigh(cmcld);
	event.message = message;
	give(cmcld, &event);
}

void cmcld_member_gasp(struct cmcld *cmcld, const struct core_event *core,
		       const struct core_gasp *words)
{
	struct member_event event = { .type = MEMBER_EVENT_PEER_GASP };

	/* Not from within an action: @words lives during this call only. */
	core_assert(!cmcld->member->stepping);
	event.gasp.id = core->peer;
	event.gasp.incarnation = core->incarnation;
	event.gasp.installed_epoch = core->installed_epoch;
	event.gasp.words = words;
	give(cmcld, &event);
}

void cmcld_member_kernel_event(struct cmcld *cmcld, const struct core_event *core)
{
	struct member_event event = { };

	switch (core->type) {
	case CORE_EVENT_PEER_HEARD:
		event.type = MEMBER_EVENT_PEER_HEARD;
		cmcld_member_weigh(cmcld);
		break;
	case CORE_EVENT_PEER_SILENT:
		event.type = MEMBER_EVENT_PEER_SILENT;
		cmcld_member_weigh(cmcld);
		break;
	case CORE_EVENT_FRONTIER:
	case CORE_EVENT_PEER_NOTES:
		event.type = MEMBER_EVENT_PEER_FRONTIER;
		break;
	case CORE_EVENT_PATH_STATE:
		event.type = MEMBER_EVENT_PATH;
		event.path.id = core->peer;
		event.path.index = core->path;
		event.path.arrives = core->value_ns != CORE_PATH_DOWN;
		give(cmcld, &event);
		return;
	case CORE_EVENT_LEASE_HOLDS:
		event.type = MEMBER_EVENT_LEASE_HOLDS;
		break;
	default:
		return;
	}
	event.peer.id = core->peer;
	event.peer.incarnation = core->incarnation;
	event.peer.installed_epoch = core->installed_epoch;
	event.peer.frontier = core->frontier;
	event.peer.age_ns = core->value_ns;
	event.peer.flags = cmcld_nodes_flags(core);
	event.peer.notes = core->flags & CORE_HB_NOTES;
	give(cmcld, &event);
}

void cmcld_member_session(struct cmcld *cmcld, u16 id, bool up)
{
	give(cmcld, &(struct member_event){ .type = MEMBER_EVENT_SESSION, .session = { id, up } });
}

void cmcld_member_event(struct cmcld *cmcld, struct member_event *event)
{
	give(cmcld, event);
}

void cmcld_member_disk_done(struct cmcld *cmcld, u64 token, int err)
{
	struct member_event event = { .type = MEMBER_EVENT_DISK_DONE };

	event.disk.token = token;
	event.disk.result = err;
	give(cmcld, &event);
}

void cmcld_member_generation(struct cmcld *cmcld, u64 generation)
{
	struct member_event event = { .type = MEMBER_EVENT_GENERATION, .generation = generation };

	give(cmcld, &event);
}

void cmcld_member_arbiter(struct cmcld *cmcld, bool up)
{
	struct member_event event = {
		.type = up ? MEMBER_EVENT_ARBITER_UP : MEMBER_EVENT_ARBITER_DOWN,
	};

	give(cmcld, &event);
}

void cmcld_member_propose(struct cmcld *cmcld, u32 key, const void *data, u16 length)
{
	struct member_event event = { .type = MEMBER_EVENT_UPDATE };

	core_assert(length <= MEMBER_VALUE_BYTES_MAX);
	event.update.key = key;
	event.epoch = cmcld->member->epoch;
	event.update.sequence = cmcld->member->told;
	event.update.length = length;
	memcpy(event.update.value, data, length);
	give(cmcld, &event);
}

/* ---- state ---- */

bool cmcld_member_may_update(const struct cmcld *cmcld)
{
	return !cmcld->member->stepping && member_may_update(cmcld->member->member);
}

bool cmcld_member_outdated(const struct cmcld *cmcld)
{
	return member_outdated(cmcld->member->member);
}

const struct member *cmcld_member_library(const struct cmcld *cmcld)
{
	return cmcld->member->member;
}

bool cmcld_member_left(const struct cmcld *cmcld)
{
	return cmcld->member->left;
}

enum member_phase cmcld_member_phase(const struct cmcld *cmcld)
{
	return member_phase(cmcld->member->member);
}

const struct core_view *cmcld_member_view(const struct cmcld *cmcld)
{
	return member_view(cmcld->member->member);
}

u64 cmcld_member_installed_ns(const struct cmcld *cmcld)
{
	return cmcld->member->installed_ns;
}

int cmcld_member_configure(struct cmcld *cmcld)
{
	struct member_config config = { };

	cmcld_member_config(cmcld, &config);
	return member_configure(cmcld->member->member, &config);
}

int cmcld_member_bar(struct cmcld *cmcld, const u16 *nodes, u16 count)
{
	return member_bar(cmcld->member->member, nodes, count);
}

int cmcld_member_close(struct cmcld *cmcld, const u16 *nodes, u16 count)
{
	return member_close(cmcld->member->member, nodes, count);
}

void cmcld_member_open(struct cmcld *cmcld)
{
	member_open(cmcld->member->member);
}

int cmcld_member_create(struct cmcld *cmcld, const struct member_disk *disk)
{
	struct cmcld_driver *driver = calloc(1, sizeof(*driver));
	size_t size = (member_size() + 15) & ~(size_t)15;
	struct member_config config = { .seed = base_random_u64() };
	int err;

	if (!driver)
		return -ENOMEM;
	cmcld->member = driver;
	driver->member = aligned_alloc(16, size);
	if (!driver->member)
		return -ENOMEM;
	memset(driver->member, 0, size);
	cmcld_member_config(cmcld, &config);
	err = member_init(driver->member, &config, disk);
	if (err)
		return err;
	driver->timer = cmcld_loop_timer_add(cmcld->loop, on_timer, cmcld);
	return driver->timer < 0 ? driver->timer : 0;
}

void cmcld_member_destroy(struct cmcld *cmcld)
{
	if (!cmcld->member)
		return;
	free(cmcld->member->member);
	free(cmcld->member);
	cmcld->member = NULL;
}
