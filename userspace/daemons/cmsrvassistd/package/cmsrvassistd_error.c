// SPDX-License-Identifier: GPL-2.0-or-later
#include "cmsrvassistd_error.h"
#include "cmsrvassistd_output.h"

#include <assist/assist_error.h>

#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/wait.h>
#include <time.h>

#define TAIL_BYTES	16384
/* A service that ends so soon has failed to start. */
#define EARLY_NS	(60 * BASE_NS_PER_S)
/* What a service has printed longer ago does not explain its end. */
#define FRESH_S		10
#define SHELL_SIGNALED	128

void assistd_error_set(struct assistd_package *package, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(package->down.error, sizeof(package->down.error), format, args);
	va_end(args);
}

static void log_search(const struct assistd_package *package, const char *service,
		       enum assist_error_scope scope, char error[ASSIST_ERROR_MAX])
{
	static char text[TAIL_BYTES + 1];
	size_t size = assistd_output_read(package, text, sizeof(text),
					  scope == ASSIST_ERROR_RUN ? 0 : time(NULL) - FRESH_S);

	assist_error_find(text, size, service, scope, error);
}

void assistd_error_of_step(const struct assistd_package *package, const char *service)
{
	const struct assistd_step *step = &package->step[package->at];
	char error[ASSIST_ERROR_MAX];

	base_str_print(error, sizeof(error), "%s", package->down.error);
	if (!*error)
		log_search(package, service, ASSIST_ERROR_RUN, error);
	if (!*error && package->down.script_code > 0 && step->value[0] == '/')
		base_str_print(error, sizeof(error), "%s exited with status %d", step->value,
			       package->down.script_code);
	assistd_output_send(package, ASSIST_OUTPUT_ERROR, error);
}

/* A process that ends well, or is ended from outside, has printed no error about that. */
static bool may_have_complained(int status)
{
	int number = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status) - SHELL_SIGNALED;

	return status > 0 && number != SIGKILL && number != SIGTERM;
}

void assistd_error_of_service(const struct assistd_process *process, int status)
{
	const struct assistd_package *package = process->package;
	bool early = process->started_ns && base_clock_ns() < process->started_ns + EARLY_NS;
	char error[ASSIST_ERROR_MAX];

	log_search(package, package->service_def[process->service].name,
		   !may_have_complained(status) ? ASSIST_ERROR_VERDICT :
		   early ? ASSIST_ERROR_RUN : ASSIST_ERROR_END, error);
	assistd_output_send(package, ASSIST_OUTPUT_ERROR, error);
}
