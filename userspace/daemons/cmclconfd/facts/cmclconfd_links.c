// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_links.h"
#include "cmclconfd_read.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <base/child.h>

#define PRINT_NS	(10 * BASE_NS_PER_S)

/* @config: NetworkManager's; it is read when the first interface needs it */
struct survey {
	const char *root;
	bool asked;
	char *config;
};

static bool is_true(const char *word)
{
	return !strcasecmp(word, "yes") || !strcasecmp(word, "true") || !strcasecmp(word, "on") ||
	       !strcmp(word, "1");
}

/* netplan writes "critical: true" as CriticalConnection, the old name of the setting. */
static void keep_of(const char *file, char *keep, char *critical)
{
	clconfd_value_of(clconfd_slurp("%s", file), "KeepConfiguration", keep);
	clconfd_value_of(clconfd_slurp("%s", file), "CriticalConnection", critical);
}

/* A /32 is left out: its routes come with the lease, so a static address would cut the node off. */
static void lease_of(const char *file, const char *address_key, const char *mask_key, char *lease)
{
	char mask[BASE_PATH_MAX] = "";

	clconfd_value_of(clconfd_slurp("%s", file), mask_key, mask);
	if (strcmp(mask, "255.255.255.255"))
		clconfd_value_of(clconfd_slurp("%s", file), address_key, lease);
}

static void networkd(const char *root, json_t *link, json_int_t index)
{
	char file[BASE_PATH_MAX] = "", keep[BASE_PATH_MAX] = "", critical[BASE_PATH_MAX] = "";
	char lease[BASE_PATH_MAX] = "", path[BASE_PATH_MAX];
	glob_t found;

	clconfd_value_of(clconfd_slurp("%s/run/systemd/netif/links/%lld", root, index),
			 "NETWORK_FILE", file);
	if (!*file)
		return;
	base_str_print(path, sizeof(path), "%s%s", root, file);
	keep_of(path, keep, critical);
	base_str_print(path, sizeof(path), "%s/{usr/lib,run,etc}/systemd/network/%s.d/*.conf", root,
		       basename(file));
	clconfd_find(&found, path);
	for (size_t i = 0; i < found.gl_pathc; i++)
		keep_of(found.gl_pathv[i], keep, critical);
	globfree(&found);
	base_str_print(path, sizeof(path), "%s/run/systemd/netif/leases/%lld", root, index);
	lease_of(path, "ADDRESS", "NETMASK", lease);
	json_object_update_new(link, utf8_pack("{s:s, s:s, s:s}", "networkd", file, "keep",
					       *keep ? keep : is_true(critical) ? "yes" : "no",
					       "lease", lease));
}

/* A match by hardware address, type or driver is not examined: it gives @otherwise. */
static bool spec_matches(const char *spec, const char *interface, bool otherwise)
{
	static const char by_name[] = "interface-name:";

	if (strncmp(spec, by_name, strlen(by_name)))
		return strchr(spec, ':') ? otherwise :
		       !strcmp(spec, "*") || !strcmp(spec, interface);
	spec += strlen(by_name);
	return *spec == '=' ? !strcmp(spec + 1, interface) :
			      !fnmatch(spec + (*spec == '~'), interface, 0);
}

/* "Device List Format" of NetworkManager.conf(5) */
static bool list_matches(char *list, const char *interface, bool otherwise)
{
	static const char except[] = "except:";
	bool positive = false, negative = false, matches = false;
	char *spec;

	while ((spec = strsep(&list, ",;"))) {
		spec = base_str_trim(spec);
		if (!strncmp(spec, except, strlen(except))) {
			if (spec_matches(spec + strlen(except), interface, !otherwise))
				return false;
			negative = true;
		} else if (*spec) {
			positive = true;
			matches |= spec_matches(spec, interface, otherwise);
		}
	}
	return positive ? matches : negative;
}

