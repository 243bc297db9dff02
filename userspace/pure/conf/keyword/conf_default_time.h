/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The timeouts whose defaults follow from other lines of their file. */
#ifndef TOCSIN_CONF_DEFAULT_TIME_H
#define TOCSIN_CONF_DEFAULT_TIME_H

#include "conf_default.h"

/* SAFETY_TIMEOUT */
u64 conf_default_safety_ns(const struct conf_subject *subject);
/* run_script_timeout and halt_script_timeout */
u64 conf_default_run_ns(const struct conf_subject *subject);
u64 conf_default_halt_ns(const struct conf_subject *subject);
/* service_restart_timeout */
u64 conf_default_restart_ns(const struct conf_subject *subject);

#endif
