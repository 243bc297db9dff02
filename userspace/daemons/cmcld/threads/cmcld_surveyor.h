/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Repeats the survey of lib/gates in a thread of its own. The real-time thread never waits. */
#ifndef CMCLD_SURVEYOR_H
#define CMCLD_SURVEYOR_H

#include <gates/gates.h>

struct cmcld_surveyor;

/* @has_address: cmmodnet has added one, or that is not known. @outside: see assist_outside.h */
struct cmcld_surveyed {
	struct gates_survey gates;
	bool has_address;
	char outside[CONF_NAME_MAX + 1];
};

/* Return: 0 or -errno. */
int cmcld_surveyor_start(struct cmcld_surveyor **surveyor);
/* NULL is taken. */
void cmcld_surveyor_stop(struct cmcld_surveyor *surveyor);

/* It rests without ISOLATION_TIMEOUT. Return: false if it is behind; try again. */
bool cmcld_surveyor_plan(struct cmcld_surveyor *surveyor, const struct conf *conf, u16 self);
/* Readable when there may be a result. */
int cmcld_surveyor_fd(const struct cmcld_surveyor *surveyor);
/* Return: false if there is no new result. */
bool cmcld_surveyor_take(struct cmcld_surveyor *surveyor, struct cmcld_surveyed *result);

#endif
