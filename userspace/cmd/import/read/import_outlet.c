// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A FENCE_PARAM name that is repeated has one value for each outlet. No list such as plug=1,2 is
 * passed on, because some agents switch only its first outlet, and report success.
 */
#include "import_outlet.h"
#include "import_fail.h"
#include "import_setting.h"

#define OUTLETS_MAX	CONF_FENCE_PARAMS_MAX

/* The parameters of each call of the agent. @count may exceed OUTLETS_MAX by one. */
struct outlets {
	struct setting *parameter[OUTLETS_MAX + 1];
	unsigned int count;
};

/* Return: the plug of @device for that node, or NULL. @name: the parameter that has it */
static const char *plug_find(const struct device *device, unsigned int index, const char **name)
{
	*name = device->argument;
	if (value_among(*name, "plug port"))
		return device->plug[index];
	*name = import_setting(device->parameter, "plug") ? "plug" : "port";
	return import_setting(device->parameter, *name);
}

/* @name, @plug: as from plug_find(), but a single plug */
static void outlet_add(struct import *im, struct outlets *outlets, const struct device *device,
		       unsigned int index, const char *name, const char *plug)
{
	struct setting **list = &outlets->parameter[outlets->count++];

	each_setting(device->parameter, at)
		if (import_spend(im, 10))
			import_parameter_add(im, list, at->name,
					     strcmp(at->name, name) ? at->value : plug);
	if (device->argument)
		import_parameter_add(im, list, device->argument,
				     strcmp(device->argument, name) ? device->plug[index] : plug);
}

static void outlets_add(struct import *im, struct outlets *outlets, const struct device *device,
			unsigned int index)
{
	const char *separator = import_setting(device->parameter, "plug_separator") ?: ",";
	const char *name, *plugs = plug_find(device, index, &name);
	char *rest = arena_print(im->arena, "%s", plugs ?: ""), *plug;

	while (outlets->count <= OUTLETS_MAX && (plug = strsep(&rest, separator)))
		outlet_add(im, outlets, device, index, name, plug);
}

static bool has_names_of(struct import *im, const struct setting *list, const struct setting *other)
{
	each_setting(other, at)
		if (!import_spend(im, 10) || !import_setting(list, at->name))
			return false;
	return true;
}

/* Does a parameter of the first outlet have the same value for all? */
static bool is_common(const struct outlets *outlets, const struct setting *parameter)
{
	for (unsigned int i = 1; i < outlets->count; i++)
		if (strcmp(import_setting(outlets->parameter[i], parameter->name),
			   parameter->value))
			return false;
	return true;
}

/* The common parameters come first, and then the others, outlet by outlet. */
static void lines_add(struct import *im, const struct outlets *outlets, struct setting **lines)
{
	each_setting(outlets->parameter[0], at)
		if (is_common(outlets, at))
			import_parameter_add(im, lines, at->name, at->value);
	for (unsigned int i = 0; i < outlets->count; i++)
		each_setting(outlets->parameter[0], at)
			if (!is_common(outlets, at))
				import_parameter_add(im, lines, at->name, import_setting(
					outlets->parameter[i], at->name));
}

const char *import_outlets_join(struct import *im, struct device *const *devices,
				unsigned int count, unsigned int index, struct setting **lines)
{
	struct outlets outlets = { 0 };

	for (unsigned int i = 0; i < count; i++) {
		if (strcmp(devices[i]->agent, devices[0]->agent))
			return "the outlets of one device must have the same agent";
		outlets_add(im, &outlets, devices[i], index);
	}
	if (outlets.count > OUTLETS_MAX)
		return "it has too many outlets";
	for (unsigned int i = 1; i < outlets.count; i++)
		if (!has_names_of(im, outlets.parameter[i], outlets.parameter[0]) ||
		    !has_names_of(im, outlets.parameter[0], outlets.parameter[i]))
			return "the outlets of one device must have the same parameters, if with "
			       "other values; add those that one of them lacks to the CIB";
	lines_add(im, &outlets, lines);
	return NULL;
}
