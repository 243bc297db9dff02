/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The connection to systemd. cmservice_bus.h declares the functions that wait for its signals. */
#ifndef CMSERVICE_LINK_H
#define CMSERVICE_LINK_H

#include "cmservice_watcher.h"

#include <systemd/sd-bus.h>

/* A message that is released at the end of its scope, like json_auto_t. */
#define bus_message_auto __attribute__((cleanup(sd_bus_message_unrefp))) sd_bus_message

/* Begin to connect, without waiting. Return: a negative errno on failure, and @out is NULL. */
int service_link_open(const char *address, sd_bus **out);
/* Call a method; again if the connection is lost. @reply may be NULL. Return: as sd_bus_call(). */
int service_link_call(const char *path, const char *interface, const char *method,
		      sd_bus_message **reply, const char *types, va_list args);
/* Return: the unit if @signal is JobRemoved, or else NULL. */
const char *service_link_job_unit(sd_bus_message *signal);
/* Return: the unit whose object has sent @signal, or NULL. The caller frees it. */
char *service_link_path_unit(sd_bus_message *signal);

#endif
