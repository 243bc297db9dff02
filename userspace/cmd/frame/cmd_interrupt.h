/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Ctrl-C does not call a halt off, so the command says what goes on. */
#ifndef TOCSIN_CMD_INTERRUPT_H
#define TOCSIN_CMD_INTERRUPT_H

#include <ipc/ipc.h>

/* If @call halts or moves packages, SIGINT prints a warning before it ends the command. */
void cmd_interrupt_begin(const struct ipc_call *call);
void cmd_interrupt_end(void);

#endif
