/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why the kernel module cannot be used: it did not load, or it is too old. */
#ifndef TOCSIN_INSTALLED_KMOD_H
#define TOCSIN_INSTALLED_KMOD_H

#define INSTALLED_KMOD_DIRECTORY	"/sys/module/tocsin"
#define INSTALLED_KMOD_ERROR_MAX	240
/* A format for that reason. not-joining.rst has its first words as a heading. */
#define INSTALLED_KMOD_ADVICE \
	"tocsin.ko is not available (%s). Build or sign the module (see tocsin help " \
	"module_not_loaded); the node then joins by itself"

/**
 * installed_kmod_error - what modprobe said at the last start of tocsin-cmcld.service
 * @run: the directory /run/tocsin
 * Return: @error; NULL if modprobe succeeded, or if the module has been loaded since.
 */
const char *installed_kmod_error(const char *run, char error[INSTALLED_KMOD_ERROR_MAX]);

/**
 * installed_kmod_refusal - the message for a loaded module whose release is too old
 * @module: the directory INSTALLED_KMOD_DIRECTORY
 * Return: @error; NULL if the module is supported, or not loaded.
 */
const char *installed_kmod_refusal(const char *module, char error[INSTALLED_KMOD_ERROR_MAX]);

#endif
