// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a cmcld of the first release can run. Later ones read a staged configuration
 * themselves, so this list never grows.
 */
#include <conf/conf_service.h>
#include <conf/conf_step.h>

#include <conf/keyword/conf_store.h>

#define RELEASED_PACKAGES_MAX	300
#define RELEASED_SERVICES_MAX	900

static const struct {
	u16 first, last;
} released[] = {
	{ CONF_TAG_CLUSTER_NAME, CONF_TAG_QS_ADDR_ADDRESS },
	{ CONF_TAG_INTERVAL, CONF_TAG_MAX_PACKAGES },
	{ CONF_TAG_NODE, CONF_TAG_STATIONARY_IP },
	{ CONF_TAG_SUBNET, CONF_TAG_TARGET },
	{ CONF_TAG_PACKAGE, CONF_TAG_PEV },
	{ CONF_TAG_SERVICE, CONF_TAG_SERVICE_HALT },
};

struct search {
	const char *unknown;
	u32 services;
};

static bool is_known(struct search *search, u16 tag, u64 number)
{
	if (tag == CONF_TAG_EMAIL || tag == CONF_TAG_UNCONFINED)
		return true;
	if (tag == CONF_TAG_TYPE)
		return number == CONF_FAILOVER;
	if (tag == CONF_TAG_FAILOVER)
		return number <= CONF_MIN_PACKAGE_NODE;
	if (tag == CONF_TAG_MAX_PACKAGES)
		return number <= RELEASED_PACKAGES_MAX;
	if (tag == CONF_TAG_SERVICE)
		return ++search->services <= RELEASED_SERVICES_MAX;
	for (size_t i = 0; i < sizeof(released) / sizeof(released[0]); i++)
		if (tag >= released[i].first && tag <= released[i].last)
			return true;
	return false;
}

static int visit(void *arg, const struct conf_keyword *keyword, const struct conf_value *value)
{
	struct search *search = arg;

	if (!is_known(search, keyword->tag, value->number))
		search->unknown = keyword->name;
	return search->unknown != NULL;
}

const char *conf_release_unknown(const struct conf *conf)
{
	struct search search = { 0 };

	if (!conf_walk_cluster(conf, visit, &search))
		conf_walk_tapes(conf, visit, &search);
	for (u16 i = 0; i < conf->package_count && !search.unknown; i++) {
		const struct conf_package *package = &conf->package[i];

		conf_walk_package(conf, package, visit, &search);
		for (u8 s = 0; s < package->service_count; s++)
			if (conf_service_is_scripted(conf, package, s))
				return "service_name without service_cmd";
	}
	return search.unknown;
}
