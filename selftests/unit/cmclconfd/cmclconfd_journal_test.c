// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Events go through a journald of our own and come back.  It runs in a mount namespace with
 * an empty /run, so that this machine's journal is neither read nor written.
 */
#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "cmclconfd_events.h"

#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <systemd/sd-journal.h>
#include <log/event.h>
#include <unistd.h>

#define JOURNALD	"/lib/systemd/systemd-journald"
#define DIRECTORY	"/run/log/journal"
#define NOTIFY		"/run/notify"
#define PATIENCE_MS	20000

static const char *lacking;
static pid_t journald;

static void write_file(const char *path, const char *text)
{
	FILE *file = fopen(path, "w");

	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

/* It must not touch what belongs to the machine: kernel log, audit. */
static void prepare_run(void)
{
	assert_int_equal(mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
	assert_int_equal(mount("tmpfs", "/run", "tmpfs", 0, "mode=755"), 0);
	mkdir("/run/systemd", 0755);
	mkdir("/run/systemd/journal", 0755);
	mkdir("/run/systemd/journald.conf.d", 0755);
	mkdir("/run/log", 0755);
	mkdir(DIRECTORY, 0755);
	write_file("/run/systemd/journald.conf.d/test.conf", "[Journal]\nStorage=volatile\n"
		   "ReadKMsg=no\nAudit=no\nForwardToSyslog=no\nForwardToWall=no\n");
}

static bool ready(int fd)
{
	struct pollfd readable = { .fd = fd, .events = POLLIN };
	char text[4096];
	ssize_t size;

	while (poll(&readable, 1, PATIENCE_MS) > 0) {
		size = recv(fd, text, sizeof(text) - 1, 0);
		text[size > 0 ? size : 0] = '\0';
		if (strstr(text, "READY=1"))
			return true;
	}
	return false;
}

static int start_journald(void **state)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX, .sun_path = NOTIFY };
	char *const argv[] = { JOURNALD, NULL };
	char *const env[] = { "NOTIFY_SOCKET=" NOTIFY, "PATH=/usr/bin:/bin", NULL };
	int fd;

	if (access(JOURNALD, X_OK) || unshare(CLONE_NEWNS)) {
		lacking = "this needs root and systemd-journald";
		return 0;
	}
	prepare_run();
	fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	assert_int_equal(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(posix_spawn(&journald, argv[0], NULL, NULL, argv, env), 0);
	assert_true(ready(fd));
	close(fd);
	return 0;
}

static int stop_journald(void **state)
{
	if (journald) {
		kill(journald, SIGTERM);
		waitpid(journald, NULL, 0);
	}
	return 0;
}

#define NEEDS_JOURNALD()						\
	do {								\
		if (lacking) {						\
			print_message("# %s\n", lacking);		\
			skip();						\
		}							\
	} while (0)

static void put(const char *program, const char *text)
{
	static struct event_fields fields;
	static struct event_line line;

	fields.count = 0;
	fields.used = 0;
	event_fields_add(&fields, "MESSAGE=%s", text);
	event_fields_add(&fields, "SYSLOG_IDENTIFIER=%s", program);
	event_fields_add(&fields, "PRIORITY=6");
	if (!event_line_parse(&line, text, strlen(text)))
		event_fields_take(&fields, &line);
	assert_int_equal(event_journal_send(&fields), 0);
}

static json_t *ask(json_t *args)
{
	json_t *answer = NULL;

	assert_int_equal(clconfd_journal_read(DIRECTORY, args, &answer), 0);
	json_decref(args);
	return answer;
}

/* The answer to @args once it has @count events: journald takes its time. */
static json_t *ask_for(size_t count, json_t *args)
{
	json_t *answer = ask(json_incref(args));
	sd_journal *journal;

	assert_int_equal(sd_journal_open_directory(&journal, DIRECTORY, 0), 0);
	assert_true(sd_journal_get_fd(journal) >= 0);
	while (json_array_size(json_object_get(answer, "events")) < count) {
		assert_true(sd_journal_wait(journal, PATIENCE_MS * 1000ULL) > 0);
		json_decref(answer);
		answer = ask(json_incref(args));
	}
	sd_journal_close(journal);
	json_decref(args);
	return answer;
}

static const char *text_at(const json_t *answer, size_t at, const char *name)
{
	const json_t *event = json_array_get(json_object_get(answer, "events"), at);
	const char *text = json_string_value(json_object_get(event, name));

	return text ? text : json_string_value(json_object_get(json_object_get(event, "fields"),
							       name));
}

static void events_come_back(void **state)
{
	json_t *answer;

	NEEDS_JOURNALD();
	put("cmcld", "tocsin-event: t=5 node=n1 what=peer-silent peer=n2 incarnation=1 age_ns=7");
	put("cmcld", "A line for people");
	put("cmcld", "tocsin-event: t=6 node=n1 what=package-start package=web run=3");
	answer = ask_for(2, json_object());
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 2);
	assert_string_equal(text_at(answer, 0, "what"), "peer-silent");
	assert_string_equal(text_at(answer, 0, "peer"), "n2");
	assert_string_equal(text_at(answer, 0, "node"), "n1");
	assert_string_equal(text_at(answer, 1, "package"), "web");
	assert_true(json_is_false(json_object_get(answer, "cut")));
	json_decref(answer);
}

