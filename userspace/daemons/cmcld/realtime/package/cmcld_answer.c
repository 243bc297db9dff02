// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_answer.h"

#include <stdlib.h>

static struct pkg_event done(const struct assist_message *in, u16 package,
			     enum pkg_event_type type)
{
	const struct assist_head *head = &in->head;

	return (struct pkg_event){ type, .done = {
		.package = package, .run = head->run, .outcome = (enum pkg_outcome)head->number,
		.clean = head->clean, .sight = (enum pkg_sight)head->sight,
		.commanded = head->commanded, .fact.step = head->service,
		.fact.step_name = in->text ? pkg_name_digest(in->text) : 0 } };
}

static struct pkg_event migrated(const struct assist_message *in, u16 package)
{
	char *rest;
	unsigned long copied = strtoul(in->text ?: "", &rest, 10), ms = strtoul(rest, NULL, 10);

	return (struct pkg_event){ PKG_MIGRATION_NEWS, .migration = {
		.package = package, .attempt = (u16)in->head.number, .task = (u8)in->head.service,
		.copied = (u8)(copied < 100 ? copied : 100),
		.paused_ms = (u16)(ms < UINT16_MAX ? ms : UINT16_MAX),
		.ended = !in->head.begun, .failed = !in->head.clean } };
}

bool cmcld_answer_read(const struct assist_message *in, u16 package, struct pkg_event *event)
{
	const struct assist_head *head = &in->head;

	switch (head->type) {
	case ASSIST_STARTED:
		*event = done(in, package, PKG_START_DONE);
		break;
	case ASSIST_HALTED:
		*event = done(in, package, PKG_HALT_DONE);
		break;
	case ASSIST_SYNCED:
		*event = done(in, package, PKG_SYNC_DONE);
		break;
	case ASSIST_MIGRATED:
		*event = migrated(in, package);
		break;
	case ASSIST_SERVICE_EXIT:
		*event = (struct pkg_event){ PKG_SERVICE_EXIT, .exited = {
			package, head->run, head->service, head->number, head->clean } };
		break;
	case ASSIST_PROBED:
		*event = (struct pkg_event){ PKG_PROBE_DONE, .exited = {
			.package = package, .run = head->run, .service = head->service } };
		break;
	case ASSIST_COMING:
		*event = (struct pkg_event){ PKG_SERVICES_COMING, .coming = {
			package, head->run, (u32)head->number } };
		break;
	case ASSIST_STALL:
		*event = (struct pkg_event){ PKG_STALL_CHANGE, .stall = {
			package, head->run, .silent = head->number != ASSIST_STALL_NONE,
			.stalled = head->number == ASSIST_STALL_TOO_LONG } };
		break;
	default:
		return false;
	}
	return true;
}
