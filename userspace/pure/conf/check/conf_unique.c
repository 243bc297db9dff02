// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What only one may have in a cluster: addresses, names of services and packages,
 * priorities.  Numbers of all holders are sorted, so that those with the same thing
 * stand side by side, the first holder in front.
 */
#include "conf_relation.h"
#include <conf/conf_address.h>
#include <conf/conf_storage_kind.h>

#define NODE_ADDRESSES	(CONF_NODES_MAX * CONF_INTERFACES_MAX * CONF_ADDRESSES_MAX)
#define HOLDERS_MAX	(2 * CONF_ITEMS_MAX)

static_assert(CONF_PACKAGES_MAX * CONF_SERVICES_MAX <= HOLDERS_MAX, "room for services");
static_assert(NODE_ADDRESSES + CONF_ALL_ADDRESSES_MAX <= HOLDERS_MAX, "room for addresses");

/* <0, 0, >0: what holder @a has comes before, is the same, comes after that of @b. */
typedef int (*compare_t)(const struct conf *conf, u32 a, u32 b);

struct holders {
	const struct conf *conf;
	struct conf_report *report;
	compare_t compare;
	u32 count;
	u32 number[HOLDERS_MAX];
};

static void add(struct holders *holders, size_t number)
{
	/* conf_check_packages() refuses a configuration with more. */
	if (holders->count < HOLDERS_MAX)
		holders->number[holders->count++] = (u32)number;
}

static bool is_before(const struct holders *holders, u32 a, u32 b)
{
	int order = holders->compare(holders->conf, a, b);

	return order ? order < 0 : a < b;
}

/* Heap sort: needs no memory, and no input makes it slow. */
static void sink(struct holders *holders, size_t at, size_t count)
{
	u32 *number = holders->number;

	for (size_t child = 2 * at + 1; child < count; child = 2 * at + 1) {
		u32 kept = number[at];

		if (child + 1 < count && is_before(holders, number[child], number[child + 1]))
			child++;
		if (!is_before(holders, kept, number[child]))
			return;
		number[at] = number[child];
		number[child] = kept;
		at = child;
	}
}

static void sort(struct holders *holders)
{
	for (size_t i = holders->count / 2; i--; )
		sink(holders, i, holders->count);
	for (size_t i = holders->count; i-- > 1; ) {
		u32 last = holders->number[0];

		holders->number[0] = holders->number[i];
		holders->number[i] = last;
		sink(holders, 0, i);
	}
}

/* Call @say for each holder of something that another one has, too. */
static void find_same(struct holders *holders,
		      void (*say)(const struct holders *holders, u32 first, u32 own))
{
	u32 first = 0;

	sort(holders);
	for (u32 i = 1; i < holders->count; i++) {
		if (holders->compare(holders->conf, holders->number[first], holders->number[i]))
			first = i;
		else
			say(holders, holders->number[first], holders->number[i]);
	}
}

/* A package that is not from a file of this run has no place: name it. */
static struct conf_error start(const struct conf_package *package, struct conf_place place,
			       const char *what)
{
	struct conf_error error = conf_error_start(CONF_ERROR, place);

	if (place.line)
		CONF_SAY(error.what, what);
	else
		CONF_SAY(error.what, "package ", package->name, ": ", what);
	return error;
}

/* ---- addresses: first those of the nodes, then those of the packages ---- */

static const struct conf_node *node_of(const struct conf *conf, u32 number)
{
	return &conf->cluster.node[number / (CONF_INTERFACES_MAX * CONF_ADDRESSES_MAX)];
}

static const struct conf_interface_address *node_address(const struct conf *conf, u32 number)
{
	u32 interface = number / CONF_ADDRESSES_MAX % CONF_INTERFACES_MAX;

	return &node_of(conf, number)->interface[interface].address[number % CONF_ADDRESSES_MAX];
}

static const struct conf_package *package_of(const struct conf *conf, u32 number)
{
	return &conf->package[(number - NODE_ADDRESSES) / CONF_PKG_ADDRESSES_MAX];
}

static const struct conf_package_address *package_address(const struct conf *conf, u32 number)
{
	return &package_of(conf, number)->address[(number - NODE_ADDRESSES) %
						  CONF_PKG_ADDRESSES_MAX];
}

static const struct conf_address *address_of(const struct conf *conf, u32 number)
{
	return number < NODE_ADDRESSES ? &node_address(conf, number)->address :
	       &package_address(conf, number)->address;
}

