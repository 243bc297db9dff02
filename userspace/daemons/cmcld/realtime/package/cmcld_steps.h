/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmsrvassistd is doing for each package that starts or halts on this node. */
#ifndef CMCLD_STEPS_H
#define CMCLD_STEPS_H

#include "cmcld.h"

/* The newest step of a package, and of which run and state it is. */
struct cmcld_step {
	struct cmcld_snapshot_step at;
	u32 run;
	enum pkg_state state;
};

struct cmcld_steps {
	struct cmcld_step step[CONF_PACKAGES_MAX];
	struct cmcld_step before[CONF_PACKAGES_MAX];	/* while they get other numbers */
};

void cmcld_steps_note(struct cmcld_steps *steps, struct cmcld *cmcld, u16 package,
		      const char *text);
void cmcld_steps_snapshot(const struct cmcld_steps *steps, const struct cmcld *cmcld,
			  struct cmcld_snapshot *snapshot);
/* cmcld->conf has replaced @old, so packages have other numbers. */
void cmcld_steps_renumber(struct cmcld_steps *steps, const struct cmcld *cmcld,
			  const struct conf *old);

#endif
