// SPDX-License-Identifier: GPL-2.0-or-later
#include "import_fence.h"
#include "import_device.h"
#include "import_report.h"
#include "import_text.h"

#define TIMEOUT_MIN_S	2
#define TIMEOUT_MAX_S	900
#define ACTIONS		"action option pcmk_reboot_action pcmk_off_action"

unsigned int import_fenced_count(const struct import *im)
{
	unsigned int count = 0;

	for (u16 i = 0; i < im->conf->cluster.node_count; i++)
		count += !!im->conf->cluster.node[i].fence_count;
	for (unsigned int i = 0; i < im->node_count; i++)
		count += !!im->node[i].device_count;
	return count;
}

/* property_judge() leaves these @names out. @line: what has become of them; NULL: nothing */
static void properties_judge(struct import *im, const char *names, const char *line,
			     const char *otherwise)
{
	each_setting(im->property, at)
		if (!at->ruled && value_among(at->name, names))
			import_say(im, import_entry(im, at->element, "property %s", at->name),
				   line ? CARRIED : NOT_NEEDED, "%s", line ?: otherwise);
}

bool import_fence_power_on_write(struct import *im, struct import_file *file)
{
	bool stays_off = false;

	each_device(im, at)
		stays_off |= at->used && at->stays_off;
	each_device(im, at)
		if (at->used && stays_off)
			import_note(im, at->resource->entry, "FENCE_POWER_ON no%s", at->stays_off ?
				    "" : " applies to it too, because another device has the "
				    "action off");
	if (stays_off)
		import_line(im, file, NULL, "FENCE_POWER_ON", "no");
	properties_judge(im, IMPORT_FENCING_ACTION, stays_off ? "FENCE_POWER_ON no" : NULL,
			 "no device that is carried over leaves its node off");
	return stays_off;
}

bool import_fence_timeout_write(struct import *im, struct import_file *file)
{
	const char *line = NULL;
	unsigned long long longest_s = TIMEOUT_MIN_S;
	bool set = false;

	each_device(im, at) {
		u64 own_s = at->timeout_ms ? (at->timeout_ms - 1) / 1000 + 1 :
			    im->conf->cluster.fencing.timeout_ns / BASE_NS_PER_S;

		if (!at->used)
			continue;
		if (own_s > TIMEOUT_MAX_S) {
			own_s = TIMEOUT_MAX_S;
			import_note(im, at->resource->entry, "its timeout is cut to %d s",
				    TIMEOUT_MAX_S);
		}
		set |= !!at->timeout_ms;
		longest_s = own_s > longest_s ? own_s : longest_s;
	}
	if (set) {
		import_line(im, file, NULL, "FENCE_TIMEOUT", "%llus", longest_s);
		line = arena_print(im->arena, "FENCE_TIMEOUT %llus, the longest of the devices; "
				   "one that does not answer delays a takeover as long", longest_s);
	}
	properties_judge(im, IMPORT_FENCING_TIMEOUT, line,
			 "no device that is carried over uses it");
	return set;
}

void import_fence_node_write(struct import *im, struct import_file *file, unsigned int node)
{
	for (unsigned int i = 0; i < im->node[node].device_count; i++) {
		const struct node_device *device = &im->node[node].device[i];

		import_line(im, file, device->origin, "  FENCE_AGENT", "%s", device->agent);
		each_setting(device->parameter, at)
			import_line(im, file, device->origin, "    FENCE_PARAM", "%s=%s", at->name,
				    at->value);
	}
}

static void parameter_judge(struct import *im, const struct device *device,
			    const struct setting *parameter)
{
	const char *name = parameter->name, *why = import_device_drops(parameter);
	struct entry *entry;

	if (!why || !strncmp(name, "pcmk_host_", strlen("pcmk_host_")))
		return;
	entry = import_entry(im, device->resource->element, "resource %s, parameter %s",
			     device->resource->id, name);
	if (value_among(name, IMPORT_DEVICE_TIMEOUTS) && device->timeout_ms)
		import_say(im, entry, CARRIED, "FENCE_TIMEOUT, the longest of the devices");
	else if (value_among(name, ACTIONS) && device->stays_off)
		import_say(im, entry, CARRIED, "FENCE_POWER_ON no");
	else if (value_among(name, ACTIONS))
		import_say(im, entry, NOT_NEEDED, "Tocsin switches a node off, and then on");
	else if (value_among(name, "delay pcmk_delay_base pcmk_delay_max"))
		import_say(im, entry, NOT_NEEDED, "%s, for as long as its partner needs by the "
			   "drill to switch it off", why);
	else if (value_among(name, "missing_as_off missing-as-off") && value_true(parameter->value))
		import_say(im, entry, LEFT_OUT, "%s", why);
	else
		import_say(im, entry, NOT_NEEDED, "%s", why);
}

void import_fence_parameters_judge(struct import *im)
{
	each_device(im, device)
		each_setting(device->used ? device->resource->parameter : NULL, at)
			parameter_judge(im, device, at);
}
