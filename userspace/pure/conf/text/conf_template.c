// SPDX-License-Identifier: GPL-2.0-or-later
/* A keyword belongs to the section whose prefix it has, else to the base: none is missed. */
#include "conf_attribute.h"
#include <conf/base/conf_pool.h>
#include <conf/conf_report.h>
#include <conf/conf_storage_kind.h>
#include <conf/conf_template.h>
#include <conf/keyword/conf_meaning.h>
#include <conf/keyword/conf_store.h>

#define VALUE_COLUMN	32
#define COUNT(table)	(sizeof(table) / sizeof((table)[0]))

static const struct {
	const char *name;
	const char *description;
	const char *prefix[6];
} sections[] = {
	{ "sg/dependency", "Packages that this one needs, excludes or prefers",
	  { "dependency_", "start_after", "prefer_" } },
	{ "sg/weight", "What the package takes of a node's capacities",
	  { "weight_" } },
	{ "sg/generic_resource", "Resources whose state other programs report",
	  { "generic_resource_", "resource_" } },
	{ "sg/monitor_subnet", "Subnets whose loss moves the package",
	  { "monitored_subnet" } },
	{ "sg/external_pre", "Scripts that run before storage is activated",
	  { "external_pre_" } },
	{ "sg/volume_group", "Volume groups and disks",
	  { "vg", "pv", "concurrent_vg", "deactivation_", "kill_" } },
	{ "sg/tape", "Tape drives",
	  { "tape_" } },
	{ "sg/filesystem", "File systems",
	  { "fs_", "concurrent_fsck", "concurrent_mount" } },
	{ "sg/package_ip", "Relocatable addresses",
	  { "ip_", "address_" } },
	{ "sg/external", "Scripts that run before the services start",
	  { "external_script" } },
	{ "sg/service", "Services: a command, a unit or an OCF agent each",
	  { "service_", "ocf_" } },
	{ "sg/acp", "Users who may administer the package",
	  { "user_" } },
	{ "sg/pev", "Variables for scripts and services",
	  { "pev_" } },
	{ "sg/pr_cntl", "No keywords: disks are reserved without it",
	  { NULL } },
};

#define BASE	COUNT(sections)

static const struct {
	const char *name;
	const char *description;
	enum conf_package_type type;
	bool all;
} bases[] = {
	{ "sg/failover", "A package that runs on one node at a time", CONF_FAILOVER, false },
	{ "sg/multi_node", "A package that runs on several nodes", CONF_MULTI_NODE, false },
	{ "sg/system_multi_node", "A package that runs on every node", CONF_SYSTEM_MULTI_NODE,
	  false },
	{ "sg/all", "sg/failover with every built-in module", CONF_FAILOVER, true },
	{ "sg/default", "The same as sg/all", CONF_FAILOVER, true },
	{ "sg/multi_node_all", "sg/multi_node with the built-in modules", CONF_MULTI_NODE, true },
};

const char *conf_template_builtin(u32 index, const char **description)
{
	if (index < COUNT(bases)) {
		*description = bases[index].description;
		return bases[index].name;
	}
	index -= COUNT(bases);
	if (index >= COUNT(sections))
		return NULL;
	*description = sections[index].description;
	return sections[index].name;
}

bool conf_template_choose(struct conf_template *template, const char *name)
{
	for (u32 i = 0; i < COUNT(bases); i++) {
		if (strcmp(name, bases[i].name))
			continue;
		if (bases[i].type != CONF_FAILOVER)
			template->type = bases[i].type;
		if (bases[i].all)
			template->sections = UINT32_MAX;
		return true;
	}
	for (u32 i = 0; i < COUNT(sections); i++) {
		if (strcmp(name, sections[i].name))
			continue;
		template->sections |= 1U << i;
		return true;
	}
	return false;
}

bool conf_template_name_good(const char *name)
{
	struct conf_value value = { 0 };
	const char *hint;

	return *name && !conf_value_read(conf_keyword_by_tag(CONF_TAG_PACKAGE), name, strlen(name),
					 &value, &hint);
}

static u32 section_of(const struct conf_keyword *keyword)
{
	if (conf_storage_find(k, k->flags & CONF_STORAGE_LAYER &&
			      (k->tag == keyword->tag || (k->scope && k->scope == keyword->scope))))
		keyword = conf_keyword_by_tag(CONF_TAG_VG);
	for (u32 i = 0; i < COUNT(sections); i++)
		for (const char *const *prefix = sections[i].prefix; *prefix; prefix++)
			if (!strncasecmp(keyword->name, *prefix, strlen(*prefix)))
				return i;
	return BASE;
}

/* ---- lines ---- */

static void comment(struct conf_out *out, const char *text)
{
	conf_fill(out, "# ", text);
}

static void explain(struct conf_out *out, const struct conf_keyword *keyword, bool repeat)
{
	char text[1024];
	struct conf_out words = conf_out_start(text, sizeof(text));

	conf_value_allowed(keyword, &words);
	if (repeat)
		conf_out_text(&words, "; may be repeated");
	comment(out, text);
}

/* The keyword is @head and @tail. */
static void line(struct conf_out *out, const char *head, const char *tail, const char *value)
{
	size_t start = out->used;

	conf_out_text(out, head);
	conf_out_text(out, tail);
	if (*value) {
		do {
			conf_out_text(out, " ");
		} while (out->used - start < VALUE_COLUMN && !out->cut);
		conf_out_quoted(out, value, strlen(value), false);
	}
	conf_out_text(out, "\n");
}

