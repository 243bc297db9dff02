// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Running sendmail and ALERT_COMMAND. Neither could work in this daemon's sandbox, so systemd
 * starts a process for each delivery (tocsin-alert.socket). That one reads an order, {channel,
 * message, to, command, queue}, and answers with {} or {error, stopped}.
 */
#include "cmclconfd_advice.h"
#include "cmclconfd_alert.h"
#include "cmclconfd_hazard.h"
#include "cmclconfd_mailer.h"
#include "cmclconfd_store.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <alert/alert.h>
#include <assist/assist.h>
#include <base/base_utf8.h>
#include <base/child.h>
#include <unistd.h>

#define NO_SENDMAIL	SENDMAIL " is missing, so this node cannot mail alerts; install a " \
			"mail transfer agent, such as dma, msmtp-mta or postfix"
/* The kernel takes 128 KiB in one variable. */
#define VARIABLE_MAX	60000

/* ---- outside the sandbox ---- */

struct program {
	const char *const *argv, *const *env;
	const char *input;
};

/* In the child. The input is a file, so a program that does not read it holds nobody up. */
static int become(void *arg, int output)
{
	const struct program *program = arg;
	size_t size = strlen(program->input);
	int fd = memfd_create("alert", MFD_CLOEXEC);

	if (fd < 0 || pwrite(fd, program->input, size, 0) != (ssize_t)size ||
	    dup2(fd, STDIN_FILENO) < 0)
		return CHILD_CANNOT;
	base_files_restore(0);
	child_become(program->argv[0], program->argv, program->env);
	return CHILD_CANNOT;
}

/* Return: NULL, or a new text that says what went wrong. */
static json_t *run_program(const char *name, struct program *program)
{
	struct child_run run = {
		.timeout_ns = ALERT_DELIVERY_NS, .output_max = CLCONFD_SAID_MAX, .joined = true,
	};
	int code = program->input ? child_call(&run, become, program) : -ENOMEM;
	json_t *error = NULL;

	if (run.output)
		base_utf8_line(run.output);
	if (code == -ETIMEDOUT)
		error = utf8_sprintf("%s did not end within %llu s, and was killed", name,
				     ALERT_DELIVERY_NS / BASE_NS_PER_S);
	else if (code < 0)
		error = utf8_sprintf("%s: %s", name, strerror(-code));
	else if (code)
		error = utf8_sprintf("%s ended with status %d: %s", name, code,
				     run.output ? base_str_trim(run.output) : "it printed nothing");
	free(run.output);
	return error;
}

static json_t *send_mail(const json_t *message, const json_t *to)
{
	static const char *const env[] = { "PATH=" ASSIST_PATH, "HOME=/root", NULL };
	const char **argv;
	json_t *address, *error;
	char *mail;
	size_t at;

	json_array_foreach(to, at, address)
		if (!alert_is_address(json_string_value(address) ?: ""))
			return utf8_string("a recipient is no mail address");
	if (access(SENDMAIL, X_OK))
		return utf8_string(NO_SENDMAIL);
	argv = calloc(json_array_size(to) + 3, sizeof(*argv));
	if (!argv)
		return utf8_string(strerror(ENOMEM));
	argv[0] = SENDMAIL;
	argv[1] = "-oi";
	json_array_foreach(to, at, address)
		argv[2 + at] = json_string_value(address);
	mail = alert_mail(message, to);
	error = run_program("sendmail", &(struct program){ argv, env, mail });
	free(mail);
	free(argv);
	return error;
}

