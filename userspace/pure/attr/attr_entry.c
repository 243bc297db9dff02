// SPDX-License-Identifier: GPL-2.0-or-later
/* The texts of an attribute, and looking one up. */
#include "attr_private.h"

const char *attr_name(const struct attr_entry *entry)
{
	return entry->text + strlen(entry->text) + 1;
}

const char *attr_value(const struct attr_entry *entry)
{
	return attr_name(entry) + strlen(attr_name(entry)) + 1;
}

const char *attr_name_after(const struct attr_entry *entry, const char *prefix)
{
	return strncmp(attr_name(entry), prefix, strlen(prefix)) ? NULL :
	       attr_name(entry) + strlen(prefix);
}

bool attr_entry_valid(const struct attr_entry *entry)
{
	u16 ends = 0;

	for (size_t i = 0; i < sizeof(entry->text); i++) {
		u8 c = (u8)entry->text[i];

		if (c && (ends >= 3 || c < ' ' || c == 0x7f))
			return false;
		ends += !c;
	}
	return ends >= 3 && entry->node <= CORE_NODE_ID_MAX;
}

int attr_entry_fill(struct attr_entry *entry, const char *scope, const char *name,
		    const char *value)
{
	size_t name_at = strlen(scope) + 1, value_at = name_at + strlen(name) + 1;

	if (value_at + strlen(value) >= sizeof(entry->text))
		return -E2BIG;
	memset(entry->text, 0, sizeof(entry->text));
	memcpy(entry->text, scope, name_at);
	memcpy(entry->text + name_at, name, value_at - name_at);
	memcpy(entry->text + value_at, value, strlen(value));
	return *scope && *name && attr_entry_valid(entry) ? 0 : -EINVAL;
}

static bool is_named(const struct attr_entry *entry, const char *scope, u16 node, const char *name)
{
	return entry->node == node && !strcmp(attr_scope(entry), scope) &&
	       !strcmp(attr_name(entry), name) && *attr_value(entry);
}

u16 attr_find(const struct attr *attr, const struct attr_entry *entry)
{
	u16 n = 0;

	while (n < ATTR_SLOTS &&
	       (attr->slot[n].entry.durable != entry->durable ||
		!is_named(&attr->slot[n].entry, attr_scope(entry), entry->node, attr_name(entry))))
		n++;
	return n;
}

const struct attr_entry *attr_at(const struct attr *attr, u16 slot)
{
	const struct attr_entry *entry = &attr->slot[slot].entry;

	return attr->open && *attr_value(entry) ? entry : NULL;
}

const char *attr_get(const struct attr *attr, const char *scope, u16 node, const char *name)
{
	const char *value = "";

	for (u16 n = 0; n < ATTR_SLOTS && attr->open; n++) {
		const struct attr_entry *entry = &attr->slot[n].entry;

		if (!is_named(entry, scope, node, name))
			continue;
		value = attr_value(entry);
		if (!entry->durable)
			break;
	}
	return value;
}
