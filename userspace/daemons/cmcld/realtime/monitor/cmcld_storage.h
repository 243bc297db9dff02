/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports about the storage of packages: from cmsrvassistd to the package manager, the log and
 * the other nodes.  Also has this node check the storage of packages that run elsewhere.
 */
#ifndef CMCLD_STORAGE_H
#define CMCLD_STORAGE_H

#include "cmcld.h"

int cmcld_storage_create(struct cmcld *cmcld);
/* After a change of the configuration the standby's checks begin anew. */
void cmcld_storage_configure(struct cmcld *cmcld);
void cmcld_storage_destroy(struct cmcld *cmcld);

/* ASSIST_STORAGE; @arg: the struct cmcld */
void cmcld_storage_news(void *arg, u16 package, const struct assist_message *news);
void cmcld_storage_greet(struct cmcld *cmcld, u16 peer);
void cmcld_storage_message(struct cmcld *cmcld, u16 peer, const void *data, size_t size);
void cmcld_storage_snapshot(const struct cmcld *cmcld, struct cmcld_storages *out);
/* Before each view: tells @pkg how long each package would wait for queued writes. */
struct pkg;
void cmcld_storage_waits_set(const struct cmcld *cmcld, struct pkg *pkg);

#endif
