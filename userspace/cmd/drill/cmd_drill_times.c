// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_drill_times.h"

#include <conf/conf_item.h>
#include <conf/conf_service.h>

/* Beyond the configured times, until the cluster must have noticed a fault. */
#define NOTICE_S	20

static unsigned int setting(const struct conf *conf, const struct conf_package *package, u8 index,
			    const char *keyword, unsigned int otherwise)
{
	const struct conf_item *item = conf_service_next(conf, package, index, NULL, keyword);

	return !item ? otherwise : conf_item_is_time(item) ? item->value / 1000 + 1 : item->value;
}

unsigned int drill_notice_s(const struct drill *drill)
{
	const struct conf *conf = drill->remote.conf;
	const struct conf_package *p =
		conf_package_by_name(conf, view_text(drill->step, "package"));
	unsigned int seconds = NOTICE_S;
	u8 i = 0;

	while (!view_is(drill->step, "service", p->service[i].name))
		i++;
	if (conf_service_next(conf, p, i, NULL, "ocf_agent"))
		seconds += setting(conf, p, i, "ocf_monitor_interval", CONF_OCF_INTERVAL_S) +
			   setting(conf, p, i, "ocf_monitor_timeout", CONF_OCF_TIMEOUT_S);
	if (conf_service_next(conf, p, i, NULL, "service_probe"))
		seconds +=
			(setting(conf, p, i, "service_probe_failures", CONF_PROBE_FAILURES) + 1) *
			(setting(conf, p, i, "service_probe_interval", CONF_PROBE_INTERVAL_S) +
			 setting(conf, p, i, "service_probe_timeout", CONF_PROBE_TIMEOUT_S));
	return seconds;
}

unsigned int drill_loss_s(const struct drill *drill)
{
	const struct conf_cluster *cluster = &drill->remote.conf->cluster;

	return NOTICE_S + (unsigned int)((cluster->safety_timeout_ns +
					  2 * cluster->member_timeout_ns) / BASE_NS_PER_S);
}

u64 drill_restart_ns(const struct drill *drill, const char *package)
{
	const struct conf *conf = drill->remote.conf;
	const struct conf_package *p = conf_package_by_name(conf, package);
	u64 sum_ns = 0;

	for (u8 i = 0; p && i < p->service_count; i++)
		sum_ns += p->service[i].halt_timeout_ns +
			  setting(conf, p, i, "service_start_timeout", 0) * BASE_NS_PER_S;
	return sum_ns;
}
