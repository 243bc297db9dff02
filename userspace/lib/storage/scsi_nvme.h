/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Persistent reservations on an NVMe namespace: SCSI's commands, translated. */
#ifndef SCSI_NVME_H
#define SCSI_NVME_H

#include "scsi.h"

/**
 * scsi_nvme_send - carry out PERSISTENT RESERVE IN or OUT on the namespace @fd
 * @data: the command's parameters, or room for its answer; @got: set to the answer's size
 * Context: system calls only, and one thread: for a child of child_call().
 * Return: as scsi_send().
 */
int scsi_nvme_send(int fd, const struct scsi_command *command, u8 *data, u32 *got);

/**
 * scsi_nvme_parse - read a reservation status data structure
 * @extended: it has host identifiers of 128 bits
 * Return: 0; -EPROTO: shorter than it says, or inconsistent.
 */
int scsi_nvme_parse(const u8 *data, size_t size, bool extended, struct scsi_keys *keys,
		    struct scsi_reservation *reservation);

#endif
