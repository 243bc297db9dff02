/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The scripts that cmdeploycl runs on the hosts, for cmd_ssh(). Each may be repeated.
 *
 *	$name		the host's name
 *	$cluster	the cluster's name
 *	$names		lines for /etc/hosts
 *	$agents		a line for each fence device, with its node and its agent
 *	$key		on a node the text of the key file, on the quorum server its derived key;
 *			empty during the inspection if there is no key yet
 *	$former		for deploy_server_rekey: the derived key that $key replaces
 */
#ifndef TOCSIN_CMD_DEPLOY_H
#define TOCSIN_CMD_DEPLOY_H

extern const char deploy_node_inspect[];
extern const char deploy_node_prepare[];
extern const char deploy_server_inspect[];
extern const char deploy_server_prepare[];
extern const char deploy_server_rekey[];

#endif
