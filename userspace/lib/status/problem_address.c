// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_address.h"

#include <base/base.h>

static bool is_six(const json_t *address)
{
	return strchr(base_json_text(address, "address"), ':');
}

/* ip_source helps only the first address of each family. */
static bool is_first_of_family(const json_t *addresses, size_t index)
{
	for (size_t i = 0; i < index; i++)
		if (is_six(json_array_get(addresses, i)) ==
		    is_six(json_array_get(addresses, index)))
			return false;
	return true;
}

void problem_find_addresses(const struct problem_search *search, const json_t *package,
			    const char *node)
{
	const json_t *addresses = json_object_get(package, "addresses"), *item;
	const char *name = base_json_text(package, "name");
	char why[200];
	size_t at;

	json_array_foreach(addresses, at, item) {
		const char *address = base_json_text(item, "address");
		const char *id = base_json_is(item, "status", "conflict") ? "address_conflict" :
				 base_json_is(item, "status", "missing") ? "address_missing" :
				 base_json_flag(item, "closed_long") ? "address_closed" : NULL;

		if (id)
			problem_add(search, id, name, address, node, base_json_text(item, "why"));
		if (json_object_get(item, "source_error"))
			problem_add(search, "ip_source_failed", name, address, node,
				    base_json_text(item, "source_error"));
		if (!json_object_get(item, "udp_ports"))
			continue;
		base_str_print(why, sizeof(why), "it listens on all addresses, on UDP port %s",
			       base_json_text(item, "udp_ports"));
		problem_add(search, "udp_wrong_source", name, address, node, why,
			    .remedy = is_first_of_family(addresses, at) ? NULL :
				      "Bind the server to {part}. The keyword ip_source covers "
				      "only a package's first address of each family.");
	}
}
