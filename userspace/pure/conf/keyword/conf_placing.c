// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads and stores the values of dependencies, preferences, weights, capacities and sites. */
#include "conf_placing.h"

static_assert(CONF_LABEL_SIZE == CONF_NAME_MAX + 1, "labels are names");

const char *const conf_type_names[] = { "failover", "multi_node", "system_multi_node", NULL };
const char *const conf_failover_names[] = {
	"configured_node", "min_package_node", "site_preferred", "site_preferred_manual", NULL
};
const char *const conf_location_names[] = {
	"same_node", "any_node", "different_node", "all_nodes", NULL
};

int conf_amount_read(const char *text, size_t length, u64 *amount)
{
	u64 unit = CONF_AMOUNT_ONE;
	bool point = false;

	*amount = 0;
	for (size_t i = 0; i < length; i++) {
		if (text[i] == '.' && !point) {
			point = true;
			continue;
		}
		if (text[i] < '0' || text[i] > '9' || unit == 1 || *amount > CONF_AMOUNT_MAX)
			return -EINVAL;
		if (point)
			unit /= 10;
		else
			*amount *= 10;
		*amount += unit * (u64)(text[i] - '0');
	}
	return length > (point ? 1U : 0U) ? 0 : -EINVAL;
}

void conf_amount_print(struct conf_out *out, u64 amount)
{
	conf_out_u64(out, amount / CONF_AMOUNT_ONE);
	amount %= CONF_AMOUNT_ONE;
	if (amount)
		conf_out_text(out, ".");
	while (amount) {
		conf_out_u64(out, amount * 10 / CONF_AMOUNT_ONE);
		amount = amount * 10 % CONF_AMOUNT_ONE;
	}
}

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

bool conf_condition_read(const char *text, size_t length, char name[CONF_LABEL_SIZE], bool *down)
{
	size_t at = 0;

	while (at < length && text[at] != '=' && !is_blank(text[at]))
		at++;
	if (!at || at > CONF_NAME_MAX)
		return false;
	memcpy(name, text, at);
	name[at] = '\0';
	while (at < length && is_blank(text[at]))
		at++;
	if (at == length || text[at++] != '=')
		return false;
	while (at < length && is_blank(text[at]))
		at++;
	*down = length - at == 4 && !strncasecmp(text + at, "DOWN", 4);
	return *down || (length - at == 2 && !strncasecmp(text + at, "UP", 2));
}

static int add_amount(struct conf_amounts *list, const char *name, struct conf_place place,
		      void **open)
{
	struct conf_amount *amount;

	for (u8 i = 0; i < list->count; i++)
		if (!strcmp(list->entry[i].name, name))
			return -EEXIST;
	if (list->count == CONF_CAPACITIES_MAX)
		return -ENOSPC;
	amount = &list->entry[list->count++];
	*amount = (struct conf_amount){ .value = CONF_NO_AMOUNT, .place = place };
	memcpy(amount->name, name, CONF_LABEL_SIZE);
	*open = amount;
	return 0;
}

static int add_dependency(struct conf *conf, struct conf_package_placement *own, const char *name,
			  struct conf_place place, void **open)
{
	struct conf_dependency *dependency;

	for (u8 i = 0; i < own->dependency_count; i++)
		if (!strcmp(own->dependency[i].name, name))
			return -EEXIST;
	if (own->dependency_count == CONF_DEPENDENCIES_MAX)
		return -ENOSPC;
	dependency = &own->dependency[own->dependency_count++];
	conf->lists_used.placement.dependency++;
	*dependency = (struct conf_dependency){ .place = place };
	memcpy(dependency->name, name, CONF_LABEL_SIZE);
	*open = dependency;
	return 0;
}

static int add_after(struct conf *conf, struct conf_package_placement *own, const char *name,
		     struct conf_place place)
{
	struct conf_after *after;

	for (u8 i = 0; i < own->after_count; i++)
		if (!strcmp(own->after[i].name, name))
			return -EEXIST;
	if (own->after_count == CONF_AFTER_MAX)
		return -ENOSPC;
	after = &own->after[own->after_count++];
	conf->lists_used.placement.after++;
	*after = (struct conf_after){ .place = place };
	memcpy(after->name, name, CONF_LABEL_SIZE);
	return 0;
}

static int add_preference(struct conf *conf, struct conf_package_placement *own, const char *name,
			  bool away, struct conf_place place)
{
	struct conf_preference *preference;

	for (u8 i = 0; i < own->preference_count; i++)
		if (!strcmp(own->preference[i].name, name))
			return -EEXIST;
	if (own->preference_count == CONF_PREFERENCES_MAX)
		return -ENOSPC;
	preference = &own->preference[own->preference_count++];
	conf->lists_used.placement.preference++;
	*preference = (struct conf_preference){ .away = away, .place = place };
	memcpy(preference->name, name, CONF_LABEL_SIZE);
	return 0;
}

static int add_site(struct conf_cluster_placement *own, const char *name)
{
	for (u8 i = 0; i < own->site_count; i++)
		if (!strcmp(own->site[i], name))
			return -EEXIST;
	if (own->site_count == CONF_SITES_MAX)
		return -ENOSPC;
	memcpy(own->site[own->site_count++], name, CONF_LABEL_SIZE);
	return 0;
}

int conf_placing_add(struct conf_cursor *cursor, const struct conf_keyword *keyword,
		     const struct conf_value *value, struct conf_place place)
{
	struct conf_cluster_placement *cluster = &cursor->conf->cluster.placement;
	struct conf_package *package = cursor->at[CONF_SCOPE_PACKAGE];
	struct conf_node *node = cursor->at[CONF_SCOPE_NODE];
	void **open = cursor->at + conf_store_opens(keyword);
	char name[CONF_LABEL_SIZE] = "";

	core_assert(value->length < sizeof(name));
	memcpy(name, value->text, value->length);
	switch (keyword->tag) {
	case CONF_TAG_SITE_NAME:
		return add_site(cluster, name);
	case CONF_TAG_CAPACITY:
		return add_amount(&node->placement.capacities, name, place, open);
	case CONF_TAG_DEFAULT_WEIGHT:
		return add_amount(&cluster->defaults, name, place, open);
	case CONF_TAG_WEIGHT:
		return add_amount(&package->placement.weights, name, place, open);
	case CONF_TAG_START_AFTER:
		return add_after(cursor->conf, &package->placement, name, place);
	case CONF_TAG_PREFER_WITH:
	case CONF_TAG_PREFER_AWAY:
		return add_preference(cursor->conf, &package->placement, name,
				      keyword->tag == CONF_TAG_PREFER_AWAY, place);
	default:
		return add_dependency(cursor->conf, &package->placement, name, place, open);
	}
}

struct conf_error conf_placing_error(const struct conf_package *package, struct conf_place place,
				     const char *keyword)
{
	struct conf_error error = conf_error_start(CONF_ERROR, place);

	if (place.line || !package)
		CONF_SAY(error.what, keyword);
	else
		CONF_SAY(error.what, "package ", package->name, ": ", keyword);
	return error;
}
