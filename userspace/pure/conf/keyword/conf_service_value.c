// SPDX-License-Identifier: GPL-2.0-or-later
/* The syntax of units, agents, probes, limits, module names, and of what scripts leave. */
#include "conf_service_value.h"
#include <conf/conf_address.h>
#include <conf/conf_module.h>

struct scan {
	const char *at;
	const char *end;
};

static bool skip_word(struct scan *s, const char *word)
{
	size_t length = strlen(word);

	if ((size_t)(s->end - s->at) < length || memcmp(s->at, word, length))
		return false;
	s->at += length;
	return true;
}

/* Skip letters, digits and @others. Return: how many. */
static size_t skip_name(struct scan *s, const char *others)
{
	const char *begin = s->at;

	for (; s->at < s->end; s->at++) {
		char c = *s->at;

		if (!(c >= '0' && c <= '9') && !(c >= 'a' && c <= 'z') &&
		    !(c >= 'A' && c <= 'Z') && (!c || !strchr(others, c)))
			break;
	}
	return (size_t)(s->at - begin);
}

/* Return: 0 without a number, or above @max. */
static u64 skip_number(struct scan *s, u32 max)
{
	u64 number = 0;

	while (s->at < s->end && *s->at >= '0' && *s->at <= '9' && number <= max)
		number = number * 10 + (u64)(*s->at++ - '0');
	return number <= max ? number : 0;
}

static bool skip_host(struct scan *s, struct conf_probe *probe)
{
	bool brackets = skip_word(s, "[");
	size_t length = skip_name(s, brackets ? ":." : "-._");

	if (!length || length >= sizeof(probe->host))
		return false;
	memcpy(probe->host, s->at - length, length);
	return !brackets || skip_word(s, "]");
}

int conf_probe_parse(const char *text, size_t length, struct conf_probe *probe)
{
	struct scan s = { text, text + length };

	*probe = (struct conf_probe){ .type = CONF_PROBE_COMMAND, .path = "/" };
	if (skip_word(&s, "/"))
		return 0;
	probe->tls = skip_word(&s, "https://");
	probe->type = probe->tls || skip_word(&s, "http://") ? CONF_PROBE_HTTP : CONF_PROBE_TCP;
	if ((probe->type == CONF_PROBE_TCP && !skip_word(&s, "tcp://")) || !skip_host(&s, probe))
		return -EINVAL;
	if (skip_word(&s, ":"))
		probe->port = (u16)skip_number(&s, UINT16_MAX);
	else if (probe->type == CONF_PROBE_HTTP)
		probe->port = probe->tls ? 443 : 80;
	if (probe->type == CONF_PROBE_HTTP && skip_word(&s, "/")) {
		/* The characters of a path and query in RFC 3986. */
		size_t rest = skip_name(&s, "-._~%!$&'()*+,;=:@/?");

		if (rest + 1 >= sizeof(probe->path))
			return -EINVAL;
		memcpy(probe->path + 1, s.at - rest, rest);
	}
	return probe->port && s.at == s.end ? 0 : -EINVAL;
}

u64 conf_memory_parse(const char *text, size_t length)
{
	struct scan s = { text, text + length };
	u64 number = skip_number(&s, 1000000);
	int shift = skip_word(&s, "M") ? 20 : skip_word(&s, "G") ? 30 : skip_word(&s, "T") ? 40 : 0;

	return shift && s.at == s.end && number << shift >= 8 << 20 ? number << shift : 0;
}

u64 conf_cpu_parse(const char *text, size_t length)
{
	struct scan s = { text, text + length };
	u64 number = skip_number(&s, 100000);

	return skip_word(&s, "%") && s.at == s.end ? number : 0;
}

static bool skip_module(struct scan *s)
{
	do {
		if (!skip_name(s, "-_"))
			return false;
	} while (skip_word(s, "/"));
	return true;
}

bool conf_module_name_good(const char *name, size_t length)
{
	struct scan s = { name, name + length };

	return length <= CONF_MODULE_NAME_MAX && skip_module(&s) && s.at == s.end;
}

/* Templates cannot be started. */
static bool has_type(const char *name, size_t length, const char *suffix)
{
	size_t stem = length - strlen(suffix);

	return length > strlen(suffix) && name[stem - 1] != '@' &&
	       !memcmp(name + stem, suffix, strlen(suffix));
}

