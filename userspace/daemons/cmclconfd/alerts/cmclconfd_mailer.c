// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_mailer.h"
#include "cmclconfd_peer.h"
#include "cmclconfd_watch.h"

#include <stdlib.h>
#include <alert/alert.h>
#include <base/child.h>
#include <conf/conf_item.h>
#include <unistd.h>

#define STATUS_NS	(8 * BASE_NS_PER_S)
#define CONNECT_NS	(3 * BASE_NS_PER_S)

/* @unit: a part of the names of its units and its agent. @status: fails if it is stopped */
static const struct mailer {
	const char *name, *unit, *status[4];
} mailers[] = {
	{ "Postfix", "postfix", { "/usr/sbin/postfix", "status" } },
	{ "OpenSMTPD", "opensmtpd", { "/usr/sbin/smtpctl", "show", "status" } },
};

/* Where several servers can be installed, sendmail is a link to the chosen one. */
static const struct mailer *mailer_find(void)
{
	char *real = realpath(SENDMAIL, NULL);
	const struct mailer *found = NULL;

	for (size_t i = 0; real && i < sizeof(mailers) / sizeof(mailers[0]); i++)
		if (!access(mailers[i].status[0], X_OK) &&
		    (!strcmp(real, SENDMAIL) || !strcmp(real, mailers[i].status[0]) ||
		     strstr(real, mailers[i].unit)))
			found = &mailers[i];
	free(real);
	return found;
}

const char *clconfd_mailer_stopped(void)
{
	const struct mailer *mailer = mailer_find();
	struct child_run run = {
		.timeout_ns = STATUS_NS, .output_max = CLCONFD_SAID_MAX, .joined = true,
	};
	int code = mailer ? child_exec(&run, mailer->status, NULL) : 0;

	free(run.output);
	return code > 0 ? mailer->name : NULL;
}

static bool has_value(const struct conf *conf, const struct conf_package *package,
		      const char *keyword, const char *part)
{
	const struct conf_item *item = NULL;

	while ((item = conf_item_next(conf, package, item, keyword)))
		if (strstr(conf_text(conf, item->value), part))
			return true;
	return false;
}

const struct conf_package *clconfd_mailer_package(const struct conf *conf)
{
	const struct mailer *mailer = mailer_find();

	for (u16 i = 0; mailer && i < conf->package_count; i++)
		if (has_value(conf, &conf->package[i], "service_unit", mailer->unit) ||
		    has_value(conf, &conf->package[i], "ocf_agent", mailer->unit))
			return &conf->package[i];
	return NULL;
}

static bool takes(const struct clconfd *daemon, const struct conf *conf, const char *name,
		  const json_t *order)
{
	const struct conf_node *node = conf_node_by_name(conf, name);
	struct clconfd_call call;
	bool taken;

	if (!node || !strcmp(name, daemon->options.node))
		return false;
	clconfd_call_init(&call, conf, node);
	call.op = "alert-relay";
	call.args = json_deep_copy(order);
	call.connect_ns = CONNECT_NS;
	call.timeout_ns = ALERT_DELIVERY_NS;
	clconfd_call_run(daemon, &call);
	taken = !call.error;
	clconfd_call_clear(&call);
	return taken;
}

/* The node of the mail server's package goes first. */
json_t *clconfd_mailer_relay(const struct clconfd *daemon, const struct conf *conf,
			     const json_t *order)
{
	const struct conf_package *package = clconfd_mailer_package(conf);
	u64 pause_ns = 0, until_ns = base_clock_ns() + ALERT_DELIVERY_NS / 2;
	json_auto_t *status = clconfd_watch_status(daemon, &pause_ns);
	const char *owner = base_json_text(base_json_named(json_object_get(status, "packages"),
							   package ? package->name : ""), "node");
	const json_t *node;
	size_t at;

	if (takes(daemon, conf, owner, order))
		return utf8_string(owner);
	json_array_foreach(json_object_get(status, "nodes"), at, node)
		if (base_json_is(node, "status", "up") && !base_json_is(node, "name", owner) &&
		    base_clock_ns() < until_ns &&
		    takes(daemon, conf, base_json_text(node, "name"), order))
			return base_json_text_copy(node, "name");
	return NULL;
}
