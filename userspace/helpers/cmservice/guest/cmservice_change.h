/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef CMSERVICE_CHANGE_H
#define CMSERVICE_CHANGE_H

/**
 * service_change_await - wait until a file or directory changes, appears or vanishes
 * @word: STAMP TIMEOUT_MS, and then DELAY_MS PATH for each file
 *
 * It returns DELAY_MS after a file was seen to differ from STAMP, or at the timeout, and prints the
 * files' present stamp. The caller passes that to the next call, and so misses no change.
 * Return: an exit code.
 */
int service_change_await(int count, char *const *word);

#endif
