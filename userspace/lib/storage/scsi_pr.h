/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The numbers of PERSISTENT RESERVE IN and OUT (SPC-4, 6.13 and 6.14). */
#ifndef SCSI_PR_H
#define SCSI_PR_H

#define RESERVE_IN	0x5e
#define RESERVE_OUT	0x5f

enum in_action {
	READ_KEYS		= 0,
	READ_RESERVATION	= 1,
	REPORT_CAPABILITIES	= 2,
};

enum out_action {
	REGISTER		= 0,
	RESERVE			= 1,
	RELEASE			= 2,
	CLEAR			= 3,
	PREEMPT			= 4,
	PREEMPT_AND_ABORT	= 5,
	REGISTER_AND_IGNORE	= 6,
};

#define PARAMETERS	24
#define KEEP		0x01	/* APTPL: activate persist through power loss */

#endif
