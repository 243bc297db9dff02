/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The status document as far as a configuration can fill it, for a node without cmcld. */
#ifndef TOCSIN_STATUS_CONF_H
#define TOCSIN_STATUS_CONF_H

#include <base/jsontext.h>
#include <conf/conf.h>

enum status_conf_part {
	/* Every status and state, as "unknown"; the generation; empty lists of what only cmcld
	 * reports. */
	STATUS_CONF_STATES	= 0x01,
	/* The quorum server, as "unknown". Not for readers that treat all but "up" as down. */
	STATUS_CONF_QUORUM	= 0x02,
};

/**
 * status_conf_document - the cluster, its nodes and its packages
 * @parts: enum status_conf_part, or-ed
 * @halted: with STATUS_CONF_STATES, the node that is known to be halted; may be NULL
 * Return: a new reference; NULL: out of memory.
 */
json_t *status_conf_document(const struct conf *conf, unsigned int parts, const char *halted);

/**
 * status_conf_subnets - the cluster's subnets, which are no part of the document
 * Return: a new list of name (with the prefix length), heartbeat, path, ip_monitor, and
 * addresses: an object with a member for each address that a node has in the subnet.
 */
json_t *status_conf_subnets(const struct conf *conf);

#endif
