// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmd_host_fence.h"
#include "cmd.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <base/base_lines.h>
#include <conf/conf_fence.h>
#include <unistd.h>

#define FILE_MAX	(64 << 10)
#define FILE_WAIT_NS	(60 * BASE_NS_PER_S)
#define NAME_BYTES	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

/* A file of --fence-file; the parameters point into it. */
struct cmd_fence_text {
	char *text;
	size_t size;
	struct cmd_fence_text *next;
};

static int name_length(const char *param)
{
	return (int)strcspn(param, "=");
}

/* Return: the parameter of @fence that has the name of @param, or NULL. */
static const char *param_find(const struct cmd_fence *fence, const char *param)
{
	for (unsigned int i = 0; i < fence->param_count; i++)
		if (!strncmp(fence->param[i], param, (size_t)name_length(param) + 1))
			return fence->param[i];
	return NULL;
}

/* ---- options ---- */

static int agent_set(struct cmd_fence *fence, const char *agent)
{
	const char *slash = strrchr(agent, '/');
	const char *substitute = conf_fence_substitute(slash ? slash + 1 : agent);
	bool path = *agent == '/';

	if ((!path && strncmp(agent, "fence_", strlen("fence_"))) ||
	    agent[strspn(agent, path ? NAME_BYTES "./" : NAME_BYTES)] ||
	    strlen(agent) > CONF_FENCE_AGENT_MAX)
		return cmd_usage_error("--fence-agent '%.60s': the name of an agent, such as "
				       "fence_ipmilan, or an absolute path is allowed", agent);
	if (substitute)
		return cmd_usage_error("--fence-agent %s switches no power: %s", agent, substitute);
	if (fence->agent)
		return cmd_usage_error("--fence-agent is given twice; add a node's second device "
				       "to the cluster file");
	fence->agent = agent;
	return 0;
}

/* @where: for messages */
static int param_add(struct cmd_fence *fence, const char *param, const char *where)
{
	int length = (int)strspn(param, NAME_BYTES);
	const char *refusal = conf_fence_param_refusal(param);

	if (!length || param[length] != '=' || strlen(param) > CONF_FENCE_PARAM_MAX)
		return cmd_usage_error("%s: NAME=VALUE is expected, with up to %d bytes", where,
				       CONF_FENCE_PARAM_MAX);
	for (const char *at = param; *at; at++)
		if (((unsigned char)*at < ' ' && *at != '\t') || *at == 0x7f)
			refusal = "its value has a control character";
	if (param_find(fence, param))
		refusal = "it is given twice";
	if (refusal)
		return cmd_usage_error("%s: parameter %.*s: %s", where, length, param, refusal);
	if (fence->param_count == CONF_FENCE_PARAMS_MAX)
		return cmd_usage_error("%s: a fence device has up to %d parameters", where,
				       CONF_FENCE_PARAMS_MAX);
	fence->param[fence->param_count++] = param;
	return 0;
}

static bool is_quoted(const char *value, size_t length)
{
	return length >= 2 && strchr("\"'", *value) && value[length - 1] == *value;
}

/* The length of @value without a comment behind it, which begins with a blank and #. */
static size_t value_length(const char *value)
{
	size_t whole = strlen(value);

	for (size_t at = 0; at < whole && !is_quoted(value, whole); at++) {
		size_t blanks = strspn(value + at, " \t");

		if (blanks && value[at + blanks] == '#' &&
		    (!strchr("\"'", *value) || is_quoted(value, at)))
			return at;
	}
	return whole;
}

/* Removes a comment, and quotes around the whole value. Between these any byte may stand. */
static void value_strip(char *value)
{
	size_t length = value_length(value);

	if (is_quoted(value, length)) {
		length -= 2;
		memmove(value, value + 1, length);
	}
	value[length] = '\0';
}

static int file_read(struct cmd_hosts *hosts, struct cmd_fence *fence, const char *path)
{
	struct cmd_fence_text *kept = malloc(sizeof(*kept));
	char where[BASE_PATH_MAX + 16], *rest, *line;
	ssize_t size = kept ? base_lines_read(path, FILE_MAX, FILE_WAIT_NS, &rest) : -ENOMEM;
	unsigned int before = fence->param_count;

	if (size < 0) {
		free(kept);
		return cmd_usage_error("--fence-file %s: %s", path, base_file_error((int)size));
	}
	*kept = (struct cmd_fence_text){ rest, (size_t)size, hosts->fence_texts };
	hosts->fence_texts = kept;
	for (unsigned int number = 1; (line = base_lines_next(&rest)); number++) {
		line = base_str_trim(line);
		if (!*line || *line == '#')
			continue;
		if (strchr(line, '='))
			value_strip(strchr(line, '=') + 1);
		base_str_print(where, sizeof(where), "%s:%u", path, number);
		if (param_add(fence, line, where))
			return CMD_USAGE;
	}
	if (fence->param_count == before)
		return cmd_usage_error("--fence-file %s has no line NAME=VALUE", path);
	return 0;
}

