/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How a rule gives a failed step its texts. @c is a struct drill_case. */
#ifndef TOCSIN_CMD_DRILL_RULE_H
#define TOCSIN_CMD_DRILL_RULE_H

#include "cmd_drill_text.h"

#include <base/base_shell.h>

#define cause(c, ...)	drill_set((c)->step, "cause", __VA_ARGS__)
#define remedy(c, ...)	drill_set((c)->step, "remedy", __VA_ARGS__)
#define command(c, ...)	drill_set((c)->step, "command", __VA_ARGS__)
#define quoted(text)	base_shell_word(text, (char[DRILL_TEXT_MAX]){ 0 }, DRILL_TEXT_MAX)

#endif