static bool is_head(const char *name, size_t length)
{
	return has_type(name, length, ".timer") || has_type(name, length, ".socket") ||
	       has_type(name, length, ".path") || has_type(name, length, ".target");
}

bool conf_unit_is_head(const char *unit)
{
	return is_head(unit, strlen(unit));
}

/* The cluster's own units are not a package's to stop. */
static bool is_unit(struct scan *s)
{
	const char *name = s->at;
	size_t length = skip_word(s, "tocsin-") ? 0 : skip_name(s, ":-_.\\@");

	return s->at == s->end && (has_type(name, length, ".service") || is_head(name, length));
}

static bool is_agent(struct scan *s)
{
	if (!skip_word(s, "ocf:") || !skip_name(s, "-_") || !skip_word(s, ":") ||
	    skip_word(s, "."))
		return false;
	return skip_name(s, "-_.") && s->at == s->end;
}

static bool is_fence_agent(struct scan *s)
{
	if (!skip_word(s, "/") && !skip_word(s, "fence_"))
		return false;
	return skip_name(s, s->at[-1] == '/' ? "-_./" : "-_") && s->at == s->end;
}

static bool is_path_or_address(struct scan *s)
{
	struct conf_address address;

	return skip_word(s, "/") ||
	       (!conf_address_parse(s->at, (size_t)(s->end - s->at), &address) &&
		!address.prefix_len);
}

bool conf_service_value(const struct conf_keyword *keyword, const struct conf_value *value)
{
	struct scan s = { value->text, value->text + value->length };
	struct conf_probe probe;

	switch (keyword->tag) {
	case CONF_TAG_SERVICE_UNIT:
		return is_unit(&s);
	case CONF_TAG_OCF_AGENT:
		return is_agent(&s);
	case CONF_TAG_OCF_PARAM:
		return skip_name(&s, "_") && skip_word(&s, "=");
	case CONF_TAG_FENCE_AGENT:
		return is_fence_agent(&s);
	case CONF_TAG_FENCE_PARAM:
		return skip_name(&s, "-_") && skip_word(&s, "=");
	case CONF_TAG_PROBE:
		return !conf_probe_parse(value->text, value->length, &probe);
	case CONF_TAG_MEMORY_LIMIT:
		return conf_memory_parse(value->text, value->length);
	case CONF_TAG_CPU_LIMIT:
		return conf_cpu_parse(value->text, value->length);
	case CONF_TAG_SCRIPT_LEAVES:
		return is_path_or_address(&s);
	case CONF_TAG_MODULE:
		return conf_module_name_good(value->text, value->length);
	default:
		/* module/NAME=value */
		return skip_module(&s) && memchr(value->text, '/', (size_t)(s.at - value->text)) &&
		       skip_word(&s, "=");
	}
}

const char *conf_service_allowed(const struct conf_keyword *keyword)
{
	switch (keyword->tag) {
	case CONF_TAG_SERVICE_UNIT:
		return "a service, timer, socket, path or target such as nginx.service, but none "
		       "of Tocsin's own";
	case CONF_TAG_OCF_AGENT:
		return "ocf:PROVIDER:AGENT, such as ocf:heartbeat:pgsql";
	case CONF_TAG_OCF_PARAM:
		return "NAME=VALUE, up to 511 bytes; NAME has letters, digits and _";
	case CONF_TAG_FENCE_AGENT:
		return "the name of an agent in /usr/sbin, such as fence_ipmilan, or an absolute "
		       "path";
	case CONF_TAG_FENCE_PARAM:
		return "NAME=VALUE, up to 1023 bytes; NAME has letters, digits, - and _";
	case CONF_TAG_PROBE:
		return "up to 511 bytes: http[s]://HOST[:PORT][/PATH], tcp://HOST:PORT, or a "
		       "command with its absolute path";
	case CONF_TAG_MEMORY_LIMIT:
		return "a whole number with M, G or T; at least 8M";
	case CONF_TAG_CPU_LIMIT:
		return "1% to 100000% of one CPU";
	case CONF_TAG_SCRIPT_LEAVES:
		return "an absolute path of up to 255 bytes, or an address without a prefix length";
	default:
		return "up to 63 characters: letters, digits, - and _, with / between directories";
	}
}