static int compare_addresses(const struct conf *conf, u32 a, u32 b)
{
	const struct conf_address *one = address_of(conf, a);
	const struct conf_address *two = address_of(conf, b);

	if (one->family != two->family)
		return one->family < two->family ? -1 : 1;
	return memcmp(one->byte, two->byte, one->family == 6 ? 16 : 4);
}

static void say_node_address(const struct holders *holders, u32 first, u32 own)
{
	const struct conf_interface_address *address = node_address(holders->conf, own);
	struct conf_error error = conf_error_start(CONF_ERROR, address->place);
	struct conf_out found = conf_out_start(error.found, sizeof(error.found));

	CONF_SAY(error.what, "NODE_NAME ", node_of(holders->conf, own)->name);
	conf_out_address(&found, &address->address);
	CONF_SAY(error.allowed, "node ", node_of(holders->conf, first)->name,
		 " has this address already");
	CONF_SAY(error.remedy, "give each interface its own address");
	conf_report_add(holders->report, &error);
}

static void say_address(const struct holders *holders, u32 first, u32 own)
{
	const struct conf *conf = holders->conf;
	const struct conf_package_address *address;
	struct conf_error error;
	struct conf_out found;

	if (own < NODE_ADDRESSES) {
		say_node_address(holders, first, own);
		return;
	}
	address = package_address(conf, own);
	error = start(package_of(conf, own), address->place, "ip_address");
	found = conf_out_start(error.found, sizeof(error.found));
	conf_out_address(&found, &address->address);
	if (first < NODE_ADDRESSES)
		CONF_SAY(error.allowed, "it is the own address of node ",
			 node_of(conf, first)->name);
	else
		CONF_SAY(error.allowed, "it belongs to package ", package_of(conf, first)->name);
	CONF_SAY(error.remedy, "give the package an address of its own in its ip_subnet");
	conf_report_add(holders->report, &error);
}

static void add_node_addresses(struct holders *holders)
{
	const struct conf_cluster *cluster = &holders->conf->cluster;

	for (size_t n = 0; n < cluster->node_count; n++)
		for (size_t i = 0; i < cluster->node[n].interface_count; i++)
			for (size_t j = 0; j < cluster->node[n].interface[i].address_count; j++)
				add(holders,
				    (n * CONF_INTERFACES_MAX + i) * CONF_ADDRESSES_MAX + j);
}

static void check_addresses(struct holders *holders)
{
	const struct conf *conf = holders->conf;

	holders->compare = compare_addresses;
	holders->count = 0;
	add_node_addresses(holders);
	for (size_t p = 0; p < conf->package_count; p++)
		for (size_t i = 0; i < conf->package[p].address_count; i++)
			add(holders, NODE_ADDRESSES + p * CONF_PKG_ADDRESSES_MAX + i);
	find_same(holders, say_address);
}

/* A package that brings this address up takes the arbiter from the cluster. */
static void say_qs_address(const struct conf_package *package,
			   const struct conf_package_address *address,
			   struct conf_report *report)
{
	struct conf_error error = start(package, address->place, "ip_address");
	struct conf_out found = conf_out_start(error.found, sizeof(error.found));

	conf_out_address(&found, &address->address);
	CONF_SAY(error.allowed, "it is the address of the quorum server");
	CONF_SAY(error.remedy, "give the package an address of its own in its ip_subnet");
	conf_report_add(report, &error);
}

static void check_qs_addresses(const struct conf *conf, struct conf_report *report)
{
	for (u32 p = 0; p < conf->package_count; p++) {
		const struct conf_package *package = &conf->package[p];

		for (u8 i = 0; i < package->address_count; i++)
			if (conf_qs_has_address(conf, &package->address[i].address))
				say_qs_address(package, &package->address[i], report);
	}
}

/* ---- services ---- */

static const struct conf_service *service_of(const struct conf *conf, u32 number)
{
	return &conf->package[number / CONF_SERVICES_MAX].service[number % CONF_SERVICES_MAX];
}

static int compare_services(const struct conf *conf, u32 a, u32 b)
{
	return strcmp(service_of(conf, a)->name, service_of(conf, b)->name);
}

static void say_service(const struct holders *holders, u32 first, u32 own)
{
	const struct conf_package *package = holders->conf->package;
	const struct conf_service *service = service_of(holders->conf, own);
	struct conf_error error = start(&package[own / CONF_SERVICES_MAX], service->place,
					"service_name");

	CONF_SAY(error.found, "\"", service->name, "\"");
	CONF_SAY(error.allowed, "package ", package[first / CONF_SERVICES_MAX].name,
		 " has a service of this name");
	CONF_SAY(error.remedy, "service names are unique in the cluster");
	conf_report_add(holders->report, &error);
}

