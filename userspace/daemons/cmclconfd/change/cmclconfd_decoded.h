/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decoded configurations, shared by all threads: the same bytes are decoded only once. */
#ifndef CMCLCONFD_DECODED_H
#define CMCLCONFD_DECODED_H

#include <conf/conf.h>

/* The type of a variable whose configuration is put back at the end of its scope. */
#define clconfd_conf_auto_t	const struct conf __attribute__((cleanup(clconfd_conf_put)))

/* As conf_decode(). Return: a configuration to be put back; NULL with @reason. */
const struct conf *clconfd_conf_decode(const void *data, size_t size, const char **reason);

/* *@conf may be NULL. */
void clconfd_conf_put(const struct conf *const *conf);

/* Free what nobody has used for some seconds. */
void clconfd_conf_sweep(void);

#endif
