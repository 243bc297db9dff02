/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Could this node start its packages? A thread repeats the checks of cmcheckconf. */
#ifndef CMCLCONFD_STANDBY_H
#define CMCLCONFD_STANDBY_H

#include "cmclconfd.h"

/* Return: 0 or -errno. */
int clconfd_standby_start(struct clconfd *daemon);

/* Lets it check @package now; NULL: all. Any thread; it does not wait. */
void clconfd_standby_renew(const char *package);

/*
 * "standby" {fresh?} -> {packages: {name: {errors, error, scripts, details, trees, accounts}},
 * local_accounts, complete}, and what else only this node knows for the list of problems. It gives
 * the last findings, at once; see clconfd_standby_fresh() for "fresh".
 */
void clconfd_standby(struct ipc_request *request, json_t *args, void *arg);

/**
 * clconfd_standby_fresh - the findings of some packages, with their files as they are now
 * @names: a list; a package that has not been checked yet is left out
 * Any thread but the loop's: it reads the files. Return: a new {packages, local_accounts}.
 */
json_t *clconfd_standby_fresh(const struct clconfd *daemon, const struct conf *conf,
			      const json_t *names);

/* ---- cmclconfd_standby_check.c ---- */

/**
 * clconfd_standby_check - the findings for one package, as in the answer to "standby"
 * @here: it is on this node, so its disks, scripts and agents are left alone
 * @parts: enum clconfd_part; here CLCONFD_DISKS looks for the accounts that use its file systems
 */
json_t *clconfd_standby_check(const struct clconfd *daemon, const struct conf *conf,
			      const struct conf_package *package, bool here, unsigned int parts);

/* Gives the verdict to cmcld, for placement. Return: false if that has to be repeated. */
bool clconfd_standby_tell(const struct clconfd *daemon, const char *package, bool ready);

#endif
