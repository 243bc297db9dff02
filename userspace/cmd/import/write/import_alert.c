// SPDX-License-Identifier: GPL-2.0-or-later
/* The recipients of Pacemaker's alert_smtp.sh become ALERT_MAIL_ID. */
#include "import_alert.h"
#include "import_fail.h"
#include "import_pass.h"
#include "import_report.h"
#include "import_setting.h"
#include "import_text.h"

#include <alert/alert.h>

/* The agent puts the value into a header To, which may have several addresses. */
static void recipient_write(struct import *im, struct import_file *file, struct element *origin,
			    const char *value, struct entry *entry)
{
	char *rest = arena_print(im->arena, "%s", value), *word;

	while ((word = strsep(&rest, ",")) && import_spend(im, 1)) {
		word = base_str_trim(word);
		if (origin->refused || !alert_is_address(word))
			import_say(im, entry, NOT_POSSIBLE, "%s", origin->refused ?:
				   "a recipient is no plain mail address; add ALERT_MAIL_ID");
		else
			import_line(im, file, origin, "ALERT_MAIL_ID", "%s", word);
	}
	import_say(im, entry, CARRIED, "ALERT_MAIL_ID; the mails have Tocsin's sender and text, "
		   "and tell all outages and problems");
}

static bool is_enabled(struct import *im, const struct element *element)
{
	struct setting *meta = NULL;

	import_settings_add(im, &meta, element, "meta_attributes");
	return !value_false(import_setting(meta, "enabled"));
}

static void alert_write(struct import *im, struct import_file *file, struct element *alert,
			struct entry *entry)
{
	if (!value_among(basename(element_text(alert, "path")),
			 "alert_smtp.sh alert_smtp.sh.sample")) {
		import_say(im, entry, NOT_POSSIBLE, "Pacemaker's alert agents expect its "
			   "variables; see ALERT_COMMAND and ALERT_MAIL_ID");
		return;
	}
	if (!element_child(alert, "recipient"))
		recipient_write(im, file, alert, "root", entry);
	each_child(alert, at)
		if (element_is(at, "recipient") && is_enabled(im, at))
			recipient_write(im, file, at, element_text(at, "value"), entry);
}

void import_alerts_write(struct import *im, struct import_file *file)
{
	each_child(element_child(im->configuration, "alerts"), at) {
		struct entry *entry = import_entry(im, at, "%s %s", at->name,
						   element_text(at, "id"));

		if (is_enabled(im, at))
			alert_write(im, file, at, entry);
		import_say(im, entry, NOT_NEEDED, "it is off");
	}
}
