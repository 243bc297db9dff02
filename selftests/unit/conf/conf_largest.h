/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The largest configuration that the check accepts, made from the limits of conf.h: a
 * limit that is raised is covered from then on.
 */
#ifndef CONF_LARGEST_H
#define CONF_LARGEST_H

#include <conf/conf_print.h>

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The first package has all it may have; the others share what a cluster has beside. */
#define LARGEST_SERVICES	((CONF_ALL_SERVICES_MAX - CONF_SERVICES_MAX) / CONF_PACKAGES_MAX)
#define LARGEST_SCRIPTS		((CONF_ITEMS_MAX - CONF_PKG_ITEMS_MAX) / CONF_PACKAGES_MAX / 2)
#define LARGEST_FILE_SYSTEMS	128
/* So many fill CONF_BINARY_MAX. */
#define LARGEST_PEVS		8
/* The first packages have all addresses, the last ones all instances. */
#define LARGEST_ADDRESSED	(CONF_ALL_ADDRESSES_MAX / CONF_PKG_ADDRESSES_MAX)
#define LARGEST_FAILOVER	(CONF_PACKAGES_MAX - CONF_INSTANCES_MAX / CONF_NODES_MAX)

/* Bytes of all texts together. */
#ifndef CONF_TEXTS_MAX
#define CONF_TEXTS_MAX		CONF_POOL_SIZE
#endif

struct largest_text {
	char *at;
	size_t used, room;
};