static void check_services(struct holders *holders)
{
	const struct conf *conf = holders->conf;

	holders->compare = compare_services;
	holders->count = 0;
	for (size_t p = 0; p < conf->package_count; p++)
		for (size_t i = 0; i < conf->package[p].service_count; i++)
			add(holders, p * CONF_SERVICES_MAX + i);
	find_same(holders, say_service);
}

/* ---- packages ---- */

static int compare_priorities(const struct conf *conf, u32 a, u32 b)
{
	return (int)conf->package[a].priority - (int)conf->package[b].priority;
}

static void say_priority(const struct holders *holders, u32 first, u32 own)
{
	const struct conf_package *package = &holders->conf->package[own];
	struct conf_error error = start(package, package->place, "priority");

	CONF_SAY(error.allowed, "package ", holders->conf->package[first].name,
		 " has the same priority");
	CONF_SAY(error.remedy, "give each its own, in steps of 20, or no_priority");
	conf_report_add(holders->report, &error);
}

static int compare_names(const struct conf *conf, u32 a, u32 b)
{
	return strcmp(conf->package[a].name, conf->package[b].name);
}

static void say_name(const struct holders *holders, u32 first, u32 own)
{
	const struct conf_package *package = &holders->conf->package[own];
	struct conf_error error = start(package, package->place, "package_name");

	CONF_SAY(error.found, "\"", package->name, "\"");
	CONF_SAY(error.allowed, "there are two packages of this name");
	conf_report_add(holders->report, &error);
}

static void check_packages(struct holders *holders)
{
	const struct conf *conf = holders->conf;

	holders->compare = compare_priorities;
	holders->count = 0;
	for (size_t p = 0; p < conf->package_count; p++)
		if (conf->package[p].priority != CONF_NO_PRIORITY)
			add(holders, p);
	find_same(holders, say_priority);
	holders->compare = compare_names;
	holders->count = 0;
	for (size_t p = 0; p < conf->package_count; p++)
		if (conf->package[p].name[0])
			add(holders, p);
	find_same(holders, say_name);
}

/* ---- volume groups, devices and directories ---- */

static int compare_items(const struct conf *conf, u32 a, u32 b)
{
	const struct conf_item *one = &conf->item[a], *two = &conf->item[b];

	if (one->tag != two->tag)
		return (int)one->tag - (int)two->tag;
	return strcmp(conf_text(conf, one->value), conf_text(conf, two->value));
}

static const struct conf_package *package_with(const struct conf *conf, u32 item)
{
	const struct conf_package *package = conf->package;

	while (item < package->item_first || item >= package->item_first + package->item_count)
		package++;
	return package;
}

static void say_item(const struct holders *holders, u32 first, u32 own)
{
	const struct conf *conf = holders->conf;
	const struct conf_item *item = &conf->item[own];
	struct conf_error error = start(package_with(conf, own), item->place,
					conf_item_keyword(item));

	CONF_SAY(error.found, "\"", conf_text(conf, item->value), "\"");
	CONF_SAY(error.allowed, "package ", package_with(conf, first)->name, " has it already");
	CONF_SAY(error.remedy, item->tag == CONF_TAG_FS_DIRECTORY ?
		 "mount each file system on a directory of its own" :
		 item->tag == CONF_TAG_SERVICE_UNIT ? "give each service a unit of its own" :
		 "put what shares storage into one package");
	conf_report_add(holders->report, &error);
}

static void check_items(struct holders *holders)
{
	const struct conf *conf = holders->conf;

	holders->compare = compare_items;
	holders->count = 0;
	for (u32 p = 0; p < conf->package_count; p++) {
		const struct conf_item *item = NULL;

		while ((item = conf_item_next(conf, &conf->package[p], item, NULL)))
			if (conf_storage_of(item, CONF_STORAGE_BLOCK) || conf_storage_above(item) ||
			    item->tag == CONF_TAG_FS_DIRECTORY ||
			    item->tag == CONF_TAG_SERVICE_UNIT)
				add(holders, (size_t)(item - conf->item));
	}
	find_same(holders, say_item);
}

void conf_check_unique(const struct conf *conf, struct conf_report *report)
{
	struct holders holders;

	holders.conf = conf;
	holders.report = report;
	check_addresses(&holders);
	check_qs_addresses(conf, report);
	check_services(&holders);
	check_packages(&holders);
	check_items(&holders);
}