/* ---- built-in modules ---- */

static bool is_offered(const struct conf_template *template, const struct conf_keyword *keyword)
{
	switch (keyword->tag) {
	case CONF_TAG_RUN_SCRIPT:
	case CONF_TAG_HALT_SCRIPT:
	case CONF_TAG_MODULE:
		return false;
	case CONF_TAG_FAILOVER:
	case CONF_TAG_FAILBACK:
	case CONF_TAG_PRIORITY:
	case CONF_TAG_PREFER_WITH:
	case CONF_TAG_PREFER_AWAY:
		return template->type == CONF_FAILOVER;
	default:
		return !(keyword->flags & CONF_HIDDEN);
	}
}

static void keyword_print(const struct conf_template *template, const struct conf *empty,
			  const struct conf_keyword *keyword, struct conf_out *out)
{
	char usual[CONF_NAME_MAX + 1];
	struct conf_out value = conf_out_start(usual, sizeof(usual));
	bool set = keyword->tag == CONF_TAG_PACKAGE || keyword->tag == CONF_TAG_TYPE ||
		   keyword->tag == CONF_TAG_PKG_NODE ||
		   (keyword->tag == CONF_TAG_NODE_FAIL_FAST && empty->package->node_fail_fast);

	if (!template->terse) {
		conf_out_text(out, "\n");
		conf_comment_print(keyword, out);
	}
	conf_usual_print(keyword, empty, &value);
	line(out, set ? "" : "#", conf_keyword_shown(keyword),
	     keyword->tag == CONF_TAG_PKG_NODE ? "*" : usual);
}

static void section_print(const struct conf_template *template, const struct conf *empty,
			  u32 section, struct conf_out *out)
{
	size_t count;
	const struct conf_keyword *table = conf_keywords(CONF_FILE_PACKAGE, &count);
	bool headed = section == BASE;

	for (size_t i = 0; i < count; i++) {
		if (section_of(&table[i]) != section || !is_offered(template, &table[i]))
			continue;
		if (!headed)
			line(out, "\n## ", sections[section].description, "");
		headed = true;
		keyword_print(template, empty, &table[i], out);
	}
}

/* ---- user modules ---- */

static void attribute_print(const struct conf_template *template, u8 index,
			    const struct conf_attribute *own, struct conf_out *out)
{
	const struct conf_template_value *value = template->values[index];
	const char *module = template->module_name[index];
	bool given = false;
	const char *names[CONF_CHOICES_MAX + 1];
	struct conf_keyword keyword = conf_attribute_keyword(own, names);
	char head[CONF_MODULE_NAME_MAX + 3];

	if (!template->terse) {
		conf_out_text(out, "\n");
		comment(out, own->description);
		explain(out, &keyword, own->repeat);
	}
	CONF_SAY(head, module, "/");
	for (; value && value->name; value++) {
		if (strcmp(value->name, own->name))
			continue;
		line(out, head, own->name, value->text);
		given = true;
	}
	if (given)
		return;
	CONF_SAY(head, own->required ? "" : "#", module, "/");
	line(out, head, own->name, own->usual);
}

/* Names of services are unique in a cluster: PACKAGE_MODULE, cut to what is allowed. */
static void monitor_print(const struct conf_template *template, u8 index, struct conf_out *out)
{
	const char *last = template->module_name[index];
	char name[CONF_NAME_MAX + 1];

	while (last[strcspn(last, "/")])
		last += strcspn(last, "/") + 1;
	CONF_SAY(name, template->name ? template->name : "service", "_", last);
	conf_out_text(out, "\n");
	line(out, "", "service_name", name);
	line(out, "", "service_cmd", template->module[index]->monitor);
}

static void module_print(const struct conf_template *template, u8 index, struct conf_out *out)
{
	const struct conf_module *module = template->module[index];
	const char *name = template->module_name[index];

	line(out, "\n## ", module->description[0] ? module->description : name, "");
	line(out, "", "module_name", name);
	for (u8 i = 0; i < module->count; i++)
		if (module->attribute[i].type != CONF_ATTRIBUTE_UNUSED)
			attribute_print(template, index, &module->attribute[i], out);
	if (module->monitor[0])
		monitor_print(template, index, out);
}

int conf_template_print(const struct conf_template *template, struct conf *scratch,
			char *buf, size_t size)
{
	struct conf_out out = conf_out_start(buf, size);
	struct conf_package *package = scratch->package;

	conf_init(scratch);
	conf_package_init(scratch, package);
	CONF_SAY(package->name, template->name ? template->name : "");
	package->type = template->type;
	package->node_fail_fast = template->type == CONF_SYSTEM_MULTI_NODE;
	if (template->base) {
		comment(&out, "Remove the # before the keywords that you need; a value beside one "
			"is its default. See also \"man tocsin-package\". Then run tocsin check "
			"and tocsin apply with this file.");
		section_print(template, scratch, BASE, &out);
	}
	for (u32 i = 0; i < COUNT(sections); i++)
		if (template->sections >> i & 1)
			section_print(template, scratch, i, &out);
	for (u8 i = 0; i < template->module_count; i++)
		module_print(template, i, &out);
	return out.cut ? -ENOSPC : (int)out.used;
}
