/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmrestartpkg (package-manager.rst, Restarts).  A restart is a halt whose record has the owner
 * as its target, so any coordinator completes it.  pkg_record.restart marks it until the start
 * has ended.
 */
#ifndef PKG_RESTART_H
#define PKG_RESTART_H

#include <pkg/admin/pkg_ask.h>

/**
 * pkg_restart_check - could the run in @slot, and those that need it, start again where they are?
 * @about: set to the slot that the obstacle concerns
 * Return: PKG_DONE, or the obstacle.  PKG_RESULTS: it cannot be told yet.
 */
struct pkg_obstacle pkg_restart_check(struct pkg *pkg, u16 slot, u16 *about);
/* Does the plan halt @package at @position only because one that it needs is restarted? */
bool pkg_restart_interrupts(const struct pkg *pkg, u16 package, u16 position);

/* The node that has asked. */
void pkg_restart_ask_begin(const struct pkg *pkg, struct pkg_ask *ask);
/* None of the packages of @ask is starting or halting any more. */
void pkg_restart_ask_end(const struct pkg *pkg, struct pkg_ask *ask);

#endif
