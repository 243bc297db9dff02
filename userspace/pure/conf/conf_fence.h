/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Fence devices in a configuration. */
#ifndef TOCSIN_CONF_FENCE_H
#define TOCSIN_CONF_FENCE_H

#include "conf.h"

/* By enum conf_fence_policy, ended by NULL. */
extern const char *const conf_fence_policy_names[];

/*
 * The parameters of a device, each NAME=VALUE. A name that is repeated has one value for each of
 * the device's outlets, and the other parameters hold for all outlets.
 */
struct conf_fence_params {
	u8 count;
	const char *text[CONF_FENCE_PARAMS_MAX];
};

void conf_fence_params_get(const struct conf *conf, const struct conf_fence_device *device,
			   struct conf_fence_params *params);
/* Return: 1 or more. */
u8 conf_fence_outlets(const struct conf_fence_params *params);
bool conf_fence_param_is_for(const struct conf_fence_params *params, u8 index, u8 outlet);

bool conf_has_fence_device(const struct conf *conf);
/* The agent without its directory. */
const char *conf_fence_name(const struct conf *conf, const struct conf_fence_device *device);
/* It changes with the agent and with each parameter, but not with the order of their names. */
u64 conf_fence_digest(const struct conf *conf, const struct conf_fence_device *device);
/* The part of that sum which comes from parameters with "passw" or "secret" in their names. */
u64 conf_fence_passwords_digest(const struct conf_fence_params *params);
/* What to use in place of the agent @name, because it switches no power; NULL: it may do so. */
const char *conf_fence_substitute(const char *name);
/* Why the parameter NAME=VALUE is not allowed, or NULL. */
const char *conf_fence_param_refusal(const char *param);
/* Part of conf_check(). */
void conf_check_fence(const struct conf *conf, struct conf_report *report);

#endif
