// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmservice_recheck.h"

#include <signal.h>
#include <unistd.h>

/* The signal is ignored outside of this function; the mark keeps the request. */
bool service_recheck_wait(const struct service *service, u64 until_ns)
{
	char mark[BASE_PATH_MAX];
	sigset_t wake;
	bool asked;
	u64 now_ns;

	base_str_print(mark, sizeof(mark), "%s" ASSIST_RECHECK_SUFFIX, service->note);
	sigemptyset(&wake);
	sigaddset(&wake, ASSIST_RECHECK_SIGNAL);
	sigprocmask(SIG_BLOCK, &wake, NULL);
	while (!(asked = !access(mark, F_OK)) && (now_ns = base_clock_ns()) < until_ns) {
		struct timespec rest = { .tv_sec = (time_t)((until_ns - now_ns) / BASE_NS_PER_S),
					 .tv_nsec = (long)((until_ns - now_ns) % BASE_NS_PER_S) };

		sigtimedwait(&wake, NULL, &rest);
	}
	sigprocmask(SIG_UNBLOCK, &wake, NULL);
	return asked;
}
