// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmlvmd_drbd.h"
#include "cmlvmd_layer.h"

#include <conf/conf_item.h>
#include <installed/installed_conf.h>

#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>

static const struct conf_node *find(const struct conf *conf, const char *name)
{
	for (unsigned int i = 0; i < conf->cluster.node_count; i++)
		if (!strcmp(conf->cluster.node[i].name, name))
			return &conf->cluster.node[i];
	return NULL;
}

static int take(const struct lvmd *daemon, const struct conf *conf, struct lvmd_node *node,
		char text[LVMD_TEXT_MAX])
{
	const struct conf_node *self = find(conf, daemon->options.node);

	if (!self) {
		base_str_print(text, LVMD_TEXT_MAX, "%s is not a node of cluster %s; see tocsin "
			       "status", daemon->options.node, conf->cluster.name);
		return -ENOENT;
	}
	*node = (struct lvmd_node){
		.cluster_id = conf->cluster.id,
		.key = scsi_guard_key(conf->cluster.id, self->id),
		.reserves = !conf->cluster.forced_pr_disable,
	};
	memcpy(node->name, self->name, sizeof(node->name));
	base_str_print(node->tag, sizeof(node->tag), LVM_CLUSTER_TAG "%016llx",
		       (unsigned long long)conf->cluster.id);
	return 0;
}

/* Return: 0: the caller frees @conf; else @text has the reason. */
static int conf_load(const char *path, struct conf **conf, char text[LVMD_TEXT_MAX])
{
	const char *reason;
	int err = installed_conf_load(path, conf, &reason);

	if (err)
		base_str_print(text, LVMD_TEXT_MAX, "%s: %s; copy the file from another node",
			       path, reason);
	return err;
}

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* Of the configuration that was last read; under @lock. */
static json_t *drbd_resources, *others;

static void drbd_take(const struct conf *conf, const char *node)
{
	json_decref(drbd_resources);
	drbd_resources = json_array();
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		const char *resource = conf_drbd_resource(conf, package);

		for (u16 k = 0; resource && k < package->node_count; k++)
			if (!strcmp(package->node[k].name, node))
				json_array_append_new(drbd_resources, utf8_string(resource));
	}
}

static void other_add(json_t *list, const char *name, const char *self)
{
	if (strcmp(name, self))
		json_array_append_new(list, utf8_string(name));
}

static void others_take(const struct conf *conf, const char *self)
{
	json_t *list = json_array();

	json_decref(others);
	others = utf8_pack("{s:o}", "", list);
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		other_add(list, conf->cluster.node[i].name, self);
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];

		if (!conf_storage_has(conf, package, CONF_STORAGE_RESERVED))
			continue;
		list = json_array();
		for (u16 k = 0; k < package->node_count; k++)
			other_add(list, package->node[k].name, self);
		utf8_object_set_new(others, package->name, list);
	}
}

static int read_file(const struct lvmd *daemon, const char *path, struct lvmd_node *node,
		     char text[LVMD_TEXT_MAX])
{
	struct conf *conf;
	int err = conf_load(path, &conf, text);

	if (err)
		return err;
	err = take(daemon, conf, node, text);
	drbd_take(conf, daemon->options.node);
	others_take(conf, daemon->options.node);
	free(conf);
	return err;
}

/* A new configuration is a new file. */
int lvmd_node_read(const struct lvmd *daemon, struct lvmd_node *node,
		   char text[LVMD_TEXT_MAX])
{
	static struct lvmd_node last;
	static struct stat of;
	char path[BASE_PATH_MAX];
	struct stat now;
	int err = 0;

	base_str_print(path, sizeof(path), "%s/cmclconfig", daemon->options.etc);
	if (stat(path, &now)) {
		base_str_print(text, LVMD_TEXT_MAX, "this node is not in a cluster: %s: %s; tocsin "
			       "deploy creates one", path, strerror(errno));
		return -ENOENT;
	}
	pthread_mutex_lock(&lock);
	if (!last.key || now.st_ino != of.st_ino || now.st_size != of.st_size ||
	    memcmp(&now.st_mtim, &of.st_mtim, sizeof(now.st_mtim))) {
		last.key = 0;
		err = read_file(daemon, path, &last, text);
		of = now;
	}
	*node = last;
	pthread_mutex_unlock(&lock);
	return err;
}

json_t *lvmd_drbd_configured(const struct lvmd *daemon)
{
	char text[LVMD_TEXT_MAX];
	struct lvmd_node node;
	json_t *names;

	if (lvmd_node_read(daemon, &node, text))
		return json_array();
	pthread_mutex_lock(&lock);
	names = json_deep_copy(drbd_resources);
	pthread_mutex_unlock(&lock);
	return names;
}

json_t *lvmd_node_others(const struct lvmd *daemon)
{
	char text[LVMD_TEXT_MAX];
	struct lvmd_node node;
	json_t *lists;

	if (lvmd_node_read(daemon, &node, text))
		return NULL;
	pthread_mutex_lock(&lock);
	lists = json_incref(others);
	pthread_mutex_unlock(&lock);
	return lists;
}

static json_t *definition_of(const struct conf *conf, const struct conf_package *package,
			     const struct conf_item *item, const struct conf_storage_kind *kind)
{
	json_t *definition = utf8_pack("{s:[]}", "sources");

	while ((item = conf_item_next(conf, package, item, NULL)) &&
	       conf_item_role(item) == CONF_ITEM_OF_STEP) {
		json_t *value = utf8_string(conf_text(conf, item->value));

		if (conf_storage_above(item) == kind)
			json_array_append_new(json_object_get(definition, "sources"), value);
		else
			json_object_set_new(definition, "key_file", value);
	}
	return definition;
}

json_t *lvmd_layer_configured(const struct lvmd *daemon, const struct conf_storage_kind *kind,
			      const char *device)
{
	char path[BASE_PATH_MAX], text[LVMD_TEXT_MAX];
	const char *value = device + strlen(kind->prefix ?: "");
	json_t *definition = NULL;
	struct conf *conf;

	base_str_print(path, sizeof(path), "%s/cmclconfig", daemon->options.etc);
	if (conf_load(path, &conf, text))
		return NULL;
	for (u16 i = 0; i < conf->package_count; i++) {
		const struct conf_package *package = &conf->package[i];
		const struct conf_item *item = NULL;

		while (!definition && (item = conf_item_next(conf, package, item, kind->keyword)))
			if (!strcmp(conf_text(conf, item->value), value))
				definition = definition_of(conf, package, item, kind);
	}
	free(conf);
	return definition;
}
