// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_json_heartbeat.h"

#include "names.h"

/* Up to the last that ever happened: zeros behind it say nothing. */
static json_t *late_json(const struct nl_stats *stats)
{
	json_t *late = json_array();
	unsigned int i, count = stats->late_count;

	while (count && !stats->late[count - 1].count)
		count--;
	for (i = 0; i < count; i++) {
		json_t *below = stats->late[i].below_ns == ~0ULL ? json_null() :
				json_integer((json_int_t)stats->late[i].below_ns);

		json_array_append_new(late, utf8_pack("{s:o, s:I}", "below_ns", below,
						      "count", (json_int_t)stats->late[i].count));
	}
	return late;
}

json_t *cmcld_json_heartbeat(const struct nl_stats *stats, const struct conf *conf)
{
	json_t *refused = json_object();
	int drop;

	for (drop = CORE_DROP_NONE + 1; drop < CORE_DROP_COUNT; drop++)
		utf8_object_set_new(refused, core_drop_name((enum core_drop)drop),
				    json_integer((json_int_t)stats->dropped[drop]));
	return utf8_pack("{s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:o}",
			 "sent", (json_int_t)stats->sent,
			 "received", (json_int_t)stats->received,
			 "send_errors", (json_int_t)stats->send_errors,
			 "late_max_ns", (json_int_t)stats->late_max_ns,
			 "check_late_max_ns", (json_int_t)stats->check_late_max_ns,
			 "check_late_recent_ns", (json_int_t)stats->check_late_recent_ns,
			 "toc_margin_ns", (json_int_t)conf->cluster.toc_margin_ns,
			 "late", late_json(stats),
			 "refused", refused);
}
