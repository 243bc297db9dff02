// SPDX-License-Identifier: GPL-2.0-or-later
#include <conf/conf_fence.h>
#include <conf/conf_report.h>

#define COUNT(array)	(sizeof(array) / sizeof((array)[0]))
#define RESERVATIONS	"Tocsin reserves the packages' disks by itself"
#define SAFETY_TIMER	"the safety timer resets a node; sbd's disk can be a CLUSTER_LOCK_LUN"
#define POWER_AGENT	"use the agent of a BMC, a power strip or a hypervisor"

static const struct {
	const char *name, *substitute;
} powerless[] = {
	{ "fence_scsi", RESERVATIONS },
	{ "fence_mpath", RESERVATIONS },
	{ "fence_sbd", SAFETY_TIMER },
	{ "fence_watchdog", SAFETY_TIMER },
	{ "fence_kdump", "a node that panics sends last words, and keeps its dump without it" },
	{ "fence_heuristics_ping", "a node without its gateway or POLLING_TARGET yields in a tie" },
	{ "fence_brocade", POWER_AGENT },
	{ "fence_cisco_mds", POWER_AGENT },
	{ "fence_dummy", POWER_AGENT },
	{ "fence_ifmib", POWER_AGENT },
	{ "fence_sanbox2", POWER_AGENT },
};

static const struct {
	const char *name, *why;
} forbidden[] = {
	{ "action", "the cluster chooses the action" },
	{ "option", "the cluster chooses the action" },
	{ "delay", "in a tie, the node with fewer packages waits by itself" },
	{ "missing_as_off", "a machine with a misspelt name would count as off" },
	{ "network_fencing", "the machine would keep its power" },
};

bool conf_has_fence_device(const struct conf *conf)
{
	for (u16 i = 0; i < conf->cluster.node_count; i++)
		if (conf->cluster.node[i].fence_count)
			return true;
	return false;
}

const char *conf_fence_name(const struct conf *conf, const struct conf_fence_device *device)
{
	const char *agent = conf_text(conf, device->agent), *slash = strrchr(agent, '/');

	return slash ? slash + 1 : agent;
}

/* The agents take - and _ in a name for the same. */
static bool same_name(const char *a, const char *b)
{
	size_t length = strcspn(a, "=");

	if (length != strcspn(b, "="))
		return false;
	for (size_t i = 0; i < length; i++)
		if (a[i] != b[i] && !(strchr("-_", a[i]) && strchr("-_", b[i])))
			return false;
	return true;
}

void conf_fence_params_get(const struct conf *conf, const struct conf_fence_device *device,
			   struct conf_fence_params *params)
{
	params->count = device->param_count;
	for (u8 i = 0; i < device->param_count; i++)
		params->text[i] = conf_text(conf, device->param[i]);
}

/* How many of the first @count parameters have the name of the one at @index. */
static u8 namesakes(const struct conf_fence_params *params, u8 index, u8 count)
{
	u8 found = 0;

	for (u8 i = 0; i < count; i++)
		found += same_name(params->text[i], params->text[index]);
	return found;
}

u8 conf_fence_outlets(const struct conf_fence_params *params)
{
	u8 most = 1;

	for (u8 i = 0; i < params->count; i++)
		if (namesakes(params, i, params->count) > most)
			most = namesakes(params, i, params->count);
	return most;
}

bool conf_fence_param_is_for(const struct conf_fence_params *params, u8 index, u8 outlet)
{
	return namesakes(params, index, params->count) == 1 ||
	       namesakes(params, index, index) == outlet;
}

static bool is_password(const char *param)
{
	for (const char *at = param; *at && *at != '='; at++)
		if (!strncmp(at, "passw", strlen("passw")) ||
		    !strncmp(at, "secret", strlen("secret")))
			return true;
	return false;
}

/* FNV-1a, with a last round that spreads the last byte over all bits. */
static u64 text_digest(const char *text)
{
	u64 digest = 0xcbf29ce484222325ULL;

	for (; *text; text++)
		digest = (digest ^ (u8)*text) * 0x100000001b3ULL;
	return (digest ^ digest >> 32) * 0x9e3779b97f4a7c15ULL;
}

static u64 param_digest(const struct conf_fence_params *params, u8 index)
{
	return text_digest(params->text[index]) * (1U + namesakes(params, index, index));
}

u64 conf_fence_digest(const struct conf *conf, const struct conf_fence_device *device)
{
	u64 digest = text_digest(conf_fence_name(conf, device));
	struct conf_fence_params params;

	conf_fence_params_get(conf, device, &params);
	for (u8 i = 0; i < params.count; i++)
		digest += param_digest(&params, i);
	return digest;
}

u64 conf_fence_passwords_digest(const struct conf_fence_params *params)
{
	u64 digest = 0;

	for (u8 i = 0; i < params->count; i++)
		if (is_password(params->text[i]))
			digest += param_digest(params, i);
	return digest;
}

