// SPDX-License-Identifier: GPL-2.0-or-later
/* Does this member have the daemons and subnets that the steps of a package need? */
#include "cmclconfd_verify.h"

#include <stdlib.h>
#include <assist/assist.h>
#include <conf/conf_address.h>
#include <ip/relocatable.h>
#include <unistd.h>

#define FOUND_NS	(100 * BASE_NS_PER_MS)

/* The last subnet in which this node had an address. */
struct found_subnet {
	struct conf_address network;
	u64 until_ns;
};

static void say(json_t *faults, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void say(json_t *faults, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	clconfd_fault_add(faults, "error", format, args);
	va_end(args);
}

/* @kinds: of storage that needs the daemon @name */
static void check_daemon(const struct clconfd *daemon, const struct assist_package *package,
			 const char *name, u16 kinds, json_t *faults)
{
	char path[BASE_PATH_MAX];
	bool needed = false;
	int fd;

	for (u16 at = 0; at < package->word_count; at++)
		needed |= assist_step_storage(package, at, kinds) != NULL;
	if (!needed)
		return;
	base_str_print(path, sizeof(path), "%s/%s.sock", daemon->options.run, name);
	fd = ipc_connect(path);
	if (fd >= 0)
		close(fd);
	else if (fd == -ENOENT || fd == -ECONNREFUSED)
		say(faults, "package %s: %s does not run; run systemctl start tocsin-%s",
		    package->name, name, name);
}

/* The list has the addresses of all packages, so a sweep does not read it again for each. */
static void check_address(const struct assist_package *package, const char *text, bool fresh,
			  json_t *faults)
{
	static thread_local struct found_subnet of_family[2];
	struct conf_address address, network;
	struct nl_route_address *all;
	struct found_subnet *found;
	int count;

	if (conf_address_parse(text, strlen(text), &address))
		return;
	network = conf_address_network(&address);
	found = &of_family[address.family == 6];
	if (!fresh && base_clock_ns() < found->until_ns &&
	    !memcmp(&found->network, &network, sizeof(network)))
		return;
	*found = (struct found_subnet){ };
	count = nl_route_addresses(&all);
	if (count < 0)
		return;
	if (relocatable_home(all, count, &address, 0))
		*found = (struct found_subnet){ network, base_clock_ns() + FOUND_NS };
	else
		say(faults, "package %s: ip_address %s: no interface of this node has an address "
		    "in its subnet (see ip address show)", package->name, text);
	free(all);
}

void clconfd_member(const struct clconfd *daemon, const struct assist_package *package,
		    unsigned int parts, json_t *faults)
{
	check_daemon(daemon, package, "cmlvmd", CONF_STORAGE_BLOCK, faults);
	check_daemon(daemon, package, "cmtaped", CONF_STORAGE_TAPE, faults);
	/* An external_pre_script may set up the interface. */
	for (u16 at = 0; at < package->word_count; at++)
		if (assist_step_value(package, at, "pre"))
			return;
	for (u16 at = 0; at < package->word_count; at++)
		if (assist_step_value(package, at, "address"))
			check_address(package, assist_step_value(package, at, "address"),
				      parts & CLCONFD_FRESH, faults);
}
