// SPDX-License-Identifier: GPL-2.0-or-later
#include "conf_default_time.h"
#include <conf/conf_service.h>
#include <conf/conf_step.h>

#define S		CORE_NS_PER_S
#define SCRIPT_NS	(300 * S)
#define MOUNT_NS	(1800 * S)
#define UNMOUNT_NS	(120 * S)
#define RESTART_NS	(30 * S)
/* An agent may advise a longer stop than the default, and a failed one is repeated. */
#define STOPS		3

static u64 longer(u64 a, u64 b)
{
	return a > b ? a : b;
}

/* Return: 0 without @item. */
static u64 item_ns(const struct conf *conf, const struct conf_item *item)
{
	return item ? conf_item_value(conf, item).number : 0;
}

static u64 start_given_ns(const struct conf_subject *subject, u8 service)
{
	return item_ns(subject->conf, conf_service_next(subject->conf, subject->package, service,
							NULL, "service_start_timeout"));
}

/* A unit may ask for more time than the default of a service. */
static u64 unit_ns(const struct conf_subject *subject, u8 service)
{
	return conf_service_next(subject->conf, subject->package, service, NULL, "service_unit") ?
	       CONF_UNIT_ENDLESS_S * S : 0;
}

u64 conf_safety_timeout_ns(u64 member_timeout_ns)
{
	return longer(CORE_SAFETY_TIMEOUT_NS_DEFAULT, member_timeout_ns);
}

u64 conf_default_safety_ns(const struct conf_subject *subject)
{
	return conf_safety_timeout_ns(subject->conf->cluster.member_timeout_ns);
}

u64 conf_default_restart_ns(const struct conf_subject *subject)
{
	return longer(RESTART_NS, start_given_ns(subject, subject->service));
}

/*
 * Adds the time for the package's other steps to that of its services. The sum must not end a step
 * before the step's own limit does, so above the maximum there is no timeout. But scripts have no
 * limit of their own, and with one the maximum holds.
 */
static u64 whole_ns(const struct conf_subject *subject, u64 services_ns, u64 primary_ns,
		    u64 storage_ns)
{
	const u64 most_ns = CONF_SCRIPT_TIMEOUT_MAX_S * S;
	u64 sum_ns = CONF_SCRIPT_SPARE_S * S + services_ns;
	u32 scripts = !!subject->package->run_script;
	const struct conf_item *item = NULL;
	bool has_storage = false;

	while ((item = conf_item_next(subject->conf, subject->package, item, NULL))) {
		if (conf_item_is_script(item) || item->tag == CONF_TAG_MODULE)
			scripts++;
		else if (item->tag == CONF_TAG_PRIMARY_OF)
			sum_ns += primary_ns;
		else if (conf_item_role(item) == CONF_ITEM_STEP)
			has_storage = true;
	}
	sum_ns += scripts * SCRIPT_NS + (has_storage ? storage_ns : 0);
	if (sum_ns <= most_ns)
		return sum_ns;
	return scripts && services_ns < most_ns ? most_ns : CONF_NO_TIMEOUT;
}

u64 conf_default_run_ns(const struct conf_subject *subject)
{
	const u64 start_ns = CONF_SERVICE_START_S * S;
	u64 sum_ns = 0;

	for (u8 i = 0; i < subject->package->service_count; i++)
		sum_ns += longer(start_ns, start_given_ns(subject, i) ?: unit_ns(subject, i));
	return whole_ns(subject, sum_ns, start_ns, MOUNT_NS);
}

u64 conf_default_halt_ns(const struct conf_subject *subject)
{
	const struct conf_package *package = subject->package;
	const struct conf *conf = subject->conf;
	const u64 stops_ns = STOPS * CONF_SERVICE_STOP_S * S;
	u64 sum_ns = 0, storage_ns = UNMOUNT_NS;

	for (u8 i = 0; i < package->service_count; i++) {
		u64 given_ns = package->service[i].halt_timeout_ns;

		sum_ns += longer(stops_ns, given_ns ? STOPS * given_ns : unit_ns(subject, i));
	}
	storage_ns += item_ns(conf, conf_item_next(conf, package, NULL, "storage_halt_timeout"));
	storage_ns += item_ns(conf, conf_item_next(conf, package, NULL, "storage_check_timeout"));
	return whole_ns(subject, sum_ns, stops_ns, storage_ns);
}
