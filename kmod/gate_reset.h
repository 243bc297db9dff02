/* SPDX-License-Identifier: GPL-2.0 */
/*
 * The gate for resets of a SCSI device, target, bus or host, which pass no request queue.
 * gate_disk.c makes one call at a time, and keeps a host alive while its gate is closed.
 */
#ifndef TOCSIN_GATE_RESET_H
#define TOCSIN_GATE_RESET_H

#include <linux/types.h>

struct Scsi_Host;
struct tocsin_reset_gate;

/* Return: a gate that fits @host and lasts until tocsin_resets_exit(); NULL without memory. */
struct tocsin_reset_gate *tocsin_resets_prepare(struct Scsi_Host *host);
void tocsin_resets_exit(void);

/* Both may be repeated. */
void tocsin_resets_close(struct tocsin_reset_gate *gate, struct Scsi_Host *host);
void tocsin_resets_open(struct tocsin_reset_gate *gate, struct Scsi_Host *host);

/* After the closing: the driver may still be at a reset that began before. */
bool tocsin_resets_pending(struct Scsi_Host *host);

#endif
