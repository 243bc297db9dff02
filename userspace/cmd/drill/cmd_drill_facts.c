// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_facts.h"

#include <assist/assist.h>
#include <conf/conf_address.h>
#include <conf/conf_agent.h>
#include <conf/conf_dirs.h>
#include <conf/conf_item.h>
#include <conf/conf_service.h>
#include <stdlib.h>

#define SCRIPT		CONF_DIR_LIBEXEC "/drill-node"
#define SCRIPT_S	180
#define START_S		10

static void service_add(const struct conf *conf, const struct conf_package *package, u8 index,
			json_t *facts)
{
	const struct conf_item *unit =
		conf_service_next(conf, package, index, NULL, "service_unit");
	const struct conf_item *agent = conf_service_next(conf, package, index, NULL, "ocf_agent");
	const char *engine = agent ? conf_agent_find(conf_text(conf, agent->value)).engine : NULL;
	const char *container = conf_service_param(conf, package, index, "name");
	const char *name = package->service[index].name;
	char text[DRILL_TEXT_MAX];

	base_str_print(text, sizeof(text), "%s/%s", package->name, name);
	drill_fact_add(facts, "service", text, "");
	if (unit)
		drill_fact_add(facts, "unit", conf_text(conf, unit->value), "");
	if (agent && !strcmp(conf_text(conf, agent->value), CONF_GUEST_AGENT))
		drill_fact_add(facts, "guest", conf_service_param(conf, package, index, "domain"),
			       "");
	if (!engine)
		return;
	if (*conf_service_param(conf, package, index, "container"))
		container = conf_service_param(conf, package, index, "container");
	base_str_print(text, sizeof(text), "%s/%s", engine, *container ? container : name);
	drill_fact_add(facts, "container", text, "");
}

void drill_facts_configured(const struct drill *drill, json_t *facts, const char *name,
			    const char *service)
{
	const struct conf *conf = drill->remote.conf;
	const struct conf_package *package = conf_package_by_name(conf, name);
	const struct conf_item *item = NULL;
	char text[DRILL_TEXT_MAX];

	for (u8 i = 0; package && i < package->service_count; i++)
		if (!service || !strcmp(service, package->service[i].name))
			service_add(conf, package, i, facts);
	if (!package || service)
		return;
	drill_fact_add(facts, "package", name, "");
	for (u8 i = 0; i < package->address_count; i++) {
		conf_address_print(&package->address[i].address, text);
		drill_fact_add(facts, "address", text, "");
	}
	while ((item = conf_item_next(conf, package, item, "fs_directory")))
		drill_fact_add(facts, "directory", conf_text(conf, item->value), "");
	/* With "no" the administrator says that no client waits for UDP answers. */
	if (conf_item_next(conf, package, NULL, "ip_source"))
		drill_fact_add(facts, "source", name, "");
	while ((item = conf_item_next(conf, package, item, "vg")))
		drill_fact_add(facts, "vg", basename(conf_text(conf, item->value)), "");
	base_str_print(text, sizeof(text), ASSIST_LOG_DIR "/%s.log", name);
	drill_fact_add(facts, "log", package->script_log_file ?
		       conf_text(conf, package->script_log_file) : text, "");
}

json_t *drill_facts_all(const struct drill *drill)
{
	json_t *facts = json_deep_copy(drill->profile) ?: json_object(), *name;
	size_t at;

	json_array_foreach(drill->party, at, name)
		drill_facts_configured(drill, facts, json_string_value(name), NULL);
	return facts;
}

static json_t *words_of(const char *verb, json_t *facts)
{
	json_t *names, *words = utf8_pack("[s,s]", SCRIPT, verb);
	const char *kind;

	json_object_foreach(facts, kind, names)
		drill_each_fact(facts, kind, name)
			json_array_append_new(words, utf8_sprintf("%s:%s", kind, name));
	return words;
}

void drill_facts_send(struct drill *drill, const char *node, const char *verb, json_t *facts)
{
	json_t *word, *words = words_of(verb, facts);
	char id[REMOTE_ID_SIZE];
	size_t at;

	json_array_foreach(words, at, word)
		json_array_set_new(words, at, ipc_bytes_of_text(json_string_value(word)));
	remote_id(id);
	json_decref(remote_call(drill_node(drill, node), "start",
				utf8_pack("{s:s,s:o}", "id", id, "argv", words), START_S));
}

static int output_take(void *out, int fd, const char *data, size_t size)
{
	return fd != 1 || fwrite(data, 1, size, out) == size ? 0 : -ENOMEM;
}

int drill_facts_follow(struct remote_node *node, const char *verb, json_t *facts,
		       const struct remote_run *run)
{
	json_auto_t *words = words_of(verb, facts);
	char **argv = calloc(json_array_size(words) + 1, sizeof(*argv));
	int code;

	if (!argv)
		return -ENOMEM;
	for (size_t i = 0; i < json_array_size(words); i++)
		argv[i] = (char *)json_string_value(json_array_get(words, i));
	code = remote_run(node, &(struct remote_run){ argv, run->timeout_s, run->take, run->arg });
	free(argv);
	if (code > 0)
		base_str_print(node->error, sizeof(node->error), SCRIPT " exited with %d", code);
	return code;
}

json_t *drill_facts_ask(struct drill *drill, const char *name, const char *verb, json_t *facts)
{
	struct remote_node *node = drill_node(drill, name);
	json_t *answer = NULL;
	char *text = NULL;
	size_t size;
	FILE *out = node ? open_memstream(&text, &size) : NULL;
	int code;

	if (!out)
		return NULL;
	code = drill_facts_follow(node, verb, facts,
				  &(struct remote_run){ NULL, SCRIPT_S, output_take, out });
	if (!fclose(out) && !code)
		answer = drill_facts_parse(text);
	else
		base_str_print(drill->error, sizeof(drill->error), "node %s: %s", name,
			       node->error);
	free(text);
	return answer;
}
