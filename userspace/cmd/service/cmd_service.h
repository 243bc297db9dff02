/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_CMD_SERVICE_H
#define TOCSIN_CMD_SERVICE_H

#include <base/jsontext.h>

/* Ask this node's cmsrvassistd; takes @args over. Return: the result, or NULL after a message. */
json_t *cmd_service_call(const char *op, json_t *args);

#endif
