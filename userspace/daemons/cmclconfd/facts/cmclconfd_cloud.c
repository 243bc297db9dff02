// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_cloud.h"
#include "cmclconfd.h"
#include "cmclconfd_read.h"

#include <fnmatch.h>
#include <stdlib.h>

#define PROGRAM_NS	(10 * BASE_NS_PER_S)
#define IFCFG		"/etc/sysconfig/network/ifcfg-"

/*
 * "Amazon EC2" is from systemd's virt.c, and the rest from cloud-init's ds-identify. Azure has
 * the vendor and the product of any guest of Hyper-V, so only its asset tag tells it.
 */
static const struct {
	const char *cloud;
	struct sign {
		const char *file, *pattern;
	} sign, also;
} clouds[] = {
	{ "azure", .sign = { "chassis_asset_tag", "7783-7084-3265-9085-8269-3286-77" } },
	{ "google", .sign = { "product_name", "Google Compute Engine" } },
	{ "google", .sign = { "product_serial", "GoogleCloud-*" } },
	{ "aws", .sign = { "sys_vendor", "Amazon EC2" } },
	{ "aws", { "product_serial", "[Ee][Cc]2*-*" }, { "product_uuid", "[Ee][Cc]2*" } },
};

static bool has_sign(const char *root, const struct sign *sign)
{
	char *text = clconfd_slurp("%s/sys/class/dmi/id/%s", root, sign->file);
	bool has = text && !fnmatch(sign->pattern, base_str_trim(text), 0);

	free(text);
	return has;
}

const char *clconfd_cloud(const char *root)
{
	for (size_t i = 0; i < sizeof(clouds) / sizeof(clouds[0]); i++)
		if (has_sign(root, &clouds[i].sign) &&
		    (!clouds[i].also.file || has_sign(root, &clouds[i].also)))
			return clouds[i].cloud;
	return "";
}

/* From version 1.3 on, SUSE's cloud-netconfig removes only the addresses that it has added. */
static bool netconfig_is_harmless(const char *package)
{
	const char *const argv[] = { "rpm", "-q", "--qf", "%{VERSION}\n", package, NULL };
	char said[CLCONFD_SAID_MAX];
	int code = clconfd_exec(argv, NULL, PROGRAM_NS, said);

	return code == 1 || (!code && strverscmp(said, "1.3") >= 0);
}

/* The interfaces from which cloud-netconfig removes the addresses of packages. */
static json_t *netconfig_interfaces(const char *root, const char *package)
{
	json_t *names = json_array();
	char pattern[BASE_PATH_MAX];
	glob_t found;

	base_str_print(pattern, sizeof(pattern), "%s" IFCFG "*", root);
	clconfd_find(&found, pattern);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i];
		char value[BASE_PATH_MAX] = "";

		clconfd_value_of(clconfd_slurp("%s", path), "CLOUD_NETCONFIG_MANAGE", value);
		if (!strncmp(value + strspn(value, "'\""), "yes", strlen("yes")))
			json_array_append_new(names, utf8_string(path + strlen(pattern) - 1));
	}
	globfree(&found);
	if (json_array_size(names) && netconfig_is_harmless(package))
		json_array_clear(names);
	return names;
}

static bool systemctl_says(const char *verb, const char *unit, const char *answer)
{
	const char *const argv[] = { "systemctl", verb, unit, NULL };
	char said[CLCONFD_SAID_MAX];

	return !clconfd_exec(argv, NULL, PROGRAM_NS, said) && !strcmp(said, answer);
}

/* A timer that was disabled without --now goes on until the next boot. */
static bool cloud_setup_runs(void)
{
	return systemctl_says("is-enabled", "nm-cloud-setup.timer", "enabled") ||
	       systemctl_says("is-enabled", "nm-cloud-setup.service", "enabled") ||
	       systemctl_says("is-active", "nm-cloud-setup.timer", "active");
}

json_t *clconfd_cloud_settings(const char *root, const char *cloud)
{
	if (!strcmp(cloud, "azure"))
		return utf8_pack("{s:o,s:o*}",
			"netconfig", netconfig_interfaces(root, "cloud-netconfig-azure"),
			"tcp_timestamps", clconfd_number_of(
				clconfd_slurp("%s/proc/sys/net/ipv4/tcp_timestamps", root)));
	if (!strcmp(cloud, "aws"))
		return utf8_pack("{s:o,s:b}",
			"netconfig", netconfig_interfaces(root, "cloud-netconfig-ec2"),
			"nm_cloud_setup", cloud_setup_runs());
	return json_object();
}
