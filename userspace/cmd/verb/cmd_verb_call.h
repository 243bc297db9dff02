/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How each verb turns its arguments into those of a command. All return the exit status. */
#ifndef TOCSIN_CMD_VERB_CALL_H
#define TOCSIN_CMD_VERB_CALL_H

#include "cmd_verb.h"

int verb_status(struct verb_call *call);
int verb_why(struct verb_call *call);
int verb_logs(struct verb_call *call);
int verb_start(struct verb_call *call);
int verb_stop(struct verb_call *call);
int verb_restart(struct verb_call *call);
int verb_move(struct verb_call *call);
int verb_edit(struct verb_call *call);
int verb_standby(struct verb_call *call);
int verb_check(struct verb_call *call);
int verb_drill(struct verb_call *call);
int verb_reload(struct verb_call *call);
int verb_maintain(struct verb_call *call);
int verb_make(struct verb_call *call);
int verb_apply(struct verb_call *call);
int verb_undo(struct verb_call *call);
int verb_save(struct verb_call *call);
int verb_delete(struct verb_call *call);
int verb_deploy(struct verb_call *call);
int verb_add_or_retire(struct verb_call *call);
int verb_copy(struct verb_call *call);
int verb_patch(struct verb_call *call);

#endif
