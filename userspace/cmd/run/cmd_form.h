/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef TOCSIN_CMD_FORM_H
#define TOCSIN_CMD_FORM_H

#include <base/jsontext.h>

/**
 * cmd_form_preview - print what starts where when these nodes form the cluster
 * From the installed configuration: no cmcld runs that could be asked.
 * Return: CMD_OK, or CMD_FAILED after a message.
 */
int cmd_form_preview(const json_t *nodes);

#endif