static void lines_and_levels(void **state)
{
	json_t *answer;

	NEEDS_JOURNALD();
	answer = ask_for(3, json_pack("{s:b}", "lines", 1));
	assert_string_equal(text_at(answer, 1, "text"), "A line for people");
	json_decref(answer);
	answer = ask(json_pack("{s:b,s:i}", "lines", 1, "level", 5));
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 0);
	json_decref(answer);
}

static void newest_first_to_fit(void **state)
{
	json_t *answer;

	NEEDS_JOURNALD();
	answer = ask(json_pack("{s:i}", "limit", 1));
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 1);
	assert_string_equal(text_at(answer, 0, "what"), "package-start");
	assert_true(json_is_true(json_object_get(answer, "cut")));
	json_decref(answer);
	answer = ask(json_pack("{s:i}", "until", 1));
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 0);
	json_decref(answer);
	answer = ask(json_pack("{s:f}", "since", 9e10));
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 0);
	json_decref(answer);
}

static void goes_on_from_a_cursor(void **state)
{
	json_t *answer, *args;

	NEEDS_JOURNALD();
	answer = ask(json_object());
	args = json_pack("{s:O}", "after", json_object_get(answer, "cursor"));
	json_decref(answer);
	answer = ask(json_incref(args));
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 0);
	json_decref(answer);
	put("cmcld", "tocsin-event: t=7 node=n1 what=node-safe peer=n2");
	answer = ask_for(1, args);
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 1);
	assert_string_equal(text_at(answer, 0, "what"), "node-safe");
	json_decref(answer);
}

/* Any user can write lines that look like ours. */
static void others_lines_are_left_out(void **state)
{
	json_t *answer;
	pid_t child;
	int status;

	NEEDS_JOURNALD();
	child = fork();
	if (!child) {
		if (setuid(65534))
			_exit(1);
		put("cmcld", "tocsin-event: t=8 node=n1 what=evicted peer=n2 epoch=1");
		_exit(0);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
	put("cmcld", "tocsin-event: t=9 node=n1 what=left incarnation=1 asked=1");
	answer = ask_for(4, json_object());
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 4);
	assert_string_equal(text_at(answer, 3, "what"), "left");
	json_decref(answer);
}

static void other_packages_are_left_out(void **state)
{
	json_t *answer;

	NEEDS_JOURNALD();
	put("cmcld", "tocsin-event: t=10 node=n1 what=package-start package=mail run=1");
	put("cmservice", "tocsin-event: t=11 node=n1 what=replica-failed package=db primary=web");
	answer = ask_for(5, json_pack("{s:s}", "about", "web"));
	assert_int_equal(json_array_size(json_object_get(answer, "events")), 5);
	assert_string_equal(text_at(answer, 1, "package"), "web");
	assert_string_equal(text_at(answer, 3, "what"), "left");
	assert_string_equal(text_at(answer, 4, "what"), "replica-failed");
	json_decref(answer);
}

/* journald is stopped: who sends is told so, and goes on. */
static void nobody_waits_for_it(void **state)
{
	static struct event_fields fields;
	unsigned int sent = 0;

	NEEDS_JOURNALD();
	event_fields_add(&fields, "MESSAGE=x");
	kill(journald, SIGSTOP);
	while (!event_journal_send(&fields))
		assert_true(++sent < 1000000);
	assert_int_equal(event_journal_send(&fields), -EAGAIN);
	kill(journald, SIGCONT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(events_come_back),
		cmocka_unit_test(lines_and_levels),
		cmocka_unit_test(newest_first_to_fit),
		cmocka_unit_test(goes_on_from_a_cursor),
		cmocka_unit_test(others_lines_are_left_out),
		cmocka_unit_test(other_packages_are_left_out),
		cmocka_unit_test(nobody_waits_for_it),
	};

	return cmocka_run_group_tests(tests, start_journald, stop_journald);
}
