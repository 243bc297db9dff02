// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_config.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include <base/base_option.h>
#include <conf/conf_binary.h>
#include <installed/installed_conf.h>
#include <conf/conf_step.h>

#include "cmcld_pages.h"
#include "cmcld_realtime.h"
#include "cmcld_tables.h"
#include "cmcld_watchdog.h"
#include <base/base_lines.h>

#define OPTIONS_SIZE_MAX	(64 * 1024)
#define WATCHDOG_S_MAX		65535U

void cmcld_config_address(const struct conf_address *address, u16 port,
			  struct net_address *out)
{
	memset(out, 0, sizeof(*out));
	if (address->family == 4) {
		struct sockaddr_in *in = (struct sockaddr_in *)&out->storage;

		in->sin_family = AF_INET;
		in->sin_port = htons(port);
		memcpy(&in->sin_addr, address->byte, 4);
		out->size = sizeof(*in);
	} else if (address->family == 6) {
		struct sockaddr_in6 *in6 = (struct sockaddr_in6 *)&out->storage;

		in6->sin6_family = AF_INET6;
		in6->sin6_port = htons(port);
		memcpy(&in6->sin6_addr, address->byte, 16);
		out->size = sizeof(*in6);
	}
}

/* ---- options ---- */

static int option_set(struct cmcld_options *options, const char *name, const char *value)
{
	u64 number;

	if (!strcmp(name, "AUTOSTART_CMCLD")) {
		if (base_str_u64(value, 0, 1, &number))
			return -EINVAL;
		options->autostart = number;
	} else if (!strcmp(name, "CMCLD_PRIORITY_BELOW_MAX")) {
		if (base_str_u64(value, 1, CMCLD_PRIORITY_BELOW_LIMIT, &number))
			return -EINVAL;
		options->priority_below_max = (int)number;
	} else if (!strcmp(name, "CMCLD_ON_DETACH_MS")) {
		if (base_str_u64(value, 0, 60000, &number))
			return -EINVAL;
		options->on_detach_ns = number * BASE_NS_PER_MS;
	} else if (!strcmp(name, "CMCLD_WATCHDOG")) {
		if (!strcmp(value, "none"))
			value = "";
		else if (strncmp(value, "/dev/", 5))
			return -EINVAL;
		return base_str_copy(options->watchdog, sizeof(options->watchdog), value);
	} else if (!strcmp(name, "CMCLD_WATCHDOG_TIMEOUT_S")) {
		if (base_str_u64(value, 1, WATCHDOG_S_MAX, &number))
			return -EINVAL;
		options->watchdog_timeout_s = (unsigned int)number;
	} else {
		return -ENOENT;
	}
	return 0;
}

static int option_line(struct cmcld_options *options, char *line, const char *place,
		       char error[CMCLD_CONFIG_TEXT_MAX])
{
	char *name, *value;
	int err = base_lines_setting(line, &name, &value);

	if (err == -ENODATA)
		return 0;
	if (err) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "%s: '%s': NAME=value is expected", place, name);
		return -EINVAL;
	}
	err = option_set(options, name, value);
	if (err == -ENOENT)
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "%s: '%s' is not an option; the options are AUTOSTART_CMCLD, "
			       "CMCLD_PRIORITY_BELOW_MAX, CMCLD_ON_DETACH_MS, CMCLD_WATCHDOG and "
			       "CMCLD_WATCHDOG_TIMEOUT_S",
			       place, name);
	else if (err)
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "%s: %s=%s: AUTOSTART_CMCLD takes 0 or 1, "
			       "CMCLD_PRIORITY_BELOW_MAX 1 to 96, CMCLD_ON_DETACH_MS "
			       "0 to 60000, CMCLD_WATCHDOG none or a device "
			       "(/dev/watchdog0), CMCLD_WATCHDOG_TIMEOUT_S 1 to %u",
			       place, name, value, WATCHDOG_S_MAX);
	return err ? -EINVAL : 0;
}

int cmcld_config_options(const char *name, char *text, struct cmcld_options *options,
			 char error[CMCLD_CONFIG_TEXT_MAX])
{
	char place[300];
	char *line, *rest = text;
	int number = 0, err;

	while ((line = base_lines_next(&rest))) {
		base_str_print(place, sizeof(place), "%s:%d", name, ++number);
		err = option_line(options, line, place, error);
		if (err)
			return err;
	}
	return 0;
}

