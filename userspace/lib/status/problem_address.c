// SPDX-License-Identifier: GPL-2.0-or-later
#include "problem_address.h"

void problem_find_addresses(const struct problem_search *search, const json_t *package,
			    const char *node)
{
	const json_t *addresses = json_object_get(package, "addresses"), *item;
	const char *name = base_json_text(package, "name");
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
	}
}
