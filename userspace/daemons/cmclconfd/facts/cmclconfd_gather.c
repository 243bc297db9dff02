// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_gather.h"

#include <base/base_json.h>

#include <stdlib.h>

/**
 * struct source - a provider, and its run
 * @started_ns: 0: it does not run
 * @late: its deadline has passed; whatever it finds is of a time long ago, and dropped
 */
struct source {
	const struct clconfd_provider *provider;
	struct clconfd_gather *gather;
	sd_event_source *timer;
	u64 started_ns;
	bool late;
};

/* A request; @waits: a bit for each source. */
struct asked {
	struct asked *next;
	struct ipc_request *request;
	json_t *facts;
	u32 waits;
};

struct clconfd_gather {
	struct clconfd *daemon;
	struct asked *first;
	unsigned int count;
	struct source source[CLCONFD_PROVIDERS_MAX];
};

/* ---- answers ---- */

static void add_to(json_t *facts, const char *list, json_t *item)
{
	json_array_append_new(json_object_get(facts, list), item);
}

/* @job: NULL: it is late */
static void add(json_t *facts, const struct source *source, const struct ipc_job *job)
{
	const char *name = source->provider->name;
	u64 since_ns = source->started_ns ? base_clock_ns() - source->started_ns : 0;

	if (!job)
		add_to(facts, "late", utf8_pack("{s:s,s:I}", "name", name, "hangs_s",
						(json_int_t)(since_ns / BASE_NS_PER_S)));
	else if (job->error)
		add_to(facts, "failed", utf8_pack("{s:s,s:s}", "name", name, "text", job->text));
	else
		json_object_update(facts, job->result);
}

/* All who wait for this source, and for no other, get their answer. */
static void tell(struct source *source, const struct ipc_job *job)
{
	struct clconfd_gather *gather = source->gather;
	u32 bit = 1U << (source - gather->source);
	struct asked **at = &gather->first;

	while (*at) {
		struct asked *asked = *at;

		if (asked->waits & bit)
			add(asked->facts, source, job);
		asked->waits &= ~bit;
		if (asked->waits) {
			at = &asked->next;
			continue;
		}
		*at = asked->next;
		ipc_reply_result(asked->request, asked->facts);
		free(asked);
	}
}

/* ---- runs ---- */

static int on_deadline(sd_event_source *timer, uint64_t usec, void *arg)
{
	struct source *source = arg;

	source->late = true;
	base_log(BASE_LOG_WARNING, "gathering %s takes longer than %llu s: a device may hang; "
		 "answers omit it", source->provider->name,
		 (unsigned long long)(source->provider->deadline_ns / BASE_NS_PER_S));
	tell(source, NULL);
	return 0;
}

static void done(struct ipc_job *job)
{
	struct clconfd_gather *gather = clconfd_of(job)->gather;
	struct source *source = &gather->source[json_integer_value(
		json_object_get(job->args, "source"))];

	source->timer = sd_event_source_disable_unref(source->timer);
	if (!source->late)
		tell(source, job);
	source->started_ns = 0;
	source->late = false;
}

static int start(struct source *source)
{
	struct clconfd *daemon = source->gather->daemon;
	json_t *args = utf8_pack("{s:i}", "source", (int)(source - source->gather->source));
	struct ipc_job job = {
		.arg = daemon, .args = args, .run = source->provider->run, .done = done,
	};
	int err;

	err = sd_event_add_time_relative(daemon->event, &source->timer, CLOCK_BOOTTIME,
					 source->provider->deadline_ns / 1000, 0, on_deadline,
					 source);
	if (err >= 0)
		err = clconfd_job_start(&job);
	json_decref(args);
	if (err < 0)
		source->timer = sd_event_source_disable_unref(source->timer);
	else
		source->started_ns = base_clock_ns();
	return err;
}

/* ---- requests ---- */

static bool is_wanted(const json_t *names, const char *name)
{
	return !names || base_json_has(names, name);
}

static u32 choose(const struct clconfd_gather *gather, const struct ipc_request *request,
		  const json_t *names)
{
	u32 chosen = 0;

	for (unsigned int i = 0; i < gather->count; i++) {
		const struct clconfd_provider *provider = gather->source[i].provider;

		if (ipc_request_peer(request)->role >= provider->role &&
		    is_wanted(names, provider->name))
			chosen |= 1U << i;
	}
	return chosen;
}

void clconfd_gather(struct clconfd *daemon, struct ipc_request *request, const json_t *args,
		    json_t *facts)
{
	struct clconfd_gather *gather = daemon->gather;
	u32 chosen = choose(gather, request, json_object_get(args, "facts"));
	struct asked *asked = calloc(1, sizeof(*asked));

	json_object_set_new(facts, "late", json_array());
	json_object_set_new(facts, "failed", json_array());
	if (!asked || !chosen) {
		free(asked);
		ipc_reply_result(request, facts);
		return;
	}
	*asked = (struct asked){ gather->first, request, facts, chosen };
	gather->first = asked;
	/* The last answer frees @asked. */
	for (unsigned int i = 0; i < gather->count; i++) {
		struct source *source = &gather->source[i];

		if (chosen & 1U << i && (source->late || (!source->started_ns && start(source))))
			tell(source, NULL);
	}
}

int clconfd_gather_create(struct clconfd *daemon, const struct clconfd_provider *providers)
{
	struct clconfd_gather *gather = calloc(1, sizeof(*gather));

	if (!gather)
		return -ENOMEM;
	gather->daemon = daemon;
	for (const struct clconfd_provider *provider = providers; provider->name; provider++) {
		core_assert(gather->count < CLCONFD_PROVIDERS_MAX);
		gather->source[gather->count++] = (struct source){ .provider = provider,
								   .gather = gather };
	}
	daemon->gather = gather;
	return 0;
}
