/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cmcheckconf -v: the checklist for production. */
#ifndef CMD_CHECKLIST_H
#define CMD_CHECKLIST_H

#include "cmd_examine.h"

#include <stdio.h>

/* @exam: has a configuration; its nodes' facts include their answers to "production" */
void checklist_print(FILE *out, const struct examination *exam);

#endif
