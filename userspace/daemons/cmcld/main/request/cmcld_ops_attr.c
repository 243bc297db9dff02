// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmcld_ops_attr.h"

#include "cmcld_log.h"

static const char *text_of(json_t *args, const char *name)
{
	return json_string_value(json_object_get(args, name));
}

/* Return: 0, or an errno and @why. */
static int write_read(const struct conf *conf, json_t *args, struct attr_write *write, char *why)
{
	const char *scope = text_of(args, "scope") ?: "", *name = text_of(args, "node");
	const struct conf_node *node = name ? conf_node_by_name(conf, name) : NULL;
	int err = attr_entry_fill(&write->entry, scope, text_of(args, "name") ?: "",
				  text_of(args, "value") ?: "");

	write->entry.node = node ? node->id : 0;
	write->entry.durable = !json_is_true(json_object_get(args, "transient"));
	write->compare = text_of(args, "expected");
	if (!err && write->compare &&
	    base_str_copy(write->expected, sizeof(write->expected), text_of(args, "expected")))
		err = -E2BIG;
	if (err == -E2BIG)
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "scope, name and value of an attribute "
			       "have at most %d bytes together", ATTR_TEXT_MAX);
	else if (err)
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "an attribute needs a scope and a name, "
			       "and has no control characters");
	else if (name && !node)
		base_str_print(why, CMCLD_REPLY_TEXT_MAX,
			       "%s: no node of the cluster has this name", name);
	else if (!strchr(scope, ':') && !conf_package_by_name(conf, scope))
		base_str_print(why, CMCLD_REPLY_TEXT_MAX, "%s: no package of the cluster has this "
			       "name", scope);
	else
		return 0;
	return err ? -err : EINVAL;
}

/* Another value than the expected one is an answer, and no failure for the log. */
static void write_end(struct cmcld_job *job, int code, const char *text)
{
	cmcld_job_value(job, "written", json_boolean(!code));
	cmcld_job_end(job, code == ECANCELED ? 0 : code, text);
}

void cmcld_op_setattribute(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_ATTRIBUTE };
	char why[CMCLD_REPLY_TEXT_MAX];
	int code = write_read(cmcld_job_conf(job), args, &request.write, why);

	if (code)
		cmcld_job_end(job, code, why);
	else
		cmcld_job_ask(job, &request, write_end);
}

void cmcld_op_openattributes(struct cmcld_job *job, json_t *args)
{
	struct cmcld_request request = { .op = CMCLD_OP_ATTRIBUTE, .write.go_on = true };

	cmcld_log(LOG_WARNING, "An administrator has accepted the attributes that the members "
		  "have, although a node that is away may have newer ones");
	cmcld_job_ask(job, &request, cmcld_job_end);
}
