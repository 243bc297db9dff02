// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_hazard.h>
#include <conf/conf_print.h>

struct search {
	const char *owner;
	bool changed;
};

static void change_take(void *arg, const struct conf_change *change)
{
	struct search *search = arg;

	search->changed |= change->package || !strcmp(change->keyword, search->owner);
}

enum conf_severity conf_hazard_severity(const struct conf *conf, const struct conf *old,
					const char *owner)
{
	struct search search = { owner, !old };

	if (old && old != conf)
		conf_diff_file(old, conf, conf_package_by_name(conf, owner) ? owner : NULL,
			       change_take, &search);
	return search.changed ? CONF_ERROR : CONF_WARNING;
}