/* The shell gets only the administrator's line; the alert is in variables and on the input. */
static json_t *run_command(const json_t *message, const char *command)
{
	static const char *const variables[][2] = {
		{ "ID", "id" }, { "CLUSTER", "cluster" }, { "SEVERITY", "severity" },
		{ "SUBJECT", "subject" }, { "TEXT", "text" },
	};
	enum { COUNT = sizeof(variables) / sizeof(variables[0]) };
	const char *const argv[] = { "/bin/sh", "-c", command, NULL };
	const char *env[COUNT + 3] = { "PATH=" ASSIST_PATH, "HOME=/root" };
	char *json = json_dumps(message, JSON_COMPACT), *input = NULL;
	json_auto_t *texts = json_array();
	json_t *error;

	for (size_t i = 0; i < COUNT; i++) {
		json_array_append_new(texts, utf8_sprintf("TOCSIN_ALERT_%s=%.*s", variables[i][0],
				      VARIABLE_MAX, base_json_text(message, variables[i][1])));
		env[2 + i] = json_string_value(json_array_get(texts, i));
	}
	if (json && asprintf(&input, "%s\n", json) < 0)
		input = NULL;
	error = run_program("ALERT_COMMAND", &(struct program){ argv, env, input });
	free(input);
	free(json);
	return error;
}

static json_t *carry_out(const json_t *order)
{
	const json_t *message = json_object_get(order, "message");
	bool is_mail = base_json_is(order, "channel", ALERT_MAIL);
	const char *stopped = is_mail && !base_json_flag(order, "queue") ?
			      clconfd_mailer_stopped() : NULL;

	if (stopped)
		return utf8_pack("{s:s, s:o}", "stopped", stopped, "error", utf8_sprintf(
			"%s is not running, and no other member has taken the mail; start %s or "
			"its package", stopped, stopped));
	return utf8_pack("{s:o*}", "error", is_mail ?
			 send_mail(message, json_object_get(order, "to")) :
			 run_command(message, base_json_text(order, "command")));
}

int clconfd_deliver_serve(void)
{
	json_auto_t *order = json_loadf(stdin, 0, NULL), *answer = NULL;

	if (!order) {
		base_log(BASE_LOG_ERROR, "--deliver: the standard input has no alert");
		return 1;
	}
	answer = carry_out(order);
	return json_dumpfd(answer, STDOUT_FILENO, 0) ? 1 : 0;
}

/* ---- in the daemon ---- */

/* A daemon that was started by hand has neither the socket nor a sandbox. */
static json_t *hand_over(const struct clconfd *daemon, const json_t *order)
{
	const struct timeval patience = { .tv_sec = ALERT_DELIVERY_NS / BASE_NS_PER_S + 10 };
	int fd = ipc_connect(clconfd_run(daemon, "alert.sock"));
	json_t *answer = NULL;

	if (fd < 0 && !getenv("INVOCATION_ID"))
		return carry_out(order);
	if (fd < 0)
		return NULL;
	fcntl(fd, F_SETFL, 0);
	setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience));
	setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
	if (!json_dumpfd(order, fd, JSON_COMPACT) && !shutdown(fd, SHUT_WR))
		answer = json_loadfd(fd, JSON_DISABLE_EOF_CHECK, NULL);
	close(fd);
	return answer;
}

/* This node's mail server is stopped. At the last attempt the mail waits in that server's queue. */
static void detour(struct ipc_job *job, const struct conf *conf, json_t *answer)
{
	json_t *through = clconfd_mailer_relay(clconfd_of(job), conf, job->args);

	if (through) {
		json_object_del(answer, "error");
		json_object_set_new(answer, "through", through);
	} else if (base_json_flag(job->args, "last")) {
		json_object_set_new(job->args, "queue", json_true());
		json_decref(hand_over(clconfd_of(job), job->args));
	}
}

/* The command is that of this node's configuration, whatever the request says. */
static void run_deliver(struct ipc_job *job)
{
	clconfd_conf_auto_t *conf = clconfd_conf_installed(clconfd_of(job));
	json_auto_t *answer = NULL;

	json_object_set_new(job->args, "command",
			    utf8_string(conf ? conf_text(conf, conf->cluster.alert_command) : ""));
	if (!base_json_is(job->args, "channel", ALERT_MAIL) &&
	    !*base_json_text(job->args, "command")) {
		ipc_job_fail(job, ENOENT, "its configuration has no ALERT_COMMAND");
		return;
	}
	answer = hand_over(clconfd_of(job), job->args);
	if (conf && json_object_get(answer, "stopped") && !base_json_flag(job->args, "relayed"))
		detour(job, conf, answer);
	if (!answer)
		ipc_job_fail(job, EIO, "tocsin-alert.socket does not answer; run systemctl "
			     "restart tocsin-alert.socket");
	else if (json_object_get(answer, "error"))
		ipc_job_fail(job, EIO, "%s", base_json_text(answer, "error"));
	else
		job->result = json_incref(answer);
}

