/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMLOGD_FORMER_H
#define CMLOGD_FORMER_H

#include <log/logring.h>

/**
 * cmlogd_former - take what a cmcld wrote that was started before an update
 * @path: its ring. Removed when no cmcld has it open any more.
 * @take: gets the ring, to empty it
 * Return: whether more is to come.
 */
bool cmlogd_former(const char *path, void (*take)(const void *arg, struct logring *ring),
		   const void *arg);

#endif
