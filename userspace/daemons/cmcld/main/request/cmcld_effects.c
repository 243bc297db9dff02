// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_effects.h"

#include <pkg/pkg_cause.h>
#include <string.h>

#include <base/base.h>

#include "cmcld_why.h"

/* More than so many are counted only. */
#define NAMED_MAX	4
#define WHY_TEXT	CMCLD_WHY_MAX

static const char *node_name(const struct conf *conf, u16 id)
{
	const struct conf_node *node = id ? conf_node_by_id(conf, id) : NULL;

	return node ? node->name : NULL;
}

static const char *place_text(enum pkg_result result)
{
	switch (result) {
	case PKG_E_NODE_DOWN:
		return "is not up in the cluster";
	case PKG_E_SWITCHING:
		return "is disabled for it";
	case PKG_E_STANDBY:
		return "would be in standby";
	default:
		return "cannot take it";
	}
}

static bool has_own_words(enum pkg_result result)
{
	return result >= PKG_E_DEPENDENCY && result != PKG_E_STANDBY;
}

/* Why no node has it then: "n1 is leaving the cluster; n3 is disabled for it". */
static void nowhere_print(char text[WHY_TEXT], const struct conf *conf,
			  struct pkg_preview_room *room, u16 index, u16 instance)
{
	char more[CMCLD_WHY_MAX];
	const struct conf_package *package = &conf->package[index];
	struct pkg_status status;
	size_t used = 0;
	u16 i;

	pkg_preview_status(room, index, instance, &status);
	if ((!status.auto_run && status.status != PKG_STATUS_START_WAIT) || status.maintenance) {
		base_str_print(text, WHY_TEXT, "it does not fail over: %s", status.auto_run ?
			       "it is in maintenance mode" : "its AUTO_RUN is disabled");
		return;
	}
	if (has_own_words(status.waits.result) || (instance && status.waits.result)) {
		cmcld_why_obstacle(conf, index, &status.waits, text);
		return;
	}
	text[0] = '\0';
	for (i = 0; i < package->node_count && i < NAMED_MAX; i++) {
		u16 id = package->node[i].id;
		struct pkg_obstacle found = pkg_preview_obstacle(room, index, id);
		bool others = has_own_words(found.result);

		cmcld_why_obstacle(conf, index, &found, more);
		if (found.result == PKG_E_NODE_UNABLE)
			base_str_print(text + used, WHY_TEXT - used, "%s%s", used ? "; " : "",
				       more);
		else
			base_str_print(text + used, WHY_TEXT - used, "%s%s%s %s", used ? "; " : "",
				       node_name(conf, id), others ? ":" : "",
				       others ? more : place_text(found.result));
		used = strlen(text);
	}
}

static void effect_print(char text[CMCLD_EFFECTS_TEXT], const struct pkg_effect *effect,
			 const char *name, const char *from, const char *to, const char *why)
{
	const char *verb = "change", *node = to ? to : from;

	switch (effect->type) {
	case PKG_EFFECT_START:
		verb = "start on ";
		break;
	case PKG_EFFECT_RESTART:
		verb = "be halted and started again on ";
		break;
	case PKG_EFFECT_HALT:
		verb = "be halted on ";
		break;
	case PKG_EFFECT_MOVE:
		base_str_print(text, CMCLD_EFFECTS_TEXT, "%s would move from %s to %s", name,
			       from, to);
		return;
	case PKG_EFFECT_ENABLE:
		verb = to ? "be allowed to run on " : "be enabled";
		break;
	case PKG_EFFECT_DISABLE:
		verb = from ? "no longer be allowed to run on " : "be disabled";
		break;
	case PKG_EFFECT_MAINTENANCE_ON:
		verb = "no longer be watched, started or moved by the cluster";
		break;
	case PKG_EFFECT_MAINTENANCE_OFF:
		verb = "leave maintenance mode";
		break;
	case PKG_EFFECT_STAYS_DOWN:
		base_str_print(text, CMCLD_EFFECTS_TEXT, "%s would %s: %s", name,
			       from ? "go down and stay down" : "stay down", why);
		return;
	case PKG_EFFECTS:
		break;
	}
	base_str_print(text, CMCLD_EFFECTS_TEXT, "%s would %s%s", name, verb, node ? node : "");
}

static json_t *effect_json(const struct conf *conf, struct pkg_preview_room *room,
			   const struct pkg_effect *effect)
{
	const char *name = conf->package[effect->package].name;
	const char *from = node_name(conf, effect->from), *to = node_name(conf, effect->to);
	char text[CMCLD_EFFECTS_TEXT], why[WHY_TEXT], fault[WHY_TEXT], subject[WHY_TEXT];
	bool down = effect->type == PKG_EFFECT_STAYS_DOWN, named = down && effect->instance;
	struct pkg_status status;

	pkg_preview_status(room, effect->package, effect->instance, &status);
	if (down)
		nowhere_print(why, conf, room, effect->package, effect->instance);
	else
		base_str_print(why, sizeof(why), "%s", effect->why == PKG_WHY_ADDED ?
			       "package added" : pkg_reason_name(effect->why));
	base_str_print(subject, sizeof(subject), "%s%s%s", name, named ? " on " : "",
		       named ? node_name(conf, effect->instance) : "");
	effect_print(text, effect, subject, from, to, why);
	/* A package that was not asked for names the one that takes it along. */
	if (from && effect->why == status.why && cmcld_why_cause(conf, &status)) {
		size_t used = strlen(text);

		/* The words are those of its halt, not of the run that would follow. */
		status.state = PKG_HALTING;
		cmcld_why_fault(conf, effect->package, &status, fault);
		base_str_print(text + used, sizeof(text) - used, " (%s)", fault);
	}
	return utf8_pack("{s:s, s:s, s:s?, s:s?, s:s, s:s}", "package", name, "action",
			 pkg_effect_name(effect->type), "from", from, "to", to, "why", why,
			 "text", text);
}

json_t *cmcld_effects_json(const struct conf *conf, struct pkg_preview_room *room,
			   const struct pkg_preview *preview)
{
	json_t *effects = json_array();
	u16 i;

	for (i = 0; i < preview->count; i++)
		if (preview->effect[i].package < conf->package_count)
			json_array_append_new(effects,
					      effect_json(conf, room, &preview->effect[i]));
	return effects;
}

void cmcld_effects_print(char text[CMCLD_EFFECTS_TEXT], const char *first, const json_t *effects)
{
	size_t i, count = json_array_size(effects), used;

	base_str_print(text, CMCLD_EFFECTS_TEXT, "%s", first);
	for (i = 0; i < count; i++) {
		const char *one = json_string_value(json_object_get(json_array_get(effects, i),
								    "text"));

		used = strlen(text);
		if (i == NAMED_MAX || used + strlen(one) + 40 > CMCLD_EFFECTS_TEXT) {
			base_str_print(text + used, CMCLD_EFFECTS_TEXT - used, "%sand %zu more "
				       "changes", used ? "; " : "", count - i);
			return;
		}
		base_str_print(text + used, CMCLD_EFFECTS_TEXT - used, "%s%s", used ? "; " : "",
			       one);
	}
	if (!*text)
		base_str_print(text, CMCLD_EFFECTS_TEXT, "nothing would change");
}
