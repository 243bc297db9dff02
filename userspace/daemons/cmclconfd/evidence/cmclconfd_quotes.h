/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The quotations that the journal lacks; see <log/event_redact.h>. */
#ifndef CMCLCONFD_QUOTES_H
#define CMCLCONFD_QUOTES_H

#include "cmclconfd.h"

/* Puts them back into @events of this node, as far as its spools still have them. From a job. */
void clconfd_quotes_restore(const struct clconfd *daemon, json_t *events);

#endif
