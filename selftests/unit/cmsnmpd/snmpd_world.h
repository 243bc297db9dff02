/* SPDX-License-Identifier: GPL-2.0-or-later */
/* News of a small cluster, and what becomes of them: nothing but pure functions. */
#ifndef SNMPD_WORLD_H
#define SNMPD_WORLD_H

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmsnmpd.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define WORLD	static __attribute__((unused))

static json_t *state;			/* the newest */
static char told[4096];			/* "NodeFailed n2; PkgUp web" */
static void (*changes)(const json_t *old, const json_t *new, snmpd_tell *tell, void *arg);

/* JSON with ' for ". */
WORLD json_t *json_of(const char *text)
{
	char *copy = strdup(text);
	json_error_t error;
	json_t *value;

	for (char *at = copy; *at; at++)
		if (*at == '\'')
			*at = '"';
	value = json_loads(copy, 0, &error);
	if (!value)
		fail_msg("%s at %d of %s", error.text, error.position, copy);
	free(copy);
	return value;
}

WORLD void on_trap(void *arg, const struct snmpd_trap *trap)
{
	static const char *const name[] = {
		[SNMPD_RECONFIG] = "Reconfig", [SNMPD_CLUSTER_UP] = "ClusterUp",
		[SNMPD_CLUSTER_DOWN] = "ClusterDown", [SNMPD_CONFIG_CHANGE] = "ConfigChange",
		[SNMPD_PKG_START] = "PkgStart", [SNMPD_PKG_UP] = "PkgUp",
		[SNMPD_PKG_HALT] = "PkgHalt", [SNMPD_PKG_DOWN] = "PkgDown",
		[SNMPD_SVC_DOWN] = "SvcDown", [SNMPD_PKG_FLAGS] = "PkgFlags",
		[SNMPD_IP_UP] = "IPAddrUp", [SNMPD_IP_DOWN] = "IPAddrDown",
		[SNMPD_LOCAL_SWITCH] = "LocalSwitch",
		[SNMPD_SUBNET_UP] = "SubnetUp", [SNMPD_SUBNET_DOWN] = "SubnetDown",
		[SNMPD_NODE_UP] = "NodeUp", [SNMPD_NODE_HALTED] = "NodeHalted",
		[SNMPD_NODE_FAILED] = "NodeFailed", [SNMPD_QUORUM_UP] = "QuorumUp",
		[SNMPD_QUORUM_DOWN] = "QuorumDown",
	};
	size_t used = strlen(told);

	assert_string_equal(trap->reporter, "n1");
	base_str_print(told + used, sizeof(told) - used, "%s%s", used ? "; " : "",
		       name[trap->event]);
	for (int i = 0; i < 3; i++) {
		const char *word = i == 0 ? trap->package : i == 1 ? trap->object : trap->node;

		used = strlen(told);
		if (*word)
			base_str_print(told + used, sizeof(told) - used, " %s", word);
	}
}

/* Take over a state, and find out what it tells. */
WORLD const char *becomes(json_t *new)
{
	told[0] = '\0';
	changes(state, new, on_trap, NULL);
	json_decref(state);
	state = new;
	return told;
}

WORLD const char *news(const char *text)
{
	json_t *object = json_of(text);
	json_t *new = snmpd_state_news(state, object, 1000);

	json_decref(object);
	return becomes(new);
}

WORLD const char *status(const char *text)
{
	json_t *object = json_of(text);
	json_t *new = snmpd_state_status(state, object, 1000);

	json_decref(object);
	return becomes(new);
}

/* The package web; @more: further fields, or "". */
WORLD const char *web(const char *word, const char *node, int run, const char *more)
{
	char text[2048];

	snprintf(text, sizeof(text), "{'packages': [{'name': 'web', 'status': '%s', 'node': %s, "
		 "'run': %d, 'auto_run': true, 'why': 'so', 'services': [{'name': 'httpd', "
		 "'status': 'up', 'restarts': 0, 'failed': false}], 'addresses': [{'address': "
		 "'10.9.0.5', 'status': 'up'}], 'nodes': [{'name': 'n2', 'switching': true}]%s}]}",
		 word, node, run, more);
	return news(text);
}

#define BOTH_UP	"{'nodes': [{'name': 'n1', 'status': 'up', 'state': 'running'}, "	\
		"{'name': 'n2', 'status': 'up', 'state': 'running'}]}"
#define N2_IS(status, state) "{'nodes': [{'name': 'n1', 'status': 'up', 'state': 'running'}, " \
		"{'name': 'n2', 'status': '" status "', 'state': '" state "'}]}"

WORLD int setup(void **unused)
{
	changes = snmpd_changes;
	state = snmpd_state_new("n1");
	return !state;
}

WORLD int teardown(void **unused)
{
	json_decref(state);
	return 0;
}

#endif