const char *conf_fence_substitute(const char *name)
{
	for (size_t i = 0; i < COUNT(powerless); i++)
		if (!strcmp(name, powerless[i].name))
			return powerless[i].substitute;
	return NULL;
}

const char *conf_fence_param_refusal(const char *param)
{
	for (size_t i = 0; i < COUNT(forbidden); i++)
		if (same_name(param, forbidden[i].name))
			return forbidden[i].why;
	return NULL;
}

static struct conf_error error_start(const struct conf *conf, const struct conf_node *node,
				     const struct conf_fence_device *device)
{
	struct conf_error error = conf_error_start(CONF_ERROR, device->place);

	CONF_SAY(error.what, "FENCE_AGENT ", conf_fence_name(conf, device), " of ", node->name);
	return error;
}

/* A repeated password, or a line that was copied, makes no second outlet. */
static bool outlets_differ(const struct conf_fence_params *params)
{
	for (u8 i = 0; i < params->count; i++)
		for (u8 k = 0; k < i; k++)
			if (same_name(params->text[i], params->text[k]) &&
			    strcmp(params->text[i], params->text[k]) &&
			    !is_password(params->text[i]))
				return true;
	return false;
}

/* The message has only the parameter's name, because its value may be a password. */
static void check_param(const struct conf *conf, const struct conf_node *node,
			const struct conf_fence_device *device, u8 index,
			struct conf_report *report)
{
	const char *param = conf_text(conf, device->param[index]);
	const char *why = conf_fence_param_refusal(param), *remedy = "remove the line";
	struct conf_fence_params params;
	struct conf_error error;
	struct conf_out found;

	conf_fence_params_get(conf, device, &params);
	if (namesakes(&params, index, index) && !outlets_differ(&params)) {
		why = "it is given twice";
	} else if (namesakes(&params, index, index) == 1 &&
		   namesakes(&params, index, params.count) != conf_fence_outlets(&params)) {
		why = "it is repeated less often than another parameter";
		remedy = "give it once for all outlets, or once for each";
	}
	if (!why)
		return;
	error = error_start(conf, node, device);
	found = conf_out_start(error.found, sizeof(error.found));
	conf_out_text(&found, "FENCE_PARAM ");
	conf_out_bytes(&found, param, strcspn(param, "="));
	CONF_SAY(error.allowed, why);
	CONF_SAY(error.remedy, remedy);
	conf_report_add(report, &error);
}

/* A block that was copied and not edited would switch the wrong machine off. */
static void check_copies(const struct conf *conf, const struct conf_node *node,
			 const struct conf_fence_device *device, struct conf_report *report)
{
	u64 digest = conf_fence_digest(conf, device);

	for (const struct conf_node *other = conf->cluster.node; other < node; other++)
		for (u8 i = 0; i < other->fence_count; i++) {
			struct conf_error error;

			if (conf_fence_digest(conf, &other->fence[i]) != digest)
				continue;
			error = error_start(conf, node, device);
			CONF_SAY(error.allowed, "it has the same parameters as that of ",
				 other->name, ", so both would switch the same machine");
			CONF_SAY(error.remedy, "name each node's machine, usually with FENCE_PARAM "
				 "ip= or plug=");
			conf_report_add(report, &error);
			return;
		}
}

static void check_device(const struct conf *conf, const struct conf_node *node,
			 const struct conf_fence_device *device, struct conf_report *report)
{
	const char *substitute = conf_fence_substitute(conf_fence_name(conf, device));

	if (substitute) {
		struct conf_error error = error_start(conf, node, device);

		CONF_SAY(error.allowed, "this agent switches no power");
		CONF_SAY(error.remedy, "remove it: ", substitute);
		conf_report_add(report, &error);
		return;
	}
	for (u8 i = 0; i < device->param_count; i++)
		check_param(conf, node, device, i, report);
	check_copies(conf, node, device, report);
}

static void check_required(const struct conf_node *node, struct conf_report *report)
{
	struct conf_error error = conf_error_start(CONF_ERROR, node->place);

	CONF_SAY(error.what, "FENCE_AGENT of ", node->name);
	CONF_SAY(error.allowed, "it is missing; with FENCE_POLICY required all nodes need one");
	CONF_SAY(error.remedy, "add the line below this NODE_NAME, or remove FENCE_POLICY");
	conf_report_add(report, &error);
}

void conf_check_fence(const struct conf *conf, struct conf_report *report)
{
	const struct conf_cluster *cluster = &conf->cluster;

	for (u16 i = 0; i < cluster->node_count; i++) {
		const struct conf_node *node = &cluster->node[i];

		for (u8 k = 0; k < node->fence_count; k++)
			check_device(conf, node, &node->fence[k], report);
		if (!node->fence_count && cluster->fencing.policy == CONF_FENCE_REQUIRED &&
		    !(cluster->unread & CONF_UNREAD_ARBITER))
			check_required(node, report);
	}
}
