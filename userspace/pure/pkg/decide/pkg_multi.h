/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Instances of multi-node packages. */
#ifndef PKG_MULTI_H
#define PKG_MULTI_H

#include <pkg/base/pkg_private.h>

/* The slot that a request about @node (0: none) goes to, or PKG_NOBODY. */
u16 pkg_slot_asked(const struct pkg *pkg, u16 package, const struct pkg_request *request);
/* cmhaltpkg and cmmodpkg -e deal with such runs first. */
bool pkg_request_clears(const struct pkg_request *request);
/* Have all instances taken over the last order? */
bool pkg_multi_in_step(const struct pkg *pkg, const struct pkg_settings *settings);
/* An instance takes it over. Return: @next was changed. */
bool pkg_multi_follow(struct pkg *pkg, u16 slot, struct pkg_record *next);
/*
 * cmrunpkg of the instance on @node, or of all with 0, undoes cmhaltpkg of the whole package.
 * AUTO_RUN would start the other instances, so it returns only with the last of them.
 */
void pkg_multi_unhold(const struct pkg *pkg, const struct pkg_settings *settings, u16 node,
		      struct pkg_record *common);
/* The coordinator's answer to a request about all instances. */
void pkg_multi_request(struct pkg *pkg, const struct pkg_request *request,
		       struct pkg_reply *reply);
/* Ends such a request when the records show its result. */
void pkg_multi_watch(struct pkg *pkg, struct pkg_ask *ask);

#endif
