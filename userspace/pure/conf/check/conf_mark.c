// SPDX-License-Identifier: GPL-2.0-or-later
/* A misspelt name after the keyword "secret" would leave the password visible. */
#include "conf_relation.h"

#include <conf/conf_item.h>
#include <conf/keyword/conf_placing.h>
#include <conf/keyword/conf_store.h>
#include <conf/text/conf_secret_record.h>

static int record_is_named(void *mark, const struct conf_keyword *keyword,
			   const struct conf_value *value)
{
	return conf_mark_names(mark, keyword, value);
}

void conf_relation_marks(const struct conf *conf, const struct conf_package *package,
			 struct conf_report *report)
{
	const struct conf_item *item = NULL;
	unsigned int count = 0;

	while ((item = conf_item_next(conf, package, item, "secret"))) {
		struct conf_error error = conf_placing_error(package, item->place, "secret");
		const char *mark = conf_text(conf, item->value);

		if (++count > CONF_SECRET_MARKS_MAX) {
			CONF_SAY(error.found, "too many of these lines");
			CONF_SAY(error.remedy, "put the secrets into a file that the application "
				 "reads");
			conf_report_add(report, &error);
			return;
		}
		if (conf_walk_package(conf, package, record_is_named, (void *)mark))
			continue;
		/* The value is not quoted, because it may be the password itself. */
		CONF_SAY(error.found, "a name that the package does not have");
		CONF_SAY(error.allowed, "allowed: the name of a pev_ variable, ocf_param or "
			 "attribute, or a keyword such as service_cmd");
		CONF_SAY(error.remedy, "correct the name, or remove this line");
		conf_report_add(report, &error);
	}
}
