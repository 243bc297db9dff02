// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_account.h"
#include "cmservice_bus.h"
#include "ocf.h"

#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>

/* A number means the same on all nodes. */
static bool is_name(const char *text)
{
	return text[strspn(text, "0123456789")] && !strchr(text, '\n');
}

static void group_print(const char *name)
{
	const struct group *group = getgrnam(name);

	if (is_name(name))
		printf("account %lld group %s\n", group ? group->gr_gid : -1LL, name);
}

static void user_print(const char *name)
{
	const struct passwd *user = getpwnam(name);
	const struct group *group = user ? getgrgid(user->pw_gid) : NULL;

	if (is_name(name))
		printf("account %lld user %s\n", user ? user->pw_uid : -1LL, name);
	if (group)
		printf("account %u group %s\n", group->gr_gid, group->gr_name);
}

void service_unit_accounts_print(const struct service *service, const char *unit)
{
	if (!service->tells_accounts || !unit_is(unit, ".service") ||
	    !strcmp(service_bus_property(unit, "DynamicUser"), "yes"))
		return;
	user_print(service_bus_property(unit, "User"));
	group_print(service_bus_property(unit, "Group"));
	fflush(stdout);
}

/* OCF has no type for accounts. Other names, such as monitor_user, mean a database's accounts. */
void service_agent_accounts_print(const struct service *service, const char *xml)
{
	static const char users[] = " user pgdba system_user tomcat_user jboss_user named_user ";
	struct ocf_description description;
	struct ocf_parameter parameter;
	char word[sizeof(RESKEY) + sizeof(parameter.name)];

	while (service->tells_accounts && xml && ocf_parameter_next(&xml, &parameter)) {
		bool is_group = !strcmp(parameter.name, "group");

		base_str_print(word, sizeof(word), " %s ", parameter.name);
		if (!is_group && !strstr(users, word))
			continue;
		ocf_description_read(xml, &description);
		base_str_print(word, sizeof(word), RESKEY "%s", parameter.name);
		(is_group ? group_print : user_print)(getenv(word) ?: description.preset);
	}
	fflush(stdout);
}