void clconfd_alert_deliver(struct ipc_request *request, json_t *args, void *arg)
{
	const char *channel;

	if (clconfd_args(request, args, "{s:s, s:{}}", "channel", &channel, "message"))
		clconfd_job_start(&(struct ipc_job){
			.arg = arg, .request = request, .args = args, .run = run_deliver });
}

void clconfd_alert_relay(struct ipc_request *request, json_t *args, void *arg)
{
	json_object_set_new(args, "relayed", json_true());
	clconfd_alert_deliver(request, args, arg);
}

static void warn(json_t *faults, json_t *text)
{
	json_array_append_new(faults, utf8_pack("{s:s, s:o}", "severity", "warning", "text", text));
}

/* The shell would cut the URL there and report success, while nothing is posted. */
static bool has_bare_ampersand(const char *command)
{
	bool in_url = false;
	char quote = '\0';

	for (const char *c = command; *c; c++) {
		if (*c == '\\' && c[1] && quote != '\'')
			c++;
		else if (quote ? *c == quote : *c == '"' || *c == '\'')
			quote = quote ? '\0' : *c;
		else if (!strncmp(c, "://", 3))
			in_url = true;
		else if (!quote && strchr(" \t;|<>", *c))
			in_url = false;
		else if (!quote && in_url && *c == '&')
			return c[1] != '&';
	}
	return false;
}

/* @path: the first word of @command */
static void command_check(const char *command, const char *path, json_t *faults)
{
	char why[CLCONFD_TEXT_MAX / 2];

	if (has_bare_ampersand(command))
		json_array_append_new(faults, utf8_pack(
			"{s:s, s:s}", "severity", "error", "text",
			"ALERT_COMMAND has a URL with &, where the shell ends the command; put the "
			"URL in single quotes"));
	if (*path && base_script_check(path, why, sizeof(why)))
		warn(faults, utf8_sprintf("ALERT_COMMAND %s: %s", path, why));
	clconfd_hazard_program(faults, "ALERT_COMMAND", "ALERT_COMMAND", path);
}

void clconfd_alert_warn(const struct conf *conf, json_t *faults)
{
	const struct conf_package *mailer = clconfd_mailer_package(conf);
	json_auto_t *settings = alert_settings(conf);
	char path[CONF_TEXT_MAX], advice[CLCONFD_TEXT_MAX];
	json_t *text;
	size_t at;
	int err;

	json_array_foreach(json_object_get(settings, "invalid"), at, text)
		warn(faults, json_incref(text));
	if (alert_has_mail(settings) && access(SENDMAIL, X_OK))
		warn(faults, utf8_string(NO_SENDMAIL));
	if (alert_has_mail(settings) && mailer && !*base_json_text(settings, "command"))
		warn(faults, utf8_sprintf("alerts go only by mail; if sendmail needs the server of "
					  "package %s, nobody is told while that is down; add an "
					  "ALERT_COMMAND", mailer->name));
	base_str_print(path, sizeof(path), "%s", base_json_text(settings, "command"));
	path[strcspn(path, " \t;&|<>()$`'\"")] = '\0';
	command_check(base_json_text(settings, "command"), path, faults);
	err = *path && access(path, X_OK) ? errno : 0;
	if (err)
		warn(faults, utf8_sprintf("ALERT_COMMAND %s: %s; %s", path, strerror(err),
					  err == EACCES ? "make it executable" :
					  clconfd_advice_copy(path, advice)));
}
