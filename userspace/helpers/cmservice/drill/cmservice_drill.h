/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmdrill asks of cmservice. Each function returns the exit status. */
#ifndef TOCSIN_CMSERVICE_DRILL_H
#define TOCSIN_CMSERVICE_DRILL_H

/*
 * Repeats a probe until the output is closed. Prints "+ MS" or "- MS WHY" for each attempt, with
 * the milliseconds from the first attempt's beginning to this one's end.
 */
int service_drill_client(const char *probe);
/*
 * Prints "ADDRESS PORT" for the UDP packets that this node receives from one of @ports, which are
 * separated by blanks. It ends soon after the first one, or when a client's attempt must be over.
 */
int service_drill_answers(const char *ports);
/*
 * Prints "PORT 1" for each UDP server of these processes that listens on all addresses and asks for
 * the destination of its datagrams, and "PORT 0" for each that does not ask.
 */
int service_drill_destinations(int count, char **pids);

#endif
