/* SPDX-License-Identifier: GPL-2.0 */
/* What the requests that a driver has could still do to a device (gates.rst). */
#ifndef TOCSIN_GATE_REQUEST_H
#define TOCSIN_GATE_REQUEST_H

struct request_queue;
struct scsi_device;

/* In the order of their danger. */
enum tocsin_effect {
	TOCSIN_EFFECT_NONE,
	TOCSIN_EFFECT_WRITE,
	TOCSIN_EFFECT_REGISTER,	/* the command with which cmlvmd checks its key */
	TOCSIN_EFFECT_UNKNOWN,
};

/* @queue: quiesced; @scsi: its device, or NULL. Return: the worst effect of any request. */
enum tocsin_effect tocsin_requests_effect(struct request_queue *queue,
					  const struct scsi_device *scsi);
/* The same, with the requests that wait in @queue. */
enum tocsin_effect tocsin_requests_all_effect(struct request_queue *queue,
					      const struct scsi_device *scsi);

#endif
