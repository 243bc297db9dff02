// SPDX-License-Identifier: GPL-2.0
#include "gate_request.h"

#include <linux/blk-mq.h>
#include <scsi/scsi_cmnd.h>
#include <scsi/scsi_device.h>

#include "compat_gate.h"

#define ACTION_REGISTER	0

struct search {
	const struct request_queue *queue;
	const struct scsi_device *scsi;
	const struct blk_mq_tags *tags;
	enum tocsin_effect worst;
};

/* A command without data counts as REQ_OP_DRV_IN, too, and may format the disk. */
static enum tocsin_effect direction_effect(const struct request *request)
{
	return req_op(request) == REQ_OP_DRV_IN && blk_rq_bytes(request) ? TOCSIN_EFFECT_NONE :
									   TOCSIN_EFFECT_UNKNOWN;
}

static enum tocsin_effect scsi_effect(struct request *request, const struct scsi_device *scsi)
{
	const struct scsi_cmnd *command = blk_mq_rq_to_pdu(request);

	if (command->cmnd[0] == TEST_UNIT_READY)
		return TOCSIN_EFFECT_NONE;
	/* Even a read moves the tape. */
	if (scsi->type == TYPE_TAPE)
		return TOCSIN_EFFECT_UNKNOWN;
	if (command->cmnd[0] == WRITE_10 || command->cmnd[0] == WRITE_16)
		return TOCSIN_EFFECT_WRITE;
	if (command->cmnd[0] == PERSISTENT_RESERVE_OUT && command->cmnd[1] == ACTION_REGISTER)
		return TOCSIN_EFFECT_REGISTER;
	return direction_effect(request);
}

static enum tocsin_effect effect_of(struct request *request, const struct scsi_device *scsi)
{
	if (blk_rq_is_passthrough(request))
		return scsi ? scsi_effect(request, scsi) : direction_effect(request);
	/* A disk may empty its cache at any time, so a flush adds nothing. */
	if (req_op(request) == REQ_OP_READ || req_op(request) == REQ_OP_FLUSH)
		return TOCSIN_EFFECT_NONE;
	return TOCSIN_EFFECT_WRITE;
}

/* A completed request reaches the device again only through the queue. */
static bool request_seen(struct request *request, void *data COMPAT_TAG_RESERVED)
{
	struct search *search = data;

	if (request->q == search->queue && blk_mq_rq_state(request) == MQ_RQ_IN_FLIGHT)
		search->worst = max(search->worst, effect_of(request, search->scsi));
	return true;
}

enum tocsin_effect tocsin_requests_effect(struct request_queue *queue,
					  const struct scsi_device *scsi)
{
	struct search search = { .queue = queue, .scsi = scsi };

	/* The reference keeps the tags from being replaced. Each request has one, too. */
	if (!percpu_ref_tryget(&queue->q_usage_counter))
		return TOCSIN_EFFECT_NONE;
	blk_mq_tagset_busy_iter(queue->tag_set, request_seen, &search);
	percpu_ref_put(&queue->q_usage_counter);
	return search.worst;
}

static bool tag_seen(struct sbitmap *map, unsigned int bit, void *data)
{
	struct search *search = data;
	struct request *request = search->tags->static_rqs[search->tags->nr_reserved_tags + bit];

	if (request && request->q == search->queue)
		search->worst = max(search->worst, effect_of(request, search->scsi));
	return true;
}

/*
 * The kernel's iterator skips requests that have not started. Each has a tag from its birth. What
 * waits for a tag is no request yet, so it may be a write.
 */
enum tocsin_effect tocsin_requests_all_effect(struct request_queue *queue,
					      const struct scsi_device *scsi)
{
	struct search search = { .queue = queue, .scsi = scsi };
	struct blk_mq_hw_ctx *context;
	struct blk_mq_tags *tags;
	unsigned long i;

	if (!percpu_ref_tryget(&queue->q_usage_counter))
		return TOCSIN_EFFECT_NONE;
	queue_for_each_hw_ctx(queue, context, i) {
		tags = context->sched_tags ?: context->tags;
		if (!tags)
			continue;
		search.tags = tags;
		sbitmap_for_each_set(&tags->bitmap_tags.sb, tag_seen, &search);
		if (atomic_read(&tags->bitmap_tags.ws_active))
			search.worst = TOCSIN_EFFECT_UNKNOWN;
	}
	percpu_ref_put(&queue->q_usage_counter);
	return search.worst;
}
