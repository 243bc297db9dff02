/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The packages that a turn has moved or started again must stay up before the run goes on. */
#ifndef TOCSIN_CMD_ROLLING_WATCH_H
#define TOCSIN_CMD_ROLLING_WATCH_H

#include "cmd_rolling.h"

/* Return: CMD_OK once they have been up for the record's time; CMD_FAILED after a message. */
int rolling_watch(struct rolling *rolling, const json_t *turn);

/**
 * rolling_send_back - put the packages that have failed where they last worked
 * @places: as the "packages" of a turn. The standby of such a node ends.
 */
void rolling_send_back(const struct rolling *rolling, json_t *turn, const json_t *places);

#endif
