/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSERVICE_EXIT_H
#define CMSERVICE_EXIT_H

/*
 * Prints a line when QEMU has exited.  With @log, the guest's log, QEMU's files may still be open
 * then, but none of its threads runs any more.  Return: an exit code.
 */
int service_exit_await(const char *pid, const char *log);

#endif
