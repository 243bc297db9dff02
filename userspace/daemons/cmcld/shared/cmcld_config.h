/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What cmcld reads before it goes real-time: configuration, key, options. */
#ifndef CMCLD_CONFIG_H
#define CMCLD_CONFIG_H

#include <base/base_key.h>
#include <conf/conf.h>
#include <net/net_qs.h>

#define CMCLD_OPTIONS_FILE	"/etc/tocsin/tocsin.conf"
#define CMCLD_CONFIG_TEXT_MAX	512
#define CMCLD_WATCHDOG_PATH_MAX	64

/**
 * struct cmcld_options - /etc/tocsin/tocsin.conf: "NAME=value" lines
 * @autostart: AUTOSTART_CMCLD=1: form a cluster without being told [1]
 * @priority_below_max: CMCLD_PRIORITY_BELOW_MAX [20]
 * @on_detach_ns: CMCLD_ON_DETACH_MS: life left to a node whose cmcld died [0]
 * @watchdog: CMCLD_WATCHDOG: device of a hardware watchdog; "": none
 * @watchdog_timeout_s: CMCLD_WATCHDOG_TIMEOUT_S; chosen where it is not given
 */
struct cmcld_options {
	bool autostart;
	int priority_below_max;
	u64 on_detach_ns;
	char watchdog[CMCLD_WATCHDOG_PATH_MAX];
	unsigned int watchdog_timeout_s;
};

/**
 * struct cmcld_config
 * @self: points into @conf
 * @fresh: a newer configuration, being handed over; NULL: none
 * @retired: the former one: a last snapshot may still speak of it
 * @spare: the memory for the next @fresh, or NULL
 * @path, @key_path: where @conf and @key were read from
 * @expecting: a staged configuration was checked, and its outcome is not in use yet
 * @key, @other_key: as base_key_read_pair() gave them at the start; id 0: no other one
 * @options: of this node
 */
struct cmcld_config {
	struct conf *conf;
	const struct conf_node *self;
	struct conf *fresh;
	struct conf *retired;
	struct conf *spare;
	const char *path;
	const char *key_path;
	bool expecting;
	struct base_key key;
	struct base_key other_key;
	struct cmcld_options options;
};

/* Where to read from; NULL in a field means the usual place or name. */
struct cmcld_config_places {
	const char *conf;
	const char *key;
	const char *options;
	const char *node;		/* name of this node: the host's name */
};

/**
 * cmcld_config_load - read all, check all
 * @error: on failure one line: place, what is wrong, remedy
 * Return: 0 or -errno. Context: start of the program; blocks.
 */
int cmcld_config_load(const struct cmcld_config_places *places,
		      struct cmcld_config *config, char error[CMCLD_CONFIG_TEXT_MAX]);
void cmcld_config_free(struct cmcld_config *config);

/*
 * Makes the memory resident that the real-time thread needs with @conf, and frees the unused parts
 * of @conf itself.  cmcld_config_fresh() includes this step.  Return: 0 or -errno.
 */
int cmcld_config_fit(struct conf *conf);

/**
 * cmcld_config_fresh - read the configuration again, into @config->fresh
 * @staged: the one that cmclconfd has prepared, instead of the installed one
 * Return: 0 or -errno with @error; -EAGAIN: another one is being handed over; -EINVAL: also
 * for what conf_step_refusal() refuses.
 */
int cmcld_config_fresh(struct cmcld_config *config, bool staged,
		       char error[CMCLD_CONFIG_TEXT_MAX]);
/* Has cmclconfd prepared a change that is not decided here? */
bool cmcld_config_staged(const struct cmcld_config *config);
/* Is the generation in use the installed one? */
bool cmcld_config_current(const struct cmcld_config *config);
/* Has a change of the configuration or the key begun since cmcld_config_load()? */
bool cmcld_config_overtaken(const struct cmcld_config *config);
/* The real-time thread has (@taken) or has not taken it over. */
void cmcld_config_settle(struct cmcld_config *config, bool taken);

/* Text of an options file into @options, which holds defaults before. */
int cmcld_config_options(const char *name, char *text, struct cmcld_options *options,
			 char error[CMCLD_CONFIG_TEXT_MAX]);

/* An address of the configuration with a port. */
void cmcld_config_address(const struct conf_address *address, u16 port,
			  struct net_address *out);

#endif
