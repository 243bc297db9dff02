// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmclconfd_verdict.h"

#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <base/base_json.h>
#include <bytes/bytes_sum.h>

/* @verdicts: by unit, {digest, asked_ns, output} */
static struct {
	pthread_mutex_t lock;
	json_t *verdicts;
} kept = { .lock = PTHREAD_MUTEX_INITIALIZER };

static u64 ns_of(const struct timespec *time)
{
	return (u64)time->tv_sec * BASE_NS_PER_S + (u64)time->tv_nsec;
}

struct clconfd_question clconfd_verdict_question(const char *unit, char *const *environment)
{
	struct timespec now;
	u64 digest = 0;

	for (; *environment; environment++)
		digest = bytes_fnv64(digest, *environment, strlen(*environment) + 1);
	/* The times of files come from this clock. */
	clock_gettime(CLOCK_REALTIME_COARSE, &now);
	return (struct clconfd_question){ unit, digest, ns_of(&now) };
}

/* Has @output no error, and are all its sources older than the question? It must have some. */
static bool holds(const char *output, u64 asked_ns)
{
	char *copy = strdup(output), *rest = copy, *line;
	bool sourced = false, good = true;
	struct stat st;

	while (good && (line = strsep(&rest, "\n"))) {
		const char *word = strsep(&line, " ");
		bool is_source = line && !strcmp(word, CLCONFD_VERDICT_SOURCE);

		sourced |= is_source;
		good = is_source ? !stat(line, &st) && ns_of(&st.st_ctim) < asked_ns :
		       strcmp(word, "error") && strcmp(word, "unready");
	}
	free(copy);
	return good && sourced;
}

char *clconfd_verdict_recall(const struct clconfd_question *question)
{
	json_auto_t *verdict = NULL;
	u64 asked_ns;

	pthread_mutex_lock(&kept.lock);
	verdict = json_deep_copy(json_object_get(kept.verdicts, question->unit));
	pthread_mutex_unlock(&kept.lock);
	asked_ns = (u64)base_json_int(verdict, "asked_ns");
	/* A clock that was set back would hide changes. */
	if ((u64)base_json_int(verdict, "digest") != question->digest ||
	    asked_ns > question->asked_ns || !holds(base_json_text(verdict, "output"), asked_ns))
		return NULL;
	return strdup(base_json_text(verdict, "output"));
}

void clconfd_verdict_keep(const struct clconfd_question *question, const char *output)
{
	pthread_mutex_lock(&kept.lock);
	kept.verdicts = kept.verdicts ?: json_object();
	utf8_object_set_new(kept.verdicts, question->unit, utf8_pack(
		"{s:I, s:I, s:s}", "digest", (json_int_t)question->digest,
		"asked_ns", (json_int_t)question->asked_ns, "output", output ?: ""));
	pthread_mutex_unlock(&kept.lock);
}

void clconfd_verdicts_forget(void)
{
	pthread_mutex_lock(&kept.lock);
	json_object_clear(kept.verdicts);
	pthread_mutex_unlock(&kept.lock);
}