/* A missing file means defaults. */
static int options_load(const char *path, struct cmcld_options *options,
			char error[CMCLD_CONFIG_TEXT_MAX])
{
	char *text;
	ssize_t size;
	int err;

	options->autostart = true;
	options->priority_below_max = CMCLD_PRIORITY_BELOW_MAX;
	size = base_lines_read(path, OPTIONS_SIZE_MAX, 0, &text);
	if (size == -ENOENT)
		return 0;
	if (size < 0) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "%s: %s", path,
			       base_file_error((int)size));
		return (int)size;
	}
	err = cmcld_config_options(path, text, options, error);
	free(text);
	return err;
}

/* ---- configuration ---- */

/* @staged: a line for cmclconfd comes first. */
static int conf_load(const char *path, bool staged, struct conf *conf,
		     char error[CMCLD_CONFIG_TEXT_MAX])
{
	const char *reason = "";
	int err = installed_conf_read(path, staged, conf, &reason);

	if (err == -ENOENT)
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "%s: no cluster is configured on this node; write a cluster file "
			       "and install it with tocsin apply", path);
	else if (err && !installed_conf_damaged(err))
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "%s: %s", path, reason);
	else if (err && staged)
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "its running cmcld is too old (%s); "
			       "upgrade the node, then run tocsin stop -f %s and tocsin start %s",
			       reason, base_host_name(), base_host_name());
	else if (err)
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "%s: %s; copy the file from another node of the cluster",
			       path, reason);
	return err;
}

static int self_find(struct cmcld_config *config, const char *name,
		     char error[CMCLD_CONFIG_TEXT_MAX])
{
	if (!name)
		name = base_host_name();
	config->self = conf_node_by_name(config->conf, name);
	if (config->self)
		return 0;
	base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
		       "this host is called %s, and cluster %s has no node of that name; correct "
		       "the host name, or add the node with tocsin add",
		       name, config->conf->cluster.name);
	return -ENOENT;
}

/* Without a watchdog its timeout means nothing, and is not looked at. */
static int watchdog_check(struct cmcld_config *config, char error[CMCLD_CONFIG_TEXT_MAX])
{
	u64 lease_ns = config->conf->cluster.safety_timeout_ns +
		       conf_takeover_margin_ns(config->conf);
	unsigned int *timeout_s = &config->options.watchdog_timeout_s;

	if (!config->options.watchdog[0])
		return 0;
	*timeout_s = cmcld_watchdog_timeout(*timeout_s, lease_ns, error);
	return *timeout_s ? 0 : -EINVAL;
}

int cmcld_config_load(const struct cmcld_config_places *places,
		      struct cmcld_config *config, char error[CMCLD_CONFIG_TEXT_MAX])
{
	int err;

	memset(config, 0, sizeof(*config));
	config->conf = cmcld_pages_map(sizeof(struct conf));
	if (!config->conf) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "out of memory");
		return -ENOMEM;
	}
	err = options_load(places->options ? places->options : CMCLD_OPTIONS_FILE,
			   &config->options, error);
	config->path = places->conf ? places->conf : CONF_BINARY_PATH;
	config->key_path = places->key ? places->key : BASE_KEY_FILE;
	if (!err)
		err = conf_load(config->path, false, config->conf, error);
	if (!err)
		err = watchdog_check(config, error);
	if (!err)
		err = self_find(config, places->node, error);
	if (!err)
		err = base_key_read_pair(config->key_path, &config->key, &config->other_key,
					 error, CMCLD_CONFIG_TEXT_MAX);
	if (err)
		cmcld_config_free(config);
	return err;
}

void cmcld_config_free(struct cmcld_config *config)
{
	base_key_wipe(&config->key, sizeof(config->key));
	base_key_wipe(&config->other_key, sizeof(config->other_key));
	cmcld_pages_unmap(config->conf, sizeof(struct conf));
	cmcld_pages_unmap(config->fresh, sizeof(struct conf));
	cmcld_pages_unmap(config->retired, sizeof(struct conf));
	cmcld_pages_unmap(config->spare, sizeof(struct conf));
	config->conf = NULL;
	config->fresh = NULL;
	config->retired = NULL;
	config->spare = NULL;
	config->self = NULL;
}

