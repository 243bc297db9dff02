// SPDX-License-Identifier: GPL-2.0-or-later
/* The replicas of the package SG_PACKAGE, as its instances and attributes show them. */
#include "cmservice_replica.h"

#include <stdlib.h>
#include <strings.h>

#include <ipc/attribute.h>

/* Between two questions to a cmcld that does not answer. */
#define PAUSE_NS	(250 * BASE_NS_PER_MS)

struct replica_view replica_view;

const json_t *replica_instance(u16 position)
{
	return json_array_get(json_object_get(replica_view.table, "instances"), position);
}

const char *replica_node(u64 set)
{
	return set ? base_json_text(replica_instance((u16)__builtin_ctzll(set)), "node") : NULL;
}

u64 replica_named(const char *node)
{
	for (u16 i = 0; i < replica_view.count; i++) {
		size_t length = strlen(replica_node(1ULL << i));

		if (!strncasecmp(replica_node(1ULL << i), node, length) &&
		    strchr(".", node[length]))
			return 1ULL << i;
	}
	return 0;
}

const char *replica_get(u64 set, const char *name)
{
	const struct attribute wanted = {
		.node = replica_node(set), .name = name, .transient = true,
	};

	return attribute_value(replica_view.table, &wanted) ?: "";
}

void replica_score_name(const struct service *service, char name[REPLICA_SCORE_NAME_SIZE])
{
	base_str_print(name, REPLICA_SCORE_NAME_SIZE, CONF_ATTR_SCORE "%s", service->name);
}

s32 replica_score(const struct service *service, u64 set)
{
	char name[REPLICA_SCORE_NAME_SIZE];
	struct attribute durable = { .node = replica_node(set), .name = name };
	const char *transient;

	replica_score_name(service, name);
	transient = replica_get(set, name);
	return conf_score_read(*transient ? transient :
			       attribute_value(replica_view.table, &durable) ?: "");
}

static void instance_take(u16 position)
{
	const json_t *instance = replica_instance(position);
	struct replica_view *view = &replica_view;
	u64 bit = 1ULL << position;
	u32 run;
	enum conf_replica_role role =
		conf_replica_role_read(replica_get(bit, CONF_ATTR_ROLE), &run);
	bool member = base_json_flag(instance, "member");
	bool halted = base_json_is(instance, "state", "halted");

	if (base_json_is(instance, "node", base_json_text(view->table, "self")))
		view->self = bit;
	view->members |= member ? bit : 0;
	view->acting |= member && !halted && !base_json_is(instance, "state", "halt_aborted") ?
			bit : 0;
	if (role && (halted || run != base_json_int(instance, "run"))) {
		view->lost |= bit;
		view->lost_promoted |= role >= CONF_REPLICA_CHANGING ? bit : 0;
	} else if (role && member) {
		view->running |= bit;
		view->promoted |= role >= CONF_REPLICA_CHANGING ? bit : 0;
		view->primary |= role == CONF_REPLICA_PRIMARY ? bit : 0;
	}
}

bool replica_view_read(const char *socket, u64 until_ns)
{
	u64 now_ns = base_clock_ns();
	const json_t *seen = replica_view.fresh && until_ns > now_ns ? replica_view.table : NULL;
	char why[ATTRIBUTE_WHY_MAX];
	json_t *table = attribute_read(socket, getenv("SG_PACKAGE") ?: "", seen, until_ns - now_ns,
				       why);

	if (!table) {
		replica_view.fresh = false;
		service_wait(-1, until_ns < now_ns + PAUSE_NS ? until_ns : now_ns + PAUSE_NS);
		return false;
	}
	json_decref(replica_view.table);
	replica_view = (struct replica_view){
		.table = table, .fresh = true,
		.count = (u16)json_array_size(json_object_get(table, "instances")),
	};
	for (u16 i = 0; i < replica_view.count; i++)
		instance_take(i);
	return true;
}

bool replica_refresh(const struct service *service, u64 until_ns)
{
	char socket[BASE_PATH_MAX];

	service_cmcld_path(service, socket);
	return replica_view_read(socket, until_ns);
}

static int store(const struct service *service, struct attribute attribute)
{
	char socket[BASE_PATH_MAX], why[ATTRIBUTE_WHY_MAX];
	int err;

	attribute.scope = getenv("SG_PACKAGE") ?: "";
	service_cmcld_path(service, socket);
	err = attribute_write(socket, &attribute, why);
	if (err && err != -ECANCELED)
		service_log(service, "the attribute %s was not written: %s", attribute.name, why);
	return err;
}

int replica_set(const struct service *service, u64 set, const char *name, const char *value,
		const char *expected)
{
	return store(service, (struct attribute){
		.node = replica_node(set), .name = name, .value = value, .expected = expected,
		.transient = true });
}

int replica_set_durable(const struct service *service, u64 set, const char *name,
			const char *value)
{
	return store(service, (struct attribute){
		.node = replica_node(set), .name = name, .value = value });
}