/* Sections are printed in the order of their priority; the first that applies decides. */
bool clconfd_links_ignores_carrier(const char *config, const char *interface)
{
	char *text = strdup(config), *section, *next;
	bool ignores = false, decided = false;

	for (section = text; section && !decided; section = next) {
		char value[BASE_PATH_MAX] = "", list[BASE_PATH_MAX] = "*";

		next = strstr(section, "\n[");
		if (next)
			*next++ = '\0';
		clconfd_value_of(strdup(section), "ignore-carrier", value);
		clconfd_value_of(strdup(section), "match-device", list);
		if (!strncmp(section, "[main]", strlen("[main]"))) {
			ignores = list_matches(value, interface, true);
		} else if (!strncmp(section, "[device", strlen("[device")) && *value &&
			   list_matches(list, interface, is_true(value))) {
			ignores = is_true(value);
			decided = true;
		}
	}
	free(text);
	return ignores;
}

static const char *manager_config(struct survey *survey)
{
	static const char *const argv[] = { "NetworkManager", "--print-config", NULL };
	struct child_run run = {
		.what = argv[0], .timeout_ns = PRINT_NS, .output_max = CLCONFD_FILE_MAX,
	};

	if (survey->asked)
		return survey->config;
	survey->asked = true;
	if (child_exec(&run, argv, NULL))
		free(run.output);
	else
		survey->config = run.output;
	return survey->config;
}

/* Bonds and bridges ignore their carrier by default. */
static bool has_ports(const char *root, const char *name)
{
	char pattern[BASE_PATH_MAX];
	glob_t found;
	bool has;

	base_str_print(pattern, sizeof(pattern), "%s/sys/class/net/%s/{bonding,bridge}", root,
		       name);
	clconfd_find(&found, pattern);
	has = found.gl_pathc;
	globfree(&found);
	return has;
}

static void network_manager(struct survey *survey, json_t *link, const char *name, json_int_t index)
{
	char managed[BASE_PATH_MAX] = "", external[BASE_PATH_MAX] = "", uuid[BASE_PATH_MAX] = "";
	char lease[BASE_PATH_MAX] = "", state[BASE_PATH_MAX];
	const char *root = survey->root;

	base_str_print(state, sizeof(state), "%s/run/NetworkManager/devices/%lld", root, index);
	clconfd_value_of(clconfd_slurp("%s", state), "managed", managed);
	/* It leaves alone what another program has configured. */
	clconfd_value_of(clconfd_slurp("%s/run/NetworkManager/system-connections/%s.nmconnection",
				       root, name), "external", external);
	if (!is_true(managed) || is_true(external))
		return;
	clconfd_value_of(clconfd_slurp("%s", state), "connection-uuid", uuid);
	lease_of(state, "dhcp4.ip_address", "dhcp4.subnet_mask", lease);
	json_object_update_new(link, utf8_pack("{s:s, s:s, s:b}", "network_manager", uuid,
			       "lease", lease, "needs_carrier",
			       !has_ports(root, name) && manager_config(survey) &&
			       !clconfd_links_ignores_carrier(survey->config, name)));
}

json_t *clconfd_links(const char *root)
{
	struct survey survey = { .root = root };
	char pattern[BASE_PATH_MAX];
	json_t *all = json_object();
	glob_t found;

	base_str_print(pattern, sizeof(pattern), "%s/sys/class/net/*", root);
	clconfd_find(&found, pattern);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i];
		json_t *index = clconfd_number_of(clconfd_slurp("%s/ifindex", path));
		json_t *link = json_object();

		json_object_set_new(link, "mtu", clconfd_number_of(clconfd_slurp("%s/mtu", path)));
		networkd(root, link, json_integer_value(index));
		network_manager(&survey, link, basename(path), json_integer_value(index));
		utf8_object_set_new(all, basename(path), link);
		json_decref(index);
	}
	globfree(&found);
	free(survey.config);
	return all;
}