/* Keeps the bytes from @start to @unused, and frees those from there to @end. */
static int range_fit(void *start, void *unused, void *end)
{
	cmcld_pages_release(unused, (size_t)((char *)end - (char *)unused));
	return cmcld_pages_populate(start, (size_t)((char *)unused - (char *)start));
}

#define END_OF(array)	((char *)(array) + sizeof(array))

int cmcld_config_fit(struct conf *conf)
{
#define LIST_FIT(name, most) \
	if (range_fit(conf->lists.name, conf->lists.name + conf->lists_used.name, \
		      END_OF(conf->lists.name))) \
		return -ENOMEM;
	CONF_LISTS_EACH(LIST_FIT)
	return range_fit(conf, conf->package + conf->package_count, END_OF(conf->package)) ?:
	       range_fit(END_OF(conf->package), conf->item + conf->item_used, END_OF(conf->item)) ?:
	       range_fit(END_OF(conf->item), conf->pool + conf->pool_used, END_OF(conf->pool)) ?:
	       cmcld_tables_fit(conf);
}

/* ---- a newer configuration ---- */

static const char *staged_path(const struct cmcld_config *config, char path[BASE_PATH_MAX])
{
	base_str_print(path, BASE_PATH_MAX, "%s.staged", config->path);
	return path;
}

bool cmcld_config_staged(const struct cmcld_config *config)
{
	char path[BASE_PATH_MAX];

	return !access(staged_path(config, path), F_OK) || errno != ENOENT;
}

bool cmcld_config_current(const struct cmcld_config *config)
{
	struct conf_binary_head head;
	const char *reason;
	char *data;
	ssize_t size = base_file_read(config->path, CONF_BINARY_MAX, &data);
	int err;

	if (size < 0)
		return false;
	err = conf_binary_head(&head, data, (size_t)size, &reason);
	free(data);
	return !err && head.generation == config->conf->cluster.generation;
}

bool cmcld_config_overtaken(const struct cmcld_config *config)
{
	char error[CMCLD_CONFIG_TEXT_MAX];
	struct base_key key[2];
	bool same = !base_key_read_pair(config->key_path, &key[0], &key[1], error, sizeof(error)) &&
		    base_key_same(&key[0], &config->key) &&
		    base_key_same(&key[1], &config->other_key);

	base_key_wipe(key, sizeof(key));
	/* In this order: a commit installs the file before it removes the staged one. */
	return !same || cmcld_config_staged(config) || !cmcld_config_current(config);
}

static const char *refusal(const struct cmcld_config *config)
{
	if (!conf_node_by_name(config->fresh, config->self->name))
		return "this node is not in it";
	return conf_step_refusal(config->conf, config->fresh);
}

int cmcld_config_fresh(struct cmcld_config *config, bool staged,
		       char error[CMCLD_CONFIG_TEXT_MAX])
{
	char path[BASE_PATH_MAX];
	const char *what;
	int err;

	if (config->fresh) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "another configuration is being loaded; try again");
		return -EAGAIN;
	}
	config->fresh = config->spare ?: cmcld_pages_map(sizeof(struct conf));
	config->spare = NULL;
	if (!config->fresh) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "out of memory");
		return -ENOMEM;
	}
	err = conf_load(staged ? staged_path(config, path) : config->path, staged, config->fresh,
			error);
	what = err ? NULL : refusal(config);
	if (what) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX,
			       "a running cmcld cannot load this configuration: %s", what);
		err = -EINVAL;
	}
	if (!err && cmcld_config_fit(config->fresh)) {
		base_str_print(error, CMCLD_CONFIG_TEXT_MAX, "out of memory");
		err = -ENOMEM;
	}
	if (err)
		cmcld_config_settle(config, false);
	return err;
}

void cmcld_config_settle(struct cmcld_config *config, bool taken)
{
	if (taken) {
		u16 id = config->self->id;

		config->spare = config->retired;
		config->retired = config->conf;
		config->conf = config->fresh;
		config->self = conf_node_by_id(config->conf, id);
	} else {
		config->spare = config->fresh;
	}
	config->fresh = NULL;
}
