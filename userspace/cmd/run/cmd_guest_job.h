/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A guest does not leave its node while libvirt runs a job on it, such as a backup. */
#ifndef TOCSIN_CMD_GUEST_JOB_H
#define TOCSIN_CMD_GUEST_JOB_H

#include <base/jsontext.h>

/*
 * Checks the guests that the @effects of a preview would move or halt.
 * Return: CMD_FAILED after a message if one has a job; CMD_OK also if its node does not answer.
 */
int cmd_guest_jobs_check(const json_t *effects);
/* The same for the guests that cmhaltnode -f would take from @node. */
int cmd_guest_jobs_check_node(const char *node);

#endif