int cmd_fence_option(struct cmd_hosts *hosts, int option, const char *text)
{
	struct cmd_fence *fence = hosts->count ? hosts->node[hosts->count - 1].fence :
						 &hosts->fence;

	if (option == CMD_FENCE_AGENT)
		return agent_set(fence, text);
	if (option == CMD_FENCE_FILE)
		return file_read(hosts, fence, text);
	return param_add(fence, text, "--fence-param") ? CMD_USAGE : 0;
}

/* ---- the nodes' devices ---- */

static void installed_take(struct cmd_fence *fence, const struct conf *conf,
			   const struct conf_fence_device *device)
{
	fence->agent = conf_text(conf, device->agent);
	fence->param_count = device->param_count;
	for (u8 i = 0; i < device->param_count; i++)
		fence->param[i] = conf_text(conf, device->param[i]);
}

static int common_take(struct cmd_host *host, const struct cmd_fence *common)
{
	struct cmd_fence *own = host->fence;

	if (own->agent && common->agent)
		return 0;
	own->agent = own->agent ?: common->agent;
	if (!own->agent && own->param_count)
		return cmd_usage_error("node %s has fence parameters, but no --fence-agent",
				       host->name);
	for (unsigned int i = 0; own->agent && i < common->param_count; i++)
		if (!param_find(own, common->param[i]) &&
		    param_add(own, common->param[i], host->name))
			return CMD_USAGE;
	return 0;
}

static bool is_same(const struct cmd_fence *one, const struct cmd_fence *other)
{
	if (!one->agent || !other->agent || strcmp(one->agent, other->agent))
		return false;
	for (unsigned int i = 0; i < one->param_count; i++)
		if (strcmp(param_find(other, one->param[i]) ?: "", one->param[i]))
			return false;
	return one->param_count == other->param_count;
}

static int node_settle(struct cmd_hosts *hosts, struct cmd_host *host, const struct conf *installed)
{
	const struct conf_node *node = installed ? conf_node_by_name(installed, host->name) : NULL;
	bool given = host->fence->agent || host->fence->param_count;
	u8 count = node ? node->fence_count : 0;

	for (u8 i = given; i < count; i++)
		installed_take(&host->fence[i], installed, &node->fence[i]);
	if (count && !given && (hosts->fence.agent || hosts->fence.param_count))
		cmd_error("warning: node %s keeps its installed fence devices; options after its "
			  "-n replace the first", host->name);
	if ((given || !count) && common_take(host, &hosts->fence))
		return CMD_USAGE;
	for (const struct cmd_host *other = hosts->node; other < host; other++)
		if (is_same(other->fence, host->fence))
			return cmd_usage_error("the fence devices of %s and %s would switch the "
					       "same machine; after each -n, name the node's own "
					       "with --fence-param ip= or plug=", other->name,
					       host->name);
	return 0;
}

int cmd_fence_settle(struct cmd_hosts *hosts, const struct conf *installed)
{
	bool used = false;

	for (unsigned int i = 0; i < hosts->count; i++) {
		if (node_settle(hosts, &hosts->node[i], installed))
			return CMD_USAGE;
		used |= !!hosts->node[i].fence->agent;
	}
	if (!used && hosts->fence.param_count)
		return cmd_usage_error("fence parameters need --fence-agent");
	return 0;
}

int cmd_fence_file(const struct cmd_fence *fence)
{
	int fd = memfd_create("fence", MFD_CLOEXEC), err = fd < 0 ? -errno : 0;

	for (unsigned int i = 0; !err && i < fence->param_count; i++) {
		const char *param = fence->param[i];
		int length = name_length(param);

		if (dprintf(fd, "%.*s=\"%s\"\n", length, param, param + length + 1) < 0)
			err = -errno;
	}
	if (err && fd >= 0)
		close(fd);
	return err ?: fd;
}

void cmd_fence_free(struct cmd_hosts *hosts)
{
	while (hosts->fence_texts) {
		struct cmd_fence_text *first = hosts->fence_texts;

		hosts->fence_texts = first->next;
		explicit_bzero(first->text, first->size);
		free(first->text);
		free(first);
	}
}
