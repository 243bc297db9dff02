/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Mail servers whose sendmail accepts a mail while they are stopped, and leaves it in a queue. */
#ifndef CMCLCONFD_MAILER_H
#define CMCLCONFD_MAILER_H

#include "cmclconfd.h"

#define SENDMAIL	"/usr/sbin/sendmail"

/* Outside the sandbox. Return: the name of this node's mail server if it is stopped, or NULL. */
const char *clconfd_mailer_stopped(void);

/* Return: the package that runs this node's mail server, or NULL. */
const struct conf_package *clconfd_mailer_package(const struct conf *conf);

/* Offers the mail of "alert-deliver" to the other members. Return: the name of the one that has
 * taken it, as a new text, or NULL. */
json_t *clconfd_mailer_relay(const struct clconfd *daemon, const struct conf *conf,
			     const json_t *order);

#endif
