/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The answer to a request about a package that was carried out: "Package web runs on node n2". */
#ifndef CMCLD_DONE_H
#define CMCLD_DONE_H

#include <pkg/pkg.h>

#include "cmcld_request.h"

/* What follows the package's name. */
const char *cmcld_done_words(const struct cmcld_request *request);

/* The node that these words are about, or 0. @named: by the request */
u16 cmcld_done_node(enum cmcld_op op, u16 named, const struct pkg_action *result,
		    const struct pkg_status *status);

/* The whole sentence.  @package may be "", and @node NULL. */
void cmcld_done_print(char text[CMCLD_REPLY_TEXT_MAX], const char *package, const char *words,
		      const char *node);

#endif
