/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lines of a package file that cmsrvassistd acts upon: struct conf_item. */
#ifndef TOCSIN_CONF_ITEM_H
#define TOCSIN_CONF_ITEM_H

#include "conf.h"

/* Defaults of storage_check_interval and storage_check_timeout. */
#define CONF_STORAGE_INTERVAL_NS	(5 * CORE_NS_PER_S)
#define CONF_STORAGE_TIMEOUT_NS		(60 * CORE_NS_PER_S)

/* What a line belongs to. */
enum conf_item_role {
	CONF_ITEM_STEP,		/* it is a step of a start or a halt by itself */
	CONF_ITEM_OF_STEP,	/* the step before it */
	CONF_ITEM_OF_PACKAGE,
	CONF_ITEM_OF_CMCLD,	/* cmsrvassistd does not get it */
	CONF_ITEM_OF_SERVICE,	/* see conf_service.h */
	CONF_ITEM_OF_SUBNET,	/* ip_subnet_node: not for cmsrvassistd */
};

/* The first item of a package after @item, or of all when that is NULL; @keyword: the
 * first with this name, NULL: with any. Return: NULL: there is none. */
const struct conf_item *conf_item_next(const struct conf *conf,
				       const struct conf_package *package,
				       const struct conf_item *item, const char *keyword);
/* May it attach storage that the storage monitor does not know? */
bool conf_item_hides_storage(const struct conf *conf, const struct conf_package *package);
/* May its commands or modules start work outside their cgroups? */
bool conf_item_escapes(const struct conf *conf, const struct conf_package *package);
/* Does it have a script or a command, and no run_script? Then the keyword unconfined applies. */
bool conf_confine_applies(const struct conf *conf, const struct conf_package *package);
enum conf_item_role conf_item_role(const struct conf_item *item);
/* Its keyword; what cmsrvassistd calls it; is it the path of a script? */
const char *conf_item_keyword(const struct conf_item *item);
const char *conf_item_step(const struct conf_item *item);
bool conf_item_is_script(const struct conf_item *item);
/* Is its value a time, in milliseconds? */
bool conf_item_is_time(const struct conf_item *item);

/* Is @device a volume of @group: /dev/<group>/<volume>, or its name in /dev/mapper? */
bool conf_device_is_of_group(const char *device, const char *group);

#define CONF_ITEM_NUMBER_MAX	24
/* The value as it stands in a file; @number: room for one that is no text. */
const char *conf_item_text(const struct conf *conf, const struct conf_item *item,
			   char number[CONF_ITEM_NUMBER_MAX]);

#endif
