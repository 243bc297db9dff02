/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Amendments of this node's runs, one at a time: see pkg_amend.h. */
#ifndef CMCLD_AMEND_H
#define CMCLD_AMEND_H

#include "cmcld.h"

int cmcld_amend_create(struct cmcld *cmcld);
void cmcld_amend_destroy(struct cmcld *cmcld);

/* Return: true if @request is answered: CMCLD_OP_AMEND, or a detach during an amendment. */
bool cmcld_amend_request(struct cmcld *cmcld, const struct cmcld_request *request);
/* Return: 0, or -EBUSY with @why if @next changes the package that is being amended. */
int cmcld_amend_check(const struct cmcld *cmcld, const struct conf *next,
		      char why[CMCLD_CONFIG_TEXT_MAX]);

/* From cmsrvassistd: each event, ASSIST_STEP, and ASSIST_AMENDED. */
void cmcld_amend_assist(struct cmcld *cmcld, const struct pkg_event *event);
void cmcld_amend_step(struct cmcld *cmcld, u16 package, const char *text);
void cmcld_amend_news(void *arg, const struct assist_message *news);

#endif
