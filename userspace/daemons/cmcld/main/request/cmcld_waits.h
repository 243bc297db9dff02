/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a request waits for, in words for whoever asked: which script, service or
 * address of which package on which node, and since when.  From snapshots; the step
 * that another node is at comes from that node.
 */
#ifndef CMCLD_WAITS_H
#define CMCLD_WAITS_H

#include "cmcld_request.h"
#include "cmcld_snapshot.h"

#define CMCLD_WAITS_TEXT	300

/**
 * cmcld_waits_package - the package that a request waits for
 * Return: its index while a node starts or halts it, else PKG_NOBODY.
 */
u16 cmcld_waits_package(const struct cmcld_snapshot *snapshot,
			const struct cmcld_request *request);

/**
 * cmcld_waits_print - one line of progress
 * @package: from cmcld_waits_package()
 * @step: what its node does, as cmcld_waits_step() prints it; "": not known
 * @asked_ns: how long ago the request came
 */
void cmcld_waits_print(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
		       const struct cmcld_request *request, u16 package, const char *step,
		       u64 asked_ns);

/* "12 /opt/web.sh stop": since so many seconds; "" when this node does nothing for it. */
void cmcld_waits_step(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
		      u16 package, u64 now_ns);

/* A start is wanted of what is halting: said before the wait for that. Else false. */
bool cmcld_waits_halting(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
			 const struct cmcld_request *request);

/**
 * cmcld_waits_nowhere - switching was enabled, and no node may or can run the package
 * Return: false when one can.
 */
bool cmcld_waits_nowhere(char text[CMCLD_WAITS_TEXT], const struct cmcld_snapshot *snapshot,
			 const char *package);

#endif
