// SPDX-License-Identifier: GPL-2.0-or-later
/* The lines of a service, and which of them need or exclude each other. */
#include <conf/conf_report.h>
#include <conf/keyword/conf_service_value.h>

struct check {
	const struct conf *conf;
	const struct conf_package *package;
	struct conf_report *report;
	u8 service;
};

const struct conf_item *conf_service_next(const struct conf *conf,
					  const struct conf_package *package, u8 service,
					  const struct conf_item *item, const char *keyword)
{
	while ((item = conf_item_next(conf, package, item, NULL)))
		if (item->service == service + 1 &&
		    (!keyword || !strcmp(conf_item_keyword(item), keyword)))
			break;
	return item;
}

const char *conf_service_param(const struct conf *conf, const struct conf_package *package,
			       u8 service, const char *name)
{
	const struct conf_item *item = NULL;
	size_t length = strlen(name);

	while ((item = conf_service_next(conf, package, service, item, "ocf_param"))) {
		const char *text = conf_text(conf, item->value);

		if (!strncmp(text, name, length) && text[length] == '=')
			return text + length + 1;
	}
	return "";
}

bool conf_service_is_scripted(const struct conf *conf, const struct conf_package *package,
			      u8 service)
{
	return !package->service[service].cmd &&
	       !conf_service_next(conf, package, service, NULL, "service_unit") &&
	       !conf_service_next(conf, package, service, NULL, "ocf_agent");
}

static const struct conf_item *next(const struct check *check, const struct conf_item *item,
				    const char *keyword)
{
	return conf_service_next(check->conf, check->package, check->service, item, keyword);
}

/* An error about @item, or with NULL about the service. */
static void refuse(const struct check *check, const struct conf_item *item, const char *why,
		   const char *remedy)
{
	const struct conf_service *service = &check->package->service[check->service];
	struct conf_error error = conf_error_start(CONF_ERROR, item ? item->place : service->place);

	CONF_SAY(error.what, item ? conf_item_keyword(item) : "service_name");
	if (!item)
		CONF_SAY(error.found, "\"", service->name, "\"");
	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(check->report, &error);
}

static void check_param(const struct check *check, const struct conf_item *own)
{
	const char *text = conf_text(check->conf, own->value), *equal = strchr(text, '=');
	const struct conf_item *item = own;

	while (equal && (item = next(check, item, NULL))) {
		if (item->tag != own->tag ||
		    strncmp(conf_text(check->conf, item->value), text, (size_t)(equal - text) + 1))
			continue;
		refuse(check, item, "the service has this parameter already",
		       "remove one of the lines");
		return;
	}
}

static void check_service(const struct check *check)
{
	bool command = check->package->service[check->service].cmd;
	bool unit = next(check, NULL, "service_unit"), agent = next(check, NULL, "ocf_agent");
	bool probe = next(check, NULL, "service_probe");
	const struct conf_item *item = NULL;

	if (command + unit + agent > 1)
		refuse(check, NULL, "allowed: one of service_cmd, service_unit and ocf_agent",
		       "give each a service_name of its own");
	if (!command && !unit && !agent && !check->package->run_script)
		refuse(check, NULL, "it has no service_cmd",
		       "add a line service_cmd, service_unit or ocf_agent");
	while ((item = next(check, item, NULL))) {
		const char *keyword = conf_item_keyword(item);

		if (!agent && !strncmp(keyword, "ocf_", strlen("ocf_")))
			refuse(check, item, "the service has no ocf_agent",
			       "add one, or remove the line");
		else if (!probe && !strncmp(keyword, "service_probe", strlen("service_probe")))
			refuse(check, item, "the service has no service_probe",
			       "add one, or remove the line");
		else if (!unit && item->tag == CONF_TAG_CRASH_TIMEOUT)
			refuse(check, item, "the service has no service_unit", "remove the line");
		else if (item->tag == CONF_TAG_OCF_PARAM)
			check_param(check, item);
	}
}

void conf_check_services(const struct conf *conf, const struct conf_package *package,
			 struct conf_report *report)
{
	struct check check = { conf, package, report, 0 };

	if (package->unread & CONF_UNREAD_CONTENT)
		return;
	for (; check.service < package->service_count; check.service++)
		check_service(&check);
}
