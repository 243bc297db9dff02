/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A failback or a preference moves a healthy package to this node only while this node's files
 * agree with those of the package's node. The standby thread compares them, and tells cmcld.
 */
#ifndef CMCLCONFD_AGREE_H
#define CMCLCONFD_AGREE_H

#include "cmclconfd.h"

/**
 * struct clconfd_agree
 * @status: of this node's cmcld
 * @checked: by package of this node, true if cmcld has the verdict of its standby check
 * @agreed: by package, the owner that agreed in the last turn; the caller keeps it
 * @valid_ns: how long cmcld may rely on an agreement
 */
struct clconfd_agree {
	const struct clconfd *daemon;
	const struct conf *conf;
	const json_t *status, *checked;
	json_t *agreed;
	u64 valid_ns;
};

/* Does the cluster ever move this package by its own choice? */
bool clconfd_agree_matters(const struct conf_package *package);

/**
 * clconfd_agree_turn - compare once, with one request to each node that runs such packages
 * Return: a new object with {owner, why, remedy, command} for each package whose move waits.
 */
json_t *clconfd_agree_turn(const struct clconfd_agree *agree);

#endif
