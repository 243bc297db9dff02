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

/* Before they form it: what cmd_kept_notes() says; NULL if the user may not read that. */
json_t *cmd_form_notes(const json_t *nodes);
void cmd_form_notes_print(const json_t *notes);

#endif