static inline void say(struct largest_text *text, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

static inline void say(struct largest_text *text, const char *format, ...)
{
	va_list args;
	int length;

	if (text->room - text->used < 2 * CONF_TEXT_MAX) {
		text->room = 2 * text->room + 4 * CONF_TEXT_MAX;
		text->at = realloc(text->at, text->room);
		core_assert(text->at);
	}
	va_start(args, format);
	length = vsnprintf(text->at + text->used, text->room - text->used, format, args);
	va_end(args);
	text->used += (size_t)length;
}

/* A name of full length. */
static inline const char *long_name(const char *kind, unsigned int number)
{
	static char names[4][CONF_NAME_MAX + 1];
	static unsigned int next;
	char *name = names[next++ % 4];
	int length = snprintf(name, CONF_NAME_MAX + 1, "%s%u", kind, number);

	memset(name + length, 'x', (size_t)(CONF_NAME_MAX - length));
	name[CONF_NAME_MAX] = '\0';
	return name;
}

static inline void largest_cluster(struct largest_text *text)
{
	unsigned int per_interface = CONF_SUBNETS_MAX / CONF_INTERFACES_MAX;

	say(text, "CLUSTER_NAME %s\n", long_name("c", 0));
	say(text, "MAX_CONFIGURED_PACKAGES %u\n", CONF_PACKAGES_MAX);
	for (unsigned int n = 0; n < CONF_NODES_MAX; n++) {
		say(text, "NODE_NAME %s\n", long_name("n", n));
		for (unsigned int c = 0; c < CONF_CAPACITIES_MAX; c++)
			say(text, "CAPACITY_NAME %s\nCAPACITY_VALUE 999999.999\n",
			    long_name("c", c));
		for (unsigned int s = 0; s < CONF_SUBNETS_MAX; s++) {
			if (s % per_interface == 0)
				say(text, "NETWORK_INTERFACE interface-eth%u\n",
				    s / per_interface);
			say(text, "%s 10.%u.0.%u/16\n", s < CORE_PATHS_MAX ? "HEARTBEAT_IP" :
			    "STATIONARY_IP", 10 + s, n + 1);
		}
	}
}

static inline void largest_placement(struct largest_text *text, unsigned int p)
{
	if (p >= LARGEST_FAILOVER)
		say(text, "package_type multi_node\n");
	for (unsigned int i = 1; i <= CONF_DEPENDENCIES_MAX && p + i < CONF_PACKAGES_MAX; i++)
		say(text, "dependency_name %s\ndependency_condition %s = UP\n", long_name("d", i),
		    long_name("p", p + i));
	for (unsigned int c = 0; c < CONF_CAPACITIES_MAX; c++)
		say(text, "weight_name %s\nweight_value 99999.999\n", long_name("c", c));
}

/* @filler: length of each variable but in the first package, whose texts are as long as
 * any may be. */
static inline void largest_package(struct largest_text *text, unsigned int p, int filler)
{
	int longest = p ? filler : CONF_TEXT_MAX - 1;
	unsigned int address = p * CONF_PKG_ADDRESSES_MAX;
	unsigned int services = p ? LARGEST_SERVICES : CONF_SERVICES_MAX;

	say(text, "package_name %s\npackage_description %080d\n", long_name("p", p), 0);
	for (unsigned int n = 0; n < CONF_NODES_MAX; n++)
		say(text, "node_name %s\n", long_name("n", n));
	/* "no" would take the place of a script. */
	say(text, "unconfined %s\n", p ? "yes" : "no");
	for (unsigned int i = 0; i < services; i++)
		say(text, "service_name %s\nservice_cmd /bin/%0*d\n",
		    long_name("s", p * CONF_SERVICES_MAX + i), p ? 1 : CONF_TEXT_MAX - 6, 0);
	for (unsigned int i = 0; i < (p ? LARGEST_SCRIPTS : CONF_SCRIPTS_MAX); i++)
		say(text, "external_script /%0*u\nexternal_pre_script /%0*u\n", p ? 2 : 254, i,
		    p ? 2 : 254, i);
	for (unsigned int i = 0; !p && i < LARGEST_FILE_SYSTEMS; i++)
		say(text, "fs_name /%0254d\nfs_directory /%0254u\nfs_type xfs\n"
		    "fs_mount_opt %0511d\nfs_umount_opt %0511d\nfs_fsck_opt %0511d\n",
		    0, i, 0, 0, 0);
	largest_placement(text, p);
	if (p < LARGEST_ADDRESSED)
		say(text, "ip_subnet 10.10.0.0\n");
	for (unsigned int i = 0; p < LARGEST_ADDRESSED && i < CONF_PKG_ADDRESSES_MAX;
	     i++, address++)
		say(text, "ip_address 10.10.%u.%u\n", 1 + address / 250, 1 + address % 250);
	for (unsigned int i = 0; i < CONF_PKG_SUBNETS_MAX; i++)
		say(text, "monitored_subnet 10.%u.0.0\n", 10 + i);
	for (unsigned int i = 0; i < (p ? LARGEST_PEVS : CONF_PEVS_MAX); i++)
		say(text, "%s \"%0*d\"\n", long_name("pev_v", i), longest, 0);
}

static inline void largest_good(const struct conf_report *report)
{
	char line[CONF_ERROR_TEXT_MAX];

	for (u16 i = 0; i < report->count; i++) {
		if (report->error[i].severity != CONF_ERROR)
			continue;
		conf_print_error(report, &report->error[i], line, sizeof(line));
		fprintf(stderr, "# %s\n", line);
	}
	core_assert(!report->errors);
}

static inline void largest_fill(struct conf *conf, int filler)
{
	struct conf_report *report = calloc(1, sizeof(*report));
	struct largest_text text = { 0 };

	conf_init(conf);
	largest_cluster(&text);
	conf_parse_cluster(conf, text.at, text.used, 0, report);
	for (unsigned int p = 0; p < CONF_PACKAGES_MAX; p++) {
		text.used = 0;
		largest_package(&text, p, filler);
		conf_parse_package(conf, text.at, text.used, (u16)(p + 1), report);
	}
	conf_check(conf, report);
	largest_good(report);
	free(text.at);
	free(report);
}

/* The caller frees it. */
static inline struct conf *largest_make(void)
{
	struct conf *conf = calloc(1, sizeof(*conf));
	u32 left;

	core_assert(conf);
	largest_fill(conf, 1);
	/* What the texts have left, evenly. */
	left = (CONF_TEXTS_MAX - conf->pool_used) / (CONF_PACKAGES_MAX * LARGEST_PEVS);
	largest_fill(conf, left < CONF_TEXT_MAX ? (int)left + 1 : CONF_TEXT_MAX - 1);
	return conf;
}

#endif
