/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What devices answer: any bytes, of any length; no I/O. */
#ifndef SCSI_PARSE_H
#define SCSI_PARSE_H

#include "scsi.h"

/* Sense data of either format; key 0xff: none.  @deferred: it is about an earlier command. */
struct scsi_sense {
	u8 key;
	u8 asc;
	u8 ascq;
	bool deferred;
};

#define SCSI_SENSE_RECOVERED_ERROR	1
#define SCSI_SENSE_NOT_READY		2
#define SCSI_SENSE_ILLEGAL_REQUEST	5
#define SCSI_SENSE_UNIT_ATTENTION	6

void scsi_parse_sense(const u8 *data, size_t size, struct scsi_sense *sense);

/* Return: 0; -EPROTO: shorter than it must be, or than it says. */
int scsi_parse_serial(const u8 *data, size_t size, char out[SCSI_ID_MAX]);
int scsi_parse_keys(const u8 *data, size_t size, struct scsi_keys *keys);
int scsi_parse_reservation(const u8 *data, size_t size, struct scsi_reservation *out);
int scsi_parse_abilities(const u8 *data, size_t size, struct scsi_pr_abilities *out);

#endif
